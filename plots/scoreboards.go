package plots

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/captions"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Postures draws a frame of fencekit.Compare. Each posture has a bar that divides the writes that would arrive without
// a lease: solid if they do damage, pale if they are applied without damage, and empty if they are stopped. With
// Counters, or if updates are lost, it draws a panel of bars for each counter instead. The zero value suits such a
// frame.
//
// The figure has no axes, so [Figure.With] does not apply. For scales, limits, lines or notes, draw a [Bars].
type Postures struct {
	// By is the column that names the bars, in order of first appearance. Default posture.
	By string
	// Counters are what the panels show, from the top down: names of counters, of which the mean per trial and its
	// interval are shown, or any column of numbers, with its interval if there are columns with _low and _high. Sums
	// over trials without an interval are divided by the column trials. All must have one unit.
	//
	// By default the chart shows totals. The damage is work_destroyed, or newer_overwritten where that differs, and
	// lost_updates if there are any.
	Counters []string
	Title    string // default "What each posture lets through, and what it stops"
	// Unprotected is the same comparison with the posture unprotected, if the frame lacks that row. Without the row,
	// the chart cannot show which aborted writes would have been in time.
	Unprotected frame.Frame
}

// Figure returns the chart of a frame. It returns an error if the frame is empty, a column is missing, a mean is
// missing, infinite or negative, the counters have different units, a posture has two rows, or there are too many
// postures to distinguish.
func (o Postures) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("postures", f)
	c := groupChart{t: t, by: cmp.Or(o.By, postureColumn), counters: o.Counters,
		usual: append(t.damage(), "unlocked_applied", "refused", "aborted"),
		title: cmp.Or(o.Title, "What each posture lets through, and what it stops")}
	figure, err := c.figure()
	if err != nil || len(o.Counters) > 0 || !t.canTotal(c.usual) {
		return figure, err
	}
	bars := t.fateBars(t.valueNames(c.by), o.Unprotected)
	if bars == nil {
		return figure, nil
	}
	note := bars.note(t.intervalOf(c.usual...))
	return rowsFigure(bars.body, captions.Of(f), c.title, bars.subtitle+", by protection", note, bars.alt()), t.err()
}

// Sources draws a frame of fencekit.Sources: what each source of failure does on its own, under each posture. It has a
// panel for each counter, a row for each source and a column of bars for each posture, all on one linear scale. The
// zero value suits such a frame.
type Sources struct {
	// Group and By are the columns that name the rows and the columns. Default sources and posture.
	Group, By string
	// Counters are what the panels show, as in Postures. Default the totals of the damage and of unlocked_applied.
	Counters []string
	Title    string // default "Sources of failure, one at a time"
}

// Figure returns the chart of a frame. It fails like [Postures.Figure], or if two rows have the same source and
// posture.
func (o Sources) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("sources", f)
	c := groupChart{t: t, group: cmp.Or(o.Group, "sources"), by: cmp.Or(o.By, postureColumn), counters: o.Counters,
		usual: append(t.damage(), "unlocked_applied"),
		title: cmp.Or(o.Title, "Sources of failure, one at a time")}
	if c.group == "sources" {
		c.arrange = arrangeSources
	}
	return c.figure()
}

// arrangeSources names and orders the rows of sources. The row without faults is shown only if something happens in it.
func arrangeSources(b *barTable) (note string) {
	order := []string{"none", "pauses", "delay", "steps", "drift", "all"}
	words := map[string]string{"none": "no faults", "steps": "clock steps", "drift": "clock drift", "all": "together"}
	if slices.ContainsFunc(b.panels[0].rows, func(row barRow) bool { return !slices.Contains(order, row.name) }) {
		return ""
	}
	quiet := len(b.panels[0].rows) > 1 &&
		!slices.ContainsFunc(b.rowsOfAll(), func(row barRow) bool { return row.name == "none" && row.hasAny() })
	for i := range b.panels {
		rows := slices.DeleteFunc(b.panels[i].rows, func(row barRow) bool { return quiet && row.name == "none" })
		slices.SortFunc(rows, func(x, y barRow) int {
			return slices.Index(order, x.name) - slices.Index(order, y.name)
		})
		for k := range rows {
			if rows[k].name == "all" {
				rows[k].ruled, rows[k].strong = k > 0, false
				rows[k].condition = "With the combined faults"
				note = "“Together” means pauses, delay and clock steps"
			}
			rows[k].name = cmp.Or(words[rows[k].name], rows[k].name)
		}
		b.panels[i].rows = rows
	}
	return note
}

// Failover draws a frame of fencekit.Failover: what happens to the store when the lock service fails over and may
// forget the tokens that it granted. It has the layout of [Sources], with a row for each kind of failover. The zero
// value suits such a frame.
type Failover struct {
	// Group and By are the columns that name the rows and the columns. Default failover and posture.
	Group, By string
	// Counters are what the panels show, as in Postures. Default the totals of newer_overwritten, of lost_updates if
	// there are any, and of refused_live, which is the cost of a fence. work_destroyed compares tokens, so it misses
	// what is overwritten once tokens repeat.
	Counters []string
	Title    string // default "Failover of the lock service"
}

// Figure returns the chart of a frame. It fails like [Postures.Figure], or if two rows have the same kind of failover
// and posture.
func (o Failover) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("failover", f)
	lost := sliceutil.Where([]string{"lost_updates"}, t.hasAny)
	c := groupChart{t: t, group: cmp.Or(o.Group, "failover"), by: cmp.Or(o.By, postureColumn), counters: o.Counters,
		usual: slices.Concat([]string{"newer_overwritten"}, lost, []string{"refused_live"}),
		title: cmp.Or(o.Title, "Failover of the lock service")}
	if c.group == "failover" {
		c.arrange = arrangeFailovers
	}
	return c.figure()
}

func arrangeFailovers(b *barTable) (note string) {
	words := map[string]string{"none": "no failover", "lossy": "lossy failover", "consensus": "consensus"}
	for _, panel := range b.panels {
		for k, row := range panel.rows {
			if row.name == "lossy" {
				note = "A lossy failover grants the latest tokens again"
			}
			panel.rows[k].name = cmp.Or(words[row.name], row.name)
		}
	}
	return note
}

// mostGroups is the largest number of rows in a panel.
const mostGroups = 100

// groupChart is a table of bars with a panel for each counter. Without a group column, the series are its rows.
type groupChart struct {
	t         *table
	group, by string
	counters  []string // the user's choice
	usual     []string // the default, as totals
	title     string
	// arrange renames and orders the rows, and returns a note on them. It may be nil.
	arrange func(*barTable) (note string)
}

func (o groupChart) figure() (*Figure, error) {
	t, names := o.t, o.counters
	if len(names) == 0 {
		names = o.usual
	}
	of, series := t.seriesBy(o.by)
	groups := make([]string, len(of))
	if o.group != "" {
		groups = t.texts(o.group)
	}
	counters, unit := t.counters(names)
	rows := t.places(groups, of, o.group, o.by)
	if groups = sliceutil.Distinct(groups); len(groups) > mostGroups {
		t.fail("column %q has %d values: must be %d at most", o.group, len(groups), mostGroups)
	}
	if err := t.err(); err != nil {
		return nil, err
	}
	b := barTable{totals: len(o.counters) == 0 && t.canTotal(names)}
	if b.totals {
		for i := range counters {
			counters[i].values = t.totals(names[i])
		}
	} else if unit != counters[0].label {
		b.subtitle = textutil.Capitalize(unit)
	}
	o.fill(&b, names, panelsOf(counters, groups, series, rows), series)
	var rowNote string
	if o.arrange != nil {
		rowNote = o.arrange(&b)
	}
	note := sentences(rowNote, o.omittedDamage(names, of), b.intervalNote(t.intervalOf(names...)))
	words := func(column string) string { return inWords(t.f, column) }
	subject := b.subject() + ", by " + textutil.Join(sliceutil.Map(nonEmpty(o.group, []string{o.by}), words), "and")
	return rowsFigure(b.body, captions.Of(t.f), o.title, subject, note, b.alt()), nil
}

// fill adds the panels to a table.
func (o groupChart) fill(b *barTable, names []string, panels []counterPanel, series []string) {
	if o.group != "" {
		b.columns = series
	}
	for i, panel := range panels {
		words := wordsOfCounter(names[i])
		out := barPanel{lead: words.lead, what: words.what}
		for _, g := range panel.groups {
			row := barRow{name: g.label}
			for k, v := range g.values {
				row.cells = append(row.cells, barCell{barValue: v, series: series[k]})
			}
			out.rows = append(out.rows, row)
		}
		if o.group == "" {
			out.rows = sliceutil.Map(out.rows[0].cells, func(c barCell) barRow {
				return barRow{name: postureWords(c.series), cells: []barCell{c}}
			})
		}
		b.panels = append(b.panels, out)
	}
	if o.group == "" || wordsOfCounter(names[0]).many == "" {
		return
	}
	for k, row := range b.panels[0].rows { // the cases that do damage stand out in every panel
		for _, panel := range b.panels {
			panel.rows[k].strong = row.hasAny()
		}
	}
}

func (row barRow) hasAny() bool {
	return slices.ContainsFunc(row.cells, func(c barCell) bool { return c.mean > 0 })
}

// omittedDamage gives the totals of the main damage, if the chart shows only another kind. A posture would look safe
// without them.
func (o groupChart) omittedDamage(names, postures []string) string {
	main, shown := o.t.damage()[0], sliceutil.Map(names, func(name string) string { return wordsOfCounter(name).name })
	if o.group != "" || slices.Contains(shown, main) || !slices.Contains(shown, "work_destroyed") {
		return ""
	}
	var parts []string
	for row, n := range o.t.raw(main) {
		parts = append(parts, postureWords(postures[row])+" "+total(n))
	}
	return "Not drawn: " + wordsOfCounter(main).what + ", in total: " + strings.Join(parts, ", ")
}
