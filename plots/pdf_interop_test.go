//go:build interop

package plots_test

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"math"
	"os/exec"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame"
	"fence/plots"
	"fence/plots/internal/canvas"
)

// poppler runs one of poppler's tools on a PDF. The tools report a damaged file on standard error, but still succeed.
func poppler(t *testing.T, pdf []byte, tool string, args ...string) []byte {
	t.Helper()
	var complaints bytes.Buffer
	cmd := exec.Command(tool, args...)
	cmd.Stdin = bytes.NewReader(pdf)
	cmd.Stderr = &complaints
	out, err := cmd.Output()
	if err != nil || complaints.Len() > 0 {
		t.Fatalf("%s: %v\n%s", tool, err, &complaints)
	}
	return out
}

// squeezed removes what extraction need not preserve: white space, and the difference between x^{2} and x².
func squeezed(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == '^' || r == '_' {
			return -1
		}
		return r
	}, norm.NFKC.String(s))
}

// checkWithPoppler checks the fonts, the text and the look of a figure's PDF. Texts does not list what a gonum plot
// draws, so the caller passes that text.
func checkWithPoppler(t *testing.T, figure *plots.Figure, gonumText string) {
	pdf := bytesOf(t, figure, "pdf")
	fonts := strings.Split(strings.TrimSpace(string(poppler(t, pdf, "pdffonts", "-"))), "\n")[2:]
	for _, line := range fonts {
		if !strings.Contains(strings.Join(strings.Fields(line), " "), " CID TrueType Identity-H yes yes yes ") {
			t.Errorf("not an embedded subset with a Unicode map: %s", line)
		}
	}
	// Comparing the whole text also catches a text that is drawn twice.
	var want strings.Builder
	for _, box := range frame.Must(figure.Texts()) {
		want.WriteString(canvas.PlainText(box.Text))
	}
	got := poppler(t, pdf, "pdftotext", "-raw", "-enc", "UTF-8", "-", "-")
	before, after, found := strings.Cut(squeezed(string(got)), squeezed(gonumText))
	if !found || before+after != squeezed(want.String()) {
		t.Errorf("extracted\n%s\nwant\n%s\nwith %q", squeezed(string(got)), squeezed(want.String()), gonumText)
	}
	checkLooksLikePNG(t, figure, pdf)
}

// rendered returns poppler's picture of a PDF. It asks for PPM, because compressing a PNG takes longer than drawing.
func rendered(t *testing.T, pdf []byte) *image.RGBA {
	ppm := bytes.NewBuffer(poppler(t, pdf, "pdftoppm", "-r", "300", "-"))
	var width, height int
	if _, err := fmt.Fscanf(ppm, "P6\n%d %d\n255\n", &width, &height); err != nil || ppm.Len() != 3*width*height {
		t.Fatalf("pdftoppm wrote %d bytes for %d × %d pixels: %v", ppm.Len(), width, height, err)
	}
	img := image.NewRGBA(image.Rect(0, 0, width, height))
	for i := range width * height {
		copy(img.Pix[4*i:], ppm.Next(3))
		img.Pix[4*i+3] = 0xff
	}
	return img
}

// checkLooksLikePNG compares the mean brightness of small tiles, which tolerates different anti-aliasing.
func checkLooksLikePNG(t *testing.T, figure *plots.Figure, pdf []byte) {
	got := rendered(t, pdf)
	want := frame.Must(png.Decode(bytes.NewReader(bytesOf(t, figure, "png")))).(image.RGBA64Image)
	const tile = 16
	brightness := func(img image.RGBA64Image, left, top int) (mean float64) {
		for i := range tile * tile {
			// This is the formula of color.GrayModel, which would allocate for every pixel.
			c := img.RGBA64At(left+i%tile, top+i/tile)
			mean += float64((19595*uint32(c.R) + 38470*uint32(c.G) + 7471*uint32(c.B) + 1<<15) >> 24)
		}
		return mean / (tile * tile * 0xff)
	}
	both := got.Bounds().Intersect(want.Bounds())
	for top := 0; top+tile <= both.Dy(); top += tile {
		for left := 0; left+tile <= both.Dx(); left += tile {
			if d := math.Abs(brightness(got, left, top) - brightness(want, left, top)); d > 0.2 {
				t.Fatalf("the tile at (%d, %d) differs from the PNG by %.2f of the range", left, top, d)
			}
		}
	}
}

func TestPopplerReadsTheGallery(t *testing.T) {
	themes := plots.Themes()
	for i, d := range gallery {
		t.Run(d.name, func(t *testing.T) {
			figure := frame.Must(d.make())
			figure.Theme = themes[i%len(themes)]
			figure.Theme.Serif = i%2 == 1
			figure.Width, figure.Height = 0, 0
			gonumText := ""
			if d.name == "finished-gonum" {
				gonumText = "δ in µs 0 1000 2000 3000 share 0 50 100 δ/L"
			}
			checkWithPoppler(t, figure, gonumText)
		})
	}
}

func TestPopplerExtractsSymbols(t *testing.T) {
	figure := annotated(t)
	figure.Title = `δ ≤ 5 µs ± 2 × 10^{−3}, 10⁻⁹, \it{t}_{1}, 倉庫`
	got := string(poppler(t, bytesOf(t, figure, "pdf"), "pdftotext", "-enc", "UTF-8", "-", "-"))
	for _, want := range []string{"δ ≤ 5 µs ± 2 × 10⁻³", "10⁻⁹", "t₁", "倉庫"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in\n%s", want, got)
		}
	}
}

// gonum's plotters use parts of the canvas that no chart uses: arcs and images.
func TestPopplerReadsGonumPlotters(t *testing.T) {
	img := image.NewNRGBA(image.Rect(0, 0, 64, 64))
	for i := range 64 * 64 {
		img.SetNRGBA(i%64, i/64, color.NRGBA{R: uint8(4 * (i % 64)), A: uint8(4 * (i / 64))})
	}
	dots := frame.Must(plotter.NewScatter(plotter.XYs{{X: 2, Y: 0.5}, {X: 3, Y: 1}}))
	dots.GlyphStyle = draw.GlyphStyle{Color: color.NRGBA{B: 0xff, A: 0xc0}, Radius: 12, Shape: draw.CircleGlyph{}}
	p := plot.New()
	p.Y.Label.Text = "Δt (µs)"
	p.Add(plotter.NewImage(img, 0, 0, 1, 1), dots)
	checkWithPoppler(t, frame.Must(plots.FromGonum(p)), "0 1 2 3 Δt (µs) 0.0 0.5 1.0")
}
