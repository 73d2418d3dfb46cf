package study

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/fencekit/mutex"
	"fence/fencekit/ordering"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// inParts returns some sweeps of a family with consecutive seeds, in one table.
func inParts(f *protocol.Family, count, runs int, words string) Table {
	return Concat("", sliceutil.Map(sliceutil.UpTo(count), func(i int) Table {
		return SweepFamily(f, strings.Fields(fmt.Sprintf("%s runs=%d seed=first:%d", words, runs, 1+i*runs))...)
	})...)
}

func caveatsOf(t Table, column string) []evidence.Caveat {
	return evidence.Caveats(frame.Must(t.f.Select(column)))
}

func TestPooledPartsHaveTheCaveatsOfOneSweep(t *testing.T) {
	const lead = "algorithm=plain lease=3s renew=1s write-every=0s lead=2m "
	for _, c := range []struct {
		family        *protocol.Family
		words, column string
		want          int // caveats
	}{
		{&mutex.Family, "algorithm=bakery n=4 loss=0.01", "messages_per_entry", 1},
		{&locks.Family, lead + "n=1 crash-every=exp(1m) downtime=5s", "takeover_s", 1},
		{&locks.Family, lead + "outage-every=exp(1000h) outage=5s", "leaderless_pct", 1},
		{&locks.Family, lead + "outage-every=exp(12m) outage=5s", "leaderless_pct", 0},
	} {
		want := caveatsOf(inParts(c.family, 1, 48, c.words), c.column)
		got := caveatsOf(inParts(c.family, 8, 6, c.words).GroupBy("algorithm").Mean(c.column), c.column)
		if !slices.Equal(got, want) || len(want) != c.want {
			t.Errorf("%s: the parts have %v, and one sweep %v, want %d", c.words, got, want, c.want)
		}
	}
}

func TestAPooledShareCountsOnlyDecidedRuns(t *testing.T) {
	const column, words = "violated_no_version_skipped_pct", "algorithm=snapshots n=3"
	got := inParts(&ordering.Family, 3, 10, words).GroupBy("algorithm").Mean(column).f.Limits(column, 0)
	want := inParts(&ordering.Family, 1, 30, words).f.Limits(column, 0)
	if math.Abs(got.Estimate-want.Estimate) > 1e-9 {
		t.Errorf("the parts give %v, and one sweep %v", got, want)
	}
}

// A computed column inherits the sums of its source, which do not describe it.
func TestSumsAreNotUsedForAnotherValue(t *testing.T) {
	all := inParts(&mutex.Family, 4, 10, "algorithm=token-ring load=0.1")
	doubled := sliceutil.Map(frame.Must(frame.Col[float64](all.f, "messages_per_entry")), func(x float64) float64 {
		return 2 * x
	})
	pooled := all.GroupBy("algorithm").Mean("messages_per_entry")
	want := 2 * pooled.f.Limits("messages_per_entry", 0).Estimate
	all.f = evidence.WithValues(all.f, all.column("messages_per_entry"), doubled)
	got := all.GroupBy("algorithm").Mean("messages_per_entry").f.Limits("messages_per_entry", 0).Estimate
	if math.Abs(got-want) > 1e-9*want {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestPooledRareTrialsLowerTheLimitOfAnUnseenEvent(t *testing.T) {
	testenv.Slow(t)
	const column = "work_destroyed_per_write"
	sweep := func(trials, seed int) Table {
		return sweepWith(fmt.Sprintf("postures=check margin=2500ms pause=lognormal(20ms,1) pause-p=0.29 sources=pauses "+
			"sampling=rare trials=%d seed=first:%d", trials, seed))
	}
	all := Concat("", sliceutil.Map(sliceutil.UpTo(8), func(i int) Table { return sweep(2048, 1+2048*i) })...)
	got := all.GroupBy("posture").Mean(column).f.Limits(column, 0)
	want := sweep(8*2048, 1).f.Limits(column, 0)
	if !math.IsNaN(got.Estimate) || !math.IsNaN(want.Estimate) || math.Abs(got.High-want.High) > want.High/5 {
		t.Errorf("the parts give %v, and one sweep %v, want only upper limits that are close", got, want)
	}
}

// releasedParts returns the two parts of a cluster run that a release saved.
func releasedParts(release, name string) Table {
	path := filepath.Join(releasedFolder, release, "parts", name)
	return Concat("", Read(path+"-part0.csv"), Read(path+"-part1.csv"))
}

// The notes hold bare numbers, so a change of their order would go unnoticed without these files.
func TestReleasedSumsKeepTheirMeaning(t *testing.T) {
	for _, c := range []struct {
		name, by, column string
		whole            Table
	}{
		{"rare", "posture", "work_destroyed_per_write",
			sweepWith("postures=check pause=lognormal(20ms,1) pause-p=0.29 sources=pauses sampling=rare trials=40960")},
		{"mutex", "algorithm", "handover_delay",
			inParts(&mutex.Family, 1, 100, "algorithm=coordinator n=4 load=0.5")},
	} {
		got := releasedParts("0.10.0", c.name).GroupBy(c.by).Mean(c.column).f.Limits(c.column, 0)
		want := c.whole.f.Limits(c.column, 0)
		if !(math.Abs(got.Low-want.Low)+math.Abs(got.High-want.High) < (want.High-want.Low)/100) {
			t.Errorf("%s: the parts give %v, and one sweep %v", c.name, got, want)
		}
	}
}

func TestReleasedPartsKeepTheErrorOfTheirRecording(t *testing.T) {
	const column = "work_destroyed_per_trial"
	got := releasedParts("0.11.0", "recorded").GroupBy("posture").Mean(column).f.Limits(column, 0)
	want := Read(notedTables11+"pooled.csv").f.Limits(column, 0)
	if !(math.Abs(got.Low-want.Low)+math.Abs(got.High-want.High) < (want.High-want.Low)*1e-6) {
		t.Errorf("the parts give %v, and gave %v when they were saved", got, want)
	}
}

func TestReleasedPartsStillPool(t *testing.T) {
	read := func(name string) Table { return releasedParts("0.9.0", name) }
	const column = "work_destroyed_per_write"
	pooled := read("rare").GroupBy("posture").Mean(column, "trials")
	got := pooled.f.Limits(column, 0)
	want := sweepWith("postures=check pause=lognormal(20ms,1) pause-p=0.29 sources=pauses sampling=rare "+
		"trials=40960").f.Limits(column, 0)
	if math.Abs(got.Estimate/want.Estimate-1) > 0.01 || pooled.column("trials").Text(0) != "40960" {
		t.Errorf("%s trials give %v, and one sweep %v", pooled.column("trials").Text(0), got, want)
	}
	const words = "algorithm=coordinator n=4 loss=0.01"
	hung := read("mutex").GroupBy("algorithm").Mean("hung_runs").column("hung_runs").Text(0)
	if want := inParts(&mutex.Family, 1, 100, words).column("hung_runs").Text(0); hung != want {
		t.Errorf("%s runs hang, want %s", hung, want)
	}
}

func TestAStrayPartIsNamed(t *testing.T) {
	part := func(seed int, words string) Table {
		return sweepWith(fmt.Sprintf("margin=0s,1s postures=check trials=50 seed=first:%d %s", seed, words))
	}
	const stray = "pause=exp(2s) pause-p=0.29 sources=all"
	saved := Read(filepath.Join(releasedFolder, "0.9.0", "parts", "rare-part1.csv"))
	for _, c := range []struct {
		name  string
		parts []Table
		by    string
		want  string // in the error, or "" if there is none
	}{
		{"a stray", []Table{part(1, ""), part(51, stray), part(101, "")}, "margin", "seed 51"},
		{"a stray that comes first", []Table{part(7, stray), part(57, ""), part(107, "")}, "margin", "seed 7"},
		{"a file", []Table{part(1, ""), part(51, ""), saved}, "posture", "rare-part1.csv"},
		{"equal parts", []Table{part(1, ""), part(51, "")}, "margin", ""},
		{"a grouped setting", []Table{part(1, ""), part(51, stray)}, "pause", ""},
		{"an average on the same seeds", []Table{part(1, ""), part(1, stray)}, "margin", "differ in pause"},
	} {
		groups := Concat("", c.parts...).GroupBy(c.by)
		refusesIf(t, c.name, c.want != "", c.want, func() { groups.Mean("abort_pct") })
	}
	designs := Concat("", part(1, ""), part(1, stray)).GroupBy("margin")
	accepts(t, func() { designs.Summarise(frame.Max("abort_pct")) },
		func() {
			Concat("", part(1, ""), sweepWith("margin=2s postures=check trials=50")).GroupBy().Mean("abort_pct")
		})
}

func TestReleasedSlurmPartsPool(t *testing.T) {
	read := func(task int) Table {
		return Read(fmt.Sprintf("%s/0.10.0/parts/slurm-part%d.csv", releasedFolder, task))
	}
	const rate = "work_destroyed_per_trial"
	pooled := Concat("", read(0), read(1)).GroupBy("margin", "posture").Mean(rate, "work_destroyed")
	for row := range 2 {
		total := read(0).Floats("work_destroyed")[row] + read(1).Floats("work_destroyed")[row]
		got := []float64{pooled.Floats("trials")[row], pooled.Floats("work_destroyed")[row]}
		if !slices.Equal(got, []float64{400, total}) || math.Abs(pooled.Floats(rate)[row]-total/400) > 1e-12 {
			t.Errorf("row %d: want %v events in 400 trials, got\n%v", row, total, pooled)
		}
	}
	refuses(t, "share trials", func() { Concat("", read(1), read(1)).GroupBy("margin").Mean(rate) })
}

func TestRaceNamesTheSweepOfAStoredTable(t *testing.T) {
	path := filepath.Join(t.TempDir(), "saved.csv")
	swept := sweepWith("postures=unprotected,fencing trials=20")
	swept.Save(path)
	refuses(t, `study.Sweep("postures=unprotected,fencing", "trials=20")`,
		func() { Read(path).Race("work_destroyed") },
		func() { Read(path).Where("posture", "fencing").Lanes(1) },
		func() { Concat("", swept, sweepWith("postures=check trials=20")).Race("work_destroyed") })
	refuses(t, `study.Sweep("margin=0s", "postures=check", "pause=lognormal(20ms,1)", "sources=pauses", `+
		`"sampling=rare", "trials=20480", "seed=1"), but with pause-p=0.29`,
		func() { Read(filepath.Join(releasedFolder, "0.9.0", "parts", "rare-part0.csv")).Race("work_destroyed") })
}
