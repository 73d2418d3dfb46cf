package timestamp

import (
	"strings"

	"fence/internal/lazyregexp"
)

// Complete returns a cell of a table as a text for [Parse] and [Order.Learn]. Unlike a log, a table may have a date
// or a month alone, which means its beginning, or a time of day without seconds.
func Complete(cell string) string {
	const shortestDate, longestDate = len("1/2/26"), len("Wednesday, September 23rd, 2026")
	switch {
	case len(cell) == len("15:04") && cell[2] == ':':
		return cell + ":00"
	case len(cell) <= len("12:04 PM") && shortClock.MatchString(cell):
		end := strings.Index(cell, ":") + len(":04")
		return cell[:end] + ":00" + cell[end:]
	case len(cell) >= len("Jan 2026") && cell[0] > '9' && monthOfYear.MatchString(cell):
		return "1 " + cell + startOfDay
	case len(cell) < shortestDate || len(cell) > longestDate || strings.Contains(cell, ":"):
		return cell
	case strings.Trim(cell, "0123456789") == "": // it may be any number
		return cell
	}
	// Without a year, it may be a range such as 10-12.
	if m := (match{text: cell + startOfDay, whole: true}); m.readAt(0) && m.end == len(m.text) && m.date.has == FullDate {
		return m.text
	}
	return cell
}

var (
	shortClock  = lazyregexp.New(`^\d?\d:\d\d ?[AaPp][Mm]$`)
	monthOfYear = lazyregexp.New(`^(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]* \d{4}$`)
)

const startOfDay = " 00:00:00"
