package dist

import (
	"fmt"
	"io"
	"strings"
	"time"

	"fence/fencekit/internal/durationtable"
	"fence/internal/input/duration"
	"fence/internal/input/textfile"
	"fence/internal/usererr"
)

// A Recording is a series of durations read from a file. They are in the order of time if that is known, one host after
// another, and otherwise in the file's order.
type Recording struct {
	Name      string          // of the file, as it was given
	Column    string          // as the header has it; empty when it has none
	Durations []time.Duration // none negative
	Recorded  time.Duration   // running time over which they were observed; 0 when unknown
}

// An Omission is a part of a file that may stand for durations and was not counted: another plausible column, a
// damaged line, a number that can be read in two ways. Package renewal gives no all-clear while one could matter.
type Omission struct {
	What   string // a clause that names the file and the part
	Remedy string // a clause that tells the user how to settle it
	// Longest is the longest stop that the omitted part could contain, including adjacent stops.
	// It is the largest duration if there is no known limit.
	Longest time.Duration
	// BarsSimulation is true if a simulation refuses the file, as for a skipped line that looks like a row.
	BarsSimulation bool
}

// Rate returns the events per running second: the number of durations over the time recorded, 0 when that is
// unknown.
func (r Recording) Rate() float64 {
	if r.Recorded <= 0 {
		return 0
	}
	return float64(len(r.Durations)) / r.Recorded.Seconds()
}

// ReadRecording reads one column of durations from CSV with a header line. The unit stands in the column's name, as
// in pause_ms, pauseMs or Pause (sec), or in every cell, as in 12 ms. Lines that begin with # are comments; one of the
// form "# recorded: 600s" gives the running time observed. The table may be as a spreadsheet saves it, with semicolons or tabs,
// decimal commas, a title or a row of totals; [Dist.Remarks] says what was assumed of a file that [ParseWith] reads. Name is
// what the file is called, in errors and in the result.
//
// An empty column means the one that has a unit, and of several the first that holds durations and not times of day,
// uptimes or counters. Names and values tell them apart; [Dist.Remarks] says where they raise doubts.
//
// A row with a count stands for so many durations, up to ten million in all. Of a sampled gauge, equal values in a row are one.
//
// It is an error when the rows are the buckets of a histogram, when there is no header, no duration, no such column, several of
// which any may be meant, or a cell that is not a duration from 0 up to the largest; the error then names file, line and column.
func ReadRecording(r io.Reader, name, column string) (Recording, error) {
	rec, err := ReadTable(r, name, column)
	if err != nil {
		return Recording{}, pkg.Errorf("%w", err)
	}
	return rec.Recording, nil
}

// ReadTable is like [ReadRecording], but keeps the remark.
func ReadTable(r io.Reader, name, column string) (Source, error) {
	rec := Recording{Name: name}
	t, err := durationtable.Read(r, name,
		durationtable.Options{Column: strings.TrimSpace(column), Comment: rec.ReadComment})
	if err == nil {
		rec.Column = t.Column
		rec.Durations, err = t.Singly()
	}
	if err != nil {
		return Source{}, usererr.Op("").Errorf("%v%w", usererr.Words{Go: "recording: "}, err)
	}
	s := Source{Recording: rec, Remark: t.Remark}
	for _, o := range t.Omitted {
		s.Omitted = append(s.Omitted, Omission(o))
	}
	return s, nil
}

// ReadComment sets Recorded from a comment such as "recorded: 600s", given without its #. It ignores other comments.
func (r *Recording) ReadComment(text string) error {
	key, value, found := strings.Cut(text, ":")
	if !found || !strings.EqualFold(strings.TrimSpace(key), "recorded") {
		return nil
	}
	d, err := duration.Parse(strings.ReplaceAll(value, " ", ""))
	switch {
	case err != nil:
		return fmt.Errorf("recorded: %q is not a duration such as 600s", textfile.Clip(strings.TrimSpace(value)))
	case d <= 0:
		return fmt.Errorf("recorded: %v is not above 0", d)
	case r.Recorded != 0:
		return fmt.Errorf("recorded: %v is given a second time, after %v", d, r.Recorded)
	}
	r.Recorded = d
	return nil
}
