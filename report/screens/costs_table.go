package screens

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/protocol"
	"fence/internal/display"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

// This file builds the table on the screen of costs.

// labels returns a listing with the algorithm, the knobs and any further label columns of some rows.
func (t costTable) labels(rows []int, further ...string) *document.Listing {
	l := &document.Listing{Requested: true, Rows: make([][]document.Cell, len(rows))}
	for _, name := range slices.Concat([]string{"algorithm"}, t.knobs, further) {
		column, write := document.Column{Head: name, Left: true}, func(i int) string { return t.exactLabel(name, i) }
		if strings.HasSuffix(name, "_ms") && !slices.ContainsFunc(t.Numbers(name), math.IsNaN) {
			column, write = document.Column{Head: axisName(name)}, t.durationWriter(name)
		}
		addColumn(l, column, rows, func(i int) document.Cell { return document.Cell{Text: write(i)} })
	}
	return l
}

// columnOf returns the column that has a row's cost: the measure, or its substitute.
func (t costTable) columnOf(row int) string {
	other := t.words.substitute
	if !t.isMeasured(row) && t.measure.Name == t.asked && other != "" && !math.IsNaN(t.Number(other, row)) {
		return other
	}
	return t.measure.Name
}

// addSizes adds a column of costs for each number of processes, or for five of them.
func (t costTable) addSizes(l *document.Listing) {
	const mostSizes = 5
	sizes := sliceutil.Distinct(slices.Sorted(slices.Values(t.Numbers("n"))))
	if len(sizes) > mostSizes {
		sizes = sliceutil.Map(sliceutil.UpTo(mostSizes), func(k int) float64 {
			return sizes[k*(len(sizes)-1)/(mostSizes-1)]
		})
	}
	labels := append([]string{"algorithm"}, t.knobs...)
	key := func(i int) string {
		return strings.Join(sliceutil.Map(labels, func(name string) string { return t.exactLabel(name, i) }), "\x00")
	}
	for k, n := range sizes {
		values, style, head := map[string]string{}, display.Style(0), views.Short(n)
		for _, i := range t.RowsWhere("n", int(n)) {
			values[key(i)] = t.text(t.columnOf(i), i)
		}
		if k == 0 {
			head = "n=" + head
		}
		if k == len(sizes)-1 {
			style = display.Bold
		}
		addColumn(l, document.Column{Head: head, Group: t.name(), Optional: style == 0}, t.largest,
			func(i int) document.Cell { return document.Cell{Text: values[key(i)], Style: style} })
	}
}

// addCosts adds the costs and their formulas, and returns the notes on them. Setting is any that was measured.
func (t costTable) addCosts(l *document.Listing, setting protocol.Setting) (notes document.Prose) {
	t.addSizes(l)
	addColumn(l, document.Column{Head: "formula", Optional: true}, t.largest,
		func(i int) document.Cell { return t.formula(i, setting) })
	var remarks []string
	for k, i := range t.largest {
		switch {
		case t.columnOf(i) != t.measure.Name:
			remarks = append(remarks, "* "+sentence(t.words.substituteMeans, l.Rows[k][0].Text))
			l.Rows[k][0].Text += " *"
		case !t.isMeasured(i):
			remarks = append(remarks, `A "-" means that no run of the algorithm gave a result.`)
		}
	}
	notes = document.Sentences(sliceutil.Distinct(remarks)...)
	if t.words.second == "" || t.measure.Name != t.asked {
		return append(notes, document.Glossary(t.meaning())...)
	}
	addColumn(l, document.Column{Head: t.words.secondHead, Optional: true}, t.largest, func(i int) document.Cell {
		if x := t.Number(t.words.second, i); !math.IsNaN(x) {
			return document.Cell{Text: fmt.Sprintf("%.1f", x)}
		}
		return document.Cell{Text: "-"}
	})
	return append(notes, document.Glossary(fmt.Sprintf(t.words.secondMeans, t.Plain("n", t.largest[0])))...)
}

// formula returns the published formula of a row's cost.
func (t costTable) formula(row int, setting protocol.Setting) document.Cell {
	a, err := t.family.Algorithm(t.Plain("algorithm", row))
	if err != nil {
		return document.Cell{}
	}
	setting.N = int(t.Number("n", row))
	for _, knob := range t.knobs {
		setting = setting.With(knob, t.exactLabel(knob, row))
	}
	return document.Cell{Text: t.family.FormulaText(a, t.measure.Name, setting)}
}

// addPromises adds what the algorithms promise, and returns the note on it. A run without a violation proves nothing,
// so the column does not depend on the runs.
func (t costTable) addPromises(l *document.Listing) document.Prose {
	if !t.differInOnePromise() {
		const width = 26 // a longer list would displace the costs
		addColumn(l, document.Column{Head: "not guaranteed", Left: true}, t.largest, func(i int) document.Cell {
			rules := sliceutil.Map(t.unpromisedRules(i), label.Rule)
			text := strings.Join(rules, ", ")
			if len(text) > width && len(rules) > 1 {
				text = fmt.Sprintf("%s, %d more", rules[0], len(rules)-1)
			}
			return document.Cell{Text: text, Style: display.Yellow}
		})
		return nil
	}
	addColumn(l, document.Column{Head: t.words.promise}, t.largest, func(i int) document.Cell {
		if len(t.unpromisedRules(i)) > 0 {
			return document.Cell{Text: "no", Style: display.Dim}
		}
		return document.Cell{Text: "yes", Style: display.Bold}
	})
	return document.Glossary(t.words.promiseMeans)
}

// addLeadMeasures adds the measures of a long-running leader, and returns the notes on them.
func (t costTable) addLeadMeasures(l *document.Listing) document.Prose {
	for _, m := range views.LeadMeasures(t.family, t.Frame) {
		if !slices.ContainsFunc(t.Numbers(m.Name), func(x float64) bool { return !math.IsNaN(x) }) {
			continue
		}
		style := display.Style(0)
		if m.Name == t.measure.Name {
			style = display.Bold
		}
		const headWidth = 8
		head := strings.Join(display.Wrap(t.Label(m.Name), headWidth), "\n")
		addColumn(l, document.Column{Head: head, Optional: style == 0 && m.Needs != ""}, t.largest,
			func(i int) document.Cell { return t.countCell(m.Name, i, style) })
	}
	return document.Glossary("A takeover lasts from the crash of a leader until a new leader starts work.",
		"A write is called stale if it is applied after another leader has taken over.")
}

// compareWithBaseline returns the table and the answer for paired differences.
func (t costTable) compareWithBaseline() (l *document.Listing, answer, detail string) {
	d := differencesOf(t.View, t.measure.Name+"_diff")
	rows, baseline := t.largest, t.exactLabel(d.axis, d.baseline)
	if d.axis != "algorithm" {
		baseline = d.axis + "=" + baseline
	}
	if d.axis == "n" {
		rows = t.RowsWhere()
	}
	l = t.labels(rows, "n")
	addColumn(l, document.Column{Head: breakInTwo(t.name())}, rows,
		func(i int) document.Cell { return t.cell(t.measure.Name, i) })
	d.addColumns(l, rows)
	answer, detail = d.answer(rows, t.name(), baseline, "runs")
	if len(rows) < t.Rows() {
		detail = strings.TrimSpace(detail + " This counts the rows with n=" + t.Plain("n", rows[0]) + ".")
	}
	return l, answer, detail
}
