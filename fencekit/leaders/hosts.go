package leaders

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/sliceutil"
)

// nameHosts gives each stream the name that its lines, its envelope or its file suggest.
func (r *Reader) nameHosts() {
	joined := joinRotated(sliceutil.Map(r.streams, func(s *stream) string { return s.fileHost }))
	ownOf := map[string]string{} // a host may name itself in only one of its files
	for _, s := range r.streams {
		s.rotated = joined[s.fileHost]
		s.host = cmp.Or(s.label, s.rotated)
		if !isGeneric(s.host) {
			ownOf[s.host] = cmp.Or(ownOf[s.host], s.own)
		}
	}
	for _, s := range r.streams {
		s.host = cmp.Or(s.own, ownOf[s.host], s.host)
	}
}

// isGeneric reports whether any machine may have a name.
func isGeneric(host string) bool {
	return host == "localhost" || strings.HasPrefix(host, "localhost.") || host == "127.0.0.1"
}

// joinRotated maps the name of each file, without its extension, to the name of its host. A date or a number at its
// end may be a part of the host's name, so it is removed only if another file has the same rest.
func joinRotated(names []string) map[string]string {
	date := regexp.MustCompile(`(\.log)?[-._]20\d\d-?[01]\d-?[0-3]\d([-._T][-._:T\d]*\d)?Z?$`)
	number := regexp.MustCompile(`(\.log)?(\.\d{1,3}|[-._](bak|backup|old|prev|previous|rotated))$`)
	names = sliceutil.Distinct(names)
	exists, dated := map[string]bool{}, map[string]int{}
	for _, name := range names {
		exists[name] = true
		dated[date.ReplaceAllString(name, "")]++
	}
	joined := map[string]string{}
	for _, name := range names {
		joined[name] = name
		if rest := date.ReplaceAllString(name, ""); rest != "" && dated[rest] > 1 {
			joined[name] = rest
		} else if rest := number.ReplaceAllString(name, ""); exists[rest] {
			joined[name] = rest
		}
	}
	return joined
}

func (s *stream) begins() time.Time { return s.lines[0].at }
func (s *stream) ends() time.Time   { return s.lines[len(s.lines)-1].at }

// process returns the id of the stream's first process, or "" if that says little: in containers, all ids are small.
func (s *stream) process() string { return distinctive(s.lines[0].process) }

func distinctive(process string) string {
	if id, _ := strconv.Atoi(process); id < 100 {
		return ""
	}
	return process
}

// finalStance returns what the last deciding line of a stream shows.
func (s *stream) finalStance() stance {
	for _, l := range slices.Backward(s.lines) {
		if l.role.decides() {
			return l.role.stance()
		}
	}
	return 0
}

// joinByProcess joins rotated files whose names do not show it: one ends during a term, and another continues that
// term later with the same process id.
func (r *Reader) joinByProcess() {
	leading := map[string]*stream{}
	byStart := func(a, b *stream) int { return a.begins().Compare(b.begins()) }
	for _, s := range slices.SortedStableFunc(slices.Values(r.streams), byStart) {
		if s.label != "" || s.own != "" {
			continue
		}
		first := slices.IndexFunc(s.lines, func(l line) bool { return l.role.decides() })
		continues := first < 0 || !slices.Contains([]role{asks, acquires, follows}, s.lines[first].role)
		earlier := leading[s.process()]
		continues = continues && earlier != nil && !earlier.last.at.After(s.first.at.Add(jitter))
		if continues && earlier.host != s.host {
			r.remark("%s continues %s, since it has the same process id", s.file, earlier.file)
			s.host = earlier.host
			r.doubtLongSilence(earlier, s)
		}
		if id := distinctive(s.lines[len(s.lines)-1].process); id != "" &&
			(s.finalStance() == leader || continues && first < 0) {
			leading[id] = s
		}
	}
}

// doubtLongSilence records a doubt if much time lies between two files that only a process id joins. Cloned machines
// may have the same ids, and a second host would not have ended the first one's term.
func (r *Reader) doubtLongSilence(earlier, next *stream) {
	if next.first.at.Sub(earlier.last.at) > time.Minute {
		r.doubts = append(r.doubts, doubt{Doubt: Doubt{checkIdentity,
			fmt.Sprintf("%s ends while its host leads, and only a process id suggests that %s continues it",
				earlier.file, next.file),
			"If they are one host, name them like host.log.1 and host.log."}})
	}
}

func (s *stream) name() string { return s.host }

// mostNames is how many names a sentence lists before it counts the rest.
const mostNames = 3

// groups returns the cluster that each host's envelopes name, or else the top folder of its file. It returns nil if all
// hosts are in one group.
func (r *Reader) groups() (groups map[string]string, areFolders bool) {
	by := func(group func(*stream) string) map[string]string {
		if len(sliceutil.Distinct(sliceutil.Map(r.streams, group))) < 2 {
			return nil
		}
		groups := map[string]string{}
		for _, s := range r.streams {
			groups[s.host] = group(s)
		}
		return groups
	}
	if groups := by(func(s *stream) string { return s.cluster }); groups != nil {
		return groups, false
	}
	groups = by(func(s *stream) string {
		top, _, _ := strings.Cut(filepath.ToSlash(filepath.Dir(s.file)), "/")
		return cmp.Or(top, filepath.Dir(s.file)) // an absolute path starts with a slash
	})
	return groups, groups != nil
}
