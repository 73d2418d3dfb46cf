// Package slider says whether the program draws for a control of a notebook.
//
// The problem: package nb knows it, package study needs it, and it is no business of their users. What is not promised:
// which goroutine draws.
package slider

import "sync/atomic"

// Drawing is true while a drawing of nb.Tweak or nb.Interact is under way.
var Drawing atomic.Bool
