package logical

import (
	"errors"
	"fmt"
	"slices"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// Register is a replica, at one server, of a value that several may write at once. A writer sends the context that its
// last answer gave it; what the register cannot show to be known to the writer it keeps beside the new value, as a
// sibling. The three kinds differ in how they note what is known.
type Register interface {
	// Put writes a value by someone who knows what ctx covers, and returns what Read does then.
	Put(ctx Sparse, value string) ([]string, Sparse)
	// Read returns the siblings, in an order that is the same in every run, and the context of who has read them.
	Read() ([]string, Sparse)
	// Sync takes over what the replica at another server has, and leaves out what either shows to be overwritten. The
	// other is not changed. A register of another kind, or of the same server, is a panic.
	Sync(other Register)
}

var (
	_ Register = (*PlainRegister)(nil)
	_ Register = (*DottedRegister)(nil)
	_ Register = (*HistoryRegister)(nil)
)

// PlainRegister keeps one version vector, with a component a server, for all siblings together (D. S. Parker et al.,
// "Detection of Mutual Inconsistency in Distributed Systems", IEEE TSE 9(3), 1983). Nothing is lost; but a context
// that does not cover the whole vector overwrites nothing, not even the value that its writer had written itself. Two
// writers who take turns, each with the context of its own last answer, make one more sibling with every write.
type PlainRegister struct {
	server int
	clock  Sparse
	values []string
}

// NewPlainRegister returns an empty register of the server of that number.
func NewPlainRegister(server int) *PlainRegister { return &PlainRegister{server: server} }

// Put replaces all values if ctx covers the vector, and adds a sibling if not.
func (r *PlainRegister) Put(ctx Sparse, value string) ([]string, Sparse) {
	if r.clock.atMost(ctx) {
		r.values = nil
	}
	r.clock = r.clock.Join(ctx).Tick(r.server)
	r.values = append(r.values, value)
	return r.Read()
}

// Read returns the siblings, and the vector as the context.
func (r *PlainRegister) Read() ([]string, Sparse) { return slices.Clone(r.values), r.clock }

// Sync takes the values of the vector that covers the other, or those of both.
func (r *PlainRegister) Sync(other Register) {
	o := same(r, other)
	differ(r.server, o.server)
	switch {
	case o.clock.atMost(r.clock):
		return
	case r.clock.atMost(o.clock):
		r.values = slices.Clone(o.values)
	default:
		for _, v := range o.values {
			if !slices.Contains(r.values, v) {
				r.values = append(r.values, v)
			}
		}
	}
	r.clock = r.clock.Join(o.clock)
}

// Dot names one write: its server, and its sequence number there.
type Dot struct {
	Server  int
	Counter uint64
}

// coveredBy reports whether a context knows of the write.
func (d Dot) coveredBy(ctx Sparse) bool { return ctx.Get(d.Server) >= d.Counter }

// dotted is a value with the name of its write and what its writer knew.
type dotted struct {
	value string
	dot   Dot
	past  Sparse
}

// siblings are values of which no writer knew another.
type siblings []dotted

// put overwrites the siblings that the context of a value covers, and adds it.
func (s *siblings) put(d dotted) ([]string, Sparse) {
	*s = append(slices.DeleteFunc(*s, func(e dotted) bool { return e.dot.coveredBy(d.past) }), d)
	return s.Read()
}

// Read returns the siblings, and as the context their writes and all that their writers knew.
func (s siblings) Read() ([]string, Sparse) {
	var values []string
	var ctx Sparse
	for _, d := range s {
		values = append(values, d.value)
		ctx = ctx.Join(d.past).Join(NewSparse(Pair{d.dot.Server, d.dot.Counter}))
	}
	return values, ctx
}

// join takes the siblings of both that the writer of none of them knew.
func (s *siblings) join(other siblings) {
	all := slices.Clone(*s)
	for _, d := range other {
		if !slices.ContainsFunc(all, func(e dotted) bool { return e.dot == d.dot }) {
			all = append(all, d)
		}
	}
	*s = slices.DeleteFunc(slices.Clone(all), func(d dotted) bool {
		return slices.ContainsFunc(all, func(e dotted) bool { return d.dot.coveredBy(e.past) })
	})
}

// DottedRegister keeps, for each sibling, the name of its write apart from what the writer knew: a dotted version
// vector (N. Preguiça, C. Baquero, P. S. Almeida, V. Fonte, R. Gonçalves, "Dotted Version Vectors: Logical Clocks for
// Optimistic Replication", arXiv:1011.5808, 2010; "Brief Announcement", PODC 2012). A write overwrites exactly the
// siblings that its context covers. Contexts are those of earlier answers of registers of the same value, joined or
// not.
type DottedRegister struct {
	server  int
	counter uint64 // how many writes the server took
	siblings
}

// NewDottedRegister returns an empty register of the server of that number.
func NewDottedRegister(server int) *DottedRegister { return &DottedRegister{server: server} }

// Put overwrites the siblings that ctx covers and adds the value.
func (r *DottedRegister) Put(ctx Sparse, value string) ([]string, Sparse) {
	r.counter++
	return r.put(dotted{value, Dot{r.server, r.counter}, ctx})
}

// Sync takes the siblings of both that the writer of none of them knew.
func (r *DottedRegister) Sync(other Register) {
	o := same(r, other)
	differ(r.server, o.server)
	r.join(o.siblings)
}

// HistoryRegister keeps the causal history of each sibling as a plain set of writes, which grows with every write. It
// is what the other two are held to: its siblings are the values that are really concurrent. A context has a
// component of 1 for each write.
type HistoryRegister struct {
	server, servers int
	writes          int
	siblings        // a write is the first of a server of its own
}

// NewHistoryRegister returns an empty register of the server of that number, from 0, of a number of servers.
func NewHistoryRegister(server, servers int) *HistoryRegister {
	return &HistoryRegister{server: server, servers: servers}
}

// Put overwrites the siblings whose write is in ctx and adds the value.
func (r *HistoryRegister) Put(ctx Sparse, value string) ([]string, Sparse) {
	r.writes++
	return r.put(dotted{value, Dot{r.server + (r.writes-1)*r.servers, 1}, ctx})
}

// Sync takes the siblings of both that are in the history of no other.
func (r *HistoryRegister) Sync(other Register) {
	o := same(r, other)
	differ(r.server, o.server)
	r.join(o.siblings)
}

// same returns another register, which must be of the same kind.
func same[R Register](r R, other Register) R {
	o, ok := other.(R)
	if !ok {
		panic(fmt.Sprintf("logical: sync: registers are %T and %T; they must have the same type", r, other))
	}
	return o
}

func differ(server, other int) {
	if server == other {
		panic(fmt.Sprintf("logical: sync: both registers belong to server %d; they must belong to different servers",
			server))
	}
}

// Turns is a play of clients who write one value in turn. Each knows what its own last answer told it, and nothing of
// what the others have written since.
type Turns struct {
	Clients   int // from 1; client c writes at server c modulo Servers
	Servers   int // from 1
	Writes    int // from 1; write w is by client w modulo Clients
	SyncEvery int // after so many writes each server takes over what the others have; 0 for never
	_         struct{}
}

// Validate reports every field that is out of its range.
func (t Turns) Validate() error {
	var errs []error
	for _, f := range []struct {
		name         string
		value, least int
	}{{"Clients", t.Clients, 1}, {"Servers", t.Servers, 1}, {"Writes", t.Writes, 1}, {"SyncEvery", t.SyncEvery, 0}} {
		if f.value < f.least {
			errs = append(errs, pkg.Errorf("turns: %s is %d; must be at least %d", f.name, f.value, f.least))
		}
	}
	return errors.Join(errs...)
}

// Siblings plays the turns with each kind of register and returns a row a write: write, client and server, from 1;
// siblings that a [PlainRegister] and a [DottedRegister] hold at that server after the write; concurrent, how many
// values there are of which no writer knew another, by a [HistoryRegister]; and false_conflicts, the plain register's
// siblings beyond these.
func Siblings(t Turns) (frame.Frame, error) {
	if err := t.Validate(); err != nil {
		return frame.Frame{}, err
	}
	plain := t.play(func(s int) Register { return NewPlainRegister(s) })
	dots := t.play(func(s int) Register { return NewDottedRegister(s) })
	truth := t.play(func(s int) Register { return NewHistoryRegister(s, t.Servers) })
	turns := sliceutil.UpTo(t.Writes)
	column := func(name, meaning string, of func(int) int) frame.Column {
		return frame.ColumnOf(name, turns, func(i int) int64 { return int64(of(i)) }).WithMeta(frame.Meta{Meaning: meaning})
	}
	return frame.New(
		column("write", "number of the write", func(i int) int { return i + 1 }),
		column("client", "who writes", func(i int) int { return i%t.Clients + 1 }),
		column("server", "where", func(i int) int { return t.serverOf(i) + 1 }),
		column("plain", "siblings kept with one shared version vector", func(i int) int { return len(plain[i]) }).
			WithLabel("siblings with a version vector"),
		column("dotted", "siblings kept with dotted version vectors", func(i int) int { return len(dots[i]) }).
			WithLabel("siblings with a dotted vector"),
		column("concurrent", "truly concurrent values: their writers had not seen each other's values",
			func(i int) int { return len(truth[i]) }).WithLabel("truly concurrent values"),
		column("false_conflicts", "plain siblings that a writer had read and meant to overwrite",
			func(i int) int { return len(plain[i]) - len(truth[i]) }),
	)
}

func (t Turns) serverOf(write int) int { return write % t.Clients % t.Servers }

// play returns the siblings at the writing server after each write.
func (t Turns) play(replica func(server int) Register) [][]string {
	var servers []Register
	for s := range t.Servers {
		servers = append(servers, replica(s))
	}
	contexts := make([]Sparse, t.Clients)
	var after [][]string
	for w := range t.Writes {
		c := w % t.Clients
		values, ctx := servers[t.serverOf(w)].Put(contexts[c], fmt.Sprintf("v%d", w+1))
		contexts[c] = ctx
		after = append(after, values)
		if t.SyncEvery > 0 && (w+1)%t.SyncEvery == 0 {
			syncAll(servers)
		}
	}
	return after
}

// syncAll brings every server to the same siblings: the first gathers, and the others take over.
func syncAll(servers []Register) {
	for _, s := range servers[1:] {
		servers[0].Sync(s)
	}
	for _, s := range servers[1:] {
		s.Sync(servers[0])
	}
}
