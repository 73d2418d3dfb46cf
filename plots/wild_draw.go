package plots

import (
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/internal/lazyregexp"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

func (m Landmark) label() string { return canvas.Clip(m.Name, 60) + " " + timetext.Exact(m.Margin) }

// landmarkHeight returns the height of a landmarkChart without its axis.
func landmarkHeight(p *canvas.Renderer, landmarks int) vg.Length {
	return max(4.2*p.LabelSize, (vg.Length(landmarks)+0.5)*1.2*p.TickSize)
}

// landmarkChart returns a panel with a row for each landmark: a marker at its margin, and its name next to that. A
// landmark beyond the axis has an arrow at the edge instead.
func landmarkChart(x chart.Axis, landmarks []Landmark) *chart.Chart {
	n := float64(len(landmarks))
	y := chart.Axis{Values: []float64{0, n + 0.5}, Exact: true, Ticks: []plot.Tick{}}
	return &chart.Chart{X: x, Y: y, Frameless: true, Marks: func(pl *chart.Plot) {
		for i, m := range landmarks {
			at := chart.XY{X: milliseconds(m.Margin), Y: n - float64(i)}
			pl.Mark(chart.Markers(pl.P, []chart.XY{at}, Style{Color: pl.P.Muted, Shape: Diamond}))
			pl.Write(func(c draw.Canvas) []chart.Text {
				return []chart.Text{m.text(pl.P, c, chart.Project(&c, pl.Plot, []chart.XY{at})[0])}
			})
		}
	}}
}

// text returns the label of a landmark whose marker is at a position, on the side that has more space.
func (m Landmark) text(p *canvas.Renderer, c draw.Canvas, at vg.Point) chart.Text {
	t := chart.Text{Style: p.TextStyle(p.TickSize, p.Ink), At: at}
	before, after := "", " "+timetext.Exact(m.Margin)
	if m.Lease > 0 {
		after += " of " + timetext.Exact(m.Lease)
	}
	switch {
	case !c.ContainsX(at.X) && at.X > c.Max.X:
		t.At.X, t.Align, after = c.Max.X, canvas.Right, after+" →"
	case !c.ContainsX(at.X):
		t.At.X, before = c.Min.X, "← "
	case at.X > c.Center().X:
		t.At.X, t.Align = at.X-2*p.Mark, canvas.Right
	default:
		t.At.X += 2 * p.Mark
	}
	width := max(t.At.X-c.Min.X, c.Max.X-t.At.X) - t.Style.Width(before+after)
	t.Text = before + canvas.Elide(t.Style, canvas.Literal(m.Name), width) + after
	return t
}

// site matches the part of a source that a caption shows: the host and, for a repository, its owner and name.
var site = lazyregexp.New(`^https://(github\.com/[^/]+/[^/]+|[^/]+).*`)

// landmarkSources names landmarks with their sources, for a caption.
func landmarkSources(landmarks []Landmark) string {
	var marks []string
	for _, m := range landmarks {
		text := m.label()
		if m.Lease > 0 {
			text += " of " + timetext.Exact(m.Lease)
		}
		if m.Source != "" {
			text += " (" + canvas.Literal(site.ReplaceAllString(m.Source, "$1")) + ")"
		}
		marks = append(marks, text)
	}
	if marks == nil {
		return ""
	}
	return "Margins in use: " + strings.Join(marks, "; ")
}
