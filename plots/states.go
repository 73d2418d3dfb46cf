package plots

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/plot/vg"

	"fence/internal/sliceutil"
	"fence/internal/sliderhtml"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// A figure with sliders is one chart of all rows, whose states are facets that are drawn one at a time. So the states
// share their scales, categories, styles and legend in the same way as the panels of a grid.

// addStates moves each row to the panels of its state, if the frame has states.
func (t *table) addStates(grid *chart.Facets, panels []int) {
	if !t.f.Has(sliderhtml.StateColumn) {
		return
	}
	for i, state := range t.numbers(sliderhtml.StateColumn) {
		panels[i] += int(state) * grid.Len()
		grid.States = max(grid.States, int(state)+1)
	}
}

// InState returns a copy of a chart with sliders that draws the given state. A state that no row has is drawn without
// data, and a figure that is not a chart is returned unchanged. Only the first call takes time for the other states, if
// further ones are made on its result. It is for package study; other programs use the method Slider of study.Figure.
func (f *Figure) InState(state int) *Figure {
	body, isChart := f.body.(chartBody)
	if !isChart {
		return f
	}
	core := *body.Chart
	core.State = state
	core.Condense()
	if core.Legend.IsAmongData() { // a spot that is free in one state need not be free in the others
		core.Legend = chart.Outside
	}
	body.Chart = &core
	out := *f
	out.body = body
	return &out
}

// SliderPicture draws the figure with its tips, as one state of a slider. It is for packages study and picker; other
// programs use [Figure.Bytes].
func (f *Figure) SliderPicture() (sliderhtml.Picture, error) {
	page, dpi := f.forScreen()
	encoder := &canvas.SVG{Interactive: true}
	var svg bytes.Buffer
	if err := page.encode(&svg, encoder); err != nil {
		return sliderhtml.Picture{}, err
	}
	tips := sliceutil.Map(encoder.Tips, func(t canvas.Tip) sliderhtml.Tip {
		return sliderhtml.Tip{
			X: t.Min.X.Points(), Y: t.Min.Y.Points(), Width: t.Size().X.Points(), Height: t.Size().Y.Points(),
			Text: canvas.Clean(canvas.PlainText(t.Text)),
		}
	})
	width := float64(cmp.Or(page.Width, page.renderer().Width)/vg.Inch) * float64(dpi)
	return sliderhtml.Picture{SVG: svg.Bytes(), Alt: f.Alt, Tips: tips, Width: int(math.Round(width))}, nil
}

// nameHiddenLines reserves space for the names of the lines that only other states have. Without it, the data area
// would change its width between states.
func (d *curvesData) nameHiddenLines(pl *chart.Plot) {
	if d.facets.States == 0 {
		return
	}
	shown := sliceutil.Map(d.in(pl), d.legendName)
	for _, name := range d.lineNames {
		if !slices.Contains(shown, name) {
			pl.NameLine(name, nil, Style{})
		}
	}
}
