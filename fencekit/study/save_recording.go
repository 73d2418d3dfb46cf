package study

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/internal/durationtable"
	"fence/fencekit/nb"
	"fence/fencekit/recordings"
	"fence/internal/sliceutil"
)

// A recordingInfo is what a table knows about the recording that it was read from, beyond its cells. Only a filter by
// host updates it. After any other loss of rows, the table no longer has the rows that it lists, and so has no length.
// Its fields are exported for package gob.
type recordingInfo struct {
	Header recordings.Header
	Rows   map[string]int // of each of Header.Hosts that has any; without hosts, all rows have the key ""
}

// ofRecording records that the table has all rows of a recording.
func (t Table) ofRecording(h recordings.Header) Table {
	t.recording = &recordingInfo{Header: h}
	t.recording.Rows = t.rowsByHost()
	return t
}

// rowsByHost counts the rows that a table of a recording has now, in the form of recordingInfo.Rows.
func (t Table) rowsByHost() map[string]int {
	h := t.recording.Header
	c, err := t.f.Column(h.HostColumn)
	switch {
	case h.Hosts == nil:
		return map[string]int{"": t.Len()}
	case err != nil && len(h.Hosts) == 1:
		return map[string]int{h.Hosts[0].Name: t.Len()}
	case err != nil:
		return nil
	}
	rows := map[string]int{}
	for row := range c.Len() {
		rows[durationtable.HostName(c.Text(row))]++
	}
	return rows
}

// A quietHosts says whether a filter keeps the hosts that have no pause, and thus no row.
type quietHosts int

const (
	quietUnknown quietHosts = iota
	quietKept
	quietDropped
)

// chosenFrom updates the recording of a table whose rows were chosen from those of before, by the given columns.
func (t Table) chosenFrom(before Table, quiet quietHosts, by ...frame.Column) Table {
	if t.recording == nil || t.recording.Header.Hosts == nil || len(by) == 0 {
		return t
	}
	h := t.recording.Header
	if slices.ContainsFunc(by, func(c frame.Column) bool { return c.Name != h.HostColumn }) {
		return t
	}
	had, has := before.rowsByHost(), t.rowsByHost()
	kept := &recordingInfo{Header: h, Rows: maps.Clone(t.recording.Rows)}
	kept.Header.Hosts = []durationtable.HostTime{}
	for _, host := range h.Hosts {
		isQuiet := kept.Rows[host.Name] == 0
		switch {
		case isQuiet && quiet == quietUnknown:
			return t
		case isQuiet && quiet == quietDropped, had[host.Name] > 0 && has[host.Name] == 0:
			delete(kept.Rows, host.Name)
		default:
			kept.Header.Hosts = append(kept.Header.Hosts, host)
		}
	}
	// If one host replaced another, the time stated for all of them has lost a part.
	differs := func(host durationtable.HostTime) bool { return host.Recorded != h.Recorded }
	if slices.ContainsFunc(kept.Header.Hosts, differs) {
		kept.Header.Recorded = 0
	}
	t.recording = kept
	return t
}

// knowsLength reports whether a table of a recording has all rows of its hosts, under their names.
func (t Table) knowsLength() bool {
	rows := t.rowsByHost()
	hosts := t.recording.Header.Hosts
	named := sliceutil.Count(hosts, func(host durationtable.HostTime) bool { return rows[host.Name] > 0 })
	return maps.Equal(rows, t.recording.Rows) && (hosts == nil || named == len(rows))
}

// recordingHeader returns the comments with which file(…) reads a saved table as the recording that it is. They are
// empty for any other table, and for a format without comments.
func (t Table) recordingHeader(path string) string {
	ending := strings.ToLower(filepath.Ext(path))
	if t.recording == nil || ending != ".csv" && ending != ".tsv" {
		return ""
	}
	if t.hasLostLength() {
		nb.Say("%s does not say how long the recording lasted, since it lacks some rows of a host, or their names",
			filepath.ToSlash(path))
	}
	return t.headerOfRows().String()
}

// hasLostLength reports whether a table of a recording had a length, which does not hold for the rows that it has now.
func (t Table) hasLostLength() bool {
	h := t.recording.Header
	hadLength := h.Recorded > 0 || h.Hosts != nil
	return hadLength && !t.knowsLength()
}

// headerOfRows returns what is known about the rows that a table of a recording has now.
func (t Table) headerOfRows() recordings.Header {
	h := t.recording.Header
	if t.hasLostLength() {
		h.Recorded = 0
		h.Hosts = nil
	}
	if len(h.Hosts) == 1 {
		h.Recorded = h.Hosts[0].Recorded
		h.Hosts = nil
	}
	if h.HostColumn != durationtable.NoHosts && !t.f.Has(h.HostColumn) {
		h.HostColumn = ""
	}
	if !t.f.Has(h.StartColumn) {
		h.StartColumn = ""
	}
	return h
}
