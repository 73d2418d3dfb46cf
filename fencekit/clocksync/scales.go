package clocksync

import (
	"context"
	"fmt"
	"time"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// leaps are the months that began after a leap second, from the IERS's leap-seconds.list that is valid until June 2026.
var leaps = []int{1972_07, 1973_01, 1974_01, 1975_01, 1976_01, 1977_01, 1978_01, 1979_01, 1980_01, 1981_07, 1982_07, 1983_07, 1985_07, 1988_01,
	1990_01, 1991_01, 1992_07, 1993_07, 1994_07, 1996_01, 1997_07, 1999_01, 2006_01, 2009_01, 2012_07, 2015_07, 2017_01}

// countLeapSeconds returns how many leap seconds UTC has had up to an instant; the last that it knows is that of 2016.
// Package time and POSIX count none, so that a difference of two of their times is short by those between.
func countLeapSeconds(t time.Time) int {
	year, month, _ := t.UTC().Date()
	return sliceutil.Count(leaps, func(leap int) bool { return leap <= 100*year+int(month) })
}

// TimeScales sets the history of the second as the course notes tell it beside that of the standards.
func TimeScales(context.Context) (frame.Frame, error) {
	var t table
	t.add("solar second", "1/86,400 of a mean solar day, until 1948", "until 1960, then from the Earth's orbit")
	t.add("atomic second", "9,192,631,770 periods of caesium, since 1948", "the same number, since 1967")
	t.add("TAI, atomic time", "since 1948", "counted from 1 January 1958")
	t.add("UTC leaps", "at about 800 ms from solar time", "to stay within 0.9 s of solar time (UT1)")
	t.add("leap seconds", "about 30 since 1958", fmt.Sprintf("%d from 1972 to 2016; TAI is %d s ahead", len(leaps), 10+len(leaps)))
	from, to := time.Date(2016, 12, 31, 23, 59, 0, 0, time.UTC), time.Date(2017, 1, 1, 0, 0, 0, 0, time.UTC)
	posix := int(to.Sub(from).Seconds())
	return t.frame(fmt.Sprintf("The last minute of 2016 had %d s, and a computer's calendar counts %d", posix+countLeapSeconds(to)-countLeapSeconds(from), posix),
		"subject", "as_often_taught", "standard")
}
