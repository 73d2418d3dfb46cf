package leaders

import (
	"cmp"
	"slices"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// mostLocks is about how many locks a line is that names none.
const mostLocks = 16

// withLocks repeats a line that names no lock for each that its process has named last. If it has named none so far,
// it is the next one, or else the only one of its program. A failed request also concerns the locks that are first
// named by a later loss.
func withLocks(lines []line, sole map[*Patterns]string) []line {
	all, recent := make([]line, 0, len(lines)), map[*Patterns][]string{}
	fullNames := fullNamesOf(lines)
	held := heldFromTheStart(lines, fullNames)
	for i, l := range lines {
		locks := recent[l.Patterns]
		l.lock = cmp.Or(fullNames[l.lock], l.lock)
		if l.lock != "" && !slices.Contains(locks, l.lock) {
			recent[l.Patterns] = append(locks[max(0, len(locks)-mostLocks+1):], l.lock)
		}
		if l.lock != "" {
			held[l.Patterns] = slices.DeleteFunc(held[l.Patterns], func(lock string) bool { return lock == l.lock })
			all = append(all, l)
			continue
		}
		if locks == nil {
			next := nextLock(l.Patterns, lines[i:])
			locks = []string{cmp.Or(fullNames[next], next, sole[l.Patterns], l.Patterns.lock)}
			recent[l.Patterns] = locks
		}
		if l.role == fails || l.role == unreachable || l.role == answered {
			locks = sliceutil.Distinct(slices.Concat(locks, held[l.Patterns]))
		}
		for _, l.lock = range locks {
			l.unnamed = l.lock != l.Patterns.lock
			all = append(all, l)
		}
	}
	return all
}

// heldFromTheStart returns the first few locks of each program that no line names before their loss.
func heldFromTheStart(lines []line, fullNames map[string]string) map[*Patterns][]string {
	held, named := map[*Patterns][]string{}, map[string]bool{"": true}
	for _, l := range lines {
		lock := cmp.Or(fullNames[l.lock], l.lock)
		if !named[lock] && l.role == loses && len(held[l.Patterns]) < mostLocks {
			held[l.Patterns] = append(held[l.Patterns], lock)
		}
		named[lock] = true
	}
	return held
}

// fullNamesOf maps NAME to NAMESPACE/NAME, where the lines have that name in one namespace only. An application may
// leave out the namespace that its election library logs. A lock that is acquired under its short name is another one.
func fullNamesOf(lines []line) map[string]string {
	full := map[string]string{}
	for _, l := range lines {
		_, name, found := textutil.CutLast(l.lock, "/")
		if l.role == acquires && !found {
			name, found = l.lock, true
		}
		if !found || name == "" {
			continue
		}
		if first, seen := full[name]; !seen {
			full[name] = l.lock
		} else if first != l.lock {
			full[name] = ""
		}
	}
	return full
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
		fullNames := fullNamesOf(s.lines)
		for _, l := range s.lines {
			l.lock = cmp.Or(fullNames[l.lock], l.lock)
			if first, seen := sole[l.Patterns]; l.lock != "" && !seen {
				sole[l.Patterns] = l.lock
			} else if l.lock != "" && l.lock != first {
				sole[l.Patterns] = ""
			}
		}
	}
	return sole
}
