package canvas

import (
	"image"
	"image/color"

	"gonum.org/v1/plot/vg"
)

// InGrey returns a canvas that draws every colour as the grey of the same brightness.
func InGrey(c vg.Canvas) vg.Canvas { return greyCanvas{c} }

type greyCanvas struct{ vg.Canvas }

// SetColor implements vg.Canvas.
func (c greyCanvas) SetColor(col color.Color) {
	if col != nil {
		col = greyOf(col)
	}
	c.Canvas.SetColor(col)
}

// DrawImage implements vg.Canvas.
func (c greyCanvas) DrawImage(r vg.Rectangle, m image.Image) { c.Canvas.DrawImage(r, greyImage{m}) }

type greyImage struct{ image.Image }

// At implements image.Image.
func (m greyImage) At(x, y int) color.Color { return greyOf(m.Image.At(x, y)) }

func greyOf(c color.Color) color.NRGBA {
	plain := color.NRGBAModel.Convert(c).(color.NRGBA)
	y, _, _ := color.RGBToYCbCr(plain.R, plain.G, plain.B)
	return color.NRGBA{R: y, G: y, B: y, A: plain.A}
}
