package stepper

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/cmd/shell"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// screen returns what the viewer shows: lines of at most so many columns, and of at most so many lines unless height is
// 0. What a log says can hold no control character: it would reach the terminal.
func (v *Viewer) screen(width, height int) string {
	below := v.eventLines(width)
	if v.help {
		below = v.helpLines(width)
	}
	foot := v.foot()
	if foot == "" && height > 0 {
		foot = "n next, p back, N P by ten, g go to, / search, a process, ? help, q quit"
	}
	room := 0
	if height > 0 {
		room = max(5, height-len(below)-4) // the title, and a blank line before each part
	}
	lines := append([]string{v.title(), ""}, v.lanes(width, room)...)
	lines = append(append(lines, ""), below...)
	if height > 0 {
		lines = lines[:min(len(lines), height-1)] // the last is the foot
	}
	if foot != "" {
		lines = append(lines, foot)
	}
	for i, line := range lines {
		lines[i] = display.Cut(display.Line(line), width)
	}
	return strings.Join(lines, "\n") + "\n"
}

// title says where the viewer stands.
func (v *Viewer) title() string {
	l := v.log()
	parts := []string{v.name}
	if len(v.logs) > 1 {
		parts = append(parts, fmt.Sprintf("timeline %d of %d", v.which+1, len(v.logs)))
	}
	h := l.Header
	if about := strings.TrimSpace(h.Family + " " + h.Posture); about != "" {
		parts = append(parts, about)
	}
	if h.Version > 0 {
		parts = append(parts, fmt.Sprintf("seed %d", h.Seed))
	}
	place := fmt.Sprintf("event #%d, the %s of %d", v.at, ordinal(v.at+1), len(l.Events))
	if v.actor != "" {
		place += ", filtered to " + v.actor
	}
	return place + " | " + strings.Join(parts, ", ")
}

// ordinal returns 1st, 2nd, 3rd, 4th and so on.
func ordinal(n int) string {
	ending := "th"
	if last := n % 10; last < 4 && n/10%10 != 1 {
		ending = [...]string{"th", "st", "nd", "rd"}[last]
	}
	return strconv.Itoa(n) + ending
}

// prompts are what is asked for, by the key.
var prompts = map[rune]string{'g': "go to event (number, id, message): ", '/': "search for: ",
	'a': "only the events of: "}

// foot is the last line: what is typed, or what there is to say, or the keys.
func (v *Viewer) foot() string {
	if v.prompt != 0 {
		return prompts[v.prompt] + v.typed
	}
	return v.said
}

// lanes draws what has happened, around the event, in at most so many lines unless room is 0. Where they do not fit,
// the legend is left out, and then lanes, but for those nearest to the event's.
func (v *Viewer) lanes(width, room int) []string {
	l := v.log()
	opt := trace.Lanes{Width: min(max(width, shell.Narrowest), shell.Widest), Happened: v.at + 1, Unicode: true}
	opt.From, opt.To = v.window()
	most := len(l.actors)
	if room > 0 {
		most = min(most, room)
	}
	for {
		opt.Actors = v.nearest(most)
		lines := strings.Split(strings.TrimSuffix(trace.ASCII(l.Log, opt), "\n"), "\n")
		if room > 0 && len(lines) > room {
			lines = lines[:bottom(lines)+1]
		}
		if room > 0 && len(lines) > room && most > 1 {
			most = max(1, min(most-1, most-(len(lines)-room)/2))
			continue
		}
		if most < len(l.actors) {
			lines[bottom(lines)] = fmt.Sprintf("%d of %d lanes; the screen has no room for more", most, len(l.actors))
		}
		return lines
	}
}

// bottom returns which of the lines of a drawing is the border below the lanes.
func bottom(lines []string) int {
	at := len(lines) - 1
	for at > 0 && !strings.HasPrefix(strings.TrimLeft(lines[at], " "), "+--") {
		at--
	}
	return at
}

// window is the stretch of time that the lanes show: that of some events before and after. It moves by half its length,
// so that the lanes stay where they are for a while.
func (v *Viewer) window() (from, to time.Duration) {
	events := v.log().Events
	half := v.zoom / 2
	first := max(0, (v.at/half-1)*half)
	if len(events) <= v.zoom+half {
		first = 0
	}
	last := min(first+v.zoom+half, len(events)) - 1
	from, to = events[first].At, events[last].At
	if to <= from {
		to = from + 1
	}
	return from, to
}

// nearest returns so many lanes, in their order: the event's, that of the other end of its message, and those around.
func (v *Viewer) nearest(most int) []string {
	l := v.log()
	own := slices.Index(l.actors, v.event().Actor)
	other := own
	if i := v.counterpart(); i >= 0 {
		other = slices.Index(l.actors, l.Events[i].Actor)
	}
	byDistance := sliceutil.UpTo(len(l.actors))
	distance := func(i int) int {
		switch i {
		case own:
			return 0
		case other:
			return 1
		}
		return 1 + max(i-own, own-i)
	}
	slices.SortStableFunc(byDistance, func(a, b int) int { return distance(a) - distance(b) })
	chosen := byDistance[:most]
	slices.Sort(chosen)
	return sliceutil.Map(chosen, func(n int) string { return l.actors[n] })
}

// counterpart returns the other end of the event's message, or -1.
func (v *Viewer) counterpart() int {
	l := v.log()
	if l.send[v.at] >= 0 {
		return l.send[v.at]
	}
	if len(l.receipts[v.at]) > 0 {
		return l.receipts[v.at][0]
	}
	return -1
}

// eventLines says what the event is.
func (v *Viewer) eventLines(width int) []string {
	l, e := v.log(), v.event()
	when := "At " + l.When(e.At)
	if e.Clock != e.At {
		when += ", " + l.When(e.Clock) + " by its own clock"
	}
	parts := []string{when + ": " + l.Timed(*e).Sentence() + "."}
	bare := trace.Event{At: e.At, Clock: e.At, Actor: e.Actor, Kind: e.Kind}
	said := string(e.Kind)
	if len(e.Fields) > 0 {
		whole := bare
		whole.Fields = l.Timed(*e).Fields
		said += " " + strings.TrimPrefix(whole.String(), bare.String()+" | ")
	}
	if e.Line > 0 {
		said += " (" + e.Place() + ")"
	}
	parts = append(parts, said)
	for _, i := range l.receipts[v.at] {
		parts = append(parts, v.end("received by", i))
	}
	if i := l.send[v.at]; i >= 0 {
		parts = append(parts, v.end("sent by", i))
	}
	parts = append(parts, v.stamps()...)
	var lines []string
	for _, p := range parts {
		lines = append(lines, display.Wrap(display.Line(p), width)...)
	}
	return lines
}

// end says where the other end of a message is.
func (v *Viewer) end(verb string, i int) string {
	l := v.log()
	e, here := &l.Events[i], v.event()
	apart, word := e.At-here.At, "later"
	if apart < 0 {
		apart, word = -apart, "earlier"
	}
	return fmt.Sprintf("The message is %s %s at %s, %s ms %s (event #%d).",
		verb, e.Actor, l.When(e.At), timetext.Millis(apart), word, i)
}

// stamps says the event's logical time, and how many events are before, after and beside it.
func (v *Viewer) stamps() []string {
	l := v.log()
	switch {
	case l.order == nil:
		return []string{"no logical time: " + l.why}
	case !l.order.Has(v.at):
		return []string{"this event is not a step of a process, so it has no logical timestamp"}
	}
	past, chains := l.order.Past(v.at), l.order.Chains()
	known := make([]int, len(chains)) // the vector stamp: an event knows of its past and of itself
	for _, e := range append(past, v.at) {
		known[l.order.ChainOf(e)]++
	}
	var vector []string
	for i, n := range known {
		if n > 0 {
			vector = append(vector, fmt.Sprintf("%s:%d", chains[i], n))
		}
	}
	before, after, beside := len(past), len(l.order.Future(v.at)), len(l.order.ConcurrentWith(v.at))
	return []string{
		fmt.Sprintf("Its Lamport timestamp is %d, and its vector is [%s].", l.lamport[v.at], strings.Join(vector, " ")),
		fmt.Sprintf("It happened after %s, before %d, and concurrently with %d.", textutil.Count(before, "event"),
			after, beside),
	}
}

// helpLines are the keys, and what the event's kind means.
func (v *Viewer) helpLines(width int) []string {
	e := v.event()
	lines := strings.Split(strings.TrimSuffix(Keys, "\n"), "\n")
	meaning := cmp.Or(e.Kind.Doc(), "Fence does not know this kind of event; it is shown but not interpreted.")
	return append(append(lines, ""), display.Wrap(string(e.Kind)+": "+meaning, width)...)
}
