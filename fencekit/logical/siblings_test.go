package logical_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/logical"
)

// Two clients write in turn at one server, each with the context of its own last answer. At most two values are ever
// concurrent; with one vector for all of them every write makes another sibling.
func ExampleSiblings() {
	f, err := logical.Siblings(logical.Turns{Clients: 2, Servers: 1, Writes: 8})
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(frame.Must(f.Drop("server")))
	// Output:
	// write  client  plain  dotted  concurrent  false_conflicts
	//     1       1      1       1           1                0
	//     2       2      2       2           2                0
	//     3       1      3       2           2                1
	//     4       2      4       2           2                2
	//     5       1      5       2           2                3
	//     6       2      6       2           2                4
	//     7       1      7       2           2                5
	//     8       2      8       2           2                6
}

// The two registers side by side: Bob's writer takes turns with Sue's.
func ExampleDottedRegister() {
	plain, dots := logical.NewPlainRegister(1), logical.NewDottedRegister(1)
	for _, r := range []logical.Register{plain, dots} {
		_, x := r.Put(logical.Sparse{}, "Bob")
		_, y := r.Put(logical.Sparse{}, "Sue")
		r.Put(x, "Rita")
		values, ctx := r.Put(y, "Michelle")
		fmt.Println(values, ctx)
	}
	// Output:
	// [Bob Sue Rita Michelle] {1:4}
	// [Rita Michelle] {1:4}
}

// family makes the replicas of one kind.
type family func(server int) logical.Register

// divergence plays a random run of clients, servers and synchronisation with a kind of register and with causal
// histories, and says where their values differ: values that the kind lost, and values that it keeps though they are
// overwritten.
func divergence(r *rand.Rand, kind family) (lost, extra int) {
	const servers, clients = 3, 4
	var got, want [servers]logical.Register
	for s := range servers {
		got[s], want[s] = kind(s), logical.NewHistoryRegister(s, servers)
	}
	var gotCtx, wantCtx [clients]logical.Sparse
	for i := range 40 {
		s, c := r.IntN(servers), r.IntN(clients)
		switch r.IntN(4) {
		case 0:
			_, gotCtx[c] = got[s].Read()
			_, wantCtx[c] = want[s].Read()
		case 1:
			if other := r.IntN(servers); other != s {
				got[s].Sync(got[other])
				want[s].Sync(want[other])
			}
		default:
			value := fmt.Sprintf("v%d", i)
			_, gotCtx[c] = got[s].Put(gotCtx[c], value)
			_, wantCtx[c] = want[s].Put(wantCtx[c], value)
		}
		gotValues, _ := got[s].Read()
		wantValues, _ := want[s].Read()
		for _, v := range wantValues {
			if !slices.Contains(gotValues, v) {
				lost++
			}
		}
		for _, v := range gotValues {
			if !slices.Contains(wantValues, v) {
				extra++
			}
		}
	}
	return lost, extra
}

// vectorEach is a register that gives every sibling a version vector of its own, with the server's next number in it:
// the obvious way to mend the plain one, and wrong. The second of two concurrent writes at one server seems to know
// the first.
type vectorEach struct {
	server int
	values map[string]logical.Sparse
	order  []string
	count  uint64
}

func (r *vectorEach) Put(ctx logical.Sparse, value string) ([]string, logical.Sparse) {
	r.count++
	r.values[value] = ctx.Join(logical.NewSparse(logical.Pair{ID: r.server, Counter: r.count}))
	r.order = append(r.order, value)
	r.prune()
	return r.Read()
}

func (r *vectorEach) prune() {
	all := slices.Clone(r.order)
	r.order = slices.DeleteFunc(r.order, func(v string) bool {
		return slices.ContainsFunc(all, func(u string) bool { return r.values[v].HappenedBefore(r.values[u]) })
	})
}

func (r *vectorEach) Read() ([]string, logical.Sparse) {
	var ctx logical.Sparse
	for _, v := range r.order {
		ctx = ctx.Join(r.values[v])
	}
	return slices.Clone(r.order), ctx
}

func (r *vectorEach) Sync(other logical.Register) {
	o := other.(*vectorEach)
	for _, v := range o.order {
		if !slices.Contains(r.order, v) {
			r.values[v] = o.values[v]
			r.order = append(r.order, v)
		}
	}
	r.prune()
}

// forgetful is a dotted register that does not take over what the writer knew, so that old siblings stay.
type forgetful struct{ *logical.DottedRegister }

func (r forgetful) Put(_ logical.Sparse, value string) ([]string, logical.Sparse) {
	return r.DottedRegister.Put(logical.Sparse{}, value)
}

func (r forgetful) Sync(other logical.Register) {
	r.DottedRegister.Sync(other.(forgetful).DottedRegister)
}

func newPlain(s int) logical.Register  { return logical.NewPlainRegister(s) }
func newDotted(s int) logical.Register { return logical.NewDottedRegister(s) }

func newVectorEach(s int) logical.Register {
	return &vectorEach{server: s, values: map[string]logical.Sparse{}}
}

func newForgetful(s int) logical.Register { return forgetful{logical.NewDottedRegister(s)} }
func newUnsynced(s int) logical.Register  { return unsynced{logical.NewDottedRegister(s)} }

// A dotted register has exactly the concurrent values, a plain one all of them and more; the twins are caught.
func TestRegistersAgainstHistories(t *testing.T) {
	for name, c := range map[string]struct {
		kind        family
		lost, extra bool
	}{
		"plain":                  {newPlain, false, true},
		"dotted":                 {newDotted, false, false},
		"a vector each":          {newVectorEach, true, false},
		"contexts thrown away":   {newForgetful, false, true},
		"no sync between copies": {newUnsynced, true, true},
	} {
		lost, extra := 0, 0
		for seed := range uint64(300) {
			l, e := divergence(rand.New(rand.NewPCG(7, seed)), c.kind)
			lost, extra = lost+l, extra+e
		}
		if (lost > 0) != c.lost || (extra > 0) != c.extra {
			t.Errorf("%s: lost %d and kept %d overwritten values, want lost: %t, kept: %t", name, lost, extra, c.lost, c.extra)
		}
	}
}

// unsynced is a register that takes nothing over.
type unsynced struct{ *logical.DottedRegister }

func (unsynced) Sync(logical.Register) {}

// What two clients in turn make of it, by formula: a sibling a write in the plain form, and two at most in truth.
func TestSiblingsByFormula(t *testing.T) {
	for _, clients := range []int{1, 2, 3, 5} {
		f, err := logical.Siblings(logical.Turns{Clients: clients, Servers: 1, Writes: 20})
		if err != nil {
			t.Fatal(err)
		}
		plain, dots := frame.Must(frame.Col[int64](f, "plain")), frame.Must(frame.Col[int64](f, "dotted"))
		truth := frame.Must(frame.Col[int64](f, "concurrent"))
		for w := range plain {
			wantPlain := int64(w + 1)
			if clients == 1 {
				wantPlain = 1
			}
			if plain[w] != wantPlain || dots[w] != truth[w] || truth[w] > int64(clients) {
				t.Errorf("%d clients, write %d: plain %d, dotted %d, concurrent %d; want plain %d and dotted as concurrent, "+
					"at most %d", clients, w+1, plain[w], dots[w], truth[w], wantPlain, clients)
			}
		}
	}
}

// What a server that is behind still has is overwritten already.
func TestSyncFromBehind(t *testing.T) {
	for _, of := range []func(int) logical.Register{newPlain, newDotted} {
		ahead, behind := of(0), of(1)
		_, ctx := ahead.Put(logical.Sparse{}, "old")
		behind.Sync(ahead)
		ahead.Put(ctx, "new")
		ahead.Sync(behind)
		if got, _ := ahead.Read(); !slices.Equal(got, []string{"new"}) {
			t.Errorf("%T: got %v, want new alone", ahead, got)
		}
	}
}

func TestSiblingsErrors(t *testing.T) {
	_, err := logical.Siblings(logical.Turns{Servers: -1, SyncEvery: -2})
	if err == nil || strings.Count(err.Error(), "must be at least") != 4 {
		t.Errorf("got %v, want all four fields", err)
	}
	for name, other := range map[string]logical.Register{
		"the same type":     logical.NewPlainRegister(2),
		"different servers": logical.NewDottedRegister(1),
	} {
		func() {
			defer func() {
				if r := recover(); r == nil || !strings.Contains(fmt.Sprint(r), name) {
					t.Errorf("got %v, want a panic: %s", r, name)
				}
			}()
			logical.NewDottedRegister(1).Sync(other)
		}()
	}
}
