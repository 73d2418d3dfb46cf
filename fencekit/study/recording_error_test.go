package study

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/notebook/sweepcache"
)

// recordedJob writes a recording of n pauses, and returns the model that draws from it.
func recordedJob(t testing.TB, n int) Model {
	t.Chdir(t.TempDir())
	t.Setenv(sweepcache.Env, "off")
	s, d := dist.NewStream(1, "pauses"), dist.Must(dist.Parse("lognormal(150ms,1.5)"))
	text := fmt.Appendf(nil, "# recorded: %ds\npause_ms\n", 5*n)
	for range n {
		text = fmt.Appendf(text, "%.3f\n", 1000*d.Draw(&s).Seconds())
	}
	if err := os.WriteFile("pauses.csv", text, 0o666); err != nil {
		t.Fatal(err)
	}
	return With(Set("lease=6s", "work=uniform(1s,3s)", "gap=250ms", "pause=file(pauses.csv)", "postures=check"))
}

func TestTheErrorOfARecordingChangesNoEstimate(t *testing.T) {
	base := recordedJob(t, 300)
	means, trials := base.Sweep("trials=500"), base.Sweep("trials=500", "rows=trials")
	var sum float64
	for _, x := range trials.Floats("unlocked_applied") {
		sum += x
	}
	if got := means.Floats("unlocked_applied_per_trial")[0]; sum == 0 || got != sum/500 {
		t.Errorf("the mean is %v, and the trials have %v in all", got, sum)
	}
}

func TestMoreTrialsDoNotNarrowTheErrorOfARecording(t *testing.T) {
	base := recordedJob(t, 50)
	for _, name := range []string{"abort_pct", "unlocked_applied", "unlocked_applied_per_year", "abort_pct_diff"} {
		width := func(words ...string) float64 {
			all := base.Sweep(append(words, "margin=0s,1s", "versus=margin:0s")...).GroupBy("margin").Mean(name)
			w := all.Floats(name + "_high")[1] - all.Floats(name + "_low")[1]
			if name == "unlocked_applied" && all.f.Has("trials") {
				w /= all.Floats("trials")[1]
			}
			return w
		}
		if whole, parts := width("trials=4000", "seed=1,2"), width("trials=1000", "seed=1..8"); !(math.Abs(
			math.Log(parts/whole)) < 0.2) {
			t.Errorf("%s: the width is %v in two parts, and %v in eight", name, whole, parts)
		}
	}
}

func TestAShortRecordingIsNoReasonForMoreTrials(t *testing.T) {
	got := recordedJob(t, 50).Sweep("precision=abort_pct:10%")
	if got.Floats("trials")[0] > 50_000 || got.column("precise").Text(0) != "false" ||
		got.notes(evidence.ShortRecording) == nil {
		t.Errorf("want few trials, a missed precision and its cause; got\n%v", got)
	}
	for _, c := range evidence.Caveats(got.f) {
		if c.Kind == evidence.Imprecise && c.Remedy != "" {
			t.Errorf("got the remedy %q", c.Remedy)
		}
	}
}

func TestAFailureInAnExtraRunFailsTheSweep(t *testing.T) {
	base := recordedJob(t, 50)
	longest := slices.Max(Read("file(pauses.csv)").Floats("pause_ms"))
	picky := Faults("picky", func(s *lease.Schedule, _ *rand.Rand) {
		for _, c := range s.Clients {
			for _, a := range c.Attempts {
				for _, p := range a.Pauses {
					if p.For > time.Duration(longest+1)*time.Millisecond {
						panic("not recorded")
					}
				}
			}
		}
	})
	refuses(t, "not recorded", func() { With(Set(base.base...), picky).Sweep("trials=20") })
}

func TestARecordingGivesTheSameIntervalsOnAnyNumberOfCores(t *testing.T) {
	e := recordedJob(t, 300).Sweep("trials=600").experiment()
	var tables []frame.Frame
	for _, e.Workers = range []int{1, 3} {
		tables = append(tables, frame.Must(fencekit.Compare(t.Context(), e)))
	}
	if !frame.Equal(tables[0], tables[1]) {
		t.Errorf("got\n%v\nand\n%v", tables[0], tables[1])
	}
}

// BenchmarkRecording sweeps a recording, and the distribution that it was drawn from.
func BenchmarkRecording(b *testing.B) {
	base := recordedJob(b, 750)
	for name, pauses := range map[string][]string{
		"recorded": nil, "drawn": {"pause=lognormal(150ms,1.5)", "pause-rate=0.2"},
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				base.Sweep(append(pauses, "margin=0s..2s/250ms", "trials=20000")...)
			}
		})
	}
}

func TestACaptionNamesAllRecordingsInOneClause(t *testing.T) {
	const recording = "file(../testdata/rare-pauses.csv)"
	table := Sweep("pause="+recording, "pause-p=0.1", "wire="+recording, "trials=20")
	caption := table.shortCaption()
	if strings.Count(caption, "sampling error") != 1 || !strings.Contains(caption, "pauses and 1,000 recorded delays") {
		t.Errorf("got %q, want one clause on both recordings", caption)
	}
	if caption := table.Parameters().shortCaption(); strings.Contains(caption, "sampling error") {
		t.Errorf("Parameters has no intervals, but the caption %q", caption)
	}
}
