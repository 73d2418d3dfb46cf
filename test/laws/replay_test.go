package laws

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/recordings"
	"fence/fencekit/renewal"
	"fence/fencekit/study"
	"fence/internal/notebook/sweepcache"
	"fence/internal/testenv"
)

// A replayModel is one way to ask what the pauses of a recording do.
type replayModel struct {
	name  string
	truth func(hosts []hostTimeline) float64
	// ask returns the answer for a recording. effort multiplies the trials or runs.
	ask func(t *testing.T, path string, seed, effort int) frame.Limits
	// isSlow is true if the model needs seconds for a precise answer. Below the long size, it gets the formats by turns.
	isSlow bool
}

const replayJob = "lease=10s work=uniform(1s,3s) gap=25ms"

func unlockedIn(table study.Table) frame.Limits {
	const column = "unlocked_applied_per_million"
	return table.Select(column).Frame().Limits(column, 0)
}

func sweepUnprotected(format string, a ...any) frame.Limits {
	words := fmt.Sprintf(replayJob+" postures=unprotected "+format, a...)
	return unlockedIn(study.Sweep(strings.Fields(words)...))
}

func sweepLocks(format string, a ...any) study.Table {
	return study.SweepFamily(&locks.Family, strings.Fields(fmt.Sprintf("algorithm=plain "+format, a...))...)
}

var replayModels = []replayModel{
	{name: "plain", truth: trueUnlocked, ask: func(_ *testing.T, path string, seed, effort int) frame.Limits {
		return sweepUnprotected("pause=file(%s) seed=%d trials=%d", path, seed, 2000*effort)
	}},
	{name: "rare", truth: trueUnlocked, ask: func(_ *testing.T, path string, seed, effort int) frame.Limits {
		return sweepUnprotected("pause=file(%s) seed=%d trials=%d sampling=rare", path, seed, 2048*effort)
	}},
	{name: "holds", isSlow: true, truth: trueUnlocked,
		ask: func(_ *testing.T, path string, seed, effort int) frame.Limits {
			const words = replayJob + " n=1 holds=500 writes=1 pause=file(%s) seed=%d runs=%d"
			return unlockedIn(sweepLocks(words, path, seed, 20*effort))
		}},
	{name: "leader", isSlow: true, truth: trueLosses,
		ask: func(_ *testing.T, path string, seed, effort int) frame.Limits {
			// With two standbys, one is nearly always outside a spell, as the oracle assumes.
			const words = "n=3 lease=10s renew=2s look=2s lead=30m write-every=0s pause=file(%s) seed=%d runs=%d"
			return sweepLocks(words, path, seed, 24*effort).Frame().Limits("lost_per_hour", 0)
		}},
	{name: "advise", truth: trueIncidents, ask: adviseOnRedlock},
}

func adviseOnRedlock(t *testing.T, path string, _, _ int) frame.Limits {
	stops, err := recordings.LoadPauses(path, recordings.Open, 0)
	if err != nil {
		t.Fatal(err)
	}
	presets := renewal.Presets()
	redlock := presets[slices.IndexFunc(presets, func(p renewal.Preset) bool { return p.Name == "redlock" })].Lease
	redlock.Lasts = trueLease * time.Second
	redlock.Section = trueSection * time.Second
	advice, err := renewal.Advise(renewal.Question{Lease: redlock, Stops: []recordings.Stops{stops},
		WriteEvery: time.Second, WriteTakes: 5 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	lost := advice.Options[0].Lost
	return frame.Limits{Estimate: lost.Estimate, Low: lost.Low, High: lost.High}
}

// formatsOf returns the formats that can hold a timeline. Go does not log the stalls of threads.
func formatsOf(hosts []hostTimeline) []pauseFormat {
	if hasThreads(hosts) {
		return pauseFormats[:2]
	}
	return pauseFormats
}

func saveTimeline(t *testing.T, f pauseFormat, hosts []hostTimeline) string {
	path := filepath.Join(t.TempDir(), "pauses."+f.name)
	if err := os.WriteFile(path, f.write(hosts), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}

// checkAgreement fails unless an estimate is within 15 % of the truth. The trials of the tests give each estimate a
// standard error of at most 4 %. Their intervals are no use here, since those include the error of the recording.
func checkAgreement(t *testing.T, got frame.Limits, truth float64) {
	t.Helper()
	estimate := got.Estimate
	if math.IsNaN(estimate) && got.Low == 0 { // rare sampling had no hit
		estimate = 0
	}
	t.Logf("got %.4g, and the replay gives %.4g", estimate, truth)
	if !(math.Abs(estimate-truth) <= 0.15*truth) {
		t.Error("they differ")
	}
}

func TestEveryModelReplaysEveryFormat(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	for i, process := range pauseProcesses {
		hosts := process.generate(1, 1)
		for _, model := range replayModels {
			truth := model.truth(hosts)
			effort := 20
			if truth == 0 { // a small sweep shows a wrong count too
				effort = 1
			}
			formats := formatsOf(hosts)
			if model.isSlow && !testenv.Long() {
				formats = formats[i%len(formats):][:1]
			}
			for _, format := range formats {
				t.Run(process.name+"/"+model.name+"/"+format.name, func(t *testing.T) {
					checkAgreement(t, model.ask(t, saveTimeline(t, format, hosts), 1, effort), truth)
				})
			}
		}
	}
}

// poisson draws a count with a small mean.
func poisson(r *rand.Rand, mean float64) (count int) {
	for at := r.ExpFloat64(); at < mean; at += r.ExpFloat64() {
		count++
	}
	return count
}

func TestIndependentDrawsKeepAStormWhole(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	oneIn := func(n int) func(*rand.Rand, float64) int {
		return func(r *rand.Rand, _ float64) int { return max(0, 1-r.IntN(n)) }
	}
	for _, process := range pauseProcesses {
		if process.name != "full-heaps" && process.name != "tiny" {
			continue
		}
		hosts := process.generate(1, 1)
		for _, c := range []struct {
			name, words string
			count       func(r *rand.Rand, hold float64) int
		}{
			{"rate", "pause=file(%s) pause-rate=0.1", func(r *rand.Rand, hold float64) int { return poisson(r, 0.1*hold) }},
			{"probability", "pause=file(%s) pause-p=0.25", oneIn(4)},
			{"mix", "pause=mix(0.5:file(%s),0.5:0s) pause-p=0.5", oneIn(4)},
		} {
			truth := trueIndependent(hosts[0], c.count)
			for _, format := range pauseFormats {
				t.Run(process.name+"/"+c.name+"/"+format.name, func(t *testing.T) {
					path := saveTimeline(t, format, hosts)
					checkAgreement(t, sweepUnprotected(c.words+" trials=10000", path), truth)
					checkAgreement(t, sweepUnprotected(c.words+" trials=10000 sampling=rare", path), truth)
				})
			}
		}
	}
}

func TestIntervalsCoverFreshTimelines(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	fresh := 21 // of each process, in the formats by turns
	if testenv.Long() {
		fresh = 102
	}
	for _, model := range replayModels {
		if model.name == "holds" && !testenv.Long() { // it takes minutes
			continue
		}
		t.Run(model.name, func(t *testing.T) {
			held, all := 0, 0
			for _, process := range pauseProcesses[:5] { // the others add only a way to be logged
				truth := model.truth(process.generate(0, 100))
				before := held
				for i := range fresh {
					hosts := process.generate(uint64(2+i), 1)
					got := model.ask(t, saveTimeline(t, pauseFormats[i%len(pauseFormats)], hosts), 1+i, 1)
					all++
					if got.Low <= truth && truth <= got.High {
						held++
					}
				}
				t.Logf("%s: %d of %d intervals hold %.4g", process.name, held-before, fresh, truth)
			}
			if 10*held < 9*all {
				t.Errorf("only %d of %d intervals hold the truth", held, all)
			}
		})
	}
}
