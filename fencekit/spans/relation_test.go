package spans

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/logical"
	"fence/fencekit/trace"
)

// A child starts after its parent whatever the kinds are. Its end comes before the parent's for these pairs only.
func TestKindsDecideWhatEndsFirst(t *testing.T) {
	within := "internal>unspecified internal>internal internal>client unspecified>unspecified unspecified>internal " +
		"unspecified>client server>unspecified server>internal server>client client>unspecified client>internal client>server " +
		"client>client consumer>unspecified consumer>internal consumer>client"
	across := "client>server"
	for i := range kindWords {
		for j := range kindWords {
			parent, child := kind(i), kind(j)
			for service, claimed := range map[string]string{"A": within, "B": across} {
				l := mustRead(t, Options{}, otlpOf([]made{
					{service: "A", name: "parent", id: "1", kind: parent, start: 0, end: 10},
					{service: service, name: "child", id: "2", parent: "1", kind: child, start: 2, end: 8},
				}))
				o := mustOrder(t, l)
				pair := fmt.Sprintf("%v>%v", parent, child)
				if !o.HappenedBefore(event(t, o, "1", "start"), event(t, o, "2", "start")) {
					t.Errorf("%s, service %s: the parent's start is not before the child's", pair, service)
				}
				want := slices.Contains(strings.Fields(claimed), pair)
				if got := o.HappenedBefore(event(t, o, "2", "end"), event(t, o, "1", "end")); got != want {
					t.Errorf("%s, service %s: child's end before the parent's: got %v, want %v", pair, service, got, want)
				}
				if o.HappenedBefore(event(t, o, "1", "end"), event(t, o, "2", "start")) {
					t.Errorf("%s: the parent's end is before the child's start", pair)
				}
			}
		}
	}
}

// When the end of a server is put before its client's, and what the note says where it is not. The client's labels
// are 0 and 100.
func TestRepliesAreDoubted(t *testing.T) {
	for _, c := range []struct {
		name       string
		start, end int64
		failed     bool
		trust      bool
		reply      bool
		note       string
	}{
		{"labels agree", 10, 90, false, false, true, ""},
		{"ends with its client", 10, 100, false, false, true, ""},
		{"outlives its client", 90, 150, false, false, false, "the timestamps say so"},
		{"the client failed", 10, 90, true, false, false, "the parent failed, perhaps without waiting for it"},
		{"behind by 3 s", -2990, -2910, false, false, true, ""},
		{"behind by 3 s, and ends with its client", -2990, -2890, false, false, true, ""},
		{"behind by 3 s, and longer than its client", -2990, -2880, false, false, false,
			"the timestamps say so, even after correcting its clock"},
		{"ahead by 3 s", 3010, 3090, false, false, false, "the timestamps say so"},
		{"ahead by 3 s, status trusted", 3010, 3090, false, true, true, ""},
		{"status trusted, but the client failed", 3010, 3090, true, true, false, "the parent failed, perhaps without waiting for it"},
		{"status trusted, and as long as its client", 3010, 3110, false, true, true, ""},
		{"status trusted, but it took longer", 3010, 3111, false, true, false, "the parent took less time"},
	} {
		doc := call(c.start, c.end)
		doc[0].failed = c.failed
		l := mustRead(t, Options{TrustStatus: c.trust}, otlpOf(doc))
		o := mustOrder(t, l)
		if got := o.HappenedBefore(event(t, o, "2", "end"), event(t, o, "1", "end")); got != c.reply {
			t.Errorf("%s: the server's end is before the client's: got %v, want %v", c.name, got, c.reply)
		}
		said := strings.Join(notes(l), "\n")
		want := `may have ended after its parent, "call" of A: ` + c.note
		if c.note == "" && strings.Contains(said, "may have ended after") || c.note != "" &&
			!strings.Contains(said, want) {
			t.Errorf("%s: notes: got %q, want %q", c.name, said, c.note)
		}
	}
}

// One other call shows by how much a clock is behind at least, and that a second one outlived its client.
func TestLagIsThatOfThePairOfServices(t *testing.T) {
	doc := append(call(-2910, -2850), // 90 to 150 in truth
		made{service: "A", name: "call", id: "3", kind: client, start: 200, end: 300},
		made{service: "B", name: "serve", id: "4", parent: "3", kind: server, start: 201 - 3000, end: 299 - 3000})
	o := mustOrder(t, mustRead(t, Options{}, otlpOf(doc)))
	if o.HappenedBefore(event(t, o, "2", "end"), event(t, o, "1", "end")) {
		t.Error("the clock is behind by 2.999 s at least, so that the first call ends at 149: its end must not be before 100")
	}
	if !o.HappenedBefore(event(t, o, "4", "end"), event(t, o, "3", "end")) {
		t.Error("the second call: nothing speaks against its reply")
	}
}

// A consumer that waits for a message begins before it is published, and links to it afterwards: no clock is wrong. Two spans may
// link to each other, in one service or across; a link to itself or to a parent orders nothing more.
func TestLinksOrderOnlyEnds(t *testing.T) {
	for _, service := range []string{"A", "B"} {
		doc := []made{
			{service: "A", name: "publish", id: "1", kind: producer, start: 50, end: 52, links: []string{"2", "2"}},
			{service: service, name: "receive", id: "2", kind: consumer, start: 0, end: 55, links: []string{"1", "2"}},
			{service: service, name: "store", id: "3", parent: "2", kind: internal, start: 53, end: 54, links: []string{"2"}},
		}
		l := mustRead(t, Options{}, otlpOf(doc))
		o := mustOrder(t, l)
		checkLog(t, l, o)
		if got, want := notes(l), []string{service + ": it links to itself: that orders nothing"}; !slices.Equal(got, want) {
			t.Errorf("service %s: notes: got %q, want %q", service, got, want)
		}
		if got := Contradictions(o); got != nil {
			t.Errorf("service %s: got contradictions %q, want none", service, got)
		}
		start1, end1 := event(t, o, "1", "start"), event(t, o, "1", "end")
		start2, end2 := event(t, o, "2", "start"), event(t, o, "2", "end")
		if !o.HappenedBefore(start1, end2) || !o.HappenedBefore(start2, end1) || !o.Concurrent(start1, start2) || !o.Concurrent(end1, end2) {
			t.Errorf("service %s: each start must be before the other's end, and nothing else", service)
		}
		if after, _ := l.Events[end2].Get("after"); strings.Contains(after, padded("2")) {
			t.Errorf("service %s: a span that links to itself comes after itself: %s", service, after)
		}
	}
}

// Siblings are not ordered, though labels and the order of messages in the parent's thread might seem to say so.
func TestSiblingsAreConcurrent(t *testing.T) {
	o := mustOrder(t, mustRead(t, Options{}, otlpOf([]made{
		{service: "A", name: "root", id: "1", kind: client, start: 0, end: 100},
		{service: "B", name: "x", id: "2", parent: "1", kind: server, start: 10, end: 20},
		{service: "B", name: "x", id: "3", parent: "1", kind: server, start: 30, end: 40},
		{service: "A", name: "y", id: "4", parent: "1", kind: internal, start: 50, end: 60, events: []int64{55}},
	})))
	ids := []string{"2", "3", "4"}
	for _, a := range ids {
		for _, b := range ids {
			if a != b && o.HappenedBefore(event(t, o, a, "start"), event(t, o, b, "end")) {
				t.Errorf("%s started before %s ended, by the relation: nothing but clocks says so", a, b)
			}
		}
	}
	var chains []string
	for _, c := range o.Chains() {
		chains = append(chains, c.String())
	}
	if want := []string{"A/root", "A/y", "B/x", "B/x #2"}; !slices.Equal(chains, want) {
		t.Errorf("threads: got %q, want %q", chains, want)
	}
}

// forest returns spans at random: parents, links to any span, clocks that are wrong, ends that may be late.
func forest(s *dist.Stream, n int) []made {
	skew := []int64{0, -500, 40, 7}
	pick := func(n int) int { return int(s.Uint64() % uint64(n)) }
	var all []made
	for i := range n {
		m := made{name: fmt.Sprintf("n%d", pick(4)), id: fmt.Sprintf("%x", i+1), kind: kind(pick(6)), failed: pick(6) == 0}
		at := pick(4)
		m.service = fmt.Sprintf("S%d", at)
		m.start = 1000 + skew[at] + int64(pick(300))
		m.end = m.start + int64(pick(200))
		if i > 0 && pick(8) > 0 {
			p := all[pick(i)]
			m.parent = p.id
			if p.kind == client && pick(2) == 0 {
				m.kind = server
			}
			if pick(2) == 0 {
				m.service = p.service
			}
		}
		for pick(4) == 0 {
			m.links = append(m.links, fmt.Sprintf("%x", 1+pick(n)))
		}
		for range pick(3) {
			m.events = append(m.events, m.start+int64(pick(50)))
		}
		all = append(all, m)
	}
	for i := range all { // the file's order must not matter
		j := pick(i + 1)
		all[i], all[j] = all[j], all[i]
	}
	return all
}

// closure is the relation by the rules of the package comment, written down plainly: starts are even, ends are odd. Without
// tells which rule to leave out.
func closure(all []made, without string) [][]bool {
	before := make([][]bool, 2*len(all))
	for i := range before {
		before[i] = make([]bool, 2*len(all))
	}
	find := func(id string) int { return slices.IndexFunc(all, func(m made) bool { return m.id == id }) }
	for i, m := range all {
		before[2*i][2*i+1] = true
		for _, l := range m.links {
			before[2*find(l)][2*i+1] = before[2*find(l)][2*i+1] || without != "links"
		}
		if m.parent == "" {
			continue
		}
		p := find(m.parent)
		before[2*p][2*i] = true
		isPart := func(parent, child made) bool {
			return child.service == parent.service && parent.kind != producer &&
				child.kind != server && child.kind != producer && child.kind != consumer
		}
		inside := isPart(all[p], m)
		called := all[p].kind == client && m.kind == server
		lag := int64(0)
		for _, child := range all {
			if child.parent == "" || !called {
				continue
			}
			parent := all[find(child.parent)]
			if child.service == m.service && parent.service == all[p].service && !isPart(parent, child) {
				lag = max(lag, parent.start-child.start)
			}
		}
		late := m.end+lag > all[p].end && without != "doubts"
		if (inside || called && !all[p].failed) && !late {
			before[2*i+1][2*p+1] = true
		}
	}
	for via := range before {
		for from := range before {
			for to := range before {
				before[from][to] = before[from][to] || before[from][via] && before[via][to]
			}
		}
	}
	return before
}

// differences counts the pairs of starts and ends for which a log's relation is another than a closure.
func differences(t *testing.T, o *logical.Order, all []made, want [][]bool) int {
	var places []int
	for _, m := range all {
		places = append(places, event(t, o, m.id, "start"), event(t, o, m.id, "end"))
	}
	n := 0
	for a := range places {
		for b := range places {
			if o.HappenedBefore(places[a], places[b]) != want[a][b] {
				n++
			}
		}
	}
	return n
}

func TestRelationIsTheClosureOfTheRules(t *testing.T) {
	wrong := map[string]int{}
	for seed := range uint64(80) {
		s := dist.NewStream(seed, "spans")
		all := forest(&s, 2+int(seed%17))
		l := mustRead(t, Options{}, otlpOf(all))
		o := mustOrder(t, l)
		if n := differences(t, o, all, closure(all, "")); n > 0 {
			t.Fatalf("seed %d: %d pairs differ from the closure of the rules", seed, n)
		}
		for _, rule := range []string{"links", "doubts"} {
			wrong[rule] += differences(t, o, all, closure(all, rule))
		}
		checkLog(t, l, o)
		if j := mustRead(t, Options{}, jaegerOf(all)); !slices.EqualFunc(l.Events, j.Events, trace.Event.Equal) {
			t.Fatalf("seed %d: the same spans give other events when Jaeger tells them", seed)
		}
		slices.Reverse(all)
		if again := mustRead(t, Options{}, otlpOf(all)); !slices.EqualFunc(l.Events, again.Events, trace.Event.Equal) {
			t.Fatalf("seed %d: the same spans give other events in another order", seed)
		}
	}
	for _, rule := range []string{"links", "doubts"} {
		if wrong[rule] == 0 {
			t.Errorf("rules without %s: no pair differs, so that the comparison shows nothing", rule)
		}
	}
}

// Broken twins of a log: the comparison with the rules must see each.
func TestComparisonSeesBrokenTwins(t *testing.T) {
	s := dist.NewStream(7, "spans")
	all := forest(&s, 16)
	for name, broken := range map[string]func(f trace.Field) bool{
		"spans of a service in the order of the log": func(f trace.Field) bool { return f.Key == "thread" },
		"what is declared left out":                  func(f trace.Field) bool { return f.Key == "after" },
		"messages left out":                          func(f trace.Field) bool { return f.Key == "msg" },
	} {
		l := mustRead(t, Options{}, otlpOf(all))
		if n := differences(t, mustOrder(t, l), all, closure(all, "")); n != 0 {
			t.Fatalf("the log as it is read: %d pairs differ", n)
		}
		for i := range l.Events {
			l.Events[i].Fields = slices.DeleteFunc(l.Events[i].Fields, broken)
		}
		if n := differences(t, mustOrder(t, l), all, closure(all, "")); n == 0 {
			t.Errorf("%s: no pair differs", name)
		}
	}
}

// checkLog holds a log to what every log of spans keeps.
func checkLog(t *testing.T, l *trace.Log, o *logical.Order) {
	t.Helper()
	for _, e := range o.Edges() {
		if from, to := l.Events[e.From], l.Events[e.To]; e.From >= e.To || from.At > to.At {
			t.Fatalf("%v comes after its effect %v", from, to)
		}
	}
	if len(l.Events) > 0 && l.Events[0].At != 0 {
		t.Fatalf("the log begins at %v, not at 0", l.Events[0].At)
	}
	if remarks := o.Remarks(); len(remarks) > 0 {
		t.Fatalf("remark: %s", remarks[0].Sentence)
	}
	for _, write := range []func(*bytes.Buffer) error{
		func(b *bytes.Buffer) error { return trace.Write(b, l) }, func(b *bytes.Buffer) error { return trace.WriteNDJSON(b, l) },
	} {
		var b bytes.Buffer
		if err := write(&b); err != nil {
			t.Fatal(err)
		}
		again, err := trace.Read(&b)
		if err != nil || !again.Equal(l) {
			t.Fatalf("the log does not come back as it was: %v", err)
		}
	}
}

// A service that is 3 s behind is shown by the least constant later: its first request takes 10 ms by the labels less 3 s.
func TestShiftIsTheLeast(t *testing.T) {
	l := mustRead(t, Options{}, otlpOf(call(-2990, -2910)))
	for _, want := range []string{
		"0 | A | begin | thread=call span=call id=0000000000000001.start kind=client trace=" + madeTrace,
		"0 | B | begin | clock=-2990 thread=serve span=serve id=0000000000000002.start kind=server trace=" + madeTrace,
		"80 | B | end | clock=-2910 thread=serve span=serve id=0000000000000002.end",
		`0 | A | send | thread=call msg=m1 to=B type=request label=serve`,
		`100 | A | recv | thread=call msg=m2 from=B type=reply label="reply to serve"`,
		"100 | A | end | thread=call span=call id=0000000000000001.end",
	} {
		if !slices.ContainsFunc(l.Events, func(e trace.Event) bool { return e.String() == want }) {
			t.Errorf("no event %q in:\n%v", want, l.Events)
		}
	}
	want := "B: its clock is behind, so its events are shifted by 2.99s. That is the smallest shift that makes " +
		"every message arrive after it was sent. A shift above 3.01s would make a reply arrive after its call had ended"
	if notes(l)[0] != want {
		t.Errorf("note: got %q, want %q", notes(l)[0], want)
	}
	if params := string(l.Header.Params); !strings.Contains(params, `"shifts":[{"service":"B","ms":2990}]`) {
		t.Errorf("parameters: got %s, want the shift in them", params)
	}
}

// Two calls that need the callee's clock now behind and now ahead: no constant will do, and each span is shifted alone.
func TestSpansAreShiftedAloneWhereNoConstantWillDo(t *testing.T) {
	doc := []made{
		{service: "A", name: "a", id: "1", kind: client, start: 0, end: 100},
		{service: "B", name: "b", id: "2", parent: "1", kind: server, start: -50, end: 20},
		{service: "B", name: "c", id: "3", kind: producer, start: 200, end: 210},
		{service: "A", name: "d", id: "4", parent: "3", kind: consumer, start: 190, end: 230},
	}
	l := mustRead(t, Options{}, otlpOf(doc))
	o := mustOrder(t, l)
	checkLog(t, l, o)
	at := func(id, what string) string {
		e := l.Events[event(t, o, id, what)]
		return fmt.Sprintf("%v, by its clock %v", e.At, e.Clock)
	}
	for _, c := range []struct{ id, what, want string }{
		{"2", "start", "0s, by its clock -50ms"}, {"2", "end", "70ms, by its clock 20ms"},
		{"4", "start", "200ms, by its clock 190ms"}, {"4", "end", "240ms, by its clock 230ms"},
	} {
		if got := at(c.id, c.what); got != c.want {
			t.Errorf("%s of span %s: got %s, want %s", c.what, c.id, got, c.want)
		}
	}
	if want := []string{"A: " + noConstant, "B: " + noConstant}; !slices.Equal(notes(l), want) {
		t.Errorf("notes: got %q, want %q", notes(l), want)
	}
}

const noConstant = "its clock is not off by a constant, so each span is shifted by the smallest amount that starts it after its causes"

// Two services that contradict each other, and those that they send to, one after another: they lose their constants, and
// no other service does. Spans keep their lengths, and their parts their places.
func TestContradictionStaysWhereItIs(t *testing.T) {
	doc := append(call(-2990, -2910),
		made{service: "W", name: "farther", id: "8", parent: "f", kind: consumer, start: -2000, end: -1990},
		made{service: "Z", name: "far", id: "a", parent: "1", kind: consumer, start: -5000, end: -4990}, // says more than the circle
		made{service: "X", name: "tick", id: "b", kind: producer, start: 200, end: 201},
		made{service: "Y", name: "on tick", id: "c", parent: "b", kind: consumer, start: 100, end: 110},
		made{service: "Y", name: "part", id: "7", parent: "c", kind: internal, start: 103, end: 109},
		made{service: "V", name: "right", id: "9", parent: "c", kind: consumer, start: 210, end: 220},
		made{service: "Y", name: "tock", id: "d", parent: "c", kind: producer, start: 300, end: 301},
		made{service: "X", name: "on tock", id: "e", parent: "d", kind: consumer, start: 150, end: 152},
		made{service: "Z", name: "far", id: "f", parent: "e", kind: consumer, start: -1000, end: -970})
	l := mustRead(t, Options{}, otlpOf(doc))
	o := mustOrder(t, l)
	checkLog(t, l, o)
	for _, m := range doc {
		from, to := l.Events[event(t, o, m.id, "start")], l.Events[event(t, o, m.id, "end")]
		if got, want := to.At-from.At, time.Duration(m.end-m.start)*time.Millisecond; got != want {
			t.Errorf("%s: takes %v, want %v", m.name, got, want)
		}
	}
	if apart := l.Events[event(t, o, "7", "start")].At - l.Events[event(t, o, "c", "start")].At; apart != 3*time.Millisecond {
		t.Errorf("a part starts %v after its whole, want 3ms", apart)
	}
	if params := string(l.Header.Params); !strings.Contains(params, `"shifts":[{"service":"B","ms":2990}]`) {
		t.Errorf("parameters: got %s, want the shift of B in them, and no other", params)
	}
	got, want := notes(l), []string{"W: " + noConstant, "X: " + noConstant, "Y: " + noConstant, "Z: " + noConstant} // V has no need of one
	if slices.Sort(got); len(got) != 5 || !slices.Equal(got[1:], want) {
		t.Errorf("notes: got %q, want that of B and %q", got, want)
	}
}

// Labels that go to and fro by years, call after call, do not add up without end.
func TestSpansShiftedAloneStayNear(t *testing.T) {
	years := func(n int64) int64 { return n * yearNanos / 1e6 }
	doc := []made{{service: "A", name: "root", id: "1", kind: internal, start: 0, end: 1}}
	for i := range 80 {
		m := made{service: "A", name: "n", id: fmt.Sprintf("%x", i+2), parent: fmt.Sprintf("%x", i+1), kind: kind(1 + i%2)}
		m.start = years(int64(9 - 18*(i%2)))
		m.end = m.start
		doc = append(doc, m)
	}
	l := mustRead(t, Options{}, otlpOf(doc))
	checkLog(t, l, mustOrder(t, l))
	if last, most := l.Events[len(l.Events)-1].At, time.Duration(2*maxShift); last < 0 || last > most {
		t.Errorf("the log takes %v, want %v at most", last, most)
	}
}

// The clock of one process may fall back within a span: that contradicts no other clock.
func TestPartBeforeItsWholeIsRaised(t *testing.T) {
	l := mustRead(t, Options{}, otlpOf([]made{
		{service: "A", name: "whole", id: "1", kind: server, start: 0, end: 50},
		{service: "A", name: "part", id: "2", parent: "1", kind: internal, start: -5, end: 40},
	}))
	if e := l.Events[len(l.Events)-2]; e.At != 40*time.Millisecond || len(notes(l)) > 0 {
		t.Errorf("got %v with notes %q, want the part's end at 40 and none", e, notes(l))
	}
}

// Of two replies, the one that came later limits how far the clock can be behind.
func TestMostIsThatOfTheTightestReply(t *testing.T) {
	doc := append(call(-2990, -2910),
		made{service: "A", name: "call", id: "3", kind: client, start: 200, end: 300},
		made{service: "B", name: "serve", id: "4", parent: "3", kind: server, start: 215 - 3000, end: 295 - 3000},
		made{service: "A", name: "call", id: "5", kind: client, start: 400, end: 500},
		made{service: "B", name: "serve", id: "6", parent: "5", kind: server, start: 415 - 3000, end: 420 - 3000})
	if got, want := notes(mustRead(t, Options{}, otlpOf(doc)))[0], "by 2.99s. That is the smallest shift that makes "+
		"every message arrive after it was sent. A shift above 3.005s would"; !strings.Contains(got, want) {
		t.Errorf("note: got %q, want %q in it", got, want)
	}
}

// Four services of which each is behind the one before, the last one first in the file.
func TestShiftsAddUp(t *testing.T) {
	var doc []made
	for i, name := range []string{"A", "B", "C", "D"} {
		late := int64(100 * i)
		in, out := fmt.Sprint(2*i+1), fmt.Sprint(2*i+2)
		doc = append([]made{
			{service: name, name: "in", id: in, kind: server, start: int64(i) - late, end: int64(20-i) - late},
			{service: name, name: "out", id: out, parent: in, kind: client, start: int64(i) - late, end: int64(20-i) - late},
		}, doc...)
		if i > 0 {
			doc[0].parent = fmt.Sprint(2 * i)
		}
	}
	params := string(mustRead(t, Options{}, otlpOf(doc)).Header.Params)
	if want := `"shifts":[{"service":"D","ms":297},{"service":"C","ms":198},{"service":"B","ms":99}]`; !strings.Contains(params, want) {
		t.Errorf("parameters: got %s, want %s", params, want)
	}
}

// A service on two hosts, of which the second is 2 s behind and serves a call of the first. Whether the file tells the hosts
// apart or not, the parts of the first one's span end before it does.
func TestHostsOfOneService(t *testing.T) {
	doc := []made{
		{service: "A", name: "in", id: "1", kind: server, start: 0, end: 50},
		{service: "A", name: "forward", id: "2", parent: "1", kind: client, start: 1, end: 49},
		{service: "A", name: "in", id: "3", parent: "2", kind: server, start: -2000, end: -1960},
	}
	later := "its clock on two is behind, so its events are shifted by 2.001s. That is the smallest shift that " +
		"makes every message arrive after it was sent. A shift above 2.009s would make a reply arrive after its " +
		"call had ended"
	for _, c := range []struct{ first, second, note string }{{"", "", noConstant}, {"one", "two", later}} {
		doc[0].host, doc[1].host, doc[2].host = c.first, c.first, c.second
		l := mustRead(t, Options{}, otlpOf(doc))
		o := mustOrder(t, l)
		checkLog(t, l, o)
		if !o.HappenedBefore(event(t, o, "2", "end"), event(t, o, "1", "end")) {
			t.Errorf("hosts %q: a part of the first host's span does not end before it", c.first+c.second)
		}
		if took := l.Events[event(t, o, "3", "end")].At - l.Events[event(t, o, "3", "start")].At; took != 40*time.Millisecond {
			t.Errorf("hosts %q: the second host's span takes %v, want 40ms", c.first+c.second, took)
		}
		if got, want := notes(l), []string{"A: " + c.note}; !slices.Equal(got, want) {
			t.Errorf("notes: got %q, want %q", got, want)
		}
		if j := mustRead(t, Options{}, jaegerOf(doc)); !slices.EqualFunc(l.Events, j.Events, trace.Event.Equal) {
			t.Errorf("hosts %q: Jaeger's form gives other events", c.first+c.second)
		}
		instances := strings.ReplaceAll(otlpOf(doc), `"attributes": [`, `"attributes": [{"key": "service.instance.id", "value": `+
			`{"stringValue": "same"}},`)
		if i := mustRead(t, Options{}, instances); !slices.EqualFunc(l.Events, i.Events, trace.Event.Equal) {
			t.Errorf("hosts %q: an instance that says less than the host's name gives other events", c.first+c.second)
		}
	}
}

// A part on another host than its whole is none, whatever its kind says: nobody is known to wait for it.
func TestPartOnAnotherHost(t *testing.T) {
	doc := call(10, 90)
	doc[1].service, doc[1].kind, doc[0].host, doc[1].host = "A", internal, "one", "two"
	o := mustOrder(t, mustRead(t, Options{}, otlpOf(doc)))
	if o.HappenedBefore(event(t, o, "2", "end"), event(t, o, "1", "end")) {
		t.Error("its end is before that of its parent")
	}
}

// What a message between two services is called: a request only where the kinds say that somebody waits.
func TestKindsNameMessages(t *testing.T) {
	for _, c := range []struct {
		parent, child kind
		want          string
	}{
		{client, server, "request"}, {producer, consumer, "message"}, {unspecified, unspecified, "message"},
		{client, unspecified, "message"}, {internal, server, "message"}, {client, consumer, "message"},
	} {
		doc := call(10, 90)
		doc[0].kind, doc[1].kind = c.parent, c.child
		l := mustRead(t, Options{}, otlpOf(doc))
		sent := slices.IndexFunc(l.Events, func(e trace.Event) bool { return e.Kind == trace.KindSend })
		if got, _ := l.Events[sent].Get("type"); got != c.want {
			t.Errorf("%v to %v: type %q, want %q", c.parent, c.child, got, c.want)
		}
	}
}

// The sentences for each kind of step.
func TestContradictionsAreSaidWithNames(t *testing.T) {
	doc := []made{
		{service: "A", name: "shop", id: "1", kind: internal, start: 0, end: 100, events: []int64{30, 20, -5, 120}},
		{service: "A", name: "ask", id: "2", parent: "1", kind: client, start: -1, end: 60},
		{service: "B", name: "answer", id: "3", parent: "2", kind: server, start: -3000, end: -2950},
		{service: "C", name: "mail", id: "4", kind: consumer, start: -7, end: -1, links: []string{"1"}},
		{service: "A", name: "sweep", id: "5", kind: internal, start: -7, end: -2, links: []string{"1"}},
	}
	got := Contradictions(mustOrder(t, mustRead(t, Options{}, otlpOf(doc))))
	want := []string{
		`"answer" of B appears to start 2.999s before its caller, "ask" of A`,
		`"mail" of C appears to end 1ms before the start of its linked span, "shop" of A`,
		`"sweep" of A appears to end 2ms before the start of its linked span, "shop" of A`,
		`"step 2" in "shop" of A appears to come 10ms before "step 1", which precedes it in the span`,
		`"step 3" in "shop" of A appears to come 25ms before "step 2", which precedes it in the span`,
		`"ask" of A appears to start 1ms before its predecessor, "shop" of A`,
		`"shop" of A appears to end 20ms before "step 4", which precedes it in the span`,
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	ahead := Contradictions(mustOrder(t, mustRead(t, Options{TrustStatus: true}, otlpOf(call(3010, 3090)))))
	const early = `"call" of A appears to end 2.99s before the end of its call, "serve" of B`
	if want := []string{early}; !slices.Equal(ahead, want) {
		t.Errorf("ahead: got %q, want %q", ahead, want)
	}
}
