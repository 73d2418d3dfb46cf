package frame

import (
	"slices"
	"testing"
)

func TestStoredNotesHoldOnePeriodOfTheCells(t *testing.T) {
	sets := [][]Note{nil, {{Text: "doubtful"}}}
	for want, cells := range map[string][]int32{
		"0*1 1*1 0*1": slices.Repeat([]int32{0, 1, 0}, 1000), // adjacent periods share a run
		"0*2 1*1":     slices.Repeat([]int32{0, 0, 1}, 1000)[:2999],
		"0*2 1*3":     {0, 0, 1, 1, 1},
	} {
		runs := notesOf(len(cells), func(row int) []Note { return sets[cells[row]] }).runs()
		if runs != want {
			t.Errorf("got the runs %.40q, want %q", runs, want)
		}
		read, ok := noteLayout{Sets: ",0", Runs: runs}.read(sets[1], len(cells))
		if !ok || !slices.Equal(read.of, cells) {
			t.Errorf("%s: the cells changed when they were read", want)
		}
	}
}
