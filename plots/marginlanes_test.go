package plots_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/plot/vg"

	"fence/fencekit"
	"fence/fencekit/audit"
	"fence/fencekit/lease"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

// The chart replays a log; the engine judges the timeline. Both must count the same, and each write that is counted must
// have its words in the picture.
func TestMarginLanesCountWhatTheEngineDoes(t *testing.T) {
	e, seen := fencekit.New(), [3]int{}
	e.Params.Horizon, e.Params.Gap = 25*time.Second, 600*time.Millisecond // more pauses come after a check
	e.Params.End = lease.EndCut                                           // as lease.Draw does below
	for seed := range uint64(fewer(150, 40)) {
		log, err := e.Log(seed+1, lease.Check)
		if err != nil {
			t.Fatal(err)
		}
		run := lease.Serve(lease.Draw(&e.Params, seed+1), true)
		if n := sliceutil.Count(run.Writes, func(w lease.Write) bool { return w.Believed > 0 }); n < 1 || n > 8 {
			continue
		}
		for _, margin := range []time.Duration{0, 700 * time.Millisecond, 1900 * time.Millisecond} {
			want := engineCounts(run, margin)
			figure, err := plots.MarginLanes{Margin: margin}.Figure(log)
			if err != nil {
				t.Fatal(err)
			}
			text := fmt.Sprintf("margin %v, newer work is %s", margin, outcomeWords(want[0], want[1], want[2]))
			if !strings.Contains(figure.Alt, text) {
				t.Errorf("seed %d: got %q, want %q in it", seed+1, figure.Alt, text)
			}
			figure.Width = plots.DoubleColumn
			boxes, _ := figure.Texts()
			for i, words := range []string{"write destroys newer work", "unlocked write aborted",
				"good write aborted"} {
				got := sliceutil.Count(boxes[1:], func(b plots.TextBox) bool { return strings.HasSuffix(b.Text, words) })
				if seen[i] += got; got != want[i] {
					t.Errorf("seed %d, margin %v: %q is drawn %d times, want %d", seed+1, margin, words, got, want[i])
				}
			}
			for _, finding := range overlaps(t, figure) {
				t.Errorf("seed %d, margin %v: %s", seed+1, margin, finding)
			}
		}
	}
	if slices.Contains(seen[:], 0) {
		t.Errorf("destroying, late and good writes: %v: want some of each", seen)
	}
}

// engineCounts returns the writes that destroy newer work, and the late and the good ones that only the margin holds back.
func engineCounts(run *lease.Timeline, margin time.Duration) (counts [3]int) {
	var stored lease.Write
	lease.Fates(run, lease.Check, margin, func(w *lease.Write, fate lease.Fate, _ *lease.Resource) {
		switch {
		case fate == lease.IsApplied:
			if stored.Token > w.Token && stored.Client != w.Client {
				counts[0]++
			}
			stored = *w
		case w.Believed <= 0:
		case w.Live:
			counts[2]++
		default:
			counts[1]++
		}
	})
	return counts
}

func TestMarginLanesAxesStandStill(t *testing.T) {
	onAxis := regexp.MustCompile(`^([\d.]+( s| ms)?|(0|50|100) %|Client \d|Store|check)$`)
	var first []plots.TextBox
	for _, margin := range fencekit.DefaultMargins() {
		figure, err := underMargin(margin)
		if err != nil {
			t.Fatal(err)
		}
		if want := `"margin":"` + margin.String() + `"`; !strings.Contains(figure.Origin.Params, want) {
			t.Errorf("the parameters lack %s: %s", want, figure.Origin.Params)
		}
		figure.Theme, figure.Width = plots.Screen(), 900*vg.Inch/96
		if _, height, _ := figure.Size(); height > 480*vg.Inch/96 {
			t.Errorf("margin %v: is %.0f pixels high, want 480 at most", margin, height.Dots(96))
		}
		for _, finding := range overlaps(t, figure) {
			t.Errorf("margin %v: %s", margin, finding)
		}
		boxes, _ := figure.Texts()
		boxes = sliceutil.Where(boxes, func(b plots.TextBox) bool { // a curve's heading is larger, and has a count
			return onAxis.MatchString(b.Text) && b.Size().Y < 0.8*figure.Theme.LabelSize
		})
		if first == nil {
			first = boxes
		}
		if len(boxes) < 20 || !slices.Equal(boxes, first) {
			t.Errorf("margin %v: the axes have\n%v\nwant\n%v", margin, boxes, first)
		}
	}
}

func TestMarginLanesRefuse(t *testing.T) {
	e := fencekit.New()
	log, _ := e.Log(1, lease.Check)
	sweep, _ := fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins())
	e.Postures = []lease.Posture{lease.Check, lease.CheckFencing}
	twice, _ := fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins())
	const some = 20 * time.Second
	for want, chart := range map[string]plots.MarginLanes{
		"margin = -1s: must be 0 or more":    {Margin: -time.Second, To: some},
		"the window has 0 writes":            {To: 1},
		"need 1 to 8":                        {},
		"the sweep must include this margin": {Margin: 1, To: some, Sweep: sweep},
		"2 postures with a check":            {To: some, Sweep: twice},
	} {
		if _, err := chart.Figure(log); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	if _, err := (plots.MarginLanes{}).Figure(&trace.Log{}); err == nil {
		t.Error("an empty log is drawn")
	}
}

// On the log of an application the chart agrees with the audit's guard.
func TestMarginLanesOfAnIncident(t *testing.T) {
	log, err := logfile.Options{Map: []string{"time=ts", "actor=worker", "event=action", "token=fence"},
		Words: []string{"acquired=grant", "saved=applied"}}.Read("../data/incident-checks.csv")
	if err != nil {
		t.Fatal(err)
	}
	for margin := time.Duration(0); margin <= 30*time.Second; margin += 500 * time.Millisecond {
		story, errAudit := audit.Tell(log, margin)
		figure, err := plots.MarginLanes{Margin: margin}.Figure(log)
		if err := errors.Join(err, errAudit); err != nil {
			t.Fatal(err)
		}
		g := story.Guards[1]
		want := outcomeWords(int(g.WorkDestroyed), int(g.Refused-g.RefusedGood), int(g.RefusedGood))
		if !strings.Contains(figure.Alt, want) {
			t.Errorf("margin %v: got %q, want %q in it", margin, figure.Alt, want)
		}
	}
}

func outcomeWords(destroying, unlocked, good int) string {
	return fmt.Sprintf("destroyed by %s. Clients abort %s and %s.", textutil.Count(destroying, "write"),
		textutil.Count(unlocked, "unlocked write"), textutil.Count(good, "good write"))
}
