package plots

import (
	"fmt"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"

	"fence/fencekit/trace"
	"fence/internal/signature"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/scene"
)

// Pages returns the lanes in as many figures as it takes for none to be higher than a height, in the theme of the
// lanes and its width. In a lease log the lanes of services and resources are on every page, and the clients are
// divided. It fails as Figure does, and if not even one lane fits.
func (l *Lanes) Pages(height vg.Length) ([]*Figure, error) {
	w, err := l.window()
	if err != nil {
		return nil, err
	}
	fixed, moving := l.divided()
	room, err := l.perPage(w, height, fixed, moving)
	if err != nil {
		return nil, err
	}
	var pages []*Figure
	chunks := slices.Collect(slices.Chunk(moving, room))
	if len(chunks) == 0 {
		chunks = [][]string{nil}
	}
	for i, part := range chunks {
		page := *l
		if len(chunks) > 1 {
			page.Actors = l.inOrder(append(slices.Clone(fixed), part...))
		}
		f, err := page.Figure()
		if err != nil {
			return nil, err
		}
		f.Theme, f.page = Theme(l.renderer().Theme), signature.Page(0)
		if len(chunks) > 1 {
			f.page = signature.Page(i + 1)
			f.Title = strings.TrimSpace(fmt.Sprintf("%s (%d of %d)", f.Title, i+1, len(chunks)))
		}
		pages = append(pages, f)
	}
	return pages, nil
}

// divided returns the actors that are on every page, and those that are divided.
func (l *Lanes) divided() (fixed, moving []string) {
	for _, name := range l.laneNames() {
		i := slices.IndexFunc(l.base.AllActors, func(a trace.Actor) bool { return a.Name == name })
		if role := l.base.AllActors[i].Role; l.log.IsLease() &&
			(role == trace.RoleService || role == trace.RoleResource) {
			fixed = append(fixed, name)
		} else {
			moving = append(moving, name)
		}
	}
	return fixed, moving
}

// inOrder returns the chosen actors in the order of the lanes.
func (l *Lanes) inOrder(chosen []string) []string {
	return slices.DeleteFunc(slices.Clone(l.laneNames()), func(name string) bool { return !slices.Contains(chosen, name) })
}

// perPage returns how many of the moving actors fit on a page beside the fixed ones. All legends are as large as that
// of all lanes, at most.
func (l *Lanes) perPage(w *scene.Window, height vg.Length, fixed, moving []string) (int, error) {
	p := (&Figure{Theme: l.Theme}).withKey(false).renderer()
	charts := &chartOnce{l: l, w: w}
	whole := charts.of(p)
	_, entries := whole.Build(p.Width)
	f := &Figure{Theme: Theme(p.Theme), Title: l.title(charts), Caption: l.caption(charts).String()}
	f.notes = notesOf(l.log.Header)
	of := func(lanes float64) vg.Length {
		s := chart.Custom{
			Build: func(p *canvas.Renderer, _ vg.Length) (*plot.Plot, chart.Legend) {
				return chart.NewPlot(p), entries
			},
			PlotHeight: func(p *canvas.Renderer, _ vg.Length) vg.Length {
				return vg.Length(lanes)*scene.UnitHeight(p) + whole.AxisHeight(p)
			},
			LegendBelow: l.LegendBelow && !l.NoLegend,
		}
		return f.around(p, p.Width) + s.Height(p, p.Width-2*p.Margin())
	}
	tallest := func(perPage int) vg.Length {
		units := whole.UnitsOf(fixed)
		for part := range slices.Chunk(moving, perPage) {
			units = max(units, whole.UnitsOf(slices.Concat(fixed, part)))
		}
		return of(units)
	}
	if of(whole.Units) <= height {
		return max(len(moving), 1), nil
	}
	f.Title += " (00 of 00)"
	n := 1
	for n < len(moving) && tallest(n+1) <= height {
		n++
	}
	if least := tallest(1); least > height {
		return 0, pkg.In("lanes").Errorf("height = %.3g in: "+
			"must be at least %.3g in to fit one lane on a page (the diagram has %s)",
			float64(height/vg.Inch), float64(least/vg.Inch), counted(len(moving), "lane"))
	}
	return n, nil
}

// Fit returns how many lanes Pages puts on its first page, and how many there are. It fails as Pages does.
func (l *Lanes) Fit(height vg.Length) (fit, of int, err error) {
	w, err := l.window()
	if err != nil {
		return 0, 0, err
	}
	fixed, moving := l.divided()
	n, err := l.perPage(w, height, fixed, moving)
	if err != nil {
		return 0, 0, err
	}
	return len(fixed) + min(n, len(moving)), len(fixed) + len(moving), nil
}
