package study

import (
	"encoding/csv"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/nb"
	"fence/fencekit/sweepspec"
	"fence/internal/notebook/sweepcache"
	"fence/internal/testenv"
)

// testdata/steady.csv holds the rates of an independent simulator, which was written in C from the manual alone. It
// makes one very long run for each setting, drops a warm-up, and takes its standard errors from 40 batches.

// A steadySetting holds the arguments of a sweep, and the rates that it should find.
type steadySetting struct {
	words  []string
	trials int
	rates  []steadyRate
}

type steadyRate struct {
	posture, column string
	value, err      float64 // err is the standard error
}

func steadySettings(t testing.TB) (all []steadySetting) {
	file, err := os.Open("testdata/steady.csv")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	previous := ""
	for _, record := range nb.Must(csv.NewReader(file).ReadAll())[1:] {
		if record[0] != previous {
			previous = record[0]
			words, trials, _ := strings.Cut(record[0], "trials=")
			all = append(all, steadySetting{words: withOracleDefaults(words), trials: nb.Must(strconv.Atoi(trials))})
		}
		last := &all[len(all)-1]
		value, err := nb.Must(strconv.ParseFloat(record[3], 64)), nb.Must(strconv.ParseFloat(record[4], 64))
		last.rates = append(last.rates, steadyRate{record[1], record[2], value, err})
	}
	return all
}

// withOracleDefaults returns the arguments of a setting, and those that the independent simulator assumed.
func withOracleDefaults(setting string) []string {
	words := strings.Fields(setting)
	gives := func(names ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return slices.Contains(names, nameIn(word)) })
	}
	assume := func(word string) {
		if notReplaced([]string{word}, words) != nil {
			words = append(words, word)
		}
	}
	assume("work=" + lease.WorkShare)
	assume("sources=all")
	if gives("pause", "pause-p", "pause-rate") {
		assume("pause=uniform(1s,17s)")
		assume("pause-p=0.29")
	}
	if gives("step", "step-every") {
		assume("step=uniform(150ms,2.5s)")
		assume("step-every=exp(18s)")
	}
	return words
}

// misses runs a share of the setting's trials, and returns the number of rates outside their interval plus 2 %.
// The reference has an interval too.
func (s steadySetting) misses(t *testing.T, share float64, more ...string) (n int) {
	trials := "trials=" + strconv.Itoa(int(share*float64(s.trials)))
	table := Sweep(slices.Concat(s.words, more, []string{trials})...)
	if caveats := table.caveats("work_destroyed"); more == nil && caveats != nil {
		t.Errorf("%v: got the caveats %v", s.words, caveats)
	}
	for _, want := range s.rates {
		row := table.Where("posture", want.posture).Select(want.column)
		low, high := floats(row, want.column+"_low")[0], floats(row, want.column+"_high")[0]
		if slack := 0.02*want.value + 2*want.err; !(low-slack <= want.value && want.value <= high+slack) {
			t.Logf("%v %v: %s with %s is %.4g to %.4g, want %.4g", s.words, more, want.column, want.posture, low, high,
				want.value)
			n++
		}
	}
	return n
}

func TestRatesAgreeWithAnIndependentLongRun(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, t.TempDir())
	// With few trials, the 2 % hardly widen an interval, so it may miss as often as its confidence level allows.
	share, allowed := 0.05, 0.05
	if testenv.Long() {
		share, allowed = 1, 0.01
	}
	rates, warm, cold := 0, 0, 0
	for _, s := range steadySettings(t) {
		rates += len(s.rates)
		warm += s.misses(t, share)
		cold += s.misses(t, share, "warm-up=0s")
	}
	t.Logf("of %d rates, %d are missed, and %d with warm-up=0s", rates, warm, cold)
	if most := int(allowed * float64(rates)); warm > most || cold <= most {
		t.Errorf("want at most %d misses, and more with warm-up=0s", most)
	}
}

// BenchmarkWarmUp reports how much more a counted hold costs with the automatic warm-up than without, over the
// settings that get one. It alternates the two and takes the fastest run of each, to keep out the machine's load.
func BenchmarkWarmUp(b *testing.B) {
	perHold := func(e fencekit.Experiment) float64 {
		start := time.Now()
		holds := nb.Must(frame.Col[int64](nb.Must(fencekit.Compare(b.Context(), e)), "attempts"))[0]
		return time.Since(start).Seconds() / float64(holds)
	}
	var ratios []float64
	for b.Loop() {
		ratios = nil
		for _, s := range steadySettings(b) {
			warm := nb.Must(sweepspec.ReadGrid(s.words, nil)).Experiment
			if warm.WarmUp() == 0 {
				continue
			}
			warm.Trials, warm.Workers, warm.OnHorizon = 4000, 1, func(fencekit.HorizonCheck) {}
			cold := warm
			cold.Params.WarmUp = 0
			with, without := math.Inf(1), math.Inf(1)
			for range 5 {
				with, without = min(with, perHold(warm)), min(without, perHold(cold))
			}
			ratios = append(ratios, with/without)
		}
	}
	slices.Sort(ratios)
	b.ReportMetric(ratios[len(ratios)/2], "median-ratio")
	b.ReportMetric(slices.Max(ratios), "worst-ratio")
}
