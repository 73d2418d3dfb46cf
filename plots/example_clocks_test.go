package plots_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"fence/fencekit/clocksync/gps"
	"fence/fencekit/scenario"
	"fence/plots"
)

func street() (*plots.Figure, error) {
	e := gps.Default()
	e.Geometry, e.Fixes = "street", 200
	r, err := e.Run()
	if err != nil {
		return nil, err
	}
	return plots.Sky{}.Figure(r.Sky, r.Errors, r.Ellipse)
}

// skewedBy draws two honest logs by their own clocks.
func skewedBy(offset string) (*plots.Figure, error) {
	s, err := scenario.Load("skewed-logs")
	if err != nil {
		return nil, err
	}
	if s, err = s.Set("Inventory.offset", offset); err != nil {
		return nil, err
	}
	run, err := s.Run()
	if err != nil {
		return nil, err
	}
	run.Log.Header.Program = "" // so that the golden picture outlasts a release
	lanes, err := plots.NewLanes(run.Log)
	if err != nil {
		return nil, err
	}
	lanes.ByOwnClocks = true
	return lanes.Figure()
}

func init() {
	gallery = append(gallery, drawn{"sky", street}, drawn{"lanes-own-clocks", func() (*plots.Figure, error) { return skewedBy("-3010ms") }})
}

func ExampleSky() {
	figure, err := street()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(strings.ReplaceAll(figure.Alt, ". ", ".\n"))
	// Output:
	// The sky plot shows 6 satellites.
	// The computed positions (fixes) lie from −111 to 77.4 m east of the receiver.
	// They lie from −64.8 to 89.8 m north of it.
	// 197 of 200 position fixes lie inside the predicted 95 % error ellipse.
}

// The message takes 10 ms, so a smaller skew does not show.
func TestOwnClocksRunAnArrowBackwards(t *testing.T) {
	for offset, want := range map[string]string{
		"-3010ms": "Inventory receives it 3 s before Checkout sends it", "-8010ms": "it 8 s before", "-11ms": "it 1 ms before",
		"-10ms": "No message runs backwards", "2s": "No message runs backwards",
	} {
		figure, err := skewedBy(offset)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(figure.Caption, want) || !strings.Contains(figure.Alt, want) {
			t.Errorf("%s: got %q and %q, want %q in both", offset, figure.Caption, figure.Alt, want)
		}
		for _, finding := range overlaps(t, figure) {
			t.Errorf("%s: %s", offset, finding)
		}
	}
}

func TestSkyNamesTheWrongFrame(t *testing.T) {
	_, err := plots.Sky{}.Figure(guesses(), guesses(), guesses())
	if got := fmt.Sprint(err); !strings.Contains(got, "sky: satellites") || !strings.Contains(got, "azimuth") {
		t.Errorf("got %s", got)
	}
}

func TestSkyHasEqualAxes(t *testing.T) {
	figure, err := street()
	if err != nil {
		t.Fatal(err)
	}
	figure.Height = plots.DoubleColumn
	boxes, err := figure.Texts()
	if err != nil {
		t.Fatal(err)
	}
	ticks := map[string][]plots.TextBox{} // of the horizontal axis, then of the vertical one
	for _, b := range boxes {
		ticks[b.Text] = append(ticks[b.Text], b)
	}
	from, to := ticks["0"], ticks["50"]
	across, up := (to[0].Min.X+to[0].Max.X-from[0].Min.X-from[0].Max.X)/2, to[1].Min.Y-from[1].Min.Y
	if math.Abs(float64(across/up)-1) > 0.01 {
		t.Errorf("50 m are %v across and %v up", across, up)
	}
}
