package player

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// carets returns the failovers of the lock service, and the clock steps of the race's client and of other holders.
func (r *race) carets() (marks []mark) {
	for _, f := range r.runs[0].Failovers {
		if f.At >= r.begin {
			marks = append(marks, mark{shape: caret, at: f.At, text: "failover"})
		}
	}
	for _, s := range r.runs[0].Steps {
		lane, drawn := r.lane[s.Actor]
		isHolding := func(b trace.Belief) bool { return b.Actor == s.Actor && b.Contains(s.At) }
		matters := strings.HasPrefix(r.hold, s.Actor+".") || slices.ContainsFunc(r.runs[0].Beliefs, isHolding)
		if !drawn || s.At < r.begin || !matters {
			continue
		}
		text := "clock +" + timetext.Short(s.By)
		if s.By < 0 {
			text = "clock −" + timetext.Short(-s.By)
		}
		marks = append(marks, mark{shape: caret, lane: lane, at: s.At, text: text})
	}
	return marks
}

// caret writes a clock step or a failover below its lane, with its words beside it.
func (s *scene) caret(b *strings.Builder, m shown) {
	fmt.Fprintf(b, `<svg%s class="caret %s" x=%s y=%d><path d="M0 0L7 12H-7z" /><text y=13>%s</text></svg>`,
		s.when(m), s.side(m.at, 33), s.x(m.at), s.top(m.lane+1)-laneGap-caretHigh+3, escaped(m.text))
}

// washesOf returns the times at which two clients believe that they hold the lock.
func (r *race) washesOf(run *raceRun) (marks []mark) {
	for _, span := range run.Races {
		if span.To > r.begin && span.From < r.to {
			marks = append(marks, mark{shape: wash, at: max(span.From, r.begin), end: min(span.To, r.to)})
		}
	}
	return marks
}

// pauseLabel returns the labels of a phase in which a client is paused. The end of the lease cuts a pause into two
// bars. The first names its length, and so does the second if it is the longer one.
func (r *race) pauseLabel(actor string, phase trace.Phase) string {
	for _, p := range r.runs[0].Pauses {
		if p.Actor != actor || !p.Contains(phase.From) {
			continue
		}
		length := timetext.Short(p.For)
		if !phase.Bare {
			return fmt.Sprintf("paused for %s|paused %[1]s|%[1]s", length)
		}
		if phase.From-p.From < phase.To-phase.From {
			return fmt.Sprintf("paused for %s, its lease is over|paused %[1]s, lease over|%[1]s", length)
		}
	}
	return "its lease is over|lease over"
}
