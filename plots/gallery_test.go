package plots_test

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"math"
	"testing"

	"gonum.org/v1/plot/vg"

	"fence/internal/golden"
	"fence/internal/testenv"
	"fence/plots"
)

// drawn is a figure of the gallery: every chart has one that its Example draws, and may have more.
type drawn struct {
	name string
	make func() (*plots.Figure, error)
}

// fewer returns a smaller number in short mode, which the race detector runs in.
func fewer(n, short int) int {
	if testenv.Short() {
		return short
	}
	return n
}

// themes returns all themes, or the first in short mode.
func themes() []plots.Theme { return plots.Themes()[:fewer(3, 1)] }

// gallery holds the figures that are compared with golden pictures, and held to what must be true of every figure. Each
// chart's test adds its own.
var gallery []drawn

// goldenDPI keeps the golden pictures small and still readable.
const goldenDPI = 110

func TestGallery(t *testing.T) {
	for _, d := range gallery {
		t.Run(d.name, func(t *testing.T) {
			figure, err := d.make()
			if err != nil {
				t.Fatal(err)
			}
			figure.DPI = goldenDPI
			for _, format := range []string{"png", "svg"} {
				got, err := figure.Bytes(format)
				if err != nil {
					t.Fatal(err)
				}
				golden.CheckPicture(t, "testdata/"+d.name+"."+format, got)
			}
		})
	}
}

func decode(t *testing.T, data []byte) image.Image {
	t.Helper()
	picture, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	return picture
}

// TestNoTextLiesOverAnother holds for every figure of the gallery, in every theme and in both widths.
func TestNoTextLiesOverAnother(t *testing.T) {
	testenv.Slow(t)
	for _, d := range gallery {
		for _, theme := range themes() {
			for _, width := range []float64{3.3, 7} {
				t.Run(fmt.Sprintf("%s/%s/%g", d.name, theme.Name, width), func(t *testing.T) {
					figure, err := d.make()
					if err != nil {
						t.Fatal(err)
					}
					figure.Theme = theme
					figure.Width, figure.Height = plots.SingleColumn, 0
					if width > 4 {
						figure.Width = plots.DoubleColumn
					}
					for _, finding := range overlaps(t, figure) {
						t.Error(finding)
					}
				})
			}
		}
	}
}

// TestFiguresInAnySize holds every figure to this: a size that it accepts shows no text over another, and one that is
// too small is refused with one that would do.
func TestFiguresInAnySize(t *testing.T) {
	testenv.Slow(t)
	for _, d := range gallery {
		t.Run(d.name, func(t *testing.T) {
			figure, err := d.make()
			if err != nil {
				t.Fatal(err)
			}
			for _, theme := range themes() {
				figure.Theme, figure.Width = theme, 22*theme.LabelSize
				figure.Height = 0
				for _, finding := range overlaps(t, figure) {
					t.Errorf("%s, at its narrowest: %s", theme.Name, finding)
				}
				for _, height := range []vg.Length{1, 2, 3, 4} {
					figure.Width, figure.Height = plots.SingleColumn, height*vg.Inch
					_, _, err := figure.Size()
					if err == nil {
						for _, finding := range overlaps(t, figure) {
							t.Errorf("%s, %g in high: %s", theme.Name, float64(height), finding)
						}
						continue
					}
					var wanted, does float64
					if _, err := fmt.Sscanf(err.Error(), "plots: figure: height = %g in: "+
						"must be large enough for the contents, "+
						"and at most 100; %g would do", &wanted, &does); err != nil {
						t.Fatal(err)
					}
					figure.Height = vg.Length(does) * vg.Inch
					if _, _, err := figure.Size(); err != nil {
						t.Errorf("%s: %g in would do, and then: %v", theme.Name, does, err)
					}
					figure.Height = vg.Length((math.Round(10*does)-1)/10) * vg.Inch
					if _, _, err := figure.Size(); err == nil {
						t.Errorf("%s: %g in would do, but a tenth less does too", theme.Name, does)
					}
				}
				figure.Width, figure.Height = 21*theme.LabelSize, 0
				if _, _, err := figure.Size(); err == nil {
					t.Errorf("%s: is drawn narrower than the least width", theme.Name)
				}
			}
		})
	}
}

// overlaps returns what is wrong with the places of a figure's texts: two that meet, and one that leaves the figure.
func overlaps(t *testing.T, figure *plots.Figure) []string {
	t.Helper()
	boxes, err := figure.Texts()
	if err != nil {
		t.Fatal(err)
	}
	width, height, err := figure.Size()
	if err != nil {
		t.Fatal(err)
	}
	var findings []string
	for i, a := range boxes {
		if a.Min.X < 0 || a.Min.Y < 0 || a.Max.X > width || a.Max.Y > height {
			findings = append(findings, fmt.Sprintf("%q leaves the figure: %v of %v × %v", a.Text, a.Rectangle, width, height))
		}
		for _, b := range boxes[:i] {
			if a.Min.X < b.Max.X && b.Min.X < a.Max.X && a.Min.Y < b.Max.Y && b.Min.Y < a.Max.Y {
				findings = append(findings, fmt.Sprintf("%q lies over %q: %v and %v", a.Text, b.Text, a.Rectangle, b.Rectangle))
			}
		}
	}
	return findings
}

// A picture that follows a control stamps its letters. It must look like the one whose letters are filled.
func TestFleetingPicturesLookTheSame(t *testing.T) {
	testenv.Slow(t)
	for _, d := range gallery {
		figure, err := d.make()
		if err != nil {
			t.Fatal(err)
		}
		figure.Theme, figure.Width, figure.Height = plots.Screen(), plots.DoubleColumn, 0
		var fleeting, filled bytes.Buffer
		if err := errors.Join(figure.EncodeScreen(&fleeting, 1), figure.EncodePNG(&filled, 96, png.BestSpeed)); err != nil {
			t.Fatal(err)
		}
		a, b := decode(t, fleeting.Bytes()).(*image.RGBA), decode(t, filled.Bytes()).(*image.RGBA)
		for i := range a.Pix {
			if max(a.Pix[i], b.Pix[i])-min(a.Pix[i], b.Pix[i]) > 80 { // an eighth of a pixel each way, and some rounding
				t.Errorf("%s: pixel %d, %d is %d, want about %d", d.name, i%a.Stride/4, i/a.Stride, a.Pix[i], b.Pix[i])
				break
			}
		}
	}
}
