package renewal

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// The recording with long pauses is drawn, so that its true rate is known.
func TestDrawnRecordingIsCurrent(t *testing.T) {
	var b strings.Builder
	b.WriteString("# Long pauses of a leader in 90 days: drawn, not recorded. One every three hours on average, lognormal(1500ms,1).\n" +
		"# recorded: 2160h\npause_ms\n")
	s, gap, length := dist.NewStream(2, "drawn pauses"), dist.Must(dist.Exponential(3*time.Hour)), dist.Must(dist.LogNormal(1500*time.Millisecond, 1))
	for at := gap.Draw(&s); at < 2160*time.Hour; at += gap.Draw(&s) {
		fmt.Fprintf(&b, "%d\n", length.Draw(&s).Milliseconds())
	}
	golden.Check(t, "../../data/drawn-pauses.csv", b.String())
	b.Reset()
	b.WriteString("# Stalls of a lock service in 90 days: drawn, not recorded. One every three days on average, lognormal(4s,0.7).\n" +
		"# recorded: 2160h\nstart_s,stall_s\n")
	s, gap, length = dist.NewStream(2, "drawn outages"), every("exp(72h)"), every("lognormal(4s,0.7)")
	for at := gap.Draw(&s); at < 2160*time.Hour; at += gap.Draw(&s) {
		fmt.Fprintf(&b, "%.1f,%.1f\n", at.Seconds(), length.Draw(&s).Seconds())
	}
	golden.Check(t, "../../data/drawn-outages.csv", b.String())
}

func TestDrawnCollections(t *testing.T) {
	gap, length := dist.Must(dist.Parse("exp(10s)")), dist.Must(dist.Parse("lognormal(150ms,1.4)"))
	s := dist.NewStream(1, "drawn-gc")
	var b strings.Builder
	for i, at := 0, gap.Draw(&s); at < 4*time.Hour; i, at = i+1, at+gap.Draw(&s) {
		pause, kind := length.Draw(&s), "Young"
		if at += pause; pause > time.Second {
			kind = "Full"
		}
		fmt.Fprintf(&b, "[%.3fs][info][gc] GC(%d) Pause %s %.3fms\n", at.Seconds(), i, kind, 1000*pause.Seconds())
	}
	golden.Check(t, "../../data/drawn-gc.log", b.String())
}

func recording(t *testing.T, name string) dist.Recording {
	f, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	r, err := dist.ReadRecording(f, name, "")
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func ask(l Lease, recordings ...dist.Recording) Question {
	return Question{Lease: l, Recordings: recordings, WriteEvery: time.Second, WriteTakes: 40 * time.Millisecond, Margin: 5 * time.Second}
}

// Each replica leads for a third of the time, however long its recording is.
func TestReplicasCountAlike(t *testing.T) {
	testenv.Slow(t)
	const day = 24 * time.Hour
	quiet := dist.Recording{Recorded: 90 * day}
	bad := dist.Recording{Recorded: 10*day - 300*time.Second, Durations: slices.Repeat([]time.Duration{30 * time.Second}, 10)}
	a, err := Advise(ask(Presets()[0].Lease, bad, quiet, quiet))
	if err != nil || math.Abs(a.Options[0].Stale.Estimate-365./3) > 0.01 {
		t.Errorf("got %v, %v, want a third of 365 times a year", a.Options[0].Stale, err)
	}
	bad.Durations = nil
	a, err = Advise(ask(Presets()[0].Lease, bad, quiet, quiet)) // three a year are ruled out of the shortest, which is a third of all
	if err != nil || math.Abs(a.Options[0].Stale.High-365./10) > 0.2 || !strings.Contains(a.Sentence(),
		"as every 10 days") {
		t.Errorf("got %v, %v\n%s", a.Options[0].Stale, err, a.Sentence())
	}
}
