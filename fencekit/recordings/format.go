package recordings

import (
	"fmt"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"

	"fence/internal/envelope"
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
	{"a log of the JVM", []pattern{safepoint, stopped, collection, stall, collector, banner, bracketed}, []string{""},
		func(r *reading) converter { return &jvm{reading: r} }},
	{"Go's gctrace", []pattern{goCycle}, []string{""}, func(r *reading) converter { return &goTrace{reading: r} }},
	{"the output of ping", []pattern{unixReply, windowsReply, windowsReply6, pingSummary, pingTitle}, []string{"", roundTrip, oneWay},
		func(r *reading) converter { return &ping{reading: r} }},
}

// services write logs that may also have lines of their runtime, which are the better record of pauses.
// The first is the only one of outages.
var services = []format{
	{"etcd's log", []pattern{slowSync, oldSlowSync, etcdCaller, oldEtcdCaller}, []string{""},
		func(r *reading) converter { return &etcd{serviceLog: serviceLog{reading: r}} }},
	{"the log of a pause monitor", []pattern{monitorPause, monitorStart, notHeard}, []string{""},
		func(r *reading) converter { return &monitor{serviceLog: serviceLog{reading: r}} }},
	{"a scrape of Prometheus", []pattern{sampleLine}, nil, newScrape},
}

// A pattern matches anywhere in a line, since loggers and grep put their own words around it.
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
	maxLine      = envelope.MaxLine
	shortestSign = len("0.100: [GC") // most rows of a table need no closer look
)

// lines yields the lines of a log, without envelopes and the no-break spaces of a web page.
func lines(r io.Reader) iter.Seq2[envelope.Line, error] {
	return func(yield func(envelope.Line, error) bool) {
		for line, err := range new(envelope.Reader).Lines(r) {
			if line.Text = strings.ReplaceAll(line.Text, "\u00a0", " "); line.Cut {
				err = fmt.Errorf("line %d: the line is longer than %d bytes", line.Number, maxLine)
			}
			if !yield(line, err) || err != nil {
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
