package recordings

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/durationtable"
	"fence/internal/arith"
	"fence/internal/input/filename"
)

// Stops is what a recording says about the times in which a process, or a lock service, stood still. Unlike a distribution it
// keeps their order, and what is not known about their lengths.
type Stops struct {
	Name  string        // of the file, as it was given
	Over  time.Duration // the time observed, with the stops
	Stops []Stop
	Timed bool // each stop has its At, and they are in that order
	// RequestsWait means that the stops are outages in which requests wait and do not fail, as in a slow fsync.
	RequestsWait bool
	// Doubt, unless it is empty, says why the recording may show too little: no figure from it is then an all-clear.
	Doubt   string
	Remarks []string // what was assumed, left out, or may be wrong
	// Omitted lists what the file may say about stops that are not among these.
	Omitted []dist.Omission
	// Origin is the time stamp from which At counts, as an uptime or a time since 1970. It lets recordings that overlap
	// be recognised.
	Origin time.Duration
	// Processes has a recording for each process, if the lines of the file name several. The fields above then pool
	// them, as if they had run one after another.
	Processes []Stops
	// Fitted asks package renewal to fit a tail to the stops, as fit(X) does.
	Fitted bool
	// AsFit is the name with which the loaders set Fitted, such as fit(gc.csv,pause_ms). It is empty for a sampled
	// gauge, which cannot be fitted.
	AsFit string
}

// A Stop is one pause or outage, or several that the recording does not tell apart.
type Stop struct {
	At time.Duration // when it began, from any origin
	// It lasted from Least to Most. They differ for the bucket of a histogram, and for lost pings.
	Least, Most time.Duration
	Count       int64 // at least 1
}

// Unbounded is the Most of a stop of which only the Least is known: the bucket +Inf.
const Unbounded time.Duration = math.MaxInt64

// LoadPauses reads the pauses of one process. File and recorded are as for [Load], and fit(X) sets [Stops.Fitted].
// If no file has the name, it may be a pattern such as gc.log*, for the rotated logs of one process. It is an error if
// neither the file nor recorded gives the time observed.
func LoadPauses(file string, open Opener, recorded time.Duration) (Stops, error) {
	return request{role: pauses, ofProcess: true, recorded: recorded}.stops(file, open)
}

// LoadOutages is [LoadPauses] for the stalls of a lock service. They may overlap, and there may be none. Recorded, like a line
// "# recorded: 24h", is the whole time observed.
func LoadOutages(file string, open Opener, recorded time.Duration) (Stops, error) {
	return request{role: outages, ofService: true, recorded: recorded}.stops(file, open)
}

func (q request) stops(text string, open Opener) (Stops, error) {
	name, column, err := fileAndColumn(text)
	if err != nil {
		return Stops{}, err
	}
	r, err := q.read(name, column, open)
	if err != nil {
		return Stops{}, err
	}
	if err := r.checkFit(text); err != nil {
		return Stops{}, err
	}
	complete := r.stops
	if r.processes != nil {
		complete = r.pooledStops
	}
	s, err := complete()
	if err != nil {
		return Stops{}, err
	}
	s.Fitted = asksForFit(text)
	if !r.isGauge {
		s.AsFit = filename.AsFit(durationtable.FileText(name, column))
	}
	return s, nil
}

// asksForFit reports whether the argument of a loader is fit(…), and not a file with such a name.
func asksForFit(text string) bool { return filename.IsFit(filename.AsDist(text)) }

// checkFit returns an error if the argument of a loader asks for a fit that cannot be right for the reading.
func (r *reading) checkFit(text string) error {
	if r.isGauge && asksForFit(text) {
		return fmt.Errorf("%s is a sampled gauge, which shows only one duration per window, but a fit needs them all; "+
			"give a log, or use file(...)", r.Name)
	}
	return nil
}

// fileAndColumn leaves the syntax of file(X,COLUMN) to package dist, and has it read nothing.
func fileAndColumn(text string) (name, column string, err error) {
	d, err := dist.Parser{Read: func(n, c string) (dist.Source, error) {
		name, column = n, c
		return dist.Source{Recording: dist.Recording{Name: n, Durations: []time.Duration{0}}}, nil
	}}.Parse(filename.AsFile(text))
	if err == nil && !strings.HasSuffix(d.String(), ")") {
		err = errors.New("a factor applies only to a distribution that is drawn from, as in fence compare --pause")
	}
	return name, column, err
}

// ordered returns the stops of a reading, in the order of time if that is known.
func (r *reading) ordered() Stops {
	s := Stops{Name: r.Name, Stops: make([]Stop, len(r.Durations), len(r.Durations)+len(r.further)), Timed: r.times.At != nil}
	for i, d := range r.Durations {
		s.Stops[i] = Stop{Least: d, Most: d, Count: 1}
	}
	if s.Timed {
		r.order(s.Stops)
	}
	switch s.Stops = append(s.Stops, r.further...); {
	case len(s.Stops) == 0:
		s.Timed, s.Origin = true, r.firstDate
	case s.Timed:
		sortByTime(s.Stops)
		s.Origin = s.Stops[0].At // sums of dates would overflow
		for i := range s.Stops {
			s.Stops[i].At -= s.Origin
		}
	}
	return s
}

// stops completes a reading.
func (r *reading) stops() (Stops, error) {
	s := r.ordered()
	var err error
	if s.Over, err = r.over(s.Stops); err != nil {
		return Stops{}, err
	}
	r.cautions()
	s.RequestsWait = r.role == outages && r.format != nil && (r.ofDisk || r.ofProcess)
	s.Doubt = r.doubt(&s)
	r.compareSpans(&s)
	s.Omitted, s.Remarks = r.omitted, r.allRemarks()
	return s, nil
}

// compareSpans checks the stated length of a table against the times of its rows.
func (r *reading) compareSpans(s *Stops) {
	const manyRows = 100 // a few pauses may well fall into a short part of a recording
	if r.format != nil || !s.Timed {
		return
	}
	spanned := timeSpanned(s.Stops)
	mismatch := fmt.Sprintf("%s: its rows span %v, but the recorded time is given as %v", r.Name,
		spanned.Round(time.Second), r.Recorded)
	switch {
	case spanned/2 > s.Over:
		r.doubts = append(r.doubts, mismatch+"; unless the recording has gaps, the rates are too high")
	case spanned < s.Over/4 && r.role == pauses && len(s.Stops) >= manyRows && s.Doubt == "":
		s.Doubt = mismatch
	}
}

// timeSpanned returns the time from the first stop to the last, or 0 if they have no times.
func timeSpanned(sorted []Stop) time.Duration {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[len(sorted)-1].At - sorted[0].At
}

// over returns the time observed. Stops of unknown length add their least to the running time, which errs towards a higher rate.
func (r *reading) over(stops []Stop) (time.Duration, error) {
	var stopped time.Duration
	for _, s := range stops {
		if s.Count > 1 && s.Least > Unbounded/time.Duration(s.Count) {
			stopped = Unbounded
		} else {
			stopped = arith.Plus(stopped, s.Least*time.Duration(s.Count))
		}
	}
	tooMuch := r.format == nil && r.stated && stopped > r.Recorded // a log has its own unit
	switch {
	case r.Recorded <= 0 && r.elapsed <= 0 && r.unreadDate != nil:
		const format = "its dates do not show how long it ran: %w, or state that time with --recorded"
		return 0, fmt.Errorf(format, r.unreadDate)
	case r.Recorded <= 0 && r.elapsed <= 0 && timeSpanned(stops) >= time.Minute:
		return 0,
			fmt.Errorf(`does not say how long the recording lasted; its rows span %v, `+
				`so if that is the whole recording, add `+
				`the line "# recorded: %[1]v" or give --recorded %[1]v`, timeSpanned(stops).Round(time.Second))
	case r.Recorded <= 0 && r.elapsed <= 0:
		return 0,
			errors.New(`does not say how long the recording lasted; add a line such as "# recorded: 24h", or ` +
				`give --recorded`)
	case tooMuch && r.role == pauses:
		return 0, fmt.Errorf("the pauses add up to %v, too much for a recorded running time of %v: "+
			"they are probably in another unit, or the machine was overloaded", stopped.Round(time.Second), r.Recorded)
	case tooMuch && !r.requests && r.times.At == nil: // others may overlap
		return 0, fmt.Errorf("the outages add up to %v, too much for a recorded time of %v: "+
			"they are probably in another unit",
			stopped.Round(time.Second), r.Recorded)
	case r.stated && r.role == outages:
		return r.Recorded, nil
	case r.Recorded <= 0 && r.role == outages:
		return r.elapsed, nil
	case r.Recorded <= 0:
		return max(r.elapsed, stopped), nil
	}
	return arith.Plus(r.Recorded, stopped), nil
}

// doubt is that of [Stops].
func (r *reading) doubt(s *Stops) string {
	const many = 20 // so many stops do not all come in one half of the time by chance
	switch n := len(s.Stops); {
	case r.mixed:
		return r.Name + " mixes lines from concurrent processes, which are counted as one process; " +
			"give each its own file"
	case r.role == outages && r.requests:
		return "these are durations of requests, which understate outages, since clients time out"
	case r.slowRequest > time.Second && !slices.ContainsFunc(s.Stops, func(p Stop) bool { return p.Most >= r.slowRequest/10*9 }):
		return fmt.Sprintf("etcd also logs requests of up to %v, which no disk stall explains", r.slowRequest)
	case r.stated && r.format != nil && r.role == pauses && s.Timed && n >= many && s.Stops[n-1].At < s.Over/2:
		return fmt.Sprintf("the pauses of %s span only %v of the stated recording length",
			r.Name, s.Stops[n-1].At.Round(time.Second))
	}
	return ""
}

// cautions remarks on a recording that shows less than its role needs.
func (r *reading) cautions() {
	r.suggestPattern()
	switch {
	case r.role != outages && r.requests:
		r.remark("these look like durations of requests, and not like pauses of the holder; if they are the lock service's, give them to --outages")
	case r.role != outages:
	case r.requests:
		r.remark("durations of requests understate outages, since clients time out; and one outage slows many requests, each of which " +
			"counts as an outage here")
	case r.ofProcess:
		r.remark("its pauses count as outages, which is right if it is the log of the lock service's server, such as ZooKeeper's; a " +
			"follower's pause stops only its own clients")
	}
}
