package clocksync

import (
	"context"
	"fmt"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/sim"
)

// Lesson is a statement about clocks that people quote, and the run that shows it with the usual numbers.
type Lesson struct {
	Name, Question string
	Run            func(context.Context) (frame.Frame, error)
}

// Lessons are those that need no numbers of the reader's; [Resynchronise], [Precision] and [Seismic] take some.
var Lessons = []Lesson{
	{"compiler", "Can clock skew keep an edited file from being recompiled?", Compiler},
	{"elapsed", "How do clock steps and leap seconds affect a measured duration?", runElapsed},
	{"budget", "When does a chain of services with equal timeouts give up?", runBudget},
	{"truetime", "How uncertain is TrueTime, and what does commit wait prevent?", TrueTime},
	{"lease", "Does a fast clock or a slow clock make a lease unsafe?", runLeaseDanger},
	{"evidence", "What can clocks, messages and versions tell you about order?", runEvidence},
	{"scales", "What are solar time, TAI and UTC, and when was each introduced?", TimeScales},
}

// table collects the rows of a lesson. A cell is a text, a number, a truth value, or a duration, which becomes milliseconds.
type table [][]any

func (t *table) add(cells ...any) { *t = append(*t, cells) }

// lessonLabels has the headings of the columns whose names do not explain them.
var lessonLabels = map[string]string{
	"editor_behind":       "editor's clock is behind by",
	"within_delta":        "within δ",
	"true_ms":             "true duration (ms)",
	"wall_ms":             "by the wall clock (ms)",
	"monotonic_ms":        "by the monotonic clock (ms)",
	"two_holders_ms":      "two holders at once (ms)",
	"unused_ms":           "lease unused (ms)",
	"last_gives_up_ms":    "last service gives up at (ms)",
	"quoted":              "commonly quoted error",
	"error_us_p50":        "median error (µs)",
	"error_us_p99":        "99th percentile of error (µs)",
	"misordered_pct_low":  "misordered, lower limit (%)",
	"misordered_pct_high": "misordered, upper limit (%)",
	"position_error_m":    "position error (m)",
	"serves":              "good enough",
}

func (t table) frame(caption string, names ...string) (frame.Frame, error) {
	columns := make([]frame.Column, len(names))
	for i, name := range names {
		switch t[0][i].(type) {
		case time.Duration:
			columns[i] = frame.ColumnOf(name, t, func(row []any) float64 { return ms(row[i].(time.Duration)) })
		case float64:
			columns[i] = frame.ColumnOf(name, t, func(row []any) float64 { return row[i].(float64) })
		case bool:
			columns[i] = frame.ColumnOf(name, t, func(row []any) bool { return row[i].(bool) })
		default:
			columns[i] = frame.ColumnOf(name, t, func(row []any) string { return fmt.Sprint(row[i]) })
		}
		columns[i] = columns[i].WithLabel(lessonLabels[name])
	}
	f, err := frame.New(columns...)
	return f.WithCaption(caption), err
}

// finished returns a run, or an error if it was interrupted.
func finished(ctx context.Context, c sim.Config) (*sim.Result, error) {
	c.Log = true
	r, err := sim.RunContext(ctx, c)
	if err != nil {
		return nil, err
	}
	return r, ctx.Err()
}
