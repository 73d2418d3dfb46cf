package logical_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/logical"
	"fence/fencekit/trace"
)

// randomLog is a run of some processes, some with threads: local events, messages to one and to several, received late,
// twice or never, and declared synchronisation.
func randomLog(r *rand.Rand, processes, events int) *trace.Log {
	log := trace.New(trace.Header{Family: "random"})
	type flying struct{ msg, from, to string }
	var under []flying
	for i := range events {
		p := r.IntN(processes)
		actor := fmt.Sprintf("P%d", p+1)
		fields := []trace.Field{trace.S("id", fmt.Sprintf("e%d", i))}
		if p%2 == 1 {
			fields = append(fields, trace.N("thread", r.Int64N(2)))
		}
		at := time.Duration(i) * time.Millisecond
		switch r.IntN(4) {
		case 0:
			if i > 0 && r.IntN(3) == 0 {
				fields = append(fields, trace.S("after", fmt.Sprintf("e%d", r.IntN(i))))
			}
			log.Add(at, actor, trace.KindLocal, fields...)
		case 1:
			to := fmt.Sprintf("P%d", 1+r.IntN(processes))
			msg := fmt.Sprintf("m%d", i)
			under = append(under, flying{msg, actor, to})
			if other := fmt.Sprintf("P%d", 1+r.IntN(processes)); r.IntN(3) == 0 && other != to {
				under = append(under, flying{msg, actor, other})
				to += "," + other
			}
			log.Add(at, actor, trace.KindSend, append(fields, trace.S("msg", msg), trace.S("to", to))...)
		default:
			if len(under) == 0 {
				log.Add(at, actor, trace.KindLocal, fields...)
				break
			}
			k := r.IntN(len(under))
			f := under[k]
			if r.IntN(5) > 0 {
				under = slices.Delete(under, k, k+1)
			}
			fields = fields[:1]
			log.Add(at, f.to, trace.KindRecv, append(fields, trace.S("msg", f.msg), trace.S("from", f.from))...)
		}
	}
	return log
}

// The relation by stamps is the transitive closure of the edges; vectors say the same in both directions, Lamport's
// stamps in one.
func TestStampsAgainstClosure(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	pairs, ordered, converse := 0, 0, 0
	for range 150 {
		log := randomLog(r, 1+r.IntN(5), 1+r.IntN(60))
		o, err := logical.OrderOf(log)
		if err != nil {
			t.Fatal(err)
		}
		c := closureOf(o)
		lamport, vectors, stamps := o.Lamport(), o.Vectors(), o.Stamps()
		before, arbitrary, tied := int64(0), int64(0), int64(0)
		for a := range log.Events {
			for b := range log.Events {
				want := c.HappenedBefore(a, b)
				pairs++
				if want {
					ordered++
					before++
				}
				if a < b && !want && !c.HappenedBefore(b, a) && lamport[a] == lamport[b] {
					tied++
				} else if a < b && !want && !c.HappenedBefore(b, a) {
					arbitrary++
				}
				switch {
				case o.HappenedBefore(a, b) != want:
					t.Fatalf("%d → %d: got %t, want %t by the closure", a, b, !want, want)
				case vectors[a].HappenedBefore(vectors[b]) != want:
					t.Fatalf("%d → %d: vectors %v and %v, want %t", a, b, vectors[a], vectors[b], want)
				case o.Concurrent(a, b) != (a != b && !want && !c.HappenedBefore(b, a)), a != b && vectors[a].Concurrent(vectors[b]) != o.Concurrent(a, b):
					t.Fatalf("%d ∥ %d: got %t", a, b, o.Concurrent(a, b))
				case want && lamport[a] >= lamport[b]:
					t.Fatalf("%d → %d, and Lamport %d and %d", a, b, lamport[a], lamport[b])
				case want && !stamps[a].Before(stamps[b]):
					t.Fatalf("%d → %d, and stamps %v and %v", a, b, stamps[a], stamps[b])
				case !want && lamport[a] < lamport[b]:
					converse++
				}
			}
		}
		want := logical.Pairs{Ordered: before, Concurrent: arbitrary + tied, Arbitrary: arbitrary, Tied: tied}
		if n := int64(len(log.Events)); o.Pairs() != want || want.All() != n*(n-1)/2 {
			t.Fatalf("pairs: got %+v, want %+v", o.Pairs(), want)
		}
	}
	if ordered < pairs/50 || ordered > pairs*9/10 || converse == 0 {
		t.Errorf("%d of %d pairs are ordered, in %d Lamport's stamps alone would say so: a test of nothing", ordered, pairs, converse)
	}
}

// Clocks that forget a part of a rule disagree with the closure.
func TestBrokenClocksAreCaught(t *testing.T) {
	for name, stamp := range map[string]func(own, sent logical.Vector, self int) logical.Vector{
		"no maximum": func(own, _ logical.Vector, self int) logical.Vector { own[self]++; return own },
		"the sender's alone": func(own, sent logical.Vector, self int) logical.Vector {
			v := slices.Clone(sent)
			v[self] = own[self] + 1
			return v
		},
		"receipt not counted": func(own, sent logical.Vector, _ int) logical.Vector {
			for i := range own {
				own[i] = max(own[i], sent[i])
			}
			return own
		},
	} {
		r := rand.New(rand.NewPCG(2, 2))
		caught := false
		for range 50 {
			caught = caught || disagrees(r, stamp)
		}
		if !caught {
			t.Errorf("%s: not caught", name)
		}
	}
	r := rand.New(rand.NewPCG(2, 2))
	for range 50 {
		if disagrees(r, func(own, sent logical.Vector, self int) logical.Vector {
			for i := range own {
				own[i] = max(own[i], sent[i])
			}
			own[self]++
			return own
		}) {
			t.Fatal("the right rule disagrees")
		}
	}
}

// disagrees stamps a random run of three processes by a rule for receipts, and reports whether that is wrong.
func disagrees(r *rand.Rand, receive func(own, sent logical.Vector, self int) logical.Vector) bool {
	log := trace.New(trace.Header{})
	clocks := []logical.Vector{make(logical.Vector, 3), make(logical.Vector, 3), make(logical.Vector, 3)}
	var stamps, sent []logical.Vector
	for i := range 30 {
		p := r.IntN(3)
		actor := fmt.Sprintf("P%d", p+1)
		if k := len(sent); k > 0 && r.IntN(2) == 0 {
			m := r.IntN(k)
			log.Add(time.Duration(i), actor, trace.KindRecv, trace.S("msg", fmt.Sprint(m)))
			clocks[p] = receive(clocks[p], sent[m], p)
		} else {
			log.Add(time.Duration(i), actor, trace.KindSend, trace.S("msg", fmt.Sprint(k)))
			clocks[p][p]++
			sent = append(sent, slices.Clone(clocks[p]))
		}
		stamps = append(stamps, slices.Clone(clocks[p]))
	}
	for i := range 3 { // every process has an event, so that components are the processes in their order
		if !slices.ContainsFunc(log.Events, func(e trace.Event) bool { return e.Actor == fmt.Sprintf("P%d", i+1) }) {
			return false
		}
	}
	o, err := logical.OrderOf(log)
	if err != nil {
		return false
	}
	c := closureOf(o)
	for a := range stamps {
		for b := range stamps {
			if stamps[a].HappenedBefore(stamps[b]) != c.HappenedBefore(a, b) {
				return true
			}
		}
	}
	return false
}

// The shortest run in which a smaller Lamport stamp does not mean happened before, found by trying all short ones.
func ExampleOrder_Lamport() {
	for length := 1; ; length++ {
		for code := range 1 << (2 * length) { // two bits an event: which of two processes, and whether it sends
			log := trace.New(trace.Header{Family: "example"})
			sent := 0
			for i := range length {
				bits := code >> (2 * i) & 3
				actor := []string{"P1", "P2"}[bits&1]
				if bits&2 == 0 {
					log.Add(time.Duration(i), actor, trace.KindLocal)
				} else if sent++; sent%2 == 1 {
					log.Add(time.Duration(i), actor, trace.KindSend, trace.S("msg", fmt.Sprint(sent)))
				} else {
					log.Add(time.Duration(i), actor, trace.KindRecv, trace.S("msg", fmt.Sprint(sent-1)))
				}
			}
			o, err := logical.OrderOf(log)
			if err != nil {
				continue
			}
			l := o.Lamport()
			for a := range length {
				for b := range length {
					if l[a] < l[b] && !o.HappenedBefore(a, b) {
						fmt.Printf("%d events: %s\n", length, strings.Join(lines(log), "; "))
						fmt.Printf("L(%d) = %d < L(%d) = %d, and %d did not happen before %d\n", a, l[a], b, l[b], a, b)
						return
					}
				}
			}
		}
	}
	// Output:
	// 3 events: P2 local; P1 local; P1 local
	// L(0) = 1 < L(2) = 2, and 0 did not happen before 2
}

func lines(log *trace.Log) []string {
	var all []string
	for _, e := range log.Events {
		all = append(all, e.Actor+" "+string(e.Kind))
	}
	return all
}

// Past, future and concurrent set of an event divide the rest, and paths are ways and no longer than need be.
func TestQueriesAgainstClosure(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 3))
	for range 60 {
		log := randomLog(r, 4, 40)
		o, err := logical.OrderOf(log)
		if err != nil {
			t.Fatal(err)
		}
		c := closureOf(o)
		for e := range log.Events {
			past, future, beside := o.Past(e), o.Future(e), o.ConcurrentWith(e)
			if got := len(past) + len(future) + len(beside) + 1; got != len(log.Events) {
				t.Fatalf("event %d: past, future, concurrent set and itself have %d events, want %d", e, got, len(log.Events))
			}
			if !slices.Equal(future, c.Row(e)) || !slices.IsSorted(past) || !slices.IsSorted(beside) {
				t.Fatalf("event %d: future %v, want %v", e, future, c.Row(e))
			}
			for _, f := range future {
				checkPath(t, o, e, f)
			}
			if why := o.Why(e); why[len(why)-1] != e || len(o.Past(why[0])) != 0 {
				t.Fatalf("why %d: got %v, want a way from an event without a cause", e, why)
			}
		}
	}
}

// checkPath holds a path against a search in breadth.
func checkPath(t *testing.T, o *logical.Order, a, b int) {
	t.Helper()
	next := map[int][]int{}
	for _, e := range o.Edges() {
		next[e.From] = append(next[e.From], e.To)
	}
	far := map[int]int{a: 0}
	for ring := []int{a}; len(ring) > 0; {
		var further []int
		for _, e := range ring {
			for _, f := range next[e] {
				if _, ok := far[f]; !ok {
					far[f] = far[e] + 1
					further = append(further, f)
				}
			}
		}
		ring = further
	}
	path := o.Path(a, b)
	if len(path) != far[b]+1 || path[0] != a || path[len(path)-1] != b {
		t.Fatalf("path from %d to %d: got %v, want one of %d steps", a, b, path, far[b])
	}
	for i := 1; i < len(path); i++ {
		if !slices.Contains(next[path[i-1]], path[i]) {
			t.Fatalf("path from %d to %d: got %v: there is no step from %d to %d", a, b, path, path[i-1], path[i])
		}
	}
}

// How receipts find their sends.
func TestMessages(t *testing.T) {
	for name, c := range map[string]struct{ log, want string }{
		"one to one":  {"0 | A | send | msg=m to=B\n1 | B | recv | msg=m", "0-1"},
		"one to many": {"0 | A | send | msg=m to=B,C\n1 | B | recv | msg=m\n2 | C | recv | msg=m\n3 | D | recv | msg=m", "0-1 0-2"},
		"to all":      {"0 | A | send | msg=m to=all\n1 | B | recv | msg=m\n2 | C | recv | msg=m", "0-1 0-2"},
		"by its sender": {"0 | A | send | msg=m to=C\n1 | B | send | msg=m to=C\n2 | C | recv | msg=m from=B\n3 | C | recv | msg=m from=A",
			"1-2 0-3"},
		"sent again":     {"0 | A | send | msg=m\n1 | A | send | msg=m\n2 | B | recv | msg=m\n3 | B | recv | msg=m", "0-2 1-3"},
		"a duplicate":    {"0 | A | send | msg=m\n2 | B | recv | msg=m\n3 | B | recv | msg=m", "0-1 0-2"},
		"used again":     {"0 | A | send | msg=m\n1 | B | recv | msg=m\n2 | A | send | msg=m\n3 | B | recv | msg=m", "0-1 2-3"},
		"put together":   {"0 | B | recv | msg=m\n0 | A | send | msg=m", "1-0"},
		"not told":       {"0 | B | recv | msg=m", ""},
		"a word of ours": {"0 | A | create | msg=m\n1 | B | deliver | msg=m", "0-1"},
		"delivered late": {"0 | A | send | msg=m\n1 | B | recv | msg=m\n2 | B | deliver | msg=m", "0-1"},
		"processed":      {"0 | A | send | msg=m\n1 | B | process | msg=m", "0-1"},
		"its own":        {"0 | A | send | msg=m to=all\n1 | A | recv | msg=m", ""},
		"lost":           {"0 | A | send | msg=m\n1 | A | drop | msg=m", ""},
		"a write":        {"0 | svc | grant | lock=L to=A token=1 until=9\n1 | A | send | id=w obj=x\n2 | S | applied | id=w by=A obj=x", "1-2"},
	} {
		o, err := logical.OrderOf(read(c.log))
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		var got []string
		for _, e := range o.Edges() {
			if e.Why == logical.ByMessage {
				got = append(got, fmt.Sprintf("%d-%d", e.From, e.To))
			}
		}
		if text := strings.Join(got, " "); text != c.want {
			t.Errorf("%s: got %s, want %s", name, text, c.want)
		}
		if said := len(o.Remarks()) > 0; said != (name == "not told" || name == "one to many") {
			t.Errorf("%s: remarks %v", name, o.Remarks())
		}
	}
}

// What is no step of a process is outside the relation.
func TestOutside(t *testing.T) {
	o := order(`
		0 | net | partition | a=A b=B
		1 | A | send  | msg=m to=B
		1 | A | drop  | msg=m to=B reason=partition
		2 | A | pause | for=5
		7 | A | local | id=x`)
	if got := fmt.Sprint(o.Chains(), o.Lamport(), o.ChainOf(0), o.ChainOf(4), o.Has(2), o.Has(-1), o.Has(9)); got != "[A] [0 1 0 0 2] -1 0 false false false" {
		t.Errorf("got %s", got)
	}
	if o.Concurrent(0, 1) || o.HappenedBefore(1, 2) || o.Path(1, 3) != nil || o.Why(0) != nil || o.Vectors()[3] != nil {
		t.Error("an event outside the relation takes part in it")
	}
}

func TestOrderErrors(t *testing.T) {
	for want, text := range map[string]string{
		`logical: line 2: id: "a" is also the id of line 1; ids must be unique`: "" +
			"0 | A | local | id=a\n1 | B | local | id=a",
		`logical: line 1: after: no event has the id "b"`: "" +
			"0 | A | local | id=a after=b",
		`logical: line 1: after: "a" is the event's own id; must be the id of another event`: "" +
			"0 | A | local | id=a after=a",
		"logical: order: events happen before themselves: lines 1, 2; happens-before must not have a cycle": "" +
			"0 | A | local | id=a after=b\n0 | A | local | id=b",
		"logical: order: events happen before themselves: lines 1, 2, 3, 4; " +
			"happens-before must not have a cycle": "0 | A | recv | msg=x\n0 | A | send | msg=y\n" +
			"0 | B | recv | msg=y\n0 | B | send | msg=x\n1 | C | local | id=z after=w\n1 | D | local | id=w",
	} {
		if _, err := logical.OrderOf(read(text)); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	if _, err := logical.OrderOf(nil); err == nil {
		t.Error("no log: no error")
	}
	log := read("0 | A | local | id=a")
	log.Events[0].Seq = 3
	if _, err := logical.OrderOf(log); err == nil {
		t.Error("events out of order: no error")
	}
}

func TestFrame(t *testing.T) {
	f, err := order("0 | A | send | id=x msg=m to=B thread=t\n1 | net | heal |\n2.5 | B | recv | clock=1.5 msg=m").Frame()
	if err != nil {
		t.Fatal(err)
	}
	got, err := f.Bytes("csv")
	if err != nil {
		t.Fatal(err)
	}
	want := "seq,at_ms,clock_ms,actor,thread,event,id,msg,lamport,vector\n0,0,0,A,t,send,x,m,1,\"[1,0]\"\n2,2.5,1.5,B,\"\",recv,\"\",m,2,\"[1,1]\"\n"
	if !strings.HasSuffix(string(got), want) {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestVectorsOfDifferentWidth(t *testing.T) {
	defer func() {
		if r := recover(); r == nil || !strings.HasPrefix(fmt.Sprint(r), "logical: ") {
			t.Errorf("got %v, want a panic", r)
		}
	}()
	logical.Vector{1}.HappenedBefore(logical.Vector{1, 2})
}

func FuzzParseVector(f *testing.F) {
	for _, text := range []string{"[2,1,0]", "[]", " [ 1 , 2 ] ", "[1", "1,2]", "[1,,2]", "[-1]", "[18446744073709551616]", "[a]"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		v, err := logical.ParseVector(text)
		if err != nil {
			if !strings.HasPrefix(err.Error(), "logical: vector ") {
				t.Errorf("%q: %v", text, err)
			}
			return
		}
		again, err := logical.ParseVector(v.String())
		if err != nil || !again.Equal(v) {
			t.Errorf("%q: got %v, and read again %v, %v", text, v, again, err)
		}
	})
}

func BenchmarkOrder(b *testing.B) {
	log := randomLog(rand.New(rand.NewPCG(1, 1)), 16, 10_000)
	b.ReportAllocs()
	for b.Loop() {
		if _, err := logical.OrderOf(log); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/10_000, "ns/event")
}

// Components are those of the header's actors, in its order, those that did nothing included, whoever acts first.
func TestComponentsFollowTheHeader(t *testing.T) {
	log := read("0 | Yan | local | id=y\n1 | Zoe | send | id=z msg=m to=Yan\n2 | Yan | recv | id=r msg=m")
	log.Header.Actors = []string{"Zoe", "Idle", "Yan"}
	o, err := logical.OrderOf(log)
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(o.Chains(), o.Vectors()); got != "[Zoe Idle Yan] [[0,0,1] [1,0,0] [1,0,2]]" {
		t.Errorf("got %s", got)
	}
}
