package recordings

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/sheet"
	"fence/internal/lists"
	"fence/internal/textfile"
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
	remarks []string
	dates   serviceDates

	// The rest is for [Stops].
	times       sheet.Stamps  // of the durations
	further     []Stop        // that are no single durations
	stated      bool          // Recorded comes from the user
	elapsed     time.Duration // by the time stamps, with the durations
	doubts      []string      // of a table; each names the file
	ownDates    bool          // the program dates its lines, so the times of envelopes are not used
	rotated     bool          // the log lacks the start of its process
	matched     bool          // Name is a pattern
	ofProcess   bool          // the durations are pauses of a process
	requests    bool          // the durations are those of requests
	slowRequest time.Duration // the longest request that etcd has logged
}

// A file is one of a reading, with the number of lines before it.
type file struct {
	name   string
	before int
}

// read reads a log that is one file.
func (f *format) read(r *reading, from io.Reader, recorded time.Duration) error {
	c, err := f.begin(r)
	if err != nil {
		return err
	}
	if err := r.feed(c, from, r.Name); err != nil {
		return err
	}
	return r.end(c, recorded)
}

// begin starts to read a log.
func (f *format) begin(r *reading) (converter, error) {
	if f.columns != nil && !slices.Contains(f.columns, r.Column) {
		return nil, fmt.Errorf("recording: %s: no column %q in %s; leave the column out%s", r.Name, textfile.Clip(r.Column),
			f.name, strings.Join(f.columns, " or name "))
	}
	r.format = f
	return f.start(r), nil
}

// feed gives a converter the lines of one file.
func (r *reading) feed(c converter, from io.Reader, name string) error {
	before := r.at
	r.files = append(r.files, file{name, before})
	last := before // a line in pieces may come behind later ones
	for line, err := range lines(from) {
		if err != nil {
			return fmt.Errorf("recording: %s: %w", name, err)
		}
		r.at, r.around = before+line.Number, line.Time
		last = max(last, r.at)
		if comment, is := strings.CutPrefix(line.Text, "#"); is {
			r.err = r.ReadComment(strings.TrimRight(comment, ",; \t"))
		}
		if !strings.HasPrefix(line.Text, "# ") { // the JVM and jHiccup write lines that begin with # and no blank
			c.line(line.Text)
		}
		if r.err != nil {
			return fmt.Errorf("recording: %s:%d: %w", name, line.Number, r.err)
		}
	}
	r.at = last
	return nil
}

// end completes the reading of a log. Recorded overrules the log unless it is 0.
func (r *reading) end(c converter, recorded time.Duration) error {
	r.Recorded = cmp.Or(recorded, r.Recorded)
	r.stated = r.Recorded > 0
	if err := c.finish(); err != nil {
		return fmt.Errorf("recording: %s: %s %w", r.Name, r.format.name, err)
	}
	if r.skipped != nil {
		r.remark("left out as cut short or damaged: %s", r.lineNumbers(r.skipped))
	}
	return nil
}

// said joins the remarks about a log.
func (r *reading) said() string {
	return r.Name + " is " + r.format.name + ": " + strings.Join(r.remarks, "; ")
}

func (r *reading) lineNumbers(lines []int) string {
	first := slices.Min(lines)
	in := r.files[lists.Count(r.files, func(f file) bool { return f.before < first })-1]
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

func (r *reading) skip() { r.skipped = append(r.skipped, r.at) }

// duration reads a number of units.
func (r *reading) duration(text string, unit time.Duration) time.Duration {
	d, ok := parseDuration(text, unit)
	if !ok {
		r.err = fmt.Errorf("%q times %v is not a duration from 0 to 292 years", textfile.Clip(text), unit)
	}
	return d
}

func parseDuration(text string, unit time.Duration) (d time.Duration, ok bool) {
	if d, ok := sheet.Exactly(text, unit); ok {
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
