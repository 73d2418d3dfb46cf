package recordings

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/durationtable"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
)

// A reading is a recording while it is read.
type reading struct {
	dist.Recording
	role    role
	format  *format // nil for a table
	files   []file
	at      int    // number of the line, counted through all files
	around  string // the time that its envelope gives it
	err     error  // about that line; it ends the reading
	skipped []int  // lines that are meant to hold a duration and do not
	worst   damage // the one of them that may hold the longest
	remarks []string
	omitted []dist.Omission

	path       string          // of the file or the pattern, where Name also names a process
	label      string          // of the process, if the file has several
	host       *hostClock      // of a service's log
	lifetime   span            // the dates of a runtime's lines
	lastDate   time.Duration   // of the line before
	unreadDate error           // about the first date of a stop that could not be read
	dates      []time.Duration // when each of the durations ended, or 0; nil if no line has a date
	service    source          // of the process, without its id
	processes  []*reading      // if the log has several
	header     Header          // of a table
	steps      []time.Duration // of a time daemon, with their signs

	times       durationtable.Stamps // of the durations
	further     []Stop               // that are no single durations
	stated      bool                 // Recorded comes from the user
	firstDate   time.Duration        // of a service's log
	elapsed     time.Duration        // by the time stamps, with the durations
	doubts      []string             // of a table; each names the file
	ownDates    bool                 // the program dates its lines, so the times of envelopes are not used
	rotated     bool                 // the log lacks the start of its process
	matched     bool                 // Name is a pattern
	ofProcess   bool                 // the durations are pauses of a process
	ofDisk      bool                 // the durations are those of fsyncs
	ofService   bool                 // outages of a service are wanted
	mixed       bool                 // it has the lines of several processes that ran side by side
	requests    bool                 // the durations are those of requests
	isGauge     bool                 // the durations are the values that a sampled gauge held
	slowRequest time.Duration        // the longest request that etcd has logged
}

// A file is one of a reading, with the number of lines before it.
type file struct {
	name   string
	before int
}

// allRemarks returns the remarks of a reading, each with the name of its file.
func (r *reading) allRemarks() []string {
	all, text := slices.Clone(r.doubts), strings.Join(r.remarks, "; ")
	switch {
	case r.format != nil:
		return append(all, r.Name+" is "+r.format.name+": "+text)
	case r.remarks != nil:
		return append(all, r.Name+": "+text)
	}
	return all
}

func (r *reading) lineNumbers(lines []int) string {
	first := slices.Min(lines)
	in := r.files[sliceutil.Count(r.files, func(f file) bool { return f.before < first })-1]
	text := fmt.Sprintf("line %d", first-in.before)
	if len(r.files) > 1 {
		text += " of " + in.name
	}
	if len(lines) > 1 {
		text += fmt.Sprintf(" and %d more", len(lines)-1)
	}
	return text
}

// assume is remark for what concerns only [Stops].
func (r *reading) assume(format string, args ...any) {
	if r.role != drawn {
		r.remark(format, args...)
	}
}

func (r *reading) remark(format string, args ...any) {
	r.remarks = append(r.remarks, fmt.Sprintf(format, args...))
}

// duration reads a number of units.
func (r *reading) duration(text string, unit time.Duration) time.Duration {
	d, ok := parseDuration(text, unit)
	if !ok {
		r.err = fmt.Errorf("%q times %v is not a duration from 0 to 292 years", textfile.Clip(text), unit)
	}
	return d
}

func parseDuration(text string, unit time.Duration) (d time.Duration, ok bool) {
	if d, ok := durationtable.Exactly(text, unit); ok {
		return d, true
	}
	x, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	if x = math.Round(x * float64(unit)); err == nil && x >= 0 && x < math.MaxInt64 {
		return time.Duration(x), true
	}
	return 0, false
}

// without returns the running time: what is left of an elapsed time after the durations, or 0.
func (r *reading) without(elapsed time.Duration) time.Duration {
	for _, d := range r.Durations {
		elapsed = max(0, elapsed-d)
	}
	return elapsed
}
