package frame

import (
	"encoding/binary"
	"slices"
)

// A setBuilder makes a [noteSets]. Every note that it has numbered must become a member of a set.
type setBuilder struct {
	list    noteSets
	formIDs map[Note]int32
	noteIDs map[compactNote]int32
	setIDs  map[string]int32 // see appendKey
	lastSet []int            // for each note, the number of sets when one last got it

	// Neighbouring rows have much the same notes, so a set is first compared with the one before.
	previous    []Note
	previousIDs []int32
	previousSet int32
}

// sets returns the result, which does not keep the builder's maps alive.
func (b *setBuilder) sets() *noteSets { return new(b.list) }

// id returns the index of a note.
func (b *setBuilder) id(note Note) int32 {
	return b.compactID(compactNote{b.formID(note), note.Value})
}

func (b *setBuilder) formID(note Note) int32 {
	note.Value = 0
	return interned(&b.formIDs, &b.list.forms, note)
}

func (b *setBuilder) compactID(note compactNote) int32 {
	return interned(&b.noteIDs, &b.list.notes, note)
}

// interned returns the index of a value in a list of distinct ones, and adds it if it is new.
func interned[T comparable](indices *map[T]int32, list *[]T, value T) int32 {
	index, known := (*indices)[value]
	if known {
		return index
	}
	if *indices == nil {
		*indices = map[T]int32{}
	}
	index = int32(len(*list))
	(*indices)[value] = index
	*list = append(*list, value)
	return index
}

// importing numbers all notes of another list, and returns a function that appends the indices of one of its sets.
func (b *setBuilder) importing(s *noteSets) func(ids []int32, k int32) []int32 {
	forms := mapped(s.forms, b.formID)
	own := mapped(s.notes, func(note compactNote) int32 {
		return b.compactID(compactNote{forms[note.form], note.value})
	})
	return func(ids []int32, k int32) []int32 {
		for _, id := range s.ids(k) {
			ids = append(ids, own[id])
		}
		return ids
	}
}

// append adds a set even if the list has an equal one. It drops repeated notes.
func (b *setBuilder) append(ids []int32) {
	b.lastSet = append(b.lastSet, make([]int, len(b.list.notes)-len(b.lastSet))...)
	count := b.list.len() + 1
	for _, id := range ids {
		if b.lastSet[id] != count {
			b.lastSet[id] = count
			b.list.members = append(b.list.members, id)
		}
	}
	b.list.ends = append(b.list.ends, len(b.list.members))
}

// appendKey appends bytes that identify a set, given the indices of its notes.
func appendKey(key []byte, ids []int32) []byte {
	for _, id := range ids {
		key = binary.AppendUvarint(key, uint64(id))
	}
	return key
}

// addIDs returns the index of a set, and adds it if it is new.
func (b *setBuilder) addIDs(ids []int32) int32 {
	key := appendKey(make([]byte, 0, 64), ids)
	k, known := b.setIDs[string(key)]
	if known {
		return k
	}
	if b.setIDs == nil {
		b.setIDs = map[string]int32{}
	}
	k = int32(b.list.len())
	b.setIDs[string(key)] = k
	b.append(ids)
	return k
}

// ids returns the indices of some notes. The result is valid until the next call.
func (b *setBuilder) ids(set []Note) []int32 {
	ids := slices.Grow(b.previousIDs, len(set))[:len(set)]
	for i, note := range set {
		if i >= len(b.previous) || note != b.previous[i] {
			ids[i] = b.id(note)
		}
	}
	b.previous = append(b.previous[:0], set...)
	b.previousIDs = ids
	return ids
}

// add is like addIDs, given the notes themselves.
func (b *setBuilder) add(set []Note) int32 {
	if b.list.len() == 0 || !slices.Equal(set, b.previous) {
		b.previousSet = b.addIDs(b.ids(set))
	}
	return b.previousSet
}
