package protocol

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

// Faults is a set of kinds of faults.
type Faults uint8

// The kinds of faults that an algorithm may survive.
const (
	Crash      Faults = 1 << iota // a process stops for good
	Restart                       // it stops, and starts again with what it has saved
	Loss                          // messages are lost for a while
	Duplicates                    // messages arrive twice
	Partition                     // two sides are cut off from each other, and that heals

	AllFaults = Crash | Restart | Loss | Duplicates | Partition
)

// kinds lists the set.
func (f Faults) kinds() []Faults {
	return lists.Where([]Faults{Crash, Restart, Loss, Duplicates, Partition}, func(k Faults) bool { return f&k != 0 })
}

// String names the kinds, as in "a crash and loss".
func (f Faults) String() string {
	if f == 0 {
		return "no fault"
	}
	names := map[Faults]string{Crash: "a crash", Restart: "a restart", Loss: "loss", Duplicates: "duplicates",
		Partition: "a healed partition"}
	return lists.Said(lists.Map(f.kinds(), func(k Faults) string { return names[k] }), "and")
}

// Survival is what the source of an algorithm says about faults. Under any combination of them the algorithm keeps its rules
// throughout, and those about the end once the faults have stopped. The zero value survives none.
type Survival struct {
	Faults Faults
	// Spared are nodes that must not fail, such as a store; S also stands for S1, S2 and so on. Their messages may.
	Spared []string
	// StayDown is how many of n processes may be down for good without stopping the others; nil is all but one. With more the algorithm
	// is only safe.
	StayDown func(n int) int
	// Waives are rules that it gives up under the faults of By, or under any if that is 0.
	Waives []string
	By     Faults
	// Knobs are those of the runs at which faults are thrown, such as a time for which a detector watches.
	Knobs map[string]string
	// Variants are further knobs, of which the seeds take one set after the other.
	Variants []map[string]string
	// Within is the time in which faults begin, and for which they last at most; 0 is the length of the run without them.
	Within time.Duration
	// GetsOn says what progress is where no rule about the end does. It may be nil.
	GetsOn func(*trace.Log) audit.Verdict
}

// Minority is the StayDown of an algorithm that needs a majority.
func Minority(n int) int { return (n - 1) / 2 }

func (s *Survival) spares(node string) bool {
	return slices.Contains(s.Spared, node) || slices.Contains(s.Spared, strings.TrimRight(node, "0123456789"))
}

func (s *Survival) stayDown(n int) int {
	if s.StayDown == nil {
		return n - 1
	}
	return s.StayDown(n)
}

func (s *Survival) waives(rule string, seen Faults) bool {
	return slices.Contains(s.Waives, rule) && (seen&s.By != 0 || s.By == 0 && seen != 0)
}

// ordeal is what went wrong in a run.
type ordeal struct {
	faults Faults
	down   []string // at the end
	beyond []string // what nothing here is declared to survive
}

func (a *Algorithm) ordealOf(l *trace.Log) (o ordeal) {
	cuts := 0
	for _, e := range l.Events {
		switch e.Kind {
		case trace.KindCrash:
			o.down = append(o.down, e.Actor)
			o.note(e.First("lost") == "all", "a crash that loses the disk")
			o.note(a.Survives.spares(e.Actor), "a crash of "+e.Actor)
		case trace.KindRestart:
			o.faults, o.down = o.faults|Restart, slices.DeleteFunc(o.down, func(name string) bool { return name == e.Actor })
		case trace.KindDrop:
			if e.First("reason") == "loss" {
				o.faults |= Loss
			}
		case trace.KindRecv:
			if e.First("copy") != "" {
				o.faults |= Duplicates
			}
		case trace.KindPartition:
			cuts++
		case trace.KindHeal:
			if cuts > 0 {
				o.faults |= Partition
			}
			if cuts = max(0, cuts-1); len(e.Fields) == 0 { // of all
				cuts = 0
			}
		case trace.KindPause: // to an algorithm that knows no time, or bears silence, it is only slowness
			o.note(a.Timed && a.Survives.Faults&Partition == 0, "a pause")
		}
	}
	o.note(cuts > 0, "a partition that never heals")
	if len(o.down) > 0 {
		o.faults |= Crash
	}
	return o
}

func (o *ordeal) note(is bool, what string) {
	if is && !slices.Contains(o.beyond, what) {
		o.beyond = append(o.beyond, what)
	}
}

// Excuses says of a run where its faults lie outside what the algorithm survives, and which of its violated rules were never promised.
func (f *Family) Excuses(algorithm string, l *trace.Log, verdicts []audit.Verdict) (all []string) {
	a, err := f.Algorithm(algorithm)
	if err != nil {
		return nil
	}
	o, s := a.ordealOf(l), &a.Survives
	if outside := append(lists.Map((o.faults&^s.Faults).kinds(), Faults.String), o.beyond...); len(outside) > 0 {
		all = append(all, fmt.Sprintf("outside what it survives: this run has %s, and %s survives %v",
			lists.Said(outside, "and"), a.Name, s.Faults))
	} else if _, setting, err := f.Logged(l.Header); err == nil && len(o.down) > s.stayDown(setting.N) {
		all = append(all, fmt.Sprintf("outside what it survives: with %s down for good %s is safe, but need not get on",
			lists.Said(o.down, "and"), a.Name))
	}
	for _, v := range verdicts {
		switch {
		case v.Outcome != audit.Violated:
		case a.Twin && slices.Contains(a.Breaks, v.Property):
			all = append(all, fmt.Sprintf("on purpose: %s is made to break %q", a.Name, v.Property))
		case !a.promises(v.Property):
			all = append(all, fmt.Sprintf("never promised: %s does not claim %q", a.Name, v.Property))
		case s.waives(v.Property, o.faults):
			all = append(all, fmt.Sprintf("never promised: %s does not claim %q under such faults", a.Name, v.Property))
		}
	}
	return all
}
