package study

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/internal/notebook/sweepcache"
	"fence/internal/sliceutil"
)

// Margin shows what the margin of the expiry check costs in your system, and what damage it leaves. It takes the
// arguments of [Sweep], and returns a figure with a slider for the margin and one for each other varied parameter:
//
//	m := study.Margin("lease=6s..14s/2s", "work=uniform(1s,4s)", "think=exp(30s)", "pause=file(gc.log)")
//	m.At("750ms", "10s").For("ieee").Save("margin.png")
//	m.Save("margin.html")
//
// The title gives the answer for the selected values. On the left are some writes of one trial, of which one destroys
// newer work, with their leases lined up. On the right are the share of aborted writes and the damage, with their
// intervals. The damage is per year if think is given, and otherwise per million writes sent. If the margin hardly
// helps, the figure names the main cause of the damage. It has only the curves if no trial has a damaging write, and
// with early release, where the margin changes the grants.
//
// Margin adds the arguments that you leave out:
//
//   - margin: up to 20 round steps, to five sixths of the shortest lease. These also replace a single margin of [Set].
//   - postures: check. Postures without a check are left out, since no margin affects them.
//   - sampling: rare if plain trials would see fewer than about 30 destroyed writes; see [fencekit.ChooseSampling].
//   - trials: 20,000 plain or 50,000 rare ones, or fewer if each takes long. Rare sampling runs four times as many
//     if the smallest margin has too few hits for an estimate.
//
// The text file beside a saved picture has the resulting call of Sweep, which returns the numbers as a table.
func Margin(words ...string) Figure { return Model{}.Margin(words...) }

// Margin is like the function [Margin], but has the model's settings, parameters and functions. If the model has a
// [Posture] or a [Store], the default is to run these in place of the built-in check.
func (m Model) Margin(words ...string) Figure {
	checkArguments(m.validateInLeaseModel())
	inputs := newGridInputs()
	words, choseTrials := m.marginWords(words, inputs)
	t := m.sweep(words, inputs)
	if choseTrials && !t.isInterrupted() && t.lacksHits() {
		const moreTrials = 4
		t = m.sweep(withWord(words, fmt.Sprint("trials=", moreTrials*t.source.grid.Experiment.Trials)), inputs)
	}
	if t.isInterrupted() {
		fail("Margin: the sweep was interrupted")
	}
	return marginFigure(t)
}

// lacksHits reports whether rare sampling has seen damage at the smallest margin, but too seldom for an estimate.
func (t Table) lacksHits() bool {
	if !fencekit.HasRareRates(t.f) {
		return false
	}
	counter := t.source.destroying()
	margins := t.column(marginColumn).Floats()
	smallest := slices.Min(margins)
	for row, margin := range margins {
		hits := t.f.Limits(counter.String()+"_effective", row).Estimate
		if margin == smallest && hits > 0 && hits < enoughHits {
			return true
		}
	}
	return false
}

// marginWords returns all arguments of the sweep behind [Model.Margin], including those of Set. choseTrials is true if
// it has added the number of trials.
func (m Model) marginWords(given []string, inputs gridInputs) (words []string, choseTrials bool) {
	words = given
	read := func() sweepspec.Grid {
		g, err := m.readGrid(words, inputs)
		checkArguments(err)
		return g
	}
	if all := slices.Concat(m.base, given); !hasWord(all, "postures") {
		words = withWord(words, "postures="+strings.Join(m.marginPostures(), ","))
	}
	words = m.mergedInLeaseModel(words, inputs)
	g := read()

	postures := sliceutil.Where(g.Experiment.Postures, func(p lease.Posture) bool { return p.Check })
	if postures == nil {
		fail(`Margin: none of the postures checks its lease, so a margin has no effect; add "postures=check"`)
	}
	if len(postures) < len(g.Experiment.Postures) {
		names := sliceutil.Map(postures, func(p lease.Posture) string { return p.Name })
		words = withWord(words, "postures="+strings.Join(names, ","))
	}
	if !g.Varies("margin") {
		if hasWord(given, "margin") {
			fail(`Margin: the slider needs several margins, as in "margin=0s..2s/250ms"; select one of them with At`)
		}
		words = withWord(words, defaultMargins(g.Combinations))
	}
	g = read()
	if err := checkMarginGrid(g); err != nil {
		fail("Margin: %w", err)
	}
	choseTrials = !hasWord(words, "trials") && g.Options.Precision == ""
	if choseTrials {
		plain := g.Combinations[0]
		plain.Sampling = fencekit.PlainSampling
		g.Experiment.Trials = sweepspec.TrialsForPicture(plain)
		words = withWord(words, fmt.Sprint("trials=", g.Experiment.Trials))
	}
	if !hasWord(words, "sampling") && m.chooseSampling(words, g, inputs) == fencekit.RareSampling {
		words = withWord(words, "sampling=rare")
		g.Experiment.Sampling = fencekit.RareSampling
	}
	if choseTrials && g.Experiment.Sampling == fencekit.RareSampling {
		words = withWord(words, fmt.Sprint("trials=", sweepspec.RareTrialsForPicture(g.Combinations[0])))
	}
	return words, choseTrials
}

// hasWord reports whether some arguments set a name.
func hasWord(words []string, name string) bool {
	return len(notReplaced(words, []string{name})) < len(words)
}

// withWord returns the arguments with one more, which replaces any of the same name.
func withWord(words []string, word string) []string {
	return append(notReplaced(words, []string{word}), word)
}

// marginPostures returns the names of the postures that Margin runs by default.
func (m Model) marginPostures() []string {
	names := namesOf(m.ofKind(kindPosture))
	for _, store := range namesOf(m.ofKind(kindStore)) {
		names = append(names, lease.Check.Name+"+"+store)
	}
	if len(names) == 0 {
		return []string{lease.Check.Name}
	}
	return names
}

// defaultMargins returns the argument with the margins that suit all leases of a sweep.
func defaultMargins(combinations []fencekit.Experiment) string {
	leases := sliceutil.Map(combinations, func(e fencekit.Experiment) time.Duration { return e.Params.Lease })
	margins := sweepspec.StudyMargins(slices.Min(leases))
	return fmt.Sprintf("margin=0s..%v/%v", margins[len(margins)-1], margins[1])
}

// checkMarginGrid returns the reason why a sweep cannot be drawn, before its trials run.
func checkMarginGrid(g sweepspec.Grid) error {
	if g.Options.EachTrial {
		return errors.New("the curves need a row for each setting; leave out rows=trials")
	}
	if states := len(g.Combinations) * len(g.Experiment.Postures); states > maxStates {
		return fmt.Errorf("the sliders would have %s, but at most %d can be drawn; vary fewer values",
			frame.Counted(states, "state"), maxStates)
	}
	if !slices.ContainsFunc(g.Axes, func(a fencekit.Axis) bool { return a.Column() == marginColumn }) {
		return errors.New(`the margins must be durations, as in "margin=0s..2s/250ms", and not expressions`)
	}
	return nil
}

// chooseSampling returns the sampling for a sweep with some arguments. The choice is cached as the sweep is.
func (m Model) chooseSampling(words []string, g sweepspec.Grid, inputs gridInputs) (sampling fencekit.Sampling) {
	entry := sweepcache.For(append([]string{"sampling", fmt.Sprintf("%#v", lease.Postures())}, words...)...)
	entry.DependOn(inputs.digests, g.Opened)
	if len(m.options) > 0 {
		entry.Forgo()
		m.attachToGrid(&g)
	}
	if name, ok := entry.Load(); ok && sampling.UnmarshalText(name) == nil {
		return sampling
	}
	ctx, done := interruptible()
	defer done()
	sampling, err := fencekit.ChooseSampling(ctx, g.Experiment, g.Axes...)
	checkUserFunctions(err)
	checkArguments(err)
	entry.Store([]byte(sampling.String()))
	return sampling
}
