package leasereport

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/claims"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/testenv"
	"fence/report/document"
)

// introduced returns a report that has only its summary and its introduction, from a few trials.
func introduced(t *testing.T, change func(p *lease.Params)) *Report {
	t.Helper()
	r := &Report{Page: &document.Document{}, base: lease.Default(), custom: true}
	r.opt = Options{Options: claims.Options{Seed: 1}, Trials: 200}
	r.base.End = lease.EndFinish // as Run sets it
	change(&r.base)
	for _, step := range []func() error{
		func() error { return r.addSummary(t.Context()) },
		func() error { return r.sweepMargins(t.Context()) },
		func() error { return r.introduce(t.Context()) },
	} {
		if err := step(); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

var markup = regexp.MustCompile(`(?s)<script>.*?</script>|<style>.*?</style>|<[^>]*>`)

func plainText(page string) string {
	return strings.Join(strings.Fields(html.UnescapeString(markup.ReplaceAllString(page, ""))), " ")
}

func TestSentencesFollowTheParameters(t *testing.T) {
	testenv.Slow(t)
	for name, test := range map[string]struct {
		change       func(p *lease.Params)
		want, absent []string
	}{
		"published": {func(*lease.Params) {}, []string{"it can wipe out newer work. To rule", "for 3 s: a lease",
			"all unlocked, and no write destroys", "One of these writes", "Only the pause destroys",
			"with the same token",
			"Margin 1.00 s", "Four writes"}, nil},
		"long lease": {func(p *lease.Params) { p.Lease = 10 * time.Second },
			[]string{"for 10 s: a lease", "Margin 3.4 s"}, []string{"for 3 s"}},
		"no faults": {func(p *lease.Params) { p.Sources = lease.NoSources },
			[]string{"Not in these trials", "at every margin, no write destroys", "No write was unlocked", "only here"},
			[]string{"Yes,", "Fencing aborts", "try to get no damage", "One of these writes"}},
		"delay alone": {func(p *lease.Params) { p.Sources = lease.Delay },
			[]string{"no such write wiped out"}, []string{"Fencing aborts"}},
		"lossy failover": {func(p *lease.Params) { p.Failover = lease.Lossy },
			[]string{"lets some through", "Newer work overwritten"}, []string{"rule that out", "all unlocked"}},
		"read-modify-write": {func(p *lease.Params) { p.ReadModifyWrite = true },
			[]string{"still loses updates", "Lost updates", "But it loses"}, []string{"rule that out"}},
		"early release": {func(p *lease.Params) { p.EarlyRelease = true },
			[]string{"200 simulated trials, replayed", "With this margin the check aborts"},
			[]string{"The margin aborts", "Four writes"}},
		"own margin": {func(p *lease.Params) { p.Margin, p.Clock = 333*time.Millisecond, lease.Monotonic },
			[]string{"with 333 ms or less left", "Margin 0.333 s", "does not step"}, []string{"Use a monotonic"}},
		"no writes": {func(p *lease.Params) { p.Horizon, p.End = time.Millisecond, lease.EndCut },
			[]string{"cannot tell", "No write was unlocked"}, []string{"NaN", "Four writes"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := introduced(t, test.change)
			r.Page.Command = "fence report -o <b>"
			page, err := r.index(t.Context(), r.Page)
			if err != nil {
				t.Fatal(err)
			}
			text := plainText(string(page))
			for _, want := range append(test.want, r.Page.Command) {
				if !strings.Contains(text, want) {
					t.Errorf("want %q in %.3000q", want, text)
				}
			}
			for _, absent := range append(test.absent, "%!", "Zgotmpl", "&lt;") {
				if strings.Contains(text, absent) {
					t.Errorf("want no %q in %.3000q", absent, text)
				}
			}
		})
	}
}

func TestRareDamageGetsRates(t *testing.T) {
	r := introduced(t, func(p *lease.Params) {
		setFlags(t, p, "lease=10s work=2s sources=pauses pause=pareto(300ms,3) pause-p=0.1")
		p.AllowUnused() // as Run does
	})
	if r.intro.rates == nil || r.intro.lanes == nil {
		t.Fatalf("got the rates %v and the lanes %v, want both", r.intro.rates, r.intro.lanes)
	}
	for i, row := range r.marginRows() { // so few trials give only upper limits at some margins
		isFirm := r.intro.harmRate(i).IsFirm()
		text, _, _ := strings.Cut(plainText(string(r.tradeOff(i))), ". Without")
		isLimit := strings.Contains(text, "destroyed at most")
		if isLimit == isFirm || strings.HasPrefix(row.Destroyed, "at most") != isLimit {
			t.Errorf("margin %d: the rate is firm: %v, but got %q and %q", i, isFirm, text, row.Destroyed)
		}
	}
	if _, err := r.marginFigure(time.Second); err != nil {
		t.Error(err)
	}
}

func TestTradeOffGivesAnUnobservedZeroItsLimit(t *testing.T) {
	r := introduced(t, func(p *lease.Params) {
		p.Lease, p.Work = 10*time.Second, dist.Must(dist.Parse("uniform(0.13,0.95)"))
	})
	zeros := 0
	for i := range r.intro.margins {
		isZero := r.intro.atMargin(i).harmful == 0
		if text := string(r.tradeOff(i)); strings.Contains(text, "upper limit") != isZero {
			t.Errorf("margin %d: got %q", i, text)
		}
		if isZero {
			zeros++
		}
	}
	if zeros == 0 {
		t.Error("every margin has damage")
	}
}

// The page gets its counts by subtracting rows of a sweep. Following each write gives the same.
func TestTradeOffCountsWhatTheWritesDo(t *testing.T) {
	r := introduced(t, func(*lease.Params) {})
	count := func(margin time.Duration) (goodAborted, destroyed int64) {
		e := r.experiment()
		e.Params.Margin = margin
		for seed := range uint64(e.Trials) {
			observe := func(w *lease.Write, f lease.Fate, _ *lease.Resource) {
				if w.Counted && w.Live && f == lease.IsAborted {
					goodAborted++
				}
			}
			_, counts := e.Runner().Run(e.Seed+seed, lease.Check, observe)
			destroyed += counts[lease.WorkDestroyed]
		}
		return goodAborted, destroyed
	}
	good0, destroyed0 := count(0)
	for _, i := range []int{20, 50} {
		good, destroyed := count(r.intro.margins[i])
		want := fmt.Sprintf("%d fewer than without a margin. The margin aborts %s good", destroyed0-destroyed,
			frame.Grouped(good-good0))
		if got := plainText(string(r.tradeOff(i))); !strings.Contains(got, want) {
			t.Errorf("step %d: got %q, want %q in it", i, got, want)
		}
	}
}

func TestScoreboardHasOneScaleAndTheCountsOfCompare(t *testing.T) {
	r := introduced(t, func(p *lease.Params) { p.Margin = 120 * time.Millisecond })
	f := frame.Must(fencekit.Compare(t.Context(), r.experiment()))
	cell := func(name string, row int) int64 { return frame.Must(frame.Cell[int64](f, name, row)) }
	longest := cell("unlocked_applied", 0)
	for i, row := range r.scoreboard().Rows {
		dropped := cell("aborted", i) + cell("refused", i)
		counts := []int64{cell("work_destroyed", i), dropped, cell("unlocked_applied", i)}
		for k, n := range counts {
			got := row.Cells[k]
			if excess := got.Percent - 100*float64(n)/float64(longest); got.Count != frame.Grouped(n) ||
				excess < 0 || excess > 0.1 {
				t.Errorf("%s, column %d: got %+v, want %d of %d", row.Name, k, got, n, longest)
			}
		}
	}
}
