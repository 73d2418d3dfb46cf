package picker

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/nb"
	"fence/internal/experiment/sweepspec"
	"fence/internal/testenv"
	"fence/plots"
)

// Whatever the parameters, dragging tells the same story: good writes are aborted while the damage remains.
func TestDraggingCostsBeforeItSaves(t *testing.T) {
	testenv.Slow(t)
	for _, set := range [][]string{{}, {"lease", "10s"}, {"writes", "2"}, {"clients", "8"}, {"sources", "pauses"}} {
		e := fencekit.New()
		e.Trials = 5000
		if len(set) > 0 {
			nb.Check(e.Set(set[0], set[1]))
		}
		margins := sweepspec.SliderMargins(e.Params.Lease)
		draw := marginDrawing(e, margins)
		var story []string
		for _, margin := range margins {
			figure, ok := draw(margin)[0].(*plots.Figure)
			if !ok {
				t.Fatalf("%v: %v", set, draw(margin)[0])
			}
			story = append(story, strings.TrimPrefix(figure.Title, "Margin "+margin.String()+" "))
		}
		story = slices.Compact(story)
		if len(story) < 3 || story[0] != "lets 1 unlocked write destroy newer work, and aborts no good write" ||
			!strings.HasPrefix(story[1], "lets 1 unlocked write destroy newer work, and aborts 1 good") ||
			!regexp.MustCompile(`^stops .* aborts \d+ good write`).MatchString(story[len(story)-1]) {
			t.Errorf("%v: got %q", set, story)
		}
	}
}

func TestMarginSaysWhenThereIsNoWindow(t *testing.T) {
	for want, set := range map[string][2]string{
		"No seed from 1 to 150 has a window":                                    {"sources", "none"},
		"There are no lanes. Check the parameters: lease 5ns may lack its unit": {"lease", "5ns"},
		"With early release": {"early-release", "true"},
	} {
		e := fencekit.New()
		nb.Check(e.Set(set[0], set[1]))
		shown := marginDrawing(e, sweepspec.SliderMargins(e.Params.Lease))(time.Second)
		if text, _ := shown[0].(string); !strings.HasPrefix(text, want) || shown[1].(*plots.Figure).Title != "With margin 1s" {
			t.Errorf("%v: got %v, want %q and the curves", set, shown, want)
		}
	}
}

// BenchmarkMarginStep is what a cell does for one step of the slider: the figure, its text and its picture.
func BenchmarkMarginStep(b *testing.B) {
	e := fencekit.New()
	e.Trials = 20_000
	margins := sweepspec.SliderMargins(e.Params.Lease)
	draw := marginDrawing(e, margins)
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		f := draw(margins[i%len(margins)])[0].(*plots.Figure)
		if err := f.EncodeScreen(io.Discard, 1); err != nil {
			b.Fatal(err)
		}
	}
}
