package plots

import (
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame/evidence"
	"fence/internal/arith"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// This file draws the cells of a heat map that have no value, or one that leaves out runs.

// eachRow calls a function for each row of a facet whose cell is within the limits.
func (h *heatmap) eachRow(pl *chart.Plot, c draw.Canvas, visit func(row int, r vg.Rectangle)) {
	for _, row := range h.rows[pl.Facet] {
		if r, shown := pl.Cell(c, h.at[row]); shown {
			visit(row, r)
		}
	}
}

// noneInCell replaces the 0 of a cell without events on a linear scale.
const noneInCell = "none"

// blankEventless removes the estimates of the rows without events, for which a logarithmic scale has no colour.
func (h *heatmap) blankEventless() {
	for _, row := range sliceutil.Where(h.all(), h.unseen) {
		h.ys[row] = math.NaN()
		h.reasons[row] = evidence.NoneSeen
	}
}

// blank says why a row has no colour, or returns "" if it has one.
func (h *heatmap) blank(row int) string {
	switch {
	case h.kind(row, false) == lowerLimit:
		return lowerLimitOnly
	case h.kind(row, false) != upperLimit:
		return h.reasons[row]
	case h.reasons[row] == evidence.NoneSeen:
		return noEvent
	case h.hasBothLimits(row):
		return bothLimits
	}
	return limitOnly
}

// findBlanks lists the reasons why cells have no value. That of a cell without a row comes first.
func (h *heatmap) findBlanks() {
	reasons := sliceutil.Where(sliceutil.Map(h.all(), h.blank), func(reason string) bool { return reason != "" })
	slices.Sort(reasons)
	if len(h.ys) < h.cellCount() || slices.Contains(reasons, evidence.NoValue) {
		h.blanks = []string{evidence.NoValue}
	}
	h.blanks = sliceutil.Distinct(append(h.blanks, reasons...))
}

// blankCell draws a cell without a value, in the hatch pattern of the i-th reason.
func blankCell(i int) chart.Thumb {
	hatches := []canvas.Hatch{canvas.Back, canvas.Cross, canvas.Level, canvas.Upright}
	return func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
		style := Style{Color: p.Muted, Fill: p.Background, Hatch: hatches[i%len(hatches)]}
		canvas.FillRect(c, r, style, 1.6*p.Gap, p.Hair)
	}
}

// drawFlags draws the patterns of all reasons but the first, and the rings. The offsets are those of the cells' edges.
func (h *heatmap) drawFlags(pl *chart.Plot, c draw.Canvas, near, far vg.Length) {
	p := pl.P
	h.eachRow(pl, c, func(row int, r vg.Rectangle) {
		r, _ = chart.Clip(c, canvas.Rect(r.Min.X+near, r.Min.Y+near, r.Max.X+far, r.Max.Y+far))
		if i := slices.Index(h.blanks, h.blank(row)); i > 0 {
			blankCell(i)(p, c, r)
		}
		if h.omissions[row].Omitted > 0 && !math.IsNaN(h.ys[row]) {
			radius := min(0.9*p.Mark, r.Size().X/5, r.Size().Y/5)
			cornerRing(p, c, r.Max.Sub(vg.Point{X: 1.5 * radius, Y: 1.5 * radius}), radius)
		}
	})
}

// limitText formats an upper limit for a cell. It is rounded up, to one digit if it needs an exponent.
func limitText(limit float64) string {
	digits := 2
	if math.Abs(limit) < 1e-3 {
		digits = 1
	}
	return "< " + numfmt.Compact(arith.RoundUp(limit, digits))
}

// limitsInCell returns the text of a cell that has an upper limit but no estimate. It includes a positive lower
// limit if that fits, so that the other cells need no smaller numbers.
func (h *heatmap) limitsInCell(colors chart.Axis, row int, fits func(string) bool) string {
	upper := limitText(colors.InUnit(h.highs[row]))
	if !h.hasBothLimits(row) {
		return upper
	}
	low := -arith.RoundUp(-colors.InUnit(h.lows[row]), 1)
	if both := numfmt.Compact(low) + "–" + strings.TrimPrefix(upper, "< "); fits(both) {
		return both
	}
	return upper
}

// limitTexts returns the texts of the cells that have only limits. A size of 0 means that there are none.
func (h *heatmap) limitTexts(pl *chart.Plot, c draw.Canvas, size vg.Length) (texts []chart.Text) {
	p, scale := pl.P, pl.Colors()
	h.eachRow(pl, c, func(row int, r vg.Rectangle) {
		if kind := h.kind(row, false); size > 0 && (kind == upperLimit || kind == lowerLimit) {
			limit := h.lowerLimitText(scale.Axis, row)
			if kind == upperLimit {
				fits := func(text string) bool { return p.TextStyle(size, p.Ink).Width(text) <= 0.9*r.Size().X }
				limit = h.limitsInCell(scale.Axis, row, fits)
			}
			texts = append(texts, chart.Text{Text: limit, Style: p.TextStyle(size, p.Ink),
				At: canvas.Toward(r.Min, r.Max, 0.5), Align: canvas.Center, Ground: p.Background})
		}
	})
	return texts
}

// addLimitGrounds clears the hatching behind the upper limits.
func (h *heatmap) addLimitGrounds(pl *chart.Plot, size func(draw.Canvas) vg.Length) {
	if len(h.limits) == 0 && !h.linearKey.lowerLimits {
		return
	}
	pl.Add(chart.Painter(func(c draw.Canvas, _ *plot.Plot) {
		for _, text := range h.limitTexts(pl, c, size(c)) {
			c.SetColor(text.Ground)
			c.Fill(canvas.Grow(text.Bounds(), pl.P.Thin, pl.P.Thin).Path())
		}
	}))
}

// cornerRing draws a small ring that is visible on every colour.
func cornerRing(p *canvas.Renderer, c vg.Canvas, at vg.Point, radius vg.Length) {
	canvas.DrawShape(Disc, c, at, radius, p.Thin, p.Background)
	canvas.DrawShape(Ring, c, at, radius, p.Thin, p.Ink)
}

// emptyPanelText says in the middle of a panel without any value why it has none.
func (h *heatmap) emptyPanelText(pl *chart.Plot, c draw.Canvas) (texts []chart.Text) {
	p, rows := pl.P, h.rows[pl.Facet]
	if pl.Facet >= len(h.fields) || len(h.rowsOf(gap, false, rows)) < len(rows) {
		return nil
	}
	reason := "no rows"
	if rows != nil {
		reason = strings.Join(sliceutil.Distinct(sliceutil.Map(rows, h.blank)), " or ")
	}
	lines, pitch := p.Wrap(p.NoteSize, reason, c.Size().X), 1.2*p.NoteSize
	for i, line := range lines {
		at := c.Center().Add(vg.Point{Y: pitch * (vg.Length(len(lines)-1)/2 - vg.Length(i))})
		text := chart.Text{Text: line, Style: p.TextStyle(p.NoteSize, p.Ink), At: at, Align: canvas.Center}
		if !canvas.Within(text.Bounds(), c.Rectangle) { // the legend has the reason too
			return nil
		}
		texts = append(texts, text)
	}
	return texts
}

// addEmptyPanelText writes the text of an empty panel on a clear ground.
func (h *heatmap) addEmptyPanelText(pl *chart.Plot) {
	p := pl.P
	pl.Add(chart.Painter(func(c draw.Canvas, _ *plot.Plot) {
		for _, text := range h.emptyPanelText(pl, c) {
			r, pad := text.Bounds(), p.NoteSize/4
			r, _ = chart.Clip(c, canvas.Rect(r.Min.X-pad, r.Min.Y-pad, r.Max.X+pad, r.Max.Y+pad))
			c.SetColor(p.Background)
			c.Fill(r.Path())
		}
	}))
	pl.Write(func(c draw.Canvas) []chart.Text { return h.emptyPanelText(pl, c) })
}

// addFlagKey adds the legend entries of the patterns, the rings and the baseline.
func (h *heatmap) addFlagKey(pl *chart.Plot) {
	for i, reason := range h.blanks {
		if slices.Contains([]string{noEvent, limitOnly, bothLimits}, reason) {
			// The cells may have no space for their own limits.
			rows := sliceutil.Where(h.all(), func(row int) bool { return h.blank(row) == reason })
			limit := pl.Colors().InUnit(slices.Max(valuesAt(h.highs, rows)))
			reason = strings.Replace(reason, noEvent, evidence.NoneSeen, 1) + ": all " + limitText(limit)
		}
		pl.Legend.Add(reason, blankCell(i))
	}
	if text := h.linearKey.omissions; text != "" {
		pl.Legend.Add(text, func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
			cornerRing(p, c, canvas.Toward(r.Min, r.Max, 0.5), 0.9*p.Mark)
		})
	}
	h.addBaselineKey(pl)
}
