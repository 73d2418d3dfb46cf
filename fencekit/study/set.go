package study

import (
	"context"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/protocol"
	"fence/internal/experiment/knobcheck"
	"fence/internal/experiment/sweepspec"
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
// replace each other. An argument that has no effect in a sweep is left out of it. The result is cached and recorded as
// that of a sweep with the remaining arguments.
func Set(words ...string) Option { return Option{kind: kindSet, words: slices.Clone(words)} }

// synonyms maps the name of an argument to another one that sets the same thing.
var synonyms = map[string]string{"posture": "postures", "algorithms": "algorithm", "pause-p": "pause-rate"}

// nameIn returns the name in an argument such as "lease=3s".
func nameIn(word string) string {
	name, _, _ := strings.Cut(word, "=")
	return strings.TrimSpace(name)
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

// merged returns the arguments of a sweep after those of Set. idle receives all of them, and returns the names that
// have no effect.
func (m Model) merged(words []string, idle func(all []string) []string) []string {
	base := notReplaced(m.base, words)
	if base == nil {
		return words
	}
	names := idle(slices.Concat(base, words))
	return append(sliceutil.Where(base, func(word string) bool { return !slices.Contains(names, nameIn(word)) }), words...)
}

// idleInLeaseModel returns the parameters that have no effect in the sweep with some arguments.
func (m Model) idleInLeaseModel(words []string) (names []string) {
	g, _ := m.readGrid(words, sweepcache.For().Open) // the sweep reports an error
	for _, a := range fencekit.Parameters() {
		isNamed := func(word string) bool { return strings.Contains(word[strings.IndexByte(word, '=')+1:], a.Name) }
		// An expression or a function may read it.
		mayBeRead := slices.ContainsFunc(words, isNamed) || len(m.options) > len(m.ofKind(kindParam))
		if g.Combinations != nil && sweepspec.IsIdle(a, g.Combinations, mayBeRead) {
			names = append(names, a.Name)
		}
	}
	return names
}

// idleInFamily is like idleInLeaseModel for a family that has the model's parameters and functions.
func (m Model) idleInFamily(f *protocol.Family, words []string) (names []string) {
	if all, each, _ := sweepspec.Replicates(words); all != nil {
		words = each[0]
	}
	if c, err := sweepspec.ReadCosts(f, m.foldParams(words), sweepcache.For().Open); err == nil {
		catchFailure(func() { names = knobcheck.Unused(context.Background(), f, c.Options) })
	}
	return names
}
