package player

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/internal/sliceutil"
)

// shape is what a mark looks like; what comes later is drawn over what comes before.
type shape int8

const (
	band    shape = iota // a lease as its client sees it, with the margin at its end
	wash                 // across all lanes, while two clients believe that they hold the lock
	bar                  // a stretch of time on a lane
	arrow                // from one lane to another
	flag                 // words that point at an instant, below what is on the lane
	dot                  // an event on the line of its process
	edge                 // a dashed line through some lanes
	stair                // a step of the staircase of the highest token
	write                // a write, at the height of its token
	tag                  // the token of a short lease, below its bar
	caret                // a step of a clock, or a failover
	pause                // the length of a pause, below its bar
	step                 // a sentence of the story, from its instant on
	heading              // the heading of the page
)

// mark is one thing of a picture. Two are equal if they look the same, so that pictures under different margins can share it.
type mark struct {
	shape       shape
	lane, to    int
	at, end     time.Duration
	look        string // class of the style sheet
	text        string // from long to short, with bars between: the longest that has room is shown
	fence       string // "off" or "on": only while the fence is; "" always
	token, rise int64  // of a stair or a write; by how much the next stair is higher
	share       int    // where the label of an arrow is, in per cent of its length
	row         int    // of a caret or a pause, below its lane
}

// shown is a mark, and from which margin of the dial to before which it is there. The margin -1 is no check.
type shown struct {
	mark
	low, high int
}

// scene is one picture over time and its story.
type scene struct {
	id       string
	lanes    []string
	tall     []bool      // lanes with room for flags
	rows     map[int]int // by lane, the number of rows for carets and pauses
	messages bool        // lanes are lines with dots, and arrows between them slant
	ahead    int         // how many pixels a label can reach beyond the playhead
	wide     int         // the least width in pixels; narrower screens scroll
	from, to time.Duration
	lease    time.Duration // of which a margin is a share
	ticks    []tick
	marks    []shown

	lowest, highest int64 // the tokens of the staircase, which a race has below its lanes
}

// tick is a time on the axis.
type tick struct {
	at   time.Duration
	text string
}

// The heights of a lane's parts, in pixels.
const (
	nameHigh = 19
	barHigh  = 26
	flagHigh = 30
	rowHigh  = 16
	laneGap  = 8
)

// top returns where a lane begins; that of the lane behind the last is the height of all.
func (s *scene) top(lane int) int {
	y := 0
	for i, tall := range s.tall[:lane] {
		y += nameHigh + barHigh + laneGap
		if tall {
			y += flagHigh
		}
		y += s.rows[i] * rowHigh
	}
	return y
}

// height returns the height of the lanes and the staircase.
func (s *scene) height() int {
	if s.messages {
		return s.top(len(s.lanes))
	}
	return s.top(len(s.lanes)) + stairsHigh
}

// side returns the class of a label that starts at an instant, or ends there if the edge of the picture is near.
// The label takes up to the given percentage of the picture's width.
func (s *scene) side(at time.Duration, percent int) string {
	if s.to-at < (s.to-s.from)/100*time.Duration(percent) {
		return "before"
	}
	return "after"
}

// x is the place of an instant in the picture.
func (s *scene) x(at time.Duration) string {
	at = min(max(at, s.from), s.to)
	return fmt.Sprintf("%.2f%%", 100*float64(at-s.from)/float64(s.to-s.from))
}

// render writes the picture and its story as HTML.
func (s *scene) render(b *strings.Builder) {
	high := s.height()
	s.scaleTokens()
	slices.SortStableFunc(s.marks, func(a, b shown) int { return cmp.Compare(a.shape, b.shape) })
	fmt.Fprintf(b, "<div class=scene role=slider tabindex=0 "+
		"aria-label=\"Time; the arrow keys go from event to event\" aria-valuemin=0 "+
		"data-from=%.3f data-to=%.3f data-ahead=%d>"+
		"<svg class=wide width=%d height=1></svg><svg height=%d aria-hidden=true>",
		s.from.Seconds(), s.to.Seconds(), s.ahead, s.wide, high+20)
	var texts strings.Builder // they lie above all lines, and the playhead does not cut them
	for i, name := range s.lanes {
		y := s.top(i)
		look := "lane"
		if i >= len(s.lanes)-2 && !s.messages {
			look += fmt.Sprintf(" store%d", len(s.lanes)-i)
		}
		fmt.Fprintf(b, `<rect class="%s" x=1 y=%d width=100%% height=%d rx=6 />`, look, y+1, s.top(i+1)-y-4)
		if s.messages {
			fmt.Fprintf(b, "<line class=process x1=0 x2=100%% y1=%d y2=%[1]d />", s.processLine(i))
		} else {
			fmt.Fprintf(&texts, "<text class=name x=8 y=%d>%s</text>", y+15, escaped(name))
		}
	}
	if y := s.top(len(s.lanes)); !s.messages {
		fmt.Fprintf(b, `<rect class=lane x=1 y=%d width=100%% height=%d rx=6 />`, y+1, stairsHigh-4)
		fmt.Fprintf(&texts, "<text class=name x=8 y=%d>Highest token in the store</text>", y+15)
	}
	for i, t := range s.ticks {
		look := "name"
		if !s.messages && len(s.ticks) > 5 && i%2 == 1 { // a phone has no room for it
			look = `"name minor"`
		}
		fmt.Fprintf(b, "<text class=%s x=%s y=%d>%s</text>", look, s.x(t.at), high+14, t.text)
	}
	fmt.Fprintf(b, "</svg><svg class=past height=%d aria-hidden=true>", high+20)
	for _, m := range s.marks {
		s.draw(b, m)
		if s.messages && m.text != "" && (m.shape == arrow || m.shape == dot) {
			s.label(&texts, m)
		}
	}
	fmt.Fprintf(b, "</svg><i class=head></i><svg class=texts height=%d aria-hidden=true>%s</svg></div>\n"+
		"<ol class=story>", high, &texts)
	for _, m := range s.story() {
		look := "step"
		if m.shape == heading {
			look = "title"
		}
		fmt.Fprintf(b, "<li class=%s%s>%s\n", look, s.when(m), escaped(m.text))
	}
	b.WriteString("</ol>")
}

// story returns the headings and the sentences, in order.
func (s *scene) story() []shown {
	out := sliceutil.Where(s.marks, func(m shown) bool { return m.shape == step || m.shape == heading })
	slices.SortStableFunc(out, func(a, b shown) int { return cmp.Compare(a.at, b.at) })
	return out
}

// when says from which instant on, at which margins and with which fence a mark is there.
func (s *scene) when(m shown) string {
	out := ""
	switch m.shape {
	case flag, step, write, tag, caret, pause: // they reach to the left of their instant; all else ends at the playhead
		out = fmt.Sprintf(" data-at=%.3f", m.at.Seconds())
	}
	if m.low > off || m.high < points {
		out += fmt.Sprintf(" data-low=%d data-high=%d", m.low, m.high)
	}
	if m.fence != "" {
		out += " data-fence=" + m.fence
	}
	return out
}

// draw writes one mark, unless it is of the story.
func (s *scene) draw(b *strings.Builder, m shown) {
	y := s.top(m.lane) + nameHigh
	when := s.when(m)
	switch m.shape {
	case band:
		s.band(b, m)
	case wash:
		fmt.Fprintf(b, `<rect%s class=wash x=%s width=%.2f%% height=%d />`, when, s.x(m.at),
			100*float64(m.end-m.at)/float64(s.to-s.from), s.height()-3)
	case stair:
		s.stair(b, m)
	case write:
		s.write(b, m)
	case tag:
		s.tag(b, m)
	case caret:
		s.caret(b, m)
	case pause:
		s.pause(b, m)
	case bar:
		fmt.Fprintf(b, `<foreignObject%s x=%s y=%d width=%.2f%% height=%d><div class="bar %s">`, when, s.x(m.at), y,
			100*float64(min(m.end, s.to)-max(m.at, s.from))/float64(s.to-s.from), barHigh, m.look)
		variants(b, m.text)
		b.WriteString("</div></foreignObject>")
	case flag: // to the side on which there is more room
		x, width, side := "0", s.x(m.at), "left"
		if m.at-s.from < (s.to-s.from)/2 {
			x, width, side = s.x(m.at), "100%", "right"
		}
		if m.lane >= len(s.lanes)-2 { // a store
			y += barHigh + 3
		}
		fmt.Fprintf(b, `<foreignObject%s x=%s y=%d width=%s height=%d><div class="flag %s %s">`, when, x, y, width, barHigh, side, m.look)
		variants(b, m.text)
		b.WriteString("</div></foreignObject>")
	case dot:
		if s.messages {
			m.text = "" // see label
		}
		fmt.Fprintf(b, `<svg%s class="%s" x=%s y=%d><circle r=5 /><text y=28>%s</text></svg>`, when, m.look, s.x(m.at), y+barHigh/2, escaped(m.text))
	case edge:
		fmt.Fprintf(b, `<line%s class="edge" x1=%s x2=%[2]s y1=%d y2=%d />`, when, s.x(m.at), y, s.top(m.to)+nameHigh+barHigh)
	case arrow:
		from, to := y+barHigh, s.top(m.to)+nameHigh
		if s.messages {
			from, to = y+barHigh/2, to+barHigh/2
		}
		fmt.Fprintf(b, `<line%s class="%s" x1=%s y1=%d x2=%s y2=%d />`, when, m.look, s.x(m.at), from, s.x(m.end), to)
	}
}

// gutter writes the names of the lanes beside a picture of messages, so that nothing scrolls under them.
func (s *scene) gutter(b *strings.Builder) {
	b.WriteString("<div class=gutter aria-hidden=true>")
	for _, name := range s.lanes {
		fmt.Fprintf(b, "<p class=name>%s</p>", escaped(name))
	}
	b.WriteString("</div>")
}

// variants writes the forms of a label, each with a class for the room that it takes.
func variants(b *strings.Builder, text string) {
	for v := range strings.SplitSeq(text, "|") {
		if v != "" {
			fmt.Fprintf(b, "<b class=n%d>%s</b>", len([]rune(v)), escaped(v))
		}
	}
}

// fits is the part of the style sheet that shows the longest form of a label that has room. A letter takes 0.85 of a digit.
func fits() string {
	var b strings.Builder
	for n := 1; n <= 50; n++ {
		fmt.Fprintf(&b, "@container (min-width:%.1fch){.n%d{display:block}}\n", 0.85*float64(n)+1, n)
	}
	return b.String()
}
