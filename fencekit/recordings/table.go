package recordings

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/durationtable"
	"fence/internal/lazyregexp"
	"fence/internal/usererr"
)

// readTable reads a table, with its counts, buckets and times.
func (r *reading) readTable(from io.Reader, q request) error {
	buffered := bufio.NewReaderSize(from, 64<<10)
	start, err := buffered.Peek(buffered.Size())
	if err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("recording: %s: %w", r.Name, err)
	}
	head := string(start)
	t, err := durationtable.Read(buffered, r.Name,
		durationtable.Options{Column: r.Column, Comment: r.ReadComment, MayBeEmpty: r.role == outages,
			Pauses: q.ofProcess})
	if err != nil && r.role != drawn && logLine.MatchString(head) {
		err = r.unknownLog(head)
	}
	if err == nil && r.role == drawn {
		t.Durations, err = t.Singly()
		t.Counts = nil
	}
	if err == nil {
		err = r.takeTable(&t, q)
	}
	if err != nil {
		return usererr.Op("").Errorf("%v%w", usererr.Words{Go: "recording: "}, err)
	}
	return nil
}

// takeTable completes a reading from its table.
func (r *reading) takeTable(t *durationtable.Table, q request) error {
	r.Column, r.Recorded, r.ofProcess = t.Column, cmp.Or(q.recorded, r.Recorded), q.ofProcess
	r.stated, r.elapsed, r.requests, r.times = r.Recorded > 0, t.Sampled, t.Requests, t.Stamps
	r.isGauge = t.IsGauge
	r.doubts = slices.DeleteFunc([]string{t.Remark, t.Stamps.Unread}, func(remark string) bool { return remark == "" })
	for _, o := range t.Omitted {
		r.omitted = append(r.omitted, dist.Omission(o))
	}
	if t.Counts == nil {
		r.Durations = t.Durations
	}
	least := t.Least
	if least == nil {
		least = t.Durations
	}
	for i, n := range t.Counts {
		if n > 0 {
			r.further = append(r.further, Stop{Least: least[i], Most: t.Durations[i], Count: n})
		}
	}
	runs := 1
	if t.Stamps.Uptimes {
		runs = r.placeUptimes()
	}
	r.header = t.Header
	r.header.HostColumn = cmp.Or(t.Header.HostColumn, t.Hosts.Column)
	if q.recorded > 0 { // it overrules the file
		t.Header.Hosts = nil
	}
	if !r.ofService && !q.jobs {
		if err := r.readHosts(t); err != nil {
			return err
		}
	}
	if r.processes != nil && r.times.At != nil {
		r.settleSide(r.processes)
	}
	// The uptimes of several runs do not show which pauses were at the same time.
	hasOneTimeline := t.Header.StartColumn == "" && runs <= 1
	knowsProcesses := t.Hosts.Cells == nil || r.processes != nil
	if r.ofProcess && hasOneTimeline && knowsProcesses {
		r.uniteOverlaps(unpaddedResolution(r.times))
	}
	if r.processes != nil { // only the hosts are reported, so the first carries the remarks on the whole table
		r.processes[0].doubts = r.allRemarks()
	}
	return nil
}

// logLine matches a text whose first line has a time of day and then a phrase, with no end of a cell between them.
var logLine = lazyregexp.New(`^[^#{\n]*\d:\d\d:\d\d(,\d{3})?[^,;\t\n]*\pL \pL+ \pL`)

// unknownLog returns the error for a log in no known format. Its example is the longest duration in a line about stops.
func (r *reading) unknownLog(head string) error {
	var longest time.Duration
	for line := range strings.Lines(head) {
		for m := range mentions(line) {
			if m.length() > longest && stopNames.MatchString(line) {
				longest = m.length()
			}
		}
	}
	return fmt.Errorf("%s is a log in an unknown format. Give its %s as a table, or the longest as a duration, "+
		"as in --%[2]s %v", r.Name, r.role, cmp.Or(longest, 45*time.Second))
}

// placeUptimes puts the uptimes of a table on one line of time, on which each run follows the one before. It
// returns the number of runs.
func (r *reading) placeUptimes() int {
	entries := make([]entry, len(r.times.At))
	for i, at := range r.times.At {
		entries[i] = entry{stamp: stamp{at, byUptime}, what: lifeEvent, line: i, number: -1}
	}
	var s stamps
	for _, run := range untangle(withPositions(entries, byUptime)) {
		s.place(run)
		for _, e := range run {
			r.times.At[e.line] = e.at
		}
	}
	return len(s.runs)
}
