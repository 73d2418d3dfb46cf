package frame

import "slices"

// pool returns the notes of a value that is computed from cells with the given sets of notes. Of the notes that differ
// only in their Value, it keeps the smallest and the largest.
func pool(sets [][]Note) (all []Note) {
	if len(sets) == 1 {
		return sets[0]
	}
	var kinds []Note // without their Value
	extremes, count := map[Note][2]float64{}, map[Note]int{}
	for _, set := range sets {
		for _, note := range set {
			count[note]++
			value := note.Value
			note.Value = 0
			known, ok := extremes[note]
			if !ok {
				kinds = append(kinds, note)
				known = [2]float64{value, value}
			}
			extremes[note] = [2]float64{min(known[0], value), max(known[1], value)}
		}
	}
	for _, note := range kinds {
		values := extremes[note]
		for _, note.Value = range slices.Compact(values[:]) {
			if note.Effect != NoteVouches || count[note] == len(sets) {
				all = append(all, note)
			}
		}
	}
	return all
}

// pooledAll gives every cell the notes of a summary of the whole column.
func (n *cellNotes) pooledAll() *cellNotes {
	return &cellNotes{sets: [][]Note{pool(picked(n.sets, mapped(n.used(), func(k int32) int { return int(k) })))}}
}

// pooled returns the notes of a summary of each span. Overlapping spans all get the notes of the whole column, which is
// cautious and takes linear time.
func (n *cellNotes) pooled(s spans) *cellNotes {
	switch {
	case n == nil || len(s.rows) == 0:
		return nil
	case n.of == nil:
		return n
	case s.overlap:
		return n.pooledAll()
	}
	lastSpan := slices.Repeat([]int{-1}, len(n.sets))
	var sets [][]Note
	return notesOf(s.len(), func(i int) []Note {
		sets = sets[:0]
		for _, row := range s.of(i) {
			if k := n.of[row]; lastSpan[k] != i {
				lastSpan[k] = i
				sets = append(sets, n.sets[k])
			}
		}
		return pool(sets)
	})
}

// notes returns the notes of the summary's cells, given the pooled notes of each column that it reads.
func (s Summary) notes(sources []*cellNotes) (all *cellNotes) {
	for _, n := range sources {
		all = all.with(n)
	}
	if s.withinRange {
		return all
	}
	return all.edited(func(n Note) (Note, bool) {
		n, _ = ofOtherQuantity(n)
		return n, n.Effect != NoteVouches || len(sources) == 1
	})
}

// doubts returns the doubts about any cell of the frame, for cells that show or summarise all of it.
func (f Frame) doubts() *cellNotes {
	doubts := f.NotesWhere(Note.isDoubt)
	return (&cellNotes{sets: [][]Note{pool([][]Note{doubts, nil})}}).edited(ofOtherQuantity)
}
