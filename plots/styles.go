package plots

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// Styles sets the names and the looks of a chart's series by their values. Charts that get the same Styles show a
// listed value in the same way. Most programs should use the method Style of study.Table.
type Styles struct {
	// Values may include values that the chart lacks. The values of a column take the theme's styles in the order of
	// their first entries. If several entries set a field for a series, the last one wins.
	Values []ValueStyle
	// Categories lists numeric columns whose groups of bars and facets are in the order of the rows, as names are.
	Categories []string
	// LegendTitle begins the legend. The entries of a single column then omit that column's name.
	LegendTitle string

	_ struct{}
}

// A ValueStyle sets the name and the look of one value of a column. An empty field keeps its default. Other series
// give up a default colour, dash or marker that a ValueStyle uses.
type ValueStyle struct {
	// Column is the name of the column. Its unit of time is ignored. If it is empty, the look applies to all series.
	Column string
	// Value is a text, a decimal number, or a duration as time.Duration prints it. If it is empty, Name is the name of
	// the column, and the look applies to all its values. For a combination of several columns, Column and Value have
	// one line for each, in alphabetical order of the columns.
	Value string
	// Key replaces the identity of the value: series with the same key have the same look. The name of a built-in
	// posture selects the look of that posture.
	Key string

	Name   string    // in legends, above facets and on an axis of names; it may have markup such as _{max}
	Color  string    // #RRGGBB, blue, vermilion, green, purple, orange, sky, black, lime, indigo, brown, red or grey
	Dash   string    // solid, dashed, dotted or dashdot
	Marker string    // circle, triangle, square, diamond, ring, box, plus, cross, caret, star, hourglass or none
	Width  vg.Length // of the line in the theme Paper, at most 20 points; other themes scale it

	_ struct{}
}

// Series returns the values that select the colours and the dash patterns of [Curves], [Bars], [ECDF] or [Band], in the
// order of the legend. Each has its Column, Value, Key and Name. Series returns nil for any other figure.
func (f *Figure) Series() (colors, dashes []ValueStyle) {
	b, _ := f.body.(chartBody)
	if len(b.grouping.by) == 0 {
		return nil, nil
	}
	return slices.Clone(b.grouping.colourValues), slices.Clone(b.grouping.dashValues)
}

// A styleSheet holds checked entries of Styles. Their columns are column keys, and each value has its Key.
type styleSheet []ValueStyle

// withStyles sets the styles of the table, which may be nil, and returns it.
func (t *table) withStyles(s *Styles) *table {
	if s == nil {
		return t
	}
	t.legendTitle = s.LegendTitle
	t.categories = sliceutil.Map(s.Categories, colname.Key)
	given := styleSheet(slices.Clone(s.Values))
	for i, v := range given {
		given[i].Column = strings.Join(sliceutil.Map(strings.Split(v.Column, "\n"), colname.Key), "\n")
		if err := v.Check(); err != nil {
			t.fail("%w", err)
		}
		if given.keyOf(given[i].Column, v.Value) == v.Value && v.Column != postureColumn && t.isAmbiguous(given[i]) {
			given[i].Key = given[i].Column + "=" + v.Value
		}
	}
	for _, v := range given {
		v.Key = given.keyOf(v.Column, v.Value)
		t.sheet = append(t.sheet, v)
	}
	return t
}

// isAmbiguous reports whether the frame has a value's column, and its text in another. A text such as "high" then means
// something else in each.
func (t *table) isAmbiguous(v ValueStyle) bool {
	hasColumn, isElsewhere := false, false
	for _, name := range t.f.Columns() {
		if colname.Key(name) == v.Column {
			hasColumn = true
		} else if t.isNames(name) {
			cells, _ := frame.Col[string](t.f, name) // nil for truth values
			isElsewhere = isElsewhere || slices.Contains(cells, v.Value)
		}
	}
	return hasColumn && isElsewhere
}

// keyOf returns the key of a value. A word such as "raft" means the same in any column, but a number does not.
func (s styleSheet) keyOf(column, value string) string {
	for _, v := range slices.Backward(s) {
		if v.Column == column && v.Value == value && v.Key != "" {
			return v.Key
		}
	}
	first, _ := utf8.DecodeRuneInString(value)
	if unicode.IsLetter(first) && !settingText.MatchString(value) && value != "true" && value != "false" {
		return canvas.Literal(value)
	}
	return column + "=" + value
}

// namesIn returns the given names of a column's values. The name of the column itself has the key "".
func (s styleSheet) namesIn(column string) map[string]string {
	names := map[string]string{}
	for _, v := range s {
		if v.Column == column && v.Name != "" {
			names[v.Value] = v.Name
		}
	}
	return names
}

// identify returns the value of some columns for each distinct name, given the name of each row.
func (t *table) identify(names []string, columns ...string) (series []ValueStyle) {
	column, values := t.f.CombinedKeys(columns...)
	seen := map[string]bool{}
	for row, name := range names {
		if !seen[name] {
			seen[name] = true
			key := t.sheet.keyOf(column, values[row])
			series = append(series, ValueStyle{Column: column, Value: values[row], Key: key, Name: name})
		}
	}
	return series
}

// renamed replaces the default name of each row by the given name of its value. If two values would have the same
// name, their defaults follow in parentheses.
func (t *table) renamed(defaults []string, columns ...string) []string {
	if t.sheet == nil {
		return defaults
	}
	column, values := t.f.CombinedKeys(columns...)
	given := t.sheet.namesIn(column)
	names := make([]string, len(defaults))
	owner, isShared := map[string]string{}, map[string]bool{}
	for row, text := range defaults {
		name := cmp.Or(given[values[row]], text)
		owner[name] = cmp.Or(owner[name], text)
		isShared[name] = isShared[name] || owner[name] != text
		names[row] = name
	}
	for row, name := range names {
		if isShared[name] && name != defaults[row] {
			names[row] += " (" + defaults[row] + ")"
		}
	}
	return names
}

func (t *table) isCategory(column string) bool {
	return slices.Contains(t.categories, colname.Key(column))
}

func keysOf(series []ValueStyle) []string {
	return sliceutil.Map(series, func(v ValueStyle) string { return v.Key })
}

// soleValues returns the value that gives the only series of each panel its look, or nil if there is none. It prefers
// a value with a look of its own, then a listed value that all rows have, and then their built-in posture.
func (t *table) soleValues(panels []int) map[int]ValueStyle {
	var common map[int]ValueStyle
	for _, column := range t.f.Columns() {
		isListed := slices.ContainsFunc(t.sheet, func(v ValueStyle) bool {
			return v.Value != "" && v.Column == colname.Key(column)
		})
		if !isListed && column != postureColumn {
			continue
		}
		byPanel := t.valueByPanel(column, panels)
		values := sliceutil.Distinct(slices.Collect(maps.Values(byPanel)))
		if slices.ContainsFunc(values, t.sheet.hasOwnLook) {
			return byPanel
		}
		if len(values) == 1 && (isListed || common == nil && isBuiltIn(values[0].Key)) {
			common = byPanel
		}
	}
	return common
}

// valueByPanel returns the value of a column in each panel, or nil if a panel has several.
func (t *table) valueByPanel(name string, panels []int) map[int]ValueStyle {
	column, values := t.f.CombinedKeys(name)
	byPanel := map[int]ValueStyle{}
	for row, value := range values {
		known, ok := byPanel[panels[row]]
		if !ok {
			byPanel[panels[row]] = ValueStyle{Column: column, Value: value, Key: t.sheet.keyOf(column, value)}
		} else if known.Value != value {
			return nil
		}
	}
	return byPanel
}
