package fencekit_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

// labelsOf returns the cells of the given columns in one row.
func labelsOf(f frame.Frame, columns []string, row int) []string {
	var labels []string
	for _, name := range columns {
		labels = append(labels, frame.Must(f.Column(name)).Text(row))
	}
	return labels
}

// checkDifferences recomputes the differences in f from single trials. The baseline has the given text in a column.
func checkDifferences(t *testing.T, f frame.Frame, e fencekit.Experiment, axes []fencekit.Axis, column, text string) {
	t.Helper()
	single := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{EachTrial: true}, axes...))
	columns, trials := f.Columns()[:len(axes)+1], ints(t, f, "trials")
	rowOf := map[string]int{}
	for row := range f.Rows() {
		rowOf[fmt.Sprint(labelsOf(f, columns, row))] = row
	}
	for _, counter := range []string{"work_destroyed", "unlocked_applied", "refused"} {
		counts := ints(t, single, counter)
		name := counter + "_diff"
		got, low, high := floats(t, f, name), floats(t, f, name+"_low"), floats(t, f, name+"_high")
		for row := range f.Rows() {
			labels := labelsOf(f, columns, row)
			labels[slices.Index(columns, column)] = text
			base := rowOf[fmt.Sprint(labels)]
			if base == row {
				if !math.IsNaN(got[row]) {
					t.Errorf("%s_diff of the baseline %v: got %v, want none", counter, labels, got[row])
				}
				continue
			}
			n := int(min(trials[row], trials[base]))
			if slices.Contains(f.Columns(), "precise") && ints(t, f, "trials_paired")[row] != int64(n) {
				t.Errorf("row %d: got %d paired trials, want %d", row, ints(t, f, "trials_paired")[row], n)
			}
			var own, other, squares float64
			for i := range n {
				a, b := float64(counts[row*e.Trials+i]), float64(counts[base*e.Trials+i])
				own += a
				other += b
				squares += (a - b) * (a - b)
			}
			want := interval.RateDifference(own, other, squares, n, fencekit.Level)
			if unseen := float64(3 * e.Params.Writes); e.Params.Writes > 1 && squares < unseen {
				want.Low = min(want.Low, want.Estimate-unseen/float64(n))
				want.High = max(want.High, want.Estimate+unseen/float64(n))
			}
			if fmt.Sprint(got[row], low[row], high[row]) != fmt.Sprint(want.Estimate, want.Low, want.High) {
				t.Fatalf("%s_diff, row %d of %v: got %v [%v, %v], want %v", counter, row, axes, got[row], low[row],
					high[row], want)
			}
		}
	}
}

func TestVersusEqualsDifferencesOfSingleTrials(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(5, 6))
	for range 40 {
		e, axes := randomGrid(r)
		plain := frame.Must(fencekit.Grid(t.Context(), e, axes...))
		k, row := r.IntN(len(axes)+1), r.IntN(plain.Rows())
		column := plain.Columns()[k]
		text := frame.Must(plain.Column(column)).Text(row)
		f := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{Versus: column + ":" + text}, axes...))
		checkDifferences(t, f, e, axes, column, text)
		same := slices.DeleteFunc(f.Columns(), func(name string) bool { return strings.Contains(name, "_diff") })
		if csv(t, pick(t, f, same...)) != csv(t, pick(t, plain, same...)) {
			t.Fatalf("versus %s:%s changes more than the differences", column, text)
		}
	}
}

func TestVersusAcceptsAnySpellingAndNamesTheBaseline(t *testing.T) {
	axes := []fencekit.Axis{axis("margin", "0s,1500ms"), axis("pause-p", "0.1,0.25"), axis("pause", "exp(1s),2s")}
	for versus, want := range map[string]string{
		"margin:1.5s": "margin 1.5s", " margin : 1500ms ": "margin 1.5s", "margin_ms:1500": "margin 1.5s",
		"pause_p:.250": "pause-p 0.25", "pause:exp(1000ms)": "pause exp(1s)", "postures:check": "posture check",
	} {
		e := small(2)
		e.Postures = lease.Published()
		f := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{Versus: versus}, axes...))
		meaning := frame.Must(f.Column("refused_diff")).Meta.Meaning
		if !strings.Contains(f.Caption(), "Differences are relative to "+want) ||
			!strings.Contains(meaning, "row with "+want) {
			t.Errorf("%s: got the caption %q and the meaning %q, want %q in both", versus, f.Caption(), meaning, want)
		}
	}
}

func TestBadGridOptionsSayWhatIsRight(t *testing.T) {
	for want, opt := range map[string]fencekit.GridOptions{
		"such as margin:0s":                     {Versus: "margin=1s"},
		`did you mean "margin"?`:                {Versus: "margn:0s"},
		"must be a value of margin or posture":  {Versus: "lease:3s"},
		"the values are 0s, 1s":                 {Versus: "margin:2s"},
		"must be a duration with its unit":      {Versus: "margin:1000"},
		`did you mean "check"?`:                 {Versus: "posture:chek"},
		"a colon and a percentage":              {Precision: "10%"},
		`did you mean "work_destroyed"?`:        {Precision: "work_destroyd:10%"},
		`did you mean "abort_pct"?`:             {Precision: "aborted:10%"},
		"such as refused:10%":                   {Precision: "refused:0.1"},
		"above 0%":                              {Precision: "refused:0%"},
		"refused_per_trial is named twice":      {Precision: "refused:5%,refused_per_trial:1%"},
		"such rows have no _diff columns":       {EachTrial: true, Versus: "margin:0s"},
		"such rows have no intervals":           {EachTrial: true, Precision: "refused:5%"},
		"the limit of 2,000,000 rows; use fewe": {EachTrial: true},
	} {
		e := fencekit.New()
		e.Trials = fencekit.MaxTrials
		_, err := fencekit.GridWith(t.Context(), e, opt, axis("margin", "0s,1s"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q in it", opt, err, want)
		}
	}
}

// preciseGrid returns an experiment and axes whose rows need different numbers of trials.
func preciseGrid() (fencekit.Experiment, []fencekit.Axis) {
	e := fencekit.New()
	e.Trials, e.Params.Horizon = 6000, 40*e.Params.Lease/3
	e.Postures = []lease.Posture{lease.Check, lease.Unprotected, lease.Fencing}
	return e, []fencekit.Axis{axis("margin", "0s,1s"), axis("lease", "2s,3s")}
}

func TestPrecisionStopsEachRowAtItsFirstPreciseBatch(t *testing.T) {
	testenv.Slow(t)
	e, axes := preciseGrid()
	last := 0
	e.Progress = func(done, total int) {
		if done < last || total != 4*6000 {
			t.Errorf("progress: %d of %d after %d", done, total, last)
		}
		last = done
	}
	f := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{Precision: "work_destroyed:20%"}, axes...))
	if last != 4*6000 {
		t.Errorf("progress ends at %d", last)
	}
	e.Progress = nil
	trials, precise := ints(t, f, "trials"), frame.Must(frame.Col[bool](f, "precise"))
	own := slices.DeleteFunc(f.Columns(), func(name string) bool {
		return strings.Contains(name, "_diff") || name == "precise" || name == "trials_paired"
	})
	decided := make([]bool, f.Rows())
	for _, n := range []int{1024, 2048, 3072, 4096, 5120, 6000} {
		e.Trials = n
		fixed := frame.Must(fencekit.Grid(t.Context(), e, axes...))
		const rate = "work_destroyed_per_trial"
		mean, low, high := floats(t, fixed, rate), floats(t, fixed, rate+"_low"), floats(t, fixed, rate+"_high")
		for row := range decided {
			narrow := mean[row] > 0 && (high[row]-low[row])/2 <= 0.2*mean[row]
			if decided[row] || !narrow && n < 6000 {
				continue
			}
			decided[row] = true
			if !slices.Equal(labelsOf(f, own, row), labelsOf(fixed, own, row)) || precise[row] != narrow {
				t.Errorf("row %d: got %d trials, precise %v; want the row of %d trials, precise %v", row, trials[row],
					precise[row], n, narrow)
			}
		}
	}
	if distinct := slices.Compact(slices.Sorted(slices.Values(trials))); len(distinct) < 3 {
		t.Errorf("the rows ran %v trials, which tests too little", distinct)
	}
	got := f.Caption()
	if !strings.HasPrefix(got, "up to 6,000 trials") || !strings.Contains(got, "precision was not reached (") {
		t.Errorf("caption: got %q", got)
	}
}

//testenv:race
func TestPrecisionPairsCommonSeedsOnAnyNumberOfCores(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct{ versus, precision, column, text string }{
		{"", "work_destroyed:20%", "posture", "check"},
		{"posture:unprotected", "work_destroyed:20%,unlocked_applied:10%", "posture", "unprotected"},
		{"margin:0s", "work_destroyed:20%", "margin_ms", "0"},
		{"lease:3s", "work_destroyed:20%", "lease_ms", "3000"},
		{"margin:1s", "unlocked_applied_diff:10%", "margin_ms", "1000"},
	} {
		e, axes := preciseGrid()
		opt := fencekit.GridOptions{Versus: c.versus, Precision: c.precision}
		e.Workers = 1
		f := frame.Must(fencekit.GridWith(t.Context(), e, opt, axes...))
		checkDifferences(t, f, e, axes, c.column, c.text)
		e.Workers = 7
		if csv(t, frame.Must(fencekit.GridWith(t.Context(), e, opt, axes...))) != csv(t, f) {
			t.Errorf("%+v: the result depends on the number of workers", c)
		}
	}
}

func TestBaselineRunsUntilItsDifferencesArePrecise(t *testing.T) {
	testenv.Slow(t)
	e, _ := preciseGrid()
	e.Postures, e.Trials = e.Postures[:1], fencekit.MaxTrials
	last := 0
	e.Progress = func(done, _ int) { last = done }
	opt := fencekit.GridOptions{Versus: "margin:0s", Precision: "unlocked_applied_diff:10%"}
	f := frame.Must(fencekit.GridWith(t.Context(), e, opt, axis("margin", "0s,100ms,2s")))
	if n := ints(t, f, "trials"); n[0] != n[1] || n[2] >= n[1] {
		t.Errorf("trials: got %v, want the baseline to run as long as the smaller difference", n)
	}
	for row, want := range []string{"", "true", "true"} {
		if got := labelsOf(f, []string{"precise"}, row)[0]; got != want {
			t.Errorf("precise in row %d: got %q, want %q", row, got, want)
		}
	}
	if last != 3*fencekit.MaxTrials {
		t.Errorf("progress ends at %d", last)
	}
}

func TestPrecisionOfADifferenceNeedsABaseline(t *testing.T) {
	e := small(2)
	e.Postures = []lease.Posture{lease.Check}
	for _, versus := range []string{"", "posture:check", "lease:3s"} {
		opt := fencekit.GridOptions{Versus: versus, Precision: "refused:5%,work_destroyed_diff:10%"}
		_, err := fencekit.GridWith(t.Context(), e, opt, axis("margin", "0s,1s"), axis("lease", "3s"))
		if err == nil || !strings.Contains(err.Error(), "no row has a baseline") {
			t.Errorf("versus %q: got %v", versus, err)
		}
	}
}

func TestPairedTrialsEndWhenTheBaselineStops(t *testing.T) {
	e, _ := preciseGrid()
	e.Postures, e.Trials = []lease.Posture{lease.Unprotected, lease.Fencing}, 2000
	f := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{Precision: "work_destroyed:50%"}))
	columns := []string{"trials", "trials_paired"}
	got := fmt.Sprintf("%q %q", labelsOf(f, columns, 0), labelsOf(f, columns, 1))
	if want := `["1024" ""] ["2000" "1024"]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// knownRate returns an experiment whose trials have events with probability p, and then 1 to cluster of them.
func knownRate(p float64, cluster uint64) fencekit.Experiment {
	e := fencekit.New()
	e.Postures, e.Workers = e.Postures[:1], 1
	e.Parts = func() lease.Parts {
		var schedule lease.Schedule
		timeline := lease.Timeline{Schedule: &schedule}
		var source rand.PCG
		r := rand.New(&source)
		return lease.Parts{
			Draw: func(params *lease.Params, seed uint64) *lease.Schedule {
				schedule.Params = params
				source.Seed(seed, seed*0x9e3779b97f4a7c15)
				return &schedule
			},
			Serve: func(*lease.Schedule, bool) *lease.Timeline { return &timeline },
			Judge: func(*lease.Timeline, lease.Posture, lease.Observer) (c lease.Counts) {
				if r.Float64() < p {
					c[lease.WorkDestroyed] = 1 + int64(r.Uint64N(cluster))
				}
				return c
			}}
	}
	return e
}

// Stopping when an interval looks narrow favours samples with many events and little spread. The intervals must cover
// the true rate all the same. Only a long run tries every case.
func TestCoverageUnderTheStoppingRule(t *testing.T) {
	testenv.Slow(t)
	const repeats = 2000
	for i, c := range []struct {
		p         float64
		cluster   uint64
		precision string
	}{
		{0.1, 1, "10%"}, {0.12, 3, "10%"}, {0.02, 1, "20%"}, {0.03, 4, "20%"}, {0.004, 1, "50%"}, {0.005, 3, "50%"},
		{0.001, 1, "100%"}, {0.002, 3, "100%"}, {0.012, 1, "20%"}, // the last often runs out of trials
	} {
		if i%3 != 0 && !testenv.Long() {
			continue
		}
		e, covered := knownRate(c.p, c.cluster), 0
		e.Trials = 8192
		opt := fencekit.GridOptions{Precision: "work_destroyed:" + c.precision}
		truth := c.p * float64(1+c.cluster) / 2
		for range repeats {
			e.Seed += uint64(e.Trials)
			f := frame.Must(fencekit.GridWith(t.Context(), e, opt))
			low, high := floats(t, f, "work_destroyed_per_trial_low"), floats(t, f, "work_destroyed_per_trial_high")
			if low[0] <= truth && truth <= high[0] {
				covered++
			}
		}
		t.Logf("%+v: %.1f %%", c, 100*float64(covered)/repeats)
		if covered < repeats*93/100 {
			t.Errorf("%+v: %d of %d intervals cover the true rate, want at least 93 %%", c, covered, repeats)
		}
	}
}
