package protocol

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

// Teaching is what a family adds to lessons: see package lesson. Everything here calls the processes P1, P2 and so on,
// whatever their names in the lesson are. All fields may be left out.
type Teaching struct {
	// Question is what an exercise asks, unless its file has a question of its own.
	Question string
	// Given are the family's keys in the file of a lesson; with Each, those of a process's starting state. The default
	// of one is only an example, which says what its values are. They are not knobs, since the header of a log names
	// every knob.
	Given []Knob
	// Acts are what a step can tell a process to do, which its [sim.Actor] then does: "asks", "asks at N", "sends N to
	// P". N stands for a whole number, P for a process, and any other word in capitals for one word or, as the last,
	// for several.
	Acts []string
	// Cast returns the names of P1, P2 and so on, from the names that the lesson lists, if any, and its keys that are
	// not of a process. Without it they are as listed.
	Cast func(listed []string, in *Instance) ([]string, error)
	// Stage checks an instance, sets the knobs that follow from it, and may add cues.
	Stage func(in *Instance) error
	// Outcome says what an explained run came to. A lesson expects facts by their names, so it always returns the same
	// names.
	Outcome func(l *trace.Log, in *Instance) []Fact
	// Cost names the measure that is shown beside its formula.
	Cost string
	// Leases returns the lease log of a run, if it is to be drawn as lease lanes and told by time; else nil.
	Leases func(*trace.Log) *trace.Log
}

// ByID is a [Teaching.Cast] for algorithms that compare ids.
// It sorts processes by the numbers in which their names end. Without numbers, ids rise in the order of the list.
func ByID(listed []string, in *Instance) ([]string, error) {
	digits := func(name string) string { return name[len(strings.TrimRight(name, "0123456789")):] }
	if !slices.ContainsFunc(listed, func(name string) bool { return digits(name) != "" }) {
		if listed != nil {
			in.Assume("ids rise from " + listed[0] + " to " + listed[len(listed)-1])
		}
		return listed, nil
	}
	id := func(name string) int {
		n, err := strconv.Atoi(digits(name))
		if err != nil {
			return -1
		}
		return n
	}
	slices.SortStableFunc(listed, func(a, b string) int { return cmp.Compare(id(a), id(b)) })
	for i, name := range listed {
		switch {
		case id(name) < 0:
			return nil, in.Errorf("processes", "%s has no id; all names must end in a number, or none", name)
		case i > 0 && id(name) == id(listed[i-1]):
			return nil, in.Errorf("processes", "%s and %s have the same id; each must have its own", listed[i-1], name)
		}
	}
	return listed, nil
}

// Fact is a part of the outcome of a lesson, such as "order of entry" and "P1, P3".
type Fact struct {
	Name, Value string
	Minor       bool // a lesson can expect it, and it is not shown: that nobody is left waiting
}

// ID returns the node of a process that is named as [Name] does it.
func ID(name string) sim.NodeID {
	n, _ := strconv.Atoi(strings.TrimPrefix(name, "P"))
	return sim.NodeID(n - 1)
}

// Instance is what a lesson gives. Its methods can be called on nil, which gives nothing.
type Instance struct {
	Algorithm string
	Names     []string          // what the lesson calls P1, P2 and so on
	Listed    []int             // their numbers from 0, in the order in which the lesson lists them
	Given     map[string]string // by key, or as P2.clock; a list has commas
	Lines     map[string]int    // of the keys in the file
	Knobs     map[string]string
	Cues      []sim.Cue
	Assumed   []string // see [Instance.Assume]
}

// Assume notes something that the lesson does not say and that the outcome depends on. It is shown with what is given,
// as it stands: so it must have the names that the lesson gives.
func (in *Instance) Assume(what string) {
	if !slices.Contains(in.Assumed, what) {
		in.Assumed = append(in.Assumed, what)
	}
}

// Text returns what is given for a key, or "".
func (in *Instance) Text(key string) string {
	if in == nil {
		return ""
	}
	return in.Given[key]
}

// Of returns what is given for a key of the process with a number from 0, or "".
func (in *Instance) Of(i int, key string) string { return in.Text(Name(i) + "." + key) }

// IntOf is [Instance.Of] for a whole number, which is 0 if it is not given.
func (in *Instance) IntOf(i int, key string) int {
	n, _ := strconv.Atoi(in.Of(i, key)) // the reader of the lesson has checked it
	return n
}

// Acts returns the cues that tell a process to do something that begins with a verb.
func (in *Instance) Acts(process, verb string) []sim.Cue {
	if in == nil {
		return nil
	}
	return lists.Where(in.Cues, func(c sim.Cue) bool { return c.Node == process && c.Act != nil && c.Act[0] == verb })
}

// Default sets a knob, unless the lesson does.
func (in *Instance) Default(knob, value string) {
	if _, given := in.Knobs[knob]; !given {
		in.Knobs[knob] = value
	}
}

// Unused returns an error for each of some knobs that the lesson sets, although they have no effect on it. Why says
// what takes their place.
func (in *Instance) Unused(why string, knobs ...string) error {
	return errors.Join(lists.Map(knobs, func(knob string) error {
		if _, set := in.Knobs[knob]; !set {
			return nil
		}
		return in.Errorf(knob, "has no effect on a lesson of %s; %s", in.Algorithm, why)
	})...)
}

// Errorf returns an error about a key, with its line if the file has the key.
func (in *Instance) Errorf(key, format string, args ...any) error {
	err := fmt.Errorf("%s: %w", key, fmt.Errorf(format, args...))
	if line := in.Lines[key]; line > 0 {
		return fmt.Errorf("line %d: %w", line, err)
	}
	return err
}

// Allows reports whether the words of a cue are one of the acts, among n processes.
func (t *Teaching) Allows(words []string, n int) bool {
	return slices.ContainsFunc(t.Acts, func(act string) bool { return fits(words, strings.Fields(act), n) })
}

func fits(words, form []string, n int) bool {
	if len(words) == 0 || len(form) == 0 {
		return len(words) == len(form)
	}
	var fitsFirst bool
	switch want := form[0]; {
	case want == "N":
		_, err := strconv.ParseUint(words[0], 10, 31)
		fitsFirst = err == nil
	case want == "P":
		fitsFirst = slices.Contains(lists.Map(lists.UpTo(n), Name), words[0])
	case want == strings.ToUpper(want) && len(form) == 1:
		return true
	default:
		fitsFirst = want == words[0] || want == strings.ToUpper(want)
	}
	return fitsFirst && fits(words[1:], form[1:], n)
}
