package player

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/internal/timetext"
)

// drawSettings returns arguments of Experiment.Set.
func drawSettings(rng *rand.Rand) map[string]string {
	oneOf := func(values ...string) string { return values[rng.IntN(len(values))] }
	settings := map[string]string{
		"clients": fmt.Sprint(2 + rng.IntN(7)), "writes": oneOf("1", "1", "3"), "rmw": oneOf("false", "true"),
		"failover": oneOf("none", "none", "lossy", "consensus"), "early-release": oneOf("false", "false", "true"),
	}
	if rng.IntN(3) == 0 {
		settings["lease"], settings["work"], settings["pause"] = "10s", "uniform(1s,9.5s)", "uniform(1s,30s)"
		settings["pause-p"] = "0.29"
	}
	return settings
}

// What a page says of each race agrees with explain, with the audit and with the simulator's own timeline.
func TestPagesShowWhatHappened(t *testing.T) {
	testenv.Slow(t)
	draws := 8
	if testenv.Long() {
		draws = 100
	}
	seen := map[string]int{}
	for i := range 1 + draws {
		e, settings := fencekit.New(), map[string]string{}
		e.Trials = 300
		if i > 0 {
			settings, e.Trials = drawSettings(rand.New(rand.NewPCG(1, uint64(i)))), 60
		}
		for name, value := range settings {
			if err := e.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		e.Params.Sources, e.Params.WarmUp = fencekit.New().Params.Sources, 0
		e.OnHorizon = func(fencekit.HorizonCheck) {}
		page, err := Lease(t.Context(), e)
		if err != nil {
			t.Fatalf("%v: %v", settings, err)
		}
		for _, f := range page.races {
			t.Run(fmt.Sprint(i, "/", f.ID), func(t *testing.T) {
				t.Log(settings)
				checkRace(t, f, seen)
			})
		}
	}
	for _, s := range sought {
		if seen[s.what.String()] < draws/2 {
			t.Errorf("only %d races show %v", seen[s.what.String()], s.what)
		}
	}
	for _, words := range []string{"destroyed", "update lost", "both have token", "valid holder", "without the lock"} {
		if seen["outcome "+words] == 0 {
			t.Errorf("no outcome says %q", words)
		}
	}
}

// checkRace checks a race at both ends of each range of margins that the page has for it.
func checkRace(t *testing.T, f found, seen map[string]int) {
	for _, posture := range lease.Postures() {
		all := f.Outcomes[posture.Name]
		for i, o := range all {
			last := o.From
			if posture.Check && i+1 < len(all) {
				last = all[i+1].From - 1
			}
			for _, k := range slices.Compact([]int{o.From, last}) {
				for _, words := range simulate(f.race, posture, k).checkOutcome(t, o.Text) {
					seen["outcome "+words]++
				}
			}
		}
	}
	for story, margins := range f.Shows {
		seen[story]++
		for _, k := range []int{margins[0], margins[1] - 1} {
			run := simulate(f.race, posturesAt(k)[0], k)
			if !run.hasCause(frame.Must(fencekit.ParsePhenomenon(story))) {
				t.Errorf("margin %d does not show %s:\n%v", k, story, run.story)
			}
			run.checkWashes(t)
		}
	}
	simulate(f.race, lease.Unprotected, off).checkWashes(t)
}

// A wholeRun is a race as the simulator and explain have it, without the player's reading of a log.
type wholeRun struct {
	r        *race
	k        int
	margin   time.Duration
	log      *trace.Log
	timeline *lease.Timeline
	w        *lease.Write // nil if the run does not have it
	fate     lease.Fate
	story    fencekit.Story
}

func simulate(r *race, posture lease.Posture, k int) wholeRun {
	e := r.e
	e.Params.Margin = marginAt(&e.Params, k)
	run := wholeRun{r: r, k: k, margin: e.Params.Margin, log: frame.Must(e.Log(r.seed, posture))}
	var fates []lease.Fate
	run.timeline, _ = e.Runner().Run(r.seed, posture, func(_ *lease.Write, fate lease.Fate, _ *lease.Resource) {
		fates = append(fates, fate)
	})
	for i, fate := range fates {
		w := &run.timeline.Writes[i]
		if g := &run.timeline.Grants[w.Grant]; lease.WriteID(g, w.Index) == r.write {
			run.w, run.fate = w, fate
			run.story = frame.Must(fencekit.Explain(frame.Must(e.Schedule(r.seed)), posture, g.Client, g.Attempt))
		}
	}
	return run
}

// counters returns the audit's counters of harm that the race's write raises.
func (run wholeRun) counters() (all []string) {
	i := slices.IndexFunc(run.log.Events, func(e trace.Event) bool {
		return e.Kind == trace.KindApplied && e.First("id") == run.r.write
	})
	if i < 0 {
		return nil
	}
	header := trace.Header{Family: run.log.Header.Family} // without a horizon, so that an open hold counts
	before := frame.Must(audit.Of(&trace.Log{Header: header, Events: run.log.Events[:i]}))
	after := frame.Must(audit.Of(&trace.Log{Header: header, Events: run.log.Events[:i+1]}))
	for _, name := range strings.Fields("unlocked_applied same_token lost_updates newer_overwritten work_destroyed") {
		was, _ := before.Get(name)
		if is, _ := after.Get(name); is > was {
			all = append(all, name)
		}
	}
	return all
}

// checkOutcome compares a cell of the table with explain and the audit. It returns the words that the cell must have.
func (run wholeRun) checkOutcome(t *testing.T, text string) (want []string) {
	sentence := ""
	for _, s := range run.story.Sentences {
		if strings.Contains(s, timetext.Instant(run.w.Arrive)+"  "+lease.ClientName(run.w.Client)+"'s write arrives") {
			sentence = s
		}
	}
	says := func(words string) bool { return strings.Contains(sentence, words) }
	counter := ""
	switch isAborted := run.fate == lease.IsAborted; {
	case run.w == nil, isAborted && run.w.Check > run.r.to, !isAborted && run.w.Arrive > run.r.to:
		want = []string{"not written"}
	case isAborted && run.r.e.Params.EarlyRelease: // the abort changes the run, so it is neither good nor bad
		want = []string{"aborted by the check"}
	case isAborted && run.w.Live:
		want = []string{"✗ good write aborted"}
	case isAborted:
		want = []string{"✓ aborted"}
	case says("in time, and is refused"):
		want = []string{"✗", "valid holder"}
	case says("is refused"):
		want = []string{"✓ refused"}
	case says("so that work is destroyed"):
		want, counter = []string{"✗", "destroyed"}, "work_destroyed"
	case says("got the lock later"), says("granted later"):
		want, counter = []string{"✗ newer work overwritten"}, "newer_overwritten"
	case says("the update is lost"):
		want, counter = []string{"✗", "update lost"}, "lost_updates"
	case says("the same token"):
		want, counter = []string{"✗", "both have token"}, "same_token"
	case says("after its lease has ended"):
		want, counter = []string{"✗", "without the lock"}, "unlocked_applied"
	default:
		want = []string{"✓ written in time"}
	}
	for _, words := range want {
		if !strings.Contains(text, words) {
			t.Errorf("%s, margin %d: the page says %q, and explain %q", run.log.Header.Posture, run.k, text, sentence)
		}
	}
	counters := run.counters()
	if counter != "" && !slices.Contains(counters, counter) || strings.Contains(text, "in time") && counters != nil {
		t.Errorf("%s, margin %d: the page says %q, and the audit %q", run.log.Header.Posture, run.k, text, counters)
	}
	return want
}

// marks returns the marks of a shape that the page shows at the run's margin.
func (run wholeRun) marks(s shape) []shown {
	return slices.DeleteFunc(slices.Clone(run.r.marks), func(m shown) bool {
		return m.shape != s || run.k < m.low || run.k >= m.high
	})
}

// hasCause reports whether the run has what the button of a story names, and the picture its mark.
func (run wholeRun) hasCause(what fencekit.Phenomenon) bool {
	w := run.w
	if w == nil || run.fate != lease.IsApplied {
		return false
	}
	g, params := run.timeline.Grants[w.Grant], run.timeline.Schedule.Params
	isLate, isPaused := !w.Live && g.How == lease.Expired, w.Send-w.Check > params.Gap
	hasCaret := func(lane int) bool {
		return slices.ContainsFunc(run.marks(caret), func(m shown) bool { return m.lane == lane && m.at <= w.Arrive })
	}
	switch what {
	case fencekit.Destroyed:
		return !w.Live && slices.Contains(run.counters(), "work_destroyed")
	case fencekit.SameToken:
		return slices.Contains(run.counters(), "same_token") && hasCaret(0)
	case fencekit.PauseWindow:
		return isLate && w.Remaining > run.margin && isPaused && w.Send >= g.Until
	case fencekit.Cancelled:
		hasBand := slices.ContainsFunc(run.marks(band), func(m shown) bool {
			return m.end == w.Check+w.Believed && m.end <= run.r.to
		})
		return isLate && !isPaused && run.margin > 0 && w.Remaining <= run.margin && hasBand &&
			hasCaret(run.r.lane[lease.ClientName(w.Client)])
	}
	isRival := func(o lease.Grant) bool { return o.Client != g.Client && g.At < o.At && o.At <= w.Arrive }
	return isLate && w.Send < g.Until && !slices.ContainsFunc(run.timeline.Grants, isRival) && len(run.marks(wash)) == 0
}

// checkWashes checks that two clients have a bar throughout each wash. Without a check, every believer must have one.
func (run wholeRun) checkWashes(t *testing.T) {
	for _, m := range run.marks(wash) {
		for _, at := range []time.Duration{m.at, (m.at + m.end) / 2, m.end - 1} {
			drawn := map[int]bool{}
			for _, b := range run.marks(bar) {
				if 0 < b.lane && b.lane < len(run.r.lanes)-2 && b.at <= at && at < b.end {
					drawn[b.lane] = true
				}
			}
			if len(drawn) < 2 {
				t.Errorf("margin %d: the wash at %v covers %d clients", run.k, at, len(drawn))
			}
			for _, g := range run.timeline.Grants {
				if run.k == off && g.At <= at && at < g.LetGo && !drawn[run.r.lane[lease.ClientName(g.Client)]] {
					t.Errorf("%s believes at %v, and has no bar", lease.ClientName(g.Client), at)
				}
			}
		}
	}
}
