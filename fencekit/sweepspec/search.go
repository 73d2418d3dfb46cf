package sweepspec

import (
	"fmt"
	"strconv"
	"strings"

	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
)

// A Search describes the explorations of several algorithms with one setting.
type Search struct {
	Algorithms []string
	Setting    protocol.Setting
	Options    protocol.ExploreOptions
	Set        []string // the arguments other than algorithm and n, for a caption
}

// searchNames returns the names that [ReadSearch] accepts for a family.
func searchNames(f *protocol.Family) []string {
	knobs := sliceutil.Map(f.AllKnobs(), func(k protocol.Knob) string { return k.Name })
	return append([]string{"algorithm", "n", "crashes", "losses"}, knobs...)
}

// ReadSearch parses the arguments of study.Explore.
func ReadSearch(f *protocol.Family, args []string) (Search, error) {
	s := Search{Algorithms: listExplorable(f, false), Setting: protocol.Setting{N: Processes, Seed: 1}}
	words, err := parseWords(args, searchNames(f), map[string]string{"algorithms": "algorithm"})
	if err != nil {
		return s, err
	}
	for _, w := range words {
		switch {
		case w.name == "algorithm" && w.list == "all":
			s.Algorithms = listExplorable(f, true)
		case w.name == "algorithm":
			s.Algorithms = sliceutil.Map(split(w.list), strings.TrimSpace)
		case w.name == "n":
			if s.Setting.N, err = strconv.Atoi(w.list); err != nil || s.Setting.N < 1 {
				return s, fmt.Errorf("n = %q: must be one whole number, 1 or more", w.list)
			}
		default:
			s.Setting = s.Setting.With(w.name, w.list)
			s.Set = append(s.Set, w.name+" "+w.list)
		}
	}
	if s.Algorithms == nil {
		return s, fmt.Errorf("the algorithms of %s depend on timing, which an exploration ignores; use SweepFamily",
			f.Name)
	}
	if s.Setting, s.Options, err = CutBounds(s.Setting); err != nil {
		return s, err
	}
	return s, checkDistinct("algorithm", s.Algorithms)
}

// listExplorable returns the names of the algorithms that do not depend on timing.
func listExplorable(f *protocol.Family, withTwins bool) (names []string) {
	for _, a := range f.Algorithms {
		if !a.Timed && (withTwins || !a.Twin) {
			names = append(names, a.Name)
		}
	}
	return names
}
