package leaders

import (
	"fmt"
	"slices"
	"time"

	"fence/internal/timetext"
)

// jitter is how far the lines of one process may be out of order, because a thread takes the time before it writes.
const jitter = time.Second

// A clockStep is a place where the time of a stream goes back by more than jitter.
type clockStep struct {
	line      line // the first after the step
	back      time.Duration
	scrambles bool // sorting by time would swap a line that leads with one that does not
}

// isBehind reports whether an entry is too early to follow a line of the instant t.
func (e entry) isBehind(t time.Time) bool {
	if isCoarse(e.stamp.Step) { // jitter seldom crosses a whole minute
		return !t.IsZero() && t.Sub(e.at) >= e.stamp.Step
	}
	return !t.IsZero() && t.Sub(e.at) > jitter+e.stamp.Step.Truncate(time.Second)
}

// largestStep returns the step that matters most, or nil if the time of the entries never goes back.
func largestStep(entries []entry) (largest *clockStep) {
	seen := map[fingerprint]bool{}
	isRepeat := func(e entry) bool { return seen[e.fingerprint()] }
	if len(runsOf(entries)) == 1 {
		return nil
	}
	entries = slices.DeleteFunc(slices.Clone(entries), func(e entry) bool { return !e.isUsual })
	var latest time.Time
	latestOf := map[stance]time.Time{}
	for i := 0; i < len(entries); {
		end := i + 1
		if entries[i].isBehind(latest) {
			for end < len(entries) && entries[end].isBehind(latest) {
				end++
			}
			if run := entries[i:end]; isClockStep(run, isRepeat) {
				step := &clockStep{line: run[0].line, back: latest.Sub(run[0].at)}
				step.scrambles = slices.ContainsFunc(run, func(e entry) bool {
					return e.role.decides() && e.isBehind(latestOf[-e.role.stance()])
				})
				largest = step.orWorse(largest)
			}
		}
		for _, e := range entries[i:end] {
			seen[e.fingerprint()] = true
			latest = later(latest, e.at)
			latestOf[e.role.stance()] = later(latestOf[e.role.stance()], e.at)
		}
		i = end
	}
	return largest
}

// stepInOtherProgram returns the largest step in the lines of another program that shares the file, as PostgreSQL does
// with Patroni, or nil. Such lines may be out of order for other reasons, so a step counts only if the next line of
// the electing program is behind as well.
func stepInOtherProgram(entries []entry) (largest *clockStep) {
	if !slices.ContainsFunc(entries, func(e entry) bool { return !e.isUsual }) {
		return nil
	}
	var unconfirmed *clockStep
	seen, previousOf := map[fingerprint]bool{}, map[layout]time.Time{}
	for _, e := range entries {
		if seen[e.fingerprint()] { // shipped twice
			continue
		}
		seen[e.fingerprint()] = true
		switch previous := previousOf[e.layout()]; {
		case e.isUsual && unconfirmed != nil:
			if e.isBehind(unconfirmed.line.at.Add(unconfirmed.back)) {
				largest = unconfirmed.orWorse(largest)
			}
			unconfirmed = nil
		case !e.isUsual && e.isBehind(previous):
			step := &clockStep{line: e.line, back: previous.Sub(e.at)}
			unconfirmed = step.orWorse(unconfirmed)
		}
		previousOf[e.layout()] = e.at
	}
	return largest
}

// isClockStep reports whether a run of entries that are behind the lines above them shows a step of the clock.
func isClockStep(run []entry, isRepeat func(entry) bool) bool {
	if len(run) == 1 && run[0].isNoise() { // a thread that was paused between taking the time and writing
		return false
	}
	isNew := func(e entry) bool { return !e.isNoise() && !isRepeat(e) }
	return !slices.ContainsFunc(run, isRepeat) || slices.ContainsFunc(run, isNew) // or else they were shipped twice
}

func (s *clockStep) orWorse(other *clockStep) *clockStep {
	if other == nil || s.scrambles && !other.scrambles || s.scrambles == other.scrambles && s.back > other.back {
		return s
	}
	return other
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// doubt returns the doubt that a step raises about a stream's host. The real step is the observed one plus the time
// between the two lines, so the clock may be off by more.
func (s *clockStep) doubt(of *stream) doubt {
	d := doubt{Hosts: []string{of.host}, Slack: 2 * s.back, Scrambled: s.scrambles,
		StepAt: before(s.line.stamp, of.last.at)}
	d.Check = checkClocks
	d.Reason = fmt.Sprintf("the time of %s goes back by %s at %s", of.host, timetext.Rough(s.back), s.line.place())
	d.Remedy = "If its clock was set back, give only the lines on one side of that step. If several files were " +
		"joined, give them separately."
	if s.back > time.Minute {
		d.Slack = max(d.Slack, time.Hour)
	}
	if s.back > time.Minute && s.back <= time.Hour+jitter && !s.line.stamp.Zoned {
		d.Remedy = "If daylight saving time ended, give logs with a zone, as kubectl logs --timestamps and " +
			"journalctl -o short-iso-precise write them. " + d.Remedy
	}
	return d
}
