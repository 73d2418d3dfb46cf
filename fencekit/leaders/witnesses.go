package leaders

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"sort"
	"strings"
	"time"
	"unicode"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// evidenceReach is how far outside the time of the elections an exhibit may still matter.
const evidenceReach = 10 * time.Minute

// An attribution finds the host that wrote an exhibit.
type attribution struct {
	linesOf map[*writer][]*line // the lines with a role, by their numbers
	writers []*writer           // of those lines
	guesses map[*writer]*line   // for other writers, a line of their host or nil
}

// placeExhibits returns the exhibits that may bear on some lines, each with its host and its instant, in order of time.
// It also returns the garbage collection logs of each host.
func (r *Reader) placeExhibits(lines []line) (placed []exhibit, gcLogs map[string][]string) {
	a := attribution{linesOf: map[*writer][]*line{}, guesses: map[*writer]*line{}}
	for i := range lines {
		if l := &lines[i]; !l.isNoise() {
			if a.linesOf[l.writer] == nil {
				a.writers = append(a.writers, l.writer)
			}
			a.linesOf[l.writer] = append(a.linesOf[l.writer], l)
		}
	}
	for _, w := range a.writers {
		slices.SortStableFunc(a.linesOf[w], func(x, y *line) int { return x.number - y.number })
	}
	first, last := lines[0], lines[len(lines)-1]
	for _, x := range r.exhibits {
		if beside := a.lineBeside(x.writer, x.number); beside != nil {
			x.host = beside.host
			x.place(*beside)
		} else if x.cause == SlowDisk { // the lock service may run anywhere
			x.host = x.writer.name()
			x.place(line{at: last.at, stamp: last.stamp}.uncorrected())
		}
		if x.host != "" && first.at.Sub(x.at) < evidenceReach && x.at.Sub(last.at) < evidenceReach {
			placed = append(placed, x)
		}
	}
	slices.SortStableFunc(placed, func(x, y exhibit) int { return x.at.Compare(y.at) })
	return placed, r.remarkOnWitnesses(&a)
}

// uncorrected returns a line without the offset that was added to its host's times.
func (l line) uncorrected() line {
	l.at = near(l.stamp, l.at)
	return l
}

// remarkOnWitnesses says how the files without an election were used, and returns each host's garbage collection logs.
func (r *Reader) remarkOnWitnesses(a *attribution) map[string][]string {
	gcLogs, assumed := map[string][]string{}, map[string][]string{}
	var undated, unowned []string
	for _, w := range r.witnesses {
		beside := a.lineBeside(w, 0)
		switch {
		case w.undated:
			undated = append(undated, w.file)
		case beside == nil && w.collects:
			unowned = append(unowned, w.file)
		case beside != nil && w.collects:
			gcLogs[beside.host] = append(gcLogs[beside.host], w.file)
		}
		if beside != nil && w.file != beside.file && !containsWord(w.name(), beside.host) {
			assumed[beside.host] = append(assumed[beside.host], w.file)
		}
	}
	for _, host := range slices.Sorted(maps.Keys(assumed)) {
		r.remark("%s wrote %s", host, textutil.Few(sliceutil.Distinct(assumed[host]), mostNames, "and"))
	}
	if undated != nil {
		r.remark("the pauses in %s have no time of day and are not used; -Xlog:gc:FILE:time or -XX:+PrintGCDateStamps "+
			"adds it", textutil.Few(sliceutil.Distinct(undated), mostNames, "and"))
	}
	if unowned != nil {
		r.remark("the pauses in %s are not used, since their host is not known; name such a file like HOST.gc.log",
			textutil.Few(sliceutil.Distinct(unowned), mostNames, "and"))
	}
	return gcLogs
}

// lineBeside returns a line with a role from the host that wrote a certain line, or nil if that host is not known.
func (a *attribution) lineBeside(w *writer, number int) *line {
	lines := a.linesOf[w]
	if lines == nil {
		if _, known := a.guesses[w]; !known {
			a.guesses[w] = a.guess(w)
		}
		return a.guesses[w]
	}
	i := sort.Search(len(lines), func(i int) bool { return lines[i].number >= number })
	before, next := lines[max(i-1, 0)], lines[min(i, len(lines)-1)]
	if next.number != number && before.host != next.host { // the file has several hosts
		return nil
	}
	return next
}

// guess finds the host of a writer without an election: by the name in its envelopes, by the name of its file, or as
// the only host in its folder.
func (a *attribution) guess(w *writer) *line {
	lastOf := func(other *writer) *line { return a.linesOf[other][len(a.linesOf[other])-1] }
	sole := func(writers []*writer) *line {
		hosts := sliceutil.Distinct(sliceutil.Map(writers, func(other *writer) string { return lastOf(other).host }))
		if len(hosts) != 1 || a.linesOf[writers[0]][0].host != hosts[0] {
			return nil
		}
		return lastOf(writers[len(writers)-1])
	}
	related := sliceutil.Where(a.writers, func(other *writer) bool { return areRelated(w.tag, other.tag) })
	named := sliceutil.Where(related, func(other *writer) bool {
		return containsWord(w.name(), lastOf(other).host) || containsWord(w.name(), other.name())
	})
	if named != nil {
		longest := slices.MaxFunc(named, func(x, y *writer) int { return cmp.Compare(len(x.name()), len(y.name())) })
		isAsLong := func(other *writer) bool { return len(other.name()) == len(longest.name()) }
		return sole(sliceutil.Where(named, isAsLong))
	}
	neighbours := sliceutil.Where(related, func(other *writer) bool {
		return filepath.Dir(other.file) == filepath.Dir(w.file)
	})
	if neighbours == nil && len(sliceutil.Distinct(sliceutil.Map(a.writers, (*writer).name))) == 1 {
		neighbours = related
	}
	if slices.ContainsFunc(neighbours, func(other *writer) bool { return areDifferentHosts(w, other) }) {
		return nil
	}
	return sole(neighbours)
}

// areDifferentHosts reports whether the name of a witness rules out another writer's host, as web-2.gc does for web-1.
func areDifferentHosts(witness, other *writer) bool {
	if witness.label != "" && other.label != "" || witness.file == other.file {
		return true
	}
	stem := strings.TrimRightFunc(other.name(), unicode.IsDigit)
	if n := len(stem); stem == other.name() && n > 2 && stem[n-2] == '-' { // web-a
		stem = stem[:n-1]
	}
	return stem != other.name() && strings.Contains(witness.name(), stem)
}

// containsWord reports whether a name has another as a whole part, as web-1.gc has web-1 and web-10.gc has not.
func containsWord(name, word string) bool {
	parts := func(text string) string {
		fields := strings.FieldsFunc(text, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) })
		return " " + strings.Join(fields, " ") + " "
	}
	return strings.Contains(parts(name), parts(word))
}
