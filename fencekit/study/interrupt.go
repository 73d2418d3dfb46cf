package study

import (
	"context"
	"os"
	"os/signal"

	"github.com/janpfeifer/gonb/gonbui"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/fencekit/sweepspec"
	"fence/internal/notebook/cellhooks"
	"fence/internal/notebook/slider"
)

// interruptible returns a context that an interrupt cancels, and a function to call when the work is done.
//
// [nb.Context] catches interrupts for good, so a program that did not ask for it would ignore Ctrl-C after its first
// sweep. In such a program, interrupts are caught only until done is called.
func interruptible() (ctx context.Context, done func()) {
	if gonbui.IsNotebook || slider.Drawing.Load() || cellhooks.HandlesInterrupts.Load() {
		return nb.Context(), func() {}
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	return ctx, func() {
		isInterrupted := ctx.Err() != nil // too late for the work to notice
		stop()
		if isInterrupted {
			fail("interrupted")
		}
	}
}

// runGrid runs a sweep until it ends or is interrupted.
func runGrid(e fencekit.Experiment, g sweepspec.Grid) (frame.Frame, error) {
	ctx, done := interruptible()
	f, err := fencekit.GridWith(ctx, e, g.Options, g.Axes...)
	if err == nil { // every error ends a program, and the caller says how far the sweep came
		done()
	}
	return f, err
}
