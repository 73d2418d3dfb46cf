package codec

import (
	"bytes"
	"container/list"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"fence/internal/testenv"
)

type node struct {
	small   int8 // followed by padding
	grid    [2][3]int
	text    string
	numbers []int
	number  *int
	next    *node
	values  []node
	byName  map[string]*node
	dynamic any
}

// walk follows random references from a random root.
func walk(r *rand.Rand, roots []*node) *node {
	n := roots[r.IntN(len(roots))]
	for range r.IntN(5) {
		held, _ := n.dynamic.(*node)
		choices := []*node{n.next, n.byName["a"], n.byName["b"], held}
		for i := range n.values {
			choices = append(choices, &n.values[i])
		}
		if next := choices[r.IntN(len(choices))]; next != nil {
			n = next
		}
	}
	return n
}

// mutate makes random changes. Many create aliases, and the others write through them.
func mutate(r *rand.Rand, roots []*node, changes int) {
	for range changes {
		a, b, x := walk(r, roots), walk(r, roots), r.IntN(100)
		from := r.IntN(cap(b.numbers) + 1)
		to := from + r.IntN(cap(b.numbers)-from+1)
		all := []func(){
			func() { a.next = b },
			func() { a.next = &node{small: int8(x), text: strings.Repeat("é", x)} },
			func() { a.values = append(b.values[:len(b.values)/2], node{}, *b) },
			func() { a.numbers = make([]int, x%4, 8) },
			func() { a.numbers = b.grid[x%2][x%3:] },
			func() { a.numbers = b.numbers[from:to] },
			func() { a.numbers = b.numbers[from:to:to] },
			func() { a.numbers = append(b.numbers, x) },
			func() { a.number = &b.grid[x%2][x%3] },
			func() { a.number = &append(b.numbers, x)[0] },
			func() { a.byName = b.byName },
			func() { a.byName = map[string]*node{"a": b} },
			func() { a.dynamic = []any{nil, b, b.numbers, b.number, *b, io.EOF, struct{}{}}[x%7] },
			func() {
				for i := range a.numbers {
					a.numbers[i] += x
				}
				if a.number != nil {
					*a.number += x
				}
				if a.byName != nil {
					a.byName["b"] = b
				}
			},
		}
		all[min(r.IntN(len(all)+3), len(all)-1)]()
	}
}

// newTestRegistry returns a registry that knows the dynamic types of these tests.
func newTestRegistry() *Registry {
	r := NewRegistry()
	r.AddGlobal("EOF", &io.EOF)
	r.AddGlobal("Local", &time.Local)
	r.AddGlobal("node", new(node))
	r.AddGlobal("*node", new(*node))
	r.AddType(reflect.TypeFor[struct{}]())
	return r
}

func encode(t *testing.T, pointers ...any) (data []byte, types []reflect.Type) {
	t.Helper()
	r, mode := newTestRegistry(), Mode{Final: true}
	var graphs []*Graph
	for _, p := range pointers {
		g := r.Scan(reflect.ValueOf(p), mode)
		if g.Obstacle != "" {
			t.Fatal(g.Obstacle)
		}
		graphs, types = append(graphs, g), append(types, reflect.TypeOf(p).Elem())
	}
	var out bytes.Buffer
	if _, err := r.Write(&out, graphs, mode); err != nil {
		t.Fatal(err)
	}
	return out.Bytes(), types
}

func roundTrip[T any](t *testing.T, originals ...*T) (copies []*T) {
	t.Helper()
	var pointers []any
	for _, p := range originals {
		pointers = append(pointers, p)
	}
	values, errs := newTestRegistry().Read(encode(t, pointers...))
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
	for _, v := range values {
		copies = append(copies, v.Interface().(*T))
	}
	return copies
}

// If the copy lost or gained an alias, or any capacity, the same later changes give it other contents.
func TestACopyBehavesLikeTheOriginal(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(500) {
		originals := []*node{{}, {}, {}}
		mutate(rand.New(rand.NewPCG(seed, 0)), originals, 80)
		copies := roundTrip(t, originals...)
		if seed%50 == 0 {
			runtime.GC() // it must find the pointers in the copies
		}
		digest := func(roots []*node) uint64 { return newTestRegistry().Digest(reflect.ValueOf(&roots)) }
		before := digest(copies)
		if before != digest(originals) {
			t.Fatalf("seed %d: the digests differ", seed)
		}
		for round := range uint64(20) {
			if !reflect.DeepEqual(originals, copies) {
				t.Fatalf("seed %d: the copy differs after %d rounds of changes", seed, round)
			}
			mutate(rand.New(rand.NewPCG(seed, round+1)), originals, 3)
			mutate(rand.New(rand.NewPCG(seed, round+1)), copies, 3)
		}
		if digest(copies) == before {
			t.Fatalf("seed %d: the digest has not changed", seed)
		}
	}
}

func TestTypesOfTheStandardLibrary(t *testing.T) {
	type all struct {
		builder strings.Builder
		table   sync.Map
		pointer atomic.Pointer[int]
		queue   chan int
		output  <-chan int
		now     time.Time
		err     error
		long    list.List
	}
	v := &all{queue: make(chan int, 3), now: time.Now(), err: io.EOF}
	v.builder.WriteString("a")
	v.table.Store(1, "b")
	v.pointer.Store(new(3))
	v.output = v.queue
	v.queue <- 4
	close(v.queue)
	for i := range 50000 {
		v.long.PushBack(i)
	}
	c := roundTrip(t, v)[0]
	c.builder.WriteString("a") // it panics if it has been copied by value
	entry, _ := c.table.Load(1)
	got := []any{c.builder.String(), entry, *c.pointer.Load(), <-c.output, <-c.queue, c.now == v.now.Round(0),
		c.err == io.EOF, c.long.Back().Prev().Value}
	if want := []any{"aa", "b", 3, 4, 0, true, true, 49998}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestObstacles(t *testing.T) {
	full := make(chan int, 1)
	full <- 1
	for want, value := range map[string]any{
		"a file": os.Stdin, "a func": strings.ToUpper, "a timer": time.NewTimer(time.Hour), "context": t.Context(),
		"a channel": full, "private type *io.multiReader": io.MultiReader(),
	} {
		got := newTestRegistry().Scan(reflect.ValueOf(&map[int]any{0: value}), Mode{}).Obstacle
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAChangedTypeAffectsOnlyItsVariables(t *testing.T) {
	shared := []int{1, 2}
	data, types := encode(t, &struct{ a, b []int }{a: shared}, &shared)
	types[0] = reflect.TypeFor[struct{ b, a []int }]()
	values, errs := newTestRegistry().Read(data, types)
	if errs[0] == nil || errs[1] != nil || !reflect.DeepEqual(values[1].Interface(), &shared) {
		t.Errorf("got %v, %v", values, errs)
	}
}

func TestATruncatedFileIsAnError(t *testing.T) {
	data, types := encode(t, &[]string{"one", "two"})
	for n := range data {
		if _, errs := newTestRegistry().Read(data[:n:n], types); errs[0] == nil {
			t.Errorf("%d of %d bytes are accepted", n, len(data))
		}
	}
}
