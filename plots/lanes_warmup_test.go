package plots_test

import (
	"regexp"
	"strconv"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/plots"
)

func TestPicturesOfATrialOpenAfterItsWarmUp(t *testing.T) {
	e := fencekit.New()
	e.Params.ReadModifyWrite = true
	warmUp := e.WarmUp().Seconds()
	firstTime := func(pattern, text string) float64 {
		match := regexp.MustCompile(pattern + ` ([\d.]+) s`).FindStringSubmatch(text)
		if match == nil {
			t.Fatalf("found no time in %q", text)
		}
		return frame.Must(strconv.ParseFloat(match[1], 64))
	}
	for seed := range uint64(20) {
		log := frame.Must(e.Log(seed, lease.Unprotected))
		lanes := frame.Must(plots.NewLanes(log))
		f := frame.Must(lanes.Figure())
		if got := firstTime("from", f.Alt); got != warmUp {
			t.Errorf("seed %d: the lanes begin at %v s, want %v s", seed, got, warmUp)
		}
		at := firstTime("At", f.Caption)
		for _, w := range e.Runner().Timeline(seed).Writes {
			if offset := w.Arrive.Seconds() - at; -0.001 < offset && offset < 0.001 && w.Check.Seconds() < warmUp {
				t.Errorf("seed %d: the caption describes a write of the warm-up: %s", seed, f.Caption)
			}
		}
		lanes.From = -1
		if got := firstTime("from", frame.Must(lanes.Figure()).Alt); got >= warmUp {
			t.Errorf("seed %d: the whole run begins at %v s", seed, got)
		}
		if got := firstTime("From", frame.Must(plots.Race{}.Figure(log)).Alt); got < warmUp {
			t.Errorf("seed %d: the race begins at %v s", seed, got)
		}
	}
}
