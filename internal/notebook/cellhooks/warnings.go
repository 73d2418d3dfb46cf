package cellhooks

import (
	"slices"
	"sync"
	"sync/atomic"
)

// A sweep cannot know whether its cell will show the result, and with it the caveats. So its warnings wait until the
// cell or the drawing ends, and a table or figure that is shown withdraws them.

type warning struct {
	sweep, text string
	inDrawing   bool
}

// PrintsWarnings is true if the program prints the stored warnings when its cell ends. A test does not.
var PrintsWarnings atomic.Bool

var (
	warningsMu sync.Mutex
	warnings   []warning
)

// HoldWarning stores a warning about a sweep for [TakeWarnings].
func HoldWarning(sweep, text string, inDrawing bool) {
	warningsMu.Lock()
	defer warningsMu.Unlock()
	if !Rebuilding.Load() {
		warnings = append(warnings, warning{sweep, text, inDrawing})
	}
}

// WithdrawWarnings drops the stored warnings about a sweep.
func WithdrawWarnings(sweep string) {
	warningsMu.Lock()
	defer warningsMu.Unlock()
	warnings = slices.DeleteFunc(warnings, func(w warning) bool { return w.sweep == sweep })
}

// TakeWarnings returns the distinct stored warnings of the current drawing, or else of the cell, and drops them.
func TakeWarnings(inDrawing bool) (texts []string) {
	warningsMu.Lock()
	defer warningsMu.Unlock()
	for _, w := range warnings {
		if w.inDrawing == inDrawing && !slices.Contains(texts, w.text) {
			texts = append(texts, w.text)
		}
	}
	warnings = slices.DeleteFunc(warnings, func(w warning) bool { return w.inDrawing == inDrawing })
	return texts
}
