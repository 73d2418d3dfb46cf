package timestamp

import "strings"

// Complete returns a cell of a table as a text for [Parse] and [Order.Learn]. Unlike a log, a table may have a date
// alone, which means midnight, or a time of day without seconds.
func Complete(cell string) string {
	const shortestDate, longestDate = len("1/2/26"), len("Wednesday, September 23rd, 2026")
	switch {
	case len(cell) == len("15:04") && cell[2] == ':':
		return cell + ":00"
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

const startOfDay = " 00:00:00"
