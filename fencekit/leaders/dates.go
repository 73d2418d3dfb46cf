package leaders

import (
	"cmp"
	"fmt"
	"time"

	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A dateGuess records that the order of a file's dates was assumed.
type dateGuess struct {
	file    string
	order   timestamp.Order
	refusal error // in case other files contradict the guess
}

// guessOrders settles the order of the dates that neither the file's other dates nor their envelopes decide, if the
// choice changes no interval within the file.
func (s *scanner) guessOrders() {
	var inner, outer timestamp.Guess
	var refusal error
	for _, from := range s.sources {
		for i := range from.entries {
			e := &from.entries[i]
			e.inner.settle(s.innerOrder, e.outer)
			e.outer.settle(s.outerOrder, e.inner)
			if max(e.inner.Has, e.outer.Has) >= timestamp.MonthAndDay {
				continue
			}
			if e.inner.err != nil {
				inner.Add(e.inner.err)
			} else if e.outer.err != nil {
				outer.Add(e.outer.err)
			}
			if unread := cmp.Or(e.inner.err, e.outer.err); unread != nil && !e.isNoise() && refusal == nil {
				refusal = fmt.Errorf("%s: line %d: %w", s.file, e.number, unread)
			}
		}
	}
	innerOrder, outerOrder := inner.Order(s.innerOrder), outer.Order(s.outerOrder)
	if refusal != nil && innerOrder|outerOrder != 0 {
		s.innerOrder, s.outerOrder = cmp.Or(innerOrder, s.innerOrder), cmp.Or(outerOrder, s.outerOrder)
		s.guess = &dateGuess{s.file, cmp.Or(innerOrder, outerOrder), refusal}
	}
}

// checkGuesses accepts guessed dates if all files then have a day in common, so that no interval between two files
// depends on the guess. The streams must have their instants.
func (r *Reader) checkGuesses() error {
	type days struct{ first, last time.Time }
	byFile := map[string]days{}
	for _, s := range r.streams {
		first, last := s.first.at.Add(s.first.stamp.Offset), s.last.at.Add(s.last.stamp.Offset)
		known, seen := byFile[s.file]
		if !seen || first.Before(known.first) {
			known.first = first
		}
		byFile[s.file] = days{known.first, later(known.last, last)}
	}
	guesses := sliceutil.Where(r.guesses, func(g *dateGuess) bool { return !byFile[g.file].first.IsZero() })
	if guesses == nil {
		return nil
	}
	var lastBeginning time.Time
	for _, s := range r.streams {
		lastBeginning = later(lastBeginning, byFile[s.file].first)
	}
	for _, s := range r.streams {
		if byFile[s.file].last.Before(lastBeginning.Truncate(day)) {
			return guesses[0].refusal
		}
	}
	r.remark("the dates of %s are read as %s; the other order would not change any duration",
		textutil.Few(sliceutil.Map(guesses, func(g *dateGuess) string { return g.file }), mostNames, "and"),
		guesses[0].order.Fields())
	return nil
}
