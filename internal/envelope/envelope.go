// Package envelope takes off what log collectors put around the lines of a program.
package envelope

import (
	"io"
	"iter"

	"fence/internal/textfile"
)

// Line is a line as its program wrote it, with what its envelopes say about it.
type Line struct {
	Number int    // in the file, from 1; of a line in pieces, that of the first
	Text   string // without envelopes and colours
	Ended  bool   // false for a last line that may be cut short
	Host   string // the pod, container or machine that an envelope names; "" if none does
	Time   string // the stamp of an envelope: RFC 3339, or as old syslog has it, "Mar  2 10:00:00"; "" if none has one
}

// Reader reads the lines of one file. The zero Reader yields all.
type Reader struct {
	// Phrases, if there are any, let the reader pass over lines that have none of them, in either case. It may still yield such
	// lines, and always yields those at the beginning and the end of the file.
	Phrases []string
	// Count is how many lines the file has had so far, those that were passed over included.
	Count int
}

// Lines yields the lines of a file. An error is the last thing yielded.
func (r *Reader) Lines(file io.Reader) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		for line, err := range textfile.Lines(file, 1<<20) {
			if r.Count++; !yield(Line{Number: line.Number, Text: textfile.Uncoloured(line.Text), Ended: line.Ended}, err) {
				return
			}
		}
	}
}
