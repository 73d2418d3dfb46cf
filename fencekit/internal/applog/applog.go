// Package applog reads an application's own log, in CSV, logfmt or JSON lines, into a [trace.Log].
//
// Start with [Options.Read], or [Options.ReadAll] for several files. The [Options] translate the application's column
// and event names. The reader sorts the rows by time and adds the lease events that workers usually do not log. It
// lists every assumption in the Remarks of the log's header, and each event records its line in the file.
//
// Such a log is incomplete, and its times come from several clocks. Each hold therefore gets two intervals: one in
// which the worker certainly acted as holder, and one in which it may have. The header has a [trace.Doubt], whose Skew
// the caller should set.
//
// An event name must be the whole value of its column, or the message after a logger's "[thread] name - ". Events that
// the reader adds share their Fields, so clone the slice before changing it.
//
// # Unusual rows
//
// docs/reference/file-formats.md has the common rules. In addition:
//
//   - A column named date is combined with a time of day. A column named replica is renamed to instance, unless
//     Options.Map names it.
//   - An event name matches with or without a final full stop. A ttl of 0 or less counts as no ttl.
//   - Times of day in adjacent rows must be less than 12 hours apart. Times without a year are shown in the year 2000
//     and cannot be mixed with other times. A host's offset is added to every timestamp from that host.
//   - A lease row that repeats another exactly, including the time, counts once.
//   - A row with an unusable value is skipped and counted, unless it has a known event, a token or a lock.
//   - A row without an actor uses the host named by its log collector's envelope, or else the host of its file.
//   - A row has at most 1,000 values.
//
// # Missing fields and events
//
//   - If a row has no to, by or of field, its actor is the worker, and the event moves to the lane "lock service" or
//     "store". If that actor never gets a lock, the row refers to the holder of the token. A grant may use by instead
//     of to.
//   - A row without a lock refers to the worker's most recent lock. A renewal without until or ttl lasts as long as the
//     previous lease.
//
// docs/contributing/audit-methods.md explains how holds are derived from a worker's rows. These are the rarer cases:
//
//   - Any event name in a row with the hold's token counts as work, unless it describes failing, waiting or stopping,
//     or is longer than 40 bytes. If the log names locks, a row of work must name the lock or the token.
//   - A release logged by the service ends the interval in which a worker may have acted.
//   - After a hold has ended, work followed by a second end may be a new hold. So may a renewal more than a second
//     later.
//   - An untranslated word such as acquired, alone or among the first three words of a sentence, may start a hold, but
//     only for a worker that has had none.
//   - In a log without grants and tokens, a row from another worker ends the certain interval. The exceptions are rows
//     between regular renewals, and rows before a worker's only release while the other worker continues.
//   - Threads become separate workers, named ACTOR/THREAD, only if one takes a lock that another holds. They share a
//     clock.
//   - Rows with equal timestamps keep their order if the log is sorted, interleaves its actors and has times relative
//     to a start.
//
// The reader adds these fields, which are visible in a stored log:
//
//	assumed=1         on any event: no row of the file shows it
//	earliest, latest  on an assumed event: the bounds of its time in ms, or unknown. An end has
//	                  earliest only if the lock was released
//	perhaps=1         on an assumed begin: the hold may not have existed. On a write: the writer may be the store
//	shows             on a row with the application's own event name: it was taken as work or loss
//	repeats=1         on a row: it may be a duplicate of an earlier row
//	logged-by         on a row: the host whose clock gave the timestamp
//
// # Testing
//
// The tests take runs of package locks, whose true outcome is known, write them as workers would log them, and damage
// them at random: they drop lines, tokens and ttls, cut the head or tail, round and shift times, repeat chunks and join
// files. No verdict may contradict the truth, and the audit must find 95 % of the overlaps that the remaining lines
// show. To test 10,000 logs:
//
//	FENCE_TESTS=long go test -v -run OnSpoiled ./fencekit/locks
//
// # Design
//
// The reader records what is known, and the audit decides what that proves. Each lease finding names the order of
// events that it depends on, and counts only if the intervals and the trace.Doubt prove that order. Shifting the rows
// into their most harmless order would take less code, but the report would then cite times that are not in the file.
package applog

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode"

	"fence/fencekit/trace"
	"fence/internal/input/table"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
)

// Options translate the column and event names of a file. Upper and lower case in the file do not matter.
type Options struct {
	// Map has entries FIELD=COLUMN. A log needs time, actor and event; ttl stands for until, and any other name is a field of events.
	// A column of numbers may be given a unit, ttl=lease:s. Other columns keep their names, unless FIELD= leaves them out.
	Map []string
	// Words has entries WORD=EVENT, such as "lock acquired=grant". Other words are kept.
	Words []string
	// Offsets correct clocks and zones: each is added to every time that its host has stamped. The host of a row is
	// the one that its envelope names, that of its [File], or its actor, whichever is the first to have an offset.
	Offsets map[string]time.Duration
}

// Read reads a log. Errors name the line. For a file that has nothing like the columns of a log, the error is [trace.ErrNotLog].
func (o Options) Read(in io.Reader) (*trace.Log, error) { return o.ReadAll(File{Reader: in}) }

// ReadAll reads files as one log, whatever their order, forms and columns. If there are several, events, errors and
// remarks name their file.
func (o Options) ReadAll(files ...File) (*trace.Log, error) {
	r := &reader{words: map[string]trace.Kind{}, seen: map[string]bool{}, byName: map[string]*column{},
		wordRoles: map[string]role{}, stamps: resolutions{byActor: map[string]*stamps{}},
		hosts: hosts{offsets: o.Offsets, stamped: map[string]bool{}}}
	if err := cmp.Or(r.setMap(o.Map), r.setWords(o.Words)); err != nil {
		return nil, err
	}
	err := r.readFiles(files)
	if err != nil && r.columns == nil && o.Map == nil {
		return nil, fmt.Errorf("%w: %w", trace.ErrNotLog, err)
	}
	if err := cmp.Or(err, r.checkColumns(), r.incomplete); err != nil {
		return nil, err
	}
	if len(r.log.Events) == 0 {
		return nil, fmt.Errorf("no row has a time, an actor and an event; the columns are %s", quoteColumns(r.columns))
	}
	if err := cmp.Or(r.checkActors(), r.checkOffsets()); err != nil {
		return nil, err
	}
	r.ofLeases, r.timeline = slices.ContainsFunc(r.log.Events, isOfLease), isTimeline(r.log.Events)
	r.sort()
	if r.ofLeases {
		if !r.timeline {
			r.log.Header.Doubt = r.stamps.doubt()
		}
		r.completeLeases()
	}
	r.log.Header.Doubt.Unread = r.unread.String()
	r.remarkOnNames(o)
	for _, a := range r.assumed {
		more := ""
		if a.count > 1 {
			more = fmt.Sprintf(" and %d more", a.count-1)
		}
		r.remark("%s%s: %s", r.place(a.line), more, a.text)
	}
	r.nameFiles()
	return new(r.log), nil // a pointer into the reader would keep all of it in memory
}

// reader collects the events of all files. Until its end, it counts lines through all of them.
type reader struct {
	log     trace.Log
	mapped  []mapping
	words   map[string]trace.Kind // by lower case, as seen is
	seen    map[string]bool
	columns []*column // in order of appearance
	byName  map[string]*column
	rows    int // that have any value
	decoder lineDecoder
	files   []*source // in order of their names
	file    *source   // the one that is being read
	axis
	hosts
	stamps resolutions

	wordRoles          map[string]role
	ofLeases, timeline bool // see [isOfLease] and [isTimeline]

	assumed    []assumption
	unread     unread
	incomplete error         // of the first row that lacks a part; a column that all rows lack is the better message
	fields     []trace.Field // room for those of one row
}

// assumption is a remark that many lines may need.
type assumption struct {
	text        string
	line, count int
}

func (r *reader) assume(line int, text string) {
	if i := slices.IndexFunc(r.assumed, func(a assumption) bool { return a.text == text }); i >= 0 {
		r.assumed[i].count++
	} else {
		r.assumed = append(r.assumed, assumption{text, line, 1})
	}
}

func (r *reader) remark(format string, args ...any) {
	r.log.Header.Remarks = append(r.log.Header.Remarks, fmt.Sprintf(format, args...))
}

// cell is a value of a row.
type cell struct {
	*column
	text string
}

const noEvent = "skipped, since the row lacks a time, an actor or an event"

// record holds the values of a row and the data of its envelope.
type record struct {
	line       int // in its file
	cells      []cell
	host, time string // of its envelope
	flaw       error  // that matters only if the row is of interest
}

// A draft is the event of a row before it has its time.
type draft struct {
	trace.Event
	times timeCells
	record
}

// addRow adds the event of a row.
func (r *reader) addRow(row record) error {
	if len(row.cells) > maxCells {
		return fmt.Errorf("line %d: the row has %d values; must have at most %d", row.line, len(row.cells), maxCells)
	}
	d := draft{Event: trace.Event{Line: r.globalLine(row.line), Fields: r.fields[:0]}, record: row}
	if len(row.cells) > 0 {
		r.rows++
		r.noteHost(cmp.Or(row.host, r.file.Host))
	}
	for _, c := range row.cells {
		if c.text = strings.TrimSpace(textfile.Uncoloured(c.text)); table.IsGap(c.text) {
			continue
		}
		c.rows++
		for _, field := range r.fieldsOf(c, row.cells) {
			if err := r.set(&d.Event, &d.times, field, c); err != nil && d.flaw == nil {
				d.flaw = err
			}
		}
	}
	r.fields, d.cells = d.Fields, nil
	if d.Kind == "" && d.flaw == nil {
		r.assume(d.Line, noEvent)
		return nil
	}
	d.Fields = append(make([]trace.Field, 0, len(d.Fields)+spareFields(d.Event)), d.Fields...)
	return r.complete(&d)
}

// add sets the time of an event and adds it to the log. A flaw refuses the file only if the row may tell of a lease or
// a known event.
func (r *reader) add(d *draft) error {
	if d.flaw == nil && (d.Actor == "" || d.times.time.text == "") {
		if d.Kind.Known() && r.incomplete == nil {
			r.incomplete = fmt.Errorf("%s: this %s row lacks a time or an actor; must have both", r.place(d.Line),
				d.Kind)
		}
		r.assume(d.Line, noEvent)
		return nil
	}
	if d.flaw == nil {
		d.flaw = r.setTimes(&d.Event, d.times)
	}
	if d.flaw == nil {
		r.correct(&d.Event, d.host)
		r.log.Events = sliceutil.Push(r.log.Events, d.Event)
		return nil
	}
	err := fmt.Errorf("line %d: %w", d.line, d.flaw)
	if r.isRelevant(&d.Event) || d.First("token", "lock") != "" {
		return err
	}
	r.file.flaw = cmp.Or(r.file.flaw, err)
	r.assume(d.Line, "skipped, since the row has no known event and one of its values cannot be used")
	return nil
}

// isRelevant reports whether a row has a known event, or a word that may mean the start or loss of a lease.
func (r *reader) isRelevant(e *trace.Event) bool {
	if e.Kind.Known() {
		return true
	}
	is := r.roleOf(e)
	return is == loses || is == unclear && lockWord.MatchString(string(e.Kind))
}

// set stores a cell in the event or in its times, according to its field.
func (r *reader) set(e *trace.Event, times *timeCells, field string, c cell) error {
	var before string
	if of := times.of(field); of != nil {
		before, *of = of.text, c
	} else if field == "actor" {
		before, e.Actor = e.Actor, c.intern()
	} else if field == "event" {
		c.text = string(r.kindOf(c.intern()))
		if before = string(e.Kind); !e.Kind.Known() {
			e.Kind = trace.Kind(c.text)
		}
	} else if before = e.First(field); before == "" {
		if field == "token" {
			c.text = strings.TrimSuffix(c.number(), ".0") // as pandas writes whole numbers in a column with gaps
			if strings.ContainsFunc(c.text, unicode.IsLetter) {
				r.assume(e.Line, "a fencing token is a whole number; if this is a random id, --map token= leaves it out")
			}
		}
		e.Fields = append(e.Fields, trace.S(field, c.intern()))
	}
	switch {
	case before == "" || before == c.text:
	case c.mapped || slices.Contains(needed, field):
		return fmt.Errorf("%s is given as both %q and %q; must have only one value", field, textfile.Clip(before),
			textfile.Clip(c.text))
	default:
		r.assume(e.Line, "a name occurs twice in the row: only one of its values is kept")
	}
	return nil
}

func (r *reader) kindOf(word string) trace.Kind {
	lower := normalizeWord(word)
	if kind, ok := r.words[lower]; ok {
		r.seen[lower] = true
		return kind
	}
	if message := normalizeWord(withoutLogger(lower)); r.words[message] != "" {
		r.seen[message] = true
		return r.words[message]
	}
	if trace.Kind(lower).Known() {
		return trace.Kind(lower)
	}
	return trace.Kind(word)
}
