package frame

import (
	"math/rand/v2"
	"slices"
	"testing"

	"fence/internal/sliceutil"
)

// plainNotes is the oracle for cellNotes: a list of notes for each cell.
type plainNotes [][]Note

func randomNotes(r *rand.Rand, rows int) plainNotes {
	most := []int{0, 2, 6, 50}[r.IntN(4)] // the last is more than cellNotes.with searches for
	draw := func() (set []Note) {
		for range r.IntN(most + 1) {
			set = append(set, Note{Kind: "abc"[r.IntN(3):], Value: float64(r.IntN(most)), InCaption: r.IntN(2) == 0})
		}
		return sliceutil.Distinct(set)
	}
	if r.IntN(3) == 0 {
		return slices.Repeat(plainNotes{draw()}, rows)
	}
	return mapped(sliceutil.UpTo(rows), func(int) []Note { return draw() })
}

func (p plainNotes) held() *cellNotes {
	return notesOf(len(p), func(row int) []Note { return p[row] })
}

// randomStep applies one random operation to some notes and to their oracle.
func randomStep(r *rand.Rand, n *cellNotes, want plainNotes) (*cellNotes, plainNotes) {
	rows := len(want)
	column := func(n *cellNotes, rows int) Column { return Column{Name: "x", data: make([]bool, rows), notes: n} }
	switch r.IntN(7) {
	case 0:
		added := randomNotes(r, rows)
		return n.with(added.held()), mapped(sliceutil.UpTo(rows), func(row int) []Note {
			return sliceutil.Distinct(slices.Concat(want[row], added[row]))
		})
	case 1:
		dropped, largest := "abc"[r.IntN(4):], float64(r.IntN(6))
		edit := func(note Note) (Note, bool) {
			note.Value = min(note.Value, largest)
			return note, note.Kind != dropped
		}
		return n.edited(edit), mapped(want, func(set []Note) (edited []Note) {
			for _, note := range set {
				if note, keep := edit(note); keep {
					edited = append(edited, note)
				}
			}
			return sliceutil.Distinct(edited)
		})
	case 2:
		chosen := mapped(sliceutil.UpTo(1+r.IntN(rows+3)), func(int) int { return r.IntN(rows+1) - 1 })
		afterEmpty := append(plainNotes{nil}, want...)
		return n.gather(chosen), mapped(chosen, func(row int) []Note { return afterEmpty[row+1] })
	case 3:
		chosen := r.Perm(rows)[:min(rows, 1+r.IntN(3))]
		return n.pick(chosen), picked(want, chosen)
	case 4:
		lo := r.IntN(rows + 1)
		return n.slice(lo, rows), want[lo:]
	case 5:
		more := randomNotes(r, r.IntN(200))
		return stackedNotes([]Column{column(n, rows), column(more.held(), len(more))}), slices.Concat(want, more)
	}
	var decoded Frame
	if err := decoded.GobDecode(Must(Must(New(column(n, rows))).GobEncode())); err != nil {
		panic(err)
	}
	return Must(New(column(nil, rows))).WithNotesFrom(decoded.cols[0]).cols[0].notes, want
}

func TestNotesEqualPlainListsAndHoldNothingOfOtherRows(t *testing.T) {
	for seed := range uint64(150) {
		r := rand.New(rand.NewPCG(seed, 0))
		want := randomNotes(r, r.IntN(200))
		n := want.held()
		for step := range 10 {
			n, want = randomStep(r, n, want)
			for row, set := range want {
				if got := n.at(row); !slices.Equal(got, set) {
					t.Fatalf("seed %d, step %d, row %d: got %v, want %v", seed, step, row, got, set)
				}
			}
			if n == nil || len(want) == 0 {
				continue
			}
			all := sliceutil.Distinct(slices.Concat(want...))
			formOf := func(n Note) Note { return Note{Kind: n.Kind, InCaption: n.InCaption} }
			forms := sliceutil.Distinct(mapped(all, formOf))
			if len(n.sets.notes) != len(all) || len(n.sets.forms) != len(forms) {
				t.Fatalf("seed %d, step %d: holds %d notes in %d forms, want %d in %d", seed, step,
					len(n.sets.notes), len(n.sets.forms), len(all), len(forms))
			}
			used := sliceutil.Distinct(mapped(sliceutil.UpTo(len(want)), n.index))
			if !slices.Equal(used, n.sets.indices()) {
				t.Fatalf("seed %d, step %d: the cells have the sets %v of %d", seed, step, used, n.sets.len())
			}
			other := randomNotes(r, len(want))
			data := make([]bool, len(want))
			f := Frame{cols: []Column{{data: data, notes: n}, {data: data, notes: other.held()}}}
			if want := sliceutil.Distinct(slices.Concat(all, slices.Concat(other...))); !slices.Equal(f.Notes(), want) {
				t.Fatalf("seed %d, step %d: the frame has the notes %v, want %v", seed, step, f.Notes(), want)
			}
		}
	}
}

// Version 0.11.0 encoded the sets of the rows that a frame had lost.
func TestDecodingDropsTheNotesThatNoCellHas(t *testing.T) {
	all := plainNotes{{{Text: "lost"}}, {{Text: "second"}}, {{Text: "first"}}}
	c := Floats("x", []float64{1, 2})
	c.notes = &cellNotes{sets: all.held().sets, of: []int32{2, 1}}
	var decoded Frame
	if err := decoded.GobDecode(Must(Must(New(c)).GobEncode())); err != nil {
		t.Fatal(err)
	}
	if got, want := decoded.Notes(), slices.Concat(all[2], all[1]); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
