package recordings

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/sheet"
)

// readTable reads a table for [Stops], with its counts, buckets and times.
func (r *reading) readTable(from io.Reader, recorded time.Duration) error {
	t, err := sheet.Read(from, r.Name, sheet.Options{Column: r.Column, Comment: r.ReadComment, MayBeEmpty: r.role == outages,
		Pauses: r.role == pauses})
	if err != nil {
		return fmt.Errorf("recording: %w", err)
	}
	r.Recorded = cmp.Or(recorded, r.Recorded)
	r.stated, r.elapsed, r.requests, r.times = r.Recorded > 0, t.Sampled, t.Requests, t.Stamps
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
	if t.Stamps.Uptimes {
		r.placeUptimes()
	}
	return nil
}

// placeUptimes puts the uptimes of a table on one line of time, on which each run follows the one before.
func (r *reading) placeUptimes() {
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
}
