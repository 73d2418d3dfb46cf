package canvas

import (
	"image"
	"image/color"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
)

// Discard is a canvas that draws nothing. Drawing on it measures a layout.
var Discard vg.Canvas = discard{}

type discard struct{}

func (discard) SetLineWidth(vg.Length)                 {}
func (discard) SetLineDash([]vg.Length, vg.Length)     {}
func (discard) SetColor(color.Color)                   {}
func (discard) Rotate(float64)                         {}
func (discard) Translate(vg.Point)                     {}
func (discard) Scale(float64, float64)                 {}
func (discard) Push()                                  {}
func (discard) Pop()                                   {}
func (discard) Stroke(vg.Path)                         {}
func (discard) Fill(vg.Path)                           {}
func (discard) FillString(font.Face, vg.Point, string) {}
func (discard) DrawImage(vg.Rectangle, image.Image)    {}
