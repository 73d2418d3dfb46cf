package study

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot"

	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

// Names renames series by their values, as in Names("5s=long"), or replaces the legend labels of the colours in legend
// order, as in Names("short", "long"). The legend follows the order of the table's rows, and not that of the arguments
// of [Table.Where], so prefer the first form or [Table.Style].
//
// A value keeps its name in all panels and overlays, unless one of them gives it another. Names in order refer to the
// first panel that has as many colours.
//
// On [Table.Lanes] it renames lanes, as in Names("P1=billing", "S=orders"). Names("S=") hides a label.
func (f Figure) Names(names ...string) Figure {
	if charts := f.charts(); len(charts) > 0 && charts[0].isLanes() {
		return f.with("Names", hasAxes, func(f *Figure) { f.finish.Y.Ticks = f.y.laneTicks(names) })
	}
	return f.with("Names", hasSeries, func(f *Figure) { f.names = names })
}

// resolveNames converts the arguments of Names to styles of the parts, and returns all of those. A part keeps the
// arguments that name no value, for package plots to apply to its only series or to refuse.
func resolveNames(parts []*part) (all []plots.ValueStyle, err error) {
	for _, p := range parts {
		if p.names == nil {
			continue
		}
		group := sliceutil.Where(parts, func(other *part) bool { return slices.Equal(other.names, p.names) })
		entries, err := namesByValue(p.names, group)
		if err != nil {
			return nil, err
		}
		if entries == nil {
			entries = p.namesInOrder()
			group = sliceutil.Where(group, func(q *part) bool { return slices.ContainsFunc(entries, q.hasValue) })
		}
		for _, other := range group {
			other.names = nil
			for _, v := range entries { // a single series needs a legend to show its name
				columns := other.t.columnsOfValue(v)
				if other.colors == nil && other.hasValue(v) && other.t.combinations(columns...) == 1 {
					other.by = columns
					other.findSeries()
				}
			}
			other.ownStyles = slices.Concat(other.ownStyles, entries)
		}
		all = slices.Concat(entries, all) // so that the first part's names win in parts without their own
	}
	return all, nil
}

// namesByValue reads arguments of the form VALUE=NAME. It returns nil if none has that form.
func namesByValue(names []string, parts []*part) (entries []plots.ValueStyle, err error) {
	var unknown, values []string
	lacksUnit := false
	for _, argument := range names {
		text, name, _ := strings.Cut(argument, "=")
		found := ""
		for _, p := range parts {
			for _, c := range p.nameableColumns() {
				values = append(values, c.TypedValues()...)
				column, key := colname.Key(c.Name), valueKey(c, colname.Bare(c.Name), text)
				_, notNumber := strconv.ParseFloat(text, 64)
				lacksUnit = lacksUnit || name != "" && notNumber == nil && c.TimeUnit() != 0
				if key == "" || name == "" || found == column {
					continue
				}
				if found != "" {
					return nil, fmt.Errorf(`study: Names: %s is a value of both %s and %s; use the table's `+
						`Style("%[2]s=%[1]s", "name=%[4]s")`, text, found, column, name)
				}
				found = column
				entries = append(entries, plots.ValueStyle{Column: column, Value: key, Name: strings.TrimSpace(name)})
			}
		}
		if found == "" {
			unknown = append(unknown, argument)
		}
	}
	if (entries != nil || lacksUnit) && unknown != nil {
		return nil, fmt.Errorf("study: Names: %q: must be VALUE=NAME; the values are %s",
			unknown[0], textutil.Few(sliceutil.Distinct(values), 40, "and"))
	}
	return entries, nil
}

// nameableColumns returns the columns of the series. If there is only one, it returns the parameters whose values the
// chart names elsewhere: the constant ones and the groups of bars.
func (p *part) nameableColumns() []frame.Column {
	columns := p.seriesColumnsIn(p.t)
	if columns == nil {
		columns = sliceutil.Where(p.t.parameters, func(name string) bool {
			return p.t.combinations(name) == 1 || name == p.x.column.Name && (p.chart == barChart || p.x.hasNames())
		})
	}
	return sliceutil.Map(columns, p.t.column)
}

// namesInOrder returns the part's colours with its names, or nil unless there is a distinct name for each.
func (p *part) namesInOrder() []plots.ValueStyle {
	areDistinct := len(sliceutil.Distinct(p.names)) == len(p.names)
	if len(p.names) != len(p.colors) || !areDistinct || slices.Contains(p.names, "") {
		return nil
	}
	entries := slices.Clone(p.colors)
	for i, name := range p.names {
		entries[i].Name, entries[i].Key = name, ""
	}
	return entries
}

// hasValue reports whether one of the part's series, or its only one, has a value.
func (p *part) hasValue(v plots.ValueStyle) bool {
	if p.colors != nil {
		return slices.ContainsFunc(slices.Concat(p.colors, p.dashes), func(own plots.ValueStyle) bool {
			return sameValue(own, v)
		})
	}
	_, keys := p.t.f.CombinedKeys(p.t.columnsOfValue(v)...)
	return slices.Contains(keys, v.Value)
}

func drawsBoth(parts []*part, a, b plots.ValueStyle) bool {
	return slices.ContainsFunc(parts, func(p *part) bool { return p.hasValue(a) && p.hasValue(b) })
}

// linkEqualNames returns entries that give one look to the values with the same name, unless a part draws both. Such
// names are how an author matches a file's values with those of a sweep.
func linkEqualNames(names []plots.ValueStyle, parts []*part) (links []plots.ValueStyle) {
	first := map[string]plots.ValueStyle{}
	for _, p := range parts {
		for _, v := range slices.Concat(p.colors, p.dashes) {
			i := slices.IndexFunc(names, func(entry plots.ValueStyle) bool { return sameValue(entry, v) })
			if i < 0 {
				continue
			}
			model := cmp.Or(first[names[i].Name], v)
			first[names[i].Name] = model
			if !drawsBoth(parts, v, model) {
				links = append(links, plots.ValueStyle{Column: v.Column, Value: v.Value, Key: model.Key})
			}
		}
	}
	return links
}

// isLanes reports whether the figure is a lane chart whose axes can be set.
func (f Figure) isLanes() bool { return f.wrapped != nil && f.y.column.Name == "lane" }

// laneTicks converts the arguments of Names to labels on the axis of the lanes.
func (a axis) laneTicks(names []string) (ticks []plot.Tick) {
	lanes := a.column.TypedValues()
	for i, name := range names {
		lane, label, isPair := strings.Cut(name, "=")
		switch at := slices.Index(lanes, lane); {
		case at >= 0 && isPair:
			ticks = append(ticks, plot.Tick{Value: float64(at), Label: cmp.Or(label, " ")})
		case len(names) == len(lanes) && label == "":
			ticks = append(ticks, plot.Tick{Value: float64(i), Label: name})
		default:
			fail(`Names: %q: must be a lane and its new name, as in "%s=billing"; the lanes are %s`, name,
				lanes[len(lanes)/2], strings.Join(lanes, ", "))
		}
	}
	return ticks
}
