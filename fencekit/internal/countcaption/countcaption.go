// Package countcaption writes the parts of captions that count rows or runs. A sweep puts them into its caption, and
// package study replaces them when it selects rows. Both call this package, so they agree on the wording.
package countcaption

import (
	"fmt"

	"fence/fencekit/frame"
)

// Imprecise counts the rows that did not reach a precision. It returns "" if all did.
func Imprecise(missed, rows int) string {
	if missed == 0 {
		return ""
	}
	return fmt.Sprintf("; not reached in %s of %s, where precise is false", frame.Grouped(int64(missed)),
		frame.Counted(rows, "row"))
}

// Hung counts the runs in which a process waits for ever. It returns "" if there are none.
func Hung(hung, runs int) string {
	if hung == 0 {
		return ""
	}
	return fmt.Sprintf("; left out of costs and speeds, since they hang: %d of %d runs", hung, runs)
}

// Unfinished counts the runs that a limit cut off. It returns "" if there are none. It names no algorithm and no value
// of the limit, since those may differ between rows.
func Unfinished(unfinished, runs int) string {
	if unfinished == 0 {
		return ""
	}
	was, is := "were", "are"
	if unfinished == 1 {
		was, is = "was", "is"
	}
	return fmt.Sprintf("; %s of %s %s cut off by a limit, such as until, and %s not measured",
		frame.Grouped(int64(unfinished)), frame.Counted(runs, "run"), was, is)
}
