package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"fence/cmd/shell"
	"fence/fencekit/frame"
)

// Progress returns a function that shows the count of finished units and the time left, until [App.EndProgress] is
// called. It returns nil with --quiet, or if standard error is not a terminal.
func (a *App) Progress(what string) func(done, total int) {
	a.running.Store(what != pageByPage && what != Megabytes)
	if a.OnProgress != nil || !a.metered(what) {
		return a.OnProgress
	}
	return a.meter.report
}

// ExploreProgress is like [App.Progress], for an exploration of at most so many states.
func (a *App) ExploreProgress(most int64) func(executions, states int64) {
	switch {
	case a.OnProgress != nil:
		return func(_, states int64) { a.OnProgress(int(states), int(most)) }
	case a.metered("states"):
		return a.meter.covered
	}
	return nil
}

// metered begins a meter if standard error is a terminal, and reports whether it has.
func (a *App) metered(what string) bool {
	a.meter = nil
	if !a.quiet && shell.IsTerminal(a.Stderr) {
		a.meter = &meter{w: a.Stderr, now: time.Now, start: time.Now(), what: what}
	}
	return a.meter != nil
}

// EndProgress ends the progress that is shown.
func (a *App) EndProgress() {
	a.running.Store(false)
	a.meter.wipe()
}

// Megabytes is the unit of progress while logs are read.
const Megabytes = "MB"

// Parts is the unit of work whose parts take very different times, so that the time left cannot be estimated.
const Parts = "part"

// pageByPage is what a meter counts whose line says which page is drawn.
const pageByPage = "page"

// meter writes one line again and again, but nothing within the first second.
type meter struct {
	w           io.Writer
	now         func() time.Time
	start, last time.Time
	width       int // of the line that stands there
	what        string
}

func (m *meter) report(done, total int) {
	t := m.now()
	spent := t.Sub(m.start)
	if spent < time.Second || t.Sub(m.last) < 200*time.Millisecond || done == 0 {
		return
	}
	m.last = t
	left := time.Duration(float64(spent) / float64(done) * float64(total-done)).Round(time.Second)
	switch count := outOf(done, total); m.what {
	case Parts:
		m.show(fmt.Sprintf("part %s, after %s", count, spent.Round(time.Second)))
	case pageByPage:
		m.show(fmt.Sprintf("page %s, %s left", count, left))
	default:
		m.show(fmt.Sprintf("%s %s, %s left", count, m.what, left))
	}
}

// outOf says how far something has come, as in "200 of 1,000".
func outOf(done, total int) string {
	return frame.Grouped(int64(done)) + " of " + frame.Grouped(int64(total))
}

// covered shows how far something came whose end is not known.
func (m *meter) covered(executions, states int64) {
	if t := m.now(); t.Sub(m.start) >= time.Second && t.Sub(m.last) >= 200*time.Millisecond {
		m.last = t
		m.show(fmt.Sprintf("%s and %s, after %s", frame.Counted(states, "state"),
			frame.Counted(executions, "different execution"), t.Sub(m.start).Round(time.Second)))
	}
}

// show puts a line in the place of the one that stands there.
func (m *meter) show(line string) {
	fmt.Fprintf(m.w, "\r%s%s", line, strings.Repeat(" ", max(0, m.width-len(line))))
	m.width = len(line)
}

// wipe clears the line. No meter has none.
func (m *meter) wipe() {
	if m != nil && m.width > 0 {
		fmt.Fprintf(m.w, "\r%s\r", strings.Repeat(" ", m.width))
		m.width = 0
	}
}
