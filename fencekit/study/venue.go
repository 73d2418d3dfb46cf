package study

import (
	"cmp"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

// venue is the page layout of a publisher's template.
type venue struct {
	name         string
	column, page vg.Length // the widths of one column and of the whole text
	serif        bool
	typeSize     float64 // of axis labels, in points
	dpi          int     // of PNG; 0 if the publisher names none
}

// texPoint is TeX's pt, which is slightly smaller than the PostScript point.
const texPoint = vg.Inch / 72.27

// ieeeDPI is above the 600 dpi that IEEE asks line art to exceed.
const ieeeDPI = 650

// venues lists the templates that For knows. All set their text in a serif typeface. Where a template has no rule for
// figures, labels are one or two points smaller than the body text.
var venues = []venue{
	// IEEEtran.cls has two columns of 21 picas in 43 picas. IEEE rounds these up to 3.5 in and 7.16 in, which do not
	// fit. The conference template asks for figure labels in 8 pt Times.
	{"ieee", 252 * texPoint, 516 * texPoint, true, 8, ieeeDPI},
	// With the options conference and compsoc, IEEEtran.cls has a text width of 7 in, and 0.25 in between the columns.
	{"ieee-compsoc", 3.375 * vg.Inch, 7 * vg.Inch, true, 8, ieeeDPI},
	// usenix-2020-09.sty: \textwidth is 7 in and \columnsep 0.33 in. The body is 10 pt Times.
	{"usenix", (7 - 0.33) / 2 * vg.Inch, 7 * vg.Inch, true, 8, 0},
	// acmart.cls, format sigconf: US letter with margins of 54 pt and a \columnsep of 24 pt. The body is 9 pt
	// Libertine.
	{"acm", (8.5*vg.Inch - (2*54+24)*texPoint) / 2, 8.5*vg.Inch - 2*54*texPoint, true, 8, 0},
	// llncs.cls has one column of 12.2 cm. The body is 10 pt Computer Modern. Line drawings need 800 dpi.
	{"lncs", 12.2 * vg.Centimeter, 12.2 * vg.Centimeter, true, 9, 800},
}

// For sets the width, the typeface, the font size and the resolution to suit a publisher's template, so that the figure
// can be included without scaling:
//
//	venue           one column  two columns  labels  PNG
//	"ieee"          3.487 in    7.14 in      8 pt    650 dpi
//	"ieee-compsoc"  3.375 in    7 in         8 pt    650 dpi  (IEEEtran with [conference,compsoc])
//	"usenix"        3.335 in    7 in         8 pt    300 dpi
//	"acm"           3.337 in    7.006 in     8 pt    300 dpi
//	"lncs"          12.2 cm     12.2 cm      9 pt    800 dpi
//
// The typeface is that of [Figure.Serif]. The figure spans one column, unless it is a [Row] or another wide figure.
// [Figure.Size], [Figure.TypeSize] and [Figure.DPI] take precedence, and "single" and "double" then mean the venue's
// widths. The default title of [Table.Lanes], its notes and its seed move to the caption.
func (f Figure) For(name string) Figure {
	i := slices.IndexFunc(venues, func(v venue) bool { return strings.EqualFold(v.name, name) })
	if i < 0 {
		names := sliceutil.Map(venues, func(v venue) string { return v.name })
		fail("For: venue = %q: must be %s; for any other, use Size, Serif and TypeSize", name,
			textutil.Join(names, "or"))
	}
	f.venue = venues[i]
	return f
}

// DPI sets the resolution of a PNG file, from 20 to 2400 pixels per inch. The default is 300, or what [Figure.For]
// chooses.
func (f Figure) DPI(dpi int) Figure {
	if dpi < 20 || dpi > 2400 {
		fail("DPI: %d: must be from 20 to 2400", dpi)
	}
	f.dpi = dpi
	return f
}

// widthOf returns the width at which a built figure is drawn, or 0 for the default.
func (f Figure) widthOf(made *plots.Figure) vg.Length {
	v := cmp.Or(f.venue, venue{column: plots.SingleColumn, page: plots.DoubleColumn})
	columns := f.columns
	if columns == 0 && f.width == 0 && f.venue.name != "" {
		columns = 1
		fitsColumn := f.isRun || f.chart == marginChart
		if made.Width > 1.5*plots.SingleColumn && !fitsColumn { // the chart has asked for a wide figure
			columns = 2
		}
	}
	switch columns {
	case 1:
		return max(f.width, v.column)
	case 2:
		return max(f.width, v.page)
	}
	return cmp.Or(f.width, made.Width)
}
