package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"gonum.org/v1/plot/vg"

	"fence/fencekit/outfile"
	"fence/internal/experiment/sweepspec"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
	"fence/plots"
)

// isPicture says whether a form is one of a picture.
func isPicture(format string) bool { return slices.Contains(plots.Formats(), format) }

// withPictures are some forms and those of pictures.
func withPictures(forms []string) []string { return append(slices.Clone(forms), plots.Formats()...) }

// look holds the flags that say how a picture looks, and what they mean.
type look struct {
	a             *app
	flags         *pflag.FlagSet
	only          []string // the flags that mean nothing without a picture
	name, title   string
	untitled      bool              // --title is set to the empty text
	names         map[string]string // of lanes
	legend        bool              // of lanes
	ownClocks     bool              // of lanes
	across, down  string            // width and height
	resolution    string
	dpi           int // what it says
	theme         plots.Theme
	width, height vg.Length // 0 where not given
}

// addLook gives a command the flags of pictures, and names others of its flags that are of pictures alone.
func addLook(o *output, cmd *cobra.Command, others ...string) {
	l := &look{a: o.a, flags: cmd.Flags(), only: append([]string{"theme", "height", "dpi", "title"}, others...)}
	fs := l.flags
	fs.StringVar(&l.name, "theme", plots.Paper().Name,
		"pictures: the colour theme, one of "+strings.Join(themes(), ", "))
	if fs.Lookup("width") == nil {
		l.only = append(l.only, "width")
		fs.StringVar(&l.across, "width", "",
			"pictures: the width: single or double (one or two columns of a paper), or a `length` such as 5in or 12cm")
	}
	fs.StringVar(&l.title, "title", "", "pictures: a title to replace the default one; '' for none")
	fs.StringVar(&l.down, "height", "", "pictures: the height, a `length` such as 4in (default: fit the content)")
	fs.StringVar(&l.resolution, "dpi", "300", "PNG: `pixels` per inch")
	complete(cmd, "theme", themes()...)
	complete(cmd, "width", "single", "double")
	o.look = l
}

// addLaneLook gives a command the flags of pictures with lanes.
func addLaneLook(o *output, cmd *cobra.Command, others ...string) {
	addLook(o, cmd, append(others, "by-order", "legend", "lane-names")...)
	cmd.Flags().BoolVar(&o.look.legend, "legend", true, "pictures: show a legend")
	cmd.Flags().StringToStringVar(&o.look.names, "lane-names", nil, "pictures: rename lanes, such as `C1=billing,S=orders`")
}

// addMessageLook gives a command the flags of pictures with lanes of messages.
func addMessageLook(o *output, cmd *cobra.Command) {
	addLaneLook(o, cmd, "own-clocks")
	cmd.Flags().BoolVar(&o.look.ownClocks, "own-clocks", false,
		"pictures: place each event at the time shown by its own process's clock")
}

// themes are the names of the themes.
func themes() (names []string) {
	return sliceutil.Map(plots.Themes(), func(t plots.Theme) string { return t.Name })
}

// settle reads the flags for a form. Those of pictures are refused where none is made.
func (l *look) settle(format string) error {
	if !isPicture(format) {
		return l.refused(format)
	}
	l.untitled = l.title == "" && l.flags.Changed("title")
	var errs [4]error
	l.theme, errs[0] = themeNamed(l.name)
	l.width, errs[1] = l.length("width", l.across, 1)
	l.height, errs[2] = l.length("height", l.down, 0.5)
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
	given := givenOf(l.flags, l.only...)
	if given == nil || l.a.outputs.include(isPicture) {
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
	return plots.Theme{}, noneOf("theme", name, themes())
}

// noneOf is the error about a flag whose value is none of some names.
func noneOf(flag, value string, names []string) error {
	hint := usererr.Hint("did you mean %q? ", value, names)
	return fmt.Errorf("%s = %q: %smust be one of %s", flag, value, hint, strings.Join(names, ", "))
}

// longest is the longest side of a picture, in inches.
const longest = 100

// length reads the width or height of a picture, which is at least so many inches. Nothing given is 0.
func (l *look) length(name, text string, least float64) (vg.Length, error) {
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
	d, err := sweepspec.Length(text)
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
		f.Title = ""
	}
	if l.width != 0 {
		f.Width = l.width
	}
	if l.height != 0 {
		f.Height = l.height
	}
}

// picture writes a picture that no experiment has made.
func (o *output) picture(f *plots.Figure, err error) error {
	return o.pictureOf(views.Origin{}, f, err)
}

// pictureOf writes a picture with its origin, unless making it has failed.
func (o *output) pictureOf(origin views.Origin, f *plots.Figure, failure error) error {
	from, err := o.a.complete(origin).Picture()
	if err := cmp.Or(failure, err); err != nil {
		return err
	}
	return o.figureFrom(from, f)
}

// figureFrom writes a picture, and beside its file the title, the caption and the alternative text: both or none.
func (o *output) figureFrom(from plots.Origin, f *plots.Figure) error {
	b, err := o.drawn(from, f)
	if err != nil {
		return err
	}
	if _, err := o.w.Write(b); err != nil || o.meta == nil {
		return errors.Join(err, o.commitAlone())
	}
	if _, err := io.WriteString(o.meta, f.Text()); err != nil {
		return err
	}
	return outfile.Commit(o.meta, o.main)
}

// drawn draws a picture in the look that is asked for. What is interrupted meanwhile is not written.
func (o *output) drawn(from plots.Origin, f *plots.Figure) ([]byte, error) {
	o.look.on(f)
	f.Origin = from
	b, err := f.Bytes(o.format)
	if o.a.ctx.Err() != nil {
		o.a.finished()
		return nil, o.aborted(o.a.ctx.Err())
	}
	return b, err
}

// pages writes the pages of a picture, each to a file of its own with its number before the extension, and with its
// text beside it: all or none. It lets go of each when it is written.
func (o *output) pages(from plots.Origin, figures []*plots.Figure) error {
	if o.main == nil || o.main.Direct() {
		return fmt.Errorf("output: cannot write %d pages to one stream; "+
			"name a file with -o, or give a --height that fits all lanes", len(figures))
	}
	o.close()
	var files []*outfile.File
	defer func() {
		for _, f := range files {
			f.Abort()
		}
	}()
	report := o.a.progress(pageByPage)
	for i, f := range figures {
		b, err := o.drawn(from, f)
		if err != nil {
			return err
		}
		text := f.Text()
		figures[i] = nil // it holds its pixels
		name := numbered(o.file, i+1)
		for _, part := range []struct {
			name    string
			content []byte
		}{{name + plots.Beside, []byte(text)}, {name, b}} {
			file, err := o.a.unfinished.Create(part.name)
			if err != nil {
				return err
			}
			files = append(files, file)
			if _, err := file.Write(part.content); err != nil {
				return err
			}
		}
		if report != nil {
			report(i+1, len(figures))
		}
	}
	o.a.finished()
	return outfile.Commit(files...)
}

// numbered adds a number to the name of a file, before its extension.
func numbered(name string, n int) string {
	ext := filepath.Ext(name)
	return strings.TrimSuffix(name, ext) + "-" + strconv.Itoa(n) + ext
}
