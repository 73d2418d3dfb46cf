package renewal

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/interval"
)

// Question is what advice is asked about.
type Question struct {
	Lease      Lease
	Recordings []dist.Recording // of the pauses of processes like the holder, each with the time recorded
	WriteEvery time.Duration    // from one write of the holder to its next
	WriteTakes time.Duration    // from the look at the lease to the arrival of the write
	Margin     time.Duration    // that a look may insist on, to be tried
	Longer     time.Duration    // another length of the lease, to be tried; 0 is twice the length
}

// Advice is the answer.
type Advice struct {
	Question
	Pauses   int           // that were recorded
	Over     time.Duration // the time recorded, pauses included
	Longest  time.Duration // pause
	LostFrom time.Duration // the shortest pause that can lose the lease
	Deciding int           // pauses of that length and more, on which all figures rest
	Options  []Option      // the first as it is
	pauses   []pause
	heaviest float64 // pause, whether there was one or not
}

// pause is one that was recorded. Its weight makes each recording count alike, however long it is.
type pause struct {
	time.Duration
	weight float64
}

// Option is one thing to do, and what it comes to.
type Option struct {
	Name      string
	Takeovers float64 // a year
	// Stale is how many times a year stale writes reach the store; Each is how many do each time.
	Stale interval.Interval
	Each  float64
	// Leaderless is how long there is no holder after a crash, in half of all cases.
	Leaderless time.Duration
}

// Gate is the option of a gate that closes once the elector has noticed its loss.
const Gate = "gate in the client"

// Year is what rates are told by.
const Year = 365 * 24 * time.Hour

// samples are enough for chances of a pause to three digits.
const samples = 100_000

// Validate returns everything that is wrong with the question.
func (q *Question) Validate() error {
	errs := []error{q.Lease.Validate()}
	wrong := func(is bool, format string, values ...any) {
		if is {
			errs = append(errs, fmt.Errorf("renewal: "+format, values...))
		}
	}
	wrong(q.WriteEvery <= 0, "write-every = %v: must be above 0", q.WriteEvery)
	wrong(q.WriteTakes < 0 || q.WriteTakes > q.WriteEvery, "write-takes = %v: must be within [0s, %v], the time between two writes", q.WriteTakes, q.WriteEvery)
	wrong(q.Margin < 0 || q.Margin >= q.Lease.Lasts, "margin = %v: must be at least 0s and below lease = %v", q.Margin, q.Lease.Lasts)
	wrong(len(q.Recordings) == 0, "pauses: no recording; must have one at least")
	wrong(len(q.Recordings) > q.Lease.Replicas, "pauses: %d recordings; must be at most one for each of replicas = %d", len(q.Recordings), q.Lease.Replicas)
	for _, r := range q.Recordings {
		stopped := total(r.Durations)
		wrong(r.Recorded <= 0, "pauses = %q: does not say over which time it was recorded; must have a line such as \"# recorded: 24h\", "+
			"or recorded must be given", r.Name)
		wrong(r.Recorded > 0 && stopped > r.Recorded, "pauses = %q: %v of pauses in recorded = %v of running time; must be less: the pauses "+
			"are probably in another unit, or the machine was overloaded", r.Name, stopped.Round(time.Second), r.Recorded)
	}
	if errors.Join(errs...) == nil && q.Longer != 0 {
		if err := q.Lease.scaled(q.Longer).Validate(); err != nil {
			errs = append(errs, fmt.Errorf("with the lease to try: %w", err))
		}
	}
	return errors.Join(errs...)
}

// total is a sum that stays at the largest duration.
func total(all []time.Duration) (sum time.Duration) {
	for _, d := range all {
		if sum += d; sum < 0 {
			return never
		}
	}
	return sum
}

// Advise answers a question.
func Advise(q Question) (*Advice, error) {
	if err := q.Validate(); err != nil {
		return nil, err
	}
	a := &Advice{Question: q}
	for _, r := range q.Recordings {
		a.Over += r.Recorded + total(r.Durations)
	}
	for _, r := range q.Recordings {
		weight := float64(a.Over) / float64(len(q.Recordings)) / float64(r.Recorded+total(r.Durations))
		a.heaviest = max(a.heaviest, weight)
		for _, d := range r.Durations {
			a.pauses, a.Longest = append(a.pauses, pause{d, weight}), max(a.Longest, d)
		}
	}
	l, longer := &q.Lease, q.Lease.scaled(cmp.Or(q.Longer, 2*q.Lease.Lasts))
	c := l.Curve(samples)
	a.Pauses, a.LostFrom = len(a.pauses), c[0]
	for _, p := range a.pauses {
		if p.Duration >= c[0] {
			a.Deciding++
		}
	}
	// A write that was begun before the pause arrives after it, whatever is asked before.
	begun := float64(q.WriteTakes) / float64(q.WriteEvery)
	look := func(time.Duration) float64 { return begun }
	insists := l.curve(samples, q.Margin)
	a.Options = []Option{
		a.option("as it is", c, c, a.asItIs(l)),
		a.option("look before each write", c, c, look),
		a.option("look, with a margin of "+Seconds(q.Margin), c, insists, look),
	}
	if l.Deadline > 0 { // an elector notices the loss
		a.Options = append(a.Options, a.option(Gate, c, c, func(d time.Duration) float64 {
			return min(1, begun+writes(d, noticed-q.WriteTakes, q.WriteEvery))
		}))
	}
	a.Options = append(a.Options, a.longer(longer, samples), a.option("fence at the store", c, c, func(time.Duration) float64 { return 0 }))
	return a, nil
}

// asItIs is how many writes of a holder are late after a pause that has lost it the lease.
func (a *Advice) asItIs(l *Lease) func(pause time.Duration) float64 {
	return func(d time.Duration) float64 { return writes(d, l.lingers(), a.WriteEvery) }
}

func (a *Advice) longer(l *Lease, n int) Option {
	c := l.Curve(n)
	return a.option("lease of "+Seconds(l.Lasts), c, c, a.asItIs(l))
}

// option adds up the recorded pauses: each one's chance to lose the lease, and to lose it so that a write is late. Sent says how
// many late writes come after a pause, on average.
func (a *Advice) option(name string, lost, late Curve, sent func(pause time.Duration) float64) Option {
	years, taken, weights := float64(a.Over)/float64(Year), 0.0, []float64(nil)
	for _, p := range a.pauses {
		if p.Duration >= lost[0] {
			taken += float64(p.weight * lost.Loses(p.Duration))
			weights = append(weights, p.weight*late.Loses(p.Duration)*min(1, sent(p.Duration)))
		}
	}
	each, most := sent(a.Lease.Lasts), min(1, sent(Year)) // a longer pause is likelier to have a write fall due
	return Option{name, taken / years, interval.Weighted(weights, a.heaviest*most, years, 0.95), each / cmp.Or(min(1, each), 1), lost[len(lost)/2]}
}

// ByLength returns how often stale writes reach the store with leases of other lengths, up to beyond the longest pause: rows for a
// chart, in which the longest pause is a series of its own that goes straight up.
func (a *Advice) ByLength() (frame.Frame, error) {
	const steps, few = 30, 10_000
	to, most := max(2*a.Lease.Lasts, a.Longest+a.Longest/4).Round(time.Second), 1.0
	var lengths, rates, lows, highs []float64
	var series []string
	add := func(name string, x time.Duration, v interval.Interval) {
		series, lengths = append(series, name), append(lengths, x.Seconds())
		rates, lows, highs = append(rates, v.Estimate), append(lows, v.Low), append(highs, v.High)
	}
	for i := range steps {
		if l := a.Lease.scaled((to / steps * time.Duration(i+1)).Round(100 * time.Millisecond)); l.Validate() == nil {
			stale := a.longer(l, few).Stale
			add("stale writes", l.Lasts, stale)
			most = max(most, stale.High)
		}
	}
	for _, end := range []float64{0, most} {
		add("longest pause, "+Span(a.Longest), a.Longest, interval.Interval{Estimate: end, Low: end, High: end})
	}
	f, err := frame.New(frame.Floats("lease_s", lengths), frame.Floats("stale_writes_per_year", rates),
		frame.Floats("stale_writes_per_year_low", lows), frame.Floats("stale_writes_per_year_high", highs), frame.Strings("series", series))
	return f.WithCaption(a.Summary()), err
}

// writes is how many a process sends on average after a pause until it stops: the one that fell due meanwhile at once, the
// others as often as ever.
func writes(pause, lingers, every time.Duration) float64 {
	if lingers <= 0 {
		return 0
	}
	n, rest := lingers/every, lingers%every
	if rest == 0 {
		return float64(n)
	}
	return float64(n) + min(1, float64(pause+rest)/float64(every))
}

// Frame returns the options as rows.
func (a *Advice) Frame() (frame.Frame, error) {
	column := func(name, unit, meaning string, value func(Option) float64) frame.Column {
		return frame.ColumnOf(name, a.Options, value).WithMeta(frame.Meta{Unit: unit, Meaning: meaning})
	}
	f, err := frame.New(frame.ColumnOf("option", a.Options, func(o Option) string { return o.Name }),
		column("takeovers_per_year", "a year", "pauses in which another replica takes the lease", func(o Option) float64 { return o.Takeovers }),
		column("stale_writes_per_year", "times a year", "times that stale writes reach the store", func(o Option) float64 { return o.Stale.Estimate }),
		column("stale_writes_per_year_low", "times a year", "lower limit of stale_writes_per_year, 95 %", func(o Option) float64 { return o.Stale.Low }),
		column("stale_writes_per_year_high", "times a year", "upper limit of stale_writes_per_year, 95 %", func(o Option) float64 { return o.Stale.High }),
		column("writes_each", "writes", "stale writes each time", func(o Option) float64 { return o.Each }),
		column("leaderless_s", "s", "time without a holder after a crash, median", func(o Option) float64 { return o.Leaderless.Seconds() }))
	return f, err
}

// Summary says what the recording is and what it can speak about.
func (a *Advice) Summary() string {
	if a.Pauses == 0 {
		return fmt.Sprintf("No pause in %s. This lease can be lost by pauses from %s on.", Span(a.Over), Span(a.LostFrom))
	}
	text := fmt.Sprintf("%s in %s, the longest %s. ", frame.Counted(a.Pauses, "pause"), Span(a.Over), Span(a.Longest))
	text += fmt.Sprintf("This lease can be lost by pauses from %s on: ", Span(a.LostFrom))
	switch a.Deciding {
	case 0:
		return text + "there is none."
	case 1:
		return text + "there is one, and all figures rest on it."
	}
	return text + fmt.Sprintf("there are %d, and all figures rest on them.", a.Deciding)
}

// Sentence is the advice, and why.
func (a *Advice) Sentence() string {
	now, look := a.Options[0].Stale, a.Options[1].Stale
	if now.Estimate == 0 {
		ruledOut, more := time.Duration(float64(a.Over)/a.heaviest/3), ""
		switch {
		case ruledOut < 30*24*time.Hour:
			more = " To rule out more than once a month, record 3 months without such a pause; more than once a year, 3 years."
		case ruledOut < Year:
			more = " To rule out more than once a year, record 3 years without such a pause."
		}
		return fmt.Sprintf("Need a fence? This recording cannot speak about a lease of %s. That no pause of %s came in %s rules out only that "+
			"the lease is lost more often than every %s.%s", Span(a.Lease.Lasts), Span(a.LostFrom), Span(a.Over), Span(ruledOut), more)
	}
	text := fmt.Sprintf("Need a fence? Yes, unless stale writes every %s or so do no harm", Span(per(now.Estimate)))
	if look.Estimate > 0 && look.Estimate < now.Estimate/2 {
		text += fmt.Sprintf("; looking at the lease before each write leaves them every %s or so", Span(per(look.Estimate)))
	}
	return text + ". Only a fence at the store stops a write that was begun before the pause."
}

// per is the time between events that come so often a year.
func per(year float64) time.Duration { return time.Duration(min(float64(Year)/year, math.MaxInt64/2)) }

// Span writes a length of time in its largest fitting unit, to two or three digits.
func Span(d time.Duration) string {
	const day = 24 * time.Hour
	for _, u := range []struct {
		unit  time.Duration
		least float64
		name  string
	}{{Year, 2, "years"}, {Year / 12, 4, "months"}, {day, 2, "days"}, {time.Hour, 2, "hours"}, {time.Minute, 2, "min"}, {time.Second, 1, "s"}} {
		if x := float64(d) / float64(u.unit); x >= u.least {
			digits := 0
			if x < 99.95 && u.unit <= time.Second || x < 9.95 {
				digits = 1
			}
			return strings.TrimSuffix(fmt.Sprintf("%.*f", digits, x), ".0") + " " + u.name
		}
	}
	return fmt.Sprintf("%.3g ms", float64(d)/float64(time.Millisecond))
}
