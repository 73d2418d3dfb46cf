package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// Family is the family in the header of a scenario's log.
const Family = "scenario"

// Run is what a scenario came to.
type Run struct {
	Scenario *Scenario
	// Log tells of the steps: local, send, recv with the names of events (id), messages (msg) and threads (thread); a message
	// to several nodes is one send. Calls are notes. Its header carries the scenario in Params.
	Log   *trace.Log
	Order *logical.Order // of the log
	// Verdict is OK if every step happened, and Unknown otherwise: it names the steps that still wait, and for what.
	Verdict  audit.Verdict
	Expected []Expected // in the order of the file
	// Result is the run in the simulator. Its own log, which tells of each message to each receiver, is left out.
	Result *sim.Result

	columns  []logical.Chain // of vectors; nil is those of the order
	happened []int           // by step, the place of its last event in the log; -1 if there is none
	told     *teller         // what happened, as far as the log does not say it
}

// Holds reports whether everything that is expected is so.
func (r *Run) Holds() bool {
	return !slices.ContainsFunc(r.Expected, func(e Expected) bool { return e.Verdict.Outcome != audit.OK })
}

// Frame returns the events as a table, with their Lamport and vector stamps: see [logical.Order.Frame].
func (r *Run) Frame() (frame.Frame, error) { return r.Order.Frame() }

// Messages counts messages by type, in order of appearance; those without a type are "message". Calls are not counted.
func (r *Run) Messages() []sim.Count {
	return slices.DeleteFunc(slices.Clone(r.Result.Messages), func(c sim.Count) bool { return c.Type == call.String() })
}

// Config returns the scenario as package sim runs it. The log of such a run tells of each message to each receiver, and
// of the steps in notes with their numbers; Run tells of them by their names.
func (s *Scenario) Config() sim.Config {
	return sim.Config{Seed: s.seed, Nodes: s.processes(false), Network: s.network(), Faults: slices.Clone(s.faults),
		Until: cmp.Or(s.until, longest), MaxEvents: s.events, Header: trace.Header{Family: Family, Params: s.Params()}}
}

// processes returns the nodes; free, their times are no more than an order.
func (s *Scenario) processes(free bool) []sim.Node {
	var all []sim.Node
	for i, n := range s.nodes {
		all = append(all, sim.Node{Name: n.name, Clock: n.clock, StartAt: n.start,
			New: func() sim.Process { return &process{s: func() *Scenario { return s }, node: i, free: free} }})
	}
	return all
}

// Run runs the scenario, and judges what is expected. What comes by chance comes from its seed, so that a scenario has one
// run.
func (s *Scenario) Run() (*Run, error) { return s.Replay(nil) }

// Replay is Run with a script that decides in place of chance and of the scenario's faults, such as that in the Result
// of an earlier run, perhaps edited by hand, or that of a counterexample. A script that says when timers run out, as the
// latter does, decides when steps happen: the timer for a step has the step's name, after and at count where the script
// says nothing, and until counts for nothing.
func (s *Scenario) Replay(script *sim.Script) (*Run, error) {
	c := s.Config()
	c.Log, c.Record = true, true
	if script != nil {
		c.Script, c.Faults = script, nil
		if len(script.Timers) > 0 {
			c.Nodes, c.Until = s.processes(true), longest
		}
	}
	result, err := sim.Run(c)
	if err != nil {
		return nil, pkg.Errorf("%s: %w", s.name, err)
	}
	r := &Run{Scenario: s, Result: result}
	if err := r.read(result.Log); err != nil {
		return nil, err
	}
	r.Verdict = r.verdict()
	result.Log = nil
	r.judge()
	return r, nil
}

// read reads what happened from the simulator's log.
func (r *Run) read(raw *trace.Log) (err error) {
	r.told = r.Scenario.tell(raw)
	r.Log, r.happened = r.told.log, r.told.happened
	if r.Order, err = logical.OrderOf(r.Log); err != nil {
		err = pkg.Errorf("%s: %w", r.Scenario.name, err)
	}
	return err
}

// verdict says whether every step happened, and if not, what waits for what.
func (r *Run) verdict() audit.Verdict {
	v := audit.Verdict{Property: "every step happens", Outcome: audit.OK}
	total, left := len(r.Scenario.steps), sliceutil.Count(r.happened, func(seq int) bool { return seq < 0 })
	ended := ""
	if simulated := r.Result.Verdict; simulated.Outcome != audit.OK {
		v.Outcome, ended = audit.Unknown, simulated.Sentence
	}
	var waits []string
	for n := range r.Scenario.nodes {
		for t := range r.Scenario.nodes[n].threads {
			if w := r.waiting(n, t); w != "" {
				waits = append(waits, w)
			}
		}
	}
	if len(waits) == 0 {
		v.Sentence = fmt.Sprintf("all %d steps happened, and nothing was pending at %v", total, r.Result.End)
		if ended != "" {
			v.Sentence = fmt.Sprintf("all %d steps happened; %s", total, ended)
		}
		return v
	}
	v.Outcome = audit.Unknown
	v.Sentence = fmt.Sprintf("%d of %d steps did not happen. %s", left, total, strings.Join(waits, ". "))
	if left == 0 {
		v.Sentence = fmt.Sprintf("all %d steps happened, but some were not repeated after storage was lost. %s", total,
			strings.Join(waits, ". "))
	}
	if ended != "" {
		v.Sentence += "; " + ended
	}
	return v
}

// waiting says at which step a thread waits, and for what; "" if it is through.
func (r *Run) waiting(n, t int) string {
	s := r.Scenario
	steps := s.nodes[n].threads[t].steps
	at := slices.IndexFunc(steps, func(i int) bool { return r.happened[i] < 0 })
	p, up := r.Result.Processes[n].(*process)
	if up {
		at = p.threads[t].next // which is earlier where storage was lost
	}
	if at < 0 || at == len(steps) {
		return ""
	}
	name := s.nodes[n].name
	if thread := s.nodes[n].threads[t].name; thread != "" {
		name += "/" + thread
	}
	if life := r.told.lives[n]; life > 1 && up {
		name += fmt.Sprintf(" (incarnation %d, restarted without storage)", life)
	}
	return fmt.Sprintf("%s waits at step %q for %s", name, s.steps[steps[at]].id, r.reason(&s.steps[steps[at]]))
}

// reason says what a step waits for.
func (r *Run) reason(x *step) string {
	s := r.Scenario
	p, up := r.Result.Processes[x.node].(*process)
	if !up {
		return "its process, which is down or has not started"
	}
	for _, i := range x.syncs {
		if !p.done(i) {
			return fmt.Sprintf("step %q", s.steps[i].id)
		}
	}
	if !x.verb.takes() || p.holds(x.sender) {
		return "its scheduled time"
	}
	from := &s.steps[x.sender]
	if r.happened[x.sender] < 0 {
		return fmt.Sprintf("message %q, which %s has not sent", x.message, s.nodes[from.node].name)
	}
	nth := r.told.times[x.sender]
	name := r.told.message(x.sender, nth)
	if r.told.arrived[receipt{x.sender, nth, x.node}] {
		return fmt.Sprintf("message %q, which had arrived and was lost with the process", name)
	}
	if why := r.lost(name, s.nodes[x.node].name); why != "" {
		return fmt.Sprintf("message %q, which was lost (%s)", name, why)
	}
	return fmt.Sprintf("message %q, which is in transit", name)
}

// lost says why a message was lost on its way to a node, or "".
func (r *Run) lost(message, to string) string {
	for _, e := range r.Log.Events {
		if e.Kind == trace.KindDrop && e.First("msg") == message && e.First("to") == to {
			return e.First("reason")
		}
	}
	return ""
}
