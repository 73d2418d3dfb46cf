package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
	"gonum.org/v1/plot/vg"

	"fence/cmd/fence/internal/cmdline"
	"fence/fencekit/sweepspec"
	"fence/internal/sliceutil"
	"fence/plots"
)

// look holds the flags that say how a picture looks, and what they mean.
type look struct {
	a             *App
	flags         *pflag.FlagSet
	only          []string // the flags that mean nothing without a picture
	name, title   string
	untitled      bool              // --title is set to the empty text
	names         map[string]string // of lanes
	legend        bool              // of lanes
	ownClocks     bool              // of lanes
	resolution    string
	dpi           int // what it says
	theme         plots.Theme
	width, height vg.Length // 0 where not given
}

// AddPictureFlags adds --theme, --title and the flags for a picture's size. Others names the command's own flags that
// are an error without a picture.
func (o *Output) AddPictureFlags(others ...string) {
	l := &look{a: o.App, flags: o.cmd.Flags(), only: append([]string{"theme", "height", "dpi", "title"}, others...)}
	fs := l.flags
	fs.StringVar(&l.name, "theme", plots.Paper().Name,
		"pictures: the colour theme, one of "+strings.Join(themes(), ", "))
	if fs.Lookup("width") == nil {
		l.only = append(l.only, "width")
		fs.String("width", "",
			"pictures: the width, as a `length` such as 5in or 12cm, or in journal columns (single or double)")
	}
	fs.StringVar(&l.title, "title", "", "pictures: a title to replace the default one; give '' for no title")
	fs.String("height", "", "pictures: the height, a `length` such as 4in (default: fit the content)")
	fs.StringVar(&l.resolution, "dpi", "300", "PNG: `pixels` per inch")
	cmdline.Complete(o.cmd, "theme", themes()...)
	cmdline.Complete(o.cmd, "width", "single", "double")
	o.look = l
}

// AddLaneFlags is like [Output.AddPictureFlags], for pictures with lanes. If the other flags include own-clocks, it
// adds that too.
func (o *Output) AddLaneFlags(others ...string) {
	o.AddPictureFlags(append(others, "by-order", "legend", "lane-names")...)
	fs := o.cmd.Flags()
	fs.BoolVar(&o.look.legend, "legend", true, "pictures: show a legend")
	fs.StringToStringVar(&o.look.names, "lane-names", nil, "pictures: rename lanes, such as `C1=billing,S=orders`")
	if slices.Contains(others, "own-clocks") {
		fs.BoolVar(&o.look.ownClocks, "own-clocks", false,
			"pictures: place each event at the time shown by its own process's clock")
	}
}

// themes are the names of the themes.
func themes() (names []string) {
	return sliceutil.Map(plots.Themes(), func(t plots.Theme) string { return t.Name })
}

// settle reads the flags for a form. Those of pictures are refused where none is made.
func (l *look) settle(format string) error {
	if !IsPicture(format) {
		return l.refused(format)
	}
	l.untitled = l.title == "" && l.flags.Changed("title")
	var errs [4]error
	l.theme, errs[0] = themeNamed(l.name)
	l.width, errs[1] = l.length("width", 1)
	l.height, errs[2] = l.length("height", 0.5)
	var err error
	l.dpi, err = strconv.Atoi(l.resolution)
	switch given := l.flags.Changed("dpi"); {
	case given && format != "png" && !l.a.outputs.include(func(other string) bool { return other == "png" }):
		errs[3] = fmt.Errorf("dpi = %s: applies only to PNG, but the format is %s", l.resolution, format)
	case err != nil:
		errs[3] = fmt.Errorf("dpi = %q: must be a whole number within [%d, %d]", l.resolution, leastDPI, mostDPI)
	case l.dpi < leastDPI || l.dpi > mostDPI:
		errs[3] = fmt.Errorf("dpi = %d: must be within [%d, %d]", l.dpi, leastDPI, mostDPI)
	}
	return errors.Join(errs[:]...)
}

// The resolutions of PNG.
const leastDPI, mostDPI = 20, 2400

// refused says which flags of pictures were given though no picture is made.
func (l *look) refused(format string) error {
	given := cmdline.Given(l.flags, l.only...)
	if given == nil || l.a.outputs.include(IsPicture) {
		return nil
	}
	return fmt.Errorf("--%s: applies only to pictures, but the format is %s; "+
		"add -o %s.png, or another name that ends in .%s",
		strings.Join(given, ", --"), format, l.flags.Name(), strings.Join(plots.Formats(), ", ."))
}

func themeNamed(name string) (plots.Theme, error) {
	for _, t := range plots.Themes() {
		if t.Name == name {
			return t, nil
		}
	}
	return plots.Theme{}, cmdline.NoneOf("theme", name, themes())
}

// longest is the longest side of a picture, in inches.
const longest = 100

// length reads the width or height of a picture, which is at least so many inches. Nothing given is 0.
func (l *look) length(name string, least float64) (vg.Length, error) {
	text := l.flags.Lookup(name).Value.String()
	switch {
	case !l.flags.Changed(name):
		return 0, nil
	case name == "width" && text == "single":
		return plots.SingleColumn, nil
	case name == "width" && text == "double":
		return plots.DoubleColumn, nil
	}
	words := ""
	if name == "width" {
		words = "single, double or "
	}
	d, err := sweepspec.ParseLength(text)
	if err != nil {
		return 0, fmt.Errorf("%s = %q: must be %sa length with its unit, such as 5in, 12cm, 120mm or 360pt", name, text,
			words)
	}
	if in := float64(d / vg.Inch); in < least || in > longest {
		return 0, fmt.Errorf("%s = %s: must be within [%gin, %din]", name, text, least, longest)
	}
	return d, nil
}

// on gives a figure the look that the flags ask for.
func (l *look) on(f *plots.Figure) {
	f.Theme, f.DPI, f.Title = l.theme, l.dpi, cmp.Or(l.title, f.Title)
	if l.untitled {
		f.Title, f.Theme.Captioned = "", false
	}
	if l.width != 0 {
		f.Width = l.width
	}
	if l.height != 0 {
		f.Height = l.height
	}
}
