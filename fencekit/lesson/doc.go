// Package lesson runs an algorithm on one small instance and tells each step with its reason.
//
// # The problem
//
// A run with a random workload has hundreds of events, and teaches nobody. A textbook has one instance that makes the
// point, and an exercise has another. A lesson is such an instance as a file:
//
//	algorithm: mutex/ricart-agrawala
//	title: Two ask at once. The older timestamp enters first.
//	processes: [P1, P2, P3]
//	steps:
//	  - P1 asks at 8
//	  - P3 asks at 12
//	expect: {order of entry: [P1, P3]}
//	stress: P1 defers
//
// It runs the real algorithm on the simulator. The steps are cues (see [sim.ParseCue]), and a family adds its own keys
// and acts (see [protocol.Teaching]). The words come from the algorithm where it decides, never from the file, so they
// are true of any instance. docs/lessons.md has the whole format.
//
// # What is not promised
//
// A lesson is one order of events. It shows that something can happen, not that it always does: that takes an
// exploration. A file has at most 64 KiB and 16 processes, and only the first 150 steps or 300 messages of a run are
// told.
//
// # Design
//
// A lesson is a run with cues. They only hold a message, timer or start back, or deliver a message early, so no solver
// for a topic can disagree with the algorithm. The run keeps the family's names, P1 to Pn, which rules read; the
// lesson's own are put in when it is told.
package lesson

import "fence/internal/refusal"

const pkg refusal.Op = "lesson"

const (
	mostBytes     = 64 << 10
	mostProcesses = 16
	mostArrows    = 300
	mostEvents    = 20_000 // of the simulator, among them heartbeats that are no steps
)
