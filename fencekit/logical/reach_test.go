package logical_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// severalLogs is a log of runs that have nothing to do with one another, like traces in one file. Their events are mixed, or stand
// process by process, as in files that were put together, so that receipts come before their sends.
func severalLogs(r *rand.Rand, runs, events int, byProcess bool) *trace.Log {
	var all []trace.Event
	for run := range runs {
		for _, e := range randomLog(r, 1+r.IntN(4), events).Events {
			e.Actor = fmt.Sprintf("%d%s", run, e.Actor)
			for i, f := range e.Fields {
				if f.Key != "thread" {
					e.Fields[i].Value = fmt.Sprintf("%d%s", run, strings.ReplaceAll(f.Value, ",", fmt.Sprintf(",%d", run)))
				}
			}
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b trace.Event) int {
		if byProcess {
			return strings.Compare(a.Actor, b.Actor)
		}
		return cmp.Compare(a.At, b.At)
	})
	log := trace.New(trace.Header{Family: "random"})
	for i, e := range all {
		log.Add(time.Duration(i), e.Actor, e.Kind, e.Fields...)
	}
	return log
}

// All answers are those of the transitive closure, for runs that are connected and for those that are not, whether the order keeps
// components or searches.
func TestAnswersAgainstClosure(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(5, 5))
	back := 0
	for i := range 8 {
		log := severalLogs(r, 1+i%3, 40+r.IntN(40), i%4 == 0) // more than the 64 events that are asked about at once
		o, err := logical.OrderOf(log)
		if err != nil {
			continue // threads that stand one after the other may go round in a circle
		}
		if slices.ContainsFunc(o.Edges(), func(e logical.Edge) bool { return e.From > e.To }) {
			back++
		}
		c := closureOf(o)
		checkAnswers(t, o, c)
		o.Forget()
		checkAnswers(t, o, c)
	}
	if back == 0 {
		t.Error("no log has an effect before its cause: a test of less than it says")
	}
}

func checkAnswers(t *testing.T, o *logical.Order, c closure) {
	t.Helper()
	n := len(o.Log().Events)
	var pairs [][2]int
	for a := range n {
		var past, future, beside []int
		for b := range n {
			before, after := c.HappenedBefore(b, a), c.HappenedBefore(a, b)
			switch {
			case before:
				past = append(past, b)
			case after:
				future = append(future, b)
			case a != b:
				beside = append(beside, b)
				if a < b {
					pairs = append(pairs, [2]int{a, b})
				}
			}
			if o.HappenedBefore(a, b) != after {
				t.Fatalf("%d → %d: got %t, want %t", a, b, !after, after)
			}
		}
		if !slices.Equal(o.Past(a), past) || !slices.Equal(o.Future(a), future) || !slices.Equal(o.ConcurrentWith(a), beside) {
			t.Fatalf("event %d: got past %v, future %v, concurrent %v, want %v, %v, %v", a, o.Past(a), o.Future(a), o.ConcurrentWith(a),
				past, future, beside)
		}
	}
	if got := o.ConcurrentPairs(n * n); !slices.Equal(got, pairs) {
		t.Fatalf("concurrent pairs: got %v, want %v", got, pairs)
	}
	if some := len(pairs) / 2; !slices.Equal(o.ConcurrentPairs(some), pairs[:some]) {
		t.Fatalf("the first %d concurrent pairs: got %v, want %v", some, o.ConcurrentPairs(some), pairs[:some])
	}
	if got := o.Pairs(); got.Concurrent != int64(len(pairs)) || got.All() != int64(n*(n-1)/2) {
		t.Fatalf("pairs: got %+v, want %d concurrent", got, len(pairs))
	}
	sparse := o.Sparse()
	for e, v := range o.Vectors() {
		if sum := func() (n int) {
			for _, k := range v {
				n += int(k)
			}
			return n
		}(); sum != len(o.Past(e))+1 || !sparse[e].Equal(sparseOf(v)) {
			t.Fatalf("event %d: vector %v and sparse %v, want %d events in it", e, v, sparse[e], len(o.Past(e))+1)
		}
	}
}

// manySpans is a log of traces of ten processes each, every one called by the one before it, as services call each other.
func manySpans(spans int) *trace.Log {
	log := trace.New(trace.Header{Family: "many"})
	for i := range spans {
		thread := trace.N("thread", int64(i))
		if i%10 > 0 {
			log.Add(time.Duration(i), "S", trace.KindRecv, thread, trace.S("msg", fmt.Sprint(i)))
		}
		log.Add(time.Duration(i), "S", trace.KindSend, thread, trace.S("msg", fmt.Sprint(i+1)))
	}
	return log
}

// What an order takes grows with the events: vectors for 20,000 processes would be 800 million components.
func TestOrderOfManyProcesses(t *testing.T) {
	const spans = 20_000
	o, err := logical.OrderOf(manySpans(spans))
	if err != nil {
		t.Fatal(err)
	}
	events := len(o.Log().Events)
	if got, want := o.Components(), events*10; got != want {
		t.Errorf("got %d components, want %d: ten for each event", got, want)
	}
	if got := o.Vectors()[events-1]; got != nil {
		t.Errorf("got a vector of %d components, want none above the limit", len(got))
	}
	if got := o.Sparse()[events-1].Len(); got != 10 {
		t.Errorf("the last event knows of %d processes, want 10", got)
	}
	each := int64(19 * 18 / 2) // the events of a trace are a chain
	if got := o.Pairs().Ordered; got != spans/10*each {
		t.Errorf("got %d ordered pairs, want %d", got, spans/10*each)
	}
}

func BenchmarkOrderOfManyProcesses(b *testing.B) {
	log := manySpans(100_000)
	b.ReportAllocs()
	for b.Loop() {
		if _, err := logical.OrderOf(log); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkPairs(b *testing.B) {
	o, err := logical.OrderOf(randomLog(rand.New(rand.NewPCG(1, 1)), 16, 10_000))
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		o.Pairs()
	}
}
