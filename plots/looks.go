package plots

import (
	"cmp"
	"fmt"
	"image/color"
	"slices"
	"strconv"
	"strings"

	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
)

// The names in a ValueStyle. Colours and dashes are in the order of a theme's series.
var (
	themeColors = []string{"blue", "vermilion", "green", "purple", "orange", "sky", "black", "lime",
		"indigo", "brown"}
	otherColors = map[string]string{"red": "#D62728", "grey": "#7F7F7F"}
	hexColor    = lazyregexp.New(`^#[0-9A-Fa-f]{6}$`)
	dashNames   = []string{"solid", "dashed", "dotted", "dashdot"}
	markerNames = []string{"circle", "triangle", "square", "diamond", "ring", "box", "plus", "cross", "caret", "star",
		"hourglass", "none"}
	markerShapes = []Shape{Disc, Triangle, Square, Diamond, Ring, Box, Plus, Times, Caret, canvas.Star,
		canvas.Hourglass, canvas.NoShape}
)

// Check returns an error that lists the valid choices if the colour, dash, marker or width is invalid.
func (v ValueStyle) Check() error {
	isColor := slices.Contains(themeColors, v.Color) || hexColor.MatchString(cmp.Or(otherColors[v.Color], v.Color))
	switch {
	case v.Color != "" && !isColor:
		names := slices.Concat(themeColors, sortedKeys(otherColors))
		return fmt.Errorf("color = %q: must be %s or #RRGGBB", v.Color, strings.Join(names, ", "))
	case v.Dash != "" && !slices.Contains(dashNames, v.Dash):
		return fmt.Errorf("dash = %q: must be %s", v.Dash, textutil.Join(dashNames, "or"))
	case v.Marker != "" && !slices.Contains(markerNames, v.Marker):
		return fmt.Errorf("marker = %q: must be %s", v.Marker, textutil.Join(markerNames, "or"))
	case !(v.Width >= 0 && v.Width <= 20):
		return fmt.Errorf("width = %v: must be positive, and at most 20 points", v.Width)
	}
	return nil
}

// applyTo returns a style with the fields that v sets.
func (v ValueStyle) applyTo(p *canvas.Renderer, s Style) Style {
	if i := slices.Index(themeColors, v.Color); i >= 0 {
		s = recolored(p, s, p.Series[i%len(p.Series)].Color)
	} else if v.Color != "" {
		rgb, _ := strconv.ParseUint(cmp.Or(otherColors[v.Color], v.Color)[1:], 16, 24) // see Check
		s = recolored(p, s, canvas.RGB(uint32(rgb)))
	}
	if i := slices.Index(dashNames, v.Dash); i >= 0 {
		s.Dash = Paper().Series[i].Dash
	}
	if i := slices.Index(markerNames, v.Marker); i >= 0 {
		s.Shape = markerShapes[i]
	}
	if v.Width != 0 {
		s.Width = v.Width * (p.Line / Paper().Line)
	}
	return s
}

func recolored(p *canvas.Renderer, s Style, c color.NRGBA) Style {
	s.Color, s.Fill = c, canvas.Mix(p.Background, c, 0.35)
	return s
}

// lookOf merges the looks of the entries that apply to a series. For the zero value, those are the entries that apply
// to all series.
func (s styleSheet) lookOf(series ValueStyle) (look ValueStyle) {
	columns, values := strings.Split(series.Column, "\n"), strings.Split(series.Value, "\n")
	for _, v := range s {
		i := slices.Index(columns, v.Column)
		isPart := i >= 0 && (v.Value == "" || i < len(values) && v.Value == values[i])
		if v.Column == "" || v.Key == series.Key || isPart {
			look = ValueStyle{Color: cmp.Or(v.Color, look.Color), Dash: cmp.Or(v.Dash, look.Dash),
				Marker: cmp.Or(v.Marker, look.Marker), Width: cmp.Or(v.Width, look.Width)}
		}
	}
	return look
}

func (s styleSheet) hasOwnLook(series ValueStyle) bool {
	return s.lookOf(series) != s.lookOf(ValueStyle{})
}

// peers returns all series among which the theme's styles are divided, in order: the listed values of their columns,
// the series that the chart shares with other panels, and its own.
func (s styleSheet) peers(own []ValueStyle, shared []string) (all []ValueStyle) {
	keys := sliceutil.Distinct(slices.Concat(shared, keysOf(own)))
	if len(keys) > mostSeries() || !slices.Contains(shared, own[0].Key) {
		keys = keysOf(own)
	}
	byKey := map[string]ValueStyle{}
	var columns, listed []string
	for _, v := range slices.Concat(s, own) {
		byKey[v.Key] = v
		if slices.Contains(keys, v.Key) {
			columns = append(columns, v.Column)
		}
	}
	for _, v := range s {
		if v.Value != "" && slices.Contains(columns, v.Column) {
			listed = append(listed, v.Key)
		}
	}
	for _, key := range sliceutil.Distinct(append(listed, keys...)) {
		all = append(all, cmp.Or(byKey[key], ValueStyle{Key: key}))
	}
	return all
}

// styles returns the styles of some series, which must be among their peers.
func (s styleSheet) styles(p *canvas.Renderer, own, peers []ValueStyle) []Style {
	keys, looks := keysOf(peers), sliceutil.Map(peers, s.lookOf)
	styles := seriesStyles(p, keys)
	for i, look := range looks {
		styles[i] = look.applyTo(p, styles[i])
	}
	for _, a := range styleAttributes {
		a.resolveConflicts(p, looks, styles)
	}
	drawn := sliceutil.Map(own, func(v ValueStyle) Style { return styles[slices.Index(keys, v.Key)] })
	for i, v := range own { // beyond the theme's styles, a series takes a colour that is reserved but not drawn
		at := slices.Index(keys, v.Key)
		hasColor := func(s Style) bool { return s.Color == drawn[i].Color }
		if at >= len(p.Series) && looks[at].Color == "" && sliceutil.Count(drawn, hasColor) > 1 {
			styleAttributes[0].takeUnused(p, drawn, i)
		}
	}
	return drawn
}

// A styleAttribute is one of the properties that distinguish series.
type styleAttribute struct {
	isSet func(ValueStyle) bool
	alike func(a, b Style) bool
	copy  func(to *Style, from Style)
}

var styleAttributes = []styleAttribute{
	{
		isSet: func(v ValueStyle) bool { return v.Color != "" },
		alike: similarColors,
		copy:  func(to *Style, from Style) { to.Color, to.Fill = from.Color, from.Fill },
	}, {
		isSet: func(v ValueStyle) bool { return v.Dash != "" },
		alike: func(a, b Style) bool { return slices.Equal(a.Dash, b.Dash) },
		copy:  func(to *Style, from Style) { to.Dash = from.Dash },
	}, {
		isSet: func(v ValueStyle) bool { return v.Marker != "" },
		alike: func(a, b Style) bool { return a.Shape == b.Shape },
		copy:  func(to *Style, from Style) { to.Shape = from.Shape },
	},
}

// resolveConflicts replaces each default that resembles the chosen attribute of another series, if the theme has an
// unused one.
func (a styleAttribute) resolveConflicts(p *canvas.Renderer, looks []ValueStyle, styles []Style) {
	for chosen := range looks {
		for other := range looks {
			if a.isSet(looks[chosen]) && !a.isSet(looks[other]) && a.alike(styles[chosen], styles[other]) {
				a.takeUnused(p, styles, other)
			}
		}
	}
}

// takeUnused gives one of the styles the first attribute of the theme that none of them has, if there is one.
func (a styleAttribute) takeUnused(p *canvas.Renderer, styles []Style, which int) {
	isUnused := func(candidate Style) bool {
		return !slices.ContainsFunc(styles, func(s Style) bool { return a.alike(s, candidate) })
	}
	if i := slices.IndexFunc(p.Series, isUnused); i >= 0 {
		a.copy(&styles[which], p.Series[i])
	}
}

// similarColors reports whether no channel differs by more than 60. That separates the colours of the themes, but
// not red from vermilion, nor green from the darker green of fencing.
func similarColors(a, b Style) bool {
	isNear := func(x, y uint8) bool { return max(x, y)-min(x, y) <= 60 }
	return isNear(a.Color.R, b.Color.R) && isNear(a.Color.G, b.Color.G) && isNear(a.Color.B, b.Color.B)
}
