package study

import (
	"cmp"
	"errors"
	"io"
	"slices"

	"github.com/janpfeifer/gonb/gonbui"
	"gonum.org/v1/plot/vg"

	"fence/fencekit/nb"
	"fence/internal/wording"
	"fence/plots"
)

// Figure is a figure that is still being described. It is made when it is shown or saved.
//
// A place on an axis is a number, or a duration such as "250ms" where the axis is one of time. What is said of the axes of a
// [Stack] or [Row] is said of each of its panels.
type Figure struct {
	kind   string
	make   func(Figure) (*plots.Figure, error) // from the description as it is by then
	panels []Figure

	t               Table
	x, y            axis
	by, names       []string
	intervals       string
	finish          plots.Finish
	points, letters bool

	title         string
	width, height vg.Length
	serif         bool
	typeSize      float64
}

// Title writes a title above the figure.
func (f Figure) Title(text string) Figure {
	f.title = text
	return f
}

// Letters labels the panels (a), (b), (c).
func (f Figure) Letters() Figure {
	if f.panels == nil {
		fail("Letters: applies to a Stack or a Row")
	}
	f.letters = true
	return f
}

// Size sets the size of the file, as in "3.5in", "8cm", "single" or "double" for the columns of a page. "" is the size that suits.
func (f Figure) Size(width, height string) Figure {
	f.width, f.height = length("width", width), length("height", height)
	return f
}

// Serif sets the figure in a typeface like Times, in place of one like Arial.
func (f Figure) Serif() Figure {
	f.serif = true
	return f
}

// TypeSize sets the size of labels in points, and all other type in proportion. The default is 8.
func (f Figure) TypeSize(points float64) Figure {
	if !(points >= 4 && points <= 72) {
		fail("type size = %v: must be from 4 to 72 points", points)
	}
	f.typeSize = points
	return f
}

func length(what, text string) vg.Length {
	if named, ok := map[string]vg.Length{"": 0, "single": plots.SingleColumn, "double": plots.DoubleColumn}[text]; ok {
		return named
	}
	l, err := wording.Length(text)
	if err != nil || l == 0 {
		fail("%s = %q: must be single, double, or a length with its unit, such as 3.5in, 9cm, 88mm or 252pt", what, text)
	}
	return l
}

// Figure returns the plain figure, for all that package plots can do.
func (f Figure) Figure() *plots.Figure { return nb.Must(f.made()) }

func (f Figure) made() (*plots.Figure, error) {
	if f.make == nil {
		return nil, errors.New("study: there is nothing to draw; make a figure with Plot")
	}
	made, err := f.make(f)
	if err != nil {
		return nil, err
	}
	made.Title, made.Theme.Serif = cmp.Or(f.title, made.Title), f.serif || made.Theme.Serif
	made.Width, made.Height = cmp.Or(f.width, made.Width), cmp.Or(f.height, made.Height)
	if f.typeSize != 0 {
		made.Theme = made.Theme.WithType(vg.Points(f.typeSize))
	}
	return made, nil
}

// sized returns the plain figure with its size spelled out, so that it is shown as it is saved.
func (f Figure) sized() (made *plots.Figure, err error) {
	if made, err = f.made(); err == nil && made.Height == 0 {
		made.Width, made.Height, err = made.Size()
	}
	return made, err
}

// Wrap takes a figure of package plots, for a panel or to be sized and saved. plots.FromGonum makes one of a plot of gonum's.
func Wrap(figure *plots.Figure) Figure {
	return Figure{kind: "a figure that is already made", make: func(Figure) (*plots.Figure, error) {
		copied := *cmp.Or(figure, new(plots.Figure)) // one that is empty says so when it is drawn
		return &copied, nil
	}}
}

// Stack sets figures one below the other. Plots over the same column share its axis, and equal legends stand once.
func Stack(panels ...Figure) Figure { return arrange(1, panels) }

// Row sets figures side by side, across both columns of a page. Equal legends stand once.
func Row(panels ...Figure) Figure { return arrange(len(panels), panels) }

// arrange makes a figure of panels, which is as wide as the widest and takes the type that any of them was given.
func arrange(columns int, panels []Figure) Figure {
	whole := Figure{panels: slices.Clone(panels), make: func(f Figure) (*plots.Figure, error) {
		made := make([]*plots.Figure, len(f.panels))
		for i, panel := range f.panels {
			var err error
			panel.x.seconds = slices.ContainsFunc(f.panels, func(p Figure) bool { return p.x.seconds && p.x.column.Name == panel.x.column.Name })
			if made[i], err = panel.made(); err != nil {
				return nil, err
			}
		}
		layout := plots.Layout{Columns: columns, Unlettered: !f.letters, ShareX: columns == 1}
		if whole, err := layout.Figure(made...); err == nil {
			return whole, nil
		}
		layout.ShareX = false // the axes differ, and each panel keeps its own
		return layout.Figure(made...)
	}}
	if columns > 1 {
		whole.width = plots.DoubleColumn
	}
	for _, panel := range panels {
		whole.width, whole.serif = max(whole.width, panel.width), whole.serif || panel.serif
		whole.typeSize = cmp.Or(whole.typeSize, panel.typeSize)
	}
	return whole
}

// Save writes the figure to files, each in the format of its ending, .png, .pdf, .svg or .eps, with its caption in a .txt beside it. A
// notebook shows what was saved.
func (f Figure) Save(path string, more ...string) {
	checkWhole()
	paths, made := append([]string{path}, more...), nb.Must(f.sized())
	for _, path := range paths { // before any is written
		nb.Must(plots.FormatOf(path))
	}
	for _, path := range paths {
		nb.Check(made.SaveForPaper(path))
	}
	if gonbui.IsNotebook {
		nb.Show(made)
	}
	sayWrote(paths)
}

// SaveForPaper writes one file. It is how nb.Save saves a figure.
func (f Figure) SaveForPaper(path string) error {
	checkWhole()
	return nb.Must(f.sized()).SaveForPaper(path)
}

// Words returns title, caption and alternative text, which are empty for a figure that cannot be made.
func (f Figure) Words() (title, caption, alt string) {
	if made, err := f.made(); err == nil {
		return made.Words()
	}
	return "", "", ""
}

// Bytes is that of the plain figure. With it and EncodeScreen, nb.Show shows a figure.
func (f Figure) Bytes(format string) ([]byte, error) {
	made, err := f.made()
	if err != nil {
		return nil, err
	}
	return made.Bytes(format)
}

// EncodeScreen writes a PNG of the figure as it would be saved.
func (f Figure) EncodeScreen(w io.Writer, scale int) error {
	made, err := f.sized()
	if err != nil {
		return err
	}
	return made.EncodeScreen(w, scale)
}
