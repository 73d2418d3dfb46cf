package renewal

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
)

// Lease is a lease as its holder and those who wait for it are set.
type Lease struct {
	Lasts time.Duration // after a renewal nobody else may take it for so long: leaseDuration, TTL, session timeout
	// Retry is the time from one renewal to the next: retryPeriod, heartbeat interval. 0 means that it is never renewed.
	Retry time.Duration
	// Renewals says that the library sets Retry to that part of Lasts. 0 where it is set by itself.
	Renewals int
	// Deadline is how long a holder goes on that cannot renew: renewDeadline. It must be below Lasts, and begins anew when
	// a paused process wakes up. 0 where there is none.
	Deadline time.Duration
	// Timeout is how long a request to renew may go on after the deadline. client-go cuts it off there: 0.
	Timeout time.Duration
	// Section is how long the lock is held at a time, where whoever has lost it is not stopped. 0 where the library says so
	// at once.
	Section time.Duration
	// Delay is how long a lost lease is kept from everybody: Consul's lock-delay.
	Delay time.Duration
	// Look is the time between two attempts of a replica that waits. The constant 0 means client-go's: once to 2.2 times Retry.
	Look dist.Dist
	// Seen says that those who wait count Lasts from when they saw the last renewal, and not from the renewal.
	Seen bool
	// Served says that the server ends the lease and tells who waits, so that it does not matter how many do.
	Served bool
	// Redlock says that the holder counts on less than Lasts, by what [Validity] allows for.
	Redlock  bool
	Replicas int // one of which holds the lease
}

// jitter is by how much client-go draws out the time between two attempts, and what a deadline must leave room for.
const jitter = 1.2

// Validate returns everything that is wrong with the lease: the field, its value, and the relation that does not hold.
func (l *Lease) Validate() error {
	var errs []error
	wrong := func(is bool, format string, values ...any) {
		if is {
			errs = append(errs, fmt.Errorf("renewal: "+format, values...))
		}
	}
	for _, f := range []struct {
		name  string
		value time.Duration
	}{{"retry", l.Retry}, {"deadline", l.Deadline}, {"request-timeout", l.Timeout}, {"section", l.Section}, {"lock-delay", l.Delay}} {
		wrong(f.value < 0, "%s = %v: must be 0 or more", f.name, f.value)
	}
	wrong(l.Look.IsShare() || l.Look.IsZero() && l.Retry == 0, "look = %v: must be a time above 0", l.Look)
	wrong(l.Lasts <= 0 || l.Lasts > longest, "lease = %v: must be above 0 and at most %v", l.Lasts, longest)
	wrong(l.Replicas < 2 || l.Replicas > 1000, "replicas = %d: must be within [2, 1000], one that leads and others that wait", l.Replicas)
	if len(errs) > 0 {
		return errors.Join(errs...)
	}
	stops := l.Deadline + l.Timeout
	sum := fmt.Sprintf("deadline = %v", l.Deadline)
	if l.Timeout > 0 {
		stops += l.Retry
		sum = fmt.Sprintf("deadline + request-timeout + retry = %v + %v + %v = %v", l.Deadline, l.Timeout, l.Retry, stops)
	}
	wrong(l.Retry >= l.Lasts, "retry = %v: must be below lease = %v, or the lease is over before it is renewed", l.Retry, l.Lasts)
	wrong(l.Retry == 0 && l.Section >= l.valid(), "section = %v: must be below %v, for which a lease of %v that is never renewed is valid",
		l.Section, l.valid(), l.Lasts)
	wrong(l.Retry == 0 && l.Deadline > 0, "deadline = %v: must be 0s where retry = 0s: a lease that is never renewed has no deadline for it", l.Deadline)
	wrong(l.Retry == 0 && l.Section == 0, "retry = 0s: must be above 0, or section must say how long the lock is held")
	wrong(l.Deadline > 0 && stops == l.Lasts, "lease = %v: must be above %s; there is no margin at all", l.Lasts, sum)
	wrong(l.Deadline > 0 && stops > l.Lasts, "lease = %v: must be above %s, or another leads before the holder stops", l.Lasts, sum)
	wrong(l.Deadline > 0 && float64(l.Deadline) <= jitter*float64(l.Retry), "deadline = %v: must be above %v × retry = %v, or one late "+
		"renewal ends the leadership", l.Deadline, jitter, l.Retry)
	return errors.Join(errs...)
}

// valid is how long the holder of a lease that is not renewed may count on it.
func (l *Lease) valid() time.Duration {
	if l.Redlock {
		return Validity(l.Lasts, 0)
	}
	return l.Lasts
}

// longest keeps sums of lengths of time within their type.
const longest = 1000 * time.Hour

// Relations says what the settings promise while no process is paused: of each line, the settings stand before the colon.
func (l *Lease) Relations() (out []string) {
	add := func(format string, values ...any) {
		for i, v := range values {
			if d, ok := v.(time.Duration); ok {
				values[i] = Seconds(d)
			}
		}
		out = append(out, fmt.Sprintf(format, values...))
	}
	switch {
	case l.Deadline > 0:
		add("lease %v > deadline %v: clocks may run apart by %v in a lease, or one %.3g times as fast as another", l.Lasts, l.Deadline,
			l.Lasts-l.Deadline, float64(l.Lasts)/float64(l.Deadline))
		add("deadline + retry = %v: a leader that is cut off may go on so long after its last renewal, so count on %.3g times only",
			l.Deadline+l.Retry, float64(l.Lasts)/float64(l.Deadline+l.Retry))
		add("deadline %v > %v × retry %v: the lock service may be away for %v", l.Deadline, jitter, l.Retry, l.Deadline/l.Retry*l.Retry-l.Retry)
		add("lease + retry = %v: another leads about so long after a crash, and about %v after a release", l.Lasts+l.Retry, l.Retry)
	case l.Retry > 0:
		// A millisecond, because a third of 10 s is rounded down.
		add("lease %v > retry %v: %s in a row may fail", l.Lasts, l.Retry, frame.Counted(int((l.Lasts-time.Millisecond)/l.Retry-1), "renewal"))
	case l.Redlock:
		add("section %v < %v: the lease of %v, less 1 %% and 2 ms for clocks that run apart, and less what locking takes", l.Section, l.valid(), l.Lasts)
	default:
		add("section %v < lease %v: the lock is never renewed, so longer work loses it", l.Section, l.Lasts)
	}
	if l.Delay > 0 {
		add("lock-delay %v: so long nobody gets a lock whose holder was lost", l.Delay)
	}
	return out
}

// Seconds writes a length of time in seconds, however long it is; above a second to the millisecond.
func Seconds(d time.Duration) string {
	x := d.Seconds()
	if d > time.Second {
		x = float64(d.Round(time.Millisecond).Milliseconds()) / 1000 // exact, as Seconds is not
	}
	return strconv.FormatFloat(x, 'f', -1, 64) + " s"
}

// scaled is the lease with another length. Its deadline keeps its share, and the renewals come as often.
func (l *Lease) scaled(to time.Duration) *Lease {
	other := *l
	other.Lasts, other.Deadline = to, time.Duration(float64(l.Deadline)*(float64(to)/float64(l.Lasts))).Round(time.Millisecond)
	if l.Renewals > 0 {
		other.Retry = to / time.Duration(l.Renewals)
	}
	return &other
}

// lingers is how long a holder writes on that wakes up without its lease.
func (l *Lease) lingers() time.Duration {
	switch {
	case l.Deadline > 0:
		return l.Deadline + l.Timeout
	case l.Section > 0:
		return l.Section / 2 // of a section that was under way
	}
	return noticed
}

// noticed is how long a process that wakes up needs to learn that its lease is gone: two requests to the lock service.
const noticed = 20 * time.Millisecond

// needs draws how long a pause must be, from any instant on, for another replica to take the lease meanwhile. It is never
// where less than the margin is left of the lease, since then the holder does not begin a write.
func (l *Lease) needs(s *dist.Stream, look *dist.Dist, margin time.Duration) time.Duration {
	period := l.Retry
	if period == 0 {
		period = l.Section
	}
	phase, taken, waiting := time.Duration(s.Float64()*float64(period)), time.Duration(never), l.Replicas-1
	if l.Served {
		waiting = 1
	}
	mean := look.Mean()
	for range waiting {
		at := next(s, look, 0, mean)
		free := l.Lasts + l.Delay
		if l.Seen {
			free += at
		}
		if free-at > 50*mean { // its phase is as good as any by then
			at = next(s, look, free, mean)
		}
		for at < free {
			at += look.Draw(s)
		}
		taken = min(taken, at)
	}
	if phase > l.Lasts-margin {
		return never
	}
	return taken - phase
}

// next draws the first look after an instant of one who has been looking for long.
func next(s *dist.Stream, look *dist.Dist, after, mean time.Duration) time.Duration {
	at := after - time.Duration((10+s.Float64())*float64(mean))
	for at < after {
		at += look.Draw(s)
	}
	return at
}

const never = 1<<63 - 1

// Curve is the chance that a pause loses the lease, by its length: the lengths that were needed, the shortest first.
type Curve []time.Duration

// Curve draws how long a pause must be, so many times. The lease must be valid.
func (l *Lease) Curve(n int) Curve { return l.curve(n, 0) }

func (l *Lease) curve(n int, margin time.Duration) Curve {
	look := l.Look
	if look.IsZero() {
		look = dist.Must(dist.Uniform(l.Retry, l.Retry+l.Retry*6/5))
	}
	s, c := dist.NewStream(1, "renewal"), make(Curve, n)
	for i := range c {
		c[i] = l.needs(&s, &look, margin)
	}
	slices.Sort(c)
	return c
}

// Loses returns the chance that a pause of that length loses the lease.
func (c Curve) Loses(pause time.Duration) float64 {
	n, _ := slices.BinarySearch(c, pause+1)
	return float64(n) / float64(len(c))
}
