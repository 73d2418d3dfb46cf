package study

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/locks"
	"fence/fencekit/recordings"
	"fence/fencekit/trace"
)

func TestLanesOfAFamilyKeepTheRecordingOfTheSweep(t *testing.T) {
	path := writeFile(t, "gc.csv", "# recorded: 4s\npause_s\n20\n21\n")
	table := SweepFamily(&locks.Family, "algorithm=plain", "pause=file("+path+")", "runs=1")
	if err := os.WriteFile(path, []byte("# recorded: 24h\npause_ms\n1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	log, _ := table.familyLog(1)
	isLong := func(e trace.Event) bool {
		length, _ := e.Duration("for")
		return e.Kind == trace.KindPause && length >= 20*time.Second
	}
	if !slices.ContainsFunc(log.Events, isLong) {
		t.Error("the run lacks the pauses that the sweep counted")
	}

	var stored Table
	if err := stored.GobDecode(must(table.GobEncode())); err != nil {
		t.Fatal(err)
	}
	refuses(t, "swept again", func() { stored.Lanes(1) })
}

func TestTheSweepsOfAFamilyShareAPipedRecording(t *testing.T) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	name := fmt.Sprint("/dev/fd/", r.Fd())
	if _, err := os.Stat(name); err != nil {
		t.Skip("this system has no names for pipes")
	}
	fmt.Fprint(w, "# recorded: 1m\npause_s\n20\n21\n")
	w.Close()
	table := With(Set("pause=file("+name+")")).SweepFamily(&locks.Family, "algorithm=plain", "seed=1,2", "runs=2")
	if table.Len() != 2 {
		t.Errorf("got %d rows, want one for each seed", table.Len())
	}
}

// BenchmarkLocksWithAMillionPauses reports the time of a small sweep as a multiple of the time of reading its file.
func BenchmarkLocksWithAMillionPauses(b *testing.B) {
	b.Setenv("FENCE_CACHE", "off")
	var text strings.Builder
	text.WriteString("# recorded: 10000000s\npause_ms\n")
	random := rand.New(rand.NewPCG(1, 1))
	for range 1_000_000 {
		fmt.Fprintf(&text, "%.3f\n", 400*random.ExpFloat64())
	}
	path := filepath.Join(b.TempDir(), "gc.csv")
	if err := os.WriteFile(path, []byte(text.String()), 0o600); err != nil {
		b.Fatal(err)
	}
	for _, every := range []string{"exp(30s)", "recorded"} {
		b.Run(every, func(b *testing.B) {
			var reading, sweeping time.Duration
			for b.Loop() {
				start := time.Now()
				must(recordings.Load(path, recordings.Open, 0))
				reading += time.Since(start)
				start = time.Now()
				SweepFamily(&locks.Family, "algorithm=etcd", "lead=11m", "runs=10", "pause-every="+every,
					"pause=file("+path+")")
				sweeping += time.Since(start)
			}
			b.ReportMetric(sweeping.Seconds()/reading.Seconds(), "readings")
		})
	}
}
