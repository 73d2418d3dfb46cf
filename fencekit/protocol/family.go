package protocol

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/clock"
	"fence/fencekit/frame"
	"fence/fencekit/graph"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

// Family is one problem, the algorithms that solve it, and how they are judged and measured.
type Family struct {
	Name       string // one word, on the command line and in the header of a log
	Title      string // the name of the problem
	Notebook   string // that tells the family's story, without its ending; "" for none yet
	Algorithms []Algorithm
	Rules      []Rule // the first is what the family is for
	Measures   []Measure
	Knobs      []Knob
	// Logs is what the headers of its logs call the family, if that is not its name.
	Logs string
	// Counters are what an audit counts and lists case by case, where a rule gives only the first case.
	Counters []Counter
	// Sketch returns the log of a run without the records that only rules need, for a picture; nil draws all of them.
	Sketch func(*trace.Log) *trace.Log
	// Graphs returns the graphs that a log implies, such as a tree at several moments; nil is a family without any.
	Graphs func(*trace.Log) []*graph.Graph
	// Events says in a line which events tell of the problem and what the rules find, and Reads has their kinds, with blanks between.
	Events, Reads string
	// Tells are those that only its logs have, as in [audit.Family], so that a log that names no family is judged too.
	// Of the families that come with Fence, package audit has them, and their Needs.
	Tells string
	// Needs and Fields are as in [audit.Family], and may be left out.
	Needs  func(trace.Event) bool
	Fields string
	// Reject returns what no log of the problem can say, with its line, as the answer to a question that nobody asked; nil is a family
	// that has nothing of the kind. An audit refuses such a log.
	Reject func(*trace.Log) error
	// Network are the rules for messages, the same for all algorithms. Nil is a random delay, which the knob delay sets.
	Network func(Setting) ([]sim.Rule, error)
	// Clocks are those of the processes, the same for all algorithms. Nil is that all are right.
	Clocks func(Setting) ([]clock.Model, error)
	// World adds to a config what the family's knobs say of the network, the clocks and the faults, in place of Network and Clocks.
	World func(Setting, *sim.Config) error
	// Retell rewrites the log of a run with what no process can know, such as true time. It may be nil.
	Retell func(*trace.Log, Setting)
	// Summary returns the lines that stand below a run in place of its measures. It may be nil.
	Summary func(*trace.Log) []string
	// Defaults returns defaults of knobs that depend on what a setting gives, such as the faults of a prepared run. It may be nil.
	Defaults func(Setting) (map[string]string, error)
	// Checked are values of knobs with which Check runs the algorithms too, besides the defaults.
	Checked []map[string]string
	// Question is what its chart of costs answers. It may be left out.
	Question Question
	// Teaching says how lessons of the family are written and told; nil is a family whose lessons have only knobs and messages.
	Teaching *Teaching
}

// Algorithm is one way to solve the problem.
type Algorithm struct {
	Name   string
	Source string   // the paper; of a twin, its fault
	Twin   bool     // it is broken on purpose, to show what a rule is for
	Breaks []string // rules that it does not keep
	FIFO   bool     // it needs channels that keep their order
	Timed  bool     // it depends on durations, which an exploration ignores: it is judged by runs alone
	// Repeats says that it sends again until it is answered, best on the timer [Resend]. A run in which no answer can come then ends and
	// says why, and an exploration has repeats only if it has losses.
	Repeats bool
	// Endures are values of knobs, such as a loss, with which it keeps its rules too.
	Endures map[string]string
	// Explored are defaults of its exploration, where those of the knobs make too much or too little of it.
	Explored map[string]string
	Nodes    func(Setting) ([]sim.Node, error)
	Formulas map[string]Formula // by measure
	// Written are its formulas as a book writes them, by measure: 2(n−1). A text in n alone may be that for the
	// default knobs; any other must hold wherever its formula does. [Family.FormulaText] tells where a text holds.
	Written map[string]string
	// Preset are its own defaults of knobs. A knob that is set for all processes replaces what the preset says of single ones.
	Preset  map[string]string
	N       int      // how many processes it has where a setting says 0
	Aliases []string // other names for it
	// Waives are rules that its source does not promise, though it keeps them where little goes wrong, as in [Family.Check].
	Waives []string
	// Survives are the faults under which its source says that it keeps its rules: see [Family.Strain].
	Survives Survival
	// Endless, if there is one, ends a run with faults that would go on for ever: see [sim.Config].
	Endless func(l *trace.Log, since int) string
}

// Formula is what the source predicts for a measure where nothing goes wrong, or NaN in a setting of which it says nothing.
type Formula func(Setting) float64

// Name returns the name of the process with a number from 0: P1, P2 and so on.
func Name(i int) string { return fmt.Sprintf("P%d", i+1) }

// LogName returns what the headers of its logs call the family.
func (f *Family) LogName() string { return cmp.Or(f.Logs, f.Name) }

// Drawn returns what a picture shows of a log: its sketch, if the family has one.
func (f *Family) Drawn(l *trace.Log) *trace.Log {
	if f.Sketch == nil {
		return l
	}
	return f.Sketch(l)
}

// Nodes returns n nodes, P1 to Pn, with the process that create returns for each number from 0.
func Nodes(n int, create func(i int) sim.Process) []sim.Node {
	all := make([]sim.Node, n)
	for i := range all {
		all[i] = sim.Node{Name: Name(i), New: func() sim.Process { return create(i) }}
	}
	return all
}

// Algorithm returns the algorithm of that name.
func (f *Family) Algorithm(name string) (*Algorithm, error) {
	for i := range f.Algorithms {
		if f.Algorithms[i].Name == name || slices.Contains(f.Algorithms[i].Aliases, name) {
			return &f.Algorithms[i], nil
		}
	}
	return nil, pkg.Errorf("%s has no algorithm %q%s", f.Name, name, mustBe(name, f.AlgorithmNames()))
}

// AlgorithmNames lists the names of the algorithms, twins included.
func (f *Family) AlgorithmNames() []string {
	return lists.Map(f.Algorithms, func(a Algorithm) string { return a.Name })
}

// mustBe is the end of an error about a name that is none of some: the nearest, or all of them.
func mustBe(name string, names []string) string {
	if near := frame.Nearest(name, names); near != "" {
		return fmt.Sprintf("; did you mean %q?", near)
	}
	if longer := lists.Where(names, func(n string) bool { return len(name) > 2 && strings.HasPrefix(n, name) }); len(longer) > 0 {
		return "; did you mean " + lists.Said(lists.Map(longer, strconv.Quote), "or") + "?"
	}
	return ": must be one of " + strings.Join(names, ", ")
}

// keeps reports whether an algorithm is to keep a rule. One that breaks the first rule is held to none.
func (f *Family) keeps(a *Algorithm, rule string) bool {
	return !slices.Contains(a.Breaks, rule) && !slices.Contains(a.Breaks, f.Rules[0].Name)
}

func (f *Family) wrap(a *Algorithm, err error) error {
	return pkg.Errorf("%s/%s: %w", f.Name, a.Name, err)
}
