package recordings

import (
	"strings"
	"time"

	"fence/fencekit/internal/sheet"
)

// goCycle has the phases of a collection: sweep termination, concurrent marking (in Go 1.5 three phases) and mark termination.
var goCycle = newPattern(" ms clock", `gc (\d+) @(NUM)s \d+%[^:]*: (NUM)((?:\+NUM)+)\+(NUM) ms clock`)

// goTrace reads what GODEBUG=gctrace=1 prints, between the lines of the program.
type goTrace struct {
	*reading
	stamps
	starts []stamp
}

func (g *goTrace) line(text string) {
	if m := goCycle.find(text); m != nil {
		start := g.uptime(g.duration(m[2], time.Second), 0, time.Millisecond, g.at)
		g.number(m[1] == "1")
		g.Durations = append(g.Durations, g.duration(m[3], time.Millisecond), g.duration(m[5], time.Millisecond))
		second := start
		for phase := range strings.SplitSeq(m[3]+m[4], "+") {
			second.at += g.duration(phase, time.Millisecond)
		}
		g.starts = append(g.starts, start, second)
	} else if goCycle.marks(text) || strings.HasPrefix(text, "gc ") && strings.Contains(text, " @") {
		g.skip()
	}
}

func (g *goTrace) finish() error {
	g.remark("each collection has two pauses, the first and the last of its clock times")
	g.rate(g.reading)
	g.setTimes(g.reading, g.starts, sheet.Start)
	return nil
}
