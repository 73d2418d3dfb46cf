// Package cellhooks connects Fence's libraries to the code that stores the variables of a notebook.
//
// The program of a cell replaces the functions before its first statement. Any other program keeps their defaults.
package cellhooks

import (
	"os"
	"sync/atomic"
)

var (
	// Exit stores the variables and ends the program.
	Exit = os.Exit

	// FlushOutput waits until the kernel has what the program has printed.
	FlushOutput = func() {}

	// Once calls compute, which sets the variable that result points to. If the statement is being repeated to rebuild
	// a value, Once loads the earlier result with the same key instead.
	Once = func(key string, result any, compute func()) { compute() }

	// Watch calls run, and returns the versions of the notebook's functions, constants and variables that it used.
	// The versions also cover the variables that the closures in functions have captured.
	Watch = func(functions any, run func()) Versions {
		run()
		return nil
	}

	// Changed returns the name of something that has changed since Watch returned the versions, or "".
	Changed = func(functions any, versions Versions) string { return "" }
)

// PrivateValues has a value of each unexported type that a library keeps in an interface. A cell cannot name such a
// type, and could not store it otherwise. Libraries add theirs when they are initialized.
var PrivateValues []any

// Versions holds hashes by name.
type Versions map[string]uint64

var (
	// InCell is true in the program of a cell.
	InCell atomic.Bool
	// HandlesInterrupts is true if the program ends its work by itself after an interrupt.
	HandlesInterrupts atomic.Bool
	// Rebuilding is true while statements of earlier cells are repeated. They must not show anything.
	Rebuilding atomic.Bool
)
