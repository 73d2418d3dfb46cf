package player

import (
	"image"
	"slices"
	"time"

	"fence/internal/action"
)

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
		x, half := int(at/pixel), 2+4*len([]rune(text)) // a letter takes 8 pixels at most
		return image.Rect(x-half, y-8, x+half, y+8)
	}
	var taken []image.Rectangle
	for lane := range s.lanes {
		y := s.top(lane)
		taken = append(taken, image.Rect(0, y+nameHigh+2, s.wide, y+nameHigh+barHigh-2))
	}
	for _, m := range s.marks {
		if m.shape == dot && m.text != "" {
			taken = append(taken, box(m.at, s.processLine(m.lane)+23, m.text))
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
				taken = append(taken, b)
				break
			}
		}
		if m.share == 0 {
			m.text = ""
		}
	}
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
