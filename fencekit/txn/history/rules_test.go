package history

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// logOf reads a history in any form, or events like "S write txn=A obj=x" between slashes.
func logOf(t testing.TB, text string) *trace.Log {
	t.Helper()
	l, err := Read([]byte(text))
	if !Recognises([]byte(text)) {
		var b strings.Builder
		for i, event := range strings.Split(text, " / ") {
			fmt.Fprintf(&b, "%d | %s\n", i, strings.Replace(event, " ", " | ", 2))
		}
		l, err = trace.Read(strings.NewReader(b.String()))
	}
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return l
}

// during returns a committed transaction with its times.
func during(from, to int, value string) string {
	return fmt.Sprintf("{:type :invoke :time %d :value [%s]}\n{:type :ok :time %[3]d :value [%[2]s]}\n", from, value, to)
}

func TestClassesOfHistories(t *testing.T) {
	const a, b = "S write txn=A obj=x", "S read txn=B obj=x"
	const both = " / S commit txn=A / S commit txn=B"
	// The initials of the outcomes: conflict, view, final state, no cascade, and in some rows strict and recoverable.
	for _, c := range []struct{ text, want, says string }{
		{"H1: R₁[x], W_1[x]; C1 → r2(x)c2 # serial", "OOOO", "order T1, T2"},
		{"r1(x) r2(x) w1(x) w2(x) c1 c2", "VVVO", "T2 read x without seeing T1's write"},
		{"r1(x) w2(x) w1(x) w3(x)", "VOOO", "T2 wrote x and T1 overwrote it"},
		{"r2(x) w2(x) r1(x) r1(y) r2(y) w2(y) c1 c2", "VVOV", "T2 wrote x before T1 read it"},
		{"r1(x) w2(x) w3(x) w4(x) w5(x) w1(x)", "VVVO", "T1 → T5 → T1"},
		{"w1(x) r2(x) a1 c2", "VUUV", "T1, which aborted"},
		{"w1(x) a1 r2(x) c2", "OOOO", "1 committed"},
		{"w1(x) r2(x) c2", "UUUV", "has not committed"},
		{"w1(x) r2(x)", "OOOU", "T1, T2"},
		{"r1(x) w2(x) w2(y) c2 r1(y@0) c1", "OOOO", "T1, T2"},
		{"r1(x) w2(x) w2(y) c2 r1(y) c1", "VVOO", "cycle"},
		{"w1(x=1) c1 r2(x=7) c2", "UUUU", "which write T2 saw"},
		{"w1(x=1) w1(x=2) c1 r2(x@1=1) c2", "VVOO", "cycle"},
		{"w1(x) r1(x@0) c1", "VVOO", "its own last write"},
		{a + " ver=2 / S write txn=B obj=x ver=1" + both, "OOOO", "B, A"},
		{a + " / S write txn=B obj=x / S commit txn=A ver=9 / S commit txn=B ver=3", "OOOO", "B, A"},
		{"S read txn=A obj=x from=A / " + a + " / S commit txn=A", "OOOO", "order A"},
		{a + " / " + b + " / C commit txn=A / C commit txn=B", "OOOU", "A, B"},
		{a + " / " + b + " ver=0" + both, "UUUU", "which write"},
		{a + " / S read txn=B key=x" + both, "UUUU", "line 2"},
		{a + " / S update txn=B obj=x" + both, "UUUU", `B uses x in line 2 by the unknown event "update"`},
		{a + " / S outcome txn=A is=COMMITTED", "OOOO", "order A"},
		{a + " / S commit txn=A / S outcome txn=B is=commited", "UUUU", `B in line 3 is "commited"`},
		{a, "UUUO", "no transaction commits"},
		{a + " value=1 / S read txn=A obj=x from=A value=2" + both, "UUUU", "2 is not what it had last written"},
		{a + " value=1 / " + a + " value=2 / S read txn=A obj=x from=A value=1" + both, "VVOO", "its own last write"},
		{"w1(x=50) c1 r2(x=50.0) c2", "OOOO", "T1, T2"},
		{"r1(x=0) w1(x=1) c1 r2(x=0) w2(x=1) c2", "VVVO", "T2 read x without seeing T1's write"},
		{"w1(x) c1 w2(x=1) c2 r3(x=0) c3", "UUUUUU", "r2(x@0)"},
		{"w1(x=1) r2(x=0) c1 c2", "OOOOOO", "T2, T1"},
		{"w1(x=1) w2(y=1) r1(y=0) r2(x=0) c1 c2", "VVOOVO", "cycle"},
		{"w1(x=5) a1 w2(x=6) r3(x=5) c2 c3", "UUUUUU", "which write"},
		{"w1(x) r2(x) c1 c2", "OOOVOO", "T1, T2"},
		{"w1(x) r2(x) c2 c1", "OOOVOV", "T1, T2"},
		{"w1(x) r2(x) a1 a2 r3(x) c3", "OOOVOO", "T3"},
		{"w1(x) r2(x) c2 a1", "VUUVVV", "aborted"},
		{"w1(x) r2(x) w3(y)", "OOOUUU", "T1, T2"},
		{"r1(x) w2(x) c2 w3(y) c3 w1(y) c1", "OOOOVO", "T3, T1, T2"},
		{"r1(x) w2(x) b3 c2 w3(y) c3 w1(y) c1", "OOOOOO", "T3, T1, T2"},
		{a + " / S commit txn=A / " + b + " from=initial / S commit txn=B", "OOOOUO", "B, A"},
		{"S begin txn=A / " + a + " / S commit txn=A / S begin txn=B / " + b + " from=initial / S commit txn=B", "OOOOVO", "B, A"},
		{oks("[:append :x 1] [:append :y 1]", "[:append :x 2] [:append :y 2]", "[:append :x 3] [:append :y 3]",
			"[:r :x [1 2 3]] [:r :y [2 1 3]]"), "VVVUVU", "T1 appended to y before T0 did"},
		{oks("[:append :x 1]", "[:append :x 2] [:r :x [1 2]]"), "OOOUUU", "T0, T1"},
		{during(1, 2, "[:w :x 1]") + during(3, 4, "[:r :x 1]"), "OOOUOO", "T1, T3"},
		{during(3, 4, "[:w :x 1]") + during(1, 2, "[:r :x 1]"), "OOOUVV", "T1, T3"},
		{during(1, 4, "[:w :x 1]") + during(2, 3, "[:r :x nil]"), "OOOOOO", "T3, T1"},
		{"items: x, X, x1, x2\nr1(X) w2(x) w1(X) w1(x1) w2(x2)", "OOOO", "2 committed"},
		{oks("[:r :x []] [:append :y 1]", "[:r :y []] [:append :x 1]"), "VVVO", "cycle"},
		{a + " / S commit txn=A / R abort txn=A", "UUUO", "both committed and aborted"},
	} {
		all, _ := Of(logOf(t, c.text)).Conflicts().verdicts()
		got := ""
		for _, v := range all {
			got += v.Outcome.String()[:1]
		}
		if !strings.HasPrefix(got, c.want) || !strings.Contains(all[0].Sentence, c.says) {
			t.Errorf("%s: got %s, %q; want %s, %q", c.text, got, all[0].Sentence, c.want, c.says)
		}
	}
}

func randomHistory(seed uint64) (text string) {
	r := rand.New(rand.NewPCG(seed, 1))
	for range 3 + r.IntN(9) {
		text += fmt.Sprintf("%c%d(%c) ", "rw"[r.IntN(2)], 1+r.IntN(4), "xyz"[r.IntN(3)])
	}
	return text
}

// symbolic runs operations with each write as a term of its transaction's earlier reads. It returns what they read and leave.
func symbolic(h *History, ops []int) (reads, state string) {
	values, known := make([]string, len(h.Items)), make([]string, len(h.Txns))
	for _, i := range ops {
		if o := h.Ops[i]; o.Writes {
			values[o.Item] = fmt.Sprintf("f%d(%s)", i, known[o.Txn])
		} else {
			known[o.Txn] += values[o.Item] + ","
		}
	}
	return strings.Join(known, ";"), strings.Join(values, ";")
}

func conflict(h *History, i, j int) bool {
	a, b := h.Ops[i], h.Ops[j]
	return i < j && a.Txn != b.Txn && a.Item == b.Item && (a.Writes || b.Writes)
}

// byDefinition says whether a serial order keeps the conflicts, the view, the final state, and the reads alone.
func byDefinition(h *History, order []int) [4]bool {
	var ops []int
	for _, t := range order {
		ops = append(ops, h.Txns[t].Ops...)
	}
	kept := true
	for k, j := range ops {
		kept = kept && !slices.ContainsFunc(ops[k:], func(i int) bool { return conflict(h, i, j) })
	}
	reads, state := symbolic(h, ops)
	wantReads, wantState := symbolic(h, slices.Sorted(slices.Values(ops)))
	return [4]bool{kept, reads == wantReads && state == wantState, state == wantState, reads == wantReads}
}

// asRegisters hides the order of versions.
func asRegisters(h *History) (text string) {
	x := exporter{Conflicts: h.Conflicts(), syntax: ednSyntax, registers: true}
	for _, t := range h.Txns {
		text += "{:type :ok :value ["
		for _, op := range t.Ops {
			text += x.stepOf(op, true)
		}
		text += "]}\n"
	}
	return text
}

func TestVerdictsAgainstTheDefinitions(t *testing.T) {
	testenv.Slow(t)
	classes := map[[3]bool]bool{}
	for seed := range uint64(1200) {
		text := randomHistory(seed)
		c := Of(logOf(t, text)).Conflicts()
		var want [4]bool
		for _, order := range interleavings(slices.Repeat([]int{1}, len(c.Txns))) {
			for k, holds := range byDefinition(c.History, order) {
				want[k] = want[k] || holds
			}
		}
		classes[[3]bool(want[:3])] = true
		v, order := c.Verdict()
		for k, got := range []audit.Verdict{v, c.View(), c.FinalState(), Serialisable(logOf(t, asRegisters(c.History)))} {
			if got.Outcome == audit.Unknown || (got.Outcome == audit.OK) != want[k] {
				t.Fatalf("%s: verdict %d is %v, want %v", text, k, got, want)
			}
		}
		if want[0] && !byDefinition(c.History, order)[0] {
			t.Fatalf("%s: the order %v reverses a conflict", text, order)
		}
		for k, e := range c.Cycle {
			if !conflict(c.History, e.First, e.Then) || c.Ops[e.Then].Txn != c.cycleTxns()[(k+1)%len(c.Cycle)] {
				t.Fatalf("%s: %v is no cycle of conflicts", text, c.Cycle)
			}
		}
	}
	if len(classes) != 4 {
		t.Errorf("the histories do not separate the three classes: %v", classes)
	}
}

func TestExportKeepsTheVerdict(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(1500) {
		text := randomHistory(seed) + []string{"", "c1 a2 c3 c4", "c4 c3 c2 c1", "c2 c3", "a1 c4 c2"}[seed%5]
		l := logOf(t, text)
		var out bytes.Buffer
		if err := []func(io.Writer, *trace.Log) error{WriteEDN, WriteJSONLines}[seed%2](&out, l); err != nil {
			if seed%5 >= 3 && Serialisable(l).Outcome != audit.OK && strings.Contains(err.Error(), "has no outcome") {
				continue
			}
			t.Fatal(err)
		}
		if got, want := Serialisable(logOf(t, out.String())), Serialisable(l); got.Outcome != want.Outcome {
			t.Fatalf("%s: got %v, want %v\n%s", text, got, want, &out)
		}
	}
}

func TestExportDoesNotHideACycleOfWrites(t *testing.T) {
	l := logOf(t, "S write txn=A obj=x ver=unknown / S read txn=B obj=x from=A / S write txn=B obj=y / S write txn=A obj=y / "+
		"S commit txn=A / S commit txn=B")
	if err := WriteEDN(io.Discard, l); !strings.Contains(fmt.Sprint(err), "violation would be lost") {
		t.Errorf("got %v", err)
	}
}

func TestNoPartOfAGoodHistoryIsAccused(t *testing.T) {
	for seed := range uint64(300) {
		l := logOf(t, randomHistory(seed)+"c1 a2 c3 c4")
		for _, rule := range []func(*trace.Log) audit.Verdict{Serialisable, Cascadeless, Atomic} {
			for cut := 0; cut < len(l.Events) && rule(l).Outcome == audit.OK; cut++ {
				for _, early := range []bool{true, false} {
					if v := rule(protocol.Part(l, func(e *trace.Event) bool { return e.Seq < cut == early })); v.Outcome == audit.Violated {
						t.Fatalf("seed %d, cut at %d: %v", seed, cut, v)
					}
				}
			}
		}
	}
}

// serialLog has transactions of two reads and two writes, one after the other.
func serialLog(ops, items int) *trace.Log {
	l, r := newLog(), rand.New(rand.NewPCG(1, 1))
	for t := range ops / 4 {
		txn := trace.S("txn", fmt.Sprint("T", t))
		for _, kind := range []trace.Kind{trace.KindRead, trace.KindRead, trace.KindWrite, trace.KindWrite} {
			l.Add(0, "S", kind, txn, trace.N("obj", int64(r.IntN(items))))
		}
		l.Add(0, "S", kindCommit, txn)
	}
	return l
}

func TestLimits(t *testing.T) {
	l := serialLog(32_000, 1)
	if c := Of(l).Conflicts(); len(c.Edges) > 2*len(c.Ops) || c.View().Outcome != audit.Unknown {
		t.Errorf("got %d edges and %v", len(c.Edges), c.View())
	}
	if err := WriteEDN(io.Discard, l); err == nil || !strings.Contains(err.Error(), "list elements") {
		t.Errorf("an export of quadratic size: got %v", err)
	}
	if g := Graphs(l)[0]; len(g.Nodes) != maxDrawn || !strings.Contains(g.Title, "of 8000") {
		t.Errorf("got %d nodes under %q", len(g.Nodes), g.Title)
	}
}

func BenchmarkMillionOperations(b *testing.B) {
	for _, c := range []struct {
		name  string
		items int
		want  audit.Outcome
	}{{"spread", 10_000, audit.OK}, {"hot", 1, audit.OK}, {"hot-cycle", 1, audit.Violated}} {
		b.Run(c.name, func(b *testing.B) {
			l := serialLog(1_000_000, c.items)
			if c.want == audit.Violated {
				l.Events[0].Fields = l.Events[len(l.Events)-2].Fields // the last transaction read before all others
			}
			for b.Loop() {
				if v := Serialisable(l); v.Outcome != c.want {
					b.Fatal(v)
				}
			}
		})
	}
}

func BenchmarkAnOutcomeForEachWrite(b *testing.B) {
	l := newLog()
	for _, kind := range []trace.Kind{trace.KindWrite, kindCommit} {
		for id := range int64(16_000) {
			l.Add(0, "S", kind, trace.S("txn", "A"), trace.S("obj", "x"), trace.N("id", id))
		}
	}
	for b.Loop() {
		Serialisable(l)
	}
}
