package drill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/internal/lists"
)

// A Summary is the runs of one fault.
type Summary []*Result

// Summarise groups results by fault. The rehearsal is left out unless two held in it.
func Summarise(results []*Result) (all []Summary) {
	for _, fault := range lists.Distinct(lists.Map(results, func(r *Result) Fault { return r.Fault })) {
		s := Summary(lists.Where(results, func(r *Result) bool { return r.Fault == fault }))
		if fault != None || s.Count(TwoHeld) > 0 {
			all = append(all, s)
		}
	}
	return all
}

// Fault returns that of the runs.
func (s Summary) Fault() Fault { return s[0].Fault }

// Count returns how many runs had an outcome.
func (s Summary) Count(o Outcome) int {
	return lists.Count(s, func(r *Result) bool { return r.Outcome == o })
}

// Worst returns the run with the smallest margin among those of the gravest outcome.
func (s Summary) Worst() *Result {
	rank := func(r *Result) (int, time.Duration) {
		order := slices.Index([]Outcome{TwoHeld, OneHeld, NoTakeover, NotTested}, r.Outcome)
		if r.Margin == nil {
			return order, time.Hour
		}
		return order, *r.Margin
	}
	return slices.MinFunc(s, func(x, y *Result) int {
		xOrder, xMargin := rank(x)
		yOrder, yMargin := rank(y)
		return cmp.Or(xOrder-yOrder, cmp.Compare(xMargin, yMargin))
	})
}

// Columns are the names of the cells of a [Summary.Row].
var Columns = []string{"fault", "outcome", "takeover [s]", "margin [s]", "stale writes", "tokens"}

// Row returns the ranges over the runs, as text.
func (s Summary) Row() []string {
	var takeovers, margins, writes []float64
	var tokens, outcomes []string
	for _, r := range s {
		if r.Takeover != nil {
			takeovers = append(takeovers, r.Takeover.Seconds())
		}
		if r.Margin != nil && r.Told {
			margins = append(margins, r.Margin.Seconds())
		}
		if r.StaleWrites != nil {
			writes = append(writes, float64(*r.StaleWrites))
		}
		if r.Tokens != "" {
			tokens = append(tokens, r.Tokens)
		}
	}
	for _, o := range []Outcome{TwoHeld, OneHeld, NoTakeover, NotTested} {
		if n := s.Count(o); n == len(s) {
			outcomes = append(outcomes, string(o))
		} else if n > 0 && (o != OneHeld || outcomes == nil) {
			outcomes = append(outcomes, fmt.Sprintf("%s in %d of %d", o, n, len(s)))
		}
	}
	margin := rangeOf("%+.1f", margins)
	if untold := s.untold(); untold > 0 && margins == nil {
		margin = "not told"
	} else if untold > 0 {
		margin += fmt.Sprintf("; %d not told", untold)
	}
	return []string{string(s.Fault()), strings.Join(outcomes, "; "), rangeOf("%.1f", takeovers), margin, rangeOf("%.0f", writes),
		cmp.Or(strings.Join(lists.Distinct(tokens), ", "), "-")}
}

func (s Summary) untold() int {
	return lists.Count(s, func(r *Result) bool { return r.Margin != nil && !r.Told })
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

// Remedy says in a sentence what follows from the runs.
func (s Summary) Remedy() string {
	worst := s.Worst()
	switch worst.Outcome {
	case NotTested:
		return "Not tested: " + worst.Note + "."
	case NoTakeover:
		return "Nobody took over, so this is no pass: the lock ends only with its connection, its lease is longer than " +
			"--lease, or the holder has a way around its proxy."
	}
	remedy := s.remedyOfOne()
	forgot := slices.ContainsFunc(s, func(r *Result) bool { return r.Fault == Restart && r.Takeover != nil })
	if worst.Outcome == TwoHeld || forgot {
		remedy = s.remedyOfTwo()
	}
	if slices.ContainsFunc(s, func(r *Result) bool { return r.Tokens == tokensFell || r.Tokens == tokensSame }) {
		return remedy + "; these tokens would not do for a fence, since they must come with the grant and outlive a restart."
	}
	return remedy + "."
}

func (s Summary) remedyOfTwo() string {
	const byClock = "stop work by your own clock when a lease has passed since the last good renewal was sent"
	switch fault := s.Fault(); {
	case fault == None:
		return "Two held without any fault: renew the lease while the work goes on, and see that all copies want one lock"
	case fault == LateGrant:
		return "The holder believed a grant that had run out: count the lease from when the request was sent, and check it before work"
	case fault == Freeze:
		return "No client can guard against this: let the store refuse old tokens"
	case fault == Restart:
		return "The lock did not outlive the restart, which no client can guard against: make it durable, and let the store refuse old tokens"
	case fault == Crash:
		return "Something went on after the holder was killed: see that it starts no process that outlives it"
	case s.untold() > 0:
		return "The holder was not told while it was watched: " + byClock
	}
	return "The holder was told too late: " + byClock
}

func (s Summary) remedyOfOne() string {
	switch worst := s.Worst(); {
	case s.Fault() == Crash:
		return "Nobody works until the takeover: a shorter lease makes that sooner"
	case s.Fault() == Restart:
		return "The holder kept its lock through the restart"
	case s.Fault() == LateGrant && worst.Margin == nil:
		return "The holder did not take the late grant, so nothing needs to change"
	case worst.Margin != nil && *worst.Margin < Tie:
		return "The holder stopped at about the time of the takeover, too close to call: stop a little before the lease ends"
	}
	return "The holder stopped before its rival began, so nothing needs to change"
}

// Table has a row for each run.
func Table(results []*Result) (frame.Frame, error) {
	seconds := func(name string, of func(*Result) *time.Duration) frame.Column {
		return frame.ColumnOf(name, results, func(r *Result) float64 {
			return cmp.Or(of(r), new(time.Duration)).Round(time.Millisecond).Seconds()
		}).WithMissing(lists.Map(results, func(r *Result) bool { return of(r) == nil }))
	}
	return frame.New(
		frame.ColumnOf("fault", results, func(r *Result) string { return string(r.Fault) }),
		frame.ColumnOf("run", results, func(r *Result) int64 { return int64(r.Run) }),
		seconds("phase_s", func(r *Result) *time.Duration { return &r.Phase }),
		frame.ColumnOf("outcome", results, func(r *Result) string { return string(r.Outcome) }),
		seconds("takeover_s", func(r *Result) *time.Duration { return r.Takeover }),
		seconds("margin_s", func(r *Result) *time.Duration { return r.Margin }),
		frame.ColumnOf("told", results, func(r *Result) bool { return r.Told }).
			WithMissing(lists.Map(results, func(r *Result) bool { return r.Margin == nil })),
		frame.ColumnOf("stale_writes", results, func(r *Result) int64 { return *cmp.Or(r.StaleWrites, new(int64)) }).
			WithMissing(lists.Map(results, func(r *Result) bool { return r.StaleWrites == nil })),
		frame.ColumnOf("tokens", results, func(r *Result) string { return r.Tokens }),
		frame.ColumnOf("note", results, func(r *Result) string { return r.Note }))
}
