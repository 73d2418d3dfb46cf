package renewal

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/internal/ratetext"
)

// roughAdvice uses few samples. They suffice for faults that lose the lease always or never: with the defaults of
// Kubernetes, one of a minute and one of a second.
func roughAdvice(t *testing.T, system string, q Question) *Advice {
	t.Helper()
	q.Lease, q.WriteEvery, q.WriteTakes = exactly(t, system), second, 40*time.Millisecond
	a, err := q.answer(200)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// hourly returns a year's recording with an hour between its stops.
func hourly(lengths ...time.Duration) []recordings.Stops { return year(time.Hour, lengths...) }

// bucket returns a year's recording with two stops in a range of lengths.
func bucket(least, most time.Duration) []recordings.Stops {
	stops := []recordings.Stop{{Least: least, Most: most, Count: 2}}
	return []recordings.Stops{{Over: Year, Stops: stops}}
}

func checkAbout(t *testing.T, what string, got, want float64) {
	t.Helper()
	if math.IsNaN(got) != math.IsNaN(want) || math.Abs(got-want) > 1e-3*want+1e-9 {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func TestVerdictsOnSmallRecordings(t *testing.T) {
	const minute = time.Minute
	short, long, doubted, halfYear := hourly(second), hourly(minute), hourly(second), hourly(2*minute)
	doubted[0].Doubt, halfYear[0].Over = "cut short", Year/2
	three := slices.Concat(short, long, halfYear)
	for _, c := range []struct {
		q           Question
		least, lost float64
		fragments   string // separated by |
	}{
		// The upper limit is 3.0 after no event, and 5.6 after one.
		{Question{Stops: short, Target: 2.9}, 0, 0, "too short to show|that long was recorded|covers only|cannot show"},
		{Question{Stops: short, Target: 3.1}, 0, 0, "holds for the causes|need no fence|shortest timeouts"},
		{Question{Stops: long, Target: 5.5}, 1, 1, "does not hold|lost to pauses about|You need a fence|One recorded"},
		{Question{Stops: long, Target: 5.6}, 1, 1, "lease meets the target|during a renewal request"},
		{Question{Stops: hourly()}, 0, 0, "no pause in|outages (--outages)"},
		{Question{Stops: doubted, Target: 4}, 0, 0, "cannot say|But cut short|incomplete, so|cannot show whether"},
		{Question{Outages: doubted, Target: 4}, 0, 0, "cannot say|But cut short|everything recorded"},
		{Question{Stops: slices.Concat(hourly(), long)}, 0.5, 0.5, "1 pause in 2 years"},
		{Question{Stops: slices.Concat(long, long)}, 1, 1, "counts once"},
		{Question{Stops: three}, 1, 1, "2 such pauses"}, // the mean of 0, 1 and 2
		{Question{Stops: slices.Concat(three, hourly())}, 2 / 3.5, 2 / 3.5, "4 recordings for 3 replicas"},
		{Question{Stops: year(0, times(10, 6*second)...)}, 1, 1, "10 pauses came in a row|took 6 s"},
		{Question{Stops: bucket(second, minute)}, 0, 2, "may not hold|may need a fence|between 1 s|no timestamps"},
		{Question{Stops: bucket(minute, recordings.Unbounded), Target: 4}, 2, 2, "2 fell into|No settings survive"},
		{Question{Outages: long}, 1, 1, "lost to outages|steps down about|outages alone|pauses (--pauses)"},
		{Question{Outages: bucket(second, minute)}, 0, 2, "steps down up to|back-to-back outages"},
		{Question{Outages: slices.Concat(long, short)}, 0.5, 0.5, "on 2 servers|2 outages in " + ratetext.Span(Year)},
		{Question{Outages: hourly(9 * second), Target: 4, OutageKind: "hold"}, 0, 0,
			"depends on the kind|kind lose), the lease is lost"},
		{Question{Stops: long, Outages: long}, 2, 2, "pauses and outages|1 of at least"},
	} {
		a := roughAdvice(t, "kubernetes", c.q)
		checkAbout(t, c.fragments+": fewest losses", a.Options[0].Least, c.least)
		checkAbout(t, c.fragments+": losses", a.Options[0].Lost.Estimate, c.lost)
		proposal, _ := a.Proposal()
		text := strings.Join(slices.Concat(a.Answer(), a.Remarks, []string{proposal, a.Sentence()}), " ")
		says(t, text, strings.Split(c.fragments, "|")...)
		for phrase, want := range map[string]bool{
			" servers.": len(c.q.Outages) > 1, "recordings for": len(c.q.Stops) > 3,
			"in a row": strings.Contains(c.fragments, "in a row"), "steps down": c.q.Outages != nil && c.lost > 0,
		} {
			if strings.Contains(text, phrase) != want {
				t.Errorf("%q should appear: %v, in\n%s", phrase, want, text)
			}
		}
	}
}

func TestWhereAnIncidentEnds(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		n         int
		each, gap time.Duration
		want      float64
	}{
		{10, 6 * second, 50*ms - 1, 1}, {10, 6 * second, 50 * ms, 0}, // time for a renewal
		{1000, 40 * ms, 30 * ms, 1}, {1000, 2 * ms, 30 * ms, 0}, // short gaps add up
		{2, time.Minute, time.Minute - 1, 1}, {2, time.Minute, time.Minute, 2},
		{3, 270*second - 1, 30 * second, 1}, {3, 270 * second, 30 * second, 2}, // ten minutes after the first
		{2, time.Hour, second - 1, 1}, {2, time.Hour, second, 2},
	} {
		a := roughAdvice(t, "kubernetes", Question{Stops: year(c.gap, times(c.n, c.each)...)})
		if got := a.Options[0].Lost.Estimate; math.Abs(got-c.want) > 1e-9 || a.Deciding != int(c.want) {
			t.Errorf("%+v: got %v losses from %d incidents", c, got, a.Deciding)
		}
	}
}

func TestOnlyALongOmissionWithholdsSettings(t *testing.T) {
	omitting := func(stop time.Duration, lengths ...time.Duration) []recordings.Stops {
		all := hourly(stop)
		for _, d := range lengths {
			all[0].Omitted = append(all[0].Omitted, dist.Omission{What: "a line", Longest: d, Remedy: "check it"})
		}
		return all
	}
	for _, c := range []struct {
		q      Question
		doubts int
		want   string
	}{
		{Question{Stops: omitting(second, second)}, 0, "holds for the causes"},
		{Question{Outages: omitting(second, second)}, 0, "holds for the causes"},
		{Question{Stops: omitting(second, 9*second)}, 1, "cannot say"}, // it loses only the shorter, proposed lease
		{Question{Outages: omitting(second, 30*second)}, 1, "an outage of up to 30 s"},
		{Question{Stops: omitting(second, recordings.Unbounded)}, 1, "a pause of any length"},
		{Question{Stops: omitting(time.Minute, time.Hour)}, 1, "lost more often"},
		{Question{Stops: omitting(second, 30*second, 40*second, 50*second)}, 3, "that long was counted"},
		{Question{Stops: omitting(second, 30*second, 40*second, 50*second, time.Hour)}, 4, "Further doubts: 1"},
	} {
		c.q.Target = 4
		a := roughAdvice(t, "kubernetes", c.q)
		says(t, strings.Join(a.Answer(), " "), c.want)
		f := frame.Must(a.Frame())
		has := func(column string) bool { return frame.Must(frame.Col[string](f, column))[0] != "" }
		sure := c.doubts == 0
		if len(a.Doubts) != c.doubts || (a.Proposed != nil) != sure || has("settings") != sure || has("doubt") == sure {
			t.Errorf("%s: got the doubts %q, the proposal %v and\n%v", c.want, a.Doubts, a.Proposed, f)
		}
	}
}

func TestColumnsOfOneCertainLoss(t *testing.T) {
	const low, high = 0.02532, 5.572 // the exact Poisson limits for one event; for none, the rule of three applies
	pause := roughAdvice(t, "kubernetes", Question{Stops: hourly(time.Minute)})
	outage := roughAdvice(t, "kubernetes", Question{Outages: hourly(time.Minute)})
	frames, none := []frame.Frame{frame.Must(pause.Frame()), frame.Must(outage.Frame())}, math.NaN()
	for column, want := range map[string][2]float64{
		"lost_per_year": {1, 1}, "lost_per_year_low": {low, low}, "lost_per_year_high": {high, high},
		"lost_per_year_least": {1, 1}, "takeovers_per_year": {1, none}, "stale_writes_per_year": {1, none},
		"step_downs_per_year": {none, 1}, "writes_each": {10, none}, // one a second until the deadline
	} {
		for i, f := range frames {
			checkAbout(t, column, frame.Must(frame.Col[float64](f, column))[0], want[i])
		}
	}
	curve := frame.Must(pause.ByLength())
	leases := frame.Must(frame.Col[float64](curve, "lease_s"))
	checkAbout(t, "the longest lease of the curve", slices.Max(leases), 75)
	for suffix, want := range map[string][2]float64{"": {1, 0}, "_low": {low, 0}, "_high": {high, 3}} {
		for _, column := range []string{"lost_per_year" + suffix, "stale_writes_per_year" + suffix} {
			values := frame.Must(frame.Col[float64](curve, column))
			checkAbout(t, column+" at 15s", values[slices.Index(leases, 15)], want[0])
			checkAbout(t, column+" at 75s", values[slices.Index(leases, slices.Max(leases))], want[1])
		}
	}
}

func TestOutagesInOtherSystems(t *testing.T) {
	for _, c := range []struct {
		system, kind string
		outage       time.Duration
		lost, steps  float64
	}{
		{"consul", "hold", 4 * second, 0, 0}, {"consul", "lose", 4 * second, 1, 1},
		{"zookeeper", "lose", second, 0, 1}, // the holder is only suspended
		{"zookeeper", "hold", time.Hour, 1, 1}, {"consul", "hold", time.Hour, 1, 1},
		{"etcd", "failover", time.Hour, 1, 1}, {"patroni", "lose", time.Hour, 1, 1},
		{"openshift", "hold", time.Hour, 1, 1}, {"shedlock", "lose", time.Hour, 0, 0},
	} {
		o := roughAdvice(t, c.system, Question{Outages: hourly(c.outage), OutageKind: c.kind}).Options[0]
		checkAbout(t, c.system+" "+c.kind+": losses", o.Lost.Estimate, c.lost)
		checkAbout(t, c.system+" "+c.kind+": step-downs", o.StepDowns.Estimate, c.steps)
		if c.outage == time.Hour && !(math.Abs(o.Without-3600*c.steps) < 300) {
			t.Errorf("%+v: got %v s without a leader", c, o.Without)
		}
	}
	a := roughAdvice(t, "consul", Question{Outages: hourly(4 * second), Target: 4})
	if a.Proposed == nil || a.Proposed.ClientOption != "monitor-retries" {
		t.Errorf("got the proposal %+v, want one with monitor-retries", a.Proposed)
	}
}

func TestSurvivalAtItsLimits(t *testing.T) {
	for _, c := range []struct {
		system   string
		fault    Fault
		survives bool
		want     string
	}{
		{"kubernetes", Fault{Outage: 8*second - 1}, true, "settings survive"}, // the deadline less one retry
		{"kubernetes", Fault{Outage: 8 * second}, false, "renew-deadline=11s"},
		{"kubernetes", Fault{Outage: 9 * second, OutageKind: "hold"}, true, "if requests wait"},
		{"kubernetes", Fault{Pause: 10*second - 1}, true, "settings survive"},
		{"kubernetes", Fault{Pause: 10 * second}, false, "renew-deadline=11s"},
		{"consul", Fault{Outage: second}, false, "MonitorRetries"},
		{"zookeeper", Fault{Pause: time.Minute}, false, "maxSessionTimeout"},
		{"sqs", Fault{Outage: time.Hour}, false, "can run twice"},
		{"shedlock", Fault{Outage: time.Hour}, true, "outage"},
	} {
		l := preset(t, c.system)
		s := frame.Must(l.Survive(c.fault))
		if s.Survives != c.survives {
			t.Errorf("%s, %+v: got Survives = %v", c.system, c.fault, s.Survives)
		}
		says(t, s.String(), c.want)
	}
}

func TestQuestionsAtTheirLimits(t *testing.T) {
	for _, c := range []struct {
		name      string
		set       func(*Question, time.Duration)
		good, bad time.Duration
	}{
		{"write-every", func(q *Question, d time.Duration) { q.WriteEvery = d }, 1, 0},
		{"write-takes", func(q *Question, d time.Duration) { q.WriteTakes = d }, 0, -1},
		{"write-takes", func(q *Question, d time.Duration) { q.WriteTakes = d }, second, second + 1},
		{"margin", func(q *Question, d time.Duration) { q.Margin = d }, 0, -1},
		{"margin", func(q *Question, d time.Duration) { q.Margin = d }, 15*second - 1, 15 * second},
		{"pauses", func(q *Question, d time.Duration) { q.Stops[0].Over = d }, 1, 0},
		{"outages", func(q *Question, d time.Duration) { q.Outages[0].Over = d }, 1, 0},
		{"lease", func(q *Question, d time.Duration) { q.Lease.Lasts = d }, 1000 * time.Hour, 1000*time.Hour + 1},
		{"lease", func(q *Question, d time.Duration) { q.Lease.Lasts = d }, 11 * second, 10 * second},
		{"replicas", func(q *Question, n time.Duration) { q.Lease.Replicas = int(n) }, 1, 0},
		{"replicas", func(q *Question, n time.Duration) { q.Lease.Replicas = int(n) }, 1000, 1001},
	} {
		q := Question{Lease: preset(t, "kubernetes"), WriteEvery: second, Stops: hourly(), Outages: hourly()}
		c.set(&q, c.good)
		if err := q.Validate(); err != nil {
			t.Errorf("%s = %d: %v", c.name, c.good, err)
		}
		c.set(&q, c.bad)
		if err := q.Validate(); err == nil || !strings.Contains(err.Error(), c.name+" = ") {
			t.Errorf("%s = %d: got the error %v", c.name, c.bad, err)
		}
	}
}

func TestABurstIsCountedAsFaultsAndAsOneIncident(t *testing.T) {
	burst := year(40*second, times(5, 30*second)...)
	if a := roughAdvice(t, "kubernetes", Question{Stops: burst}); a.LongPauses != 5 || a.Deciding != 1 {
		t.Errorf("got %d pauses in %d incidents, want 5 in 1", a.LongPauses, a.Deciding)
	}
}
