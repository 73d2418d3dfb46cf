package study

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/lease"
)

// lacksMeaning says for each row whether a rate has an estimate that readers must not get. The table must have rows of
// both kinds.
func lacksMeaning(t *testing.T, table Table, rate string) (lacks []bool) {
	t.Helper()
	kinds := map[bool]bool{}
	for row := range table.Len() {
		x := table.Frame().Limits(rate, row)
		lacks = append(lacks, x.Estimate > 0 && x.High > 1000*x.Low)
		if x.Estimate > 0 {
			kinds[lacks[row]] = true
		}
	}
	if len(kinds) != 2 {
		t.Fatalf("%s needs both narrow and wide intervals:\n%v", rate, table.Select(rate))
	}
	return lacks
}

func TestReadersGetNoEstimateWithoutMeaning(t *testing.T) {
	job := recordedJob(t, 2000)
	// With 1 to 3 s of work, only the longest pause outlasts the middle leases, and none outlasts the last.
	longest := math.Round(slices.Max(Read("pauses.csv").Floats("pause_ms")))
	leases := fmt.Sprintf("lease=6s,%gms,%gms,%gms", longest+1500, longest+2500, 2*longest)
	rare := func(words ...string) Table {
		return job.Sweep(append(words, "sampling=rare", "think=exp(10s)", "trials=3000", leases)...)
	}
	const yearly = "unlocked_applied_per_year"
	sweep := rare()
	sweep.Save("sweep.csv")
	fitted := rare("pause=fit(pauses.csv)")
	for name, c := range map[string]struct {
		table Table
		rate  string
	}{
		"a sweep":         {sweep, yearly},
		"a file":          {Read("sweep.csv"), yearly},
		"pooled seeds":    {rare("seed=1,2").GroupBy("lease").Mean(yearly), yearly},
		"a fit":           {fitted, yearly},
		"a converted fit": {fitted.Select("unlocked_applied_per_million"), "unlocked_applied_per_million"},
	} {
		table := c.table.Select(c.rate)
		lacks := lacksMeaning(t, table, c.rate)
		for row, cells := range table.layout(true).Rows {
			cell := cells[len(cells)-1]
			hasOnlyLimits := strings.HasPrefix(cell, "[") || strings.HasPrefix(cell, "<")
			if hasOnlyLimits != (lacks[row] || math.IsNaN(table.Floats(c.rate)[row])) {
				t.Errorf("%s: the cell of %v is %q", name, table.Frame().Limits(c.rate, row), cell)
			}
		}
	}

	row := slices.Index(lacksMeaning(t, sweep, yearly), true)
	x := sweep.Frame().Limits(yearly, row)
	rate := fencekit.ReadRareRate(sweep.Frame(), lease.UnlockedApplied, row)
	if rate.IsFirm() || !rate.HasEnoughHits() {
		t.Errorf("sentences get %+v", rate)
	}
	wide := sweep.Where("lease", fmt.Sprintf("%gms", sweep.Floats("lease_ms")[row]))
	found := wide.Least("lease", fmt.Sprintf("%s<=%g", yearly, 2*x.High)).Select(yearly)
	cells := found.layout(true).Rows[0]
	if cell := cells[len(cells)-1]; found.Floats(yearly)[0] != x.Estimate || !strings.ContainsAny(cell[:1], "[<") {
		t.Errorf("Least shows %v as %q, and stores %v", x, cell, found.Floats(yearly))
	}

	// If a figure does not use the estimate, then it does not change with it.
	changed := wide.withColumn(wide.column(yearly).WithMissing([]bool{true}))
	for name, draw := range map[string]func(Table) Figure{
		"curves":   func(t Table) Figure { return t.Plot("lease", yearly) },
		"bars":     func(t Table) Figure { return t.Bars("lease", yearly).LogY() },
		"heat map": func(t Table) Figure { return t.Heatmap("lease", "posture", yearly) },
	} {
		got, err := draw(wide).Bytes("svg")
		want, _ := draw(changed).Bytes("svg")
		if err != nil || string(got) != string(want) {
			t.Errorf("%s: the estimate changes the figure; the error is %v", name, err)
		}
	}
}
