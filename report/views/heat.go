package views

import (
	"fmt"
	"math"
	"strings"

	"fence/fencekit"
	"fence/fencekit/captions"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

// Heat draws one result column of a grid.
type Heat struct {
	Column string
	Log    bool     // shades are on a logarithmic scale
	Axes   []string // the columns of the parameters that vary, in their order; a map takes two or more
}

// Figure draws a heat map for each posture and each combination of the axes before the last two. For a single axis it
// draws curves, or a heat map over that axis and the postures if it is not numeric.
func (h Heat) Figure(f frame.Frame) (*plots.Figure, error) {
	figure, err := h.figure(f)
	if err == nil && fencekit.HasRareRates(f) {
		figure.Title += ifTailsHold
	}
	return figure, err
}

// LimitsNote returns a sentence about the rows of rare sampling that have no estimate to draw, or "" if there are none.
func (h Heat) LimitsNote(f frame.Frame) string {
	f = evidence.ForDisplay(f)
	n := sliceutil.Count(sliceutil.UpTo(f.Rows()), func(row int) bool {
		x := f.Limits(h.Column, row)
		return math.IsNaN(x.Estimate) && !math.IsNaN(x.High)
	})
	if n == 0 || !fencekit.HasRareRates(f) {
		return ""
	}
	return fmt.Sprintf("There is no estimate in %s; --heat %s_high draws the upper limits.",
		frame.Counted(n, "row"), h.Column)
}

func (h Heat) figure(f frame.Frame) (*plots.Figure, error) {
	n := len(h.Axes)
	if n == 1 {
		return h.drawOneAxis(f)
	}
	facets := append(h.Axes[:n-2:n-2], "posture")
	groups, err := f.GroupBy(facets...)
	if err != nil {
		return nil, err
	}
	shared := Of(f).Numbers(h.Column)
	var maps []*plots.Figure
	for _, g := range groups.All() {
		one := h.heatmap(h.Axes[n-1], h.Axes[n-2], facetTitle(g, facets))
		one.Shared = shared
		figure, err := ForPaper(one.Figure(g))
		if err != nil {
			return nil, err
		}
		maps = append(maps, figure)
	}
	if len(maps) == 1 {
		maps[0].Title = h.title(f, h.Axes[n-1], h.Axes[n-2]) + ", with the posture " + maps[0].Title
		return maps[0], nil
	}
	for _, m := range maps {
		m.Caption = "" // all have the same, which is that of the whole
	}
	all, err := plots.Panels(min(len(maps), 2), maps...)
	if err != nil {
		return nil, err
	}
	all.Title = h.title(f, h.Axes[n-1], h.Axes[n-2])
	all.Caption = textutil.Sentences(all.Title, captions.Of(f, h.Column).Setup(),
		evidence.BaselineOf(f, h.Column).Sentence()) + "."
	return all, nil
}

// drawOneAxis draws one axis.
func (h Heat) drawOneAxis(f frame.Frame) (*plots.Figure, error) {
	c, err := f.Column(h.Axes[0])
	if err != nil {
		return nil, err
	}
	if c.Kind() == frame.Float || c.Kind() == frame.Int {
		return h.curve(f)
	}
	return ForPaper(h.heatmap(h.Axes[0], "posture", h.title(f, h.Axes[0], "posture")).Figure(f))
}

// title returns a title that names the result and the two axes.
func (h Heat) title(f frame.Frame, x, y string) string {
	c, _ := f.Column(h.Column) // the chart reports an unknown column
	return c.ReadableHeading().Over(f).Title() + " by " + inWords(f, x) + " and " + inWords(f, y)
}

// heatmap returns the heat map of the result over two columns.
func (h Heat) heatmap(x, y, title string) plots.Heatmap {
	return plots.Heatmap{X: x, Y: y, Value: h.Column, Log: h.Log, Title: title}
}

// facetTitle returns the title of one heat map: the values of its facets.
func facetTitle(f frame.Frame, facets []string) string {
	return strings.Join(sliceutil.Map(facets, func(name string) string {
		return strings.TrimPrefix(strings.ReplaceAll(name, "_", " ")+" ", "posture ") + Of(f).Plain(name, 0)
	}), ", ")
}

// inWords returns the label of a column without its unit.
func inWords(f frame.Frame, column string) string {
	return frame.Must(f.Column(column)).Heading().Words
}

// ForPaper gives a chart the labels and units that a study would give it. It passes an error on.
func ForPaper(chart *plots.Figure, err error) (*plots.Figure, error) {
	if err != nil {
		return nil, err
	}
	return chart.With(plots.Finish{PaperLabels: true})
}
