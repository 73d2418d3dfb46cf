package evidence

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/frame"
	"fence/internal/textutil"
)

// LeastRunsWithFault is the number of runs in which a recurring fault must occur. Intervals follow from the spread of
// the runs, so they cannot allow for a fault that hardly any run had.
const LeastRunsWithFault = 3

// RareFaultNotes returns the caveat and the count for a fault, such as "outages", that occurred in some runs. It
// returns nil if those are enough.
func RareFaultNotes(fault string, runs float64) []frame.Note {
	if runs >= LeastRunsWithFault {
		return nil
	}
	fact := fmt.Sprintf("fewer than %d runs had %s, so the intervals may omit their effect", LeastRunsWithFault, fault)
	notes := CaveatNotes(Caveat{Kind: rareFaultCaveat, Fact: fact, Remedy: "raise runs or lead"})
	return append(notes, frame.Note{Kind: RareFault, Text: fault, Value: runs})
}

// ListSources returns the faults in the notes of the kind [Source], such as "pauses and clock steps", or "" if there
// are no such notes. name returns the words for one of them.
func ListSources(notes []frame.Note, name func(frame.Note) string) string {
	notes = OfKind(notes, Source)
	if notes == nil {
		return ""
	}
	slices.SortStableFunc(notes, func(a, b frame.Note) int { return cmp.Compare(a.Value, b.Value) })
	var names []string
	for _, n := range notes {
		if n.Text != "" {
			names = append(names, name(n))
		}
	}
	return cmp.Or(textutil.Join(names, "and"), "no faults")
}
