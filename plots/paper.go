package plots

import (
	"cmp"
	"fmt"

	"fence/internal/notebook/slider"
)

func init() { slider.ForPaper = forPaper }

// forPaper prepares a figure for the Export button of a notebook's controls.
func forPaper(figure any, controls string, warn func(string)) (slider.Printable, error) {
	var printed *Figure
	switch f := figure.(type) {
	case interface{ onPaper() *Figure }: // a Figure, or a type that embeds one
		printed = f.onPaper()
	case interface{ Figure() *Figure }: // of package study
		printed = f.Figure().onPaper()
	case interface{ Figure() (*Figure, error) }: // Lanes; naming the type would link it into every program
		made, err := f.Figure()
		if err != nil {
			return nil, err
		}
		printed = made.onPaper()
	default:
		return nil, fmt.Errorf("a %T is not a figure of package plots or study", figure)
	}
	printed.controls, printed.Warn = controls, warn
	var err error
	printed.Width, printed.Height, err = printed.Size()
	return printed, err
}

// onPaper returns a copy of the figure for print. A figure that was laid out for a screen gets the Paper theme and the
// width of a page.
func (f *Figure) onPaper() *Figure {
	printed := *f
	if theme := f.renderer().Theme; theme.Name == Screen().Name {
		printed.Theme, printed.Height = Paper(), 0
		printed.Width = min(cmp.Or(f.Width, theme.Width), DoubleColumn)
	}
	return &printed
}
