package plots_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/plots"
	"fence/test/bench/lanelogs"
)

func TestTheLegendOfLanesStaysBelowOnRequest(t *testing.T) {
	lanes := frame.Must(plots.NewLanes(lanelogs.Protocol(100 * time.Millisecond)))
	lanes.Actors = []string{"P1", "P2", "P3"}
	lanes.Theme = plots.Paper()
	lanes.Theme.Width = plots.DoubleColumn
	for _, lanes.LegendBelow = range []bool{false, true} {
		texts := frame.Must(frame.Must(lanes.Pages(plots.DoubleColumn))[0].Texts())
		box := func(text string) plots.TextBox {
			return texts[slices.IndexFunc(texts, func(b plots.TextBox) bool { return b.Text == text })]
		}
		if below := box("token").Max.Y < box("time [ms]").Min.Y; below != lanes.LegendBelow {
			t.Errorf("LegendBelow is %v, and the legend is below: %v", lanes.LegendBelow, below)
		}
	}
}

func TestLanesThatWereDrawnFollowANewTheme(t *testing.T) {
	lanes := frame.Must(plots.NewLanes(frame.Must(lanelogs.Lease(time.Minute))))
	used, fresh := frame.Must(lanes.Figure()), frame.Must(lanes.Figure())
	bytesOf(t, used, "svg")
	used.Theme, fresh.Theme = plots.Dark(), plots.Dark()
	if !slices.Equal(bytesOf(t, used, "svg"), bytesOf(t, fresh, "svg")) {
		t.Error("something of the first drawing is in the second")
	}
}

func TestLanesShowClockStepsOnlyIfClientsReadThatClock(t *testing.T) {
	for _, clock := range []string{"wall", "monotonic"} {
		e := fencekit.New()
		if err := e.Set("clock", clock); err != nil {
			t.Fatal(err)
		}
		lanes := frame.Must(plots.NewLanes(frame.Must(lease.Log(e.Runner().Schedule(3), lease.Check))))
		texts := strings.Join(textsOf(t, frame.Must(lanes.Figure())), "\n")
		if got := strings.Contains(texts, "−"); got != (clock == "wall") {
			t.Errorf("%s clock: a step back is labelled: %v", clock, got)
		}
	}
}
