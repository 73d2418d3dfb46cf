package locks

import (
	"cmp"
	"fmt"
	"math"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
)

// paused runs a preset whose first holder is paused once, at any instant, and reports whether another got the lock
// meanwhile.
func paused(t *testing.T, p renewal.Preset, seed uint64, pause time.Duration, knobs string) (l *trace.Log, taken bool) {
	random := dist.NewStream(seed, "instant")
	upTo := func(d time.Duration) time.Duration { return time.Duration(random.Uint64n(uint64(d))) }
	look := cmp.Or(p.Look.Max(), 3*p.Retry)
	start := upTo(look)
	from := start + time.Millisecond + upTo(p.Retry) + 6*p.Retry // the others look at instants of their own by then
	l = run(t, p.Name, p.Replicas, seed, fmt.Sprintf("delay=10us work=1h writes=0 P1.start=%v "+
		"start=uniform(%[1]v,%v) until=%v %s"+
		"|at %v pause P1 for %v", start, start+look, from+pause+p.Deadline+time.Second, knobs, from, pause))
	at := first(l, trace.KindGrant, "P2", "P3")
	return l, at >= 0 && at < from+pause
}

// A pause loses the lease as often as the closed form says: never below its curve, always above, and by its chances
// in between.
func TestSystemsAgreeWithTheClosedForm(t *testing.T) {
	for _, p := range renewal.Presets() {
		if p.Section > 0 { // see TestAdviceOnSectionsIsWhatRunsFind
			continue
		}
		curve, n := p.Curve(4000), seeds(10)
		for i, pause := range []time.Duration{curve[0] * 97 / 100, curve[1000], curve[3000], curve[3999] * 105 / 100} {
			got, chance := 0.0, curve.Loses(pause)
			for seed := range n {
				if _, taken := paused(t, p, 4*seed+uint64(i), pause, ""); taken {
					got++
				}
			}
			if want := chance * float64(n); math.Abs(got-want) > 4*math.Sqrt(want*(1-chance)) {
				t.Errorf("%s: %v of %d pauses of %v lost the lease, want %.0f", p.Name, got, n, pause, want)
			}
		}
	}
}

// Every row of the advice is what runs come to: how often the lease is lost, how often late writes arrive, and how
// many.
func TestAdviceIsWhatRunsFind(t *testing.T) {
	p, pauses := renewal.Presets()[0], []time.Duration{17 * time.Second, 32 * time.Second}
	a := frame.Must(renewal.Advise(renewal.Question{Lease: p.Lease, WriteEvery: time.Second,
		WriteTakes: 200 * time.Millisecond,
		Margin:     5 * time.Second, Recordings: []dist.Recording{{Recorded: time.Hour, Durations: pauses}}}))
	rows := []string{"", "check=clock", "check=clock margin=5s", "check=gate", "lease=30s deadline=20s",
		"fence=lower raise=grant"}
	for i, knobs := range rows {
		var takeovers, times, writes float64
		n, o := seeds(24), a.Options[i]
		p.Deadline = 20 * time.Second // the run goes on for so long after the pause
		for seed := range n {
			if l, taken := paused(t, p, seed, pauses[seed%2], "P1.work=80s P1.writes=100 gap=200ms "+knobs); taken {
				late := count(l, "unlocked_applied")
				takeovers, times, writes = takeovers+1, times+min(1, late), writes+late
			}
		}
		years := float64(a.Over) / float64(renewal.Year) * float64(n) / 2
		for _, c := range [][2]float64{{o.Takeovers * years, takeovers}, {o.Stale.Estimate * years, times},
			{o.Each * times, writes}} {
			if math.Abs(c[0]-c[1]) > 4*math.Sqrt(c[0])+0.02*c[0] {
				t.Errorf("%s: the advice says %.0f, and runs %.0f", o.Name, c[0], c[1])
			}
		}
	}
}
