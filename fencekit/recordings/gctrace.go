package recordings

import (
	"errors"
	"strings"
	"time"

	"fence/fencekit/internal/durationtable"
	"fence/internal/sliceutil"
)

var (
	// goCycle has the phases of a collection: sweep termination, concurrent marking (in Go 1.5 three phases) and mark
	// termination.
	goCycle = newPattern(" ms clock", `gc (\d+) @(NUM)s \d+%[^:]*: (NUM)((?:\+NUM)+)\+(NUM) ms clock`)
	// goCycleHead is the beginning of such a line, as far as it is there.
	goCycleHead = newPattern(" @", `(?:^|\s)gc (\d+) @(?:(NUM)s)?`)
)

// goTrace reads what GODEBUG=gctrace=1 prints, between the lines of the program.
type goTrace struct {
	*reading
	stamps
	seconds []secondPause
}

// A secondPause is the one that ends a collection.
type secondPause struct{ after, length time.Duration }

func (g *goTrace) line(text string) {
	m := goCycle.find(text)
	if m == nil || strings.Contains(m[3]+m[5], ",") && !strings.Contains(m[2], ",") { // the comma separates thousands
		g.incomplete(text)
		return
	}
	second := secondPause{length: g.duration(m[5], time.Millisecond)}
	for phase := range strings.SplitSeq(m[3]+m[4], "+") {
		second.after += g.duration(phase, time.Millisecond)
	}
	e := g.add(cycleEvent, m[1], m[2])
	e.length, e.detail = g.duration(m[3], time.Millisecond), int32(len(g.seconds))
	e.since = second.after + second.length
	if e.boot != 0 { // the line has the uptime of the collection's start, but is printed and dated at its end
		e.boot -= e.since
	}
	g.seconds = sliceutil.Push(g.seconds, second)
	secondHead := strings.Count(text, " @") > 1 && len(goCycleHead.re.FindAllString(text, 2)) > 1
	if secondHead || strings.Count(text, goCycle.mark) > 1 { // two lines have run together
		g.skip()
	}
}

// incomplete notes a line that is a part of a collection's.
func (g *goTrace) incomplete(text string) {
	if m := goCycleHead.find(text); m != nil {
		g.add(cutAtStart, m[1], m[2])
	} else if goCycle.marks(text) {
		g.skip()
	}
}

func (g *goTrace) add(what event, number, uptime string) *entry {
	// Go counts from 1, and the JVM from 0.
	e := entry{what: what, line: g.at, number: collectionNumber(number) - 1, ownsNumber: true}
	if uptime != "" {
		e.stamp = g.uptime(g.duration(uptime, time.Second), time.Millisecond)
		e.boot = g.bootOf("", e.at)
	}
	return g.push(e)
}

func (g *goTrace) finish() error {
	runs := g.arrange(g.reading)
	g.checkRuns(runs, cycleEvent)
	var starts []stamp
	for _, run := range runs {
		for _, e := range run {
			if e.what == cycleEvent {
				second := g.seconds[e.detail]
				g.Durations = append(g.Durations, e.length, second.length)
				if date := e.date(); date != 0 {
					g.dates = append(g.dates, date+e.length, date+e.since)
				} else {
					g.dates = append(g.dates, 0, 0)
				}
				starts = append(starts, e.stamp, stamp{e.at + second.after, e.kind})
			}
		}
	}
	if starts == nil {
		return errors.New("without a complete garbage collection; record it with GODEBUG=gctrace=1")
	}
	g.remark("each collection has two pauses, the first and the last of its clock times")
	g.rate(g.reading)
	g.setTimes(g.reading, starts, durationtable.Start)
	return nil
}
