package clocksync

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// setting reads knobs of the form "a=1; b=2".
func setting(n int, seed uint64, knobs string) protocol.Setting {
	s := protocol.Setting{N: n, Seed: seed}
	for text := range strings.SplitSeq(knobs, "; ") {
		knob, value, _ := strings.Cut(text, "=")
		s = s.With(knob, value)
	}
	return s
}

func logOf(t *testing.T, algorithm string, s protocol.Setting) *trace.Log {
	return frame.Must(Family.Run(t.Context(), algorithm, s)).Log
}

func ExampleExchange_Estimate() {
	for _, x := range []Exchange{{100, 160, 170, 150}, {100, 160, 170, 90}, {100, 170, 160, 150}, {100, 160, 260, 150}} {
		fmt.Println(x.Estimate())
	}
	// Output:
	// 40ns 40ns <nil>
	// 0s 0s the client's timestamps run backwards: T4 is 10ns before T1
	// 0s 0s the server's timestamps run backwards: T3 is 10ns before T2
	// 0s 0s negative round trip: the server took 100ns, but the whole exchange took only 50ns
}

// Clocks show 2:50, 3:25 and 3:00. A fourth at 9:00 is left out of the mean.
func ExampleAverage() {
	clocks := []time.Duration{170 * time.Minute, 205 * time.Minute, 180 * time.Minute}
	fmt.Println(Average(clocks, time.Hour))
	fmt.Println(Average(append(clocks, 9*time.Hour), time.Hour))
	// Output:
	// [15m0s -20m0s 5m0s]
	// [15m0s -20m0s 5m0s -5h55m0s]
}

func ExampleSelect() {
	fmt.Println(Select([]Interval{{10, 7}, {14, 7}, {900, 1}}, 3))
	fmt.Println(Select([]Interval{{10, 7}, {900, 1}}, 3))
	// Output:
	// {12ns 5ns} [2] <nil>
	// {0s 0s} [] no majority of the servers agrees
}

// The true offset is 0. Liars say anything, also nearly the truth, and any server may be silent.
func TestSelectionSurvivesAnyMinority(t *testing.T) {
	s, selected := dist.NewStream(1, "liars"), 0
	for range 5000 {
		servers := 1 + int(s.Uint64n(7))
		var answers []Interval
		for i := range servers {
			bound := time.Duration(s.Uint64n(20))
			v := Interval{within(&s, bound), bound}
			if i < (servers-1)/2 {
				v.Offset = within(&s, time.Duration(40))
			}
			if s.Uint64n(6) > 0 {
				answers = append(answers, v)
			}
		}
		got, _, err := Select(answers, servers)
		if err == nil && !got.contains(0) || err != nil && len(answers) == servers {
			t.Fatalf("%v of %d servers: got %v, %v", answers, servers, got, err)
		} else if err == nil {
			selected++
		}
	}
	if selected < 3000 {
		t.Errorf("only %d selections", selected)
	}
}

func TestBerkeleyByMessages(t *testing.T) {
	c := frame.Must(Family.Config("berkeley", setting(3, 1, "tolerance=1h; slew=500000; poll=1h; rounds=2; until=3h")))
	c.Clocks = []clock.Model{showing(180 * time.Minute), showing(170 * time.Minute), showing(205 * time.Minute)}
	l, first := frame.Must(finished(t.Context(), c)).Log, map[string]string{}
	for _, e := range slices.Backward(l.Events) {
		if isCorrection(&e) {
			first[e.Actor] = e.First("text") + " " + field(&e, "by", 0).Round(time.Second).String()
		}
	}
	if got := fmt.Sprint(first); got != "map[P1:step 5m0s P2:step 15m0s P3:slew -20m0s]" || skew(l) > 50 || forward(l).Outcome != audit.OK {
		t.Errorf("%s; skew %v ms; %v", got, skew(l), forward(l))
	}
}

func TestACrashedDaemonIsReplaced(t *testing.T) {
	l := logOf(t, "berkeley", setting(4, 1, "fault=at 15s crash P1; drift=200; rho=200; there=1ms; back=1ms"))
	daemons := sliceutil.Map(sliceutil.Where(l.Events, protocol.Is(trace.KindPromoted)), func(e trace.Event) string { return e.Actor })
	if last := l.Events[len(l.Events)-1]; !slices.Equal(daemons, []string{"P1", "P2"}) || skew(l) > 4.1 || last.At < 90*time.Second {
		t.Errorf("daemons %v, skew %v ms, the end at %v", daemons, skew(l), last.At)
	}
}

func TestErrorIsHalfTheAsymmetry(t *testing.T) {
	s := setting(2, 1, "there=2ms; back=12ms; handling=4ms; drift=0")
	for algorithm, want := range map[string]float64{"cristian": 3, "cristian-handling": 5, "cristian-average": 5, "cristian-best": 5, "ntp": 5,
		"berkeley": 5, "ntp-strata": 10, "ntp-broadcast": 12} {
		if got := errorQuantile(1)(logOf(t, algorithm, s)); math.Abs(got-want) > 1e-5 {
			t.Errorf("%s: %v ms, want %v", algorithm, got, want)
		}
	}
}

func errorQuantile(share float64) func(*trace.Log) float64 {
	return quantile(errorsOf, share, "", "", "").Of
}

func TestRefinementsPay(t *testing.T) {
	var errors []float64
	for _, algorithm := range []string{"cristian-best", "cristian-average", "cristian-handling", "cristian"} {
		errors = append(errors, errorQuantile(0.9)(logOf(t, algorithm, setting(40, 1, "there=exp(5ms); back=exp(5ms)"))))
	}
	if !slices.IsSorted(errors) {
		t.Errorf("errors %v do not fall with each refinement", errors)
	}
}

func TestStrataCountFromTheReferenceClock(t *testing.T) {
	strata := map[string]string{}
	for _, c := range claimsOf(logOf(t, "ntp-strata", protocol.Setting{N: 4}), trace.KindCheck) {
		strata[c.Actor] = c.First("stratum")
	}
	if got := fmt.Sprint(strata); got != "map[P1:2 P2:3 P3:3 P4:4]" {
		t.Error(got)
	}
}

// Paths that are all in one direction use up the whole bound, so that any term missing from it shows.
func TestBoundsHoldAndClocksGoForwardInHardWorlds(t *testing.T) {
	testenv.Slow(t)
	for _, knobs := range []string{
		"there=0s; back=90ms; drift=50000; rho=50000; slew=1000000; offset=3s", "there=90ms; back=0s; tick=4ms", "there=0s; back=0s; tick=3ms",
		"drift=100; walk=100; swing=100; rho=301; there=1us; back=1us", "loss=0.2; poll=30ms",
		"fault=at 5ms pause P1 for 21s", "fault=at 10002ms crash P2\nat 10003ms restart P2",
	} {
		for _, a := range Family.Algorithms {
			for seed := uint64(0); seed < 8 && !a.Twin; seed++ {
				if oneWay := a.Endures["back"] != ""; oneWay && strings.Contains(knobs, "pause") {
					continue // a pause makes a message later than its assumed limit
				}
				for _, v := range Family.Judge(logOf(t, a.Name, setting(3, seed, knobs)), false) {
					if v.Outcome == audit.Violated {
						t.Fatalf("%s with %s, seed %d: %v", a.Name, knobs, seed, v)
					}
				}
			}
		}
	}
}

func TestBrokenAssumptionsBreakTheBound(t *testing.T) {
	for _, c := range [][2]string{{"ntp", "liars=2"}, {"cristian", "liars=1"}, {"ntp", "drift=2000"}, {"gps", "freeze=1ms"},
		{"cristian", "offset=0s; drift=0; liars=1; lie=30ms; rounds=1"}} {
		if v := withinBound(logOf(t, c[0], setting(3, 1, c[1]))); v.Outcome != audit.Violated {
			t.Errorf("%v: %v", c, v)
		}
	}
}

func TestBadAnswersAreCountedSkips(t *testing.T) {
	for knobs, want := range map[string]string{"poll=30ms": "the answer to another request", "tick=20ms": "negative round trip"} {
		l := logOf(t, "cristian-handling", setting(8, 1, knobs))
		if !slices.ContainsFunc(l.Events, func(e trace.Event) bool { return strings.HasPrefix(e.First("reason"), want) }) {
			t.Errorf("%s: nothing is skipped as %s", knobs, want)
		}
	}
}

func TestEverySampleLiesInTheWedge(t *testing.T) {
	f := frame.Must(Samples(logOf(t, "ntp", setting(8, 1, "drift=0"))))
	for row := range 8 * 3 * 10 {
		if e, d := frame.Must(frame.Cell[float64](f, "error_ms", row)), frame.Must(frame.Cell[float64](f, "delay_ms", row)); math.Abs(e) > d/2 {
			t.Errorf("row %d: error %v, round trip %v", row, e, d)
		}
	}
}
