// Package action records what happens in a step of a lesson as data, so that no code has to read the step's words.
//
// A process gives a [Kind] to sim.Env.Say after the arguments of the format, followed by the operands:
//
//	env.Say("%d < %d: defers %v", own, other, from, action.Defer, from)
//	env.Say("", action.Send, clock) // an action without words
//
// Package steps collects the actions of each step in a [List].
package action

import "slices"

// Kind is a kind of action. Add one only when code needs to find such steps.
type Kind string

// The kinds of action, with their operands.
const (
	Crash    Kind = "crash"
	Restart  Kind = "restart"
	Send     Kind = "send"     // what the step's messages carry
	Choose   Kind = "choose"   // a clock's sample, counted from 0; or the candidates of an election
	Drop     Kind = "drop"     // a message or a version is discarded
	Skip     Kind = "skip"     // an operation or a successor is passed over
	Conclude Kind = "conclude" // the step's decision without its reason, for a picture with little room

	// Clocks.
	Estimate Kind = "estimate"
	Measure  Kind = "measure" // the process whose offset is measured
	Average  Kind = "average" // the processes that are left out

	// Elections.
	Call      Kind = "call"      // the lesson starts an election
	Challenge Kind = "challenge" // a bully asks the higher ids
	AddID     Kind = "add-id"
	ReplaceID Kind = "replace-id"
	Win       Kind = "win"

	// Mutual exclusion and multicast.
	Defer   Kind = "defer" // the process that must wait
	Enter   Kind = "enter"
	Hold    Kind = "hold"    // the message, and the process whose earlier message is missing
	Deliver Kind = "deliver" // the message

	// Snapshots.
	Save         Kind = "save"
	Record       Kind = "record"
	CloseChannel Kind = "close-channel" // the process at its other end
	Restore      Kind = "restore"

	// Transactions.
	Submit     Kind = "submit" // the operation, in the notation of schedules
	Lock       Kind = "lock"
	Wait       Kind = "wait"  // the transactions that are waited for
	Stamp      Kind = "stamp" // read or write, the item, and its new timestamp
	Wound      Kind = "wound" // the victim
	ManageLock Kind = "manage-lock"
	Commit     Kind = "commit"
	Abort      Kind = "abort"
)

// Action is one thing that a process does in a step.
type Action struct {
	Kind     Kind
	Operands []string
	Words    string // the phrase that describes it, or ""
}

// The fields of a say event that hold an action. OperandField appears once for each operand.
const KindField, OperandField = "action", "operand"

// List holds the actions of a step, in order.
type List []Action

// Has reports whether there is an action of a kind that has all the given operands.
func (l List) Has(kind Kind, operands ...string) bool {
	return slices.ContainsFunc(l, func(a Action) bool {
		isMissing := func(operand string) bool { return !slices.Contains(a.Operands, operand) }
		return a.Kind == kind && !slices.ContainsFunc(operands, isMissing)
	})
}

// Operands returns the operands of the first action of a kind, or nil if there is none.
func (l List) Operands(kind Kind) []string {
	for _, a := range l {
		if a.Kind == kind {
			return a.Operands
		}
	}
	return nil
}
