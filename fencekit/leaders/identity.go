package leaders

import (
	"fmt"
	"path"
	"slices"
	"time"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// checkIdentity corrects the names of hosts by the lines of their streams, and records the doubts that remain. The
// streams must have their final times.
func (r *Reader) checkIdentity() {
	var names []string
	groups := map[string][]*stream{}
	for _, s := range r.streams {
		if groups[s.host] == nil {
			names = append(names, s.host)
		}
		groups[s.host] = append(groups[s.host], s)
	}
	for _, name := range names {
		group := groups[name]
		slices.SortStableFunc(group, func(a, b *stream) int { return a.begins().Compare(b.begins()) })
		if pairs := concurrentPairs(group); pairs != nil {
			r.separate(group, pairs)
		} else if isGeneric(name) {
			r.doubtGenericName(group)
		}
	}
	remedy := r.separateHosts()
	for _, s := range r.streams {
		if s.mixedAt != nil {
			r.doubts = append(r.doubts, doubt{Hosts: s.mixedWith, Scrambled: true, Doubt: Doubt{checkIdentity,
				fmt.Sprintf("%s has lines of %s, and %s does not say which of them wrote it", s.file,
					textutil.Few(s.mixedWith, mostNames, "and"), s.mixedAt.place()), remedy}})
		}
		if s.lacksHost && s.own == "" {
			r.doubts = append(r.doubts, doubt{Hosts: []string{s.host}, Scrambled: true, Doubt: Doubt{checkIdentity,
				s.lines[0].place() + " names no host, unlike the other lease lines of that file",
				"Repair that line if it is damaged, or move the lines without a host into a file of their own."}})
		}
	}
}

// concurrentPairs returns streams of one name that cannot be from one process. The group is sorted by its beginnings.
func concurrentPairs(group []*stream) (pairs [][2]*stream) {
	const mostActive = 16 // keeps the work linear; a few pairs are enough to choose new names
	var active []*stream
	for _, s := range group {
		active = slices.DeleteFunc(active, func(a *stream) bool { return a.ends().Before(s.begins()) })
		for _, a := range active {
			if areConcurrent(a, s) {
				pairs = append(pairs, [2]*stream{a, s})
			}
		}
		active = append(active[max(0, len(active)-mostActive):], s)
	}
	return pairs
}

// areConcurrent reports whether two streams have different lines about the same lock in the same period. Two exports
// of one log have the same lines there, and the standard output of a process has only the words of its shutdown.
func areConcurrent(a, b *stream) bool {
	if a.process() != "" && a.process() == b.process() && !isGeneric(a.host) {
		return false
	}
	if a.own != "" && a.lacksHost != b.lacksHost { // a damaged record has lost its envelope, but names its host itself
		return false
	}
	type key struct {
		at   time.Time
		said string
	}
	contends := func(l line) bool { return l.role.decides() && l.role != exits && (l.role != releases || !l.unnamed) }
	locks, lines := map[string]bool{}, map[key]bool{}
	for _, l := range sliceutil.Where(a.lines, contends) {
		locks[l.lock] = true
		lines[key{l.at, l.said}] = true
	}
	within := sliceutil.Where(b.lines, func(l line) bool { return contends(l) && locks[l.lock] && l.at.Before(a.ends()) })
	shared := sliceutil.Count(within, func(l line) bool { return lines[key{l.at, l.said}] })
	return 2*shared < len(within)
}

// separate renames a group of streams by the first of their other names in which all the pairs differ.
func (r *Reader) separate(group []*stream, pairs [][2]*stream) {
	shared, a, b := group[0].host, pairs[0][0], pairs[0][1]
	candidates := []func(*stream) string{
		func(s *stream) string { return path.Join(s.cluster, shared) },
		func(s *stream) string { return s.rotated },
		func(s *stream) string { return s.fileHost },
		func(s *stream) string { return s.file },
		func(s *stream) string { return path.Join(shared, s.container) },
		func(s *stream) string { return path.Join(shared, s.program) },
		func(s *stream) string { return path.Join(s.file, s.cluster, s.label, s.container, s.program) },
	}
	i := slices.IndexFunc(candidates, func(name func(*stream) string) bool {
		return !slices.ContainsFunc(pairs, func(pair [2]*stream) bool { return name(pair[0]) == name(pair[1]) })
	})
	for _, s := range group {
		s.host = candidates[max(i, 0)](s)
	}
	if i >= 0 && a.own == "" {
		r.remark("%s and %s are different processes, since both call themselves %s and their lines interleave", a.host,
			b.host, shared)
		return
	}
	r.doubts = append(r.doubts, doubt{Scrambled: true, Hosts: sliceutil.Distinct(sliceutil.Map(group, (*stream).name)),
		Doubt: Doubt{Check: checkIdentity,
			Reason: fmt.Sprintf("%s and %s are both from %s, but have different lines for the same period", a.file,
				b.file, shared),
			Remedy: "Audit each cluster separately, and leave out copies of a log whose times were converted."}})
}

// doubtGenericName records a doubt if two files share only a generic name, and the first ends during a term.
func (r *Reader) doubtGenericName(group []*stream) {
	for i, s := range group[1:] {
		earlier := group[i]
		sameProcess := s.process() != "" && s.process() == earlier.lines[len(earlier.lines)-1].process
		if earlier.rotated != s.rotated && earlier.finalStance() == leader && !sameProcess {
			r.doubts = append(r.doubts, doubt{Doubt: Doubt{Check: checkIdentity,
				Reason: fmt.Sprintf("%s ends while its host leads, and %s may be from the same host or another, since "+
					"both say %s", earlier.file, s.file, s.host),
				Remedy: "If they are two hosts, replace that name in the files. If they are one, name them like " +
					"host.log.1 and host.log."}})
			return
		}
	}
}
