package frame

import "slices"

// pool returns the notes of a value that is computed from cells with some distinct sets. Of the notes that differ only
// in their Value, it keeps the smallest and the largest.
func (s *noteSets) pool(chosen []int32) (all []Note) {
	if len(chosen) == 1 {
		return s.set(chosen[0])
	}
	forms := newRenumbering(len(s.forms), len(chosen))
	var extremes [][2]float64 // by the new number of the form
	vouching := map[compactNote]int{}
	for _, k := range chosen {
		for _, id := range s.ids(k) {
			note := s.notes[id]
			if s.forms[note.form].Effect == NoteVouches {
				vouching[note]++
			}
			i := int(forms.number(note.form))
			if i == len(extremes) {
				extremes = append(extremes, [2]float64{note.value, note.value})
			}
			extremes[i] = [2]float64{min(extremes[i][0], note.value), max(extremes[i][1], note.value)}
		}
	}
	for i, form := range forms.old {
		note := s.forms[form]
		for _, note.Value = range slices.Compact(extremes[i][:]) {
			if note.Effect != NoteVouches || vouching[compactNote{form, note.Value}] == len(chosen) {
				all = append(all, note)
			}
		}
	}
	return all
}

// pooledAll gives every cell the notes of a summary of the whole column.
func (n *cellNotes) pooledAll() *cellNotes { return uniformNotes(n.sets.pool(n.sets.indices())) }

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
	lastSpan := slices.Repeat([]int{-1}, n.sets.len())
	var b setBuilder
	var chosen []int32
	alone := memoized(func(k int32) int32 { return b.add(n.sets.set(k)) })
	return b.cells(s.len(), func(i int) int32 {
		chosen = chosen[:0]
		for _, row := range s.of(i) {
			if k := n.of[row]; lastSpan[k] != i {
				lastSpan[k] = i
				chosen = append(chosen, k)
			}
		}
		if len(chosen) == 1 {
			return alone(chosen[0])
		}
		return b.add(n.sets.pool(chosen))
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
	doubts := uniformNotes(f.NotesWhere(Note.isDoubt))
	withEmptySet := []int32{0, 1} // a single set would keep every Value
	return uniformNotes(doubts.sets.pool(withEmptySet)).edited(ofOtherQuantity)
}
