package leaders

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// longestDelay is the longest time between two starts of a job that may belong to one tick.
const longestDelay = 5 * time.Minute

// findReruns finds the clean handovers in which the second host ran a scheduled job again for the same tick.
func (s *Story) findReruns() {
	schedules := map[string]schedule{}
	for _, c := range s.Changes {
		if c.Cause != Clean || c.Between != Gap || c.From.Host == c.To.Host || !s.runsJobs(c.From) {
			continue
		}
		plan, known := schedules[c.From.Lock]
		if !known {
			plan = s.scheduleOf(s.lockOf[c.From.Lock])
			schedules[c.From.Lock] = plan
		}
		switch apart := c.To.From - c.From.From; {
		case c.From.Acquired && plan.isOneTick(apart):
			s.explainRerun(c, plan)
		case !c.From.Acquired && plan.mayBeOneTick(apart),
			plan.single && plan.mayBeOneTick(apart) && !isMultiple(apart, time.Minute, time.Second):
			c.Cause, c.Proven = Unknown, false
			c.Because += " The logs are too short to show whether " + c.To.Host + " ran the job again for the same " +
				"scheduled time."
			c.Remedy = []string{"Add the lines of earlier runs of the job."}
		}
	}
}

// runsJobs reports whether a term's program takes a lock for each run of a scheduled job. Its patterns say so by
// having a remedy for a double run.
func (s *Story) runsJobs(t *Term) bool { return s.programOf(t).Remedies[RanTwice] != nil }

// A schedule describes a job's ticks, as inferred from the attempts of all hosts to run it.
type schedule struct {
	hosts    int
	period   time.Duration // 0 if no host makes two attempts, or the attempts are irregular
	onMinute bool          // most attempts are near a whole minute, as those of cron are
	single   bool          // no host makes two attempts
}

// scheduleOf finds the period of a job from the attempts of each host by itself. The times between different hosts
// cannot show it, since they are short after a double run.
func (s *Story) scheduleOf(l *contest) schedule {
	const nearMinute = 5 * time.Second
	var intervals []time.Duration
	attempts, onMinute := 0, 0
	for _, host := range l.hosts {
		lines := sliceutil.Where(s.lines[hostLock{l.lock, host}], isAttempt)
		for i, e := range lines {
			attempts++
			if offGrid(s.log.Header.Origin.OfDay()+e.At, time.Minute) < nearMinute {
				onMinute++
			}
			if i > 0 {
				intervals = append(intervals, e.At-lines[i-1].At)
			}
		}
	}
	plan := schedule{hosts: len(l.hosts), onMinute: isMost(onMinute, attempts), single: intervals == nil}
	if plan.single {
		return plan
	}
	slices.Sort(intervals)
	short := intervals[len(intervals)/10] // a few shorter ones may be runs that were started by hand
	oneTick := sliceutil.Where(intervals, func(interval time.Duration) bool { return interval <= short*3/2 })
	period := oneTick[len(oneTick)/2]
	fits := func(interval time.Duration) bool { return offGrid(interval, period) <= period/10 }
	if period > 0 && isMost(sliceutil.Count(intervals, fits), len(intervals)) {
		plan.period = period
	}
	return plan
}

// isAttempt reports whether a line shows that its host ran a job, or skipped it because the lock was taken.
func isAttempt(e trace.Event) bool {
	return roleOf(e) == acquires || roleOf(e) == other || roleOf(e) == follows
}

// offGrid returns the distance from a time to the nearest multiple of a step.
func offGrid(d, step time.Duration) time.Duration { return (d - d.Round(step)).Abs() }

func isMost(part, all int) bool { return 4*part >= 3*all }

// isMultiple reports whether a time is near a positive multiple of a step.
func isMultiple(d, step, tolerance time.Duration) bool {
	return d > step/2 && offGrid(d, step) < tolerance
}

// mayBeOneTick reports whether the schedule allows two runs of one tick to begin so far apart.
func (p schedule) mayBeOneTick(apart time.Duration) bool {
	// If n hosts take turns and log only their own runs, the true period is the nth part of what each one shows.
	return apart <= longestDelay && (p.period == 0 || apart < p.period/time.Duration(2*p.hosts))
}

// isOneTick reports whether two runs that began some time apart belong to one tick.
func (p schedule) isOneTick(apart time.Duration) bool {
	switch {
	case !p.mayBeOneTick(apart) || isMultiple(apart, time.Minute, time.Second):
		return false
	case p.period > 0:
		return true
	case isMultiple(apart, time.Second, 100*time.Millisecond): // two ticks of a period of some seconds
		return false
	}
	return p.single && apart < time.Second || p.onMinute && apart < 10*time.Second
}

func (s *Story) explainRerun(c *Change, plan schedule) {
	a, b := c.From, c.To
	c.Cause, c.Proven = RanTwice, plan.period > 0
	c.setHeadline(fmt.Sprintf("%s ran twice for one scheduled time: on %s at %s, and %s later on %s.",
		a.Lock, a.Host, s.When(a.From), timetext.Rough(b.From-a.From), b.Host), "The runs did not overlap.")
	c.Because = fmt.Sprintf("%s finished after %s, so the lock was free again when %s tried.", a.Host,
		timetext.Rough(a.To-a.From), b.Host)
	below := "the job's period"
	if plan.period > 0 {
		period := timetext.Rough(cmp.Or(plan.period.Round(time.Second), plan.period))
		c.Because += fmt.Sprintf(" A host tries about every %s.", period)
		below += " of " + period
	} else {
		c.Because += " The logs do not show the job's period, but such close starts suggest a double run."
	}
	c.Remedy = append(slices.Clone(s.programOf(a).Remedies[RanTwice]), fmt.Sprintf(
		"Hold the lock for well over the %s between these starts, and for less than %s.", timetext.Rough(b.From-a.From),
		below))
}
