package laws

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/gonum/stat"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/study"
	"fence/internal/notebook/sweepcache"
	"fence/internal/testenv"
)

// A pause comes every 5 s on average, in the truth and in its recordings.
const pausesPerSecond = 0.2

var (
	truePauses = []string{"lognormal(150ms,1.5)", "pareto(100ms,1.3)",
		"mix(0.998:lognormal(50ms,0.8),0.002:uniform(3s,20s))"}
	recordingSizes = []int{50, 750, 10_000}
)

// A recordedSweep is one kind of sweep over a recording. Its second row differs from the first, which is the baseline.
type recordedSweep struct {
	rates, differences []string
	// run returns the table for some pauses. times multiplies its trials.
	run func(pauses []string, seed, times int, columns []string) study.Table
}

const leaseJob = "lease=6s work=uniform(1s,3s) think=uniform(500ms,4s) gap=250ms wire=lognormal(20ms,1) " +
	"postures=check margin=0s,1s versus=margin:0s"

var leaseRates = []string{"abort_pct", "unlocked_applied_per_million", "work_destroyed_per_hour"}

var leaseDifferences = []string{"unlocked_applied_diff", "abort_pct_diff"}

func sweepLease(pauses []string, format string, a ...any) study.Table {
	return study.Sweep(slices.Concat(strings.Fields(leaseJob+" "+fmt.Sprintf(format, a...)), pauses)...)
}

var recordedSweeps = map[string]recordedSweep{
	"plain": {leaseRates, leaseDifferences, func(pauses []string, seed, times int, columns []string) study.Table {
		return sweepLease(pauses, "trials=%d seed=%d", 2000*times, seed).Select(columns...)
	}},
	"rare": {leaseRates, leaseDifferences, func(pauses []string, seed, times int, columns []string) study.Table {
		return sweepLease(pauses, "sampling=rare trials=%d seed=%d", 2048*times, seed).Select(columns...)
	}},
	"pooled": {leaseRates, leaseDifferences, func(pauses []string, seed, times int, columns []string) study.Table {
		parts := sweepLease(pauses, "trials=%d seed=%d..%d", 500*times, 4*seed, 4*seed+3)
		return parts.GroupBy("margin").Mean(columns...)
	}},
	"locks": {[]string{"lost_per_hour", "stale_per_hour", "overlap_s_per_hour"},
		[]string{"lost_per_hour_diff", "overlap_s_per_hour_diff"},
		func(pauses []string, seed, times int, columns []string) study.Table {
			words := fmt.Sprintf("algorithm=plain n=2 lease=3s,4s renew=1s lead=10m write-every=2s versus=lease:3s "+
				"pause-every=exp(5s) runs=%d seed=%d", 16*times, seed)
			return study.SweepFamily(&locks.Family, append(strings.Fields(words), pauses[0])...).Select(columns...)
		}},
}

// record writes a recording of the time in which size pauses are expected, and returns the argument that reads it.
func record(t *testing.T, draw func(*dist.Stream) time.Duration, size int, s dist.Stream) string {
	text := fmt.Appendf(nil, "# recorded: %gs\npause_ms\n", float64(size)/pausesPerSecond)
	for at := s.Exponential(); at < float64(size); at += s.Exponential() {
		text = fmt.Appendf(text, "%.3f\n", 1000*draw(&s).Seconds())
	}
	return recordingOf(t, text)
}

// recordingOf writes a file, and returns the argument that reads it.
func recordingOf(t *testing.T, text []byte) string {
	path := t.TempDir() + "/pauses.csv"
	if err := os.WriteFile(path, text, 0o666); err != nil {
		t.Fatal(err)
	}
	return "pause=file(" + path + ")"
}

// truth returns the values of a long sweep of the distribution itself.
func (k recordedSweep) truth(pauses string) map[string]float64 {
	columns := slices.Concat(k.rates, k.differences)
	f := k.run([]string{"pause=" + pauses, fmt.Sprint("pause-rate=", pausesPerSecond)}, 10_000, 100, columns).Frame()
	values := map[string]float64{}
	for _, name := range columns {
		values[name] = f.Limits(name, 1).Estimate
	}
	return values
}

// sweep returns the table of the i-th recording.
func (k recordedSweep) sweep(i int, recording string) frame.Frame {
	return k.run([]string{recording}, 1+i, 1, slices.Concat(k.rates, k.differences)).Frame()
}

// wideByDesign is the rate whose upper limit allows for three unseen overlaps. In short runs they make up most of its
// interval however long the recording is, so its width says nothing about the error of a recording.
const wideByDesign = "overlap_s_per_hour"

// A recordedScore counts the intervals that hold the truth.
type recordedScore struct {
	held, all [2]float64 // of rates and of differences
	widths    []float64  // of rates, as multiples of the ideal
}

// add counts the tables of some fresh recordings.
func (s *recordedScore) add(k recordedSweep, truth map[string]float64, tables []frame.Frame) {
	for c, name := range slices.Concat(k.rates, k.differences) {
		kind := min(c/len(k.rates), 1)
		var estimates, widths []float64
		for _, f := range tables {
			v := f.Limits(name, 1)
			if math.IsNaN(v.High) && v.Estimate == 0 { // locks gives no limits to writes and times that no run had
				v.Low, v.High = math.Inf(-1), math.Inf(1)
			}
			s.all[kind]++
			if v.Low <= truth[name] && truth[name] <= v.High {
				s.held[kind]++
			}
			if math.IsNaN(v.Estimate) { // rare sampling had hardly a hit
				v.Estimate = 0
			}
			estimates = append(estimates, v.Estimate)
			widths = append(widths, v.High-v.Low)
		}
		if kind == 0 && name != wideByDesign {
			// The ideal interval has 1.96 standard deviations of the estimates on each side.
			s.widths = append(s.widths, median(widths)/(2*1.96*stat.StdDev(estimates, nil)))
		}
	}
}

func (s *recordedScore) percent(kind int) float64 { return 100 * s.held[kind] / s.all[kind] }

func median(values []float64) float64 {
	return slices.Sorted(slices.Values(values))[len(values)/2]
}

func TestIntervalsCoverWhatWasRecorded(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	const recordings = 40 // of each distribution and size
	kinds := []string{"plain", "pooled"}
	if testenv.Long() { // these take four minutes more
		kinds = append(kinds, "rare", "locks")
	}
	for _, name := range kinds {
		k := recordedSweeps[name]
		t.Run(name, func(t *testing.T) {
			scores := make([]recordedScore, len(recordingSizes))
			for _, pauses := range truePauses {
				d, truth := dist.Must(dist.Parse(pauses)), k.truth(pauses)
				for i, size := range recordingSizes {
					var tables []frame.Frame
					for seed := range recordings {
						stream := dist.NewStream(uint64(seed), fmt.Sprint(name, pauses, size))
						tables = append(tables, k.sweep(seed, record(t, d.Draw, size, stream)))
					}
					scores[i].add(k, truth, tables)
				}
			}
			for i, s := range scores {
				report := t.Logf
				if min(s.percent(0), s.percent(1)) < 90 || recordingSizes[i] >= 750 && !(median(s.widths) <= 1.3) {
					report = t.Errorf
				}
				report("%d pauses: %.1f %% of rates and %.1f %% of differences covered, at %.2f times the ideal width",
					recordingSizes[i], s.percent(0), s.percent(1), median(s.widths))
			}
		})
	}
}

// Long pauses come in runs of five on average, so a recording has far fewer independent ones than it seems to. Its
// order shows that even without times. A recording with hardly any long pauses cannot show it, so these are large.
func TestIntervalsCoverBursts(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	short, long := dist.Must(dist.Parse("lognormal(50ms,0.8)")), dist.Must(dist.Parse("uniform(3s,20s)"))
	k := recordedSweeps["plain"]
	truth := k.truth(fmt.Sprintf("mix(0.98:%v,0.02:%v)", short, long))
	const size = 10_000
	var all []frame.Frame
	for seed := range 200 {
		stream := dist.NewStream(uint64(seed), fmt.Sprint("bursts", size))
		inBurst := stream.Float64() < 0.02
		draw := func(s *dist.Stream) time.Duration {
			if !inBurst {
				inBurst = s.Float64() < 0.2*0.02/0.98
				return short.Draw(s)
			}
			inBurst = s.Float64() < 0.8
			return long.Draw(s)
		}
		all = append(all, k.sweep(seed, record(t, draw, size, stream)))
	}
	var score recordedScore
	score.add(k, truth, all)
	t.Logf("%.1f %% of rates and %.1f %% of differences covered", score.percent(0), score.percent(1))
	if !(min(score.percent(0), score.percent(1)) >= 90) {
		t.Error("too few intervals cover")
	}
}

// Two recordings of one process differ by chance alone, in their rate as well as in their lengths.
func TestIntervalsCoverTheDifferenceOfTwoRecordings(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	const pairs, size = 100, 200
	equal, spread := dist.Must(dist.Parse("uniform(4s,5s)")), dist.Must(dist.Parse("lognormal(1s,1)"))
	for name, draw := range map[string]func(dist.Stream) string{
		"equal lengths": func(s dist.Stream) string {
			return record(t, equal.Draw, size, s)
		},
		"sorted lengths": func(s dist.Stream) string {
			var lengths []float64
			for range size {
				lengths = append(lengths, spread.Draw(&s).Seconds())
			}
			text := fmt.Appendf(nil, "# recorded: 1000s\npause_s\n")
			for _, x := range slices.Sorted(slices.Values(lengths)) {
				text = fmt.Appendf(text, "%.6f\n", x)
			}
			return recordingOf(t, text)
		},
	} {
		held := 0
		for seed := range uint64(pairs) {
			a, b := draw(dist.NewStream(seed, "first")), draw(dist.NewStream(seed, "second"))
			f := study.Sweep("lease=6s", "postures=check", "trials=2000", a+","+strings.TrimPrefix(b, "pause="),
				"versus="+strings.Replace(a, "=", ":", 1)).Select("abort_pct_diff").Frame()
			if v := f.Limits("abort_pct_diff", 1); v.Low <= 0 && 0 <= v.High {
				held++
			}
		}
		t.Logf("%s: %d of %d intervals hold 0", name, held, pairs)
		if held < pairs*9/10 {
			t.Error("too few intervals cover")
		}
	}
}
