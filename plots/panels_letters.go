package plots

import (
	"fmt"
	"slices"
	"strings"
)

// arrangement records how a figure of panels was made, so that it can get other letters within a larger one.
type arrangement struct {
	layout       Layout
	figures      []*Figure
	caption, alt string // as generated
}

func panelLabel(i int) string { return "(" + string(rune('a'+i)) + ")" }

// letters returns the labels of n panels, from the letter with the index first.
func (t *table) letters(first, n int) (labels []string) {
	if first+n > 26 {
		t.fail("%d panels: at most 26 can be labelled with letters", first+n)
	}
	for i := range n {
		labels = append(labels, panelLabel(first+i))
	}
	return labels
}

// letterCount returns how many letters a figure takes as a panel of another.
func (f *Figure) letterCount() (n int) {
	if f.grid == nil {
		b, isChart := f.body.(chartBody)
		if isChart && b.Facets.Letters != nil {
			return b.Facets.Len()
		}
		return 1
	}
	for _, panel := range f.grid.figures {
		n += panel.letterCount()
	}
	return n
}

// labelled returns the figures with what the caption calls each. One that has several panels gets their letters, and
// no label of its own.
func (o Layout) labelled(first int, figures []*Figure) (_ []*Figure, labels []string, err error) {
	figures, labels = slices.Clone(figures), make([]string, len(figures))
	for i, f := range figures {
		n := f.letterCount()
		switch {
		case o.Unlettered:
			labels[i] = o.position(i, len(figures))
		case n == 1:
			labels[i] = panelLabel(first)
		default:
			if figures[i], err = f.letteredFrom(first); err != nil {
				return nil, nil, err
			}
		}
		first += n
	}
	return figures, labels, nil
}

// position is what the caption calls one of n panels without letters.
func (o Layout) position(i, n int) string {
	switch {
	case n == 2 && o.Columns == 1:
		return []string{"Upper panel:", "Lower panel:"}[i]
	case n == 2:
		return []string{"Left panel:", "Right panel:"}[i]
	}
	return fmt.Sprintf("Panel %d:", i+1)
}

// letteredFrom returns a copy of a figure of panels or facets whose letters begin with the one of the given index.
func (f *Figure) letteredFrom(first int) (*Figure, error) {
	out := *f
	if b, isChart := f.body.(chartBody); isChart {
		t := &table{chart: "panels"}
		b.Chart = new(*b.Chart)
		b.Facets.Letters = t.letters(first, b.Facets.Len())
		out.body = b
		return &out, t.err()
	}
	layout := f.grid.layout
	layout.Unlettered = false
	fresh, err := layout.figureFrom(first, f.grid.figures)
	if err != nil {
		return nil, err
	}
	out.body = fresh.body
	out.Caption = strings.Replace(f.Caption, f.grid.caption, fresh.Caption, 1)
	out.Alt = strings.Replace(f.Alt, f.grid.alt, fresh.Alt, 1)
	return &out, nil
}
