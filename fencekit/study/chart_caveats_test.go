package study

import (
	"errors"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/locks"
	"fence/plots"
)

type frameChart interface {
	Figure(frame.Frame) (*plots.Figure, error)
}

func wantCaveatOnce(t *testing.T, chart any, f *plots.Figure, phrase string) {
	t.Helper()
	_, caption, _ := f.Words()
	if n := strings.Count(strings.ToLower(caption), phrase); n != 1 {
		t.Errorf("%T has %q %d times: %s", chart, phrase, n, caption)
	}
}

func TestEveryKindOfCaveatReachesTheGeneralCharts(t *testing.T) {
	const margins, clients, damage = "margin=0s,1s", "clients=2,3", "work_destroyed_per_trial"
	sweep := func(words ...string) Table { return Sweep(append(words, "postures=check", "trials=200")...) }
	for _, c := range []struct {
		phrase, by, y string
		table         Table
	}{
		{"can overrun the lease", "lease_ms", damage, sweep(margins, "lease=2s,10s")},
		{"not counted", "clients", "abort_pct", sweep(margins, clients, "end=cut")},
		{"steps back (margin 6", "clients", "abort_pct", sweep("margin=1s,6s", clients)},
		{"far into their tails", "clients", "abort_pct", sweep(margins, clients, "sampling=rare")},
		{"precision was not reached", "clients", damage, sweep(margins, clients, "precision=work_destroyed:1%")},
		{"violated the rule", "n", "leaderless_pct", SweepFamily(&locks.Family, "algorithm=etcd", "runs=3", "n=2,3",
			"lead=3m", "lease=10s", "check=clock", margins, "fault=at 30s partition leader <-> svc")},
	} {
		wantCaveatOnce(t, c.table, c.table.Plot("margin", c.y).Figure(), c.phrase)
		for _, chart := range []frameChart{
			plots.Curves{X: "margin_ms", Y: c.y, By: c.by},
			plots.Heatmap{X: "margin_ms", Y: c.by, Value: c.y},
			plots.Bars{X: "margin_ms", Y: c.y, By: []string{c.by}},
			plots.Pareto{Cost: "margin_ms", Risk: c.y, By: c.by},
		} {
			wantCaveatOnce(t, chart, frame.Must(chart.Figure(c.table.Frame())), c.phrase)
		}
	}
}

// The first caveat is in all cells, and the second only in those that count damage. No callback is set.
func TestCaveatsOfTheLibraryReachItsCharts(t *testing.T) {
	e, ctx := fencekit.New(), t.Context()
	e.Trials, e.Params.End = 20, lease.EndCut
	err := errors.Join(e.Set("sources", "all"), e.Set("step", "uniform(150ms,2.5s)"), e.Set("step-every", "1h"))
	if err != nil {
		t.Fatal(err)
	}
	margins := frame.Must(fencekit.CompareMargins(ctx, e, fencekit.DefaultMargins()))
	trials := frame.Must(fencekit.Trials(ctx, e))
	for _, phrase := range []string{"not counted", "warm-up is too short"} {
		for _, c := range []struct {
			chart frameChart
			f     frame.Frame
		}{
			{plots.Margin{}, margins},
			{plots.Postures{}, frame.Must(fencekit.Compare(ctx, e))},
			{plots.Sources{}, frame.Must(fencekit.Sources(ctx, e))},
			{plots.Failover{}, frame.Must(fencekit.Failover(ctx, e))},
			{plots.Drift{}, frame.Must(fencekit.Drift(ctx, e, nil))},
			{plots.Trials{}, trials},
			{plots.ECDF{Column: "work_destroyed", By: "posture"}, trials},
			{plots.Histogram{Column: "work_destroyed", By: "posture"}, trials},
		} {
			wantCaveatOnce(t, c.chart, frame.Must(c.chart.Figure(c.f)), phrase)
		}
		slider := plots.MarginLanes{To: 20 * time.Second, Sweep: margins}
		wantCaveatOnce(t, slider, frame.Must(slider.Figure(frame.Must(e.Log(1, lease.Check)))), phrase)
	}
}
