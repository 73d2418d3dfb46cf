package frame

import "slices"

// cellNotes holds the notes of a column. It is never changed, so columns share it. nil has no notes.
//
// It has only the sets that its cells have, in the order of their first cells. So the cost of any operation follows the
// rows that are present, and not those that they were taken from.
type cellNotes struct {
	sets *noteSets // at least one
	of   []int32   // the set of each cell; nil if all cells have the first
}

// uniformNotes returns the notes of a column whose cells all have one set, even if that is empty.
func uniformNotes(set []Note) *cellNotes {
	var b setBuilder
	b.add(set)
	return &cellNotes{sets: b.sets()}
}

func (n *cellNotes) index(row int) int32 {
	if n == nil || n.of == nil {
		return 0
	}
	return n.of[row]
}

// at returns a copy of the notes of a cell.
func (n *cellNotes) at(row int) []Note {
	if n == nil {
		return nil
	}
	return n.sets.set(n.index(row))
}

// cells returns the notes of a column. index adds the set of a cell to the builder, and is called row by row.
func (b *setBuilder) cells(rows int, index func(row int) int32) *cellNotes {
	var of []int32
	for row := range rows {
		k := index(row)
		if k != 0 && of == nil {
			of = make([]int32, rows)
		}
		if k != 0 {
			of[row] = k
		}
	}
	if len(b.list.members) == 0 {
		return nil
	}
	return &cellNotes{sets: b.sets(), of: of}
}

// notesOf collects the notes of a column.
func notesOf(rows int, notes func(row int) []Note) *cellNotes {
	var b setBuilder
	return b.cells(rows, func(row int) int32 { return b.add(notes(row)) })
}

// with returns the notes of both n and m, cell by cell.
func (n *cellNotes) with(m *cellNotes) *cellNotes {
	const mostSearched = 32 // notes, above which maps are quicker
	switch {
	case n == nil || n == m:
		return m
	case m == nil:
		return n
	case m.of == nil && len(m.sets.notes) <= mostSearched:
		return &cellNotes{sets: n.sets.plus(m.at(0)), of: n.of}
	}
	var b setBuilder
	var ids []int32
	first, second := b.importing(n.sets), b.importing(m.sets)
	if m.of == nil {
		for k := range int32(n.sets.len()) {
			ids = second(first(ids[:0], k), 0)
			b.append(ids)
		}
		return &cellNotes{sets: b.sets(), of: n.of}
	}
	merged := memoized(func(k [2]int32) int32 {
		ids = second(first(ids[:0], k[0]), k[1])
		return b.addIDs(ids)
	})
	return b.cells(len(m.of), func(row int) int32 { return merged([2]int32{n.index(row), m.of[row]}) })
}

// edited replaces each note by the result of edit, or removes it if edit returns false. It may call edit twice.
func (n *cellNotes) edited(edit func(Note) (Note, bool)) *cellNotes {
	if n == nil {
		return nil
	}
	switch sets := n.sets.edited(edit); {
	case len(sets.notes) == 0:
		return nil
	case sets == n.sets:
		return n
	default:
		return &cellNotes{sets: sets, of: n.of}
	}
}

// memoized returns a function that calls compute only once for each argument.
func memoized[K comparable, V any](compute func(K) V) func(K) V {
	results := map[K]V{}
	var lastKey K
	var last V
	return func(key K) V {
		if len(results) > 0 && key == lastKey {
			return last
		}
		result, known := results[key]
		if !known {
			result = compute(key)
			results[key] = result
		}
		lastKey, last = key, result
		return result
	}
}

// forCells returns the notes of a column whose cells have some of the sets, as in [noteSets.ids]. It takes over of.
func (s *noteSets) forCells(of []int32) *cellNotes {
	if len(of) == 0 {
		return &cellNotes{sets: uniformNotes(nil).sets, of: []int32{}}
	}
	used := newRenumbering(s.len()+1, len(of))
	for row, k := range of {
		of[row] = used.number(k)
	}
	if len(used.old) != s.len() || !slices.Equal(used.old, s.indices()) {
		s = s.subset(used.old, nil)
	}
	return &cellNotes{sets: s, of: of}
}

// merged returns the same notes without repeated sets, which an edit may leave. It returns nil if no cell has a note.
func (n *cellNotes) merged() *cellNotes {
	if len(n.sets.notes) == 0 {
		return nil
	}
	if n.of == nil {
		return n
	}
	first := map[string]int32{}
	var key []byte
	firstEqual := mapped(n.sets.indices(), func(k int32) int32 {
		key = appendKey(key[:0], n.sets.ids(k))
		if _, known := first[string(key)]; !known {
			first[string(key)] = k
		}
		return first[string(key)]
	})
	switch len(first) {
	case 1:
		return &cellNotes{sets: n.sets.subset([]int32{0}, nil)}
	case n.sets.len():
		return n
	}
	return n.sets.forCells(picked(firstEqual, n.of))
}

// compacted drops the sets that no cell has, for notes that were stored.
func (n *cellNotes) compacted() *cellNotes {
	if n.of == nil {
		return &cellNotes{sets: n.sets.subset([]int32{0}, nil)}
	}
	return n.sets.forCells(n.of)
}

func (n *cellNotes) pick(rows []int) *cellNotes {
	if n == nil || n.of == nil {
		return n
	}
	return n.sets.forCells(picked(n.of, rows))
}

// gather is like pick, but a negative index gives a cell without notes.
func (n *cellNotes) gather(rows []int) *cellNotes {
	if n == nil {
		return nil
	}
	empty := int32(n.sets.len())
	if len(n.sets.ids(empty-1)) == 0 {
		empty--
	}
	return n.sets.forCells(mapped(rows, func(row int) int32 {
		if row < 0 {
			return empty
		}
		return n.index(row)
	}))
}

func (n *cellNotes) slice(lo, hi int) *cellNotes {
	if n == nil || n.of == nil || hi-lo == len(n.of) {
		return n
	}
	return n.sets.forCells(slices.Clone(n.of[lo:hi]))
}

// stackedNotes returns the notes of the columns' cells, one column after the other.
func stackedNotes(cols []Column) *cellNotes {
	first := cols[0].notes
	differs := func(c Column) bool { return c.notes != first }
	if (first == nil || first.of == nil) && !slices.ContainsFunc(cols, differs) {
		return first
	}
	var b setBuilder
	indices := memoized(b.addAll)
	var of []int32
	for _, c := range cols {
		rows := c.Len()
		if rows == 0 {
			continue
		}
		index := indices(c.notes)
		of = slices.Grow(of, rows)
		for row := range rows {
			of = append(of, index[c.notes.index(row)])
		}
	}
	if b.list.len() <= 1 {
		return b.cells(0, nil)
	}
	return &cellNotes{sets: b.sets(), of: of}
}

// addAll adds the sets of a column, and returns their indices. Equal sets get the same one.
func (b *setBuilder) addAll(n *cellNotes) []int32 {
	if n == nil {
		return []int32{b.addIDs(nil)}
	}
	var ids []int32
	appendSet := b.importing(n.sets)
	return mapped(n.sets.indices(), func(k int32) int32 {
		ids = appendSet(ids[:0], k)
		return b.addIDs(ids)
	})
}

// shareNotes lets the columns that have equal notes share them, so that later operations handle those only once.
func shareNotes(cols []Column) {
	const mostCompared = 32 // keeps the time linear in a very wide frame
	var distinct []*cellNotes
	shared := memoized(func(n *cellNotes) *cellNotes {
		for _, m := range distinct[max(0, len(distinct)-mostCompared):] {
			if n.sets.equal(m.sets) && slices.Equal(n.of, m.of) {
				return m
			}
		}
		distinct = append(distinct, n)
		return n
	})
	for i, c := range cols {
		if c.notes != nil {
			cols[i].notes = shared(c.notes)
		}
	}
}

// movingRows returns the frame with move applied to each column, and moveNotes to each column's notes.
func (f Frame) movingRows(move func(Column) Column, moveNotes func(*cellNotes) *cellNotes) Frame {
	if !f.hasNotes() {
		f.cols = mapped(f.cols, move)
		return f
	}
	moveNotes = memoized(moveNotes)
	f.cols = mapped(f.cols, func(c Column) Column {
		notes := c.notes
		c.notes = nil
		c = move(c)
		c.notes = moveNotes(notes)
		return c
	})
	return f
}
