package leaders

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/input/timestamp"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// about is what the header of a log says for [Tell].
type about struct {
	Programs []program `json:"programs"`
	// Day is the month and the day of the origin, where the files have no year. The origin is then a time of day.
	Day string `json:"day,omitempty"`
	// Zone is that of the times, if any line shows it. Converted is set if some lines were written in another.
	Zone      string `json:"zone,omitempty"`
	Converted bool   `json:"converted,omitempty"`

	// Lease and Deadline are copied from the [Reader].
	Lease    time.Duration `json:"lease_ns,omitempty"`
	Deadline time.Duration `json:"deadline_ns,omitempty"`

	// The rest is evidence for the checks that the events do not hold.
	Doubts     []doubt           `json:"doubts,omitempty"`
	SelfNamed  []string          `json:"self_named,omitempty"` // hosts whose lines give their name, sorted
	Corrected  []string          `json:"corrected,omitempty"`  // hosts for which the user has given an offset
	Groups     map[string]string `json:"groups,omitempty"`     // each host's cluster or folder, if they differ
	AreFolders bool              `json:"are_folders,omitempty"`
	Columns    []string          `json:"columns,omitempty"` // of an export in which none names the host
	Skipped    []string          `json:"skipped,omitempty"` // files without an election or evidence

	GCLogs     map[string][]string `json:"gc_logs,omitempty"`    // the garbage collection logs of each host
	Kubernetes bool                `json:"kubernetes,omitempty"` // kubectl can fetch the logs
}

// extra is the form of Header.Extra.
type extra struct {
	Elections *about `json:"elections"`
}

// Log returns one log of all that was added. Each line that matters is a note, whose field shows has the key of its
// pattern. Each term adds a begin and an end, and a grant if the end of its lease is known, for the rules of leases.
func (r *Reader) Log() (*trace.Log, error) {
	if r.streams == nil {
		return nil, ErrNone
	}
	work := *r // so that more files can be added, and Log called again
	work.streams = sliceutil.Map(r.streams, func(s *stream) *stream { return new(*s) })
	return work.log()
}

func (r *Reader) log() (*trace.Log, error) {
	r.dropHearsay()
	r.dropSecondary()
	matched := sliceutil.SumOf(r.streams, func(s *stream) int { return len(s.lines) })
	lines, known, err := r.timeline()
	if err != nil {
		return nil, err
	}
	exhibits, gcLogs := r.placeExhibits(lines)
	origin := lines[0].at.Truncate(time.Second)
	if len(exhibits) > 0 && exhibits[0].at.Before(origin) {
		origin = exhibits[0].at.Truncate(time.Second)
	}
	if last := lines[len(lines)-1]; last.at.Sub(origin) > 100*365*day {
		return nil, fmt.Errorf("the lines %s and %s are too far apart in time; must be less than 100 years",
			lines[0].place(), last.place())
	}
	l := &trace.Log{Header: trace.Header{Family: "lease"}, Events: make([]trace.Event, 0, len(lines))}
	a := r.about()
	a.GCLogs = gcLogs
	for _, x := range lines {
		if !x.isNoise() {
			a.addProgram(x.Patterns)
			l.Header.Doubt.Resolution = max(l.Header.Doubt.Resolution, x.stamp.Step)
		}
	}
	if err := a.checkSettings(); err != nil {
		return nil, err
	}
	for _, x := range exhibits {
		a.addProgram(x.patterns)
	}
	addEvents(l, lines, exhibits, origin)
	l.Header.Actors = sliceutil.Distinct(sliceutil.Map(r.streams, (*stream).name))
	slices.Sort(l.Header.Actors)
	l.Header.Origin = a.setOrigin(origin, lines, known)
	for i, d := range a.Doubts {
		if !d.StepAt.IsZero() {
			a.Doubts[i].Step = new(d.StepAt.Sub(origin))
		}
	}
	l.Header.Extra, _ = jsonio.Marshal(extra{a})
	if matched < r.lines {
		r.remark("%s of %s are about leases"+audit.OthersSkipped,
			frame.Grouped(int64(matched)), frame.Counted(r.lines, "line"))
	}
	l.Header.Remarks = r.remarks
	addTerms(l, a, termsOf(l, a))
	return l, nil
}

func (r *Reader) about() *about {
	hostsOf := func(meant func(*stream) bool) []string {
		return slices.Compact(slices.Sorted(slices.Values(sliceutil.Map(sliceutil.Where(r.streams, meant), (*stream).name))))
	}
	groups, areFolders := r.groups()
	return &about{Doubts: r.doubts, Groups: groups, AreFolders: areFolders, Columns: r.columns,
		Kubernetes: r.isFromKubernetes(),
		Lease:      r.Lease,
		Deadline:   r.Deadline,
		Skipped:    r.skipped,
		SelfNamed:  hostsOf(func(s *stream) bool { return s.own == s.host }),
		Corrected:  hostsOf(func(s *stream) bool { return s.corrected })}
}

// setOrigin returns the origin of the log, with as much of a date as is known. It is in the zone in which the lines
// were written, or in UTC if they differ.
func (a *about) setOrigin(origin time.Time, lines []line, known timestamp.Detail) trace.Time {
	offsets, allZoned, anyZoned := map[time.Duration]bool{}, true, false
	var offset time.Duration
	for _, x := range lines {
		if !x.isNoise() {
			offset = x.stamp.Offset
			offsets[offset] = true
			allZoned = allZoned && x.stamp.Zoned
			anyZoned = anyZoned || x.stamp.Zoned && !x.corrected
		}
	}
	a.Converted = len(offsets) > 1
	if a.Converted {
		offset = 0
	}
	origin = origin.In(time.FixedZone("", int(offset/time.Second)))
	if anyZoned || a.Converted {
		a.Zone = strings.TrimSuffix(origin.Format("UTC-07:00"), "+00:00")
	}
	layout := time.DateTime
	switch {
	case known == timestamp.MonthAndDay:
		a.Day = origin.Format(time.DateOnly)
		layout = time.TimeOnly
	case known == timestamp.ClockOnly:
		layout = time.TimeOnly
	case allZoned:
		layout += "Z07:00"
	}
	t, _ := trace.ParseTime(origin.Format(layout))
	return t
}

func (a *about) addProgram(p *Patterns) {
	if p != nil && !slices.ContainsFunc(a.Programs, func(known program) bool { return known.Name == p.Name }) {
		a.Programs = append(a.Programs, p.program)
	}
}

// addEvents adds lines and exhibits in order of time.
func addEvents(l *trace.Log, lines []line, exhibits []exhibit, origin time.Time) {
	for _, x := range lines {
		for ; len(exhibits) > 0 && exhibits[0].precedes(x); exhibits = exhibits[1:] {
			addExhibit(l, exhibits[0], origin)
		}
		addNote(l, x, origin)
	}
	for _, x := range exhibits {
		addExhibit(l, x, origin)
	}
}

// addNote adds a line.
func addNote(l *trace.Log, x line, origin time.Time) {
	fields := []trace.Field{trace.S("lock", x.lock), trace.S("shows", string(x.role)), trace.S("said", x.said),
		trace.S("leader", x.leader), trace.S("lease", x.lease), trace.S("rival", x.rival), trace.S("news", x.news)}
	if x.Patterns != nil {
		fields = append(fields, trace.S("program", x.Name))
	}
	if !x.ends.IsZero() {
		fields = append(fields, trace.D("until", x.ends.Sub(origin)))
	}
	if x.unnamed {
		fields = append(fields, trace.S("guessed", "lock"))
	}
	if x.sampled {
		fields = append(fields, trace.S("guessed", "end"))
	}
	fields = slices.DeleteFunc(fields, func(f trace.Field) bool { return f.Value == "" })
	e := l.Add(x.at.Sub(origin), x.host, trace.KindNote, slices.Clone(fields)...)
	e.File, e.Line = x.file, x.number
}

// addTerms adds the events by which the rules of leases know a term, each behind the line that shows it.
func addTerms(l *trace.Log, a *about, terms []*Term) {
	deposedBy := a.deposed(l, terms)
	added, leased := map[int][]trace.Event{}, map[string]bool{}
	for _, t := range terms {
		leased[t.Lock] = leased[t.Lock] || t.Expires != Never
	}
	for _, t := range terms {
		actor, shared := t.actor(), []trace.Field{trace.S("lock", t.Lock)}
		if t.second {
			shared = append(shared, trace.S("logged-by", t.Host))
		}
		add := func(behind, cited int, actor string, kind trace.Kind, fields ...trace.Field) {
			e := l.Events[cited]
			e.At, e.Clock = l.Events[behind].At, l.Events[behind].At
			e.Actor, e.Kind, e.Fields = actor, kind, slices.Concat(shared, fields)
			added[behind] = append(added[behind], e)
		}
		assumed := trace.S("assumed", "1")
		if t.Expires != Never {
			add(t.First, t.First, service, trace.KindGrant, trace.S("to", actor), trace.D("until", t.Expires), assumed)
			l.Header.Doubt.StandIns = []string{service}
		} else if leased[t.Lock] { // or it would seem never to have had a lease
			add(t.First, t.First, service, trace.KindGrant, trace.S("to", actor),
				trace.D("until", t.assumedTo+time.Millisecond), assumed)
		}
		if t.Acquired {
			add(t.First, t.First, actor, trace.KindBegin, assumed)
		} else {
			add(t.First, t.First, actor, trace.KindBegin, assumed, trace.S("earliest", "unknown"))
		}
		end := t.Last
		for end+1 < len(l.Events) && l.Events[end].At < t.assumedTo {
			end++
		}
		switch successor := deposedBy[t]; {
		case successor != nil: // it could do nothing from then on, whatever it believed
			add(max(t.First, successor.First-1), t.Last, actor, trace.KindEnd, assumed, trace.D("earliest", t.From))
		case t.Ending == Released:
			add(end, t.Last, actor, trace.KindEnd, assumed, trace.D("earliest", t.sureEnd()))
		case t.Ending == Lost:
			add(end, t.Last, actor, trace.KindEnd, assumed)
		case t.Latest == Never:
			add(end, t.Last, actor, trace.KindEnd, assumed, trace.S("latest", "unknown"))
		default:
			add(end, t.Last, actor, trace.KindEnd, assumed, trace.D("latest", t.Latest))
		}
	}
	all := make([]trace.Event, 0, len(l.Events)+3*len(terms))
	for _, e := range l.Events {
		all = append(append(all, e), added[e.Seq]...)
	}
	for i := range all {
		all[i].Seq = i
	}
	l.Events = all
}

// deposed returns the successor of each term that went on after that had begun, in programs where this is harmless.
func (a *about) deposed(l *trace.Log, terms []*Term) map[*Term]*Term {
	successors, newest := map[*Term]*Term{}, map[string]*Term{}
	for _, t := range terms {
		if before := newest[t.Lock]; before != nil && before.assumedTo > t.From &&
			a.programOfTerm(l, before).Harmless != "" {
			successors[before] = t
		}
		newest[t.Lock] = t
	}
	return successors
}

// actor returns the name under which the rules of leases know a term's holder.
func (t *Term) actor() string {
	if t.second {
		return t.Host + "/2"
	}
	return t.Host
}

// service stands for the lock service, which kept none of the logs.
const service = "svc"

// aboutOf returns nil for a log that no [Reader] has made.
func aboutOf(l *trace.Log) *about {
	var x extra
	_ = json.Unmarshal(l.Header.Extra, &x) // any other log has nothing there, or something else
	return x.Elections
}

// Is reports whether a log was made by a [Reader], so that [Tell] takes it.
func Is(l *trace.Log) bool { return aboutOf(l) != nil }

func (a *about) programOf(e trace.Event) program {
	i := slices.IndexFunc(a.Programs, func(p program) bool { return p.Name == e.First("program") })
	if i < 0 {
		return program{Name: cmp.Or(e.First("program"), "the program")}
	}
	return a.Programs[i]
}
