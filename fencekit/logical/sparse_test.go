package logical_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"fence/fencekit/logical"
)

// Stamps grow with whom one has heard of, not with the size of the group.
func ExampleSparse() {
	names := []string{"Checkout", "Inventory", "Shipping", "Analytics"}
	var checkout, inventory logical.Sparse
	checkout = checkout.Tick(0).Tick(0)
	inventory = inventory.Receive(1, checkout)
	fmt.Println(inventory, inventory.Named(names), inventory.Vector(4))
	analytics := logical.Sparse{}.Tick(3)
	fmt.Println(checkout.HappenedBefore(inventory), analytics.Concurrent(inventory))
	// Output:
	// {0:2,1:1} {Checkout:2,Inventory:1} [2,1,0,0]
	// true true
}

// Dense and sparse clocks say the same of every two events of random runs, and the log's own sparse stamps are those.
func TestSparseIsVector(t *testing.T) {
	r := rand.New(rand.NewPCG(4, 4))
	for range 60 {
		o, err := logical.OrderOf(randomLog(r, 1+r.IntN(6), 1+r.IntN(40)))
		if err != nil {
			t.Fatal(err)
		}
		width, vectors, sparse := len(o.Chains()), o.Vectors(), o.Sparse()
		for a := range vectors {
			if !o.Has(a) {
				continue
			}
			if got := sparse[a].Vector(width); !got.Equal(vectors[a]) || !sparseOf(vectors[a]).Equal(sparse[a]) {
				t.Fatalf("event %d: sparse %v, want %v", a, sparse[a], vectors[a])
			}
			for b := range vectors {
				if !o.Has(b) {
					continue
				}
				v, u, s, w := vectors[a], vectors[b], sparse[a], sparse[b]
				if v.HappenedBefore(u) != s.HappenedBefore(w) || v.Concurrent(u) != s.Concurrent(w) || v.Equal(u) != s.Equal(w) {
					t.Fatalf("%v and %v: sparse says otherwise than dense", v, u)
				}
			}
		}
	}
}

// Of several components of one participant the greatest counts, in any order; a stamp is not before itself.
func TestSparseOfPairs(t *testing.T) {
	for _, pairs := range [][]logical.Pair{{{1, 5}, {0, 2}, {1, 3}, {2, 0}}, {{1, 3}, {1, 5}, {0, 2}}} {
		if got := logical.NewSparse(pairs...); got.String() != "{0:2,1:5}" {
			t.Errorf("%v: got %v, want {0:2,1:5}", pairs, got)
		}
	}
	if s := (logical.Stamp{Counter: 3, ID: 1}); s.Before(s) {
		t.Error("a stamp is before itself")
	}
}

// clocksAgree runs dense and sparse clocks side by side, the sparse ones with a join of choice, and reports whether
// they had the same readings throughout.
func clocksAgree(r *rand.Rand, join func(own, sent logical.Sparse) logical.Sparse) bool {
	const n = 4
	var dense [n]vectorClock
	var sparse [n]logical.Sparse
	for i := range dense {
		dense[i] = vectorClock{self: i, value: make(logical.Vector, n)}
	}
	for range 40 {
		from, to := r.IntN(n), r.IntN(n)
		sentDense := dense[from].tick()
		sparse[from] = sparse[from].Tick(from)
		got := dense[to].receive(sentDense)
		sparse[to] = join(sparse[to], sparse[from]).Tick(to)
		if !sparse[to].Vector(n).Equal(got) {
			return false
		}
	}
	return true
}

func TestSparseClocksAgainstVectorClocks(t *testing.T) {
	for name, c := range map[string]struct {
		join func(own, sent logical.Sparse) logical.Sparse
		want bool
	}{
		"the greater of each": {logical.Sparse.Join, true},
		"the sender's alone":  {func(_, sent logical.Sparse) logical.Sparse { return sent }, false},
		"the own alone":       {func(own, _ logical.Sparse) logical.Sparse { return own }, false},
		"sums": {func(own, sent logical.Sparse) logical.Sparse {
			for _, p := range sent.Pairs() {
				own = own.Join(logical.NewSparse(logical.Pair{ID: p.ID, Counter: own.Get(p.ID) + p.Counter}))
			}
			return own
		}, false},
	} {
		agree := true
		for seed := range uint64(20) {
			agree = agree && clocksAgree(rand.New(rand.NewPCG(5, seed)), c.join)
		}
		if agree != c.want {
			t.Errorf("%s: readings agree: got %t, want %t", name, agree, c.want)
		}
	}
}

func randomSparse(r *rand.Rand) logical.Sparse {
	var pairs []logical.Pair
	for range r.IntN(6) {
		pairs = append(pairs, logical.Pair{ID: r.IntN(7) - 2, Counter: r.Uint64N(4)})
	}
	return logical.NewSparse(pairs...)
}

// Join is a least upper bound, the order is one in part, and pairs are sorted and without 0.
func TestSparseProperties(t *testing.T) {
	r := rand.New(rand.NewPCG(6, 6))
	atMost := func(a, b logical.Sparse) bool { return a.HappenedBefore(b) || a.Equal(b) }
	for range 5000 {
		a, b, c := randomSparse(r), randomSparse(r), randomSparse(r)
		ab := a.Join(b)
		outcomes := 0
		for _, is := range []bool{a.HappenedBefore(b), b.HappenedBefore(a), a.Equal(b), a.Concurrent(b)} {
			if is {
				outcomes++
			}
		}
		switch {
		case outcomes != 1:
			t.Fatalf("%v and %v: %d of before, after, equal and concurrent hold, want one", a, b, outcomes)
		case !ab.Equal(b.Join(a)) || !ab.Join(c).Equal(a.Join(b.Join(c))) || !a.Join(a).Equal(a):
			t.Fatalf("%v, %v, %v: joins depend on order", a, b, c)
		case !atMost(a, ab) || !atMost(b, ab) || atMost(a, c) && atMost(b, c) && !atMost(ab, c):
			t.Fatalf("%v and %v: %v is no least upper bound", a, b, ab)
		case a.HappenedBefore(b) && b.HappenedBefore(c) && !a.HappenedBefore(c):
			t.Fatalf("%v, %v, %v: not transitive", a, b, c)
		case !a.HappenedBefore(a.Tick(3)) || a.Tick(3).Get(3) != a.Get(3)+1:
			t.Fatalf("%v: tick gives %v", a, a.Tick(3))
		}
		for i, p := range ab.Pairs() {
			if p.Counter == 0 || i > 0 && ab.Pairs()[i-1].ID >= p.ID {
				t.Fatalf("%v: pairs %v are not sorted or hold a 0", ab, ab.Pairs())
			}
		}
	}
}

// No operation changes a stamp that was there before, and no two share what a caller can change.
func TestSparseDoesNotChange(t *testing.T) {
	a := logical.NewSparse(logical.Pair{ID: 1, Counter: 2}, logical.Pair{ID: 4, Counter: 1})
	b := a.Tick(1)
	c := a.Join(logical.Sparse{}) // as a, and a tick of one must not show in the other
	d := c.Tick(9)
	a.Pairs()[0].Counter = 99
	a.Join(b).Receive(0, d)
	for i, got := range []string{a.String(), b.String(), c.String(), d.String()} {
		if want := []string{"{1:2,4:1}", "{1:3,4:1}", "{1:2,4:1}", "{1:2,4:1,9:1}"}[i]; got != want {
			t.Errorf("stamp %d: got %s, want %s", i, got, want)
		}
	}
	s := sparseOf(logical.Vector{0, 3})
	if s.String() != "{1:3}" || s.Len() != 1 || !slices.Equal(s.Vector(1), logical.Vector{0}) || s.Named(nil) != "{1:3}" {
		t.Errorf("got %v, want {1:3}", s)
	}
}
