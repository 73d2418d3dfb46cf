package txn

import (
	"fence/fencekit/internal/simlog"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
	"fence/fencekit/txn/workload"
	"fence/internal/unmodified"
)

// Rules of the family. It also has [history.RuleAtomic] and [history.RuleDecided].
const (
	Serialisable = history.RuleSerialisable
	Cascadeless  = history.RuleCascadeless
	Finishes     = "no endless wait"
)

// Family is the family of schemes of concurrency control.
var Family = protocol.Family{
	Name: "txn", Title: "concurrency control", Notebook: "50-transactions",
	Events:     "read, write, commit, abort, intent and outcome: conflict cycles, dirty reads and partial commits",
	Reads:      "read write commit abort outcome intent marker hold wait got free give-up begin end state:items prepared in-doubt blocked",
	Fields:     "value when onto assumes invoked answered",
	Algorithms: algorithms,
	Rules: []protocol.Rule{
		{Name: Serialisable, Judge: history.Serialisable, Compares: []trace.Kind{}, Column: "serialisable"},
		{Name: Cascadeless, Judge: history.Cascadeless, Compares: []trace.Kind{}},
		{Name: history.RuleAtomic, Judge: history.Atomic, Compares: []trace.Kind{}},
		{Name: history.RuleDecided, Judge: history.Decided, Compares: []trace.Kind{}, Final: true},
		{Name: Finishes, Waiting: true, Judge: finishes, Compares: []trace.Kind{}, Final: true, Column: "finishes"},
	},
	Measures: workload.Measures(
		protocol.Measure{Name: "deadlocks_per_commit", Label: "deadlocks per commit",
			Meaning: "aborts that break a cycle at one site", Of: abortsPerCommit(deadlocked)},
		protocol.Measure{Name: "timeouts_per_commit", Label: "timeouts per commit",
			Meaning: "aborts after too long a wait for a lock", Of: abortsPerCommit(timedOut)},
		protocol.Measure{Name: "cascades_per_commit", Label: "cascading aborts per commit",
			Meaning: "aborts after reading from an attempt that aborts", Of: abortsPerCommit(cascaded)},
		protocol.Measure{Name: "given_up", Label: "transactions given up per run", Trouble: true,
			Meaning: "transactions that run out of retries",
			Of:      func(l *trace.Log) float64 { return float64(simlog.CountSteps(l, trace.KindGiveUp)) }},
	),
	Counters: history.Counters, Graphs: history.Graphs, Reject: history.Reject, Sketch: sketch,
	Knobs: workload.Knobs(
		workload.RollbacksKnob,
		// The defaults are harsh, so that two clients expose every twin within twenty runs.
		protocol.Knob{Name: "contention", Default: "1.0"},
		protocol.Knob{Name: "rollbacks", Default: "0.1"},
		protocol.Knob{Name: "programs", Explored: "r(x) w(y); r(y) w(x)"},
		protocol.Knob{Name: "check", Label: "check time", Default: "500us", Explored: "0s",
			Meaning: "how long a site takes to check locks or timestamps: " +
				"at every access, or once at commit in an optimistic scheme"},
		protocol.Knob{Name: "access", Label: "access time", Default: "0s",
			Meaning: "how long a site takes to read or write an item"},
		protocol.Knob{Name: "processors", Label: "processors", Default: "0",
			Meaning: "how many requests a site processes at once; 0 means no limit"},
		protocol.Knob{Name: "retries", Label: "retries", Default: "30", Explored: "0",
			Meaning: "how many times a client retries a transaction before it gives up"},
		protocol.Knob{Name: "backoff", Label: "backoff", Default: "100ms",
			Meaning: "the longest random pause before the first retry. Retry number k waits up to k times as long"},
		protocol.Knob{Name: "patience", Label: "lock timeout", Default: "200ms",
			Meaning: "the timeout for resending a request. It also limits the wait for a lock if no site can see " +
				"all deadlocks"},
	),

	Question:  costQuestion,
	Teaching:  teaching,
	RunLength: workload.RunLength,
	Prevents:  prevents,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

var notSerialisable = []string{Serialisable}

func exploring(programs string) map[string]string { return map[string]string{"programs": programs} }

// threeClients has one site, since with two the schemes that use both have hundreds of thousands of states.
var threeClients = map[string]string{"programs": "w(x); w(x) w(y); r(y) r(x)", "sites": "1"}

// dirtyThree has a late write, and a newer write that is read and then undone.
var dirtyThree = exploring("r(y) w(x); w(x) abort; r(x) w(y)")

// Only partitioned-2pl survives faults: the sources of the others are about concurrency control, and leave recovery to another layer.
var algorithms = []protocol.Algorithm{
	{Name: "2pl", Source: "Two-phase locking: a transaction takes no new lock once it has released one. See K. P. " +
		"Eswaran, J. N. Gray, R. A. Lorie and I. L. Traiger, CACM 19(11), 1976",
		Breaks: []string{Cascadeless}, Explored: exploring("r(x) w(y) abort; r(y) w(x)"), Nodes: locking(shrinking),
		Formulas: oneSiteMessages,
		Written:  oneSiteText},
	{Name: "strict-2pl", Source: "Strict two-phase locking: a transaction keeps all its locks until it " +
		"commits or aborts",
		Explored: threeClients, Nodes: locking(nil), Formulas: oneSiteMessages, Written: oneSiteText},
	{Name: "centralised-2pl", Source: "Centralised strict two-phase locking: one lock manager grants the locks for " +
		"all replicas. See P. A. Bernstein and N. Goodman, ACM CSUR 13(2), 1981",
		Nodes: replicas(centralised, "locks"), Formulas: centralisedMessages, Written: centralisedText},
	{Name: "primary-copy-2pl", Source: "Primary-copy strict two-phase locking: locks each item at its primary copy. " +
		"See M. Stonebraker, IEEE TSE 5(3), 1979",
		Nodes: replicas(primaryCopy, ""), Formulas: primaryCopyMessages, Written: primaryCopyText},
	{Name: "distributed-2pl",
		Source: "Distributed strict two-phase locking: locks one copy to read, and all copies to write",
		Nodes:  replicas(distributed, ""), Formulas: distributedMessages, Written: distributedText},
	{Name: "timestamp", Source: "Timestamp ordering with tentative versions: aborts a transaction whose operation " +
		"comes too late, and keeps writes tentative until commit. It is based on P. A. Bernstein and N. " +
		"Goodman, VLDB 1980",
		Explored: threeClients, Nodes: ordering(flawless), Formulas: oneSiteMessages, Written: oneSiteText},
	{Name: "optimistic", Source: "Optimistic concurrency control: takes no locks, and checks for conflicts at " +
		"commit. It is based on H. T. Kung and J. T. Robinson, ACM TODS 6(2), 1981. Unlike the paper, " +
		"it validates writes as well as reads",
		Formulas: oneSiteMessages, Nodes: oneSite(func(items int) scheduler { return &optimistic{data: make([]version, items)} }),
		Written: oneSiteText},
	{Name: "snapshot-isolation", Source: "Snapshot isolation: transactions read from a snapshot, " +
		"and the first to commit wins a write conflict. See H. Berenson and others, SIGMOD 1995",
		Breaks: notSerialisable, Formulas: oneSiteMessages,
		Written: oneSiteText,
		Nodes:   oneSite(func(items int) scheduler { return &snapshots{versions: make([][]version, items)} })},
	{Name: "timestamp-literal", Source: "Timestamp ordering, taken literally: " +
		"a transaction aborts if it writes an item that it has read, and blocks if it reads its own write",
		Breaks: []string{Finishes}, Explored: exploring("w(x) r(x); r(y) w(y)"), Nodes: ordering(literal)},
	{Name: "replicated-timestamp", Source: "Replicated timestamp ordering: checks Lamport timestamps at one copy to " +
		"read, and at all copies to write. See Bernstein and Goodman, 1981",
		Nodes: stampedReplicas(false), Formulas: stampedMessages, Written: stampedText},
	{Name: "partitioned-2pl", Source: "Partitioned strict two-phase locking: keeps each item at one site, " +
		"and uses two-phase commit with resending. See J. Gray, 1978", Repeats: true,
		Nodes: partitions(false), Formulas: partitionedMessages, Written: partitionedText,
		Survives: protocol.Survival{Faults: protocol.AllFaults, StayDown: func(int) int { return 0 },
			Variants: []map[string]string{nil, {"patience": "8ms", "processors": "1", "access": "2ms"}, {"sites": "1"}}}},
	{Name: "timestamp-basic", Source: "Basic timestamp ordering: writes in place, and aborts a transaction whose " +
		"operation comes too late. See P. A. Bernstein and N. Goodman, ACM CSUR 13(2), 1981",
		Breaks: []string{Cascadeless}, Explored: dirtyThree, Nodes: basicOrdering(false),
		Formulas: oneSiteMessages, Written: oneSiteText},
	{Name: "timestamp-thomas", Source: "Timestamp ordering with the Thomas write rule: " +
		"ignores an obsolete write instead of aborting. See R. H. Thomas, ACM TODS 4(2), 1979",
		Breaks: []string{Cascadeless}, Explored: dirtyThree, Nodes: basicOrdering(true),
		Formulas: oneSiteMessages, Written: oneSiteText},

	{Name: "short-read-locks", Source: "Locking with short read locks: releases a read lock right after the read, " +
		"so it is not two-phase", Twin: true,
		Breaks: notSerialisable, Explored: exploring("r(x) w(x); r(x) w(x)"), Nodes: locking(afterRead)},
	{Name: "timestamp-unchecked-write",
		Source: "Timestamp ordering without the write check: accepts a write however old its timestamp is", Twin: true,
		Breaks: notSerialisable, Explored: exploring("r(x) w(x); r(x) w(x)"), Nodes: ordering(uncheckedWrite)},
	{Name: "timestamp-skips-own", Source: "Timestamp ordering without read-your-writes: " +
		"a read ignores the transaction's own tentative version", Twin: true,
		Breaks: notSerialisable, Explored: exploring("w(x) r(x)"), Nodes: ordering(skipsOwn)},
	{Name: "timestamp-keeps-choice", Source: "Timestamp ordering without a recheck: " +
		"a read that has waited returns the version that it chose before the wait", Twin: true,
		Breaks: notSerialisable, Explored: exploring("w(x) abort; r(x)"), Nodes: ordering(keepsChoice)},
	{Name: "timestamp-last-commit-wins", Source: "Timestamp ordering where the last commit wins: " +
		"an older version that commits later replaces a newer one", Twin: true,
		Breaks: notSerialisable, Explored: threeClients, Nodes: ordering(lastCommitWins)},
	{Name: "replicated-timestamp-one-copy", Source: "Replicated timestamp ordering with a local check: " +
		"checks a write only at the client's own copy", Twin: true,
		Breaks: notSerialisable, Nodes: stampedReplicas(true)},
	{Name: "partitioned-one-phase", Source: "One-phase commit: commits without a vote, " +
		"even if a site has lost its part of the transaction in a crash",
		Twin: true, Repeats: true,
		Breaks: []string{history.RuleAtomic}, Preset: map[string]string{"fault": "at 30ms crash S1; at 31ms restart S1"},
		Nodes: partitions(true)},
}
