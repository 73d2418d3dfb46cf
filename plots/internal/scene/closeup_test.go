package scene

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/dist"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/plots/internal/canvas"
)

// A randomRace is a window around one hold of a trial with frequent clock steps.
type randomRace struct {
	schedule *lease.Schedule
	posture  lease.Posture
	options  *Options
}

func newRandomRace(t *testing.T, seed uint64) randomRace {
	r := rand.New(rand.NewPCG(seed, 1))
	p := lease.Default()
	p.Clients, p.Horizon, p.Writes = 2+r.IntN(3), time.Minute, 1+r.IntN(2)
	p.Margin = time.Duration(r.IntN(4)) * 400 * time.Millisecond
	p.Failover = []lease.Failover{lease.NoFailover, lease.Lossy}[r.IntN(2)]
	p.ReadModifyWrite, p.EarlyRelease = r.IntN(3) == 0, r.IntN(4) == 0
	p.End, p.WarmUp = lease.EndCut, 0
	p.StepEvery, _ = dist.Exponential(3 * time.Second)
	if r.IntN(5) == 0 {
		p.Clock = lease.Monotonic
	}
	race := randomRace{schedule: lease.Draw(&p, seed), posture: lease.Postures()[r.IntN(len(lease.Postures()))]}
	for _, c := range race.schedule.Clients {
		for i := range c.Steps {
			c.Steps[i].By *= time.Duration(1 - 2*r.IntN(2)) // steps in both directions may cancel each other
		}
	}
	var err error
	if race.options, err = NewOptions(race.log(t, race.schedule)); err != nil {
		t.Fatal(err)
	}
	grants := lease.Serve(race.schedule, race.posture.Check).Grants
	i, last := r.IntN(len(grants)-1), race.options.Log.Events[len(race.options.Log.Events)-1].At
	race.options.From, race.options.To = grants[i].At, min(last, max(grants[i].LetGo, grants[i+1].LetGo))
	if r.IntN(2) == 0 {
		race.options.From += time.Duration(r.Int64N(int64(race.options.To - race.options.From)))
	}
	return race
}

func (r randomRace) log(t *testing.T, s *lease.Schedule) *trace.Log {
	log, err := lease.Log(s, r.posture)
	if err != nil {
		t.Fatal(err)
	}
	return log
}

// outcome judges a timeline, and lists what becomes of the writes in the window, except those at its first instant.
func (r randomRace) outcome(timeline *lease.Timeline) (fates []string) {
	var stored lease.Write
	lease.Fates(timeline, r.posture, r.schedule.Params.Margin, func(w *lease.Write, f lease.Fate, _ *lease.Resource) {
		at := w.Arrive
		if f == lease.IsAborted {
			at = w.Check
		}
		if r.options.From < at && at <= r.options.To && w.Check <= r.options.To {
			isHarmful := f == lease.IsApplied && stored.Client != w.Client && stored.Grant > w.Grant
			fates = append(fates, fmt.Sprint(w.Grant, w.Index, f, w.Live, isHarmful))
		}
		if f == lease.IsApplied {
			stored = *w
		}
	})
	return fates
}

// without returns the timeline of the trial without some clock steps and arrivals of writes.
func (r randomRace) without(events []trace.Event) *lease.Timeline {
	has := func(kind trace.Kind, actor string, at time.Duration) bool {
		return slices.ContainsFunc(events, func(e trace.Event) bool {
			return (e.Kind == trace.KindClockStep) == (kind == trace.KindClockStep) && e.At == at &&
				(e.Actor == actor || e.First("by") == actor)
		})
	}
	s := *r.schedule
	s.Clients = slices.Clone(s.Clients)
	for i := range s.Clients {
		s.Clients[i].Steps = slices.Clone(s.Clients[i].Steps)
		for k, step := range s.Clients[i].Steps {
			if has(trace.KindClockStep, lease.ClientName(int32(i)), step.At) {
				s.Clients[i].Steps[k].By = 0
			}
		}
	}
	timeline := lease.Serve(&s, r.posture.Check)
	for i, w := range slices.Backward(timeline.Writes) {
		if has(trace.KindApplied, lease.ClientName(w.Client), w.Arrive) {
			timeline.Writes = slices.Delete(timeline.Writes, i, i+1)
			for k := range timeline.Grants {
				if g := &timeline.Grants[k]; int(g.WritesBefore) > i {
					g.WritesBefore--
				}
			}
		}
	}
	return timeline
}

// omittedIn returns the events in the window of a chart that have no mark.
func omittedIn(c *Chart) (events []trace.Event) {
	marked := map[int]bool{}
	for _, g := range c.scene.glyphs {
		marked[g.at.seq] = true
	}
	for _, b := range c.scene.bars {
		marked[b.from.seq], marked[b.to.seq] = true, true
	}
	for _, w := range c.scene.writes {
		marked[w.from.seq] = true
	}
	for i := c.w.First; i <= c.w.Last; i++ {
		if !marked[i] {
			events = append(events, c.w.log.Events[i])
		}
	}
	return events
}

func TestACloseUpOmitsOnlyWhatDecidesNothing(t *testing.T) {
	omitted, shownSteps := map[trace.Kind]int{}, 0
	for seed := range seedsOf(4000, 400) {
		race := newRandomRace(t, seed)
		c := chartOf(t, race.options)
		if !c.IsCloseUp() {
			continue
		}
		var removable []trace.Event
		for _, e := range omittedIn(c) {
			omitted[e.Kind]++
			switch isAtEdge := e.At == c.w.From || e.At == c.w.To; {
			case e.Kind == trace.KindClockStep, e.Kind == trace.KindApplied, e.Kind == trace.KindRefused:
				removable = append(removable, e)
			case e.Kind == trace.KindCheck: // one that passes does nothing, and one that fails is drawn as its abort
			case !isOmitted(e.Kind) && e.Kind != trace.KindEnd && !isAtEdge:
				t.Errorf("seed %d: the event %v has no mark", seed, e)
			}
		}
		want := race.outcome(race.without(nil))
		for _, events := range append(slices.Collect(slices.Chunk(removable, 1)), removable) {
			if got := race.outcome(race.without(events)); !slices.Equal(got, want) {
				t.Errorf("seed %d: without %v the outcome is %q, and with them %q", seed, events, got, want)
			}
		}
		shownSteps += len(marksOf(c.scene, "clock step"))
	}
	if omitted[trace.KindClockStep] < 100 || omitted[trace.KindApplied] < 10 || shownSteps < 10 {
		t.Errorf("the races omit %v and show %d clock steps, which tests too little", omitted, shownSteps)
	}
}

func TestOnlyAShortWindowOfASimulatedTrialIsACloseUp(t *testing.T) {
	for name, change := range map[string]func(o *Options){
		"":           func(*Options) {},
		"labels=all": func(o *Options) { o.Labels = AllLabels },
		"long":       func(o *Options) { o.From, o.To = 0, time.Minute },
		"by order":   func(o *Options) { o.ByOrder = true },
		"replayed":   func(o *Options) { o.Log.Header.Params = []byte(`{"horizon":"2m"}`) },
	} {
		o := newRandomRace(t, 1).options
		change(o)
		if got := chartOf(t, o).IsCloseUp(); got != (name == "") {
			t.Errorf("%q: got a close-up: %v", name, got)
		}
	}
}

func TestACloseUpNamesItsHatchingBesideIt(t *testing.T) {
	hatched, named := 0, 0
	for seed := range seedsOf(600, 100) {
		c := chartOf(t, newRandomRace(t, seed).options)
		if !c.IsCloseUp() {
			continue
		}
		var texts []canvas.TextBox
		c.p.Boxes = &texts
		pl, _ := c.Build(canvas.SingleColumn)
		c.names = c.headings(canvas.SingleColumn) // so that it has a key
		d := c.drawer(draw.NewCanvas(canvas.Discard, 0.85*canvas.SingleColumn, c.LanesHeight(c.p)), pl)
		d.drawMarks()
		d.drawTexts()
		for _, a := range marksOf(c.scene, "no lease") {
			hatched++
			before := named
			for _, text := range texts {
				if canvas.Overlap(text.Rectangle, d.boundsOf(&a)) {
					t.Errorf("seed %d: %q lies on hatching", seed, text.Text)
				}
				if text.Text == "no lease" || strings.HasPrefix(text.Text, "acts without") {
					named++
				}
			}
			isInKey := slices.ContainsFunc(d.key.entries, func(e explained) bool { return e.text == "no lease" })
			if named == before && !isInKey {
				t.Errorf("seed %d: neither a label nor the key names the hatching", seed)
			}
		}
	}
	if hatched < 20 || named < hatched*95/100 {
		t.Errorf("%d of %d hatchings are named in place", named, hatched)
	}
}
