package timestamp

import (
	"strings"
	"time"
)

var defaultMidnight = time.Date(DefaultYear, time.January, 1, 0, 0, 0, 0, time.UTC)

// parsePlain is the fast path of Parse for the forms that nearly all files use: 12:03:04 and 2026-12-24T12:03:04, with
// an optional fraction, and Z or an offset such as +01:00. It reports false for any other text, valid or not.
func parsePlain(text string) (s Stamp, ok bool) {
	s.Wall, s.Has = defaultMidnight, ClockOnly
	if len(text) > len("2026-12-24T") && text[4] == '-' && text[7] == '-' && (text[10] == 'T' || text[10] == ' ') {
		century, year, month, day := twoDigits(text), twoDigits(text[2:]), twoDigits(text[5:]), twoDigits(text[8:])
		if century > 99 || year > 99 || month < 1 || month > 12 || day < 1 {
			return Stamp{}, false
		}
		s.Wall, s.Has = time.Date(100*century+year, time.Month(month), day, 0, 0, 0, 0, time.UTC), FullDate
		if day > 28 && s.Wall.Day() != day {
			return Stamp{}, false
		}
		text = text[len("2026-12-24T"):]
	}
	if len(text) < len("12:03:04") || text[2] != ':' || text[5] != ':' {
		return Stamp{}, false
	}
	hour, minute, second := twoDigits(text), twoDigits(text[3:]), twoDigits(text[6:])
	rest, zoned := strings.CutSuffix(text[len("12:03:04"):], "Z")
	if n := len(rest) - len("+01:00"); !zoned && s.Has == FullDate && n >= 0 && rest[n+3] == ':' {
		hours, minutes := twoDigits(rest[n+1:]), twoDigits(rest[n+4:])
		if rest[n] != '+' && rest[n] != '-' || hours > 12 || minutes != 0 && minutes != 30 {
			return Stamp{}, false
		}
		s.Zoned, s.Offset = true, time.Duration(60*hours+minutes)*time.Minute
		if rest[n] == '-' {
			s.Offset = -s.Offset
		}
		rest = rest[:n]
	}
	digits := strings.TrimPrefix(rest, ".")
	isFraction := digits != "" && digits != rest && countDigits(digits) == len(digits)
	if hour > 23 || minute > 59 || second > 59 || rest != "" && !isFraction {
		return Stamp{}, false
	}
	fraction, step := fractionOf(time.Second, digits)
	s.Wall = s.Wall.Add(time.Duration(hour*3600+minute*60+second)*time.Second + fraction)
	s.Step = step
	if zoned {
		s.Zoned, s.Zone = true, "Z"
	}
	return s, true
}

// twoDigits returns the number in the first two bytes, or 100 if they are not both digits.
func twoDigits(text string) int {
	if !isDigit(text[0]) || !isDigit(text[1]) {
		return 100
	}
	return int(text[0]-'0')*10 + int(text[1]-'0')
}
