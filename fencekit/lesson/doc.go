// Package lesson runs an algorithm on one small example and explains each step.
//
// A run with a random workload has hundreds of events, which is too many to teach from. A lesson is a small, chosen
// instance, like those in a textbook or an exercise, written as a file:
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
// [Load] returns the built-in lesson of an algorithm, [Read] reads your own, and [Lesson.Run] returns the [Solution].
//
// A lesson runs the real algorithm in the simulator. Its steps are cues (see [sim.ParseCue]), and each family adds its
// own keys and actions (see [protocol.Teaching]). The explanations come from the algorithm at each decision, never from
// the file, so they are correct for any instance. docs/reference/lessons-and-scenarios.md describes the format.
//
// # Limits
//
// A lesson is one order of events. It shows that something can happen; showing that it always does takes an
// exploration. A file has at most 64 KiB and 16 processes, and only the first 150 steps or 300 messages of a run are
// explained.
//
// # Design
//
// Cues only delay a message, timer or start, or deliver a message early. There is no separate solver that could
// disagree with the algorithm. The run uses the family's process names, P1 to Pn, because the rules depend on them. The
// lesson's own names are substituted in the output.
package lesson

import "fence/internal/usererr"

const pkg usererr.Op = "lesson"

const (
	mostBytes     = 64 << 10
	mostProcesses = 16
	mostArrows    = 300
	mostEvents    = 20_000 // of the simulator, among them heartbeats that are no steps
)
