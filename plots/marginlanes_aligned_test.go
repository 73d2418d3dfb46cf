package plots_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/plot/vg"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/plots"
)

func init() {
	gallery = append(gallery, drawn{"margin-lanes-aligned", alignedLanes}, drawn{"fault-sketches", faultSketches},
		drawn{"race-numbered", numberedRace})
}

func numberedRace() (*plots.Figure, error) { return plots.Race{Numbered: true}.Figure(raceOf543()...) }

func alignedLanes() (*plots.Figure, error) {
	e := fencekit.New()
	margins := []time.Duration{0, time.Second, 2 * time.Second}
	lanes := plots.MarginLanes{Margin: time.Second, From: 18 * time.Second, To: 23 * time.Second, Aligned: true}
	lanes.Sweep = frame.Must(fencekit.CompareMargins(context.Background(), e, margins))
	return lanes.Figure(frame.Must(e.Log(18939, lease.Check)))
}

func raceOf543() []*trace.Log {
	e := fencekit.New()
	return []*trace.Log{frame.Must(e.Log(543, lease.Unprotected)), frame.Must(e.Log(543, lease.Fencing))}
}

// Aligned lanes of any run are legible, and their verdicts are those that the figure's description counts.
func TestAlignedLanesOfAnyRun(t *testing.T) {
	e := fencekit.New()
	for seed := range uint64(fewer(100, 10)) {
		margin := time.Duration(seed%11) * 250 * time.Millisecond
		figure, err := plots.MarginLanes{Margin: margin, To: 25 * time.Second, Aligned: true}.
			Figure(frame.Must(e.Log(seed, lease.Check)))
		if err != nil {
			mustFail(t, err, "need 1 to 8")
			continue
		}
		for _, width := range []vg.Length{plots.SingleColumn, plots.DoubleColumn} {
			figure.Width = width
			for _, finding := range overlaps(t, figure) {
				t.Errorf("seed %d, width %v: %s", seed, width, finding)
			}
		}
		want := strings.Count(figure.Alt, "“good write aborted”")
		if got := timesWritten(t, figure, "good write aborted"); got != want {
			t.Errorf("seed %d: %d lanes lose a good write, want %d", seed, got, want)
		}
	}
}

func TestRaceSteps(t *testing.T) {
	want := []string{
		"Client 3 has the lock for 3 s: a lease. It is paused, and the lease runs out.",
		"Client 1 gets the lock, with a higher number: its token. It writes.",
		"The write of client 3 arrives 3.8 s after its lease ended. The work of client 1 is gone.",
		"With fencing, the store compares the tokens and says no.",
	}
	if got := (plots.Race{}).Steps(raceOf543()...); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := (plots.Race{To: 1}).Steps(raceOf543()...); got != nil {
		t.Errorf("a window without a race: got %q", got)
	}
	figure := frame.Must(plots.Race{Numbered: true}.Figure(raceOf543()...))
	for _, number := range []string{"1", "2", "3", "4"} {
		if n := timesWritten(t, figure, number); n != 1 {
			t.Errorf("step %s is marked %d times", number, n)
		}
	}
}
