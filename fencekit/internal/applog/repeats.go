package applog

import (
	"strings"

	"fence/fencekit/trace"
)

const repeated = "skipped, since it repeats an earlier row, including its time"

// mayRepeat reports whether a row is the same as an earlier one, and may still have happened twice.
func mayRepeat(e *trace.Event) bool { return e.First("repeats") == "1" }

// withoutRepeats returns the rows of one time without the lease rows that were logged twice. Where it matters whether
// one happened twice, it is kept and marked: a grant, a release, or a write after that of another client.
func (r *reader) withoutRepeats(rows []trace.Event) []trace.Event {
	if r.timeline || areClearlyDistinct(rows) {
		return rows
	}
	kept, seen, lastWriter := rows[:0], map[string]bool{}, ""
	for _, e := range rows {
		text, is := textOf(e), r.roleOf(&e)
		again := seen[text] && is != unrelated
		seen[text] = true
		overwrites := false
		if e.Kind == trace.KindApplied && e.First("id") == "" {
			writer := e.Actor + " " + e.First("by", "token")
			overwrites, lastWriter = writer != lastWriter, writer
		}
		switch {
		case !again:
		case is == takes || is == releases || overwrites:
			set(&e, "repeats", "1")
		default:
			r.assume(e.Line, repeated)
			continue
		}
		kept = append(kept, e)
	}
	return kept
}

// areClearlyDistinct reports whether there are few rows, no two with the same actor and word. That saves comparing
// whole rows.
func areClearlyDistinct(rows []trace.Event) bool {
	if len(rows) > 8 {
		return false
	}
	for i := range rows {
		for j := range i {
			if rows[i].Kind == rows[j].Kind && rows[i].Actor == rows[j].Actor {
				return false
			}
		}
	}
	return true
}

func textOf(e trace.Event) string {
	parts := append(make([]string, 0, 16), e.Actor, string(e.Kind))
	for _, f := range e.Fields {
		parts = append(parts, f.Key, f.Value)
	}
	return strings.Join(parts, "\x00")
}
