package ntplog

import (
	"cmp"
	"errors"
	"regexp"
	"time"
)

const month = `(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)`

var (
	isoTime     = regexp.MustCompile(`(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:[.,]\d+)?)(?:Z|([-+]\d\d):?(\d\d))?`)
	syslogTime  = regexp.MustCompile(`\b` + month + ` \d\d? \d\d:\d\d:\d\d(?:\.\d+)?`)
	ntpdTime    = regexp.MustCompile(`\b\d\d? ` + month + ` \d\d:\d\d:\d\d`) // of its own log file
	julianTime  = regexp.MustCompile(`^(\d{5}) (\d+\.\d+)(?: |$)`)
	journalTime = regexp.MustCompile(`^(\d{10})\.(\d{6}) `) // short-unix
)

// unixDay is the Modified Julian Day of 1 January 1970.
const unixDay = 40587

var errNoSuchTime = errors.New("the date or time does not exist")

// timeOf finds the time in a line. It is zero if there is none, and in the year 0 if the line has no year.
func timeOf(line string) (t time.Time, stamp string, err error) {
	if m := julianTime.FindStringSubmatch(line); m != nil {
		if number(m[2]) >= 86401 { // a day may have a leap second
			return t, "", errNoSuchTime
		}
		t = time.Unix(int64(number(m[1])-unixDay)*86400, 0).Add(Duration(number(m[2])))
		return t, t.UTC().Format(time.RFC3339Nano), nil
	}
	if m := journalTime.FindStringSubmatch(line); m != nil {
		t = time.Unix(int64(number(m[1])), int64(number(m[2]))*1000)
		return t, t.UTC().Format(time.RFC3339Nano), nil
	}
	if m := isoTime.FindStringSubmatch(line); m != nil {
		stamp = m[0]
		t, err = time.Parse("2006-01-02 15:04:05Z0700", m[1]+" "+m[2]+cmp.Or(m[3]+m[4], "Z"))
	} else if stamp = syslogTime.FindString(line); stamp != "" {
		t, err = time.Parse("Jan 2 15:04:05", stamp)
	} else if stamp = ntpdTime.FindString(line); stamp != "" {
		t, err = time.Parse("2 Jan 15:04:05", stamp)
	}
	if err != nil {
		return t, "", errNoSuchTime
	}
	return t, stamp, nil
}

// withYear puts a time without a year into that of the line before it, or into the next if it would be months earlier.
func withYear(t, before time.Time) time.Time {
	const leapYear = 2000 // so that every date exists
	switch {
	case t.Year() != 0:
		return t
	case before.IsZero():
		return t.AddDate(leapYear, 0, 0)
	case before.YearDay() == 1 && t.Month() == time.December && t.Day() == 31: // a step back across New Year
		return t.AddDate(before.Year()-1, 0, 0)
	case before.Month()-t.Month() >= 6:
		return t.AddDate(before.Year()+1, 0, 0)
	}
	return t.AddDate(before.Year(), 0, 0)
}
