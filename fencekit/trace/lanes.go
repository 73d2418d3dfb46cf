package trace

import (
	"bytes"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

func init() {
	display.Lanes = func(v any) (string, bool) {
		if _, ok := v.(*Log); ok {
			return v.(interface{ shown() string }).shown(), true
		}
		return "", false
	}
}

func (l *Log) shown() string { return ASCII(l, Lanes{Unicode: true}) }

// Lanes says what part of a log ASCII draws and how.
type Lanes struct {
	From, To time.Duration // window of true time; To not after From (as 0 and 0) means: to the end of the log
	Width    int           // width of every line in columns; 0 means 100, anything else below 40 means 40

	// Actors are the lanes to draw, in this order. Nil means all: services first, then clients in order of
	// appearance with numbered names (C1 … Cn) by their number, resources last.
	Actors []string

	// Happened is how many of the log's events have happened, from the first; 0, or more than there are, means all. The
	// others are not drawn, every bar ends at the last that has, and a v on the axis shows its time. The window, the
	// lanes and their order stay those of the whole log, so that the drawings of one event after another differ only in
	// what happened.
	Happened int

	// Unicode writes names in their own letters, for a terminal or a page that can show them.
	Unicode bool
}

const (
	defaultWidth    = 100
	leastWidth      = 40
	longestInLegend = 200 // columns of a name
	ground          = '-' // what a lane without bars is drawn on
)

// ASCII draws the log as lanes over time. All lines have the same width and only ASCII characters, unless Unicode is set:
// Latin letters lose their accents, and a name with other letters becomes a number, [1], which the legend spells in Go escapes.
//
// In a lease log (its family says so, or it has a grant) the lock service has a bar for each grant, labelled with
// its token, up to the instant the lease dies; a client has a bar from begin to end, which changes its character
// where the belief is not covered by a live lease, and below it what the client did; a resource shows each write, with
// the token below where there is room. Whether a lease lives is taken from the log's own events: grant, renew,
// extend, expire, release, revoke, failover. With several locks the service has a lane for each.
//
// Any other log has one lane an actor, with the glyph of each event at its column. Where several fall into one cell the
// last is shown, followed by a plus sign and how many are hidden, as far as there is room. While an actor stands still its
// lane is ~, and from a crash to the restart it is blank.
//
// A name that is longer than a quarter of the width loses its middle, of which ~ is left. Names that would look alike
// are numbered too.
//
// A legend names the characters that were used. A window in which nothing is to be seen says so.
func ASCII(l *Log, opt Lanes) string {
	lease := l.IsLease()
	people := castOf(l, lease)
	actors := opt.Actors
	if actors == nil {
		actors = people.order()
	}
	past := opt.past(l)
	people.forget(len(past.Events))
	if !lease {
		c := newCanvas(l, opt, actors)
		c.plainLanes(past, people, actors, opt.now(l))
		c.nothing(l)
		return c.String()
	}
	p := &leasePicture{Story: opt.story(l), log: past, cast: people, writes: map[int]Fate{}}
	for _, w := range p.Arrivals {
		p.writes[w.Seq] = w.Fate
	}
	p.canvas = newCanvas(l, opt, p.labels(actors))
	p.lanes(actors)
	p.nothing(l)
	return p.String()
}

// past returns the part of the log that has happened.
func (opt Lanes) past(l *Log) *Log {
	if n := opt.Happened; n > 0 && n < len(l.Events) {
		return &Log{l.Header, l.Events[:n]}
	}
	return l
}

// now returns the time of the last event that has happened, where that was asked for, and otherwise the end of all
// time.
func (opt Lanes) now(l *Log) time.Duration {
	if opt.Happened <= 0 || len(l.Events) == 0 {
		return forever
	}
	return l.Events[min(opt.Happened, len(l.Events))-1].At
}

// story tells what has happened, of all the locks that the log has.
func (opt Lanes) story(l *Log) *Story {
	s := ReadStoryUntil(opt.past(l), opt.now(l))
	if opt.Happened > 0 {
		s.Locks = ReadStory(l).Locks
	}
	s.EndAtFailedChecks()
	return s
}

// nothing says in words that the window has nothing to show, and where the log has something. Whatever is drawn is
// explained in the legend, so that an empty one means an empty picture.
func (c *canvas) nothing(l *Log) {
	if len(c.legend) > 0 || len(l.Events) == 0 {
		return
	}
	first, last := l.Events[0].At, l.Events[len(l.Events)-1].At
	r := c.newRow(' ')
	copy(r, fmt.Sprintf("nothing between %s and %s;", strings.TrimSuffix(l.Tick(c.from), " ms"), l.Tick(c.to)))
	c.line("", '|', r)
	r = c.newRow(' ')
	copy(r, fmt.Sprintf("the log goes from %s to %s", strings.TrimSuffix(l.Tick(first), " ms"), l.Tick(last)))
	c.line("", '|', r)
}

// canvas is a grid of cells over a window of time, with a gutter for names at its left.
type canvas struct {
	from, to time.Duration // from < to
	origin   Time          // of the log
	gutter   int           // columns for names
	cells    int           // columns for time
	out      strings.Builder
	legend   []string    // what the legend says, in order
	crowded  bool        // some mark has others in its cell
	hides    bool        // and there is no room to say so
	unicode  bool        // see Lanes
	key      display.Key // of the names and tokens that are shown as numbers
}

// newCanvas returns a canvas with its axis drawn and room for the labels.
func newCanvas(l *Log, opt Lanes, labels []string) *canvas {
	c := &canvas{from: opt.From, to: opt.To, origin: l.Header.Origin, unicode: opt.Unicode}
	if c.to <= c.from {
		c.to = c.from
		if n := len(l.Events); n > 0 {
			c.to = max(c.to, l.Events[n-1].At)
		}
	}
	if c.to == c.from { // a window must have a width
		c.to = later(c.from, time.Millisecond)
		c.from = min(c.from, c.to-1)
	}
	width := max(opt.Width, leastWidth)
	if opt.Width == 0 {
		width = defaultWidth
	}
	c.gutter = len("legend ")
	for _, label := range labels {
		c.gutter = max(c.gutter, display.Width(c.letters(label))+1)
	}
	c.gutter = min(c.gutter, width/4)
	c.cells = width - c.gutter - 2
	for _, label := range labels {
		c.key.Ambiguous(label, c.shorten(label, c.gutter))
	}
	c.axis(l, opt)
	return c
}

// column returns the cell of the instant t, which lies in the window.
func (c *canvas) column(t time.Duration) int {
	width := uint64(c.to) - uint64(c.from)
	offset := uint64(t) - uint64(c.from)
	if offset >= width {
		return c.cells - 1
	}
	high, low := bits.Mul64(offset, uint64(c.cells))
	quotient, _ := bits.Div64(high, low, width)
	return int(quotient)
}

func (c *canvas) shows(t time.Duration) bool { return c.from <= t && t <= c.to }

// cellsOf returns the first and the last cell of the half-open span, and false when the window has none of it.
func (c *canvas) cellsOf(s Span) (first, last int, ok bool) {
	s.From, s.To = max(s.From, c.from), min(s.To, c.to)
	if s.From > s.To || s.From == s.To && !c.shows(s.From) {
		return 0, 0, false
	}
	first = c.column(s.From)
	if s.To == s.From {
		return first, first, true
	}
	return first, c.column(s.To - 1), true
}

// row is one line of cells.
type row []byte

func (c *canvas) newRow(fill byte) row { return slices.Repeat(row{fill}, c.cells) }

func (r row) fill(first, last int, b byte) {
	for i := first; i <= last; i++ {
		r[i] = b
	}
}

// place writes text from the cell at on, if all of it fits into cells that hold free.
func (r row) place(at int, text string, free byte) bool {
	if at+len(text) > len(r) || bytes.Count(r[at:at+len(text)], []byte{free}) < len(text) {
		return false
	}
	copy(r[at:], text)
	return true
}

// line adds a finished row with its label.
func (c *canvas) line(label string, border byte, r row) {
	name := c.shorten(label, c.gutter)
	if c.key.Ambiguous(label, name) {
		number := c.key.Label(label)
		name = c.shorten(label, c.gutter-len(number)) + number
	}
	fmt.Fprintf(&c.out, "%s%s%c%s%c\n", name, display.Padding(name, c.gutter), border, r, border)
}

// letters returns a name in the characters that the drawing may have.
func (c *canvas) letters(name string) string {
	if c.unicode {
		return display.Line(name)
	}
	return c.ascii(name)
}

// shorten takes what does not fit out of the middle of a name, since long names often begin alike, and leaves a ~ there.
func (c *canvas) shorten(name string, width int) string {
	return display.CutMiddle(c.letters(name), width, "~")
}

// ascii returns a text without the accents of its Latin letters, or its number if that does not make it ASCII.
func (c *canvas) ascii(text string) string {
	plain := strings.Map(func(r rune) rune {
		if ' ' <= r && r <= '~' {
			return r
		}
		for _, group := range accented {
			if strings.ContainsRune(group[1:], r) {
				return rune(group[0])
			}
		}
		return utf8.RuneError
	}, text)
	if strings.ContainsRune(plain, utf8.RuneError) {
		return c.key.Label(text)
	}
	return plain
}

// accented lists letters that are written as the first of their group.
var accented = []string{
	"aàáâãäåāăą", "AÀÁÂÃÄÅĀĂĄ", "cçćčĉċ", "CÇĆČĈĊ", "dďđð", "DĎĐÐ", "eèéêëēĕėęě", "EÈÉÊËĒĔĖĘĚ", "gğĝġģ", "GĞĜĠĢ",
	"iìíîïīĭįı", "IÌÍÎÏĪĬĮİ", "lłľĺļ", "LŁĽĹĻ", "nñńňņ", "NÑŃŇŅ", "oòóôõöøōŏő", "OÒÓÔÕÖØŌŎŐ", "rŕřŗ", "RŔŘŖ", "sśšşșŝ", "SŚŠŞȘŜ",
	"tťţț", "TŤŢȚ", "uùúûüūŭůűų", "UÙÚÛÜŪŬŮŰŲ", "yýÿ", "YÝŸ", "zźžż", "ZŹŽŻ", "-–—‑",
}

// explain adds an item to the legend, once.
func (c *canvas) explain(item string) {
	if item = display.Head(item, c.cells); !slices.Contains(c.legend, item) {
		c.legend = append(c.legend, item)
	}
}

// String closes the picture with its legend.
func (c *canvas) String() string {
	c.line("", '+', c.newRow('-'))
	if c.hides {
		c.explain("some cells hide events")
	}
	if c.crowded {
		c.explain("+2 two more events, + more events")
	}
	for _, text := range c.key.Texts {
		spelled := display.CutMiddle(text, longestInLegend, "~")
		if !c.unicode {
			spelled = strconv.QuoteToASCII(spelled)
		}
		c.legend = append(c.legend, c.key.Label(text)+" "+display.Line(spelled))
	}
	label := "legend"
	for _, line := range c.legendLines() {
		c.line(label, '|', row(line+display.Padding(line, c.cells)))
		label = ""
	}
	return c.out.String()
}

// legendLines fills lines with the items of the legend. One that is longer than a line goes on in the next.
func (c *canvas) legendLines() (lines []string) {
	for _, item := range c.legend {
		if last := len(lines) - 1; last >= 0 && display.Width(lines[last]+"   "+item) <= c.cells {
			lines[last] += "   " + item
			continue
		}
		for item != "" {
			head := display.Head(item, c.cells)
			lines, item = append(lines, head), item[len(head):]
		}
	}
	return lines
}

// axis draws the times and their ticks.
func (c *canvas) axis(l *Log, opt Lanes) {
	step, unit, name := c.step()
	labels, ticks := c.newRow(' '), c.newRow('-')
	for t := firstTick(c.from+c.origin.OfDay(), step) - c.origin.OfDay(); t >= c.from && t <= c.to; t = later(t, step) {
		at := c.column(t)
		ticks[at] = '+'
		label := tickLabel(t, unit)
		if !c.origin.IsZero() {
			label, name = c.origin.Add(t).Tick(step), "time"
		}
		labels.place(max(0, min(at, c.cells-len(label))), label, ' ')
		if t > c.to-step {
			break
		}
	}
	if now := opt.now(l); now != forever && c.shows(now) {
		ticks[c.column(now)] = 'v'
	}
	c.line(fmt.Sprintf("%*s", c.gutter-1, name), '|', labels)
	c.line("", '+', ticks)
}

// firstTick returns the first multiple of step that is not before from.
func firstTick(from, step time.Duration) time.Duration {
	t := from / step * step
	if t < from {
		t += step
	}
	return t
}

// tickLabel is a time on the axis: whole units, or milliseconds with their decimals, as logs and tables have them.
func tickLabel(t, unit time.Duration) string {
	if unit < time.Millisecond {
		return timetext.Millis(t)
	}
	return strconv.FormatInt(int64(t/unit), 10)
}

// widestLabel is how wide the labels of an axis are at most.
func (c *canvas) widestLabel(step, unit time.Duration) int {
	if !c.origin.IsZero() {
		return len(c.origin.Tick(step))
	}
	if unit < time.Millisecond { // the decimals of a step, behind the whole milliseconds of an end
		decimals := len(tickLabel(step, unit)) - len("0")
		unit = time.Millisecond
		return decimals + c.widestLabel(step, unit)
	}
	return max(len(tickLabel(c.to, unit)), len(tickLabel(c.from, unit)))
}

// units are those of the axis, with the steps that look natural in them. None is smaller than a millisecond, the unit of logs.
var units = []struct {
	unit  time.Duration
	name  string
	steps []time.Duration
}{
	{time.Nanosecond, "ms", []time.Duration{1, 2, 5, 10, 20, 50, 100, 200, 500}},
	{time.Microsecond, "ms", []time.Duration{1, 2, 5, 10, 20, 50, 100, 200, 500}},
	{time.Millisecond, "ms", []time.Duration{1, 2, 5, 10, 20, 50, 100, 200, 500}},
	{time.Second, "s", []time.Duration{1, 2, 5, 10, 20, 30}},
	{time.Minute, "min", []time.Duration{1, 2, 5, 10, 20, 30}},
	{time.Hour, "h", []time.Duration{1, 2, 5, 10, 24, 48, 120, 240, 1200, 2400, 12000, 24000, 120000, 240000, 1200000}},
}

// step returns the smallest step whose labels do not touch, and its unit.
func (c *canvas) step() (step, unit time.Duration, name string) {
	window := float64(c.to) - float64(c.from)
	for _, u := range units {
		for _, n := range u.steps {
			step = n * u.unit
			if float64(step)/window*float64(c.cells) >= float64(max(8, c.widestLabel(step, u.unit)+2)) {
				return step, u.unit, u.name
			}
		}
	}
	return step, time.Hour, "h"
}

// later returns t+d, or the largest time when that overflows.
func later(t, d time.Duration) time.Duration {
	if d > 0 && t > math.MaxInt64-d {
		return math.MaxInt64
	}
	return t + d
}

// plainLanes draws one lane an actor, with the glyph of each event. Nothing is drawn after now.
func (c *canvas) plainLanes(l *Log, people cast, actors []string, now time.Duration) {
	still, down := false, false
	periods := sliceutil.GroupBy(Periods(l), func(p Period) string { return p.Actor })
	for _, actor := range actors {
		r, hidden := c.newRow(ground), make([]int, c.cells)
		for _, i := range people.events[actor] {
			e := l.Events[i]
			if !c.shows(e.At) {
				continue
			}
			at := c.column(e.At)
			if r[at] != ground {
				hidden[at]++
			}
			r[at] = byte(e.Kind.Glyph())
		}
		c.showHidden(r, hidden, ground)
		for _, p := range periods[actor] {
			switch s := (Span{p.From, min(p.To, now)}); p.Kind {
			case KindCrash:
				down = c.stop(r, s, ' ') || down
			case KindPause:
				still = c.stop(r, s, byte(KindPause.Glyph())) || still
			}
		}
		c.line(actor, '|', r)
	}
	c.explainKinds(l.Events, func(e Event) bool { return slices.Contains(actors, e.Actor) && c.shows(e.At) })
	if still {
		c.explain(fmt.Sprintf("%c %s", KindPause.Glyph(), KindPause))
	}
	if down {
		c.explain("blank: down")
	}
}

// stop fills the cells of a time that show no event, and reports whether there are any.
func (c *canvas) stop(r row, s Span, filler byte) bool {
	first, last, ok := c.cellsOf(s)
	if !ok {
		return false
	}
	any := false
	for i := first; i <= last; i++ {
		if r[i] == ground {
			r[i], any = filler, true
		}
	}
	return any
}

// showHidden says after a mark how many others its cell hides, or at least that it does; at the edge it says so before it. Between
// two marks there is no room, and the legend says that there are more.
func (c *canvas) showHidden(r row, hidden []int, free byte) {
	for at, n := range hidden {
		if n == 0 {
			continue
		}
		count := "+" + strconv.Itoa(n)
		if r.place(at+1, count, free) || r.place(at+1, "+", free) || at == len(r)-1 && r.place(at-len(count), count, free) {
			c.crowded = true
		} else {
			c.hides = true
		}
	}
}

// explainKinds adds the kinds of the events that were drawn, in the order of the list, and the words outside it.
func (c *canvas) explainKinds(events []Event, drawn func(Event) bool) {
	var used []Kind
	for _, e := range events {
		if !slices.Contains(used, e.Kind) && drawn(e) {
			used = append(used, e.Kind)
		}
	}
	unknown := sliceutil.Where(used, func(k Kind) bool { return !k.Known() })
	others := sliceutil.Map(unknown, func(k Kind) string { return c.letters(string(k)) })
	for _, e := range list {
		if slices.Contains(used, e.kind) {
			c.explain(fmt.Sprintf("%c %s", e.glyph, e.kind))
		}
	}
	if others != nil {
		c.explain(string(UnknownGlyph) + " " + strings.Join(others, ", "))
	}
}
