package codec

import (
	"cmp"
	"reflect"
	"slices"
	"unsafe"
)

// Mode says what a scan may assume about the rest of the program.
type Mode struct {
	// Final means that the program no longer needs its values. Only then can a channel with values be read, because
	// they cannot be put back if it is closed.
	Final bool
	// Unfinished means that goroutines are paused, which may be waiting for channels and wait groups.
	Unfinished bool
	// Unlock writes mutexes as unlocked, because their holders will never unlock them.
	Unlock bool
	// OmitOptional writes optional fields as zero.
	OmitOptional bool
}

// A Graph is the memory that one variable reaches.
type Graph struct {
	// Obstacle names the first part that cannot be written, such as "a file". It is "" if there is none.
	Obstacle string
	// Opaque is true if such a part may have state that [Registry.Digest] cannot see, or may refer to other memory.
	Opaque bool
	// Identity changes if such a part is replaced by another. It is valid only within this process.
	Identity uintptr

	root   reflect.Value
	blocks []block
}

// HasReferences reports whether a copy of the variable would share mutable memory with it.
func (g *Graph) HasReferences() bool {
	return len(g.blocks) > 1 && slices.ContainsFunc(g.blocks[1:], func(b block) bool { return !b.immutable })
}

// A block is something that has an identity: an array of n values, a map, or a channel of capacity n.
type block struct {
	kind  reflect.Kind // Array, Map or Chan
	p     unsafe.Pointer
	shape *shape // of an element, if it is an array
	n     int
	owner int32 // the index of a graph that contains it
	within
}

// within describes the structs through which a scan has reached a value.
type within struct{ immutable, stateless bool }

// arrayBlock returns the block of n values at p. Nested arrays are flattened, so that they merge with their slices.
func arrayBlock(p unsafe.Pointer, s *shape, n int) block {
	for s.Kind() == reflect.Array && s.size > 0 {
		s, n = s.elem, n*s.Len()
	}
	return block{kind: reflect.Array, p: p, shape: s, n: n}
}

func (b block) start() uintptr { return uintptr(b.p) }

func (b block) end() uintptr {
	if b.kind != reflect.Array {
		return b.start() + 1
	}
	return b.start() + uintptr(b.n)*b.shape.size
}

type scanner struct {
	*Registry
	*Graph
	mode Mode
	seen map[blockEnd]int // the greatest n so far
}

// blockEnd identifies a block by its end, which most slices of one array have in common.
type blockEnd struct {
	address uintptr
	shape   *shape
	within
}

// Scan returns the graph of the variable at pointer. Nothing may change that memory until the graph has been written.
func (r *Registry) Scan(pointer reflect.Value, mode Mode) *Graph {
	s := scanner{r, &Graph{root: pointer}, mode, map[blockEnd]int{}}
	s.add(arrayBlock(pointer.UnsafePointer(), r.shapeOf(pointer.Type().Elem()), 1), within{})
	for i := 0; i < len(s.blocks); i++ {
		s.contents(s.blocks[i], s.blocks[i].within)
	}
	return s.Graph
}

func (s *scanner) add(b block, in within) {
	key := blockEnd{b.end(), b.shape, in}
	known, ok := s.seen[key]
	if b.p == nil || b.start() == b.end() || ok && b.n <= known {
		return
	}
	s.seen[key] = b.n
	b.n -= max(0, known-1) // one shared element joins it to the known part
	b.within = in
	if b.shape.kind == kindHandle {
		s.Identity += b.start()
	}
	s.blocks = append(s.blocks, b)
}

func (s *scanner) obstruct(obstacle string, opaque bool) {
	s.Obstacle = cmp.Or(s.Obstacle, obstacle)
	s.Opaque = s.Opaque || opaque
}

func (s *scanner) contents(b block, in within) {
	switch b.kind {
	case reflect.Array:
		for i := 0; i < b.n && b.shape.kind != kindFlat; i++ {
			s.value(b.shape.index(b.p, i), b.shape, in)
		}
	case reflect.Map:
		b.shape.eachEntry(b.p, func(key, elem unsafe.Pointer) {
			s.value(key, b.shape.key, in)
			s.value(elem, b.shape.elem, in)
		})
	case reflect.Chan:
		if s.mode.Unfinished || !s.mode.Final && b.shape.container(b.p).Len() > 0 {
			s.obstruct("a channel that is in use", true)
			return
		}
		for _, p := range s.readChannel(b).values {
			s.value(p, b.shape.elem, in)
		}
	}
}

func (s *scanner) value(p unsafe.Pointer, t *shape, in within) {
	switch t.kind {
	case kindHandle:
		if !t.at(p).IsZero() {
			s.obstruct(t.handle.name, t.handle.stateful && !in.stateless || isStream(t.file(p)))
		}
	case kindGroup:
		if s.mode.Unfinished && !t.at(p).IsZero() {
			s.obstruct("a sync.WaitGroup that is in use", true)
		}
	case kindSyncMap:
		s.contents(s.plainMap(p), in)
	case reflect.Array:
		s.contents(arrayBlock(p, t, 1), in)
	case reflect.Struct, kindTime:
		in = within{in.immutable || t.immutable, in.stateless || t.stateless}
		for _, f := range t.fields {
			if !f.optional || !s.mode.OmitOptional {
				s.value(unsafe.Add(p, f.offset), f.shape, in)
			}
		}
	case reflect.Interface:
		if v := t.at(p).Elem(); v.IsValid() {
			copied, dynamic := s.copyOf(v)
			s.value(copied, dynamic, in)
			if s.typeNeed(v.Type()) == "" {
				s.obstruct("a value of the private type "+v.Type().String(), false)
			}
		}
	case reflect.Func:
		s.function(p, t, in)
	case reflect.Slice:
		data, _, capacity := sliceAt(p)
		s.add(arrayBlock(data, t.elem, capacity), in)
	case reflect.Pointer, reflect.Map, reflect.Chan:
		if b := target(p, t); s.globalAt(b.p) == nil {
			s.add(b, in)
		}
	}
}

func (s *scanner) function(p unsafe.Pointer, t *shape, in within) {
	f := t.at(p)
	if f.IsNil() {
		return
	}
	name, captures := s.Describe(f)
	if name == "" {
		s.Identity += *(*uintptr)(p)
		s.obstruct("a func from a library or from generic code", !in.stateless)
	}
	for _, capture := range captures {
		p, t := s.copyOf(reflect.ValueOf(capture))
		s.value(p, t, within{})
	}
}

// target returns the block to which the pointer, map or channel at p refers.
func target(p unsafe.Pointer, t *shape) block {
	b := block{kind: t.kind, p: *(*unsafe.Pointer)(p), shape: t}
	switch t.kind {
	case reflect.Pointer:
		return arrayBlock(b.p, t.elem, 1)
	case reflect.Chan:
		b.n = t.at(p).Cap()
	}
	return b
}

// channel is the contents of a channel.
type channel struct {
	values []unsafe.Pointer
	closed bool
}

// readChannel takes the values out of a channel, and puts them back unless it is closed.
func (r *Registry) readChannel(b block) *channel {
	if known := r.channels[b.p]; known != nil {
		return known
	}
	c, found := b.shape.container(b.p), new(channel)
	for range c.Len() {
		if v, ok := c.TryRecv(); ok {
			p, _ := r.copyOf(v)
			found.values = append(found.values, p)
		}
	}
	if v, ok := c.TryRecv(); ok { // a library's goroutine was waiting to send
		go c.Send(v)
	} else if v.IsValid() {
		found.closed = true
		r.channels[b.p] = found
		return found
	}
	for _, p := range found.values {
		c.TrySend(b.shape.elem.at(p))
	}
	return found
}

// sortedBlocks returns the blocks of all graphs by address. A block precedes those that it contains.
func sortedBlocks(graphs []*Graph) []block {
	var all []block
	for i, g := range graphs {
		all = slices.Grow(all, len(g.blocks))
		for _, b := range g.blocks {
			b.owner = int32(i)
			all = append(all, b)
		}
	}
	slices.SortFunc(all, func(a, b block) int {
		if a.p != b.p {
			return cmp.Compare(a.start(), b.start())
		}
		return cmp.Or(cmp.Compare(b.end(), a.end()), cmp.Compare(b.shape.size, a.shape.size))
	})
	return all
}

// FindSharing calls join with the indexes of pairs of graphs, until all that share mutable memory are connected.
func FindSharing(graphs []*Graph, join func(a, b int)) {
	if len(graphs) < 2 {
		return
	}
	var owner int32
	var end uintptr
	for _, b := range sortedBlocks(graphs) {
		if b.immutable {
			continue
		}
		if b.start() < end && b.owner != owner {
			join(int(owner), int(b.owner))
		}
		owner, end = b.owner, max(end, b.end())
	}
}
