package leaders

import (
	"cmp"
	"slices"
)

// mostLocks is about how many locks a line is that names none.
const mostLocks = 16

// withLocks repeats a line that names no lock for each that its process has named last. If it has named none so far, it is
// the next one, or else the only one of its program.
func (r *Reader) withLocks(lines []line) []line {
	all, recent := make([]line, 0, len(lines)), map[*Patterns][]string{}
	for i, l := range lines {
		locks := recent[l.Patterns]
		if l.lock != "" && !slices.Contains(locks, l.lock) {
			recent[l.Patterns] = append(locks[max(0, len(locks)-mostLocks+1):], l.lock)
		}
		if l.lock != "" || l.Patterns == nil {
			all = append(all, l)
			continue
		}
		if locks == nil {
			locks = []string{r.lockOf(l.Patterns, lines[i:])}
			recent[l.Patterns] = locks
		}
		for _, l.lock = range locks {
			l.unnamed = l.lock != l.Patterns.lock
			all = append(all, l)
		}
	}
	return all
}

func (r *Reader) lockOf(p *Patterns, later []line) string {
	names := func(l line) bool { return l.Patterns == p && l.lock != "" }
	if i := slices.IndexFunc(later, names); i >= 0 {
		return later[i].lock
	}
	only := ""
	for _, s := range r.streams {
		for _, l := range s.lines {
			if names(l) && only != "" && l.lock != only {
				return p.lock
			} else if names(l) {
				only = l.lock
			}
		}
	}
	return cmp.Or(only, p.lock)
}
