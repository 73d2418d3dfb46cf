package recordings

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/durationtable"
	"fence/internal/arith"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
)

// A logReader reads the files of one log, and gives each process that its envelopes name a reading of its own.
type logReader struct {
	whole     *reading
	others    []*format // whose lines it may have too
	processes []*process
	bySource  map[source]*process
	hosts     map[source]*hostClock
	joined    []int // lines that were wrapped
	notes     []string
	sighting  sighting // the longest hint
}

// A source is the writer of a line, as far as its envelopes say.
type source struct{ host, container, program, pid string }

// A process has the lines of one source.
type process struct {
	source
	track
	shown  bool             // a line has shown the format of the log
	others []track          // by the formats of logReader.others, each from its first pause on
	pids   map[string]*span // the dates of each process id in a service's log
}

// A track is a reading with its converter.
type track struct {
	*reading
	converter
}

// read reads a log that is one file.
func (f *format) read(r *reading, from io.Reader, recorded time.Duration) error {
	log, err := f.begin(r)
	if err != nil {
		return err
	}
	if err := log.feed(from, r.Name); err != nil {
		return err
	}
	return log.end(recorded)
}

// begin starts to read a log.
func (f *format) begin(r *reading) (*logReader, error) {
	if f.columns != nil && !slices.Contains(f.columns, r.Column) && r.Column != f.key {
		return nil, fmt.Errorf("recording: %s: no column %q in %s; leave the column out%s", r.Name,
			textfile.Clip(r.Column), f.name, strings.Join(f.columns, " or name "))
	}
	r.format, r.path = f, r.Name
	log := &logReader{whole: r, bySource: map[source]*process{}, hosts: map[source]*hostClock{}}
	if f.key != "" && r.Column == "" {
		log.others = sliceutil.Where(lineFormats(), func(other *format) bool {
			return other != f && (other.key != "etcd" || r.role == outages)
		})
	}
	return log, nil
}

func (l *logReader) note(format string, args ...any) {
	l.notes = append(l.notes, fmt.Sprintf(format, args...))
}

func (l *logReader) newTrack(f *format, host *hostClock) track {
	w := l.whole
	r := &reading{Recording: dist.Recording{Name: w.Name, Column: w.Column}, role: w.role, format: f, host: host,
		path: w.path, matched: w.matched, ofService: w.ofService}
	return track{r, f.start(r)}
}

func (l *logReader) process(s source) *process {
	if p := l.bySource[s]; p != nil {
		return p
	}
	machine := source{host: s.host, container: s.container}
	if l.hosts[machine] == nil {
		l.hosts[machine] = new(hostClock)
	}
	p := &process{source: s, track: l.newTrack(l.whole.format, l.hosts[machine]), others: make([]track, len(l.others))}
	p.service = source{host: s.host, container: s.container, program: s.program}
	l.bySource[s] = p
	l.processes = append(l.processes, p)
	return p
}

// feed reads the lines of one file.
func (l *logReader) feed(from io.Reader, name string) error {
	before := l.whole.at
	l.whole.files = append(l.whole.files, file{name, before})
	var p *process
	for line, err := range lines(from) {
		if err != nil {
			return fmt.Errorf("recording: %s: %w", name, err)
		}
		at := before + line.Number
		l.whole.at = max(l.whole.at, at) // a line in pieces may come behind later ones
		if line.joined {
			l.joined = append(l.joined, at)
		}
		s := source{host: line.Host, container: line.Container, program: line.Program}
		if !l.whole.format.isService { // a service's log counts through its restarts
			s.pid = line.Process
		}
		lostSource := line.broken && s == source{} // it most likely belongs to the process of the line before
		if p == nil || p.source != s && !lostSource {
			p = l.process(s)
		}
		if err := l.take(p, line, at); err != nil {
			return fmt.Errorf("recording: %s:%d: %w", name, line.Number, err)
		}
	}
	return nil
}

// take gives a line to the converters of its process.
func (l *logReader) take(p *process, line *line, at int) error {
	if line.broken {
		p.damaged(at, Unbounded)
	}
	if comment, is := strings.CutPrefix(line.Text, "#"); is {
		if err := l.comment(strings.TrimRight(comment, ",; \t")); err != nil {
			return err
		}
	}
	if strings.HasPrefix(line.Text, "# ") { // the JVM and jHiccup write lines that begin with # and no blank
		return nil
	}
	p.shown = p.shown || matchesAny(p.format.signs, line.Text)
	p.take(line, at)
	if p.format.isService && line.Process != "" {
		p.notePID(line.Process)
	}
	if l.others == nil || p.hasPause(line.Text) {
		return p.err
	}
	if s := sightingIn(line.Text, at); s.least > l.sighting.least {
		l.sighting = s
	}
	for i, f := range l.others {
		if p.others[i].reading == nil && matchesAny(f.pauses, line.Text) {
			p.others[i] = l.newTrack(f, new(hostClock))
		}
		if p.others[i].reading != nil {
			p.others[i].take(line, at)
		}
	}
	return p.err
}

// notePID extends the life of a service's process id to the date of the last line.
func (p *process) notePID(pid string) {
	if p.pids == nil {
		p.pids = map[string]*span{}
	}
	if p.pids[pid] == nil {
		p.pids[strings.Clone(pid)] = new(span)
	}
	if at := p.reading.host.dating.lastDate; at != 0 {
		p.pids[pid].add(at)
	}
}

// hasPause reports whether the last line was a whole pause of the JVM and nothing else. Nearly every line of a large
// log is, and searching it for other formats would take as long as reading it.
func (t track) hasPause(text string) bool {
	j, is := t.converter.(*jvm)
	if !is || len(j.entries) == 0 || !strings.HasSuffix(text, "s") {
		return false
	}
	last := &j.entries[len(j.entries)-1]
	return last.line == t.at && (last.what == safepointEvent || last.what == collectionEvent)
}

func (t track) take(line *line, at int) {
	t.at, t.around = at, line.Time
	t.line(line.Text)
}

// comment reads the time recorded. A log that is given twice states it twice.
func (l *logReader) comment(text string) error {
	var stated dist.Recording
	if stated.ReadComment(text) == nil && stated.Recorded > 0 && stated.Recorded == l.whole.Recorded {
		l.note("the same recording length is stated more than once, and is counted only once")
		return nil
	}
	return l.whole.ReadComment(text)
}

// end completes the reading of a log. Recorded overrules the log unless it is 0.
func (l *logReader) end(recorded time.Duration) error {
	w := l.whole
	shown := sliceutil.Where(l.processes, func(p *process) bool { return p.shown })
	if shown == nil {
		shown = []*process{l.process(source{})}
		shown[0].shown = true
	}
	stated := shareOf(cmp.Or(recorded, w.Recorded), shown)
	var read []*reading
	var omitted []dist.Omission
	var failure error
	for _, p := range l.processes {
		if len(shown) > 1 && p.shown {
			p.reading.label = p.label(shown)
			p.Name += " (" + p.reading.label + ")"
		}
		var lives []span
		for _, life := range p.pids { // mostAtOnce does not depend on their order
			lives = append(lives, *life)
		}
		p.mixed = mostAtOnce(lives) > 1
		err := p.complete(w.files, stated)
		if err == nil && p.shown {
			read = append(read, p.reading)
			continue
		}
		omitted = append(omitted, p.omitted...)
		if p.shown {
			failure = cmp.Or(failure, err)
			l.note("%s is left out: %v", p.Name, err)
		}
	}
	if read == nil {
		return fmt.Errorf("recording: %s: %s %w", w.Name, w.format.name, failure)
	}
	first := read[0]
	first.omitted = slices.Concat(first.omitted, omitted, l.otherFormats(read))
	if l.joined != nil {
		l.note("wrapped lines are joined: %s", w.lineNumbers(l.joined))
	}
	first.remarks = slices.Concat(sliceutil.Distinct(l.notes), first.remarks)
	if len(read) == 1 {
		*w = *first
		w.Name = w.path
	} else {
		w.processes = read
	}
	return nil
}

// complete finishes the reading of a track.
func (t track) complete(files []file, stated time.Duration) error {
	t.files, t.Recorded, t.stated = files, stated, stated > 0
	err := t.finish()
	t.reportDamage()
	t.reportUnreadDates()
	return err
}

// label names a process by the parts of its source in which the processes differ.
func (p *process) label(all []*process) string {
	first, last := all[0].source, all[len(all)-1].source
	parts := []string{p.source.host}
	if p.container != first.container || p.container != last.container {
		parts = append(parts, p.container)
	}
	if p.program != first.program || p.program != last.program {
		parts = append(parts, p.program)
	}
	parts = append(parts, p.pid)
	label := strings.Join(sliceutil.Where(parts, func(part string) bool { return part != "" }), "/")
	return textfile.Clip(cmp.Or(label, "unnamed"))
}

// shareOf returns the part of a stated time for which each process ran. That is all of it if they ran side by side, and
// less if their dates show that one replaced another.
func shareOf(stated time.Duration, all []*process) time.Duration {
	lives := sliceutil.Map(all, func(p *process) span {
		if p.lifetime.known {
			return p.lifetime
		}
		return p.reading.host.settled().clocks
	})
	together := mostAtOnce(lives) + sliceutil.Count(lives, func(s span) bool { return s.length() == 0 })
	return shareAmong(stated, len(all), together)
}

// mostAtOnce returns the largest number of spans that overlap. Spans without a length do not count.
func mostAtOnce(all []span) (most int) {
	var begins, ends []time.Duration
	for _, s := range all {
		if s.length() > 0 {
			begins, ends = append(begins, s.from), append(ends, s.to)
		}
	}
	slices.Sort(begins)
	slices.Sort(ends)
	for i, begin := range begins {
		ended, _ := slices.BinarySearch(ends, begin)
		most = max(most, i+1-ended)
	}
	return most
}

// otherFormats returns the stops that hints and lines of another format show, and that the counted ones do not explain.
func (l *logReader) otherFormats(read []*reading) []dist.Omission {
	w := reading{Recording: dist.Recording{Name: l.whole.Name}}
	counted := sync.OnceValue(func() (all []stretch) {
		for _, r := range read {
			all = append(all, r.stretches()...)
		}
		return all
	})
	own := l.whole.format
	if s := l.sighting; s.least > 0 && s.least > longestOf(counted()) {
		w.omit(s.length, "add that stop to a table, or give "+
			durationtable.FileText(w.Name, own.key)+" to leave it out",
			"has a warning at %s about a stop that no counted line explains", l.whole.lineNumbers([]int{s.line}))
	}
	for i, f := range l.others {
		var seen []stretch
		var damaged time.Duration
		showsTime := l.whole.Recorded > 0 || read[0].stated
		for _, p := range l.processes {
			if t := p.others[i]; t.reading != nil {
				_ = t.complete(l.whole.files, 0) // it may have no whole pause, and then has none to explain
				seen = append(seen, t.stretches()...)
				damaged = max(damaged, t.worst.longest)
				showsTime = showsTime || t.Recorded > 0 || t.elapsed > 0
			}
		}
		if seen == nil && damaged == 0 {
			continue
		}
		longest := max(damaged, unexplained(lengthsOf(seen), lengthsOf(counted())), atOtherTimes(seen, counted()))
		if longest > 0 {
			l.note("it also has lines that look like %s, which are left out", f.name)
			instead := "give " + durationtable.FileText(w.Name, f.key) + " to count those instead, or"
			if seen == nil {
				instead = "restore the damaged line of that stop, or give"
			} else if !showsTime {
				instead = "give " + durationtable.FileText(w.Name, f.key) + " and --recorded to count those instead, or"
			}
			remedy := instead + " " + durationtable.FileText(w.Name, own.key) + " to confirm the choice"
			w.omit(longest, remedy, "is read as %s, but other lines, from %s, show a stop that is not counted",
				own.name, f.name)
		}
	}
	return w.omitted
}

// pooledStops completes the reading of a log of several processes.
func (r *reading) pooledStops() (Stops, error) {
	all := Stops{Name: r.Name, Timed: true}
	var omitted []dist.Omission
	var failure error
	type life struct {
		index int // in all.Processes
		ended time.Duration
	}
	latest := map[source]life{} // of each service
	longestOfAll := sync.OnceValue(func() time.Duration {
		return slices.Max(sliceutil.Map(r.processes, func(p *reading) time.Duration { return longestOf(p.stretches()) }))
	})
	slices.SortStableFunc(r.processes, func(a, b *reading) int { return cmp.Compare(a.lifetime.from, b.lifetime.from) })
	for _, p := range r.processes {
		s, err := p.stops()
		if err == nil {
			before, known := latest[p.service]
			if known && p.lifetime.known && before.ended <= p.lifetime.from { // a restart, and no further replica
				all.Processes[before.index].pool(s)
			} else {
				before.index = len(all.Processes)
				all.Processes = append(all.Processes, s)
			}
			latest[p.service] = life{before.index, p.lifetime.to}
			continue
		}
		failure = cmp.Or(failure, err)
		longest := longestOf(p.stretches())
		for _, stop := range p.further {
			longest = max(longest, stop.Most)
		}
		// Its name may come from a damaged prefix. Its lines then belong between those of another process.
		longest = arith.Plus(longest, arith.Plus(longestOfAll(), longestOfAll()))
		p.omit(longest, "give --recorded", "is not counted, since it does not show for how long it ran")
		omitted = append(omitted, p.omitted...)
	}
	if all.Processes == nil {
		return Stops{}, failure
	}
	first := &all.Processes[0]
	first.Omitted = append(first.Omitted, omitted...)
	if len(all.Processes) == 1 {
		first.Name = r.Name
		return *first, nil
	}
	first.Remarks = slices.Insert(first.Remarks, 0,
		fmt.Sprintf("%s has the lines of %d processes, and each counts as a recording of its own", r.Name,
			len(all.Processes)))
	for _, s := range all.Processes {
		all.pool(s)
	}
	return all, nil
}

// pool adds the stops of a process as if it had run after the others.
func (all *Stops) pool(s Stops) {
	begin := all.Over
	if n := len(all.Stops); n > 0 {
		begin = max(begin, arith.Plus(all.Stops[n-1].At, all.Stops[n-1].Least+startUp))
	}
	for _, stop := range s.Stops {
		stop.At = arith.Plus(stop.At, begin)
		all.Stops = append(all.Stops, stop)
	}
	all.Over = arith.Plus(all.Over, s.Over)
	all.Timed = all.Timed && s.Timed
	all.Doubt = cmp.Or(all.Doubt, s.Doubt)
	all.Remarks = append(all.Remarks, s.Remarks...)
	all.Omitted = append(all.Omitted, s.Omitted...)
}
