package leasereport

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"html"
	"html/template"
	"image/color"
	"time"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/lease"
	"fence/internal/sliderhtml"
	"fence/plots"
)

// The widths of the page's pictures, in CSS pixels. A phone gets a narrow drawing with shorter labels, because a
// shrunken one would be unreadable.
const (
	pageWidth  = 1080
	raceWidth  = 750
	phoneWidth = 370
	cardWidth  = 340
)

const pixel = vg.Inch / 96

// drawAt draws a figure without its title and caption, in the type and colours of the page.
func drawAt(f plots.Figure, width int) (sliderhtml.Picture, error) {
	f.Theme = plots.Screen()
	f.Theme.Captioned = false
	f.Theme.LabelSize, f.Theme.TickSize, f.Theme.NoteSize = 14*pixel, 13*pixel, 12*pixel
	if width == phoneWidth {
		f.Theme.LabelSize, f.Theme.TickSize = 13*pixel, 12*pixel
	}
	f.Theme.Ink = color.NRGBA{R: 0x1A, G: 0x1C, B: 0x1F, A: 0xFF}
	f.Title, f.Caption, f.Origin, f.Width = "", "", plots.Origin{}, vg.Length(width)*pixel
	svg, err := f.Bytes("svg")
	return sliderhtml.Picture{SVG: svg, Alt: f.Alt}, err
}

// image returns the HTML of a picture that does not move. If it is wider than a phone, a phone gets its own drawing.
func image(f *plots.Figure, width int) (template.HTML, error) {
	address := func(p sliderhtml.Picture) string {
		return "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(p.SVG)
	}
	wide, err := drawAt(*f, width)
	tag := fmt.Sprintf(`<img class="drawing" alt="%s" src="%s">`, html.EscapeString(f.Alt), address(wide))
	if width <= phoneWidth {
		return template.HTML(tag), err
	}
	narrow, errNarrow := drawAt(*f, phoneWidth)
	tag = fmt.Sprintf(`<picture><source media="(max-width: 640px)" srcset="%s">%s</picture>`, address(narrow), tag)
	return template.HTML(tag), cmp.Or(err, errNarrow)
}

// story is a race as a picture with numbered steps.
type story struct {
	Picture template.HTML
	Steps   []string
}

// storyOf draws and describes a race. It returns nil if there is none.
func storyOf(x *example) (*story, error) {
	if x == nil {
		return nil, nil
	}
	race := plots.Race{From: x.from, To: x.to, Numbered: true}
	f, err := race.Figure(x.logs...)
	if err != nil {
		return nil, err
	}
	picture, err := image(f, raceWidth)
	return &story{picture, race.Steps(x.logs...)}, err
}

func sketchOf(source lease.Sources) (template.HTML, error) {
	f, err := plots.FaultSketch(source)
	if err != nil {
		return "", err
	}
	return image(f, cardWidth)
}

// survivorPicture draws the write that passes the largest margin. It returns "" if there is none.
func (in *intro) survivorPicture() (template.HTML, error) {
	x := in.survivor
	if x == nil {
		return "", nil
	}
	f, err := plots.MarginLanes{Margin: in.largest(), From: x.from, To: x.to, Aligned: true}.Figure(x.logs[0])
	if err != nil {
		return "", err
	}
	return image(f, raceWidth)
}

// marginFigure draws one position of the slider: the lanes beside the curves or, without lanes, the margin chart.
func (r *Report) marginFigure(margin time.Duration) (*plots.Figure, error) {
	sweep, x := r.intro.curves(), r.intro.lanes
	if x == nil {
		return plots.Margin{Chosen: &margin, Lease: r.base.Lease}.Figure(sweep)
	}
	return plots.MarginLanes{Margin: margin, From: x.from, To: x.to, Sweep: sweep, Aligned: true}.Figure(x.logs[0])
}

// slider draws every position of the margin slider. Each has a wide picture, a narrow one and a sentence.
func (r *Report) slider(ctx context.Context) (*sliderhtml.Set, error) {
	in := &r.intro
	set := &sliderhtml.Set{States: make([]sliderhtml.State, len(in.margins))}
	control := sliderhtml.Slider{Name: "Margin", Start: in.nearest(cmp.Or(r.base.Margin, r.base.Lease/3))}
	for _, margin := range in.margins {
		control.Values = append(control.Values, sliderValue(margin, in.margins))
	}
	set.Sliders = []sliderhtml.Slider{control}
	err := inParallel(ctx, len(in.margins), func(i int) error {
		f, err := r.marginFigure(in.margins[i])
		if err != nil {
			return err
		}
		wide, errWide := drawAt(*f, pageWidth)
		narrow, errNarrow := drawAt(*f, phoneWidth)
		set.States[i] = sliderhtml.State{Pictures: []sliderhtml.Picture{wide, narrow},
			HTML: []string{string(r.tradeOff(i))}}
		return cmp.Or(errWide, errNarrow)
	})
	return set, err
}
