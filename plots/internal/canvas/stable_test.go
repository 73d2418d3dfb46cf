package canvas

import (
	"bytes"
	"testing"

	"gonum.org/v1/plot/vg"
)

// drawTies encodes a drawing whose lengths are ties of some format, plus an error.
func drawTies(t *testing.T, e Encoder, noise vg.Length) []byte {
	t.Helper()
	p := &Renderer{Theme: Paper()}
	c, err := e.Open(p, 120.5+noise, 120.125+noise)
	if err != nil {
		t.Fatal(err)
	}
	// At 72 dpi, the rasterizer rounds to 1/64 pt.
	for _, tie := range []vg.Length{0, 12.345, 23.4565, 40 + 1./128, 60.5, 80.125, 101.235} {
		x := tie + noise
		at := vg.Point{X: x, Y: x}
		path := Segment(nil, x, 5, x, 50)
		path.CubeTo(at, at, vg.Point{X: 90, Y: x})
		c.SetLineDash([]vg.Length{2 + 1./128 + noise, 1.0625 + noise}, noise)
		c.Stroke(path)
		c.Fill(Around(at, 2).Path())
		p.Draw(c, "tie", p.TextStyle(8, p.Ink), at)
		if p.Raster != nil {
			p.Raster.Rect(Rect(x, 110, x+3, 115), p.Ink)
			p.Raster.Stamp(p.Raster.Sprite(Disc, 4, 1), at, p.Ink)
		}
	}
	var file bytes.Buffer
	if err := e.Encode(&file, nil); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestNoiseChangesNoFile(t *testing.T) {
	for name, e := range map[string]Encoder{
		"png": &PNG{DPI: 72},
		"svg": &SVG{}, "interactive svg": &SVG{Interactive: true}, "pdf": &PDF{}, "eps": &EPS{},
	} {
		if !bytes.Equal(drawTies(t, e, -1e-13), drawTies(t, e, 1e-13)) {
			t.Errorf("%s: an error of 1e-13 pt changes the file", name)
		}
		if bytes.Equal(drawTies(t, e, -1e-7), drawTies(t, e, 1e-7)) {
			t.Errorf("%s: an error of 1e-7 pt changes nothing, so the drawing has no tie", name)
		}
	}
}

func TestRectanglesTouchDespiteNoise(t *testing.T) {
	square := Rect(0, 0, 1, 1)
	noisy := Grow(square, 1e-13, 1e-13)
	if !Within(noisy, square) {
		t.Errorf("Within(%v, %v) = false, want true", noisy, square)
	}
	for _, side := range []vg.Point{{X: 1}, {X: -1}, {Y: 1}, {Y: -1}} {
		if neighbour := square.Add(side); Overlap(noisy, neighbour) {
			t.Errorf("Overlap(%v, %v) = true, want false", noisy, neighbour)
		}
	}
}
