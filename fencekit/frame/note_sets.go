package frame

import "slices"

// noteSets is a list of sets of notes, each in the order in which its notes were added. It is never changed.
//
// In a large sweep every row has a set of its own, but the sets share most notes, and the other notes differ only in
// their Value. So each text is stored once, and everything else is a number that is cheap to copy and to compare.
// There is no note that no set has, and no form that no note has.
type noteSets struct {
	forms   []Note        // distinct, and without a Value
	notes   []compactNote // distinct
	members []int32       // indices of notes, one set after the other
	ends    []int         // where each set ends in members
}

// A compactNote is a note in a [noteSets].
type compactNote struct {
	form  int32
	value float64
}

func (s *noteSets) len() int { return len(s.ends) }

// note returns the note with an index.
func (s *noteSets) note(id int32) Note {
	note := s.forms[s.notes[id].form]
	note.Value = s.notes[id].value
	return note
}

// ids returns the indices of the notes in set k. The set after the last one is empty.
func (s *noteSets) ids(k int32) []int32 {
	switch {
	case int(k) == s.len():
		return nil
	case k == 0:
		return s.members[:s.ends[0]]
	}
	return s.members[s.ends[k-1]:s.ends[k]]
}

// set returns a copy of the notes in set k, or nil if it is empty.
func (s *noteSets) set(k int32) []Note {
	ids := s.ids(k)
	if len(ids) == 0 {
		return nil
	}
	return mapped(ids, s.note)
}

// indices returns the index of every set.
func (s *noteSets) indices() []int32 {
	all := make([]int32, s.len())
	for k := range all {
		all[k] = int32(k)
	}
	return all
}

// marked reports for each note whether it matches, and counts those that do.
func (s *noteSets) marked(matches func(Note) bool) (marks []bool, count int) {
	marks = make([]bool, len(s.notes))
	for id := range marks {
		if matches(s.note(int32(id))) {
			marks[id] = true
			count++
		}
	}
	return marks, count
}

// where returns the indices of the notes that match, in the order in which the sets have them.
func (s *noteSets) where(matches func(Note) bool) []int32 {
	isPending, count := s.marked(matches)
	found := make([]int32, 0, count)
	for i := 0; len(found) < count; i++ {
		if id := s.members[i]; isPending[id] {
			isPending[id] = false
			found = append(found, id)
		}
	}
	return found
}

// union returns the distinct notes of some lists that match. Those of one list are distinct already, so it compares
// only the notes whose form is in several lists.
func union(lists []*noteSets, matches func(Note) bool) []Note {
	type candidate struct{ id, form int32 } // the form is an index in all
	var all setBuilder
	var owners []int // for each of its forms, the number of lists that have it
	found := make([][]candidate, len(lists))
	total := 0
	for i, s := range lists {
		ids := s.where(matches)
		if len(ids) == 0 {
			continue
		}
		forms := slices.Repeat([]int32{-1}, len(s.forms))
		found[i] = mapped(ids, func(id int32) candidate {
			own := s.notes[id].form
			if forms[own] < 0 {
				forms[own] = all.formID(s.forms[own])
				owners = append(owners, make([]int, len(all.list.forms)-len(owners))...)
				owners[forms[own]]++
			}
			return candidate{id, forms[own]}
		})
		total += len(ids)
	}
	notes := slices.Grow([]Note(nil), total)
	seen := map[compactNote]bool{}
	for i, s := range lists {
		for _, m := range found[i] {
			if owners[m.form] > 1 {
				key := compactNote{m.form, s.notes[m.id].value}
				if seen[key] {
					continue
				}
				seen[key] = true
			}
			notes = append(notes, s.note(m.id))
		}
	}
	return notes
}

// having reports for each set whether one of its notes matches.
func (s *noteSets) having(matches func(Note) bool) []bool {
	has := make([]bool, s.len())
	marks, count := s.marked(matches)
	if count == 0 {
		return has
	}
	for k := range has {
		for _, id := range s.ids(int32(k)) {
			has[k] = has[k] || marks[id]
		}
	}
	return has
}

// equal reports whether two lists have the same sets in the same order.
func (s *noteSets) equal(other *noteSets) bool {
	if len(s.notes) != len(other.notes) || !slices.Equal(s.ends, other.ends) {
		return false
	}
	counterpart := slices.Repeat([]int32{-1}, len(s.notes))
	for i, id := range s.members {
		if counterpart[id] < 0 && s.note(id) == other.note(other.members[i]) {
			counterpart[id] = other.members[i]
		}
		if counterpart[id] != other.members[i] {
			return false
		}
	}
	return true
}

// subset returns some of the sets, in the given order. If isDropped is not nil, it marks notes to leave out. The time
// depends only on the sets that are chosen.
func (s *noteSets) subset(chosen []int32, isDropped []bool) *noteSets {
	size := 0
	for _, k := range chosen {
		size += len(s.ids(k))
	}
	out := &noteSets{ends: make([]int, len(chosen))}
	if isDropped == nil {
		out.members = make([]int32, 0, size)
	}
	notes := newRenumbering(len(s.notes), size)
	for i, k := range chosen {
		for _, id := range s.ids(k) {
			if isDropped == nil || !isDropped[id] {
				out.members = append(out.members, notes.number(id))
			}
		}
		out.ends[i] = len(out.members)
	}
	out.notes = picked(s.notes, notes.old)
	forms := newRenumbering(len(s.forms), len(out.notes))
	for i, note := range out.notes {
		out.notes[i].form = forms.number(note.form)
	}
	out.forms = picked(s.forms, forms.old)
	return out
}

// plus adds some distinct notes to the end of every set that lacks them.
func (s *noteSets) plus(added []Note) *noteSets {
	out := &noteSets{forms: slices.Clip(s.forms), notes: slices.Clip(s.notes), ends: make([]int, s.len())}
	ids := mapped(added, out.findOrAdd)
	out.members = make([]int32, 0, len(s.members)+s.len()*len(ids))
	for k := range out.ends {
		own := s.ids(int32(k))
		out.members = append(out.members, own...)
		for _, id := range ids {
			if isNew := int(id) >= len(s.notes); isNew || !slices.Contains(own, id) {
				out.members = append(out.members, id)
			}
		}
		out.ends[k] = len(out.members)
	}
	return out
}

// findOrAdd returns the index of a note, in a list that is not yet shared. It searches, which for a few notes is
// quicker than the maps of a [setBuilder].
func (s *noteSets) findOrAdd(note Note) int32 {
	value := note.Value
	note.Value = 0
	form := slices.Index(s.forms, note)
	id := -1
	if form < 0 {
		form = len(s.forms)
		s.forms = append(s.forms, note)
	} else {
		id = slices.Index(s.notes, compactNote{int32(form), value})
	}
	if id < 0 {
		id = len(s.notes)
		s.notes = append(s.notes, compactNote{int32(form), value})
	}
	return int32(id)
}

// edited replaces each note by the result of edit, or removes it if edit returns false. It returns s itself if that
// changes nothing. The sets keep their indices.
func (s *noteSets) edited(edit func(Note) (Note, bool)) *noteSets {
	isReplaced := false
	isDropped, dropped := s.marked(func(note Note) bool {
		result, keep := edit(note)
		isReplaced = isReplaced || keep && result != note
		return !keep
	})
	if dropped > 0 {
		s = s.subset(s.indices(), isDropped)
	}
	if !isReplaced {
		return s
	}
	var b setBuilder
	renamed := make([]int32, len(s.notes))
	for id := range renamed {
		result, _ := edit(s.note(int32(id)))
		renamed[id] = b.id(result)
	}
	for k := range int32(s.len()) {
		b.append(picked(renamed, s.ids(k)))
	}
	return b.sets()
}

// A renumbering gives new numbers, from 0, to some of the indices of a list, in the order in which it sees them.
type renumbering struct {
	old []int32 // by new number
	// One of these has the new number plus 1. The map keeps the cost of a few indices independent of the list.
	dense  []int32
	sparse map[int32]int32
}

// newRenumbering returns a renumbering for a list of some length, which will be asked about so many indices.
func newRenumbering(length, lookups int) *renumbering {
	const mapCost = 64 // of a lookup, in elements that can be cleared in that time
	if length > mapCost*lookups {
		return &renumbering{sparse: make(map[int32]int32, lookups)}
	}
	return &renumbering{dense: make([]int32, length)}
}

func (r *renumbering) number(index int32) int32 {
	if r.dense != nil && r.dense[index] != 0 {
		return r.dense[index] - 1
	}
	return r.findOrAdd(index)
}

func (r *renumbering) findOrAdd(index int32) int32 {
	if known := r.sparse[index]; known != 0 {
		return known - 1
	}
	r.old = append(r.old, index)
	next := int32(len(r.old))
	if r.dense != nil {
		r.dense[index] = next
	} else {
		r.sparse[index] = next
	}
	return next - 1
}
