package tabletest

import (
	"math/rand/v2"
	"slices"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/study"
	"fence/internal/testenv"
)

// The other files use only what version 0.5.0 has.

func init() {
	steps = append(steps, step{"study.Concat", func(s *state, r *rand.Rand) {
		f := s.table.Frame()
		k := 1 + r.IntN(f.Rows()-1)
		s.table = study.Concat("", study.From(f.Tail(f.Rows()-k)), study.From(f.Head(k)))
		s.table = study.From(frame.Must(s.table.Frame().Select(f.Columns()...)), s.keys...)
	}}, step{"Across", func(s *state, _ *rand.Rand) { s.table = s.table.Across(s.keys[0]) }})
}

// Each mutant loses or invents evidence in one of the ways that version 0.5.0 did.
func TestThePipelinesCatchMutants(t *testing.T) {
	testenv.Slow(t)
	prepare(t)
	everywhere := func(f frame.Frame, notes []frame.Note) frame.Frame {
		return f.WithNotes(func(int) []frame.Note { return notes })
	}
	for _, mutant := range []struct {
		name      string
		change    func(frame.Frame) frame.Frame
		scenarios []string
	}{
		{"doubts are lost", func(f frame.Frame) frame.Frame {
			return f.WithoutNotes(func(n frame.Note) bool { return n.Effect != "" && n.Effect != frame.NoteVouches })
		}, []string{"recording", "unfinished", "violation", "warning"}},
		{"guarantees are lost", func(f frame.Frame) frame.Frame {
			return f.WithoutNotes(func(n frame.Note) bool { return n.Effect == frame.NoteVouches })
		}, []string{"exact"}},
		{"notes belong to the table", func(f frame.Frame) frame.Frame { return everywhere(f, f.Notes()) },
			[]string{"recording", "exact", "unfinished", "violation", "warning"}},
		{"the first caption describes all rows", func(f frame.Frame) frame.Frame {
			return f.WithCaption(f.Head(1).Caption())
		}, []string{"recording", "exact"}},
	} {
		faulty := onFrame(mutant.name, func(_ *state, f frame.Frame, _ *rand.Rand) frame.Frame {
			return mutant.change(f)
		})
		for _, s := range scenarios {
			if !slices.Contains(mutant.scenarios, s.name) {
				continue
			}
			if faults, _ := s.faults(30, append(slices.Clone(tableSteps), faulty)); faults == nil {
				t.Errorf("%s: no pipeline of the scenario %s fails", mutant.name, s.name)
			}
		}
	}
}
