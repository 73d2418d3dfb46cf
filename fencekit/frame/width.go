package frame

import "fence/internal/display"

// clipped returns s as one line of characters that print, at most limit columns wide, with dots for what was cut off.
// No limit is 0. Only as much of s is looked at as can be shown.
func clipped(s string, limit int) string {
	if limit == 0 {
		return Printable(s, false)
	}
	head := firstRunes(s, limit+1)
	line := Printable(head, false)
	if len(head) == len(s) && display.Width(line) <= limit {
		return line
	}
	return display.Head(line, limit-len(textDots)) + textDots
}

// firstRunes returns the first n characters of s, or all of it. A byte that is not UTF-8 counts as a character.
func firstRunes(s string, n int) string {
	if len(s) <= n {
		return s
	}
	for i := range s {
		if n == 0 {
			return s[:i]
		}
		n--
	}
	return s
}
