package evidence

import (
	"strings"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// A Count is a caveat that counts unusual runs or takeovers of a row.
type Count struct {
	kind               string
	Prefix             string // of the columns that it concerns
	noun, text, remedy string
}

// The counts of the families that have a leader.
var (
	RunsWithoutLeader = Count{NoLeader, "", "run", "had no leader at the fault; such runs are excluded",
		"let the fault come later, or in election/raft set head-start=yes"}
	UnelectedRuns = Count{Outlasted, "leaderless_ms", "run",
		"ended before a new leader was elected, so the true times are longer", "raise watch or requests"}
	WaitingTakeovers = Count{Waited, "takeover_s", "takeover",
		"had to wait for a restart, since every client was down", ""}
	UnfinishedTakeovers = Count{Outlasted, "takeover_s", "takeover",
		"outlasted the run, so the true times are longer", ""}
	UnfinishedTakeoverRuns = Count{Unfinished, "takeover_s", "run", "reached a limit; such runs are excluded", ""}
)

// Notes returns the notes of a row with the given count, or nil for 0. settings is the number of settings in its table.
func (c Count) Notes(count, settings int) []frame.Note {
	if count == 0 {
		return nil
	}
	subject := frame.Counted(count, c.noun)
	if settings != 1 { // a caption gives only the largest
		subject = "up to " + subject + " per setting"
	}
	return CaveatNotes(Caveat{Kind: c.kind, Size: float64(count), Fact: subject + " " + c.text, Remedy: c.remedy})
}

// CountingKinds are the kinds of the notes that [SummedCounts] replaces.
var CountingKinds = []string{Hung, Unfinished, Undecided, NoLeader, Waited, Outlasted, RareFault, rareFaultCaveat}

// SummedCounts returns the notes that count runs or takeovers, for a cell that pools some rows of a column. runs is the
// number of runs in those rows, and settings the number of pooled rows.
func SummedCounts(c frame.Column, rows []int, runs float64, settings int) (summed []frame.Note) {
	var notes []frame.Note
	for _, row := range rows {
		notes = append(notes, cellNotes(c, row, CountingKinds...)...)
	}
	sum := func(notes []frame.Note) (total float64) {
		for _, n := range notes {
			total += n.Value
		}
		return total
	}
	for _, cause := range omissionCauses {
		summed = append(summed, cause.countNotes(sum(OfKind(notes, cause.kind)), runs)...)
	}
	for _, count := range []Count{RunsWithoutLeader, UnelectedRuns, WaitingTakeovers, UnfinishedTakeovers} {
		if strings.HasPrefix(c.Name, count.Prefix) {
			summed = append(summed, count.Notes(int(sum(OfKind(notes, count.kind))), settings)...)
		}
	}
	for _, fault := range Texts(notes, RareFault) {
		own := sliceutil.Where(OfKind(notes, RareFault), func(n frame.Note) bool { return n.Text == fault })
		if len(own) == len(rows) { // a row without the note has enough
			summed = append(summed, RareFaultNotes(fault, sum(own))...)
		}
	}
	return summed
}
