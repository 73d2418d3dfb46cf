package main

import (
	"fmt"
	"io"
	"time"

	"fence/cmd/shell"
	"fence/live/internal/drill"
)

// drillProgress counts runs. On a terminal it rewrites one line; elsewhere it adds one at most every ten seconds.
type drillProgress struct {
	w          io.Writer
	rewrites   bool
	done, runs int
	shown      time.Time
}

func newDrillProgress(w io.Writer, runs int) *drillProgress {
	p := &drillProgress{w: w, rewrites: shell.IsTerminal(w), runs: runs}
	if p.rewrites {
		fmt.Fprint(w, "A first run without a fault ...")
	}
	return p
}

func (p *drillProgress) count(r *drill.Result, left time.Duration) {
	if r.Fault != drill.None {
		p.done++
	} else if r.Outcome == drill.TwoHeld {
		return
	}
	if p.done == p.runs || !p.rewrites && time.Since(p.shown) < 10*time.Second {
		return
	}
	p.clear()
	fmt.Fprintf(p.w, "%d of %d runs done, about %s left", p.done, p.runs, roughly(left))
	if p.shown = time.Now(); !p.rewrites {
		fmt.Fprintln(p.w)
	}
}

func (p *drillProgress) clear() {
	if p.rewrites {
		fmt.Fprint(p.w, "\r\x1b[K")
	}
}

func roughly(d time.Duration) string {
	if d > 100*time.Second {
		return fmt.Sprintf("%.0f min", d.Minutes())
	}
	return fmt.Sprintf("%.0f s", max(d.Round(5*time.Second), 5*time.Second).Seconds())
}
