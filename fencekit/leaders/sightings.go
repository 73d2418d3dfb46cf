package leaders

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/internal/input/envelope"
	"fence/internal/sliceutil"
)

// mostSightings is how many lines of a shape are stored.
const mostSightings = 100

// A sighting is one line of a shape.
type sighting struct {
	at      time.Time
	copy    string // is the same for a line that was shipped twice, or "" if times are too coarse to show that
	message string
	tail    string // the message from its subject on, if that has a name or a number
}

// see records a line of a shape, whose sentence starts at some word. Once a shape has many lines, only those at the
// times of earlier ones are stored, since they may be from another host.
func (s *shape) see(l envelope.Line, m message, start int) (stored bool) {
	c, _ := m.ownTime()
	stamp := cmp.Or(c.Stamp, fieldTime(l.Time).Stamp)
	if stamp.IsZero() || len(s.sightings) == mostSightings {
		return false
	}
	x := sighting{at: stamp.UTC()}
	if len(s.sightings) >= mostSightings/4 && !slices.ContainsFunc(s.sightings, x.isNear) {
		return false
	}
	words, _ := wordsOf(m)
	x.message = strings.Clone(strings.Join(words[start:], " "))
	if len(x.message) > longestQuote {
		return false
	}
	if stamp.Step < time.Second {
		x.copy = l.Host + " " + l.Time + " " + l.Text[:min(len(l.Text), longestQuote)]
	}
	at := strongSubject.FindStringIndex(x.message)
	if at != nil && strings.ContainsAny(x.message[at[0]:], "0123456789") {
		x.tail = x.message[at[0]:]
	}
	s.sightings = append(s.sightings, x)
	return true
}

func (x sighting) isNear(y sighting) bool { return x.at.Sub(y.at).Abs() <= jitter }

// isEchoed reports whether at least half of a shape's lines have another that says the same at the same moment.
func (s *shape) isEchoed() bool {
	echoed := sliceutil.Count(s.sightings, func(x sighting) bool {
		same := sliceutil.Where(s.sightings, func(y sighting) bool {
			return x.isNear(y) && (x.message == y.message || x.tail != "" && x.tail == y.tail)
		})
		isNoCopy := func(y sighting) bool { return x.copy == "" || x.copy != y.copy }
		return len(same) > 1 && slices.ContainsFunc(same, isNoCopy)
	})
	return echoed > 0 && 2*echoed >= len(s.sightings)
}

// precedesTakeovers reports whether an acquisition follows soon after each line of a shape. Words such as "became
// follower" then mark the end of a term. Otherwise they may be from the start of a process that was killed long before.
func (s *shape) precedesTakeovers(acquisitions []sighting) bool {
	const longestElection = 10 * time.Second
	return !slices.ContainsFunc(s.sightings, func(x sighting) bool {
		return !slices.ContainsFunc(acquisitions, func(y sighting) bool {
			return !y.at.Before(x.at) && y.at.Sub(x.at) <= longestElection
		})
	})
}
