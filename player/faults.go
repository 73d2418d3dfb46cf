package player

import (
	"fmt"
	"slices"
	"strings"
	"time"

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

// pauses returns the lengths of the pauses that have a bar. They are written below the bars, since a bar may be too
// narrow for them, or be covered by a flag.
func (r *race) pauses() (marks []mark) {
	for _, p := range r.runs[0].Pauses {
		from, to := max(p.From, r.from), min(p.To, r.to)
		hasBar := slices.ContainsFunc(r.runs[0].Beliefs, func(b trace.Belief) bool {
			return b.Actor == p.Actor && b.To > r.begin && max(b.From, from) < min(b.To, to)
		})
		if lane, drawn := r.lane[p.Actor]; drawn && hasBar {
			text := "paused for " + timetext.Short(p.For)
			marks = append(marks, mark{shape: pause, lane: lane, at: from, end: to, text: text})
		}
	}
	return marks
}

// phoneWide is the width of a race on a screen of 360 pixels.
const phoneWide = 328

// caption returns the instant at which the text of a caret or a pause is anchored, its class from [scene.side], and
// the time that it covers on a phone.
func (s *scene) caption(m mark) (anchor time.Duration, side string, covered trace.Span) {
	const caretWide = 11 // the text begins beside the caret
	percent := 100 * (caretWide + textWidth(m.text)) / phoneWide
	length := (s.to - s.from) / 100 * time.Duration(percent)
	clearance := (s.to - s.from) / phoneWide * caretWide
	side = s.side(m.at, percent)
	if side == "after" {
		return m.at, side, trace.Span{From: m.at - clearance, To: m.at + length}
	}
	anchor = max(m.at, m.end)
	return anchor, side, trace.Span{From: anchor - length, To: anchor + clearance}
}

// assignRows puts each caret and each pause into the first row below its lane in which it covers no other.
func (s *scene) assignRows() {
	s.rows = map[int]int{}
	var placed []shown
	for i := range s.marks {
		m := &s.marks[i]
		if m.shape != caret && m.shape != pause {
			continue
		}
		_, _, own := s.caption(m.mark)
		collides := func(other shown) bool {
			_, _, taken := s.caption(other.mark)
			sharesRow := other.lane == m.lane && other.row == m.row
			sharesMargin := other.low < m.high && m.low < other.high
			return sharesRow && sharesMargin && taken.From < own.To && own.From < taken.To
		}
		for slices.ContainsFunc(placed, collides) {
			m.row++
		}
		placed = append(placed, *m)
		s.rows[m.lane] = max(s.rows[m.lane], m.row+1)
	}
}

// rowTop returns where the row of a caret or a pause begins.
func (s *scene) rowTop(m mark) int {
	return s.top(m.lane+1) - laneGap - (s.rows[m.lane]-m.row)*rowHigh + 3
}

// caret writes a clock step or a failover below its lane, with its words beside it.
func (s *scene) caret(b *strings.Builder, m shown) {
	anchor, side, _ := s.caption(m.mark)
	fmt.Fprintf(b, `<svg%s class="caret %s" x=%s y=%d><path d="M0 0L7 12H-7z" /><text y=13>%s</text></svg>`,
		s.when(m), side, s.x(anchor), s.rowTop(m.mark), escaped(m.text))
}

// pause writes the length of a pause below its bar.
func (s *scene) pause(b *strings.Builder, m shown) {
	anchor, side, _ := s.caption(m.mark)
	fmt.Fprintf(b, `<text%s class="pause %s" x=%s y=%d>%s</text>`,
		s.when(m), side, s.x(anchor), s.rowTop(m.mark)+12, escaped(m.text))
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
