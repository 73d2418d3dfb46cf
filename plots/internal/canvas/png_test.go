package canvas

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/dist"
)

// TestPNGKeepsEveryPixel reads back what was encoded, at every level, opaque and not.
func TestPNGKeepsEveryPixel(t *testing.T) {
	s := dist.NewStream(1, "plots/png")
	for _, opaque := range []bool{true, false} {
		m := image.NewRGBA(image.Rect(0, 0, 137, 23))
		for i := range m.Pix {
			m.Pix[i] = uint8(s.Uint64n(3) * 100)
			if i%4 == 3 {
				m.Pix[i] = 0xff
			} else if i >= m.Stride && s.Uint64n(200) > 0 { // about half of the strips repeat the row above
				m.Pix[i] = m.Pix[i-m.Stride]
			}
		}
		if !opaque {
			copy(m.Pix, []byte{0, 0, 0, 0})
		}
		for _, level := range []png.CompressionLevel{png.DefaultCompression, png.NoCompression, png.BestSpeed,
			png.BestCompression} {
			var b bytes.Buffer
			// Encode puts its image in a cache for reuse, so it gets a copy.
			e := PNG{Compression: level, image: &image.RGBA{Pix: bytes.Clone(m.Pix), Stride: m.Stride, Rect: m.Rect},
				opaque: opaque}
			if err := e.Encode(&b, nil); err != nil {
				t.Fatal(err)
			}
			got, err := png.Decode(&b)
			if err != nil {
				t.Fatalf("level %d: %v", level, err)
			}
			for y := range 23 {
				for x := range 137 {
					r, g, bl, a := got.At(x, y).RGBA()
					r2, g2, bl2, a2 := m.At(x, y).RGBA()
					if r != r2 || g != g2 || bl != bl2 || a != a2 {
						t.Fatalf("level %d, opaque %v: pixel %d, %d is %v, want %v", level, opaque, x, y, got.At(x, y),
							m.At(x, y))
					}
				}
			}
		}
	}
}

// An image is reused after it has been encoded, and must keep nothing of its last drawing.
func TestReusedImageIsBlank(t *testing.T) {
	for _, background := range []color.NRGBA{{0xff, 0xff, 0xff, 0xff}, {0x20, 0x20, 0x20, 0xff}, {}} {
		encode := func(paint func(vg.Canvas)) []byte {
			e, p := PNG{DPI: 72}, &Renderer{}
			p.Background = background
			c, err := e.Open(p, 20, 20)
			if err != nil {
				t.Fatal(err)
			}
			paint(c)
			var b bytes.Buffer
			if err := e.Encode(&b, nil); err != nil {
				t.Fatal(err)
			}
			return b.Bytes()
		}
		blank := encode(func(vg.Canvas) {})
		filled := encode(func(c vg.Canvas) { c.Fill(Rect(2, 2, 10, 10).Path()) })
		if bytes.Equal(filled, blank) {
			t.Errorf("background %v: nothing was drawn", background)
		}
		if again := encode(func(vg.Canvas) {}); !bytes.Equal(again, blank) {
			t.Errorf("background %v: a blank image differs after a drawing", background)
		}
	}
}

func TestBandsHaveThePixelsOfThePlainCanvas(t *testing.T) {
	paint := func(c vg.Canvas) {
		s := dist.NewStream(1, "plots/bands")
		somewhere := func() vg.Point { // also beyond each edge
			return vg.Point{X: vg.Length(s.Uint64n(1400))/10 - 20, Y: vg.Length(s.Uint64n(1000))/10 - 20}
		}
		for i := range 40 {
			c.SetColor(color.NRGBA{uint8(s.Uint64n(256)), 0x80, 0x20, uint8(s.Uint64n(256))})
			if i%3 == 0 { // the colour must be restored
				c.Push()
				c.SetColor(color.NRGBA{A: 0x80})
				c.Pop()
			}
			var path vg.Path
			path.Move(somewhere())
			for range 4 {
				path.Line(somewhere())
			}
			path.Close()
			c.Translate(vg.Point{X: 0.3})
			c.Fill(path)
		}
	}
	white := color.NRGBA{0xff, 0xff, 0xff, 0xff}
	fast, plain := blankCanvas(100, 60, 150, white), blankCanvas(100, 60, 150, white).Canvas
	paint(fast)
	paint(plain)
	if !bytes.Equal(fast.Image().(*image.RGBA).Pix, plain.Image().(*image.RGBA).Pix) {
		t.Error("the pixels differ")
	}
}
