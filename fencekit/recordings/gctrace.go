package recordings

import (
	"strings"
	"time"
)

// goCycle has the phases of a collection: sweep termination, concurrent marking (in Go 1.5 three phases) and mark termination.
var goCycle = newPattern(" ms clock", `gc \d+ @(NUM)s \d+%[^:]*: (NUM)(?:\+NUM)+\+(NUM) ms clock`)

// goTrace reads what GODEBUG=gctrace=1 prints, between the lines of the program.
type goTrace struct {
	*reading
	stamps
}

func (g *goTrace) line(text string) {
	if m := goCycle.find(text); m != nil {
		g.uptime(g.duration(m[1], time.Second), g.at)
		g.Durations = append(g.Durations, g.duration(m[2], time.Millisecond), g.duration(m[3], time.Millisecond))
	} else if goCycle.marks(text) || strings.HasPrefix(text, "gc ") && strings.Contains(text, " @") {
		g.skip()
	}
}

func (g *goTrace) finish() error {
	g.remark("each collection has two pauses, the first and the last of its clock times")
	g.rate(g.reading)
	return nil
}
