package leaders

import (
	"fmt"
	"slices"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// A downtime is a period in which a lock's holder was not a working primary. Patroni renews its lock while it stops,
// restarts or promotes PostgreSQL, so this can be far longer than the gap between two terms.
type downtime struct {
	start       trace.Event
	first       int // the holder's first line about it, such as its demotion; start may be the service's
	end         time.Duration
	isPromotion bool // the host had not yet worked in its term
	isOpen      bool // it lasted until the end of the term
}

func (d downtime) length() time.Duration { return d.end - d.start.At }

func (d downtime) isInterruption() bool { return !d.isPromotion && !d.isOpen && d.length() >= jitter }

// findDowntimes finds the downtimes of all terms.
func (s *Story) findDowntimes() {
	s.downtimes = map[*Term][]downtime{}
	for _, t := range sliceutil.Where(s.Terms, func(t *Term) bool { return s.programOf(t).Serves }) {
		d, hasWorked := downtime{}, !t.Acquired
		for _, e := range s.between(t, t.From, max(t.To, t.Latest-1)) {
			switch shows := roleOf(e); {
			case e.Seq < t.First || e.Seq > t.Last && t.Latest == t.To: // another term in the same instant
			case !hasWorked && (shows == acquires || shows == holds):
			case shows == leads || shows == holds || shows == acquires:
				if d.isOpen {
					d.end, d.isOpen = e.At, false
					s.recordDowntime(t, d)
				}
				hasWorked = true
			case shows.decides() && !d.isOpen:
				d = downtime{start: e, end: t.To, isPromotion: !hasWorked && shows == renews, isOpen: true}
			}
		}
		if d.isOpen {
			s.recordDowntime(t, d)
		}
	}
}

// recordDowntime adds a downtime to a term. If the service logged when it stopped, the downtime begins there.
func (s *Story) recordDowntime(t *Term, d downtime) {
	d.first = d.start.Seq
	from := d.start.At
	if renewals := sliceutil.Where(s.leadingUpTo(t, d.start, s.leaseOf(t)), isRenewal); renewals != nil {
		from = renewals[len(renewals)-1].At
	}
	facts := factsWithin(s.facts[t.Host], from, d.end)
	if i := slices.IndexFunc(facts, func(f fact) bool { return f.kind == stopSign }); i >= 0 {
		d.start = facts[i].Event
	}
	s.downtimes[t] = append(s.downtimes[t], d)
	if d.isInterruption() {
		t.Downtime += d.length()
	}
}

// addDowntime gives a change the downtime around it.
func (s *Story) addDowntime(c *Change) {
	own := s.downtimes[c.From]
	i := slices.IndexFunc(own, func(d downtime) bool { return d.isOpen || c.Kept && d.end >= c.At })
	if i < 0 || c.doubt != nil || c.To != nil && c.Between != Gap {
		return
	}
	d := own[i]
	if c.To != nil {
		d.end, d.isOpen = c.To.From, false
	}
	if next := s.downtimes[c.To]; next != nil && next[0].isPromotion {
		d.end, d.isOpen = next[0].end, next[0].isOpen
	}
	if !d.isOpen {
		c.Downtime = max(0, d.length())
	}
	if d.length()-c.Length >= jitter {
		c.downSentence, c.downLength = s.describeDowntime(d), d.spoken()
		c.setHeadline(append(c.sentences, c.downSentence)...)
		c.Evidence = s.withoutDoubles(append(c.Evidence, d.first, d.start.Seq))
	}
}

// longestInterruption returns a sentence on the longest downtime that did not end a term, or "".
func (s *Story) longestInterruption() (sentence string) {
	longest := jitter
	for _, t := range s.Terms {
		for _, d := range s.downtimes[t] {
			if d.length() >= longest && (d.isInterruption() || d.isOpen && t.Ending == Leading) {
				longest, sentence = d.length(), s.describeDowntime(d)
			}
		}
	}
	return sentence
}

// spoken returns the length, as far as the lines show it.
func (d downtime) spoken() string {
	switch {
	case d.isOpen:
		return timetext.Rough(d.length()) + " or more"
	case roleOf(d.start) == resigns: // PostgreSQL works on until a checkpoint has finished
		return "up to " + timetext.Rough(d.length())
	}
	return "about " + timetext.Rough(d.length())
}

func (s *Story) describeDowntime(d downtime) string {
	return fmt.Sprintf("No log shows a working primary for %s, from %s (%s).", d.spoken(), s.When(d.start.At),
		d.start.Place())
}
