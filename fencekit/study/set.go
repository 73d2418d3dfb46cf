package study

import (
	"context"
	"maps"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/protocol"
	"fence/fencekit/sweepspec"
	"fence/internal/notebook/sweepcache"
	"fence/internal/sliceutil"
)

// Set returns an option that gives arguments to every sweep of a model:
//
//	base := study.With(study.Set("lease=6s", "pause=file(gc.log)", "trials=5000"))
//	base.Sweep("margin=0s..2s/250ms")
//	base.Sweep("lease=4s..8s/1s")
//
// A sweep's own argument replaces the one with the same name, and so does that of a later Set. pause-p and pause-rate
// replace each other. An argument that the sweep turns off, as "sources=pauses" does "wire", is left out. The result is
// cached and recorded as that of a sweep with the remaining arguments.
func Set(words ...string) Option { return Option{kind: kindSet, words: slices.Clone(words)} }

// synonyms maps the name of an argument to another one that sets the same thing.
var synonyms = map[string]string{"posture": "postures", "algorithms": "algorithm", "pause-p": "pause-rate"}

// nameIn returns the name in an argument such as "lease=3s".
func nameIn(word string) string {
	name, _, _ := strings.Cut(word, "=")
	return strings.TrimSpace(name)
}

func valueIn(word string) string {
	_, value, _ := strings.Cut(word, "=")
	return strings.TrimSpace(value)
}

// notReplaced returns the words of base that none of words replaces.
func notReplaced(base, words []string) []string {
	return sliceutil.Where(base, func(old string) bool {
		a := nameIn(old)
		return !slices.ContainsFunc(words, func(word string) bool {
			b := nameIn(word)
			return a == b || synonyms[a] == b || synonyms[b] == a
		})
	})
}

// switches names the arguments that turn others off even if they replace none.
var switches = []string{"sources", "failover", "clock", "posture", "postures"}

// merged returns the arguments of a sweep after those of Set. idle returns the names that have no effect among some
// arguments. An argument of Set is left out only if the sweep has turned it off, or a mistake would go unnoticed.
func (m Model) merged(words []string, idle func(all []string) []string) []string {
	if m.base == nil {
		return words
	}
	base := notReplaced(m.base, slices.Concat(words, filedWords(words)))
	off := idle(slices.Concat(base, words))
	if off != nil {
		added := slices.DeleteFunc(notReplaced(words, m.base), func(word string) bool {
			return slices.Contains(switches, nameIn(word))
		})
		always := idle(slices.Concat(m.base, added))
		off = slices.DeleteFunc(off, func(name string) bool { return slices.Contains(always, name) })
	}
	base = slices.DeleteFunc(base, func(word string) bool {
		return slices.Contains(off, nameIn(word)) || nameIn(word) == "versus" && fixesBaseline(words, word)
	})
	return append(base, words...)
}

// filedWords returns the names that the parameter file of a sweep sets.
func filedWords(words []string) []string {
	for _, word := range words {
		if nameIn(word) == "params" {
			p := lease.Default()
			filed, _ := fencekit.ReadParams(&p, valueIn(word), sweepcache.For().Open) // the sweep reports an error
			return slices.Collect(maps.Keys(filed))
		}
	}
	return nil
}

// fixesBaseline reports whether some words give a single value to the parameter that the argument versus names.
func fixesBaseline(words []string, versus string) bool {
	name, _, _ := strings.Cut(valueIn(versus), ":")
	return slices.ContainsFunc(words, func(word string) bool {
		values, _ := sweepspec.ParseKnob(name, valueIn(word))
		return notReplaced([]string{name}, []string{word}) == nil && len(values) == 1
	})
}

// idleInLeaseModel returns the parameters that have no effect in the sweep with some arguments.
func (m Model) idleInLeaseModel(words []string, inputs gridInputs) (names []string) {
	g, _ := m.readGrid(words, inputs) // the sweep reports an error
	for _, a := range fencekit.Parameters() {
		isNamed := func(word string) bool { return strings.Contains(valueIn(word), a.Name) }
		// An expression or a function may read it.
		mayBeRead := slices.ContainsFunc(words, isNamed) || len(m.options) > len(m.ofKind(kindParam))
		if g.Combinations != nil && sweepspec.IsIdle(a, g.Combinations, mayBeRead) {
			names = append(names, a.Name)
		}
	}
	return names
}

// idleInFamily is like idleInLeaseModel for a family that has the model's parameters and functions.
func (m Model) idleInFamily(f *protocol.Family, words []string, files *protocol.FileReader) (names []string) {
	if all, each, _ := sweepspec.SplitSeeds(words); all != nil {
		words = each[0]
	}
	if c, err := sweepspec.ReadCosts(f, m.foldParams(words), files); err == nil {
		catchFailure(func() { names = f.UnusedKnobs(context.Background(), c.Options) })
	}
	return names
}
