package applog

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/input/duration"
	"fence/internal/input/table"
	"fence/internal/input/textfile"
	"fence/internal/input/timestamp"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

var needed = []string{"time", "actor", "event"}

// mapping is an entry of Options.Map.
type mapping struct {
	field, column string
	unit          time.Duration
}

// column is a column of a table, or a key of lines.
type column struct {
	name   string
	fields []string // what it stands for
	mapped bool
	own    []string      // the field of its name, if the map gives that to another column
	unit   time.Duration // of its numbers; 0 if nobody says
	table  *table.Reader // nil for a key
	index  int
	values map[string]string // the first few, for all rows to share
	rows   int               // that have a value
}

// maxValues is how many different values a column remembers.
const maxValues = 1000

// intern returns a shared copy of the cell's text, so that an event does not keep its whole line alive.
func (c cell) intern() string {
	text, ok := c.values[c.text]
	if !ok {
		if text = strings.Clone(c.text); len(c.values) < maxValues {
			c.values[text] = text
		}
	}
	return text
}

// number returns the text of a cell without a table's decimal comma or marks between thousands. An ambiguous number stays as it is,
// and is refused by whoever needs it.
func (c cell) number() string {
	if c.table != nil {
		if text, err := c.table.Number(c.index, c.text); err == nil {
			return text
		}
	}
	return c.text
}

func (r *reader) setMap(entries []string) error {
	for _, entry := range entries {
		field, name, ok := strings.Cut(entry, "=")
		m := mapping{field: strings.TrimSpace(field), column: strings.TrimSpace(name)}
		if name, unit, _ := strings.Cut(m.column, ":"); duration.Unit(unit) != 0 {
			m.column, m.unit = name, duration.Unit(unit)
		}
		if !ok || m.field == "" {
			return fmt.Errorf("map = %q: must be FIELD=COLUMN, such as time=ts", textfile.Clip(entry))
		}
		if r.maps(m.field) {
			return fmt.Errorf("map = %q: this field already has a column; name each field once", textfile.Clip(entry))
		}
		r.mapped = append(r.mapped, m)
	}
	return nil
}

func (r *reader) maps(field string) bool {
	return slices.ContainsFunc(r.mapped, func(m mapping) bool { return m.field == field })
}

// columnOf returns the name of the column that holds a field.
func (r *reader) columnOf(field string) string {
	if i := slices.IndexFunc(r.mapped, func(m mapping) bool { return m.field == field }); i >= 0 {
		return r.mapped[i].column
	}
	return field
}

// inMap reports whether the map names a column.
func (r *reader) inMap(name string) bool {
	return slices.ContainsFunc(r.mapped, func(m mapping) bool { return strings.EqualFold(m.column, name) })
}

// fieldsOf returns the fields that a cell holds. Of several files, one may have our own name where the map has
// another's.
func (r *reader) fieldsOf(c cell, row []cell) []string {
	if c.own != nil && len(r.files) > 1 && !hasField(row, c.own[0]) {
		return c.own
	}
	return c.fields
}

func hasField(row []cell, field string) bool {
	return slices.ContainsFunc(row, func(c cell) bool { return slices.Contains(c.fields, field) })
}

// holdWords are the events that only an application's log has. [wordings] gives them their roles.
var holdWords = []trace.Kind{"lost", "work"}

func (r *reader) setWords(entries []string) error {
	for _, entry := range entries {
		word, kind := cutWord(entry)
		if word == "" || kind == "" || r.words[word] != "" {
			return fmt.Errorf("words = %q: must be WORD=EVENT, such as acquired=grant, and name each word once; "+
				`quote an entry that has a comma, as in '"lock gone, stopping=lost"'`, textfile.Clip(entry))
		}
		// The holds that are filled in depend on the words, so the audit could not tell later what a slip has changed.
		if near := audit.Nearest(kind); near != "" && !kind.Known() && !slices.Contains(holdWords, kind) {
			return fmt.Errorf("words = %q: there is no such event; did you mean %s?", textfile.Clip(entry), near)
		}
		r.words[word] = kind
	}
	return nil
}

func cutWord(entry string) (string, trace.Kind) {
	i := strings.LastIndexByte(entry, '=')
	return normalizeWord(entry[:max(i, 0)]), trace.Kind(strings.TrimSpace(entry[i+1:]))
}

// normalizeWord returns a word in lower case and without a full stop, so that "Lock acquired." equals "lock acquired".
func normalizeWord(word string) string { return strings.ToLower(strings.Trim(word, " .")) }

// withUnit matches our own names with a unit behind them: time_ms, ttl (s).
var withUnit = lazyregexp.New(`^(time|until|ttl|clock)[\W_]*(?:[mnuµ]?s|secs?|seconds|millis)\W*$`)

// column returns the column of a name.
func (r *reader) column(name string) *column {
	if c := r.byName[name]; c != nil {
		return c
	}
	c := &column{name: name, unit: table.Unit(name), values: map[string]string{}}
	for _, m := range r.mapped {
		if name != "" && strings.EqualFold(m.column, name) {
			c.fields, c.mapped, c.unit = append(c.fields, m.field), true, cmp.Or(m.unit, c.unit)
		}
	}
	own := withUnit.ReplaceAllString(strings.ToLower(name), "$1")
	if own == "replica" && r.mapped != nil {
		own = "instance" // applications number their pods so, and replica=1 would excuse a write as a copy
	}
	if !c.mapped && own != "" && !r.maps(own) {
		c.fields = []string{own}
	} else if !c.mapped && r.columnOf(own) != "" {
		c.own = []string{own}
	}
	r.byName[name], r.columns = c, append(r.columns, c)
	return c
}

func (r *reader) has(field string) bool {
	return slices.ContainsFunc(r.columns, func(c *column) bool { return slices.Contains(c.fields, field) })
}

// lacks reports whether neither a column nor an envelope or file gives a field.
func (r *reader) lacks(field string) bool {
	return !r.has(field) && !(field == "actor" && r.anyHost) && !(field == "time" && r.anyTime)
}

// usualNames are parts of the names that other logs have for our fields, the likeliest first. They are only ever
// suggested.
var usualNames = [][]string{
	{"time", "time", "stamp", "ts", "date", "when", "_at"},
	{"actor", "worker", "client", "actor", "holder", "owner", "node", "pod", "host", "instance", "process", "thread", "service", "who"},
	{"event", "action", "event", "kind", "op", "what", "type", "msg", "message"},
	{"token", "fenc", "token", "revision"},
	{"lock", "lock_", "resource", "key"},
	{"until", "expir", "until", "deadline"},
	{"ttl", "ttl", "lease"},
	{"thread", "thread", "goroutine"},
}

// suggestMap returns map entries for the fields that have no column.
func (r *reader) suggestMap() (entries []string) {
	for _, u := range usualNames {
		field, name := u[0], ""
		for _, part := range u[1:] {
			for _, c := range r.columns {
				if field == "actor" && r.identifiesHolds(c) {
					continue
				}
				if name == "" && !c.mapped && strings.Contains(strings.ToLower(c.name), part) {
					name = textfile.Clip(c.name)
				}
			}
		}
		if field == "token" && name == "" {
			name = r.epochColumn()
		}
		if !r.has(field) && (name != "" || slices.Contains(needed, field) && r.lacks(field)) {
			entries = append(entries, field+"="+cmp.Or(name, "COLUMN"))
		}
	}
	return entries
}

// epochColumn returns the name of an unmapped column that numbers the terms of a lock's holders, or "". Unlike
// usualNames, these must match in full: epoch_ms and terminal are not tokens.
func (r *reader) epochColumn() string {
	names := []string{"epoch", "term", "generation"}
	for _, c := range r.columns {
		if !c.mapped && slices.Contains(names, strings.ToLower(c.name)) && !c.hasUnixTime() {
			return c.name
		}
	}
	return ""
}

func (c *column) hasUnixTime() bool {
	for value := range c.values {
		if _, unit := timestamp.Unix(value); unit != 0 {
			return true
		}
	}
	return false
}

// checkColumns returns an error if the file lacks a needed column. The error lists the columns that it has.
func (r *reader) checkColumns() error {
	for _, m := range r.mapped {
		if m.column != "" && !r.has(m.field) && (m.column != "time" || r.lacks(m.field)) {
			return fmt.Errorf("map: there is no column %q for %s; must be FIELD=COLUMN, where COLUMN is one of %s",
				textfile.Clip(m.column), m.field, quoteColumns(r.columns))
		}
	}
	missing := sliceutil.Where(needed, func(field string) bool { return r.lacks(field) })
	if len(missing) == 0 {
		return nil
	}
	err := fmt.Errorf("the columns are %s; name the column for %s, as in --map %s and map the log's words to "+
		"events, as in --words %s", quoteColumns(r.columns), strings.Join(missing, ", "),
		display.ShellList(r.suggestMap()...), r.suggestWords())
	if r.lockCandidates(r.suggestMap()) != nil {
		err = fmt.Errorf("%w; if the log has several locks, map lock=COLUMN too", err)
	}
	if slices.Contains(r.suggestMap(), "actor=COLUMN") && len(r.files) == 1 {
		err = fmt.Errorf("%w; if each worker has its own file, give all the files, and their names are the actors", err)
	}
	if r.mapped == nil && (len(r.columns) < len(needed) || r.has("at_ns")) { // the latter is our NDJSON without its header
		return fmt.Errorf("%w: %w", trace.ErrNotLog, err)
	}
	return r.withGuess(err)
}

// withGuess adds the suggested options to an error, if the user gave none and they have no placeholder.
func (r *reader) withGuess(err error) error {
	entries := r.suggestMap()
	words, others := r.guessWords()
	isOpen := func(entry string) bool { return strings.HasSuffix(entry, "=COLUMN") }
	if r.mapped != nil || len(r.words) > 0 || words == nil || slices.ContainsFunc(entries, isOpen) {
		return err
	}
	return &table.UnmappedError{
		Err:          err,
		Columns:      sliceutil.Map(r.columns, func(c *column) string { return c.name }),
		Actions:      r.eventValues(),
		Map:          display.ShellList(entries...),
		Words:        display.ShellList(words...),
		OtherActions: others,
		LockColumns:  r.lockCandidates(entries),
	}
}

// lockCandidates returns the columns that a suggested map leaves unused, or nil if some column names the lock.
func (r *reader) lockCandidates(suggested []string) (unused []string) {
	holds := func(c *column, field string) bool {
		return slices.Contains(c.fields, field) || slices.Contains(suggested, field+"="+textfile.Clip(c.name))
	}
	for _, c := range r.columns {
		if holds(c, "lock") {
			return nil
		}
		if c.name != "" && !slices.ContainsFunc(usualNames, func(u []string) bool { return holds(c, u[0]) }) {
			unused = append(unused, c.name)
		}
	}
	return unused
}

func quoteColumns(columns []*column) string {
	return quoteNames(sliceutil.Map(columns, func(c *column) string { return c.name }))
}

// quoteNames returns the first few of a user's names as a quoted list.
func quoteNames(all []string) string {
	names := sliceutil.Map(all, func(name string) string { return strconv.Quote(textfile.Clip(name)) })
	return cmp.Or(textutil.Few(names, 20, ""), "none")
}

// remarkOnNames adds remarks on the columns and words that the options may have missed.
func (r *reader) remarkOnNames(o Options) {
	kept := sliceutil.Where(r.columns, func(c *column) bool { return !c.mapped && c.fields != nil && !slices.Contains(needed, c.fields[0]) })
	if len(kept) > 0 && o.Map != nil {
		r.remark("columns that --map does not mention keep their own names: %s", quoteColumns(kept))
	}
	if more := r.suggestMap(); more != nil && r.log.IsLease() {
		r.remark("consider adding %s to --map", strings.Join(more, ","))
	}
	for _, entry := range o.Words {
		if word, _ := cutWord(entry); !r.seen[word] {
			r.remark("no row has the word %q", textfile.Clip(word))
		}
	}
	if !slices.ContainsFunc(r.log.Events, func(e trace.Event) bool { return e.Kind.Known() }) {
		r.remark("no word of this log is a known event; say what they mean, as in --words %s", r.suggestWords())
	}
}
