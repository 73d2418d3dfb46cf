package report

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// auditRow is one timeline in JSON. Events are numbered from 0; a line of the file stands beside them.
type auditRow struct {
	Timeline int             `json:"timeline"`
	Family   string          `json:"family"`
	Counters json.RawMessage `json:"counters"`
	Verdicts []verdictRow    `json:"verdicts"`
	Found    int             `json:"found"`
	Findings []findingRow    `json:"findings"`
	Ignored  []ignoredRow    `json:"ignored"`
	Unjudged []unjudgedRow   `json:"unjudged"`
	Remarks  []remarkRow     `json:"remarks"`
	Reading  []string        `json:"reader_remarks,omitempty"`
	*audit.Story
}

// firstEvent says where the first of the events that a row counts stands.
type firstEvent struct {
	First int    `json:"first"`
	Line  int    `json:"line"`
	File  string `json:"file,omitempty"`
}

type ignoredRow struct {
	Kind  trace.Kind `json:"kind"`
	Count int        `json:"count"`
	firstEvent
	Nearest trace.Kind `json:"nearest,omitempty"`
}

type unjudgedRow struct {
	Kind  trace.Kind `json:"kind"`
	Count int        `json:"count"`
	firstEvent
	Family string `json:"family,omitempty"` // whose rules judge it
	Lacks  string `json:"lacks,omitempty"`  // the fields of which it needs one to be judged
}

type remarkRow struct {
	Remark string `json:"remark"`
	Count  int    `json:"count"`
	firstEvent
}

type verdictRow struct {
	Property string `json:"property"`
	Verdict  string `json:"verdict"`
	Because  string `json:"because"`
	Witness  []int  `json:"witness,omitempty"`
}

type findingRow struct {
	Counter  string   `json:"counter"`
	AtNS     int64    `json:"at_ns"`
	Sentence string   `json:"sentence"`
	Events   []int    `json:"events"`
	Lines    []int    `json:"lines"`
	Files    []string `json:"files,omitempty"` // one for each line, if the log was read from several
}

// auditJSON writes an array with an object a timeline. More is further fields for each, behind a comma.
func auditJSON(w *bufio.Writer, stories []*audit.Story, more string) error {
	const end = "\n  }"
	separator := "["
	for i, s := range stories {
		if s == nil {
			continue
		}
		row, err := newAuditRow(s.Log(), &s.Report)
		if err != nil {
			return err
		}
		row.Timeline, row.Family, row.Story = i+1, audit.FamilyOf(s.Log()), s
		object, err := jsonio.MarshalIndent(row, "  ", "  ")
		if err != nil {
			return err
		}
		fmt.Fprintf(w, "%s\n  %s", separator, bytes.TrimSuffix(object, []byte(end)))
		if err := errors.Join(streamField(w, "holds", s.Holds()), streamField(w, "writes", s.Writes())); err != nil {
			return err
		}
		w.WriteString(more + end)
		separator = ","
	}
	_, err := w.WriteString("\n]\n")
	return err
}

// streamField adds an array to an open object, one row a line. There may be millions, so they are never all in memory.
func streamField[Row any](w *bufio.Writer, name string, rows iter.Seq[Row]) error {
	fmt.Fprintf(w, ",\n    %q: [", name)
	separator, end := "\n      ", "]"
	for row := range rows {
		text, err := jsonio.Marshal(&row)
		if err != nil {
			return err
		}
		w.WriteString(separator)
		w.Write(text)
		separator, end = ",\n      ", "\n    ]"
	}
	_, err := w.WriteString(end)
	return err
}

func newAuditRow(l *trace.Log, r *audit.Report) (auditRow, error) {
	row := auditRow{Found: r.Found, Findings: []findingRow{}, Verdicts: []verdictRow{}, Ignored: []ignoredRow{},
		Unjudged: []unjudgedRow{}, Remarks: []remarkRow{}, Reading: l.Header.Remarks}
	var counters []string
	for _, c := range r.Counters {
		value, err := jsonio.Marshal(c.Float())
		if err != nil {
			return row, err
		}
		counters = append(counters, fmt.Sprintf("%q:%s", c.Name, value))
	}
	row.Counters = json.RawMessage("{" + strings.Join(counters, ",") + "}")
	for _, v := range r.Verdicts {
		row.Verdicts = append(row.Verdicts, verdictRow{v.Property, v.Outcome.String(), v.Sentence, v.Witness})
	}
	for _, f := range r.Findings {
		lines := sliceutil.Map(f.Events, func(seq int) int { return l.Events[seq].Line })
		files := sliceutil.Map(f.Events, func(seq int) string { return l.Events[seq].File })
		if cmp.Or(files...) == "" {
			files = nil
		}
		row.Findings = append(row.Findings,
			findingRow{f.Counter, f.At.Nanoseconds(), f.Sentence, f.Events, lines, files})
	}
	first := func(seq int) firstEvent { return firstEvent{seq, l.Events[seq].Line, l.Events[seq].File} }
	for _, x := range r.Ignored {
		row.Ignored = append(row.Ignored, ignoredRow{x.Kind, x.Count, first(x.First), audit.Nearest(x.Kind)})
	}
	for _, x := range r.Unjudged {
		row.Unjudged = append(row.Unjudged, unjudgedRow{x.Kind, x.Count, first(x.First), x.Family, x.Lacks})
	}
	for _, x := range r.Remarks {
		row.Remarks = append(row.Remarks, remarkRow{x.Sentence, x.Count, first(x.First)})
	}
	return row, nil
}
