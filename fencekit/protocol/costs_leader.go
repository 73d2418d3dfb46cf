package protocol

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/leadership"
	"fence/internal/sliceutil"
)

// takeoverCounts counts the takeovers of a row: all, those that waited for a restart, and the unfinished ones.
type takeoverCounts struct{ all, waited, unfinished int }

func (c *takeoverCounts) add(takeovers []leadership.Takeover) {
	c.all += len(takeovers)
	for _, t := range takeovers {
		if t.Waited {
			c.waited++
		}
		if t.Unfinished {
			c.unfinished++
		}
	}
}

// aimsAtLeader reports whether a fault of the row names the leader.
func (r cost) aimsAtLeader() bool { return leadership.IsAimed(r.setting.Knobs["fault"]) }

// noLeaderColumns returns the column that counts the runs in which a fault found no leader, or marks them if each run
// has a row. There is none unless a fault names the leader.
func (f *Family) noLeaderColumns(rows, eachRun []cost) []frame.Column {
	if f.Leadership.Leader == nil || !slices.ContainsFunc(rows, cost.aimsAtLeader) {
		return nil
	}
	if eachRun != nil {
		c := frame.ColumnOf("no_leader", eachRun, func(r cost) bool { return r.missed })
		meta := frame.Meta{Meaning: "a fault found no leader, so the run has no measures"}
		return []frame.Column{c.WithMeta(meta).WithRole(frame.Role{Kind: frame.RoleSample})}
	}
	c := frame.ColumnOf("no_leader_runs", rows, func(r cost) int64 { return int64(r.noLeader) })
	meta := frame.Meta{Meaning: "runs in which a fault found no leader, and which are left out of the means"}
	return []frame.Column{c.WithLabel("runs without a leader at the fault").WithMeta(meta)}
}

// takeoverCountColumns returns the columns of takeoverCounts, if the family measures takeovers in some row.
func (f *Family) takeoverCountColumns(rows []cost) []frame.Column {
	measures := func(r cost) bool { _, err := f.Leadership.Length(r.setting.Knobs); return err == nil }
	if f.Leadership.Length == nil || !slices.ContainsFunc(rows, measures) {
		return nil
	}
	total := func(name, label, meaning string, count func(r cost) int) frame.Column {
		c := frame.ColumnOf(name, rows, func(r cost) int64 { return int64(count(r)) }).WithLabel(label)
		return c.WithMeta(frame.Meta{Meaning: meaning}).WithRole(frame.Role{Kind: frame.RoleTotal})
	}
	return []frame.Column{
		total("waited_takeovers", "takeovers that waited for a restart",
			"takeovers during which every client was down at some time", func(r cost) int { return r.counts.waited }),
		total("unfinished_takeovers", "unfinished takeovers",
			"takeovers that outlasted their run, and count with their time so far",
			func(r cost) int { return r.counts.unfinished })}
}

// withLeaderNotes notes the runs without a leader in all cells of their rows, and unusual elections and takeovers in
// the cells of their times.
func withLeaderNotes(table frame.Frame, rows []*cost, o CostOptions) frame.Frame {
	add := func(c evidence.Count, count func(r *cost) int) {
		if !slices.ContainsFunc(rows, func(r *cost) bool { return count(r) > 0 }) {
			return
		}
		concerns := func(column frame.Column) bool { return strings.HasPrefix(column.Name, c.Prefix) }
		table = evidence.AddWhere(table, concerns, func(i int) []frame.Note {
			return c.Notes(count(rows[i]), len(o.Settings)*len(o.Algorithms))
		})
	}
	add(evidence.RunsWithoutLeader, func(r *cost) int { return r.noLeader })
	add(evidence.UnelectedRuns, func(r *cost) int { return r.unelected })
	add(evidence.WaitingTakeovers, func(r *cost) int { return r.counts.waited })
	add(evidence.UnfinishedTakeovers, func(r *cost) int { return r.counts.unfinished })
	if o.Rows == takeoverRows { // no column counts them
		add(evidence.UnfinishedTakeoverRuns, func(r *cost) int { return o.Runs - r.ended })
	}
	return table
}

// withoutTakeovers names the settings that had no takeover, and so have no row, or returns "".
func (m measurement) withoutTakeovers(rows []cost) string {
	const mostNamed = 6
	names := sliceutil.Map(sliceutil.Where(rows, func(r cost) bool { return r.counts.all == 0 }), func(r cost) string {
		name := r.describe(m.varied)
		if r.noLeader > 0 {
			name += fmt.Sprintf(" (%d of %d runs had no leader at the fault)", r.noLeader, m.runs)
		}
		if r.ended < m.runs {
			name += fmt.Sprintf(" (%d of %d runs reached a limit)", m.runs-r.ended, m.runs)
		}
		return name
	})
	if len(names) > mostNamed {
		names = append(names[:mostNamed], frame.Counted(len(names)-mostNamed, "more setting"))
	}
	return strings.Join(names, "; ")
}
