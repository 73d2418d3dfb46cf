package leaders

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"fence/fencekit/trace"
)

const day = 24 * time.Hour

// A stamp is a time as far as a line gives it. The zero stamp is none.
type stamp struct {
	wall  time.Time // as if in UTC; without a year in 2000, which has every day, and without a date on its first
	has   detail
	zoned bool
	ahead time.Duration // of UTC, by its zone
	step  time.Duration // of its last digit
}

type detail int

const (
	clockOnly detail = 1 + iota
	monthAndDay
	wholeDate
)

// stampForm finds the first time of a line. Of forms that begin at one place, the first is taken.
var stampForm = sync.OnceValue(func() *regexp.Regexp {
	const clock, zone = `(\d\d:\d\d:\d\d(?:[.,]\d{1,9})?)`, `((?:Z| ?UTC| ?[+-]\d\d:?\d\d| ?[+-]\d\d)\b)?`
	return regexp.MustCompile(`\b(?:(\d{4}[-/]\d\d[-/]\d\d[T ])|[IWEF](\d{4}) +|([A-Z][a-z]{2} +\d\d?) |(\d+[-/.]\w+[-/.]\d+)[ :]|)` +
		clock + zone + `|^(?:\[|ts=|time=)?(\d{10,19}(?:\.\d+)?|1\.\d+e\+0?9)\b`)
})

// stampOf reads the first time near the start of a text.
func stampOf(text string) stamp {
	parts := stampForm().FindStringSubmatch(text[:min(len(text), 120)])
	if parts == nil {
		return stamp{}
	}
	iso, klog, syslog, otherDate, clock, zone, epoch := parts[1], parts[2], parts[3], parts[4], parts[5], parts[6], parts[7]
	if epoch != "" {
		return epochStamp(epoch)
	}
	date, has := "2000-01-01 ", clockOnly
	if iso != "" {
		date, has = iso, wholeDate
	} else if t, ok := dateOf(klog+strings.Join(strings.Fields(syslog), " "), "0102", "Jan 2"); ok {
		date, has = "2000"+t.Format("-01-02 "), monthAndDay
	} else if t, ok := dateOf(otherDate, "02-Jan-2006", "02/Jan/2006", "02.01.2006"); ok { // in others day and month are in doubt
		date, has = t.Format("2006-01-02 "), wholeDate
	}
	return parseStamp(date+clock, strings.TrimSpace(zone), has)
}

func dateOf(text string, layouts ...string) (time.Time, bool) {
	for _, layout := range layouts {
		if t, err := time.Parse(layout, text); text != "" && err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

func parseStamp(text, zone string, has detail) stamp {
	start := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	s := stamp{has: has, zoned: zone != ""}
	if !s.zoned {
		zone = "Z"
	}
	t, ok := trace.ParseTime(text + zone)
	since, err := t.Sub(trace.TimeOf(start))
	if !ok || err != nil {
		return stamp{}
	}
	s.wall, s.step = start.Add(since), t.Resolution()
	local, _ := trace.ParseTime(text + "Z")
	s.ahead, _ = local.Sub(t)
	return s
}

// epochStamp reads Unix time. Between the years 2001 and 2096 the size of the number tells its unit.
func epochStamp(number string) stamp {
	x, _ := strconv.ParseFloat(number, 64)
	for unit := time.Second; unit > 0; unit /= 1000 {
		if seconds := x * unit.Seconds(); 1e9 <= seconds && seconds < 4e9 {
			step := unit
			if x != math.Trunc(x) || strings.Contains(number, ".") {
				step = unit / 1000
			}
			wall := time.UnixMicro(int64(math.Round(seconds * 1e6))).UTC()
			return stamp{wall: wall, has: wholeDate, zoned: true, step: max(step, time.Microsecond)}
		}
	}
	return stamp{}
}

func (s stamp) isComplete() bool { return s.has == wholeDate && s.zoned }

// near returns the time in the year, or on the day, that brings it nearest to another, where it lacks one.
func (s stamp) near(t time.Time) time.Time {
	switch s.has {
	case clockOnly:
		return s.wall.Add(time.Duration(math.Round(float64(t.Sub(s.wall))/float64(day))) * day)
	case monthAndDay:
		in := func(year int) time.Time { return s.wall.AddDate(year-s.wall.Year(), 0, 0) }
		best := in(t.Year())
		for _, other := range []time.Time{in(t.Year() - 1), in(t.Year() + 1)} {
			if other.Sub(t).Abs() < best.Sub(t).Abs() {
				best = other
			}
		}
		return best
	}
	return s.wall
}

// before returns the time of a line that stands above one of the time t. Lines may be far apart, and a little out of
// order.
func (s stamp) before(t time.Time) time.Time {
	if s.has == clockOnly {
		return s.near(t.Add(-10 * time.Hour))
	}
	return s.near(t.Add(-150 * day))
}

// zoneStep is what all zones are a multiple of.
const zoneStep = 15 * time.Minute

// A zone is what the envelopes of a host have shown about the times in its lines.
type zone struct {
	ahead time.Duration // of the envelopes' times
	known bool
}

// complete returns the time of a line with the date and the zone of its envelope. The envelope's own time is that of
// the shipping, which may be later.
func (z *zone) complete(inner, outer stamp) stamp {
	if inner.has == 0 {
		return outer
	}
	if inner.isComplete() || !outer.isComplete() {
		return inner
	}
	inner.wall, inner.has = inner.near(outer.wall), wholeDate
	if ahead := inner.wall.Sub(outer.wall); !inner.zoned && ahead.Abs() < day &&
		(ahead-ahead.Round(zoneStep)).Abs() < time.Minute && !z.known {
		z.ahead, z.known = ahead.Round(zoneStep), true
	}
	if z.known && !inner.zoned {
		z.follow(inner.wall.Sub(outer.wall))
		inner.wall, inner.zoned = inner.wall.Add(-z.ahead), true
	}
	return inner
}

// follow allows for summer time.
func (z *zone) follow(ahead time.Duration) {
	if ((ahead - z.ahead).Abs() - time.Hour).Abs() < time.Minute {
		z.ahead = ahead.Round(zoneStep)
	}
}
