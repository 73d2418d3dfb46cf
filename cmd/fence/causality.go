package main

import (
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

// causality holds the flags of questions about what happened before what.
type causality struct {
	a            *app
	o            *output
	cmd          *cobra.Command
	of, why      string
	from, to     string
	pairs, edges bool
	stamps, wide string
	participants string
	traces       *spans.Options
	byOrder      bool
	width        int
	*happened
	name  string
	found []logical.StampFinding
}

func causalityCommand(a *app) *cobra.Command {
	c := &causality{a: a}
	c.cmd = &cobra.Command{
		Use:   "causality FILE",
		Short: "Show what happened before what in a log or trace",
		Long: `Causality shows which events of a log or trace happened before which. Events of one process are in order, a send comes
before its receive, and the log can declare more with after= and deps=. Each event has its Lamport and vector stamps and
its direct causes. Notes below the table say where timestamps contradict this order, and what had to be assumed.

FILE is a log (text, NDJSON, or Markdown with timeline blocks; docs/logs.md shows how to write one), traces (JSON of OTLP,
Jaeger, Zipkin v2 or Go's stdouttrace), a ShiViz log, or what -f chrome wrote; - is standard input.

Name an event by its id, by its line in the file, 12, or by its number counted from 0, '#12' (quoted for the shell). In
traces the names of spans work too: 'charge card starts'. Faults, clock changes, losses and notes are not ordered.

Stamps in the log itself, in fields lamport, vc or vector, are checked, and the exit code is 1 if one is wrong.
Timestamps that contradict the order are reported but do not count as errors.`,
		Example: `  fence run checkout -o checkout.log && fence causality checkout.log
  fence causality checkout.log --from a --to f
  fence causality checkout.log --of x
  fence causality checkout.log --concurrent -f csv
  fence causality data/traces/checkout.otlp.json
  fence causality data/traces/checkout.otlp.json --why 'ask bank starts'
  fence causality postmortem.md --why '#0'`,
		Args: oneFile,
	}
	fs := c.cmd.Flags()
	fs.StringVar(&c.of, "of", "", "show what may have caused an `event`, what it may have caused, and what was concurrent")
	fs.StringVar(&c.from, "from", "", "show the causal path that starts at this `event`")
	fs.StringVar(&c.to, "to", "", "with --from: the `event` at the end of the path")
	fs.BoolVar(&c.pairs, "concurrent", false, "list every pair of concurrent events")
	fs.BoolVar(&c.edges, "edges", false, "list every direct step: program order, message or declaration")
	fs.StringVar(&c.why, "why", "", "show why an `event` happened: the path that led to it, along messages if possible")
	fs.StringVar(&c.stamps, "stamps", "both", "logical clocks to show: "+strings.Join(stampModes, ", ")+
		"; pictures of traces and leases have none unless they are asked for")
	fs.StringVar(&c.participants, "participants", "",
		"`names` of the processes, in the order of the vectors that the log states")
	addTimeline(fs)
	c.a.addMap(fs)
	c.traces = addTraces(fs)
	fs.StringVar(&c.wide, "width", "0", laneWidthHelp)
	fs.BoolVar(&c.byOrder, "by-order", false, "pictures: place events in order at equal distances instead of by time")
	complete(c.cmd, "stamps", stampModes...)
	c.o = addOutput(a, c.cmd, eventForms()...)
	addMessageLook(c.o, c.cmd)
	c.cmd.RunE = func(_ *cobra.Command, args []string) error { return c.run(args[0]) }
	return c.cmd
}

// largeLog is from how many events on memory matters more than time: the table of a million takes a gigabyte.
const largeLog = 600_000

func (c *causality) run(name string) error {
	c.name = name
	var err error
	if c.width, err = c.o.settleEvents(c.wide); err != nil {
		return err
	}
	question, err := c.question()
	if err != nil {
		return err
	}
	c.a.showsRemarks = question == "" && c.o.tells()
	if err := c.read(); err != nil {
		return err
	}
	if len(c.log.Events) > largeLog {
		defer debug.SetGCPercent(debug.SetGCPercent(25)) // by default the heap grows to twice what is in use
	}
	s, err := c.answer(question)
	if err != nil {
		return err
	}
	if err := c.o.begin(); err != nil {
		return err
	}
	defer c.o.close()
	if err := c.write(question, s); err != nil {
		return err
	}
	return c.o.found(question == "" && c.o.tells(), len(c.found), c.wrongStamps())
}

// question returns the flag that asks something, "" for none, and refuses several.
func (c *causality) question() (string, error) {
	var asked []string
	for _, flag := range []string{"of", "from", "to", "concurrent", "edges", "why"} {
		if c.cmd.Flags().Changed(flag) {
			asked = append(asked, flag)
		}
	}
	if len(asked) == 2 && asked[0] == "from" && asked[1] == "to" {
		asked = asked[:1]
	} else if slices.Contains(asked, "from") != slices.Contains(asked, "to") {
		return "", errors.New("from, to: must be given together: the two ends of a path")
	}
	if len(asked) > 1 {
		return "", fmt.Errorf("--%s: must be one question at a time", strings.Join(asked, ", --"))
	}
	if len(asked) == 0 {
		return "", nil
	}
	if _, log := logWriters[c.o.format]; log || isPicture(c.o.format) {
		return "", fmt.Errorf("format = %s: is of the whole log; the answer to --%s is a table", c.o.format, asked[0])
	}
	return asked[0], nil
}

// read reads the log and computes what happened before what.
func (c *causality) read() error {
	logs, err := c.a.readLogs(c.name, *c.traces)
	if err != nil {
		return err
	}
	l, err := c.o.timeline(c.cmd, c.name, logs)
	if err != nil {
		return err
	}
	if c.happened, err = newHappened(l, c.stamps, c.o); err != nil {
		return fmt.Errorf("%s: %w", c.name, err)
	}
	if c.numbersMessages() {
		return nil
	}
	var names []string
	if c.participants != "" {
		names = strings.Split(c.participants, ",")
	}
	if c.found, err = logical.CheckStamps(c.order, names...); err != nil {
		return fmt.Errorf("%s: %w", c.name, err)
	}
	return nil
}

// event finds the event that a flag names.
func (c *causality) event(flag, text string) (int, error) {
	e, err := c.named(text)
	switch {
	case err != nil:
		return 0, fmt.Errorf("%s = %q: %w", flag, text, err)
	case !c.order.Has(e):
		return 0, fmt.Errorf("%s = %q: is a %s, which has no place in the order; must be an event of a process", flag, text,
			c.log.Events[e].Kind)
	}
	return e, nil
}

func (c *causality) named(text string) (int, error) {
	if e, ok := c.order.Find(text); ok {
		return e, nil
	}
	if digits, ok := strings.CutPrefix(text, "#"); ok {
		if n, err := strconv.Atoi(digits); err == nil && n >= 0 && n < len(c.log.Events) {
			return n, nil
		}
		return 0, fmt.Errorf("there is no such event; must be within [#0, #%d]", len(c.log.Events)-1)
	}
	if n, err := strconv.Atoi(text); err == nil {
		for e := range c.log.Events {
			if c.log.Events[e].Line == n {
				return e, nil
			}
		}
		return 0, fmt.Errorf("no event stands in line %d of %s; must be the id of an event, its number as #12, or its line", n,
			c.name)
	}
	if e := slices.Index(c.names, text); e >= 0 && text != "" {
		return e, nil
	}
	var ids []string
	for e := range c.log.Events {
		if _, ok := c.log.Events[e].Get("id"); ok && c.order.Has(e) {
			ids = append(ids, c.called(e))
		}
	}
	near := frame.Nearest(text, ids)
	if i := slices.IndexFunc(ids, func(id string) bool { return strings.HasPrefix(id, text+" ") }); i >= 0 {
		near = ids[i] // the name of a span alone
	}
	hint := ""
	if near != "" {
		hint = fmt.Sprintf(", the nearest is %q", near)
	}
	return 0, fmt.Errorf("there is no event of that name%s; must be the id of an event, its number as #12, or its line", hint)
}

// answer returns the table that answers a question.
func (c *causality) answer(question string) (*sheet, error) {
	switch question {
	case "of":
		return c.cone()
	case "from":
		return c.path()
	case "why":
		return c.reasons()
	case "concurrent":
		return c.concurrent()
	case "edges":
		return c.steps(), nil
	}
	if slices.Contains(tableForms, c.o.format) && !c.o.isData() {
		return c.whole(), nil
	}
	return nil, nil // the log itself is written
}

// mostPictured is how many events of traces a picture shows. Some 5,000 spans have as many, and take seconds to draw.
const mostPictured = 25_000

// write writes the answer, or the whole log in the form that is asked for.
func (c *causality) write(question string, s *sheet) error {
	if isPicture(c.o.format) {
		if n := len(c.log.Events); c.names != nil && n > mostPictured {
			return fmt.Errorf("format = %s: %s has %s events; a picture of traces must have at most %s: --trace ID draws only one",
				c.o.format, c.name, frame.Grouped(int64(n)), frame.Grouped(mostPictured))
		}
		// Pictures of spans and of large logs have no room for stamps, and leases are drawn by time.
		if (c.names != nil || len(c.log.Events) > largeLog || c.log.IsLease()) && !c.cmd.Flags().Changed("stamps") {
			c.happened.stamps = "none"
		}
		drawing, err := c.picture(c.title(), c.byOrder)
		if err != nil {
			return err
		}
		return c.o.lanes(fromLog(c.a, c.log), drawing)
	}
	var rows frame.Frame
	var err error
	switch {
	case c.o.isData() && question == "":
		rows, err = c.rows()
	case c.o.isData():
		rows, err = s.frame()
	}
	if err != nil {
		return err
	}
	if left := "left out: " + c.noVectors(); c.tooWide && c.happened.stamps == "both" {
		switch stamped := s != nil && slices.Contains(s.head, "Lamport"); {
		case c.o.isData() && (stamped || question == ""):
			c.o.remark("%s", left)
		case stamped:
			s.notes = append(s.notes, left)
		}
	}
	if writer := logWriters[c.o.format]; writer != nil {
		err = writer(c.o.w, c.log)
	} else {
		err = c.o.rows(c.o.w, rows, func() *sheet {
			s.caption = []string{c.about(), c.a.command()}
			return s
		})
	}
	if err != nil {
		return err
	}
	return c.o.commit(origin{Program: trace.Program, Command: c.a.command()}, rows.Schema())
}

// title names the log in a picture.
func (c *causality) title() string {
	if c.name == "-" {
		return ""
	}
	return c.name
}

// about says in a line what the log is.
func (c *causality) about() string {
	inside := lists.Count(c.all(), c.order.Has)
	return fmt.Sprintf("%s: %s, %d of them steps of %s: %s; %s", c.name, several(len(c.log.Events), "event"), inside,
		plural(len(c.procs), "sequential process", "es"), c.chains(), trace.Program)
}

// whole is the table of all events, what is to be said of them, and the lanes.
func (c *causality) whole() *sheet {
	s := c.sheet(c.all(), true)
	s.notes = append(c.contradictions(), c.noted()...)
	for _, r := range c.order.Remarks() {
		s.notes = append(s.notes, fmt.Sprintf("assumed: %s (%s)", r.Sentence, c.log.Places(r.Event)))
	}
	s.notes = append(append(append(s.notes, c.unclocked()...), c.unknown()...), c.stated()...)
	if len(s.notes) == 0 {
		s.notes = []string{"timestamps agree with the order of events, and nothing had to be assumed"}
	}
	s.drawing = c.o.textLanes(c.log, c.width)
	return s
}

// contradictions says of which steps the clock labels say the opposite.
func (c *causality) contradictions() (notes []string) {
	if c.names != nil { // the labels of spans are those of two services
		for _, sentence := range spans.Contradictions(c.order) {
			notes = append(notes, "clock skew: "+sentence)
		}
		return notes
	}
	for _, x := range c.order.Contradictions() {
		a, b := c.log.Events[x.From], c.log.Events[x.To]
		apart := fmt.Sprintf("their clocks are at least %s ms apart", millis(x.By))
		if a.Actor == b.Actor {
			apart = fmt.Sprintf("%s's own clock fell back by at least %s ms between %s and %s", a.Actor, millis(x.By),
				c.called(x.From), c.called(x.To))
		}
		notes = append(notes, fmt.Sprintf("clock skew: %s (%s) has the timestamp %s and %s (%s), which came after it by %s, "+
			"%s: %s, and causality is intact", c.called(x.From), a.Actor, c.log.When(a.Clock), c.called(x.To), b.Actor, x.Why,
			c.log.When(b.Clock), apart))
	}
	return notes
}

// unclocked says whose events lack their clock in a log that a person wrote, though others of the same actor have it.
func (c *causality) unclocked() (notes []string) {
	if c.log.Header.Version != 0 || c.names != nil {
		return nil
	}
	without, wrong, stepped := map[string][]int{}, map[string]bool{}, map[string]bool{} // by actor
	for i, e := range c.log.Events {
		switch {
		case e.Kind == trace.KindClockStep:
			stepped[e.Actor] = true
		case e.Clock != e.At:
			wrong[e.Actor] = true
		default:
			without[e.Actor] = append(without[e.Actor], i)
		}
	}
	for _, a := range c.log.Actors() {
		if lacks := without[a.Name]; wrong[a.Name] && !stepped[a.Name] && lacks != nil {
			notes = append(notes, fmt.Sprintf("assumed: the clock of %s was right where its events have no clock= (%s), and wrong elsewhere",
				a.Name, c.log.Places(lacks...)))
		}
	}
	return notes
}

// unknown names the kinds that this program does not know, whose events are taken as steps of their processes.
func (c *causality) unknown() []string {
	var kinds []trace.Kind
	first, count := map[trace.Kind]int{}, map[trace.Kind]int{}
	for e := range c.log.Events {
		k := c.log.Events[e].Kind
		if k.Known() {
			continue
		}
		if count[k]++; count[k] == 1 {
			first[k], kinds = e, append(kinds, k)
		}
	}
	if kinds == nil {
		return nil
	}
	total := 0
	words := make([]string, len(kinds))
	for i, k := range kinds {
		total += count[k]
		words[i] = unknownKind(c.log, k, count[k], first[k])
	}
	return []string{fmt.Sprintf("assumed: %s of kinds that this program does not know, taken as steps of whoever did them: %s",
		several(total, "event"), strings.Join(words, ", "))}
}

// noted says how the file was taken. The reader of traces says it in notes of the log, which a cell has no room for.
func (c *causality) noted() (notes []string) {
	if c.names == nil {
		return lists.Map(c.log.Header.Remarks, func(remark string) string { return "note: " + remark })
	}
	servers := map[logical.Chain]bool{}
	for i := range c.log.Events {
		e := &c.log.Events[i]
		if kind, _ := e.Get("kind"); e.Kind == trace.KindBegin && kind == "server" {
			servers[c.procs[c.order.ChainOf(i)]] = true
		}
	}
	for _, e := range c.log.Events {
		if e.Kind != trace.KindNote {
			continue
		}
		text, _ := e.Get("text")
		whose := e.Actor
		if span, ok := e.Get("span"); ok {
			whose = span + " of " + whose
		} else if e.First("input") == "file" {
			whose = "the file"
		}
		if span, _ := e.Get("span"); servers[logical.Chain{Actor: e.Actor, Thread: span}] && !c.traces.TrustStatus &&
			e.First("doubt") == "timestamps" {
			text += "; --trust-status decides by the status of the call instead"
		}
		notes = append(notes, "note: "+whose+": "+text)
	}
	return notes
}

// wrongStamps says what is wrong with stamps that the log states.
func (c *causality) wrongStamps() (sentences []string) {
	return lists.Map(c.found, func(f logical.StampFinding) string { return "stated stamp: " + f.Sentence })
}

// numbersMessages reports whether the vectors that the log states number messages, as in causal delivery, and not events.
func (c *causality) numbersMessages() bool { return audit.FamilyOf(c.log) == "causal" }

// stated says what is to be said of the stamps that the log states, if it states any.
func (c *causality) stated() []string {
	if wrong := c.wrongStamps(); wrong != nil {
		return wrong
	}
	for _, e := range c.log.Events {
		for _, field := range []string{"lamport", "vc", "vector"} {
			switch _, ok := e.Get(field); {
			case ok && c.numbersMessages():
				return []string{"the stamps that the log states number its messages, and not its events; fence audit judges them"}
			case ok:
				return []string{"the stamps that the log states are those of its events"}
			}
		}
	}
	return nil
}

// cone is every other event, and how it stands to one.
func (c *causality) cone() (*sheet, error) {
	e, err := c.event("of", c.of)
	if err != nil {
		return nil, err
	}
	past, future, beside := c.order.Past(e), c.order.Future(e), c.order.ConcurrentWith(e)
	s := c.sheet(slices.Concat(past, []int{e}, future, beside), false)
	relation := slices.Concat(slices.Repeat([]string{"may have caused it"}, len(past)), []string{"itself"},
		slices.Repeat([]string{"it may have caused"}, len(future)), slices.Repeat([]string{"concurrent"}, len(beside)))
	s.lead("relation", func(row int) string { return relation[row] })
	s.notes = []string{fmt.Sprintf("of %s (%s): %s in its past, %d in its future, %d concurrent with it", c.called(e), c.on(e),
		several(len(past), "event"), len(future), len(beside))}
	return s, nil
}

// path is the shortest causal path between two events.
func (c *causality) path() (*sheet, error) {
	a, err1 := c.event("from", c.from)
	b, err2 := c.event("to", c.to)
	if err := errors.Join(err1, err2); err != nil {
		return nil, err
	}
	switch {
	case a == b:
		return c.none("%s is one event; there is no path from it to itself", c.called(a)), nil
	case c.order.HappenedBefore(b, a):
		return c.none("%s did not happen before %s: it is the other way round, and --from %s --to %s shows the path",
			c.called(a), c.called(b), c.called(b), c.called(a)), nil
	case c.order.Concurrent(a, b):
		return c.none("%s and %s are concurrent: no path leads from one to the other, so that neither could have influenced the "+
			"other through anything that the log shows", c.called(a), c.called(b)), nil
	}
	s := c.along(c.order.Path(a, b), fmt.Sprintf("%s happened before %s", c.called(a), c.called(b)))
	s.notes = append(s.notes, c.also(a, b)...)
	return s, nil
}

// also tells the way through messages from an event to a later one of the same process, where the shortest is by the order
// of that process alone.
func (c *causality) also(a, b int) []string {
	foreign := func(e int) bool { return c.order.ChainOf(e) != c.order.ChainOf(a) }
	if slices.ContainsFunc(c.order.Path(a, b), foreign) {
		return nil
	}
	path := c.order.Through(a, b)
	others := lists.Distinct(lists.Map(lists.Where(path, foreign), c.on))
	if others == nil {
		return nil
	}
	return append([]string{"", fmt.Sprintf("also through %s, in %s:", strings.Join(others, ", "), several(len(path)-1, "step"))},
		c.order.Words(path)...)
}

// none is an answer without a table: a sentence, which is a row where a form has nothing but rows.
func (c *causality) none(format string, args ...any) *sheet {
	answer := fmt.Sprintf(format, args...)
	if slices.Contains([]string{"csv", "json", "tex"}, c.o.format) {
		return &sheet{head: []string{"answer"}, labels: 1, rows: [][]string{{answer}}}
	}
	return &sheet{notes: []string{answer}}
}

// along is the events of a path, and the path in words.
func (c *causality) along(path []int, why string) *sheet {
	s := c.sheet(path, false)
	s.notes = append([]string{why + ", in " + several(len(path)-1, "step") + ":"}, c.order.Words(path)...)
	return s
}

// reasons is the path to an event from the earliest that led to it.
func (c *causality) reasons() (*sheet, error) {
	e, err := c.event("why", c.why)
	if err != nil {
		return nil, err
	}
	path := c.order.Why(e)
	if len(path) == 1 {
		return c.none("%s has no cause in the log: it is the first event of %s, and no message came before it", c.called(e),
			c.on(e)), nil
	}
	return c.along(path, fmt.Sprintf("%s happened since %s did", c.called(e), c.called(path[0]))), nil
}

// ofTwo is how a table of two events a row fits a terminal: who did them gives way.
var ofTwo = &giving{first: []int{1, 3}, below: 5}

// mostPairs is how many pairs of concurrent events are listed where people read them. Data are whole, up to mostData: more
// would take gigabytes, and tell no more than a few events asked about.
const mostPairs, mostData = 10_000, 2_000_000

// mostCompared is how many components the stamps of traces have at most of which pairs are counted, which then takes seconds: one trace
// of 30,000 spans has as many.
const mostCompared = 1 << 32

// concurrent is the pairs of concurrent events.
func (c *causality) concurrent() (*sheet, error) {
	s := &sheet{head: []string{"event", "of", "concurrent with", "and of"}, labels: 4, gives: ofTwo}
	if c.names != nil && c.order.Components() > mostCompared {
		return nil, fmt.Errorf("concurrent: a trace of %s has too many spans to compare all pairs of events; must be some 30,000 at most: "+
			"--of EVENT tells which are concurrent with one", c.name)
	}
	pairs, most := c.order.Pairs(), mostPairs
	if c.o.isData() {
		most = mostData
		if pairs.Concurrent > mostData {
			return nil, fmt.Errorf("concurrent: there are %s pairs of concurrent events; must be at most %s in a file: --of EVENT "+
				"tells which are concurrent with one", frame.Grouped(pairs.Concurrent), frame.Grouped(mostData))
		}
	}
	for _, p := range c.order.ConcurrentPairs(most) {
		s.rows = append(s.rows, []string{c.called(p[0]), c.on(p[0]), c.called(p[1]), c.on(p[1])})
	}
	s.notes = []string{fmt.Sprintf("%s of concurrent events, of %s", several(int(pairs.Concurrent), "pair"), frame.Grouped(pairs.All()))}
	if pairs.Concurrent > int64(len(s.rows)) {
		s.notes = append(s.notes, fmt.Sprintf("the first %s are listed", frame.Grouped(mostPairs)))
	}
	return s, nil
}

// steps is the direct steps of the relation.
func (c *causality) steps() *sheet {
	s := &sheet{head: []string{"from", "of", "to", "and of", "reason"}, labels: 5, gives: ofTwo}
	for _, e := range c.order.Edges() {
		s.rows = append(s.rows, []string{c.called(e.From), c.on(e.From), c.called(e.To), c.on(e.To), e.Why.String()})
	}
	s.notes = []string{several(len(s.rows), "direct step")}
	return s
}
