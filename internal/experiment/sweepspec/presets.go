package sweepspec

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// PresetLeases returns a clause to append to the caption of a family's costs if their presets have different leases,
// and "" otherwise. The lease decides most results, but has a column only if the settings vary it.
func PresetLeases(f *protocol.Family, settings []protocol.Setting, costs frame.Frame) string {
	const knob, mostListed = "lease", 6
	i := slices.IndexFunc(f.Knobs, func(k protocol.Knob) bool { return k.Name == knob })
	if i < 0 || slices.ContainsFunc(settings, func(s protocol.Setting) bool { return s.Knobs[knob] != "" }) {
		return ""
	}
	names, _ := frame.Col[string](costs, "algorithm")
	var leases, items []string
	for _, name := range sliceutil.Distinct(names) {
		if a, err := f.Algorithm(name); err == nil {
			lease := cmp.Or(a.Preset[knob], f.Knobs[i].Default)
			if d, err := duration.Parse(lease); err == nil {
				lease = fmt.Sprintf("%gs", d.Seconds())
			}
			leases = append(leases, lease)
			items = append(items, name+" "+lease)
		}
	}
	switch {
	case len(sliceutil.Distinct(leases)) < 2:
		return ""
	case len(items) > mostListed:
		return "; the presets' leases differ"
	}
	return "; the presets' leases differ (" + strings.Join(items, ", ") + ")"
}
