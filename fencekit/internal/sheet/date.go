package sheet

import (
	"strings"
	"time"
)

// Date reads the date and time with which a text begins, such as 2026-03-02T10:00:12.5+01:00 or 2026/03/02 10:00. It returns the
// time since 1970 and the unit of its last digit, which is 0 if there is no date. Without a zone the time is UTC.
//
// It is written by hand because time.Parse needs the layout and the end of the date, and does not tell the resolution.
func Date(text string) (at, resolution time.Duration) {
	if len(text) < len("2026-03-02 10:00") || text[4] != '-' && text[4] != '/' || text[7] != text[4] || text[10] != 'T' &&
		text[10] != ' ' {
		return 0, 0
	}
	year, month, day, hour, minute := digits(text, 0, 4), digits(text, 5, 2), digits(text, 8, 2), digits(text, 11, 2), digits(text, 14, 2)
	if year < 1970 || year > 2200 || min(month-1, day-1, hour, minute) < 0 || month > 12 || day > 31 || text[13] != ':' {
		return 0, 0
	}
	at, resolution = time.Duration(time.Date(year, time.Month(month), day, hour, minute, 0, 0, time.UTC).UnixNano()), time.Minute
	if text = text[16:]; digits(text, 1, 2) >= 0 && text[0] == ':' {
		at, resolution, text = at+time.Duration(digits(text, 1, 2))*time.Second, time.Second, text[3:]
	}
	if resolution == time.Second && digits(text, 1, 1) >= 0 && (text[0] == '.' || text[0] == ',') {
		for text = text[1:]; digits(text, 0, 1) >= 0; text = text[1:] {
			at, resolution = at+time.Duration(text[0]-'0')*(resolution/10), max(resolution/10, 1)
		}
	}
	return at - behindDate(text, hour), resolution
}

// behindDate returns by how much a date is ahead of UTC, going by what follows it: AM, PM or a zone.
func behindDate(text string, hour int) time.Duration {
	switch text = strings.TrimPrefix(text, " "); {
	case text == "AM" && hour == 12:
		return 12 * time.Hour
	case text == "PM" && hour < 12:
		return -12 * time.Hour
	case digits(text, 1, 2) < 0 || text[0] != '+' && text[0] != '-':
		return 0
	}
	zone := time.Duration(60*digits(text, 1, 2)+max(0, digits(strings.TrimPrefix(text[3:], ":"), 0, 2))) * time.Minute
	if text[0] == '-' {
		return -zone
	}
	return zone
}

// digits returns the number that n digits at a place of the text make, or -1.
func digits(text string, at, n int) (number int) {
	if at+n > len(text) {
		return -1
	}
	for _, b := range []byte(text[at : at+n]) {
		if b-'0' > 9 {
			return -1
		}
		number = 10*number + int(b-'0')
	}
	return number
}

// Resolution returns the unit of the last digit of a number of units, such as 10ms for 1.25 seconds.
func Resolution(number string, unit time.Duration) time.Duration {
	if point := max(strings.LastIndexByte(number, '.'), strings.LastIndexByte(number, ',')); point >= 0 {
		for i := point + 1; digits(number, i, 1) >= 0; i++ {
			unit /= 10
		}
	}
	return max(unit, 1)
}
