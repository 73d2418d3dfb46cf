package picker

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/plots"
)

// withExtraMargin returns an experiment whose clients add to the margin.
func withExtraMargin(extra time.Duration) fencekit.Experiment {
	e := fencekit.New()
	e.Parts = func() lease.Parts {
		return lease.Parts{Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
			return lease.Fates(t, p, t.Schedule.Params.Margin+extra, each)
		}}
	}
	return e
}

func TestPicturesFollowAChangedModel(t *testing.T) {
	const change = "Changed model: Parts replaces Judge"
	stock := fencekit.New()
	stock.Params.Margin = time.Second
	got, want := Lanes(withExtraMargin(time.Second), 296, lease.Check), Lanes(stock, 296, lease.Check)
	if got.Title != want.Title || got.Alt != want.Alt || !strings.Contains(got.Caption, change) {
		t.Errorf("got %q, %q, %q; want %q, %q and the change", got.Title, got.Alt, got.Caption, want.Title, want.Alt)
	}
	best, _ := Best(withExtraMargin(time.Second), fencekit.Destroyed, lease.Unprotected)
	for _, f := range []*plots.Figure{Race(withExtraMargin(time.Second)), best} {
		if !strings.Contains(f.Caption, change) {
			t.Errorf("the caption does not name the change: %s", f.Caption)
		}
	}
}

func TestMarginDrawsLanesOnlyIfTheyAgreeWithTheCurves(t *testing.T) {
	for _, extra := range []time.Duration{0, 300 * time.Millisecond} {
		e := withExtraMargin(extra)
		e.Trials = 2000
		shown := marginDrawing(e, []time.Duration{0, 250 * time.Millisecond, time.Second, 2500 * time.Millisecond})(0)
		text, _ := shown[0].(string)
		if strings.HasPrefix(text, "In the changed model") != (extra > 0) || (len(shown) == 1) != (extra == 0) {
			t.Errorf("extra margin %v: got %d values, and the text %q", extra, len(shown), text)
		}
	}
}
