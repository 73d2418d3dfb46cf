package chart

import (
	"slices"
	"testing"

	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

func TestUnionOfLegends(t *testing.T) {
	styles := canvas.Paper().Series
	// In each of these, a name has the style of its position, unless it is "".
	of := func(add func(*Legend, string, canvas.Style)) func(...string) Legend {
		return func(names ...string) (l Legend) {
			for i, name := range names {
				if name != "" {
					add(&l, name, styles[i])
				}
			}
			return l
		}
	}
	lines := of(func(l *Legend, name string, s canvas.Style) { l.AddLine(name, s, true, false) })
	points := of(func(l *Legend, name string, s canvas.Style) { l.AddLine(name, s, false, true) })
	bars := of((*Legend).AddBar)
	withGap := func(l Legend, reason string) Legend {
		l.AddGap(reason, canvas.Style{Shape: canvas.Times})
		return l
	}
	describe := func(e Entry) string {
		switch {
		case e.paired:
			return e.Text + " paired"
		case e.marked:
			return e.Text + " marked"
		}
		return e.Text
	}
	for name, test := range map[string]struct {
		a, b Legend
		want []string
	}{
		"series before symbols":   {withGap(lines("a"), "none"), lines("a", "b"), []string{"a", "b", "none"}},
		"a line and its points":   {lines("a", "b"), points("a"), []string{"a marked", "b"}},
		"bars and lines":          {bars("a", "b"), lines("a", "", "c"), []string{"a paired", "b", "c"}},
		"lines and bars":          {lines("a", "b"), bars("a", "b"), []string{"a paired", "b paired"}},
		"nothing in common":       {lines("a"), lines("", "b"), nil},
		"a line with two names":   {lines("a", "b"), lines("a", "c"), nil},
		"a cross with two causes": {withGap(lines("a"), "none"), withGap(lines("a"), "not reached"), nil},
	} {
		if got := sliceutil.Map(test.a.union(test.b).pairSamples(), describe); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
