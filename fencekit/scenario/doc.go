// Package scenario reads and runs small distributed executions written in YAML, and reports which events happened
// before which.
//
// A scenario is the space-time diagram that a lecturer would draw: a few processes, their steps and the messages
// between them. It runs in virtual time on package sim, package logical orders its events, and the author's
// expectations are checked.
//
// [ReadFile] or [Read] reads a scenario, [Load] returns a built-in one, and [Scenario.Run] runs it.
//
// # File format
//
//	title: Three processes and their vector clocks
//	seed: 1                       # default 1
//	until: 10s                    # optional; so is max-events
//	nodes:                        # names, or mappings
//	  - P1
//	  - {name: P2, clock: {offset: -3s, drift: 200ppm, steps: [{at: 5s, by: -2s}]}, start: 0s}
//	network:                      # the first rule that applies to a message decides; the default is a delay of 10ms
//	  - {rule: loss, p: 0.1, from: P1, to: P2, type: request}
//	  - {rule: delay, message: m1, delay: "uniform(5ms,20ms)"}
//	faults:
//	  - {at: 50ms, pause: P2, for: 100ms}
//	processes:                    # what each node does, in order
//	  P1:
//	    - {local: A, text: create order}
//	    - {send: B, message: m1, to: P2, after: 5ms}
//	  P2:
//	    - {recv: C, message: m1}
//	expect:
//	  - A -> C
//
// Read reports all unknown keys, undefined names and out-of-range numbers at once, each with its line.
//
// # Steps
//
//	local: ID              a step within the process
//	send: ID               to: NODE, [NODES] or all; message: NAME (default the ID), type: WORD
//	recv: ID               message: NAME; waits until it has arrived
//	call: ID, hear: ID     a telephone call: like send and recv, but outside the network, and logged only as notes
//
// Any step may also have these keys:
//
//	text    a description
//	after   a delay since the previous step
//	at      a time that the node's own clock must have reached
//	sync    events of the same node that must have happened; logged as after=ID
//
// Instead of one list of steps, a node may have a list per thread: threads: {T1: [...], T2: [...]}. A message that
// arrives waits in a mailbox for its recv step. If the node has no recv for it, or it is a duplicate made by the
// network, it is received on arrival.
//
// # Network
//
//	delay: DELAY (any text form of package dist) · loss: p · duplicate: p · reorder: p, extra · fifo · drop
//	partition, hold: a, b, from, until, one-way
//
// All rules except partition and hold may be restricted by from, to, type, message and during: [T, U]. Those two are
// faults written as rules, and apply before the other rules wherever they are listed.
//
// # Faults
//
//	crash: NODE (stable: false loses its storage) · restart: NODE · pause: NODE, for, what: all|timers
//	step: NODE, by · partition, heal, hold, release: {a, b, one-way}; heal: true and release: true apply to all links
//
// A process that restarts continues after its last completed step, but loses its mailbox. If it lost its storage, it
// starts from the beginning, and its events are named A.2 and so on, and its messages m1.2. A fault that has no effect
// is an error, such as restarting a running node or healing a link that is not partitioned.
//
// # Expectations
//
//	A -> B · A || B · vector A = [1,0] · lamport A = 3 · lamport A < lamport B · clock A < clock B · never A
//
// The clock of an event is the reading of its node's wall clock. The comparisons are <, = and >. A vector has one
// component per node, in file order. A node with threads has one per thread, in the order in which the threads begin.
//
// # Exploration
//
// [Scenario.Run] executes the one order of events that the times in the file give. [Scenario.Explore] tries every order
// of starts, steps and arrivals, with one loss, duplicate or crash where the scenario allows one, and checks the
// expectations at the end of each. This exposes expectations that hold only because a message happened to be fast. A
// violation comes with its moves, a script for [Scenario.Replay] and a log to draw. Expectations about wall clocks
// depend on timing and are left undecided.
//
// # Assumptions and limits
//
// Steps take no time, and steps at the same instant happen in log order. A step that waits for a time on the node's
// clock uses a timer, which does not notice if the clock is set forward in the meantime. A telephone call is also
// blocked by a partition or a hold between its two ends.
//
// A scenario has no branches: a process's steps do not depend on what it receives. Write protocols that make decisions
// in Go, with package sim.
//
// A file is limited to 256 KiB, 64 nodes, 10,000 steps, 20,000 messages (counted per receiver) and times of 1,000 h;
// see docs/reference/lessons-and-scenarios.md.
package scenario
