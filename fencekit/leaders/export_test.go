package leaders

import (
	"io"
	"strings"
	"time"

	"fence/internal/input/envelope"
)

// Starter is [Survey.Starter] for one file, in which the logs of several hosts may follow each other.
func Starter(file io.Reader) (string, error) {
	var s Survey
	if err := s.Add(file); err != nil {
		return "", err
	}
	return s.Starter(), nil
}

// IsHarmless reports whether the program of a change allows two leaders at once.
func (s *Story) IsHarmless(c *Change) bool { return s.programOf(c.From).Harmless != "" }

// MayHaveKeptSession reports whether a change between two terms shows only a lost connection.
func (s *Story) MayHaveKeptSession(c *Change) bool {
	_, found := s.suspension(c.From, c.To)
	return found
}

// NoLineSaysWhy is the clause for a pause without a logged stall.
const NoLineSaysWhy = noLineSaysWhy

// ExplainsRenewal reports whether a change has the sentence on a renewal after a demotion.
func (s *Story) ExplainsRenewal(c *Change) bool {
	d := c.demotion()
	return d != nil && strings.Contains(c.Headline+c.Because, s.lastRenewal(d))
}

// TimeOfDay returns the time in a line, and reports whether there is one.
func TimeOfDay(line string) (time.Duration, bool) {
	c, _ := messageOf(new(envelope.Reader), envelope.Line{Text: strings.TrimSpace(line)}).ownTime()
	return c.Wall.Sub(c.Wall.Truncate(day)), !c.IsZero()
}

// CommonPeriod returns the period for which the verdict OK holds.
func (s *Story) CommonPeriod() (from, to time.Duration) {
	period := s.commonPeriod()
	return period.from, period.to
}
