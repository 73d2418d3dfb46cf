package study

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/experiment/papertable"
	"fence/internal/experiment/rowinfo"
	"fence/internal/sliceutil"
)

// A look holds the display settings of a table. Its fields are exported for gob.
type look struct {
	Summary  string            // the short caption; if it is empty, the frame's caption is shown
	Notes    []string          // what the results of a family assume
	Selected []string          // the columns that the user has asked for, which are never hidden
	Filters  []string          // the remarks of Where; they join the summary when rows are aggregated
	Postures map[string]string // the original names of relabelled postures
	Horizon  string            // says how much the horizon lowers the rates, unless that is negligible
	Raw      bool              // the frame is shown as it is
}

// The size of a table on a screen. Files have no limits.
const (
	mostRows, rowsAtEachEnd = 60, 10
	mostColumns             = 12 // unless more are selected
)

// withSummary gives a new sweep its short caption. An interrupted one keeps the long caption, which says what ran.
func (t Table) withSummary() Table {
	noun := "trial"
	if t.family != nil {
		noun = "run"
	}
	n, _ := strconv.Atoi(t.origin.text(noun + "s"))
	text := ""
	if c, err := t.f.Column("trials"); err == nil && c.Len() > 0 && t.family == nil {
		trials := rowinfo.Numbers(c)
		n = int(slices.Max(trials))
		if fewest := int64(slices.Min(trials)); fewest < int64(n) {
			text = frame.Grouped(fewest) + " to "
		}
	}
	if n == 0 || stopped.Load() {
		return t
	}
	text += frame.Counted(n, noun)
	if t.origin.text("sampling") == fencekit.RareSampling.String() {
		text += " of rare sampling, which relies on the assumed tails"
	}
	for _, count := range captionCounts {
		counted, _ := count.text(t)
		text += counted
	}
	if t.source != nil && t.source.scalesWork() {
		text += "; work time grows with the lease"
	}
	t.look.Summary = text
	return t
}

// scalesWork reports whether the sweep varies the lease, and the work is a share of it.
func (s *source) scalesWork() bool {
	return slices.ContainsFunc(s.grid.Combinations, func(e fencekit.Experiment) bool {
		return e.Params.Work.IsShare() && e.Params.Lease != s.grid.Combinations[0].Params.Lease
	})
}

// computedLook returns the look of a table whose rows are computed from those of t.
func (t Table) computedLook() look {
	l := look{Postures: t.look.Postures, Horizon: t.look.Horizon}
	if t.look.Summary != "" {
		l.Summary = strings.Join(append([]string{t.recounted(t.look.Summary, Table{})}, t.look.Filters...), "; ")
	}
	return l
}

// shownResults returns the columns to show besides the parameters. Unless they are selected, it omits those that are
// empty, and those that the cells of another column include: limits, verdicts and the basis of a rate.
func (t Table) shownResults() []string {
	shown, included := t.f.Shown(), slices.Clone(t.parameters)
	for _, name := range shown {
		c := t.column(name)
		_, high, hasLimits := t.limitsOf(c)
		if hasLimits && !named(c) {
			counter, _, _ := strings.Cut(name, "_per_")
			included = append(included, name+"_low", name+"_high", counter+"_basis")
		}
		isEmpty := func(c frame.Column) bool { return c.Len() > 0 && !slices.Contains(missingCells(c), false) }
		isFound := c.Role().Kind == frame.RoleFound
		if isFound && named(c) || !isFound && isEmpty(c) && (!hasLimits || isEmpty(high)) {
			included = append(included, name)
		}
	}
	return sliceutil.Where(shown, func(name string) bool {
		return !slices.Contains(included, name) || t.isSelected(name) && !slices.Contains(t.parameters, name)
	})
}

func (t Table) isSelected(name string) bool { return slices.Contains(t.look.Selected, name) }

// layout returns the table as people read it, in any format.
func (t Table) layout(onScreen bool) *papertable.Table {
	parameters := sliceutil.Where(t.parameters, func(name string) bool { return slices.Contains(t.f.Shown(), name) })
	results := t.shownResults()
	t = t.notingNoWrites(results...).notingZeros(slices.Concat(parameters, results)...)
	short := Table{f: t.f.WithCaption(cmp.Or(t.look.Summary, t.f.Caption()))}
	if room := max(mostColumns-len(parameters), 1); onScreen && len(results) > room {
		kept := slices.Concat(results[:room], sliceutil.Where(results[room:], t.isSelected))
		if more := len(results) - len(kept); more > 0 {
			short = short.noting("Select or All shows " + frame.Counted(more, "more column"))
		}
		results = kept
	}
	baselineOf := func(name string) string { return rowinfo.BaselineOf(t.f, name).Sentence() }
	for _, sentence := range sliceutil.Distinct(sliceutil.Map(results, baselineOf)) {
		if sentence != "" {
			short = short.noting(sentence)
		}
	}
	rows := t.f.Rows()
	isCut := onScreen && rows > mostRows
	if isCut {
		all := sliceutil.UpTo(rows)
		short.f = nb.Must(short.f.Take(slices.Concat(all[:rowsAtEachEnd], all[rows-rowsAtEachEnd:])...))
		short = short.noting(frame.Counted(rows, "row"))
	}
	table := papertable.FromFrame(short.f,
		papertable.Options{Parameters: parameters, Columns: results, PlusMinus: t.plusMinus})
	table = t.withoutConstants(table)
	if isCut {
		table.Rows = slices.Insert(table.Rows, rowsAtEachEnd, slices.Repeat([]string{"…"}, len(table.Head)))
	}
	return table
}

// withoutConstants moves constant parameters and sample sizes to the caption. If the table is still wide, constant
// results follow.
func (t Table) withoutConstants(table *papertable.Table) *papertable.Table {
	isMovable := func(column int) bool {
		name := table.Names[column]
		return !t.isSelected(name) && t.column(name).Role().Kind != frame.RoleFound && t.combinations(name) == 1
	}
	varying := table.WithoutConstants(func(column int) bool {
		name := table.Names[column]
		mean, isCount := strings.CutSuffix(name, "_count")
		return (slices.Contains(t.parameters, name) || isCount && t.has(mean)) && isMovable(column)
	})
	if varying.IsWide() {
		return table.WithoutConstants(isMovable)
	}
	return varying
}

// details returns what a table in HTML keeps folded: the full caption, all parameters and all column names.
func (t Table) details() []string {
	details := []string{t.f.Caption()}
	if params := cmp.Or(t.origin.text("params"), t.origin.text("knobs")); params != "" {
		details = append(details, "Parameters: "+strings.NewReplacer(`,"`, ", ", `":`, "=", `"`, "").
			Replace(strings.Trim(params, "{}")))
	}
	return append(details, "All columns: "+strings.Join(t.f.Columns(), ", "))
}

// forPeople returns the table as text, Markdown or HTML. It returns false if the frame must write the format.
func (t Table) forPeople(format string, onScreen bool) (text string, ok bool) {
	if t.look.Raw || len(t.f.Columns()) == 0 {
		return "", false
	}
	switch format {
	case "txt", "text", "table":
		return t.layout(onScreen).Text(), true
	case "md", "markdown":
		return t.layout(false).Markdown(), true
	case "html":
		return t.layout(onScreen).HTML(t.details()...), true
	}
	return "", false
}
