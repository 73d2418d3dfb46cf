package leasecmd

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/plots"
	"fence/report/screens"
	"fence/report/views"
)

// Compare returns the command fence compare.
func Compare(a *cli.App) *cobra.Command {
	var c comparison
	cmd := &cobra.Command{
		Use:   "compare",
		Short: "Compare how much damage each posture lets through, under the same faults",
		Long: `Compare shows how much damage each way of protecting the data (each posture) lets through. Every
posture is run on the same random schedules of faults.

` + rareTableHelp,
		Example: `  fence compare
  fence compare --postures all --trials 1000
  fence compare --lease 10s --pause 'file(pauses.csv)' -o compare.png
  fence compare --postures check,check+fencing --margin 500ms -o compare.json
  fence compare --pause 'file(pauses.csv,pause_ms)'     the column pause_ms of the file
  fence compare --sampling rare --lease 10s --work 2s --think 1m --pause 'lognormal(100ms,0.75)' --pause-p 0.05`,
	}
	c.per.add(cmd)
	cmd.Flags().Lookup("per").Usage += "; the chart shows totals until you give this flag, " +
		"so even --per trial changes it"
	return sweepOf(a, cmd, wantsSchedule, shown{trials: 150, postures: "unprotected,check,fencing",
		table: views.Compare, wide: views.CompareWide, screen: screens.Compare, chart: c.chart, titled: true,
		pictured: []string{"per"}, rare: &rareShown{views.RareCompare, views.RareCompareAnswer}}, c.run)
}

// comparison holds what the picture of compare needs besides its frame.
type comparison struct {
	per         per
	unprotected frame.Frame // has the row of that posture, if the user left it out
}

// run compares the postures. The picture of totals also needs to know what happens without protection.
func (c *comparison) run(ctx context.Context, m *model, e fencekit.Experiment) (frame.Frame, error) {
	if !cli.IsPicture(m.out.Format()) || isRare(&e) || c.per.given || slices.Contains(e.Postures, lease.Unprotected) {
		return fencekit.Compare(ctx, e)
	}
	e.Postures = append(slices.Clone(e.Postures), lease.Unprotected)
	f, err := fencekit.Compare(ctx, e)
	if err != nil {
		return f, err
	}
	c.unprotected = f
	return frame.Where(f, "posture", func(name string) bool { return name != lease.Unprotected.Name })
}

func (c *comparison) chart(f frame.Frame) (*plots.Figure, error) {
	rare, chart := fencekit.HasRareRates(f), plots.Postures{Unprotected: c.unprotected}
	switch {
	case rare && c.per.given:
		return views.RarePostures(f, c.per.unit)
	case rare:
		return views.RarePostures(f, "write")
	case perWhat[c.per.unit] != "":
		chart.Counters = []string{"work_destroyed_per_" + c.per.unit, "unlocked_applied_per_" + c.per.unit}
	case c.per.given:
		chart.Counters = append(views.DamageColumns(f), "unlocked_applied", "refused", "aborted")
	}
	return chart.Figure(f)
}
