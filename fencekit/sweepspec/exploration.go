package sweepspec

import (
	"fmt"
	"maps"
	"strconv"

	"fence/fencekit/protocol"
)

// CutBounds returns a setting without the knobs crashes and losses, and their values as the bounds of an exploration.
func CutBounds(s protocol.Setting) (protocol.Setting, protocol.ExploreOptions, error) {
	var o protocol.ExploreOptions
	s.Knobs = maps.Clone(s.Knobs)
	for name, bound := range map[string]*int{"crashes": &o.Crashes, "losses": &o.Losses} {
		text, given := s.Knobs[name]
		if !given {
			continue
		}
		n, err := strconv.Atoi(text)
		if err != nil || n < 0 {
			return s, o, fmt.Errorf("%s = %q: must be one whole number, 0 or more", name, text)
		}
		*bound = n
		delete(s.Knobs, name)
	}
	return s, o, nil
}
