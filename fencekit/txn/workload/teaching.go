package workload

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/input/notation"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// asWritten is the key under which Cast keeps the schedule. In that of the file, T1:R(x) gets the family's name for T1.
const asWritten = "schedule as written"

// Teaching returns what the lessons on schedules share. Ignored returns the knobs that an algorithm has no use for, and
// ts if so. Stage sets the family's own knobs.
func Teaching(ignored func(*protocol.Instance) []string,
	stage func(*protocol.Instance, *Schedule) error) *protocol.Teaching {
	return &protocol.Teaching{
		Question: "Which operations wait, and which transactions commit or abort?",
		Given: []protocol.Knob{
			{Name: "schedule", Default: "r1(x) w2(x) c1 a2", Meaning: "the operations, in the order of submission"},
			{Name: "ts", Default: "200", Each: true, Free: true,
				Meaning: "the transaction's timestamp, such as 200 or 1.2; smaller is older (default: its number)"},
		},
		Cast: cast,
		Stage: func(in *protocol.Instance) error {
			s, err := scheduleOf(in)
			if err = errors.Join(err, refuse(in, ignored(in))); err != nil {
				return err
			}
			if stamped(in) < 0 && !slices.Contains(ignored(in), "ts") {
				in.Assume(strings.Join(sliceutil.Map(s.numbers, func(number int) string {
					return fmt.Sprintf("ts(%s) = %d", Name(number, 0), s.Stamps[slices.Index(s.numbers, number)])
				}), ", "))
			}
			return stage(in, s)
		},
		Outcome: outcome,
	}
}

func cast(listed []string, in *protocol.Instance) ([]string, error) {
	if in.Text("schedule") == "" {
		return nil, in.Errorf("schedule", "is missing; add one, as in schedule: r1(x) w2(x) c1 c2")
	}
	if op := commentedOut(in.Text("schedule")); op != "" {
		return nil, in.Errorf("schedule", "%.30q follows a # and would be left out; "+
			`to end a comment at the end of its line, write "schedule: |"`, op)
	}
	in.Given[asWritten] = in.Text("schedule")
	s, err := readSchedule(in.Text(asWritten), in.Algorithm)
	if err != nil {
		return nil, in.Errorf("schedule", "%w", err)
	}
	for i, name := range listed {
		if !slices.Contains(s.names(), name) {
			return nil, in.Errorf("schedule", "has no transaction %s; processes must be among %s", name,
				strings.Join(s.names(), ", "))
		} else if slices.Contains(listed[:i], name) {
			return nil, in.Errorf("processes", "lists %s twice", name)
		}
	}
	return s.names(), nil
}

// commentedOut returns the first operation after a #, or "". YAML joins the lines of a folded or quoted text, so the
// end of a comment in it is unknown.
func commentedOut(schedule string) (op string) {
	_, comment, _ := strings.Cut(schedule, "#")
	words := strings.Fields(strings.ReplaceAll(comment, "#", " "))
	for i := 0; i < len(words) && op == ""; i++ {
		// An operation may span words, as in "T1 : read (x)". An error only means that the words are prose.
		_ = notation.Each(strings.Join(words[i:min(i+4, len(words))], " "), false, func(found notation.Op) error {
			op = cmp.Or(op, found.Text)
			return nil
		})
	}
	return op
}

// refuse returns an error for each thing in a lesson that would have no effect.
func refuse(in *protocol.Instance, ignored []string) error {
	var ts error
	if first := stamped(in); first >= 0 && slices.Contains(ignored, "ts") {
		ts = in.Errorf(protocol.Name(first)+".ts", "%s does not use timestamps; remove it", in.Algorithm)
	}
	return errors.Join(ts, in.Unused("remove it", ignored...), in.Unused("the schedule is the workload",
		"contention", "length", "writes", "think", "transactions", "programs", "rollbacks"))
}

// stamped returns the first client that is given a timestamp, or -1.
func stamped(in *protocol.Instance) int {
	return slices.IndexFunc(sliceutil.UpTo(len(in.Names)), func(i int) bool { return in.Of(i, "ts") != "" })
}

// scheduleOf returns the schedule of a lesson.
func scheduleOf(in *protocol.Instance) (*Schedule, error) {
	s, err := readSchedule(in.Text(asWritten), in.Algorithm)
	if err != nil {
		return nil, in.Errorf("schedule", "%w", err)
	}
	for _, key := range slices.Sorted(maps.Keys(in.Given)) {
		if of, is := strings.CutSuffix(key, ".ts"); is && protocol.Name(int(protocol.ID(of))) != of {
			return nil, in.Errorf(key, "only a transaction has a timestamp")
		}
	}
	for i := range s.Stamps {
		_, fraction, _ := strings.Cut(in.Of(i, "ts"), ".")
		s.Decimals = max(s.Decimals, len(fraction))
	}
	first := stamped(in)
	for i := 0; first >= 0 && i < len(s.Stamps); i++ {
		key := protocol.Name(i) + ".ts"
		whole, fraction, _ := strings.Cut(in.Text(key), ".")
		ts, err := strconv.Atoi(whole + fraction + strings.Repeat("0", s.Decimals-len(fraction)))
		switch same := slices.Index(s.Stamps[:i], ts); {
		case in.Text(key) == "":
			return nil, in.Errorf(protocol.Name(first)+".ts",
				"%s has no timestamp; give one to every transaction, or to none",
				protocol.Name(i))
		case err != nil || ts < 0 || whole == "":
			return nil, in.Errorf(key, "%.30q must be a positive number such as 200 or 1.2, with at most 18 digits",
				in.Text(key))
		case ts == 0:
			return nil, in.Errorf(key, "must be above 0, since the initial values have timestamp 0")
		case same >= 0:
			return nil, in.Errorf(key, "%s also has timestamp %s; timestamps must be unique", protocol.Name(same),
				textutil.Decimal(ts, s.Decimals))
		}
		s.Stamps[i] = ts
	}
	return s, nil
}

func outcome(l *trace.Log, in *protocol.Instance) []protocol.Fact {
	s, _ := scheduleOf(in) // it was read before the run
	who := func(kinds ...trace.Kind) []string {
		events := sliceutil.Where(l.Events, func(e trace.Event) bool { return slices.Contains(kinds, e.Kind) })
		return sliceutil.Distinct(sliceutil.Map(events, func(e trace.Event) string { return e.First("txn") }))
	}
	committed, aborted := who("commit"), who(trace.KindAbort, trace.KindGiveUp)
	unfinished := sliceutil.Where(s.names(), func(name string) bool {
		return !slices.Contains(committed, name) && !slices.Contains(aborted, name)
	})
	added := sliceutil.Map(sliceutil.Where(s.entries, func(e entry) bool {
		return e.added && slices.Contains(committed, Name(e.number, 0))
	}), entry.String)
	stopped := slices.ContainsFunc(in.Cues, sim.Cue.Stops) // who is unfinished then need not be stuck
	fact := func(name string, values []string, minor bool) protocol.Fact {
		return protocol.Fact{Name: name, Value: strings.Join(values, ", "), Minor: minor}
	}
	return []protocol.Fact{fact("waited", who(trace.KindWait), true),
		fact("committed", committed, false), fact("aborted", aborted, len(aborted) == 0),
		fact("unfinished", unfinished, len(unfinished) == 0 || stopped),
		fact("added at the end", added, len(added) == 0)}
}
