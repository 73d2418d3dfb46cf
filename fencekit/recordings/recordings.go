// Package recordings reads the logs that people have of pauses, delays and clock steps, for the distribution file(…).
//
// The problem: package dist draws from a table of durations, and hardly anybody has one. They have a log of the JVM or of Go, an
// export of GCViewer, histograms of jHiccup, the output of ping, or a log of chrony or ntpd. [Parse] tells these by their lines and
// converts them; any other file is a table. [dist.Dist.Remarks] says what was read, assumed and left out.
//
// What is not promised: a runtime logs only the pauses that it causes, not those of the machine below it. A log is taken to be of one
// process at a time.
package recordings

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/clocksync/ntplog"
	"fence/fencekit/dist"
	"fence/internal/lists"
	"fence/internal/textfile"
)

// An Opener opens a file that a distribution names.
type Opener = func(name string) (io.ReadCloser, error)

// Open is the Opener of the file system.
func Open(name string) (io.ReadCloser, error) { return os.Open(name) }

// Parse is [dist.Parse] for files of every known kind.
func Parse(text string) (dist.Dist, error) { return ParseWith(text, Open) }

// ParseWith is Parse with another way to open files.
func ParseWith(text string, open Opener) (dist.Dist, error) { return request{}.parse(text, open) }

// ParseSteps is ParseWith for clock steps. They go back, except within forward(…); those of chrony and ntpd keep their directions.
func ParseSteps(text string, open Opener) (dist.Dist, error) {
	return request{steps: true}.parse(text, open)
}

// Load reads one recording, given as file(X), file(X,COLUMN) or X, and returns it with its remarks. Recorded, unless it is 0, is the
// running time observed, whatever the file says.
func Load(file string, open Opener, recorded time.Duration) (dist.Recording, []string, error) {
	if !strings.HasPrefix(file, "file(") {
		file = "file(" + strconv.Quote(file) + ")"
	}
	d, err := request{recorded: recorded}.parse(file, open)
	if err != nil {
		return dist.Recording{}, nil, err
	}
	return d.Recordings()[0], d.Remarks(), nil
}

// A request is what the caller knows about the files.
type request struct {
	steps    bool
	recorded time.Duration
}

func (q request) parse(text string, open Opener) (dist.Dist, error) {
	return dist.Parser{Open: open, Read: q.read, Steps: q.steps}.Parse(text)
}

// maxPreamble is how far into a file the first line of a known format is looked for.
const maxPreamble = 64 << 20

var (
	firstRow = regexp.MustCompile(`(?m)^[^#\r\n][^\r\n]*`)
	withUnit = regexp.MustCompile(`(?i)^[\w ]+[_(\[][num]?s[)\]]?$`)
)

// isTable reports whether the first row names the column, or one with a unit. Then the cells may quote lines of a log.
func isTable(head, column string) bool {
	row := firstRow.FindString(head[:min(len(head), 1<<14)])
	names := strings.FieldsFunc(row, func(r rune) bool { return strings.ContainsRune(",;\t\"", r) })
	return !gcViewerHeader.MatchString(row) &&
		slices.ContainsFunc(names, func(name string) bool { return name == column || withUnit.MatchString(name) })
}

func (q request) read(r io.Reader, name, column string) (dist.Source, error) {
	limit := int64(maxPreamble)
	if q.steps {
		limit = textfile.MaxUnpacked // a step is rare, and may be anywhere in a system log
	}
	var start strings.Builder
	r, err := textfile.Decode(r)
	if err == nil {
		_, err = io.Copy(&start, io.LimitReader(r, limit))
	}
	if err != nil {
		return dist.Source{}, fmt.Errorf("recording: %s: %w", name, err)
	}
	head := start.String()
	r = io.MultiReader(strings.NewReader(head), r)
	if !isTable(head, column) {
		rec := dist.Recording{Name: name, Column: strings.TrimSpace(column), Recorded: q.recorded}
		switch f := formatOf(head); {
		case (q.steps || f == nil) && ntplog.Is(head): // a system log may have lines of both
			return clockLog(r, rec)
		case f != nil:
			return f.read(r, rec)
		}
	}
	s, err := dist.ReadTable(r, name, column)
	s.Recorded = cmp.Or(q.recorded, s.Recorded)
	return s, err
}

// clockLog reads the corrections of a time daemon, or its round trips.
func clockLog(r io.Reader, rec dist.Recording) (dist.Source, error) {
	text, err := textfile.ReadAll(r, textfile.MaxUnpacked)
	if err != nil {
		return dist.Source{}, fmt.Errorf("%s: %w", rec.Name, err)
	}
	l, err := ntplog.Parse(string(text), rec.Name)
	if err != nil {
		return dist.Source{}, err
	}
	s, remarks := dist.Source{Recording: rec}, l.Remarks()
	switch rec.Column {
	case roundTrip:
		s.Durations, err = l.RoundTrips()
	case "":
		steps, remark := l.Steps()
		s.Steps, s.Durations, remarks = steps, lists.Map(steps, time.Duration.Abs), append([]string{remark}, remarks...)
	default:
		err = fmt.Errorf("%s: no column %q in the log of a time daemon; want round_trip_ms, or none for its corrections", rec.Name, rec.Column)
	}
	s.Remark = strings.Join(remarks, "; ")
	return s, err
}
