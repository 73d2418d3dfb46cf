// This program is a notebook cell that draws one chart.
package main

import (
	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/plots"
)

func main() {
	f := nb.Must(frame.New(frame.Floats("hold_ms", []float64{7, 8, 9})))
	nb.Show(f, nb.Must(plots.Histogram{Column: "hold_ms"}.Figure(f)))
}
