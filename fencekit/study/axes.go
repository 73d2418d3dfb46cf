package study

import (
	"slices"
	"strings"

	"gonum.org/v1/plot"

	"fence/internal/lists"
	"fence/internal/wording"
	"fence/plots"
)

// with returns the figure changed by a method, or with each of its panels changed. A method that the figure has no use for is a
// mistake: it would be passed over in silence.
func (f Figure) with(method string, change func(*Figure)) Figure {
	switch {
	case f.panels != nil:
		f.panels = lists.Map(f.panels, func(panel Figure) Figure { return panel.with(method, change) })
	case f.kind == "a plot", f.kind == "a heat map" && slices.Contains([]string{"XLabel", "YLabel", "LogY"}, method):
		change(&f)
	default:
		fail("%s: does not apply to %s", method, f.kind)
	}
	return f
}

// By draws a curve for each value of a column, told apart by colour; further columns are told apart by dash.
func (f Figure) By(columns ...string) Figure {
	return f.with("By", func(f *Figure) { f.by = f.t.names(columns) })
}

// XLabel labels the horizontal axis. One of time gets its unit added, unless the label ends in one, such as (ms), which chooses it.
func (f Figure) XLabel(text string) Figure {
	return f.with("XLabel", func(f *Figure) { f.x.label = text })
}

// YLabel is XLabel for the vertical axis.
func (f Figure) YLabel(text string) Figure {
	return f.with("YLabel", func(f *Figure) { f.y.label = text })
}

// XRange sets the limits of the horizontal axis; nil leaves one to the data.
func (f Figure) XRange(from, to any) Figure {
	return f.with("XRange", func(f *Figure) { f.finish.X.From, f.finish.X.To = f.x.limits(from, to) })
}

// YRange is XRange for the vertical axis.
func (f Figure) YRange(from, to any) Figure {
	return f.with("YRange", func(f *Figure) { f.finish.Y.From, f.finish.Y.To = f.y.limits(from, to) })
}

func (a axis) limits(from, to any) (float64, float64) {
	low, high := number(a.column, from), number(a.column, to)
	if low >= high {
		fail("%s from %v to %v: must rise", wording.Bare(a.column.Name), from, to)
	}
	return low, high
}

// XTicks sets the places that are numbered on the horizontal axis.
func (f Figure) XTicks(at ...any) Figure {
	return f.with("XTicks", func(f *Figure) { f.finish.X.Ticks = f.x.ticks(at) })
}

// YTicks is XTicks for the vertical axis.
func (f Figure) YTicks(at ...any) Figure {
	return f.with("YTicks", func(f *Figure) { f.finish.Y.Ticks = f.y.ticks(at) })
}

func (a axis) ticks(at []any) []plot.Tick {
	return lists.Map(at, func(v any) plot.Tick { return plot.Tick{Value: number(a.column, v)} })
}

// LogX makes the horizontal axis logarithmic, with a place for zero if a point needs one.
func (f Figure) LogX() Figure {
	return f.with("LogX", func(f *Figure) {
		if f.x.log = true; named(f.x.column) {
			fail("LogX: %s is an axis of names", f.x.column.Name)
		}
	})
}

// LogY is LogX for the vertical axis, and for the colours of a heat map.
func (f Figure) LogY() Figure { return f.with("LogY", func(f *Figure) { f.y.log = true }) }

// Points leaves out the lines between the points.
func (f Figure) Points() Figure { return f.with("Points", func(f *Figure) { f.points = true }) }

// Intervals says how intervals are drawn: as "bands", which is the default, as "whiskers", or "none".
func (f Figure) Intervals(how string) Figure {
	if !slices.Contains([]string{"bands", "whiskers", "none"}, how) {
		fail("intervals = %q: must be bands, whiskers or none", how)
	}
	return f.with("Intervals", func(f *Figure) { f.intervals = how })
}

// Names replaces what the legend calls the colours, in their order.
func (f Figure) Names(names ...string) Figure {
	return f.with("Names", func(f *Figure) { f.names = names })
}

// Legend places the legend: "inside", where it hides nothing, which is the default; "outside"; "lines", as names at the ends of the
// lines; "none"; or a corner, such as "top left".
func (f Figure) Legend(place string) Figure {
	place = strings.NewReplacer("upper", "top", "lower", "bottom").Replace(place) // as matplotlib has it
	return f.with("Legend", func(f *Figure) { f.finish.Legend = plots.LegendPlace(place) })
}

// HLine draws a level line with a label, which may be "".
func (f Figure) HLine(y any, label string) Figure {
	return f.with("HLine", func(f *Figure) {
		f.finish.References = add(f.finish.References, plots.Reference{At: number(f.y.column, y), Label: label})
	})
}

// VLine draws an upright line with a label, which may be "". Of several panels the first has the label.
func (f Figure) VLine(x any, label string) Figure {
	return f.with("VLine", func(f *Figure) {
		f.finish.References = add(f.finish.References, plots.Reference{At: number(f.x.column, x), Upright: true, Label: label})
		label = ""
	})
}

// Note writes a text that points at a place.
func (f Figure) Note(x, y any, text string) Figure {
	return f.with("Note", func(f *Figure) {
		f.finish.Notes = add(f.finish.Notes, plots.Note{X: number(f.x.column, x), Y: number(f.y.column, y), Text: text})
	})
}

// Over lays one of gonum's plotters over the curves, with a name for the legend, which may be "". It draws in the units of the
// table: milliseconds for margin_ms, whatever the ticks say.
func (f Figure) Over(name string, p plot.Plotter) Figure {
	return f.with("Over", func(f *Figure) { f.finish.Over = add(f.finish.Over, plots.Overlay{Name: name, Plotter: p}) })
}

// add is append for a list that other figures may share.
func add[T any](list []T, v T) []T { return append(slices.Clip(list), v) }
