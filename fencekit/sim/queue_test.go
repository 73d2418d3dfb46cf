package sim

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/internal/testenv"
)

// The queue against a list that is sorted anew each time.
func TestQueueAgainstSorting(t *testing.T) {
	var it item
	type waiting struct {
		at     time.Duration
		number uint64
	}
	s := dist.NewStream(1, "queue")
	var (
		q    queue
		list []waiting
	)
	for number := range uint64(20_000) {
		if s.Uint64n(3) > 0 || len(list) == 0 {
			at := time.Duration(s.Uint64n(50)) // so that many are at one time
			q.push(at, item{number: number})
			list = append(list, waiting{at, number})
			continue
		}
		slices.SortStableFunc(list, func(a, b waiting) int { return int(a.at - b.at) })
		if !q.contains(func(it *item) bool { return it.number == list[0].number }) {
			t.Fatalf("the queue does not contain its first item, %d", list[0].number)
		}
		at, ok := q.next()
		if q.pop(&it); !ok || at != list[0].at || it.number != list[0].number {
			t.Fatalf("got %d at %v, want %d at %v", it.number, at, list[0].number, list[0].at)
		}
		list = list[1:]
	}
	if len(q.slots) > len(list)*4 {
		t.Errorf("%d slots for %d items: slots are not used again", len(q.slots), len(list))
	}
	for range list {
		q.pop(&it)
	}
	if _, ok := q.next(); ok {
		t.Error("an empty queue has a next item")
	}
}

func nothing() {}

// Values that differ have different digests, and equal ones the same, wherever they stand.
func TestDigest(t *testing.T) {
	type inner struct {
		n    int
		list []string
	}
	type outer struct {
		a, b *inner
		any  any
		f    func()
		x    [2]bool
		u    uint8
		g    float64
	}
	make := func(change func(o *outer)) outer {
		o := outer{a: &inner{1, []string{"x", "yz"}}, any: inner{2, nil}, f: nothing, x: [2]bool{true, false}}
		if change != nil {
			change(&o)
		}
		return o
	}
	changes := []func(o *outer){
		nil, func(o *outer) { o.a.n = 2 }, func(o *outer) { o.a.list[0] = "xy"; o.a.list[1] = "z" }, func(o *outer) { o.b = &inner{} },
		func(o *outer) { o.a, o.b = nil, o.a }, func(o *outer) { o.any = nil }, func(o *outer) { o.any = &inner{2, nil} },
		func(o *outer) { o.x[0] = false }, func(o *outer) { o.x[1] = true }, func(o *outer) { o.u = 1 }, func(o *outer) { o.g = 0.5 },
		func(o *outer) { o.a.list = o.a.list[:1] }, func(o *outer) { o.a.list = append(o.a.list, "") }, func(o *outer) { o.any = 2 },
		func(o *outer) { o.any = int8(2) }, func(o *outer) { o.a.list[1] = "a text of more than eight bytes" },
		func(o *outer) { o.a.list[1] = "a text of more than eight bytez" },
	}
	seen := map[digest]int{}
	for i, change := range changes {
		d, err := digestOf(make(change))
		if err != nil {
			t.Fatal(err)
		}
		if again, _ := digestOf(make(change)); again != d {
			t.Errorf("change %d: two equal values have different digests", i)
		}
		if other, ok := seen[d]; ok {
			t.Errorf("changes %d and %d have one digest", other, i)
		}
		seen[d] = i
	}
}

// What has no order, and what has no end, is refused with the way to it.
func TestDigestRefuses(t *testing.T) {
	type ring struct{ next *ring }
	r := &ring{}
	r.next = r
	for want, x := range map[string]any{
		"struct { a struct { pending map[int]int } }.a.pending is a map, whose content has no defined order; " +
			"use another type, such as a slice": struct {
			a struct{ pending map[int]int }
		}{},
		"*chan int is a chan, whose content has no defined order; use another type, such as a slice": new(chan int),
	} {
		if _, err := digestOf(x); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	if _, err := digestOf(r); err != nil {
		t.Errorf("a ring: got %v, want a digest", err)
	}
}

// A space gone through without any digest has as many interleavings as one gone through with them counts.
func TestInterleavingsAgainstPlainEnumeration(t *testing.T) {
	testenv.Slow(t)
	for name, s := range map[string]Space{
		"plain":        {},
		"first in":     {FIFO: true},
		"a crash":      {Crashes: 1},
		"and back":     {Crashes: 1, Restarts: 1},
		"a loss":       {Losses: 1},
		"a copy":       {Duplicates: 1},
		"a timer":      {Timers: 1},
		"timers last":  {Timers: TimersLast},
		"all at once":  {Crashes: 1, Timers: 1, Losses: 1, FIFO: true},
		"copy in line": {Duplicates: 1, FIFO: true},
	} {
		s.Nodes = []Node{{Name: "A", New: func() Process { return &echo{first: true} }}, {Name: "B", New: func() Process { return &echo{} }}}
		s.Count = true
		x, err := Explore(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.check(); err != nil {
			t.Fatal(err)
		}
		states := map[digest]bool{}
		if want := enumerate(t, &s, nil, states); x.Interleavings != want || x.States != int64(len(states)) {
			t.Errorf("%s: got %v interleavings and %d states, want %v and %d", name, x.Interleavings, x.States, want, len(states))
		}
		s.Count = false
		quick, err := Explore(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		if quick.States != x.States || quick.Executions != x.Executions {
			t.Errorf("%s: without orders that commute: %d states and %d ends, want %d and %d",
				name, quick.States, quick.Executions, x.States, x.Executions)
		}
		t.Logf("%s: %v interleavings, %d states, %d executions", name, x.Interleavings, x.States, x.Executions)
	}
}

// enumerate makes every move after every path.
func enumerate(t *testing.T, s *Space, path []move, states map[digest]bool) float64 {
	w, err := s.begin()
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range path {
		w.make(m)
	}
	is, err := w.state()
	if err != nil {
		t.Fatal(err)
	}
	states[is] = true
	moves, plain := w.moves()
	total := 0.0
	if plain == 0 {
		total = 1
	}
	for _, m := range moves {
		total += enumerate(t, s, append(slices.Clone(path), m), states)
	}
	return total
}

// echo sends two messages, answers each once, and has a timer.
type echo struct {
	first bool
	got   []string
	fired bool
}

type note string

func (note) Type() string { return "note" }

func (e *echo) Start(env *Env) {
	if e.first {
		env.Send(1, note("x"))
		env.Send(1, note("y"))
	}
	env.SetTimer("t", time.Second)
}

func (e *echo) Receive(env *Env, from NodeID, m Message) {
	e.got = append(e.got, string(m.(note)))
	if len(e.got) == 1 && !e.first {
		env.Send(from, m)
		env.Send(env.Self(), note("self"))
	}
}

func (e *echo) Timeout(*Env, string) { e.fired = true }
