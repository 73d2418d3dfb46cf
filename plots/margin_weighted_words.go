package plots

import (
	"slices"
	"strings"

	"fence/fencekit/lease"
	"fence/internal/arith"
	"fence/internal/input/duration"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// This file has the labels and the notes of a margin chart of weighted trials.

// basis returns what the limits of a row rest on, or "" if the frame does not say.
func (q *quantity) basis(row int) string {
	if q.bases == nil {
		return ""
	}
	return q.bases[row]
}

// inPercent reports whether all shares of a panel are large enough to be written as percentages.
func (q *quantity) inPercent() bool { return q.perWrite && chart.LeastPositive(q.values) >= 1e-4 }

// formatRate formats a value. A share of 0.1 % or more is a percentage, and a smaller value is a multiple of a power of
// ten, with the given number of significant digits.
func (q *quantity) formatRate(v float64, digits int) string {
	switch {
	case v <= 0 || v >= 1e-3 && q.percent:
		return q.format(v)
	case q.perWrite && (v >= 1e-3 || q.inPercent()):
		return (&quantity{percent: true}).format(100 * v)
	case v >= 1e-3:
		return numfmt.Prose(arith.Round(v, 2))
	case q.percent:
		return numfmt.Power(v, digits) + " %"
	}
	return numfmt.Power(v, digits)
}

// formatLimit formats an upper limit, rounded up.
func (q *quantity) formatLimit(v float64) string {
	digits := 1
	if v >= 1e-3 || q.inPercent() {
		digits = 2
	}
	return "< " + q.formatRate(arith.RoundUp(v, digits), digits)
}

// weightedWords returns the value of a row, the longest form first. An exact 0 comes with its reason.
func (q *quantity) weightedWords(row int) []string {
	v := q.values[row]
	switch {
	case q.isLimit(row):
		return []string{q.formatLimit(v)}
	case v == 0 && q.basis(row) != "":
		return []string{"0 (" + q.basis(row) + ")", "0"}
	case q.highs != nil && q.highs[row]-q.lows[row] < v/10:
		return []string{q.formatRate(v, 2)}
	}
	return []string{q.formatRate(v, 1)}
}

// noRateWords returns the wordings of the only label of a damage panel in which every rate is exactly 0.
func (d *marginData) noRateWords(q *quantity) []chart.Phrase {
	if bare := d.line(lease.Unprotected); bare != nil {
		value := q.weightedWords(bare.rows[0])[0]
		return []chart.Phrase{{Bold: value + ",", Plain: "even with no protection"}, {Bold: value}}
	}
	value := q.weightedWords(d.lines[0].rows[0])[0]
	return []chart.Phrase{{Bold: value, Plain: "at every margin"}, {Bold: value}}
}

// limitBases returns the distinct bases of the upper limits that are drawn.
func (d *marginData) limitBases() (bases []string) {
	for _, q := range d.panels {
		for _, line := range d.drawn(d.lines, q) {
			for _, row := range sliceutil.Where(line.rows, q.isLimit) {
				bases = append(bases, q.basis(row))
			}
		}
	}
	return sliceutil.Distinct(bases)
}

// weightedBandNote says what the bands and the triangles are, if there are any.
func (d *marginData) weightedBandNote() string {
	var bands, limits string
	for _, q := range d.panels {
		for _, c := range d.banded(q) {
			if d.results(c, q).pieces(c.rows, false) != nil && q.interval != "" {
				bands = "Bands are " + q.interval + "s"
			}
		}
	}
	if first, last := d.span(); first == last {
		bands = strings.Replace(bands, "Bands", "Bars", 1)
	}
	if bases := d.limitBases(); len(bases) > 0 {
		limits = "Where a rate has no estimate, an open triangle marks its upper limit"
		if bases = slices.DeleteFunc(bases, func(s string) bool { return s == "" }); len(bases) > 0 {
			limits += " (" + textutil.Join(bases, "or") + ")"
		}
	}
	return sentences(bands, limits)
}

// yearNote says what a year is, if the figure has a year mark.
func (d *marginData) yearNote() string {
	if !slices.ContainsFunc(d.panels[1:], func(q *quantity) bool { return q.yearMarks() != nil }) {
		return ""
	}
	counter := lease.WorkDestroyed.String()
	if d.t.f.Has(counter+weightedLimit) && d.t.f.Has(counter+"_per_year_high") {
		if yearly := d.t.rateRatio(counter+"_per_year", counter+perWrite); yearly > 0 {
			return "Years are for one lock with " + ratetext.Number(yearly/duration.MeanYearHours) + " writes an hour"
		}
	}
	return "Years are for one lock"
}

// abortsAllNote returns a remark, after a space, if a row does no damage only because it sends next to nothing.
func (d *marginData) abortsAllNote(row int) string {
	if !d.t.f.Has(abortColumn) {
		return ""
	}
	switch percent := d.t.sparse(abortColumn)[row]; {
	case percent >= 100-1e-9:
		return " (where every write is aborted)"
	case percent >= 99.95:
		return " (where almost every write is aborted)"
	}
	return ""
}

// yearlySentence says from which margin the upper limit in every damage panel is at most once a year, for each curve
// that falls below that rate.
func (d *marginData) yearlySentence() string {
	tooOften := func(row int) bool {
		return slices.ContainsFunc(d.panels[1:], func(q *quantity) bool {
			return q.yearlyHighs == nil || q.yearlyHighs[row] > 1
		})
	}
	var parts []string
	for _, c := range d.curves() {
		from := len(c.rows)
		for from > 0 && !tooOften(c.rows[from-1]) {
			from--
		}
		if from == 0 || from == len(c.rows) {
			continue
		}
		part := "from a margin of " + numfmt.Full(d.xs[c.rows[from]]) + " ms"
		if len(d.curves()) > 1 {
			part += " with " + d.nameOf(c)
		}
		parts = append(parts, part+d.abortsAllNote(c.rows[from]))
	}
	if parts == nil {
		return ""
	}
	subject := "the damage"
	if len(d.panels) > 2 {
		subject = "every kind of damage that is drawn"
	}
	return "The upper limit of " + subject + " is below once a year " + textutil.Join(parts, "and")
}
