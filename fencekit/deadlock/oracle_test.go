package deadlock

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/graph"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// written reads events such as "A hold x; D declare-deadlock members=A". A bare word is a lock.
func written(story string) (*trace.Log, error) {
	var text strings.Builder
	for i, event := range strings.Split(story, ";") {
		words := append(strings.Fields(event), "", "", "")
		if words[2] != "" && !strings.Contains(words[2], "=") {
			words[2] = "lock=" + words[2]
		}
		fmt.Fprintf(&text, "%d | %s | %s | %s\n", i, words[0], words[1], strings.Join(words[2:], " "))
	}
	return trace.Read(strings.NewReader(text.String()))
}

func audited(story string) (audit.Report, error) {
	l, err := written(story)
	if err != nil {
		return audit.Report{}, err
	}
	return Family.Audited().Audit(l)
}

func nonZero(r audit.Report) string {
	found := sliceutil.Where(r.Counters, func(c audit.Counter) bool { return c.Value != 0 })
	return strings.Join(sliceutil.Map(found, func(c audit.Counter) string { return fmt.Sprint(c.Name, "=", c.Value) }), " ")
}

const (
	half     = "A hold x; B hold y; A wait y; "
	both     = half + "B wait x; "
	branched = "A.1 hold x; B.2 hold y; B.1 wait x; A.2 wait y; "
	queued   = "A hold x mode=shared; C hold y; B wait x; C wait x mode=shared; A wait y; "
	declared = "D declare-deadlock members=A,B"
)

var stories = []struct {
	name, story, counters string
	noPhantom             audit.Outcome
}{
	{"real", both + "A sighs; " + declared + "; B abort; B free y; A got y", "real_deadlock=1 aborted=1", audit.OK},
	{"no cycle", half + declared, "phantom_deadlock=1", audit.Violated},
	{"merged", branched + declared + "; B abort reason=victim; A.1 free x; B.2 free y",
		"phantom_deadlock=1 cycle_only_when_collapsed=1 aborted=1", audit.Violated},
	{"held to the end", "A.1 hold x scope=end; B.2 hold y scope=end; B.1 wait x; A.2 wait y; " + declared, "real_deadlock=1", audit.OK},
	{"stale", half + "B free y; A got y; B wait x; " + declared, "phantom_deadlock=1 cycle_only_over_time=1", audit.Violated},
	{"bystander", both + "C wait x; " + declared + "; C abort reason=victim", "real_deadlock=1 aborted=1 wrong_victim=1", audit.OK},
	{"bystander named", both + "C wait x; " + declared + ",C; C abort", "real_deadlock=1 aborted=1 wrong_victim=1", audit.OK},
	{"the next transaction", both + declared + "; B abort reason=timeout; B hold z; B abort reason=victim",
		"real_deadlock=1 aborted=2 wrong_victim=1", audit.OK},
	{"two initiators", both + declared + "; B abort; " + declared + "; A abort",
		"real_deadlock=1 redundant_declaration=1 aborted=2 redundant_abort=1", audit.OK},
	{"abort before the cycle", half + "A abort reason=victim; B wait x; " + declared, "phantom_deadlock=1 aborted=1", audit.Violated},
	{"more than the broken cycle", both + "C wait x; B abort reason=victim; " + declared + ",C",
		"phantom_deadlock=1 cycle_only_over_time=1 aborted=1", audit.Violated},
	{"dissolved by itself", both + "B abort reason=timeout; " + declared, "phantom_deadlock=1 cycle_only_over_time=1 aborted=1", audit.Violated},
	{"a cycle of others", both + "C hold z; E wait z; D declare-deadlock members=C,E", "phantom_deadlock=1 ends_in_deadlock=1", audit.Violated},
	{"no members", both + "D declare-deadlock", "real_deadlock=1", audit.OK},
	{"upgrades", "A hold x mode=shared; B hold x mode=shared; A wait x; B wait x; " + declared, "real_deadlock=1", audit.OK},
	{"begins late", "A wait y; B wait x; " + declared, "", audit.Unknown},
	{"strangers", half + "D declare-deadlock members=X,Y", "", audit.Unknown},
	{"orphan", half + "A give-up; C wait x", "orphan_lock=1", audit.OK},
	{"granted too late", "B hold y; A wait y; A give-up; B free y; A got y", "orphan_lock=1", audit.OK},
	{"orphan cleared by hand", half + "A give-up; operator free x", "orphan_lock=1", audit.OK},
	{"waits for its own orphan", half + "A give-up; A wait x", "orphan_lock=1", audit.OK},
	{"leaves tidily", half + "A give-up; A free x", "", audit.OK},
	{"a reader behind a writer", queued + declared + ",C victim=B; B abort reason=victim", "real_deadlock=1 aborted=1", audit.OK},
	{"only readers", "A hold x mode=S; B hold y mode=S; A wait y mode=S; B wait x mode=S; " + declared, "phantom_deadlock=1", audit.Violated},
	{"a reader before a writer", "A hold x mode=S; C hold y; C wait x mode=S; B wait x; A wait y", "", audit.OK},
	{"wrong victim named", both + declared + " victim=C; C abort", "real_deadlock=1 aborted=1 wrong_victim=1", audit.OK},
	{"whatever the reason", both + declared + " victim=C; C abort reason=40P01", "real_deadlock=1 aborted=1 wrong_victim=1", audit.OK},
	{"capitals", both + declared + "; C abort reason=Deadlock", "real_deadlock=1 aborted=1 wrong_victim=1", audit.OK},
	{"abort first", both + "B abort; A got y; " + declared + " victim=B", "real_deadlock=1 aborted=1", audit.OK},
	{"wrong abort first", both + "C abort; " + declared + " victim=C", "real_deadlock=1 aborted=1 wrong_victim=1", audit.OK},
	{"timeout first", both + "B abort reason=timeout; " + declared + " victim=B; B hold z; B abort reason=user",
		"phantom_deadlock=1 cycle_only_over_time=1 aborted=2", audit.Violated},
	{"a name used again", "A hold x; A commit; A free x; A begin; A hold x", "", audit.OK},
}

func TestStories(t *testing.T) {
	for _, c := range stories {
		if r, err := audited(c.story); err != nil || nonZero(r) != c.counters || r.Verdicts[0].Outcome != c.noPhantom {
			t.Errorf("%s: %s, %v, %v; want %s, %v", c.name, nonZero(r), r.Verdicts, err, c.counters, c.noPhantom)
		}
	}
}

func TestCitus(t *testing.T) {
	text := frame.Must(os.ReadFile("../trace/testdata/cases/41-citus-phantom-deadlock.md"))
	r := frame.Must(Family.Audited().Audit(frame.Must(trace.ReadMarkdown(bytes.NewReader(text)))[0]))
	if got, want := nonZero(r), "phantom_deadlock=1 cycle_only_when_collapsed=1 aborted=1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if !strings.Contains(fmt.Sprint(r.Findings), "it loses 1 lock and 3ms of work") {
		t.Errorf("no lost work in %v", r.Findings)
	}
}

func TestBadLogs(t *testing.T) {
	for story, want := range map[string]string{
		"A hold x mode=IX":             `line 1 (A hold): field mode is "IX": must be shared`,
		"A hold x; A wait":             "line 2 (A wait): field lock is missing",
		"A hold x; A wait x":           "line 2 (A wait): the transaction waits for itself",
		"A hold x; S free x txn=B":     "line 2 (B free): unlock without a lock",
		"A hold x; A commit; A wait y": "line 3 (A wait): an operation after the commit at line 2",
	} {
		if _, err := audited(story); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", story, err, want)
		}
	}
}

func FuzzAudit(f *testing.F) {
	for _, c := range stories {
		f.Add(c.story)
	}
	f.Fuzz(func(t *testing.T, story string) {
		if l, err := written(story); err == nil {
			Graphs(l)
			sketch(l)
			if r, err := audited(story); err == nil && strings.Contains(nonZero(r), "phantom") != (r.Verdicts[0].Outcome == audit.Violated) {
				t.Errorf("%s, but %v", nonZero(r), r.Verdicts[0])
			}
		}
	})
}

// Every interleaving, against hindsight, which needs no graph: there is a deadlock exactly if those who wait now cannot all get on, even
// when everybody who runs finishes at once.
func TestOracleAgainstHindsight(t *testing.T) {
	workloads, visited, deadlocks := []string{ring, twoCycles}, 0, 0
	if testenv.Long() {
		workloads = allPrograms(3, 6)
	}
	var visit func(programs string, turns []int, before int)
	visit = func(programs string, turns []int, before int) {
		l, _ := Interleave(programs, turns...)
		events := len(l.Events)
		if events == before {
			return
		}
		want := isStuck(l)
		l.Add(l.Events[events-1].At, "D", trace.KindDeclareDeadlock)
		if o := observe(l); (o.cycles != nil) != want || (o.declarations[0].is == genuine) != want {
			t.Fatalf("%s, turns %v: cycles %v, and stuck is %v", programs, turns, o.cycles, want)
		}
		if visited++; want {
			deadlocks++
		}
		for txn := 1; txn <= 3; txn++ {
			visit(programs, append(slices.Clip(turns), txn), events)
		}
	}
	for _, programs := range workloads {
		for txn := 1; txn <= 3; txn++ {
			visit(programs, []int{txn}, 0)
		}
	}
	if deadlocks == 0 || deadlocks == visited {
		t.Errorf("%d of %d prefixes deadlock", deadlocks, visited)
	}
}

func isStuck(l *trace.Log) bool {
	holder, wants := map[string]string{}, map[string]string{}
	for _, e := range l.Events {
		if delete(wants, e.Actor); e.Kind == trace.KindWait {
			wants[e.Actor] = e.First("lock")
		} else {
			holder[e.First("lock")] = e.Actor
		}
	}
	for range len(wants) {
		for txn, item := range wants {
			if wants[holder[item]] == "" {
				delete(wants, txn)
			}
		}
	}
	return len(wants) > 0
}

// repeated writes a story n times, with # as its number and + as the next.
func repeated(story string, n int) *trace.Log {
	l, _ := written(strings.Join(sliceutil.Map(sliceutil.UpTo(n), func(i int) string {
		return strings.NewReplacer("#", fmt.Sprint(i), "+", fmt.Sprint(i+1)).Replace(story)
	}), ";"))
	return l
}

var longStories = []string{
	"H hold x; T# wait x mode=shared",
	"T+ hold x+; T# wait x+", "T+ hold x+; T+ wait x#", "H hold x; T# wait x", "A hold x#", "T# hold x mode=shared; W wait x",
	both + declared + "; B abort; A got y; A free x; A free y",
}

func TestLongLogsNeedFewSteps(t *testing.T) {
	for _, story := range longStories {
		l := repeated(story, 500)
		if o := observe(l); o.steps > stepsPerEvent/2*len(l.Events) || o.invalid != nil {
			t.Errorf("%s: %d steps for %d events, %v", story, o.steps, len(l.Events), o.invalid)
		}
	}
	if err := reject(repeated("A hold x#; A crash", 3000)); err == nil || !strings.Contains(err.Error(), "too large") {
		t.Errorf("a log that takes quadratic time: %v", err)
	}
}

func BenchmarkOracle(b *testing.B) {
	l := logOf(b, "chandy-misra-haas", protocol.Setting{N: 8}.With("transactions", "200"))
	for b.Loop() {
		observe(l)
	}
	b.ReportMetric(float64(b.N*len(l.Events))/b.Elapsed().Seconds(), "events/s")
}

func TestGraphsOfAPhantom(t *testing.T) {
	l, _ := written(branched + declared)
	got := sliceutil.Map(Graphs(l), func(g *graph.Graph) []string { return sliceutil.Map(g.Edges, g.Name) })
	if want := "[[A→B B→A] [B.1→A.1 A.2→B.2]]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestGraphOfAQueue(t *testing.T) {
	g := Graphs(frame.Must(written(queued + declared)))[0]
	if got, want := fmt.Sprint(sliceutil.Map(g.Edges, g.Name)), "[B→A C→B A→C]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestRemarks(t *testing.T) {
	for story, want := range map[string]string{
		"A hold x; B hold x":                       "A and B both hold x",
		"A hold x; B hold x mode=S":                "A and B both hold x",
		"A hold x; B wait x; B got x":              "A loses x when B gets it",
		half + "B wait X":                          "B waits for X, which nobody has held",
		"D declare-deadlock members=tx.1,tx.2":     "tx.1 and tx.2 are branches of one transaction",
		"A hold x mode=ShareLock; B hold x mode=S": "[]",
		"A hold x; B wait x wounds=A; B hold x":    "[]",
		branched + declared:                        "[]",
	} {
		if r, err := audited(story); err != nil || !strings.Contains(fmt.Sprint(r.Remarks), want) {
			t.Errorf("%s: %v, %v; want %s", story, r.Remarks, err, want)
		}
	}
}

func TestRoutineAbortsAreNoFindings(t *testing.T) {
	r := frame.Must(Family.Audited().Audit(logOf(t, "wait-die", protocol.Setting{N: 4})))
	if r.Found != 0 || len(r.Remarks) != 0 || !strings.HasPrefix(nonZero(r), "aborted=") {
		t.Errorf("%s, %v, %v", nonZero(r), r.Findings, r.Remarks)
	}
}

func TestWaitsAtTheEnd(t *testing.T) {
	for end, want := range map[string]audit.Outcome{"": audit.Unknown, "; A got y": audit.Unknown, "; A got y; A commit": audit.OK} {
		l := frame.Must(written(half + "B commit" + end))
		if v := Family.JudgeBy(Resolved, l, false); v.Outcome != want || math.IsNaN(slowest(l)) != (end == "") {
			t.Errorf("%q: %v, and the slowest takes %v ms", end, v, slowest(l))
		}
	}
}

func TestSketchGivesLocksTheirLanes(t *testing.T) {
	l := sketch(frame.Must(written(both + "B abort; A got y")))
	got := strings.Join(sliceutil.Map(l.Events, func(e trace.Event) string { return e.Actor + " " + string(e.Kind) }), "; ")
	if want := "A.x got; B.y got; A.y wait; B.x wait; B.y free; B.x give-up; B abort; A.y got"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
