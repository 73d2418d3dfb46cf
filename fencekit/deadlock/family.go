package deadlock

import (
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/txn/workload"
	"fence/internal/sliceutil"
	"fence/internal/unmodified"
	"fence/internal/usererr"
)

// Family is the family of strategies against deadlock.
var Family = protocol.Family{
	Name: "deadlock", Title: "deadlock handling", Notebook: "51-deadlock", Logs: "waits",
	Events:     "hold, wait, got, free and declare-deadlock: phantom deadlocks, wrong victims and orphan locks",
	Reads:      "hold wait got free declare-deadlock abort give-up commit",
	Fields:     "lock members victim txn mode scope reason wounds",
	Algorithms: algorithms, Rules: rules, Measures: measures, Counters: counters, Reject: reject, Sketch: sketch, Graphs: Graphs,
	RunLength: workload.RunLength,
	Knobs: sliceutil.Where(workload.Knobs(
		protocol.Knob{Name: "sites", Explored: "3"},
		protocol.Knob{Name: "programs", Explored: ring},
		protocol.Knob{Name: "patience", Label: "patience", Default: "20ms", Explored: "0s",
			Meaning: "how long a transaction waits before a deadlock detector examines it"},
		protocol.Knob{Name: "victim", Label: "victim", Default: "highest",
			Meaning: "which transaction a detector aborts: initiator, highest, lowest or cheapest"},
		protocol.Knob{Name: "timestamp", Label: "timestamp", Default: "kept",
			Meaning: "the timestamp of a restarted transaction: kept or new"},
		protocol.Knob{Name: "backoff", Label: "backoff", Default: "20ms", Meaning: "the mean pause before a restart"},
		protocol.Knob{Name: "attempts", Label: "attempts", Default: "0", Explored: "1",
			Meaning: "how many times a transaction is tried; 0 means until it commits"},
	), func(k protocol.Knob) bool { return k.Name != "writes" }), // random transactions only write

	Question: costQuestion,
	Teaching: teaching,
	Prevents: prevents,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// Programs for explorations.
const (
	ring        = "w(x) w(y); w(y) w(z); w(z) w(x)"           // a cycle of three
	bystander   = "w(x) w(y); w(y) w(x); w(x)"                // T3 waits for a cycle of two
	vanishing   = "w(x) w(y); w(z) w(v) w(x); w(y) w(v) w(z)" // T3 is aborted behind the probe of T1
	overlapping = "w(x); w(x)"                                // a wait, and no cycle
)

const rosenkrantz = "D. J. Rosenkrantz, R. E. Stearns and P. M. Lewis, ACM TODS 3(2), 1978"

var algorithms = []protocol.Algorithm{
	{Name: "ignore", Source: "Ostrich algorithm: uses two-phase locking and ignores deadlocks",
		FIFO: true, Breaks: []string{Resolved},
		Nodes: design{site: always(ignore{})}.nodes},
	{Name: "chandy-misra-haas", Source: "Chandy-Misra-Haas edge chasing: probes follow the wait-for graph, " +
		"and an added second lap confirms a cycle. See K. M. Chandy, J. Misra and L. M. Haas, ACM TOCS 1(2), 1983",
		FIFO: true, Formulas: none("phantoms"), Nodes: design{site: always(chandyMisraHaas{})}.nodes,
		Written: zeroText("phantoms")},
	{Name: "central", Source: "Centralised deadlock detection: polls the sites twice, " +
		"and counts only the waits seen both times. It is based on G. S. Ho and C. V. Ramamoorthy, IEEE TSE 8(6), 1982",
		FIFO: true, Formulas: none("phantoms"),
		Written: zeroText("phantoms"),
		Nodes: design{site: always(alarming{}),
			coordinator: func(c *config) sim.Process { return &central{victim: c.victim} }}.nodes},
	{Name: "wait-die", Source: "Wait-die: an older transaction waits for a younger one, and a younger one aborts " +
		"instead of waiting (" + rosenkrantz + ")",
		FIFO: true, Formulas: none("deadlocks"), Written: zeroText("deadlocks"),
		Nodes: design{site: always(waitDie{}), stamped: true}.nodes},
	{Name: "wound-wait", Source: "Wound-wait: an older transaction aborts a younger lock holder, and a younger one " +
		"waits for an older one (" + rosenkrantz + ")",
		FIFO: true, Formulas: none("deadlocks"), Written: zeroText("deadlocks"),
		Nodes: design{site: always(woundWait{}), stamped: true}.nodes},
	{Name: "snapshot", Source: "Deadlock prevention by snapshot: checks the wait-for graph before each wait, " +
		"and refuses a wait that would close a cycle", FIFO: true, Formulas: none("deadlocks"),
		Written: zeroText("deadlocks"),
		Nodes:   design{site: always(askingFirst{}), coordinator: func(*config) sim.Process { return &gatekeeper{} }}.nodes},
	{Name: "banker", Source: "Banker's algorithm: a single site grants a lock only if all transactions can still " +
		"finish. It is based on E. W. Dijkstra, EWD 123, 1965", FIFO: true, Formulas: none("deadlocks"),
		Written: zeroText("deadlocks"),
		Nodes:   design{site: func() strategy { return &banker{} }, oneSite: true}.nodes},

	{Name: "one-lap", Source: "Chandy-Misra-Haas with one lap: trusts a returning probe, " +
		"although an abort may have broken the cycle meanwhile", Twin: true, FIFO: true,
		Breaks: []string{NoPhantom}, Explored: map[string]string{"programs": vanishing, "victim": "initiator"},
		Nodes: design{site: always(chandyMisraHaas{oneLap: true})}.nodes},
	{Name: "central-stale", Source: "Centralised detection with stale reports: trusts each site's latest report, " +
		"which may be out of date", Twin: true, FIFO: true,
		Breaks: []string{NoPhantom},
		Nodes: design{site: func() strategy { return &pushing{} }, coordinator: func(c *config) sim.Process {
			return &centralStale{victim: c.victim, views: make([][]waiting, c.Sites)}
		}}.nodes},
	{Name: "timeout", Source: "Deadlock detection by timeout: treats every long wait as a deadlock",
		Twin: true, FIFO: true,
		Breaks: []string{NoPhantom}, Explored: map[string]string{"programs": overlapping, "think": "1ms"},
		Nodes: design{site: always(timeout{})}.nodes},
	{Name: "central-bystander", Source: "Centralised detection with a wrong victim: " +
		"may abort a waiting transaction that is not on the cycle", Twin: true, FIFO: true,
		Breaks: []string{RightVictim}, Explored: map[string]string{"programs": bystander},
		Nodes: design{site: always(alarming{}), coordinator: func(c *config) sim.Process {
			return &central{victim: c.victim, bystanders: true}
		}}.nodes},
	{Name: "wound-and-take", Source: "Wound-wait without waiting: takes the lock before the wounded transaction " +
		"learns that it must abort", Twin: true, FIFO: true,
		Breaks: []string{LocksKept}, Explored: map[string]string{"programs": overlapping, "think": "1ms"},
		Nodes: design{site: always(woundWait{takes: true}), stamped: true}.nodes},
	{Name: "walk-away", Source: "Lock timeout without release: a client that has waited too long leaves without " +
		"releasing its locks", Twin: true, FIFO: true,
		Breaks: []string{NoOrphan}, Nodes: design{site: always(walkAway{})}.nodes},
}

// none predicts that a measure is 0.
func none(measure string) map[string]protocol.Formula {
	return map[string]protocol.Formula{measure: func(protocol.Setting) float64 { return 0 }}
}

// design is what the processes of an algorithm are made from.
type design struct {
	site             func() strategy
	coordinator      func(*config) sim.Process // or nil
	stamped, oneSite bool
}

// always is for a strategy without state.
func always(s strategy) func() strategy { return func() strategy { return s } }

func (d design) nodes(s protocol.Setting) ([]sim.Node, error) {
	w, err := workload.Draw(s.With("writes", "1"))
	c := &config{Workload: w, patience: s.Duration("patience"), backoff: s.Duration("backoff"), attempts: s.Int("attempts"),
		victim: policies[s.Text("victim")], stamped: d.stamped, restamp: s.Text("timestamp") == "new"}
	switch {
	case err != nil:
		return nil, err
	case c.victim.compare == nil:
		return nil, usererr.Parameter("victim").Errorf("%q: must be initiator, highest, lowest or cheapest",
			s.Text("victim"))
	case !c.restamp && s.Text("timestamp") != "kept":
		return nil, usererr.Parameter("timestamp").Errorf("%q: must be kept or new", s.Text("timestamp"))
	case c.backoff < 100*time.Microsecond || c.backoff > time.Hour:
		return nil, usererr.Parameter("backoff").Errorf("%s: must be from 100us to 1h", s.Text("backoff"))
	}
	if w.Sites = min(w.Sites, s.N); d.oneSite {
		w.Sites = 1
	}
	shared, coordinator := func() *config { return c }, "D"
	if w.Schedule != nil {
		coordinator = "coordinator" // books have an item D
		if !d.oneSite {
			c.keepers, w.Sites = keepers(w), s.N
		}
	}
	nodes := protocol.Nodes(s.N, func(i int) sim.Process {
		p := &process{config: shared, by: d.site()}
		if w.Schedule != nil {
			p.turns = w.Schedule.Turns(i)
			return lessonProcess{p}
		}
		return p
	})
	if d.coordinator != nil {
		nodes = append(nodes, sim.Node{Name: coordinator, New: func() sim.Process { return d.coordinator(c) }})
	}
	return nodes, nil
}
