package leaders

import (
	"cmp"
	"slices"
)

// mostLocks is about how many locks a line is that names none.
const mostLocks = 16

// withLocks repeats a line that names no lock for each that its process has named last. If it has named none so far, it is
// the next one, or else the only one of its program.
func withLocks(lines []line, sole map[*Patterns]string) []line {
	all, recent := make([]line, 0, len(lines)), map[*Patterns][]string{}
	for i, l := range lines {
		locks := recent[l.Patterns]
		if l.lock != "" && !slices.Contains(locks, l.lock) {
			recent[l.Patterns] = append(locks[max(0, len(locks)-mostLocks+1):], l.lock)
		}
		if l.lock != "" {
			all = append(all, l)
			continue
		}
		if locks == nil {
			locks = []string{cmp.Or(nextLock(l.Patterns, lines[i:]), sole[l.Patterns], l.Patterns.lock)}
			recent[l.Patterns] = locks
		}
		for _, l.lock = range locks {
			l.unnamed = l.lock != l.Patterns.lock
			all = append(all, l)
		}
	}
	return all
}

// nextLock returns the first lock that a line of a program names, or "".
func nextLock(p *Patterns, lines []line) string {
	if i := slices.IndexFunc(lines, func(l line) bool { return l.Patterns == p && l.lock != "" }); i >= 0 {
		return lines[i].lock
	}
	return ""
}

// soleLocks returns the lock of each program whose lines name only one.
func (r *Reader) soleLocks() map[*Patterns]string {
	sole := map[*Patterns]string{}
	for _, s := range r.streams {
		for _, l := range s.lines {
			if first, seen := sole[l.Patterns]; l.lock != "" && !seen {
				sole[l.Patterns] = l.lock
			} else if l.lock != "" && l.lock != first {
				sole[l.Patterns] = ""
			}
		}
	}
	return sole
}
