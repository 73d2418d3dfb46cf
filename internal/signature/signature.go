// Package signature writes and finds the marks by which Fence recognises its own output: the marker that ends a report,
// the page of a lane chart, and the program's name and version in a caption. Files that users keep have these marks, so
// their form must not change. Any sentence around them may. A report has the marker only if it is about logs or
// recordings, and was written with -o.
package signature

import (
	"fmt"
	"strconv"

	"fence/internal/lazyregexp"
)

// Marker returns the text to append to a report of the given length in bytes. It is a comment in the formats md, html
// and tex, a last line in txt, and empty in all others.
func Marker(format string, length int64) string {
	switch format {
	case "txt":
		return fmt.Sprintf("\n[fence-report %d]\n", length)
	case "md", "html":
		return fmt.Sprintf("\n<!-- fence-report %d -->\n", length)
	case "tex":
		return fmt.Sprintf("\n%% fence-report %d\n", length)
	}
	return ""
}

var marker = lazyregexp.New(`[\r\n](?:\[|<!-- |% )fence-report (\d+)(?:\]| -->)?(?:[\r\n]|\z)`)

// FindMarker searches the end of a file, whose whole size is given, for a marker. The file is intact if it ends with
// the marker and has the recorded length. Otherwise it has been edited, or the report was pasted into it.
func FindMarker(tail []byte, size int64) (found, intact bool) {
	all := marker.FindAllSubmatchIndex(tail, -1)
	if all == nil {
		return false, false
	}
	last := all[len(all)-1]
	length, err := strconv.ParseInt(string(tail[last[2]:last[3]]), 10, 64)
	return true, err == nil && last[1] == len(tail) && length == size-int64(len(tail)-last[0])
}

// Page returns the mark in the metadata of the nth page of a lane chart, from 1. A chart of one page has n = 0.
func Page(n int) string { return fmt.Sprintf("[fence-lanes %d]", n) }

// version matches the name and version of any release.
const version = `fence\s+(?:% )?\d+\.\d+\.\d+`

var versionAndCommand = lazyregexp.New(version + `.*\n(?:.*\n){0,3}?(?:% |` + "`+" + ` ?)?fence [a-z]`)

// HasCommand reports whether a text has a caption with the version, and a command of Fence below it. This identifies a
// report that was printed to standard output, which has no marker.
func HasCommand(text []byte) bool { return versionAndCommand.Match(text) }
