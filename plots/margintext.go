package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// protectionNames are what the margin chart calls postures, for readers who do not know them.
var protectionNames = map[string]string{
	lease.Unprotected.Name:  "no protection",
	lease.Check.Name:        "expiry check",
	lease.CheckFencing.Name: "check and fencing",
	lease.Strict.Name:       "strict fencing",
}

// wasteWords returns the wordings of the label of the aborted good writes, with their largest share of the attempts.
func (d *marginData) wasteWords() []chart.Phrase {
	most := 0.0
	for i, late := range d.waste.late {
		most = max(most, d.waste.aborted[i].Y-late.Y)
	}
	value := "up to " + d.panels[0].format(most)
	return []chart.Phrase{
		{Plain: "good writes that would have\nbeen in time: " + value},
		{Plain: "good writes aborted:\n" + value},
		{Plain: "good writes:\n" + value},
		{Plain: "good writes: " + value},
	}
}

// nameOf returns the name of a line, or "" if the frame has no names.
func (d *marginData) nameOf(line *protection) string {
	if d.By == "" {
		return ""
	}
	return cmp.Or(protectionNames[line.name], d.t.valueNames(d.By)[line.rows[0]])
}

// described returns the name of the quantity with its unit.
func (q *quantity) described() string {
	return strings.TrimSuffix(q.what+", "+q.unit, ", ")
}

func (q *quantity) heading() string {
	if q.chart.Y.Log {
		return q.described() + " (log scale)"
	}
	return q.described()
}

// format rounds a value to two significant digits, or to as many more as keep a percentage from becoming 100.
func (q *quantity) format(v float64) string {
	if !q.percent {
		return numfmt.Prose(v)
	}
	decimals := 0
	if v != 0 {
		decimals = min(max(0, 1-int(math.Floor(math.Log10(math.Abs(v))+1e-3))), 12)
	}
	for v < 100 && v >= 100-math.Pow10(-decimals)/2 && decimals < 6 {
		decimals++
	}
	return numfmt.Fixed(v, decimals) + " %"
}

// valueWords returns a measured value, the longest form first. Zero damage says among how many writes it was counted.
func (d *marginData) valueWords(q *quantity, row int) []string {
	if d.weighted {
		return q.weightedWords(row)
	}
	if q.values[row] == 0 && q.ofAttempts && q != d.panels[0] {
		return []string{"0 of " + frame.Grouped(int64(d.attempts[row])), "0"}
	}
	return []string{q.format(q.values[row])}
}

// valueProse is like valueWords, for a sentence.
func (d *marginData) valueProse(q *quantity, row int) string {
	words := d.valueWords(q, row)
	if !d.weighted && len(words) > 1 {
		return "0 % (none of the " + frame.Grouped(int64(d.attempts[row])) + " writes)"
	}
	return words[0]
}

// referenceWords returns the wordings of the label of reference lines that have the same value.
func (d *marginData) referenceWords(lines []*protection, q *quantity) []chart.Phrase {
	row, name := lines[0].rows[0], textutil.Join(sliceutil.Map(lines, d.nameOf), "and")
	words := d.valueWords(q, row)
	if q == d.panels[0] && q.ofAttempts {
		words = d.refusalWords(q, row, len(lines))
	}
	return sliceutil.Map(words, func(s string) chart.Phrase { return chart.Phrase{Bold: name, Plain: s} })
}

// nothingWords returns the wordings of the only label of a panel in which every line is at zero.
func (d *marginData) nothingWords(q *quantity) []chart.Phrase {
	if d.isRate(q) {
		return d.noRateWords(q)
	}
	bare := d.line(lease.Unprotected)
	if bare == nil || q == d.panels[0] {
		return []chart.Phrase{{Bold: "none", Plain: "at any margin"}}
	}
	const even = "even with no protection"
	return []chart.Phrase{{Bold: d.valueWords(q, bare.rows[0])[0] + ",", Plain: even}, {Bold: "0,", Plain: even}}
}

// refusalWords says how many writes some postures without a check drop, and how many of them before the lease was due
// to expire. Both are percentages of the attempts.
func (d *marginData) refusalWords(q *quantity, row, postures int) []string {
	if q.values[row] == 0 {
		return []string{verb(postures, "stops", "stop") + " none", "0"}
	}
	value := q.format(q.values[row])
	words := []string{verb(postures, "refuses ", "refuse ") + value, value}
	refused, inTime := d.counts(lease.Refused), d.counts(lease.RefusedLive)
	switch {
	case refused == nil || inTime == nil || refused[row] == 0 || postures > 1:
		return words
	case inTime[row] == 0:
		return slices.Insert(words, 0, words[0]+", all of them unlocked", words[0]+", all unlocked")
	}
	return slices.Insert(words, 0, words[0]+" ("+q.format(d.percentages(inTime)[row])+" before expiry)")
}

// curveWords returns the wordings of the name of a curve.
func (d *marginData) curveWords(c *protection, q *quantity) []chart.Phrase {
	name := d.nameOf(c)
	switch {
	case name == "":
		return nil
	case q == d.panels[0] && q.ofAttempts && c.name == lease.Check.Name:
		return []chart.Phrase{{Bold: name + " aborts"}, {Bold: name}}
	case d.staysAtZero(c, q):
		return []chart.Phrase{{Bold: name, Plain: d.zeroWords(c, q)}, {Bold: name, Plain: "0"}}
	}
	return []chart.Phrase{{Bold: name}, {Bold: canvas.Clip(name, 24)}}
}

// staysAtZero reports whether a named curve has no damage at any margin. Its label then says so, and its ends get none.
func (d *marginData) staysAtZero(c *protection, q *quantity) bool {
	return q != d.panels[0] && d.named() && c.name != "" && len(c.rows) > 1 && q.isZero(c)
}

// isZero reports whether a line is 0 at every margin.
func (q *quantity) isZero(line *protection) bool {
	return !slices.ContainsFunc(line.rows, func(row int) bool { return q.values[row] != 0 })
}

func (d *marginData) zeroWords(c *protection, q *quantity) string {
	differs := func(row int) bool { return d.attempts[row] != d.attempts[c.rows[0]] }
	if q.ofAttempts && !slices.ContainsFunc(c.rows, differs) {
		return d.valueWords(q, c.rows[0])[0] + " at every margin"
	}
	return "0 at every margin"
}

// readingWords returns the wordings of the value at a marker.
func (d *marginData) readingWords(c *protection, q *quantity, r reading) []chart.Phrase {
	if d.staysAtZero(c, q) {
		return nil
	}
	words := d.readingText(q, r)
	first, last := c.rows[0], c.rows[len(c.rows)-1]
	switch {
	case d.Chosen != nil && r.X == milliseconds(*d.Chosen) && c == d.curves()[0]:
		return []chart.Phrase{{Bold: words[0], Plain: "at " + timetext.Exact(*d.Chosen)}, {Bold: words[len(words)-1]}}
	case q != d.panels[0] && r.row == last && r.Y > 0 && r.Y < q.values[first] && !r.limitOnly:
		words = slices.Insert(words, 0, "still "+words[0])
	}
	return sliceutil.Map(words, func(s string) chart.Phrase { return chart.Phrase{Bold: s} })
}

func (d *marginData) readingText(q *quantity, r reading) []string {
	switch {
	case r.row < 0 && r.limitOnly:
		return []string{q.formatLimit(r.Y)}
	case r.row < 0 && d.weighted:
		return []string{"≈ " + q.formatRate(r.Y, 1)}
	case r.row < 0:
		return []string{"≈ " + q.format(r.Y)}
	}
	return d.valueWords(q, r.row)
}

// lead says what the largest margin costs and saves against the smallest.
func (d *marginData) lead() string {
	when := "As the margin grows"
	if first, last := d.span(); first == last {
		when = "At this margin"
	}
	text := d.inEachPanel(when, d.curves(), func(c *protection, q *quantity) string {
		from, to := d.valueProse(q, c.rows[0]), d.valueProse(q, c.rows[len(c.rows)-1])
		switch {
		case len(c.rows) == 1:
			return "is " + from
		case from == to:
			return "is " + from + " at both ends"
		}
		return "goes from " + from + " to " + to
	})
	return sentences(text, d.yearlySentence())
}

// inEachPanel returns a sentence for each panel. Each begins with when, and say gives the predicate for a line.
func (d *marginData) inEachPanel(when string, lines []*protection, say func(*protection, *quantity) string) string {
	return when + ", the " + strings.Join(sliceutil.Map(d.panels, func(q *quantity) string {
		return q.subject() + " " + strings.Join(sliceutil.Map(lines, func(line *protection) string {
			if len(lines) == 1 {
				return say(line, q)
			}
			return say(line, q) + " with " + d.nameOf(line)
		}), ". It ")
	}), ". "+when+", the ")
}

// subject names the quantity as a singular noun.
func (q *quantity) subject() string {
	switch {
	case q.unit == "":
		return q.what
	case q.percent:
		return "share of " + q.what
	}
	return "value of " + q.name()
}

// name is like subject, for a phrase without a verb.
func (q *quantity) name() string {
	if q.unit == "" || q.percent {
		return q.subject()
	}
	return q.what + " (" + q.unit + ")"
}

// notes returns the part of the caption that says how to read the figure.
func (d *marginData) notes() string {
	var notes []string
	if d.panels[1].ofAttempts {
		notes = append(notes, "Percentages are of all attempted writes")
	}
	notes = append(notes, d.bandNote(), d.yearNote())
	if d.destroying() == lease.NewerOverwritten {
		notes = append(notes, "Tokens repeat in these trials, so a higher token (the column work_destroyed) need not "+
			"mean newer work (newer_overwritten)")
	}
	notes = append(notes, d.remarks...)
	notes = append(notes, d.chosenNote())
	if slices.ContainsFunc(d.panels[1:], func(q *quantity) bool { return q.chart.Y.HidesAny(q.chart.Y.Lows) }) {
		notes = append(notes, "Where a band reaches the bottom of the chart, it continues below the axis")
	}
	for _, q := range d.panels {
		var points []chart.XY
		for _, line := range d.drawn(d.lines, q) {
			points = append(points, d.points(line, q.values)...)
		}
		notes = append(notes, cutSentence(q.chart, points, "point"))
	}
	return sentences(append(notes, landmarkSources(d.Wild))...)
}

// bandNote says what the bands are, or returns "" if there are none.
func (d *marginData) bandNote() string {
	if d.weighted {
		return d.weightedBandNote()
	}
	for _, q := range d.panels {
		if len(d.banded(q)) == 0 || q.interval == "" {
			continue
		}
		note := "Bands are " + q.interval + "s"
		if first, last := d.span(); first == last {
			note = "Bars are " + q.interval + "s"
		}
		if d.hasUpperLimits() {
			note += ". Where no event was seen, an open triangle marks the upper limit"
		}
		return note
	}
	return ""
}

// chosenNote says that the chosen margin was not measured, if so.
func (d *marginData) chosenNote() string {
	if d.Chosen == nil {
		return ""
	}
	x := milliseconds(*d.Chosen)
	for _, c := range d.curves() {
		r, within := d.read(c, d.panels[0], x)
		if within && r.row >= 0 {
			continue
		}
		note := fmt.Sprintf("The chosen margin of %s ms was not measured. ", numfmt.Full(x))
		if within {
			note += "Its values are interpolated. "
		}
		closer := func(a, b int) int { return cmp.Compare(math.Abs(d.xs[a]-x), math.Abs(d.xs[b]-x)) }
		return note + "The nearest measured margin is " + numfmt.Full(d.xs[slices.MinFunc(c.rows, closer)]) + " ms"
	}
	return ""
}

// alt describes the figure from its data.
func (d *marginData) alt() string {
	first, last := d.span()
	axis := "The x axis shows " + quotedLabel(d.x) + ", " + rangeText(d.x.InUnit(first), d.x.InUnit(last), "at ")
	if d.hasDefaultX() {
		axis = "The x axis shows the safety margin of the expiry check, " + rangeText(first/1000, last/1000, "at ") +
			" s"
		if d.Lease > 0 {
			axis += ". The lease lasts " + timetext.Exact(d.Lease)
		}
	}
	parts := []string{"The chart shows what a safety margin costs and how much damage remains", axis, d.lead()}
	for _, r := range d.references() {
		value := func(r *protection, q *quantity) string { return "is " + d.valueProse(q, r.rows[0]) }
		parts = append(parts, d.inEachPanel("With "+d.nameOf(r), []*protection{r}, value))
	}
	if w := d.waste; w != nil {
		end := len(w.late) - 1
		parts = append(parts, "The shaded area shows aborted writes that would have been in time. They are "+
			d.panels[0].format(w.aborted[end].Y-w.late[end].Y)+" of all attempts at the largest margin")
	}
	if d.Chosen != nil {
		when := "At the chosen margin of " + timetext.Exact(*d.Chosen)
		values := d.inEachPanel(when, d.curves(), func(c *protection, q *quantity) string {
			if r, ok := d.read(c, q, milliseconds(*d.Chosen)); ok {
				return "is " + d.readingText(q, r)[0]
			}
			return "was not measured"
		})
		parts = append(parts, values)
	}
	if len(d.Wild) > 0 {
		parts = append(parts, "Marks show the margins of "+textutil.Join(sliceutil.Map(d.Wild, Landmark.label), "and"))
	}
	return canvas.PlainText(sentences(parts...))
}

// sentences joins the parts of a caption.
func sentences(parts ...string) string { return textutil.Paragraph(parts...) }
