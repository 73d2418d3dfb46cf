// Package slider connects the controls of package nb with packages study and plots, without any of them having to
// export names for it.
package slider

import (
	"bytes"
	"sync/atomic"
)

// Drawing is true while a drawing of nb.Tweak or nb.Interact is under way. Package nb sets it and package study reads
// it. The flag is for the whole process, not for one goroutine.
var Drawing atomic.Bool

// A Screenshot is the writer that package nb passes to a figure's EncodeScreen method. Package plots adds the flaws of
// the layout to it, so that finding them takes no second drawing.
type Screenshot struct {
	bytes.Buffer
	Flaws []string
}

// A Printable is a figure whose size is final.
type Printable interface {
	Bytes(format string) ([]byte, error)
	SaveForPaper(path string) error
}

// ForPaper returns a copy of a figure at paper size, with the values of the controls in its metadata. The copy
// reports the flaws of its layout to warn. Package plots sets ForPaper to forPaper in plots/paper.go, so it is nil in a
// program that draws no figures.
//
// Package nb does not call plots directly, because every cell would then link it. For a cell that only shows a table,
// that raises the build from 0.79 to 1.37 CPU-seconds and the program from 5 to 14 MB (medians of 7 builds, measured as
// in scripts/link-cost.sh).
var ForPaper func(figure any, controls string, warn func(flaw string)) (Printable, error)
