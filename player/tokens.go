package player

import (
	"fmt"
	"math"
	"strings"

	"fence/fencekit/trace"
)

// staircase returns the highest token that a store has seen over time, and each write at its own token.
func (r *race) staircase(fence int) (marks []mark) {
	tread := mark{shape: stair, at: r.from, fence: fences[fence]} // its token is 0 before the first write
	for _, a := range r.runs[fence].Arrivals {
		highest := max(tread.token, a.TokenNumber, a.Highest) // a fence of reads has seen tokens that no write had
		if a.At <= r.begin {
			tread.token = highest
			continue
		}
		point := mark{shape: write, at: a.At, token: a.TokenNumber, look: "applied", fence: fences[fence]}
		if a.Fate == trace.Refused {
			point.look = "refused"
		} else if !a.Live {
			point.look = "unlocked"
		}
		marks = append(marks, point)
		if highest > tread.token {
			tread.end, tread.rise = a.At, highest-tread.token
			marks = append(marks, tread)
			tread = mark{shape: stair, at: a.At, token: highest, fence: fences[fence]}
		}
	}
	tread.end = r.to
	return append(marks, tread)
}

// The heights of the staircase's lane and of its steps together, in pixels.
const (
	stairsHigh = 84
	stepsHigh  = 36
)

// scaleTokens finds the range of the staircase, which is the same at every margin. Its lowest level is for all tokens
// below those of the writes: a wide margin may have aborted many writes before the picture begins.
func (s *scene) scaleTokens() {
	s.lowest, s.highest = math.MaxInt64, 0
	for _, m := range s.marks {
		s.highest = max(s.highest, m.token)
		if m.shape == write {
			s.lowest = min(s.lowest, m.token-1)
		}
	}
}

// level returns the height at which a token is drawn.
func (s *scene) level(token int64) int {
	return s.top(len(s.lanes)) + stairsHigh - 14 - int(max(token-s.lowest, 0)*stepsHigh/max(s.highest-s.lowest, 1))
}

// stair writes a step of the staircase, with the rise at its end.
func (s *scene) stair(b *strings.Builder, m shown) {
	if m.token == 0 {
		return
	}
	y := s.level(m.token)
	fmt.Fprintf(b, `<g%s class=stair><line x1=%s x2=%s y1=%d y2=%[4]d />`, s.when(m), s.x(m.at), s.x(m.end), y)
	if m.rise > 0 {
		fmt.Fprintf(b, `<line x1=%s x2=%[1]s y1=%d y2=%d />`, s.x(m.end), y, s.level(m.token+m.rise))
	}
	if m.at == s.from { // no write in the picture names this token
		fmt.Fprintf(b, `<text x=8 y=%d>%d</text>`, y-4, m.token)
	}
	b.WriteString("</g>")
}

// write writes a write at its token. The number is on its left, where the staircase is lower.
func (s *scene) write(b *strings.Builder, m shown) {
	symbol := "<circle r=5 />"
	if m.look == "refused" {
		symbol = `<path d="M-5-5L5 5M5-5L-5 5" />`
	}
	fmt.Fprintf(b, `<svg%s class="write %s" x=%s y=%d>%s<text>%d</text></svg>`,
		s.when(m), m.look, s.x(m.at), s.level(m.token), symbol, m.token)
}

// leaseLabel returns the labels of a lease's bar. If the bar may be too narrow for the token on a phone, it also
// returns a tag to put below it. Tags alternate between two rows.
func (r *race) leaseLabel(x trace.Lease, row int) (text string, tags []mark) {
	who, from := client(x.Holder), max(x.From, r.from)
	if min(x.To, r.to)-from >= (r.to-r.from)/7 {
		return fmt.Sprintf("%s has the lock, token %s|%[1]s, token %[2]s|token %[2]s|%[2]s", who, x.Token), nil
	}
	r.tall[0] = true
	return who, []mark{{shape: tag, at: from, to: row % 2, text: x.Token}}
}

// tag writes the token of a short lease below its bar.
func (s *scene) tag(b *strings.Builder, m shown) {
	at := min(m.at, s.to-(s.to-s.from)/40) // the playhead stops short of the edge, and would cut the text
	fmt.Fprintf(b, `<text%s class="tag %s" x=%s dx=3 y=%d><tspan>token </tspan>%s</text>`,
		s.when(m), s.side(at, 10), s.x(at), nameHigh+barHigh+15*(1+m.to), escaped(m.text))
}
