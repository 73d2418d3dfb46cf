package drill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A Summary is the runs of one fault.
type Summary []*Result

// Summarise groups results by fault. The rehearsal is left out unless two held in it.
func Summarise(results []*Result) (all []Summary) {
	for _, fault := range sliceutil.Distinct(sliceutil.Map(results, func(r *Result) Fault { return r.Fault })) {
		s := Summary(sliceutil.Where(results, func(r *Result) bool { return r.Fault == fault }))
		if fault != None || s.Count(TwoHeld) > 0 {
			all = append(all, s)
		}
	}
	return all
}

// Fault returns the fault of the runs.
func (s Summary) Fault() Fault { return s[0].Fault }

// Count returns how many runs had an outcome.
func (s Summary) Count(o Outcome) int {
	return sliceutil.Count(s, func(r *Result) bool { return r.Outcome == o })
}

// IsTested reports whether every run shows what the holder does.
func (s Summary) IsTested() bool { return s.Count(NotTested)+s.Count(NoTakeover) == 0 }

// IsFinding reports whether two held where a client can prevent it.
func (s Summary) IsFinding() bool {
	return s.has(func(r *Result) bool { return r.Outcome == TwoHeld && (r.Fault.IsGuardable() || r.spared) })
}

func (s Summary) has(meant func(*Result) bool) bool { return slices.ContainsFunc(s, meant) }

// Worst returns the run with the smallest margin among those of the gravest outcome.
func (s Summary) Worst() *Result {
	rank := func(r *Result) (int, time.Duration) {
		order := slices.Index([]Outcome{TwoHeld, Brief, OneHeld, NoTakeover, NotTested}, r.Outcome)
		if r.margin == nil {
			return order, time.Hour
		}
		return order, *r.margin
	}
	return slices.MinFunc(s, func(x, y *Result) int {
		xOrder, xMargin := rank(x)
		yOrder, yMargin := rank(y)
		return cmp.Or(xOrder-yOrder, cmp.Compare(xMargin, yMargin))
	})
}

// String returns a summary of the run in one line.
func (r *Result) String() string {
	text := fmt.Sprintf("%s, run %d: %s", r.Fault, r.Run, r.Outcome)
	if r.Fault == None {
		text = "without a fault: " + string(r.Outcome)
	}
	if r.margin != nil && r.told {
		text += ", margin " + rangeOf("%+.1f", []float64{r.margin.Seconds()}) + " s"
	} else if r.margin != nil {
		text += ", not told"
	}
	if r.Fault == restart && r.Outcome == OneHeld && !r.moved {
		text += ", which kept the lock until it was asked to finish"
	}
	if r.staleWrites != nil && *r.staleWrites > 0 {
		text += ", " + textutil.Count(int(*r.staleWrites), "stale write")
	}
	return text
}

// Columns are the names of the cells of a [Summary.Row].
var Columns = []string{"fault", "outcome", "takeover [s]", "margin [s]", "stale writes", "tokens"}

// Row returns the ranges over the runs, as text.
func (s Summary) Row() []string {
	var takeovers, margins, writes []float64
	var tokens, outcomes []string
	for _, r := range s {
		if r.takeover != nil {
			takeovers = append(takeovers, r.takeover.Seconds())
		}
		if r.margin != nil && r.told {
			margins = append(margins, r.margin.Seconds())
		}
		if r.staleWrites != nil {
			writes = append(writes, float64(*r.staleWrites))
		}
		if r.tokens != "" {
			tokens = append(tokens, r.tokens)
		}
	}
	for _, o := range []Outcome{TwoHeld, Brief, OneHeld, NoTakeover, NotTested} {
		if n := s.Count(o); n == len(s) {
			outcomes = append(outcomes, string(o))
		} else if n > 0 && (o != OneHeld || outcomes == nil) {
			outcomes = append(outcomes, fmt.Sprintf("%s in %d of %d", o, n, len(s)))
		}
	}
	margin := rangeOf("%+.1f", margins)
	if untold := s.countUntold(); untold > 0 && margins == nil {
		margin = "not told"
	} else if untold > 0 {
		margin += fmt.Sprintf("; %d not told", untold)
	}
	return []string{string(s.Fault()), strings.Join(outcomes, "; "), rangeOf("%.1f", takeovers), margin,
		rangeOf("%.0f", writes), cmp.Or(strings.Join(sliceutil.Distinct(tokens), ", "), "-")}
}

func (s Summary) countUntold() int {
	return sliceutil.Count(s, func(r *Result) bool { return r.margin != nil && !r.told })
}

func rangeOf(format string, values []float64) string {
	if values == nil {
		return "-"
	}
	one := func(x float64) string {
		return strings.NewReplacer("+0.0", "0.0", "-0.0", "0.0").Replace(fmt.Sprintf(format, x))
	}
	if low, high := one(slices.Min(values)), one(slices.Max(values)); low != high {
		return low + " to " + high
	}
	return one(values[0])
}

// Table returns a frame with a row for each run.
func Table(results []*Result) (frame.Frame, error) {
	seconds := func(name string, of func(*Result) *time.Duration) frame.Column {
		return frame.ColumnOf(name, results, func(r *Result) float64 {
			return float64(cmp.Or(of(r), new(time.Duration)).Round(time.Millisecond).Milliseconds()) / 1000
		}).WithMissing(sliceutil.Map(results, func(r *Result) bool { return of(r) == nil }))
	}
	return frame.New(
		frame.ColumnOf("fault", results, func(r *Result) string { return string(r.Fault) }),
		frame.ColumnOf("run", results, func(r *Result) int64 { return int64(r.Run) }),
		seconds("phase_s", func(r *Result) *time.Duration { return &r.phase }),
		frame.ColumnOf("outcome", results, func(r *Result) string { return string(r.Outcome) }),
		seconds("takeover_s", func(r *Result) *time.Duration { return r.takeover }),
		seconds("margin_s", func(r *Result) *time.Duration { return r.margin }),
		frame.ColumnOf("told", results, func(r *Result) bool { return r.told }).
			WithMissing(sliceutil.Map(results, func(r *Result) bool { return r.margin == nil })),
		frame.ColumnOf("stale_writes", results, func(r *Result) int64 { return *cmp.Or(r.staleWrites, new(int64)) }).
			WithMissing(sliceutil.Map(results, func(r *Result) bool { return r.staleWrites == nil })),
		frame.ColumnOf("tokens", results, func(r *Result) string { return r.tokens }),
		frame.ColumnOf("note", results, func(r *Result) string { return r.note }))
}
