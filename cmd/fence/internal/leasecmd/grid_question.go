package leasecmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/sweepspec"
	"fence/report/document"
	"fence/report/views"
)

// question holds the flags --versus and --precision of a grid.
type question struct{ versus, precisions []string }

func (q *question) add(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.StringArrayVar(&q.versus, "versus", nil,
		"the baseline to compare each row with: `name:value`, such as margin:0s or posture:check")
	fs.StringArrayVar(&q.precisions, "precision", nil,
		"add trials until an interval is this narrow: `measure:percent`, such as work_destroyed:10%; may be repeated")
}

// targets returns the values of --precision. A nil question has none.
func (q *question) targets() []string {
	if q == nil {
		return nil
	}
	return q.precisions
}

// isPlain reports whether a grid has neither a baseline nor a precision. A nil question is plain.
func (q *question) isPlain() bool { return q == nil || len(q.versus)+len(q.precisions) == 0 }

// options returns the options of the grid. It assumes that check has passed.
func (q *question) options() fencekit.GridOptions {
	opt := fencekit.GridOptions{Precision: strings.Join(q.precisions, ",")}
	if len(q.versus) > 0 {
		opt.Versus = q.versus[0]
	}
	return opt
}

// check returns an error if a flag is empty, if there are several baselines, or if the heat map of the given column
// would mislead.
func (q *question) check(heatColumn string) error {
	switch {
	case slices.Contains(q.versus, ""):
		return sweepspec.CheckNotEmpty("versus", "")
	case slices.Contains(q.precisions, ""):
		return sweepspec.CheckNotEmpty("precision", "")
	case len(q.versus) > 1:
		return fmt.Errorf("--versus is given more than once (%s), but a grid has one baseline; keep one of them",
			strings.Join(q.versus, ", "))
	}
	_, notCounter := fencekit.ParseCounter(heatColumn)
	isSum := notCounter == nil || strings.HasPrefix(heatColumn, "trials_") && !strings.Contains(heatColumn, "_pct")
	if len(q.precisions) == 0 || !isSum {
		return nil
	}
	instead := "abort_pct"
	for _, rate := range []string{heatColumn + "_per_trial", heatColumn + "_pct"} {
		if slices.Contains(figures(), rate) {
			instead = rate
		}
	}
	return fmt.Errorf("heat = %q: with --precision, rows differ in their number of trials, so their sums cannot be "+
		"compared; draw a rate, such as %s", heatColumn, instead)
}

// table returns the table of a grid whose axes have the given columns.
func (q *question) table(f frame.Frame, axes []string) *document.Table {
	if q.isPlain() {
		return views.Grid(f, axes)
	}
	return views.GridRates(f, axes, len(q.versus) > 0)
}

// preciseColumn returns the column of the first measure that has a precision, or "". For a counter, that is its rate.
func (q *question) preciseColumn(f frame.Frame) string {
	if len(q.precisions) == 0 {
		return ""
	}
	name, _, _ := strings.Cut(q.precisions[0], ":")
	if _, err := fencekit.ParseCounter(name); err != nil {
		return name
	}
	if fencekit.HasRareRates(f) {
		return name + fencekit.StatedUnit(f)
	}
	return name + "_per_trial"
}
