package audit

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// meaning says what a counter is called, counts and means.
type meaning struct{ name, unit, text string }

// tally is what the audits of all families keep: a log, and what was counted, found and taken for granted in it.
type tally struct {
	family   string
	log      *trace.Log
	unfit    error // why the log cannot be walked
	meanings []meaning
	counts   []int64
	found    [][]Finding
	keep     int // how many findings of each counter
	total    int

	assumed []string // by assumption
	remarks []Remark
}

// counter is the place of a counter in a report.
type counter int

// assumption is the place of a remark in a report.
type assumption int

func newTally(l *trace.Log, family string, meanings []meaning, assumed []string) *tally {
	return &tally{
		family: family, log: l, meanings: meanings, counts: make([]int64, len(meanings)), keep: MaxFindings,
		found: make([][]Finding, len(meanings)), assumed: assumed, remarks: make([]Remark, len(assumed)),
		unfit: checkLog(l, family),
	}
}

// checkLog refuses a log of another family and one whose events are out of order.
func checkLog(l *trace.Log, family string) error {
	if f := l.Header.Family; f != "" && f != family {
		return fmt.Errorf("header: family is %q, not %s", f, family)
	}
	for i := range l.Events {
		switch e := &l.Events[i]; {
		case e.Seq != i:
			return fmt.Errorf("event #%d: sequence number %d does not match the event's index in the log", i, e.Seq)
		case i > 0 && e.At < l.Events[i-1].At:
			return fmt.Errorf("%s: time %s ms is before %s ms of the event above it",
				e.Place(), timetext.Millis(e.At), timetext.Millis(l.Events[i-1].At))
		}
	}
	return nil
}

// wrap puts the name of the audit before an error.
func (t *tally) wrap(err error) error { return pkg.In(t.family).Errorf("%w", err) }

// walk takes the events in order and stops at the first error.
func (t *tally) walk(take func(e trace.Event) error) error {
	if t.unfit != nil {
		return t.wrap(t.unfit)
	}
	for _, e := range t.log.Events {
		if err := take(e); err != nil {
			return t.wrap(err)
		}
	}
	return nil
}

// end returns the time of the last event.
func (t *tally) end() time.Duration {
	if n := len(t.log.Events); n > 0 {
		return t.log.Events[n-1].At
	}
	return 0
}

// when returns the time of an event for a sentence.
func (t *tally) when(seq int) string { return t.log.When(t.log.Events[seq].At) }

// find counts one thing; tell gives the sentence and the events that show it, if there is still room for its finding.
func (t *tally) find(c counter, at time.Duration, tell func() (string, []int)) { t.add(c, 1, at, tell) }

// add is find for a thing that counts as many, such as the nanoseconds of a time.
func (t *tally) add(c counter, n int64, at time.Duration, tell func() (string, []int)) {
	t.counts[c] += min(n, math.MaxInt64-t.counts[c])
	t.total++
	if len(t.found[c]) == t.keep {
		return
	}
	sentence, events := tell()
	slices.Sort(events)
	found := Finding{Counter: t.meanings[c].name, At: at, Sentence: sentence, Events: slices.Compact(events)}
	t.found[c] = append(t.found[c], found)
}

// raise sets a counter of the largest to a value, if it is larger.
func (t *tally) raise(c counter, value int64) { t.counts[c] = max(t.counts[c], value) }

// assume notes that something was taken for granted at an event.
func (t *tally) assume(e trace.Event, what assumption) {
	r := &t.remarks[what]
	if r.Count == 0 {
		r.Sentence, r.First = t.assumed[what], e.Seq
	}
	r.Count++
}

// setRule records the property that the findings of a counter violate.
func (t *tally) setRule(c counter, property string) {
	for i := range t.found[c] {
		t.found[c][i].Rule = property
	}
}

// verdict judges a property by a counter.
func (t *tally) verdict(property string, c counter, fine string, needs ...lack) Verdict {
	t.setRule(c, property)
	return t.judged(property, t.counts[c], t.found[c], fine, needs...)
}

func (t *tally) report(verdicts ...Verdict) Report {
	r := Report{Found: t.total, Verdicts: verdicts}
	for c, m := range t.meanings {
		r.Counters = append(r.Counters, Counter{m.name, t.counts[c], m.unit, m.text})
		r.Findings = append(r.Findings, first(t.found[c], MaxFindings)...)
	}
	r.Ignored, r.Unjudged = passedOver(t.log, familyNamed(t.family).Reads)
	r.Remarks = sliceutil.Where(t.remarks, func(x Remark) bool { return x.Count > 0 })
	slices.SortStableFunc(r.Findings, func(f, g Finding) int { return cmp.Compare(f.At, g.At) })
	return r
}

// first returns at most n things from the front of a list.
func first[T any](all []T, n int) []T { return all[:min(len(all), n)] }

// fieldError returns an error about a field of an event: what is wrong with its value.
func fieldError(e trace.Event, key, what string) error {
	return fmt.Errorf("%s (%s %s): field %s is %q: %s", e.Place(), textfile.Clip(e.Actor), e.Kind, key, textfile.Clip(e.First(key)), what)
}

// listed writes a few names as a list: a, b and c; of many the first ones and how many more there are.
func listed(names []string) string { return cmp.Or(textutil.Few(names, 5, "and"), "nothing") }

// firstOf returns the first of the fields that an event has, or "".
func firstOf(e trace.Event, keys ...string) string {
	for _, key := range keys {
		if v, ok := e.Get(key); ok {
			return v
		}
	}
	return ""
}

// apart returns how far a lies above b, or the farthest that a duration can say.
func apart(a, b time.Duration) time.Duration {
	switch d := a - b; {
	case a >= b && d < 0:
		return math.MaxInt64
	case a < b && d > 0:
		return math.MinInt64
	default:
		return d
	}
}

// natural compares names as people order them: P2 before P10.
func natural(a, b string) int {
	stemA, numberA := splitNumber(a)
	stemB, numberB := splitNumber(b)
	return cmp.Or(cmp.Compare(stemA, stemB), cmp.Compare(len(numberA), len(numberB)), cmp.Compare(numberA, numberB),
		cmp.Compare(a, b))
}

// splitNumber splits P12 into P and 12, zeros before the number left out.
func splitNumber(name string) (stem, number string) {
	stem = strings.TrimRight(name, "0123456789")
	number = strings.TrimLeft(name[len(stem):], "0")
	if number == "" && stem != name {
		number = "0"
	}
	return stem, number
}
