package screens

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/views"
)

const (
	moreRows         = "--all shows every row, and more counters."
	intervalsOverlap = "The intervals overlap, so this may be chance. Use --versus for a finer test."
)

// Grid says where in a grid the damage is least and greatest, or answers the question that the flags ask.
func Grid(f frame.Frame, setup Setup) *document.Brief {
	t := tableOf(f)
	var b *document.Brief
	switch {
	case setup.Versus:
		b = measureOf(t, setup).versusScreen()
	case setup.Measure != "" || t.Has("precise"):
		b = measureOf(t, setup).screen()
	default:
		b = t.damageGrid(setup)
	}
	if setup.Measure == "" {
		b.Body = append(b.Body, t.otherDamage(setup.Axes))
	}
	return b
}

// otherDamage names the worst row that has damage although it has none of the kind that the table shows.
func (t table) otherDamage(axes []string) document.Prose {
	zeros := sliceutil.Where(t.RowsWhere(), func(i int) bool { return t.count(i) == 0 })
	for _, other := range []damage{lost, overwritten} {
		if rows := t.rowsWith(other.column, zeros); rows != nil {
			count := func(i int) float64 { return t.Number(other.column, i) }
			worst := slices.MaxFunc(rows, func(i, j int) int { return cmp.Compare(count(i), count(j)) })
			return document.Prose{document.Doubt("Not counted:", fmt.Sprintf("with %s and %s, %s %s.",
				t.posture(worst).Phrase(), t.setting(axes, worst), other.happens(), views.FormatTimes(count(worst))))}
		}
	}
	return nil
}

// labelListing returns a listing with the parameters and the posture of every row.
func (t table) labelListing(axes []string) *document.Listing {
	listing := t.axisListing(axes, t.RowsWhere())
	addColumn(listing, document.Column{Head: "posture", Left: true}, t.RowsWhere(), t.postureCell)
	return listing
}

// axisListing returns a listing with the parameters of some rows. Durations have one unit in a column.
func (t table) axisListing(axes []string, rows []int) *document.Listing {
	listing := &document.Listing{Requested: true, Rows: make([][]document.Cell, len(rows))}
	for _, axis := range axes {
		isTime := strings.HasSuffix(axis, "_ms")
		write := func(i int) string { return t.axisValue(axis, i) }
		if isTime {
			write = t.durationWriter(axis)
		}
		addColumn(listing, document.Column{Head: axisName(axis), Left: !isTime}, rows,
			func(i int) document.Cell { return document.Cell{Text: write(i)} })
	}
	return listing
}

// durationWriter returns a function that writes the cells of a column of milliseconds exactly, all in the same unit.
func (t table) durationWriter(column string) func(row int) string {
	for decimals, step := range []time.Duration{time.Second, 100 * time.Millisecond, 10 * time.Millisecond} {
		if !slices.ContainsFunc(t.RowsWhere(), func(i int) bool { return t.duration(column, i)%step != 0 }) {
			return func(i int) string { return fmt.Sprintf("%.*f s", decimals, t.Number(column, i)/1000) }
		}
	}
	return func(i int) string { return strconv.FormatFloat(t.Number(column, i), 'f', -1, 64) + " ms" }
}

// setting returns the values of a row's parameters, such as "lease 3 s and margin 0 s".
func (t table) setting(axes []string, row int) string {
	return textutil.Join(sliceutil.Map(axes, func(x string) string { return axisName(x) + " " + t.axisValue(x, row) }),
		"and")
}

// describeExtremes says where a measure is lowest and highest.
func (t table) describeExtremes(axes []string, least, most int) string {
	return "The lowest value is at " + t.setting(axes, least) + ". The highest is at " + t.setting(axes, most) + "."
}

// damageGrid has a row for each combination, and a column for each posture. All rows have the same number of trials.
func (t table) damageGrid(setup Setup) *document.Brief {
	names := t.postureNames()
	byPosture := sliceutil.Map(names, func(name string) []int { return t.RowsWhere("posture", name) })
	lead := t.leadPosture(byPosture, setup.Axes)
	listing, group := t.axisListing(setup.Axes, byPosture[lead]), strings.ReplaceAll(t.damage.head, "\n", " ")
	// A check can hide any damage by aborting enough writes, so its cost is shown too.
	if p := t.abortingPosture(byPosture, lead); p >= 0 {
		addColumn(listing, document.Column{Head: names[p] + " aborts", Optional: p != lead}, byPosture[p],
			func(i int) document.Cell { return document.Cell{Text: percent(t.Number("abort_pct", i))} })
	}
	for p, name := range names {
		listing.Columns = append(listing.Columns,
			document.Column{Head: name, Group: group, Style: colorOf(lease.PostureNamed(name)), Optional: p != lead})
		if p == lead {
			listing.Columns = append(listing.Columns, document.Column{Head: "95 %", Group: group, Optional: true})
		}
	}
	listing.Columns = append(listing.Columns, document.Column{Bar: 14})
	for k, i := range byPosture[lead] {
		cells := listing.Rows[k]
		answer := t.answerCells(t.damage.column, i, byPosture[lead], colorOf(t.posture(i)))
		for p, rows := range byPosture {
			if p == lead {
				cells = append(cells, answer[:2]...)
			} else {
				cells = append(cells, t.countCell(t.damage.column, rows[k], 0))
			}
		}
		listing.Rows[k] = append(cells, answer[2])
	}
	byDamage := func(i, j int) int {
		return cmp.Or(cmp.Compare(t.count(i), t.count(j)),
			cmp.Compare(t.Number("abort_pct", i), t.Number("abort_pct", j)))
	}
	least, most := slices.MinFunc(byPosture[lead], byDamage), slices.MaxFunc(byPosture[lead], byDamage)
	listing.Keep = []int{slices.Index(byPosture[lead], least), slices.Index(byPosture[lead], most)}
	b := &document.Brief{Body: []document.Block{listing}, More: moreRows}
	if len(setup.Axes) > 1 {
		b.More = "--all shows every row, more counters, and heat maps."
	}
	b.Answer, b.Detail = t.gridAnswer(least, most, setup.Axes)
	return b
}

// leadPosture returns the index of the posture that a grid's answer is about: the first that has any damage. If the
// margin varies, a posture with a check comes first, since the margin does not affect the others.
func (t table) leadPosture(byPosture [][]int, axes []string) int {
	hasDamage := func(rows []int) bool { return t.rowsWith(t.damage.column, rows) != nil }
	checked := slices.IndexFunc(byPosture, func(rows []int) bool {
		return hasDamage(rows) && t.posture(rows[0]).Check
	})
	if checked >= 0 && slices.Contains(axes, "margin_ms") {
		return checked
	}
	return max(0, slices.IndexFunc(byPosture, hasDamage))
}

// abortingPosture returns the index of a posture that aborts writes, preferably lead, or -1 if none does.
func (t table) abortingPosture(byPosture [][]int, lead int) int {
	aborts := func(rows []int) bool { return t.rowsWith("aborted", rows) != nil }
	if aborts(byPosture[lead]) {
		return lead
	}
	return slices.IndexFunc(byPosture, aborts)
}

// axisName returns the parameter that a column holds.
func axisName(column string) string {
	return strings.ReplaceAll(strings.TrimSuffix(column, "_ms"), "_", "-")
}

func (t table) axisValue(column string, row int) string {
	if strings.HasSuffix(column, "_ms") {
		return timetext.Exact(t.duration(column, row))
	}
	return views.ParameterText(t.Frame, column, row)
}

// gridAnswer compares the rows of one posture that have the least and the most damage.
func (t table) gridAnswer(least, most int, axes []string) (answer, detail string) {
	switch {
	case t.count(most) == 0:
		return sentence("%s, in any row.", t.noDamage()), ""
	case t.count(least) == t.count(most):
		return sentence("with %s, %s %s in every row.", t.posture(most).Phrase(), t.damage.happens(),
			views.FormatTimes(t.count(most))), ""
	}
	worst := sentence("with %s, %s %s", t.posture(most).Phrase(), t.damage.happens(), views.FormatTimes(t.count(most)))
	answer = firstThatFits(worst+" in the worst row.", worst+" at worst.")
	settings := slices.DeleteFunc(slices.Clone(axes), func(axis string) bool { return axis == "replicate" })
	if t.setting(settings, most) == t.setting(settings, least) {
		return answer, sentence("with another seed, the count is %s. Only chance makes them differ.",
			t.Plain(t.damage.column, least))
	}
	detail = sentence("the damage is greatest with %s. With %s, the count falls to %s.", t.setting(axes, most),
		t.setting(axes, least), t.Plain(t.damage.column, least))
	if aborted := t.Number("abort_pct", least); aborted > 0 {
		detail += sentence(" The check then aborts %s of the writes.", percent(aborted))
	}
	if !t.exceeds(t.damage.column, most, least) {
		detail += " " + intervalsOverlap
	}
	return answer, detail
}
