package sweepspec

import (
	"maps"
	"slices"
	"strconv"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
)

// FamilySeed returns the first seed of [protocol.Family.Costs].
func FamilySeed(o protocol.CostOptions) uint64 { return max(o.Seed, 1) }

// RecordCosts returns the record of [protocol.Family.Costs], whose result is rows. It has every knob, so one that the
// algorithms' presets set differently counts as varied. A knob of one process that some rows lack has null among its
// values.
func RecordCosts(f *protocol.Family, o protocol.CostOptions, rows frame.Frame) Record {
	r := Record{Runs: o.Runs, Family: f.Name, Algorithms: distinctTexts(rows, "algorithm")}
	var settings []protocol.Setting
	for _, algorithm := range r.Algorithms {
		for _, setting := range o.Settings {
			config, err := f.Config(algorithm, setting)
			if err == nil { // the header has the setting with its defaults
				_, setting, _ = f.Logged(config.Header)
			}
			settings = append(settings, setting)
		}
	}
	s, present, omitted := newValueSet(), map[string]int{}, omittedKnobs(f, settings)
	for _, setting := range settings {
		s.add("n", strconv.Itoa(setting.N))
		for _, knob := range slices.Sorted(maps.Keys(setting.Knobs)) {
			if !omitted[knob] {
				present[knob]++
				s.add(knob, encode(setting.Knobs[knob]))
			}
		}
	}
	for _, knob := range slices.Sorted(maps.Keys(present)) {
		if present[knob] < len(settings) {
			s.add(knob, "null")
		}
	}
	r.N = s.takeInt("n")
	r.Knobs, r.Varied = s.split()
	return r
}

// omittedKnobs returns the knobs that the log headers of all the settings omit. See [protocol.Knob.Needs].
func omittedKnobs(f *protocol.Family, settings []protocol.Setting) map[string]bool {
	changed := map[string]bool{}
	for _, k := range f.AllKnobs() {
		changed[k.Name] = slices.ContainsFunc(settings, func(s protocol.Setting) bool {
			return s.Knobs[k.Name] != k.Default
		})
	}
	omitted := map[string]bool{}
	for _, k := range f.Knobs {
		omitted[k.Name] = k.Needs != "" && !changed[k.Name] && !changed[k.Needs]
	}
	return omitted
}
