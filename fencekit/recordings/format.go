package recordings

import (
	"cmp"
	"fmt"
	"io"
	"iter"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/sheet"
	"fence/internal/lists"
	"fence/internal/textfile"
)

// A format is one kind of log.
type format struct {
	name    string
	signs   []pattern // a line that matches one of them shows the format
	columns []string  // that file(X,COLUMN) may name; nil for any
	start   func(*reading) converter
}

// A converter is given every line of a log, and then completes its reading.
type converter interface {
	line(text string)
	finish() error
}

var formats = []format{
	{"an export of GCViewer", []pattern{{"(sec)", gcViewerHeader}, {"(SEC)", gcViewerHeader}}, []string{"", gcViewerPause},
		func(r *reading) converter { return &gcViewer{reading: r} }},
	{"a log of HdrHistogram", []pattern{histogramLine, histogramLegend}, nil, newHistograms},
	{"a log of the JVM", []pattern{safepoint, stopped, collection, collector, banner, bracketed}, []string{""},
		func(r *reading) converter { return &jvm{reading: r} }},
	{"Go's gctrace", []pattern{goCycle}, []string{""}, func(r *reading) converter { return &goTrace{reading: r} }},
	{"the output of ping", []pattern{unixReply, windowsReply, windowsReply6, pingSummary, pingTitle}, []string{"", roundTrip, oneWay},
		func(r *reading) converter { return &ping{reading: r} }},
}

// services write logs that may also have lines of their runtime, which are the better record of pauses.
var services = []format{
	{"etcd's log", []pattern{slowSync, oldSlowSync, etcdCaller, oldEtcdCaller}, []string{""},
		func(r *reading) converter { return &etcd{serviceLog: serviceLog{reading: r}} }},
	{"the log of a pause monitor", []pattern{monitorPause, monitorStart, notHeard}, []string{""},
		func(r *reading) converter { return &monitor{serviceLog: serviceLog{reading: r}} }},
	{"a scrape of Prometheus", []pattern{sampleLine}, nil, newScrape},
}

// A pattern matches anywhere in a line, since containers and journals put their own words around it.
type pattern struct {
	mark string // is in every line that matches, and is found far faster
	re   *regexp.Regexp
}

// newPattern writes out NUM, a number with a decimal point or, as C prints it in many locales, a decimal comma.
func newPattern(mark, re string) pattern {
	return pattern{mark, regexp.MustCompile(strings.ReplaceAll(re, "NUM", `\d+(?:[.,]\d+)?`))}
}

func (p pattern) marks(line string) bool { return strings.Contains(line, p.mark) }

func (p pattern) find(line string) []string {
	if !p.marks(line) {
		return nil
	}
	return p.re.FindStringSubmatch(line)
}

const (
	maxLine      = 1 << 20
	shortestSign = len("0.100: [GC") // most rows of a table need no closer look
)

var colour = newPattern("\x1b", `\x1b\[[\d;]*[mK]`)

// lines yields the lines of a log, without the no-break spaces of a web page and the colours of a terminal.
func lines(r io.Reader) iter.Seq2[textfile.Line, error] {
	return func(yield func(textfile.Line, error) bool) {
		for line, err := range textfile.Lines(r, maxLine) {
			line.Text = strings.ReplaceAll(line.Text, "\u00a0", " ")
			if colour.marks(line.Text) {
				line.Text = colour.re.ReplaceAllString(line.Text, "")
			}
			if !yield(line, err) {
				return
			}
		}
	}
}

// formatOf returns the format of the first line that has one, or nil if none up to lastLine has.
func formatOf(formats []format, head string, lastLine int) *format {
	for line, err := range lines(strings.NewReader(head)) {
		if err != nil || line.Number > lastLine {
			break
		}
		if len(line.Text) < shortestSign || line.Text[0] == '#' {
			continue
		}
		for i, f := range formats {
			if slices.ContainsFunc(f.signs, func(p pattern) bool { return p.find(line.Text) != nil }) {
				return &formats[i]
			}
		}
	}
	return nil
}

// A reading is a recording while it is read.
type reading struct {
	dist.Recording
	role    role
	format  *format // nil for a table
	files   []file
	at      int   // number of the line, counted through all files
	err     error // about that line; it ends the reading
	skipped []int // lines that are meant to hold a duration and do not
	remarks []string

	// The rest is for [Stops].
	times     sheet.Stamps  // of the durations
	further   []Stop        // that are no single durations
	stated    bool          // Recorded comes from the user
	elapsed   time.Duration // by the time stamps, with the durations
	doubts    []string      // of a table; each names the file
	rotated   bool
	ofProcess bool // the durations are pauses of a process
	requests  bool // the durations are those of requests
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
	r.files = append(r.files, file{name, r.at})
	for line, err := range lines(from) {
		if err != nil {
			return fmt.Errorf("recording: %s: %w", name, err)
		}
		r.at++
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
