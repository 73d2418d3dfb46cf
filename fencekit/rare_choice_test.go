package fencekit

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

// checkedWith returns an experiment under the check, with settings of the form name=value.
func checkedWith(t *testing.T, trials int, settings string) Experiment {
	t.Helper()
	e := New()
	e.Trials = trials
	e.Postures = []lease.Posture{lease.Check}
	for setting := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := e.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	return e
}

func TestChooseSampling(t *testing.T) {
	const seldom = "pause=exp(2s) pause-p=0.0001 "
	axis := func(name string, values ...string) Axis { return Axis{Name: name, Values: values} }
	for name, c := range map[string]struct {
		settings string
		postures []lease.Posture
		axes     []Axis
		want     Sampling
	}{
		"the essay":           {want: PlainSampling},
		"seldom pauses":       {settings: seldom, want: RareSampling},
		"early release":       {settings: seldom + "early-release=true", want: PlainSampling},
		"cut holds":           {settings: seldom + "end=cut", want: PlainSampling},
		"one client":          {settings: seldom + "clients=1", want: PlainSampling},
		"plain by request":    {settings: seldom + "sampling=plain", want: PlainSampling},
		"rare by request":     {settings: "sampling=rare", want: RareSampling},
		"the essay's steps":   {settings: "sources=steps", want: PlainSampling},
		"own short pauses":    {settings: "pause=10ms pause-p=1", want: RareSampling},
		"a fence":             {postures: []lease.Posture{lease.Fencing, lease.CheckFencing}, want: PlainSampling},
		"a wide margin":       {settings: "margin=2500ms", want: RareSampling},
		"the smallest margin": {axes: []Axis{axis("margin", "2500ms", "lease/30", "2s")}, want: PlainSampling},
		"short leases": {want: PlainSampling,
			axes: []Axis{axis("margin", "0s", "1s"), axis("lease", "3s", "4s")}},
		"one long lease": {settings: "work=1s", want: RareSampling,
			axes: []Axis{axis("lease", "3s", "17400ms", "4s"), axis("margin", "0s", "1s")}},
		"one refusal": {settings: seldom, axes: []Axis{axis("early-release", "false", "true")}, want: PlainSampling},
	} {
		e := checkedWith(t, 2000, c.settings)
		if c.postures != nil {
			e.Postures = c.postures
		}
		if got, err := ChooseSampling(t.Context(), e, c.axes...); got != c.want || err != nil {
			t.Errorf("%s: got %v, %v, want %v", name, got, err, c.want)
		}
	}
}

// The pilot sees only a part of the trials, so it may err near 30 destroyed writes, but not far from there.
func TestChooseSamplingAgreesWithTheWholeSweep(t *testing.T) {
	chosen := map[Sampling]int{}
	for trials := 1; trials < 2000; trials += 1 + trials/4 {
		e := checkedWith(t, trials, "")
		e.Seed = uint64(trials)
		tallies, _, err := talliesOf(t.Context(), e)
		if err != nil {
			t.Fatal(err)
		}
		destroyed := tallies[0].Total(lease.WorkDestroyed)
		got := frame.Must(ChooseSampling(t.Context(), e))
		if got == PlainSampling && destroyed < 15 || got == RareSampling && destroyed > 60 {
			t.Errorf("%d trials destroy %d writes, but got %v", trials, destroyed, got)
		}
		chosen[got]++
	}
	if len(chosen) != 2 {
		t.Errorf("got %v, want both kinds of sampling", chosen)
	}
}

func TestChooseSamplingIsInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := ChooseSampling(ctx, New())
	if _, ok := errors.AsType[*Interrupted](err); !ok {
		t.Errorf("got %v, want an *Interrupted", err)
	}
}

// The oracle counts the aborts of a few very long runs, and divides by their time.
func TestAbortsPerYearAreThoseOfALongRun(t *testing.T) {
	for _, settings := range []string{"margin=0s", "margin=2500ms", "margin=1s sources=none", "margin=1s clients=1"} {
		long := checkedWith(t, 20, settings+" horizon=12h")
		tallies, _, err := talliesOf(t.Context(), long)
		if err != nil {
			t.Fatal(err)
		}
		want := tallies[0].Sum[lease.Aborted] / (20 * 12) * 8766
		for _, sampling := range []Sampling{PlainSampling, RareSampling} {
			e := checkedWith(t, 1000, settings)
			e.Sampling = sampling
			f := WithRates(frame.Must(Compare(t.Context(), e)), "aborted_per_year", "aborted_per_hour")
			got := f.Limits("aborted_per_year", 0)
			width := got.High - got.Low
			if !(math.Abs(got.Estimate-want) < width && width < want/4) {
				t.Errorf("%s, %v: got %v, want %.0f", settings, sampling, got, want)
			}
			if hourly := f.Float("aborted_per_hour", 0); !(math.Abs(hourly*8766/got.Estimate-1) < 1e-9) {
				t.Errorf("%s, %v: got %v an hour, and %v a year", settings, sampling, hourly, got.Estimate)
			}
		}
	}
}
