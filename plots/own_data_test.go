package plots_test

import (
	"bytes"
	"image/png"
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/internal/golden"
	"fence/plots"
)

func init() {
	gallery = append(gallery, drawn{"histogram-log", logHistogram}, drawn{"overlay-grey", greyOverlay})
}

func logHistogram() (*plots.Figure, error) {
	var waits []float64
	for i := range 300 {
		waits = append(waits, 1.5+float64(i*i*i)/3e4)
	}
	return plots.Histogram{Column: "wait_ms", LogX: true}.Figure(frame.Must(frame.New(frame.Floats("wait_ms", waits))))
}

func greyOverlay() (*plots.Figure, error) {
	curves := func(joined bool, ys ...float64) *plots.Figure {
		f := frame.Must(frame.New(frame.Strings("site", strings.Fields("a a a b b b c c c")),
			frame.Ints("clients", []int64{1, 2, 3, 1, 2, 3, 1, 2, 3}), frame.Floats("wait_ms", ys)))
		return frame.Must(plots.Curves{X: "clients", Y: "wait_ms", By: "site", Joined: joined}.Figure(f))
	}
	f := curves(true, 1, 2, 3, 3, 5, 6, 6, 8, 11)
	f = frame.Must(f.Overlay("slow", curves(true, 12, 13, 14, 14, 16, 17, 17, 19, 22)))
	f.Grey = true
	return f.Overlay("again", curves(false, 1, 2.5, 3, 4, 5, 7, 6, 9, 10))
}

func TestAnOverlayAddsOneEntry(t *testing.T) {
	names := slices.DeleteFunc(textsOf(t, frame.Must(greyOverlay())), func(s string) bool {
		return s[0] <= '9' || s == "clients" || strings.HasPrefix(s, "wait")
	})
	if want := []string{"a", "b", "c", "slow", "again"}; !slices.Equal(names, want) {
		t.Errorf("got the legend %q, want %q", names, want)
	}
}

func TestEveryOccupiedBinIsVisible(t *testing.T) {
	values := append(slices.Repeat([]float64{15.5}, 30_000), 33.3, 41.5, 58.2)
	rows := frame.Must(frame.New(frame.Floats("s", values)))
	for _, width := range []float64{1, 0.1} {
		f := frame.Must(plots.Histogram{Column: "s", Width: width}.Figure(rows))
		m := frame.Must(png.Decode(bytes.NewReader(frame.Must(f.Bytes("png")))))
		bars, inBar := 0, false
		for x := range m.Bounds().Dx() {
			blue := 0
			for y := range m.Bounds().Dy() {
				if r, _, b, _ := m.At(x, y).RGBA(); b > r+0x2000 {
					blue++
				}
			}
			if blue >= 5 && !inBar {
				bars++
			}
			inBar = blue >= 5
		}
		if bars != 4 {
			t.Errorf("width %v: %d bars are visible, want 4", width, bars)
		}
	}
}

func TestBinsFollowTheValues(t *testing.T) {
	for _, c := range []struct {
		values []float64
		log    bool
		want   string
	}{
		{[]float64{0, 1, 1, 2, 5}, false, "6 bins from −0.5 to 5.5"},
		{[]float64{1.5, 10, 20, 100, 150, 200, 999.5}, true, "3 bins from 1 to 1000"},
		{[]float64{1, 10, 20, 100, 150, 200, 1000}, true, "from 0.5 to "},
		{[]float64{7.5, 7.5}, true, "1 bin from 7 to 8"},
	} {
		f := frame.Must(frame.New(frame.Floats("n", c.values)))
		if alt := frame.Must(plots.Histogram{Column: "n", LogX: c.log}.Figure(f)).Alt; !strings.Contains(alt, c.want) {
			t.Errorf("%v: got %q, want %q in it", c.values, alt, c.want)
		}
	}
	f := frame.Must(frame.New(frame.Floats("n", []float64{0, 1, 2})))
	if _, err := (plots.Histogram{Column: "n", LogX: true}).Figure(f); err == nil {
		t.Error("0 is in a logarithmic bin")
	}
}

func TestEmptyMeasurementsAreOnlyCounted(t *testing.T) {
	draw := func(xs, ys []float64) *plots.Figure {
		f := frame.Must(frame.New(frame.Floats("x", xs), frame.Floats("y", ys)))
		return frame.Must(plots.Curves{X: "x", Y: "y"}.Figure(f))
	}
	with := draw([]float64{1, 1.5, 2.5, 3}, []float64{4, math.NaN(), math.NaN(), 5})
	without := draw([]float64{1, 3}, []float64{4, 5})
	diff := golden.DifferentPNG(t, frame.Must(with.Bytes("png")), frame.Must(without.Bytes("png")))
	if diff != "" {
		t.Errorf("the empty rows change the picture: %s", diff)
	}
	if !strings.Contains(with.Caption, "2 rows") {
		t.Errorf("the caption %q does not count the empty rows", with.Caption)
	}
}

func TestOnlySharesKeepTheirNines(t *testing.T) {
	for other, want := range map[float64]string{153: "99.9", 98: "99.88"} {
		names := frame.Strings("name", []string{"a", "b"})
		f := frame.Must(frame.New(names, frame.Floats("y", []float64{99.88, other})))
		texts := textsOf(t, frame.Must(plots.Bars{X: "name", Y: "y"}.Figure(f)))
		if !slices.Contains(texts, want) {
			t.Errorf("beside %v: got %q, want %s among them", other, texts, want)
		}
	}
}
