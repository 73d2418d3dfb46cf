package protocol

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/internal/leadership"
	"fence/fencekit/trace"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Faults is a set of kinds of faults.
type Faults uint8

// The kinds of faults that an algorithm may survive.
const (
	Crash      Faults = 1 << iota // a process stops permanently
	Restart                       // a process stops, and restarts with the state that it saved
	Loss                          // messages are lost for a while
	Duplicates                    // messages arrive twice
	Partition                     // the network splits in two, and later heals

	AllFaults = Crash | Restart | Loss | Duplicates | Partition
)

// kinds lists the set.
func (f Faults) kinds() []Faults {
	return sliceutil.Where([]Faults{Crash, Restart, Loss, Duplicates, Partition}, func(k Faults) bool { return f&k != 0 })
}

// String names the kinds, as in "a crash and loss".
func (f Faults) String() string {
	if f == 0 {
		return "no fault"
	}
	names := map[Faults]string{Crash: "a crash", Restart: "a restart", Loss: "loss", Duplicates: "duplicates",
		Partition: "a healed partition"}
	return textutil.Join(sliceutil.Map(f.kinds(), func(k Faults) string { return names[k] }), "and")
}

// Survival describes the faults that an algorithm tolerates according to its source. Under any combination of them, the
// algorithm must satisfy its safety rules at all times, and its final rules once the faults have stopped. The zero
// value tolerates no faults.
type Survival struct {
	Faults Faults
	// Spared lists nodes that must not crash, such as a store. A name such as S also matches S1, S2 and so on. Their
	// messages are still subject to faults.
	Spared []string
	// StayDown returns how many of n processes may crash permanently without blocking the others. If it is nil, all but
	// one may. With more crashes, the algorithm must be safe but need not make progress.
	StayDown func(n int) int
	// Waives lists rules that the algorithm does not promise under the faults in By, or under any fault if By is 0.
	Waives []string
	By     Faults
	// Knobs holds knob values for the runs with injected faults, such as how long a failure detector keeps running.
	Knobs map[string]string
	// Variants holds additional sets of knob values. The runs cycle through them.
	Variants []map[string]string
	// Within is the period in which faults start, and also their maximum duration. 0 means the length of the run
	// without faults.
	Within time.Duration
	// GetsOn checks that the algorithm made progress, for a family that has no final rule to do so. It may be nil.
	GetsOn func(*trace.Log) audit.Verdict
}

// Minority returns the size of the largest minority of n processes. Use it as [Survival.StayDown] for an algorithm that
// needs a majority.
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

// runFaults lists the faults that occurred in a run.
type runFaults struct {
	faults Faults
	down   []string // at the end
	// The faults that the algorithm is not declared to survive either endanger its safety, or can only stall it.
	endangering, stalling []string
}

// safeUnderSilence reports whether the algorithm stays safe if a node falls silent for good. No process can
// distinguish that from a long delay or a partition that heals later, and any safety violation occurs in finite time.
func (a *Algorithm) safeUnderSilence() bool {
	return !a.Twin && (!a.Timed || a.Survives.Faults&Partition != 0)
}

// onlyStalls reports whether a kind of fault cannot make the algorithm unsafe. A lost message is one that is delayed
// for ever, unless the algorithm relies on time, or on later messages not overtaking it.
func (a *Algorithm) onlyStalls(kind Faults) bool {
	return a.safeUnderSilence() && (kind == Crash || kind&(Loss|Partition) != 0 && !a.Timed && !a.FIFO)
}

func (a *Algorithm) faultsOf(l *trace.Log) (o runFaults) {
	cuts := 0
	for _, e := range l.Events {
		switch e.Kind {
		case trace.KindCrash:
			o.down = append(o.down, e.Actor)
			o.note(e.First("lost") == "all", "a crash that loses the disk", false)
		case trace.KindRestart:
			o.note(a.Survives.spares(e.Actor), "a crash of "+e.Actor, false)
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
			o.note(a.Timed && a.Survives.Faults&Partition == 0, "a pause", false)
		}
	}
	for _, node := range o.down {
		o.faults |= Crash
		o.note(a.Survives.spares(node), "a crash of "+node, a.safeUnderSilence())
	}
	for _, kind := range (o.faults &^ a.Survives.Faults).kinds() {
		o.note(true, kind.String(), a.onlyStalls(kind))
	}
	o.note(cuts > 0, "a partition that never heals", a.safeUnderSilence())
	return o
}

func (o *runFaults) note(occurred bool, fault string, onlyStalls bool) {
	switch {
	case !occurred || slices.Contains(o.endangering, fault):
	case onlyStalls:
		o.stalling = append(o.stalling, fault)
	default:
		o.endangering = append(o.endangering, fault)
	}
}

// Excuses returns notes that put a run's verdicts in context. They say whether the run had faults that the algorithm
// does not claim to survive, and which of the violated rules it never promised.
func (f *Family) Excuses(algorithm string, l *trace.Log, verdicts []audit.Verdict) (all []string) {
	a, err := f.Algorithm(algorithm)
	if err != nil {
		return nil
	}
	if fault := leadership.Missed(l); fault != "" {
		all = append(all, fmt.Sprintf("the fault %q did nothing, since there was no leader at that time", fault))
	}
	o, s := a.faultsOf(l), &a.Survives
	if o.endangering != nil {
		all = append(all, fmt.Sprintf("this run has %s, so the guarantees of %s may not hold. It tolerates %v",
			textutil.Join(o.endangering, "and"), a.Name, s.Faults))
	} else if o.stalling != nil {
		all = append(all, fmt.Sprintf("this run has %s, so %s may make no progress, but it keeps its safety guarantees",
			textutil.Join(o.stalling, "and"), a.Name))
	} else if _, setting, err := f.Logged(l.Header); err == nil && len(o.down) > s.stayDown(setting.N) {
		all = append(all, fmt.Sprintf("with %s down for good, %s is safe but may make no progress",
			textutil.Join(o.down, "and"), a.Name))
	}
	for _, v := range verdicts {
		switch {
		case v.Outcome != audit.Violated:
		case a.Twin && slices.Contains(a.Breaks, v.Property):
			all = append(all, fmt.Sprintf("the algorithm %s is broken on purpose to violate %q",
				a.Name, label.Rule(v.Property)))
		case !a.promises(v.Property):
			all = append(all, fmt.Sprintf("the algorithm %s does not guarantee %q", a.Name, label.Rule(v.Property)))
		case s.waives(v.Property, o.faults):
			all = append(all, fmt.Sprintf("the algorithm %s does not guarantee %q under such faults",
				a.Name, label.Rule(v.Property)))
		}
	}
	return all
}
