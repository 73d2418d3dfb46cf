package player

import (
	"cmp"
	"fmt"
	"image"
	"slices"
	"strings"
	"time"

	"fence/internal/action"
	"fence/internal/display"
	"fence/internal/sliceutil"
)

const (
	letterWide  = 8  // pixels that a letter takes, at most
	lineHigh    = 14 // pixels between the lines of a label
	lineColumns = 26 // the most letters in a line of a label; so many fit beside the lanes' names on a phone
	eventBelow  = 24 // pixels from the line of a process to the middle of the first line of an event's label
)

// textWidth estimates the width of a text's longest line, in pixels.
func textWidth(text string) int {
	return letterWide * sliceutil.MaxOf(strings.Split(text, "\n"), display.Width)
}

// wrapLabel breaks the name of an event into two lines if it is too long for one. A lane has no room for more lines, so
// a longer name is cut.
func wrapLabel(name string) string {
	name = display.Line(name)
	if display.Width(name) <= lineColumns {
		return name
	}
	for columns := display.Width(name) / 2; columns <= lineColumns; columns++ { // lines of equal length come first
		if text := strings.Join(display.Wrap(name, columns), "\n"); fitsLane(text) {
			return text
		}
	}
	first := display.Head(name, lineColumns)
	if space := strings.LastIndex(first, " "); space > 0 {
		first = first[:space]
	}
	rest := strings.TrimSpace(name[len(first):])
	return first + "\n" + display.Cut(rest, lineColumns)
}

// fitsLane reports whether a label has at most two lines, of which none is too long.
func fitsLane(text string) bool {
	return strings.Count(text, "\n") < 2 && textWidth(text) <= lineColumns*letterWide
}

// messageLook returns the class that gives a message the colour that it has in the picture of a lesson.
func messageLook(messageType string) string {
	switch action.RoleOf(messageType) {
	case action.Reply:
		return "reply"
	case action.Announcement:
		return "announcement"
	case action.Application:
		return "application"
	}
	return "request"
}

// placeLabels moves the label of each message along its arrow to where it covers no other text, dot or bar. A label
// without such a place is dropped; the story still names the message. A wider screen only moves labels further apart.
func (s *scene) placeLabels() {
	box := func(at time.Duration, y int, text string) image.Rectangle {
		x := int(at / pixel)
		half := 2 + textWidth(text)/2
		return image.Rect(x-half, y-8, x+half, y+8+lineHigh*strings.Count(text, "\n"))
	}
	var taken []image.Rectangle
	for lane := range s.lanes {
		y := s.top(lane)
		taken = append(taken, image.Rect(0, y+nameHigh+2, s.wide, y+nameHigh+barHigh-2))
	}
	for _, m := range s.marks {
		if m.shape == dot && m.text != "" {
			taken = append(taken, box(m.at, s.processLine(m.lane)+eventBelow-1, m.text))
		}
	}
	shares := []int{50} // from the middle of an arrow outwards
	for away := 2; away <= 44; away += 2 {
		shares = append(shares, 50-away, 50+away)
	}
	for i := range s.marks {
		m := &s.marks[i]
		if m.shape != arrow || m.text == "" {
			continue
		}
		for _, share := range shares {
			at, y := s.along(m.mark, share)
			if b := box(at, y, m.text); b.Min.X >= 0 && b.Max.X <= s.wide && !slices.ContainsFunc(taken, b.Overlaps) {
				m.share = share
				s.ahead = max(s.ahead, b.Dx()/2)
				taken = append(taken, b)
				break
			}
		}
		if m.share == 0 {
			m.text = ""
		}
	}
}

// label writes the label of a message or of an event. It appears once the playhead has reached its middle.
func (s *scene) label(b *strings.Builder, m shown) {
	look, at, y := "event", m.at, s.processLine(m.lane)+eventBelow
	if m.shape == arrow {
		look = "label"
		at, y = s.along(m.mark, m.share)
	}
	first, second, isWrapped := strings.Cut(m.text, "\n")
	text := escaped(first)
	if isWrapped {
		text += fmt.Sprintf(" <tspan x=%s dy=%d>%s</tspan>", s.x(at), lineHigh, escaped(second))
	}
	fmt.Fprintf(b, `<text class="%s %s" data-at=%.3f x=%s y=%d>%s</text>`,
		look, m.look, at.Seconds(), s.x(at), y+4, text)
}

// extents returns a pair for each event and each label of a message, in order: its time on the page in seconds, and
// how many pixels it reaches to the left. With them, the script never steps so far that one is scrolled past unseen.
func (s *scene) extents() [][2]float64 {
	if !s.messages {
		return nil // a race always fits the screen
	}
	const dotRadius = 5
	var all [][2]float64
	for _, m := range s.marks {
		at := m.at
		if m.shape == arrow && m.text != "" {
			at, _ = s.along(m.mark, m.share)
		} else if m.shape != dot {
			continue
		}
		seconds := float64((at + time.Millisecond - 1).Milliseconds()) / 1000 // no earlier than the label's data-at
		all = append(all, [2]float64{seconds, float64(dotRadius + textWidth(m.text)/2)})
	}
	slices.SortStableFunc(all, func(a, b [2]float64) int { return cmp.Compare(a[0], b[0]) })
	return all
}

// processLine returns the height of the line of a process.
func (s *scene) processLine(lane int) int { return s.top(lane) + nameHigh + barHigh/2 }

// along returns the point at a percentage of a message's arrow. For a message to its own sender, it is above the line.
func (s *scene) along(m mark, share int) (at time.Duration, y int) {
	from, to := s.processLine(m.lane), s.processLine(m.to)
	if from == to {
		from, to = from-20, to-20
	}
	return m.at + (m.end-m.at)*time.Duration(share)/100, from + (to-from)*share/100
}
