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
func formatOf(head string, lastLine int) *format {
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

// A reading is a recording while its log is read.
type reading struct {
	dist.Recording
	at      int   // number of the line
	err     error // about that line; it ends the reading
	skipped []int // lines that are meant to hold a duration and do not
	remarks []string
}

func (f *format) read(from io.Reader, rec dist.Recording) (dist.Source, error) {
	if f.columns != nil && !slices.Contains(f.columns, rec.Column) {
		return dist.Source{}, fmt.Errorf("recording: %s: no column %q in %s; leave the column out%s", rec.Name, textfile.Clip(rec.Column),
			f.name, strings.Join(f.columns, " or name "))
	}
	r := &reading{Recording: dist.Recording{Name: rec.Name, Column: rec.Column}}
	c := f.start(r)
	for line, err := range lines(from) {
		if err != nil {
			return dist.Source{}, fmt.Errorf("recording: %s: %w", r.Name, err)
		}
		r.at = line.Number
		if comment, is := strings.CutPrefix(line.Text, "#"); is {
			r.err = r.ReadComment(strings.TrimRight(comment, ",; \t"))
		}
		if !strings.HasPrefix(line.Text, "# ") { // the JVM and jHiccup write lines that begin with # and no blank
			c.line(line.Text)
		}
		if r.err != nil {
			return dist.Source{}, fmt.Errorf("recording: %s:%d: %w", r.Name, r.at, r.err)
		}
	}
	r.Recorded = cmp.Or(rec.Recorded, r.Recorded)
	if err := c.finish(); err != nil {
		return dist.Source{}, fmt.Errorf("recording: %s: %s %w", r.Name, f.name, err)
	}
	if r.skipped != nil {
		r.remark("left out as cut short or damaged: %s", lineNumbers(r.skipped))
	}
	return dist.Source{Recording: r.Recording, Remark: r.Name + " is " + f.name + ": " + strings.Join(r.remarks, "; ")}, nil
}

func lineNumbers(lines []int) string {
	if len(lines) == 1 {
		return fmt.Sprintf("line %d", lines[0])
	}
	return fmt.Sprintf("line %d and %d more", slices.Min(lines), len(lines)-1)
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
