package locks

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/fencekit/renewal"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// These tests play recordings in their own order, each stop at its own time, and let the audit say what came of it. The runs know
// nothing of stretches or incidents: the holder needs 20 ms of running time in one piece to do anything, and gets them or not.

func system(name string) renewal.Preset {
	all := renewal.Presets()
	return all[slices.IndexFunc(all, func(p renewal.Preset) bool { return p.Name == name })]
}

type dice struct{ dist.Stream }

func (d *dice) upTo(most time.Duration) time.Duration { return time.Duration(d.Uint64n(uint64(most))) }

// storms draws a recording of some storms, ten seconds apart and more: each up to one and a half leases of stops that have up to a gap
// between them, or overlap by as much if that is negative.
func (d *dice) storms(n int, lease, gap time.Duration) recordings.Stops {
	s, at := recordings.Stops{Timed: true, Over: renewal.Year}, time.Duration(0)
	for range n {
		stops, each := 1+d.Uint64n(6), lease/8+d.upTo(lease/8)
		for range stops {
			s.Stops = append(s.Stops, recordings.Stop{At: at, Least: each, Most: each, Count: 1})
			at += each + gap/100*d.upTo(100)
		}
		at += 10*time.Second + d.upTo(40*time.Second)
	}
	return s
}

// play stops a node as recorded, from any instant of P1's hold on.
func play(t *testing.T, p renewal.Preset, seed uint64, node string, s recordings.Stops, knobs string) *trace.Log {
	d := dice{dist.NewStream(seed, "instant")}
	look := cmp.Or(p.Look.Max(), 3*p.Retry)
	start := d.upTo(look)
	from := start + 6*p.Retry + d.upTo(p.Retry) // the others look at instants of their own by then
	faults, end := "|", from
	for _, stop := range s.Stops {
		faults, end = faults+fmt.Sprintf("at %v pause %s for %v;", from+stop.At, node, stop.Most), from+stop.At+stop.Most
	}
	c := frame.Must(Family.Config(p.Name, setting(p.Replicas, seed, fmt.Sprintf("delay=10us work=1h writes=0 P1.start=%v "+
		"start=uniform(%v,%v) until=%v %s%s", start, start+time.Millisecond, start+look, end+2*p.Lasts, knobs,
		strings.TrimSuffix(faults, ";")))))
	holder := c.Nodes[0].New
	c.Nodes[0].New = func() sim.Process { return &starved{client: holder().(*client)} }
	return frame.Must(Family.RunConfig(t.Context(), c)).Log
}

// starved is a client whose threads begin anew after each pause, as those do that find no memory between two collections.
type starved struct {
	*client
	readyAt time.Duration // 0 while it has nothing to do
}

func (s *starved) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	s.later(env, input{from: from, message: m})
}

func (s *starved) later(env *sim.Env, in input) {
	if s.backlog = append(s.backlog, in); s.readyAt == 0 {
		s.getReady(env)
	}
}

func (s *starved) getReady(env *sim.Env) {
	s.readyAt = elapsed(env) + 20*time.Millisecond
	env.SetTimer("ready", 20*time.Millisecond)
}

func (s *starved) Timeout(env *sim.Env, timer string) {
	switch {
	case timer != "ready":
		s.later(env, input{timer: timer})
	case elapsed(env) > s.readyAt:
		s.getReady(env)
	default:
		s.readyAt = 0
		s.catchUp(env)
	}
}

// twoHolders is the audit's verdict.
func twoHolders(l *trace.Log) bool {
	return frame.Must(audit.Lease(l)).Verdicts[0].Outcome == audit.Violated
}

// A wager adds up the chances that advice gives, and what came.
type wager struct{ expected, variance, came float64 }

func (w *wager) add(chance float64, came bool) {
	w.expected, w.variance = w.expected+chance, w.variance+chance*max(0, 1-chance)
	if came {
		w.came++
	}
}

// holds allows one case besides, for the 20 ms and the like that the formula leaves out.
func (w wager) holds() bool {
	return math.Abs(w.came-w.expected) <= 4*math.Sqrt(w.variance)+1+w.expected/50
}

func asItIs(q renewal.Question) renewal.Option {
	q.WriteEvery = time.Second
	return frame.Must(renewal.Advise(q)).Options[0]
}

// daily draws a recording of an incident a day, and returns it with each of them.
func daily(n, storms int, lease, gap time.Duration) (whole recordings.Stops, each []recordings.Stops) {
	d := dice{dist.NewStream(1, "recording")}
	whole = recordings.Stops{Timed: true, Over: renewal.Year}
	for day := range time.Duration(n) {
		each = append(each, d.storms(storms, lease, gap))
		for _, stop := range each[day].Stops {
			stop.At += day * 24 * time.Hour
			whole.Stops = append(whole.Stops, stop)
		}
	}
	return whole, each
}

func TestAdviceOnStormsIsWhatRunsFind(t *testing.T) {
	testenv.Slow(t)
	for _, name := range []string{"kubernetes", "patroni", "etcd"} {
		p, n := system(name), int(seeds(100))
		whole, each := daily(n, 2, p.Lasts, 15*time.Millisecond)
		single := whole
		single.Timed = false
		right := asItIs(renewal.Question{Lease: p.Lease, Stops: []recordings.Stops{whole}}).Takeovers
		wrong := asItIs(renewal.Question{Lease: p.Lease, Stops: []recordings.Stops{single}}).Takeovers
		var advice, timeless wager
		for seed, s := range each {
			came := twoHolders(play(t, p, uint64(seed), "P1", s, ""))
			advice.add(right/float64(n), came)
			timeless.add(wrong/float64(n), came)
		}
		if t.Log(name, advice, timeless); !advice.holds() || timeless.holds() {
			t.Errorf("%s: the advice has %+v; with pauses taken singly, which must fail, %+v", name, advice, timeless)
		}
	}
}

// The lease may be lost after the pause, while the work goes on.
func TestAdviceOnSectionsIsWhatRunsFind(t *testing.T) {
	testenv.Slow(t)
	const s = time.Second
	all := sliceutil.Where(renewal.Presets(), func(p renewal.Preset) bool { return p.Section > 0 })
	for _, c := range []struct {
		name    string
		section time.Duration
	}{{"redlock", 7 * s}, {"consul", 30 * s}, {"redisson", s}, {"redisson", 14 * s}, {"dynamodb", 3 * s}, {"kafka", 280 * s}} {
		p := system(c.name)
		if p.Section = c.section; p.MaxSection > 0 {
			p.MaxSection = time.Hour // the simulator has no second lease
		}
		all = append(all, p)
	}
	var between wager // of all systems, since few runs of one prove nothing
	for _, p := range all {
		curve, look := p.Curve(4000), p.Look.Max()
		// The curve may have a step at its median, as Consul's has at 30 s. There the work ends just as the rival starts,
		// and the delays of messages decide.
		median := curve[2000] + time.Millisecond
		for i, pause := range []time.Duration{curve[0] * 97 / 100, median, curve[3999] * 105 / 100} {
			var w wager
			for seed := range seeds(8) {
				seed = 3*seed + uint64(i)
				d := dice{dist.NewStream(seed, "start")}
				start := d.upTo(look)
				l := run(t, p.Name, 3, seed, fmt.Sprintf("delay=10us tries=0 on-loss=continue writes=0 P1.work=%v P1.pause=%v P1.start=%v "+
					"start=uniform(%v,%v) until=%v", p.Section, pause, start, start+time.Millisecond, start+look, p.Section+pause+2*look))
				if w.add(curve.Loses(pause), twoHolders(l)); i == 1 {
					between.add(curve.Loses(pause), twoHolders(l))
				}
			}
			if !w.holds() {
				t.Errorf("%s, a section of %v and a pause of %v: got %+v", p.Name, p.Section, pause, w)
			}
		}
	}
	if !between.holds() {
		t.Errorf("with pauses of the median length: got %+v", between)
	}
}

func TestAdviceOnLongWorkIsWhatRunsFind(t *testing.T) {
	testenv.Slow(t)
	p := system("redlock")
	p.Work = dist.Must(dist.Parse("lognormal(6s,0.6)"))
	chance := asItIs(renewal.Question{Lease: p.Lease}).Takeovers * float64(p.Work.Mean()) / float64(renewal.Year)
	var w wager
	for seed := range seeds(60) {
		w.add(chance, twoHolders(run(t, p.Name, 3, seed, "delay=10us tries=0 writes=0 P1.start=0s start=uniform(1ms,250ms) until=9s P1.work="+p.Work.String())))
	}
	if t.Log(w); !w.holds() || w.came == 0 {
		t.Errorf("got %+v", w)
	}
}

// A service that stands still answers every request when it goes on, so the clients wait for as long as they have.
func TestAdviceOnOutagesIsWhatRunsFind(t *testing.T) {
	testenv.Slow(t)
	for _, name := range []string{"kubernetes", "patroni", "zookeeper"} {
		p, n := system(name), int(seeds(100))
		whole, each := daily(n, 1, p.Lasts, -time.Second)
		advice := asItIs(renewal.Question{Lease: p.Lease, Outages: []recordings.Stops{whole}, OutageKind: "hold"})
		var steps wager
		for seed, s := range each {
			l := play(t, p, uint64(seed), serviceName, s, "timeout=10m")
			if twoHolders(l) || advice.Takeovers > 0 {
				t.Errorf("%s, seed %d: an outage made two holders", name, seed)
			}
			steps.add(advice.StepDowns.Estimate/float64(n), first(l, trace.KindEnd, "P1") >= 0)
		}
		if t.Log(name, steps); !steps.holds() || steps.came == 0 {
			t.Errorf("%s: got %+v", name, steps)
		}
	}
}
