package logical_test

import (
	"slices"

	"fence/fencekit/logical"
	"fence/internal/sliceutil"
)

// A closure says for each pair of events whether a path of edges leads from the first to the second.
type closure [][]bool

// closureOf computes the transitive closure of an order's edges in the plainest way (S. Warshall, JACM 9(1), 1962).
func closureOf(o *logical.Order) closure {
	n := len(o.Log().Events)
	c := make(closure, n)
	for i := range c {
		c[i] = make([]bool, n)
	}
	for _, e := range o.AllEdges() {
		c[e.From][e.To] = true
	}
	for via := range n {
		for from := range n {
			if !c[from][via] {
				continue
			}
			for to := range n {
				c[from][to] = c[from][to] || c[via][to]
			}
		}
	}
	return c
}

func (c closure) HappenedBefore(a, b int) bool { return c[a][b] }

// Row returns the events that a happened before, in ascending order.
func (c closure) Row(a int) []int {
	return sliceutil.Where(sliceutil.UpTo(len(c)), func(b int) bool { return c[a][b] })
}

// A vectorClock is the textbook clock of one process in a group of fixed size.
type vectorClock struct {
	self  int
	value logical.Vector
}

// tick counts a local event or a send, and returns its stamp.
func (c *vectorClock) tick() logical.Vector {
	c.value[c.self]++
	return slices.Clone(c.value)
}

// receive counts the receipt of a message, and returns its stamp.
func (c *vectorClock) receive(sent logical.Vector) logical.Vector {
	for i, n := range sent {
		c.value[i] = max(c.value[i], n)
	}
	return c.tick()
}

// sparseOf returns the stamp with the components of a vector.
func sparseOf(v logical.Vector) logical.Sparse {
	var pairs []logical.Pair
	for id, counter := range v {
		pairs = append(pairs, logical.Pair{ID: id, Counter: counter})
	}
	return logical.NewSparse(pairs...)
}
