package scene

import (
	"strings"

	"fence/fencekit/trace"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
)

// kindGroup is a set of kinds that are drawn in one colour, each with a shape of its own.
type kindGroup uint8

const (
	ofMessages    kindGroup = iota
	ofApplication           // what is done with messages
	ofProcess               // what goes on within a process
	ofClocks
	ofFaults
	ofStores
	ofTransactions
	ofLeases
)

// style returns the style of a group's marks.
func (g kindGroup) style(p *canvas.Renderer) canvas.Style {
	r := &p.Roles
	return *[...]*canvas.Style{ofMessages: &r.Message, ofApplication: &p.Series[0], ofProcess: &r.Other,
		ofClocks: &r.Step, ofFaults: &r.Lost,
		ofStores: &p.Series[2], ofTransactions: &p.Series[3], ofLeases: &r.Lease}[g]
}

// The heights within the lane of a process: of its line, on which its events stand, of those that share an instant with
// another, and of the bars.
const (
	onLine            = 0.5
	aboveLine         = 0.82
	belowLine         = 0.18
	barsLow, barsHigh = 0.34, 0.66
)

// kindMark says how events of one kind are drawn.
type kindMark struct {
	group kindGroup
	shape canvas.Shape
	// shown says that an arrow or a bar shows the event, so that it needs a mark only where there is none.
	shown bool
	// label returns what stands beside the mark; nil means nothing.
	label func(e *trace.Event) string
	rank  int
}

// kindMarks has an entry for every kind of the closed list. Two kinds differ in colour or shape, except those that an
// arrow or a bar shows, which differ by that.
var kindMarks = map[trace.Kind]kindMark{
	trace.KindCreate: {group: ofMessages, shape: canvas.Diamond, label: the("post"), rank: 1},
	trace.KindSend:   {group: ofMessages, shape: canvas.Disc, shown: true},
	trace.KindRecv:   {group: ofMessages, shape: canvas.Ring, shown: true},
	trace.KindDrop:   {group: ofFaults, shape: canvas.Times, shown: true, label: the("reason"), rank: 3},

	trace.KindDeliver:  {group: ofApplication, shape: canvas.Disc, label: the("post"), rank: 3},
	trace.KindQueue:    {group: ofApplication, shape: canvas.Ring},
	trace.KindOrder:    {group: ofApplication, shape: canvas.Square, label: numbered("#", "num"), rank: 2},
	trace.KindProcess:  {group: ofApplication, shape: canvas.Triangle},
	trace.KindAnnounce: {group: ofApplication, shape: canvas.Diamond, label: firstField, rank: 3},

	trace.KindLocal:           {group: ofApplication, shape: canvas.Box, label: localStep, rank: 2},
	trace.KindTimer:           {group: ofProcess, shape: canvas.Ring, label: the("name"), rank: 1},
	trace.KindState:           {group: ofProcess, shape: canvas.Square, label: the("to", "val"), rank: 2},
	trace.KindSnapshot:        {group: ofProcess, shape: canvas.Caret, label: the("state", "position"), rank: 2},
	trace.KindChannelRecorded: {group: ofProcess, shape: canvas.Box, label: the("msgs"), rank: 2},
	trace.KindNote:            {group: ofProcess, shape: canvas.Plus, label: the("text", "id"), rank: 2},

	trace.KindClockStep: {group: ofClocks, shape: canvas.Caret, label: signed("by"), rank: 3},
	trace.KindClock:     {group: ofClocks, shape: canvas.Ring, label: signed("offset"), rank: 2},
	trace.KindBound:     {group: ofClocks, shape: canvas.Plus, label: numbered("±", "ms"), rank: 1},
	trace.KindStamp:     {group: ofClocks, shape: canvas.Square, label: the("hlc"), rank: 2},

	trace.KindPause:     {group: ofFaults, shape: canvas.Box, shown: true},
	trace.KindCrash:     {group: ofFaults, shape: canvas.Plus, label: word, rank: 3},
	trace.KindRestart:   {group: ofFaults, shape: canvas.Triangle, label: word, rank: 3},
	trace.KindFailover:  {group: ofFaults, shape: canvas.Diamond, label: word, rank: 3},
	trace.KindPromoted:  {group: ofFaults, shape: canvas.Square, label: numbered("promoted ", "node"), rank: 3},
	trace.KindPartition: {group: ofFaults, shape: canvas.TickMark, label: (*trace.Event).Sides, rank: 3},
	trace.KindHeal:      {group: ofFaults, shape: canvas.Ring, label: word, rank: 2},

	trace.KindEventApplied: {group: ofStores, shape: canvas.Square, label: numbered("v", "ver"), rank: 2},
	trace.KindEventDropped: {group: ofStores, shape: canvas.Times, label: numbered("v", "ver"), rank: 2},
	trace.KindDeleted:      {group: ofStores, shape: canvas.Box, label: numbered("v", "ver"), rank: 2},
	trace.KindPut:          {group: ofStores, shape: canvas.Diamond, label: the("val"), rank: 1},
	trace.KindAcked:        {group: ofStores, shape: canvas.Plus, label: the("obj"), rank: 1},
	trace.KindApplied:      {group: ofStores, shape: canvas.Disc, label: the("id"), rank: 1},
	trace.KindRefused:      {group: ofStores, shape: canvas.Caret, label: the("id", "ver"), rank: 1},
	trace.KindRead:         {group: ofStores, shape: canvas.Ring, label: the("id"), rank: 1},
	trace.KindDiscard:      {group: ofStores, shape: canvas.TickMark, label: the("id"), rank: 1},
	trace.KindFenceRaised:  {group: ofProcess, shape: canvas.Triangle, label: the("token"), rank: 2},
	trace.KindFenceUndone:  {group: ofProcess, shape: canvas.Times, label: the("token"), rank: 2},

	trace.KindHold:            {group: ofTransactions, shape: canvas.Ring, shown: true},
	trace.KindWait:            {group: ofTransactions, shape: canvas.Box, shown: true},
	trace.KindGot:             {group: ofTransactions, shape: canvas.Caret, shown: true},
	trace.KindFree:            {group: ofTransactions, shape: canvas.TickMark, shown: true},
	trace.KindDeclareDeadlock: {group: ofFaults, shape: canvas.Caret, label: numbered("deadlock ", "members"), rank: 3},
	trace.KindGiveUp:          {group: ofProcess, shape: canvas.TickMark, label: word, rank: 2},
	trace.KindAbort:           {group: ofTransactions, shape: canvas.Times, label: word, rank: 3},
	trace.KindWrite:           {group: ofTransactions, shape: canvas.Disc, label: the("id"), rank: 1},
	trace.KindIntent:          {group: ofTransactions, shape: canvas.Triangle, label: the("outcome"), rank: 2},
	trace.KindOutcome:         {group: ofTransactions, shape: canvas.Square, label: outcome, rank: 2},
	trace.KindMarker:          {group: ofTransactions, shape: canvas.Diamond, label: ending, rank: 2},

	trace.KindRequest:        {group: ofLeases, shape: canvas.Caret},
	trace.KindGrant:          {group: ofLeases, shape: canvas.Square, label: numbered("token ", "token"), rank: 2},
	trace.KindRenew:          {group: ofLeases, shape: canvas.Disc},
	trace.KindExtend:         {group: ofLeases, shape: canvas.Ring},
	trace.KindExpire:         {group: ofLeases, shape: canvas.TickMark},
	trace.KindRevoke:         {group: ofLeases, shape: canvas.Times},
	trace.KindRelease:        {group: ofLeases, shape: canvas.Box},
	trace.KindReleaseRefused: {group: ofLeases, shape: canvas.Plus},
	trace.KindBegin:          {group: ofLeases, shape: canvas.Triangle, shown: true},
	trace.KindEnd:            {group: ofLeases, shape: canvas.Diamond, shown: true},
	trace.KindCheck:          {group: ofProcess, shape: canvas.Disc},
}

// markOf returns how an event is drawn. A word outside the list is drawn with itself beside the mark.
func markOf(k trace.Kind) kindMark {
	if m, ok := kindMarks[k]; ok {
		return m
	}
	return kindMark{group: ofProcess, shape: canvas.Diamond, label: word, rank: 1}
}

// labelOf returns what stands beside the mark of an event.
func (m kindMark) labelOf(e *trace.Event) string {
	if m.label == nil {
		return ""
	}
	return canvas.Clip(m.label(e), LongestLabel)
}

// style returns the style of a kind's marks.
func (m kindMark) style(p *canvas.Renderer) canvas.Style {
	s := m.group.style(p)
	s.Shape = m.shape
	return s
}

// the returns the value of the first of the keys that an event has.
func the(keys ...string) func(*trace.Event) string { return numbered("", keys...) }

// numbered returns such a value behind a prefix.
func numbered(prefix string, keys ...string) func(*trace.Event) string {
	return func(e *trace.Event) string {
		if v := e.First(keys...); v != "" {
			return prefix + v
		}
		return ""
	}
}

func firstField(e *trace.Event) string {
	if len(e.Fields) == 0 {
		return ""
	}
	return e.Fields[0].Value
}

// localStep is the name of a step, or what was done.
func localStep(e *trace.Event) string {
	if name := nameOf(e); name != "" {
		return name
	}
	return the("text", "id")(e)
}

func word(e *trace.Event) string { return string(e.Kind) }

// outcome says what became of a write.
func outcome(e *trace.Event) string {
	return strings.TrimSpace(the("id")(e) + " " + the("is")(e))
}

// ending says which transaction a mark ends, and which it was meant to.
func ending(e *trace.Event) string {
	txn, of := the("txn")(e), the("of")(e)
	if of == "" || of == txn {
		return txn
	}
	return txn + " for " + of
}

// signed returns a duration with its sign.
func signed(key string) func(*trace.Event) string {
	return func(e *trace.Event) string {
		if d, err := e.Duration(key); err == nil {
			return timetext.Signed(timetext.Brief, d)
		}
		return ""
	}
}
