package evidence

import (
	"fmt"
	"math"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/internal/timetext"
)

// unstated is the text of the note on a warm-up that captions omit.
const unstated = "auto"

// WarmUpNote returns the note on a warm-up other than 0. Only one that isStated appears in captions.
func WarmUpNote(length time.Duration, isStated bool) frame.Note {
	n := frame.Note{Kind: WarmUp, Value: length.Seconds()}
	if !isStated {
		n.Text = unstated
	}
	return n
}

// WarmUpsByRow returns the warm-ups other than 0 that each row rests on. A summary may have several.
func WarmUpsByRow(f frame.Frame) [][]time.Duration {
	all := make([][]time.Duration, f.Rows())
	for _, c := range Columns(f.WithoutNotes(func(n frame.Note) bool { return n.Kind != WarmUp })) {
		for row := range all {
			for _, n := range c.Notes(row) {
				if warmUp := time.Duration(math.Round(n.Value * 1e9)); !slices.Contains(all[row], warmUp) {
					all[row] = append(all[row], warmUp)
				}
			}
		}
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

// WarmUpClause is like [DescribeWarmUps] for a frame. It names the rows that had a warm-up, unless all had one. It
// returns "" if no warm-up is to be stated.
func WarmUpClause(f frame.Frame) string {
	if !slices.ContainsFunc(FindNotes(f, WarmUp), func(n frame.Note) bool { return n.Text != unstated }) {
		return ""
	}
	byRow := WarmUpsByRow(f)
	return InRows(f, DescribeWarmUps(slices.Concat(byRow...)), func(row int) bool { return byRow[row] != nil })
}

// UnsettledCaveat returns the caveat for a measure that differs between the halves of the runs. setting is the
// parameter that cures it.
func UnsettledCaveat(measure string, first, second float64, setting string) Caveat {
	return Caveat{Fact: "the rates still change during a run, so they are not those of a long run",
		Remedy: fmt.Sprintf("from the first half to the second, %s goes from %.4g to %.4g; raise %s until the "+
			"results stop changing", measure, first, second, setting)}
}
