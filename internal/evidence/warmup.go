package evidence

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/internal/timetext"
)

// WarmUps returns the warm-ups that some notes record.
func WarmUps(notes []frame.Note) (all []time.Duration) {
	for _, n := range OfKind(notes, WarmUp) {
		all = append(all, time.Duration(math.Round(n.Value*1e9)))
	}
	return all
}

// DescribeWarmUps returns the clause of a caption for rows with the given warm-ups, or "" if all are 0.
func DescribeWarmUps(all []time.Duration) string {
	if len(all) == 0 || slices.Max(all) == 0 {
		return ""
	}
	const clause = "holds are counted after a warm-up of "
	shortest, longest := slices.Min(all), slices.Max(all)
	switch shortest {
	case longest:
		return clause + timetext.Exact(longest)
	case 0:
		return clause + "up to " + timetext.Exact(longest)
	}
	return clause + timetext.Exact(shortest) + " to " + timetext.Exact(longest)
}

// WarmUpClause is like [DescribeWarmUps] for a frame. It names the rows that had a warm-up, unless all had one.
func WarmUpClause(f frame.Frame) string {
	clause := DescribeWarmUps(WarmUps(f.Notes()))
	if clause == "" {
		return ""
	}
	columns := Columns(f)
	return InRows(f, clause, func(row int) bool {
		return slices.ContainsFunc(columns, func(c frame.Column) bool { return OfKind(c.Notes(row), WarmUp) != nil })
	})
}
