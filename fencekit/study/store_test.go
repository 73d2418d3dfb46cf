package study

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

// These rules restate the built-in ones.
var (
	anyToken   = Store("any", func(Arrival) bool { return true })
	notBelow   = Store("not-below", func(a Arrival) bool { return a.Token >= a.Highest })
	onlyAbove  = Store("above", func(a Arrival) bool { return a.Token > a.Highest })
	beforeEnd  = Store("before-end", func(a Arrival) bool { return a.Left > 0 })
	timelyRule = Store("timely", func(a Arrival) bool { return a.Token >= a.Highest && a.Left > -a.Duration("grace") })
)

// wary is a posture that depends on the store's answers.
var wary = Posture("wary", func(c Client) bool {
	return c.Left > c.Margin && !slices.ContainsFunc(c.RecentWrites(1), func(w PastWrite) bool { return w.Refused })
})

func TestStoresThatRestateABuiltInRuleEqualIt(t *testing.T) {
	testenv.Slow(t)
	for _, set := range settings {
		own := "postures=any,not-below,check+any,check+not-below,wary+any,wary+not-below"
		builtIn := "postures=unprotected,fencing,check,check+fencing,wary,wary+fencing"
		if !slices.Contains(set, "fence=reads+writes") { // strict ignores the writer's own read
			own, builtIn = own+",above", builtIn+",strict"
		}
		words := append([]string{"margin=1s,0s", "trials=25", "rows=trials", "warm-up=30s"}, set...)
		for _, more := range [][]Option{{wary}, {wary, destroyed, noFaults}} {
			got := With(append(more, anyToken, notBelow, onlyAbove)...).Sweep(append(words, own)...)
			wantCells(t, set, got, With(more...).Sweep(append(words, builtIn)...), "posture")
		}
	}
}

// The posture validated asks the service, and a store has only the stamp. They differ only if a lease ends early.
func TestAStoreThatReadsTheStampEqualsValidated(t *testing.T) {
	for _, c := range []struct {
		set   []string
		equal bool
	}{
		{[]string{"sources=pauses+steps+drift", "drift=-90000", "step=uniform(150ms,2.5s)", "step-every=exp(2s)"}, true},
		{[]string{"failover=consensus", "writes=3", "wire=exp(2s)", "sources=all", "rmw=true"}, true},
		{[]string{"failover=lossy", "failover-every=exp(5s)", "warm-up=0s"}, false},
		{[]string{"release=uncompared"}, false},
	} {
		got := With(beforeEnd).Sweep(append(c.set, "postures=before-end", "trials=40", "rows=trials")...)
		want := Sweep(append(c.set, "postures=validated", "trials=40", "rows=trials")...)
		if equal := slices.Equal(cells(got, "posture"), cells(want, "posture")); equal != c.equal {
			t.Errorf("%v: equal = %v, want %v", c.set, equal, c.equal)
		}
		if slices.Max(frame.Must(frame.Col[int64](got.f, "refused_live"))) > 0 {
			t.Errorf("%v: a write was refused before the stamped end of its lease", c.set)
		}
	}
}

func TestArrivalAgreesWithTheTrial(t *testing.T) {
	var got []Arrival
	admit := func(a Arrival) bool { return a.Token%3 != 0 }
	recording := Store("recording", func(a Arrival) bool {
		got = append(got, Arrival{Token: a.Token, Highest: a.Highest, Left: a.Left, Idle: a.Idle, Raised: a.Raised})
		return admit(a)
	})
	var want []Arrival
	oracle := Metric("oracle", func(run Trial) float64 {
		var highest int64
		var applied, raised time.Duration
		for _, w := range run.Writes {
			a := Arrival{Token: w.Token, Highest: highest, Idle: w.Arrive - applied, Raised: w.Arrive - raised}
			a.Left = run.Grants[w.Grant].At + run.Params.Lease - w.Arrive
			want = append(want, a)
			if admit(a) {
				applied = w.Arrive
			}
			if admit(a) && w.Token > highest {
				highest, raised = w.Token, w.Arrive
			}
		}
		return 0
	})
	With(recording, oracle).Sweep("postures=recording", "trials=1", "end=cut",
		"failover=lossy", "failover-every=exp(20s)")
	if len(want) < 10 || fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
}

func TestAGraceLeadsFromValidatedToFencing(t *testing.T) {
	timely := func(grace string) Table {
		return With(timelyRule, Param("grace", grace)).Sweep("postures=timely", "end=cut")
	}
	wantCells(t, "grace 0s", timely("0s"), Sweep("postures=validated", "end=cut"), "posture")
	wantCells(t, "grace 1h", timely("1h"), Sweep("postures=fencing", "end=cut"), "posture")
	for grace, want := range map[string]string{"0s": "0", "500ms": "54", "1h": "408"} {
		if got := timely(grace).column("unlocked_applied").Text(0); got != want {
			t.Errorf("grace %s: %s late writes were applied, want %s", grace, got, want)
		}
	}
}

func TestLanesFollowAStore(t *testing.T) {
	m := With(timelyRule, wary, Param("grace", "500ms"))
	title, caption, _ := m.Sweep("postures=timely,wary", "trials=1", "warm-up=0s").Where("posture", "timely").
		Lanes(707).Words()
	if !strings.HasPrefix(title, "Seven unlocked writes are refused.") ||
		!strings.Contains(caption, "own store timely") {
		t.Errorf("got %q and %q", title, caption)
	}
	for _, set := range settings {
		words := append(set, "postures=timely,check+timely,wary+timely", "seed=5", "trials=1", "rows=trials")
		table := m.Sweep(words...)
		for i := range table.f.Rows() {
			wantCounts(t, row(table, i).log(5), row(table, i))
		}
	}
}

func TestAStoreIsADefaultPostureOnlyOnItsOwn(t *testing.T) {
	got := frame.Must(frame.Col[string](With(notBelow, mine).Sweep("trials=1").f, "posture"))
	if want := []string{"unprotected", "check", "fencing", "mine", "not-below"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestRareSamplingAssumesNothingAboutAStore(t *testing.T) {
	swept := With(anyToken, notBelow).Sweep(oneFault("postures=unprotected,fencing,any,not-below", "trials=4000")...)
	basis := func(column, posture string) string {
		return swept.Where("posture", posture).column(column + "_basis").Text(0)
	}
	if basis("work_destroyed", "fencing") != evidence.Prevented ||
		basis("refused", "unprotected") != evidence.Prevented {
		t.Error("the built-in postures prevent nothing")
	}
	if basis("work_destroyed", "not-below") == evidence.Prevented || basis("refused", "any") == evidence.Prevented {
		t.Error("a user's rule counts as a proof")
	}
	if rates := floats(swept, "unlocked_applied_per_write"); !(rates[0] > 0) || !slices.Equal(rates[:2], rates[2:]) {
		t.Errorf("late writes applied: got %v, want the first two twice", rates)
	}
	one := swept.Where("posture", "not-below")
	seed := frame.Must(frame.Cell[int64](one.f, "refused_seed", 0))
	if title, _, _ := one.Lanes(uint64(seed)).Words(); !strings.Contains(title, "the store refuses") {
		t.Errorf("the lanes of a refusal have the title %q", title)
	}
}

func TestAPanicInAStoreNamesItsRowAndLine(t *testing.T) {
	_, file, line, _ := runtime.Caller(0)
	crashing := Store("s", func(a Arrival) bool { return a.Duration("lease") == 3*time.Second || []bool{}[a.Token] })
	misusing := Store("s", func(a Arrival) bool { return a.Float("laese") > 0 })
	for _, c := range []struct {
		store           Option
		posture, prefix string
		offset          int // of the function's line
	}{
		{crashing, "s", "(lease 5s, posture s): panic: ", 1},
		{crashing, "wary+s", "(lease 5s, posture wary+s): panic: ", 1},
		{misusing, "s", `(lease 3s, posture s): Float("laese"): there is no such parameter; did you mean "lease"?`, 2},
	} {
		got := mistake(func() { With(c.store, wary).Sweep("lease=3s,5s", "trials=1", "postures="+c.posture) })
		where := fmt.Sprintf(", at %s:%d", file, line+c.offset)
		if !strings.HasPrefix(got, `study: Store "s", seed 1 `+c.prefix) || !strings.HasSuffix(got, where) {
			t.Errorf("got %q, want %s and %s", got, c.prefix, where)
		}
	}
}

func TestAStoreNeedsANameOfItsOwn(t *testing.T) {
	for name, want := range map[string]string{
		lease.Fencing.Name: "the name is reserved for built-in postures",
		"mine":             "a Posture has the same name",
	} {
		got := mistake(func() { With(Store(name, func(Arrival) bool { return true }), mine).Sweep() })
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
