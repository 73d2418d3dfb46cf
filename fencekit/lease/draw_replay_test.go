package lease

import (
	"math"
	"slices"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/internal/testenv"
)

func replaying(s dist.Source) Params {
	s.Name = "a.csv"
	read := func(string, string) (dist.Source, error) { return s, nil }
	p := Default()
	p.Pause = dist.Must(dist.Parser{Read: read}.Parse("file(a.csv)"))
	p.PauseRate = p.Pause.Rate()
	return p
}

// evenlySpaced returns a recording in which a pause follows each gap.
func evenlySpaced(gap time.Duration, lengths []time.Duration) dist.Source {
	var s dist.Source
	var now time.Duration
	for _, length := range lengths {
		s.Starts = append(s.Starts, now+gap)
		now += gap + length
	}
	s.Durations = lengths
	s.Recorded = gap * time.Duration(len(lengths))
	return s
}

func TestAnchoredPausesAgreeWithPlainTrials(t *testing.T) {
	testenv.Slow(t)
	const trials, ms = 40_000, time.Millisecond
	// One host has a burst of equal pauses, one is shorter than a hold, and one has no pauses.
	s := dist.Source{Starts: []time.Duration{0, 40_000 * ms, 42_300 * ms, 44_600 * ms, 46_900 * ms, 0}}
	s.ByHost = []dist.HostPart{{Count: 5, Recorded: 200_000 * ms}, {Count: 1, Recorded: 700 * ms}, {Recorded: 99_300 * ms}}
	s.Durations = []time.Duration{30 * ms, 2000 * ms, 2000 * ms, 2000 * ms, 2000 * ms, 1800 * ms}
	s.Recorded = 300 * time.Second
	whole := replaying(s).Pause
	for name, pause := range map[string]dist.Dist{
		"whole":                        whole,
		"probe":                        whole.Substituted(1, dist.Must(dist.Uniform(0, 9*time.Second))),
		"probe with a recorded length": whole.Substituted(3, dist.Must(dist.Constant(2*time.Second))),
	} {
		p := replaying(s)
		p.Sources = Pauses
		p.Lease = 9 * time.Second
		p.Gap = 200 * ms
		p.Pause = pause
		sampler, err := NewSampler(&p)
		if err != nil || sampler.anchors == nil {
			t.Fatalf("%s: the pauses are not replayed: %v", name, err)
		}
		plain := NewRunner(&p, nil, Parts{})
		for _, posture := range []Posture{Unprotected, Check} {
			var difference, squares float64
			for seed := range uint64(trials) {
				weighted, weight := sampler.Trial(seed)
				x := weight * float64(Judge(weighted, posture, 0)[UnlockedApplied])
				y := float64(Judge(plain.LazyTimeline(trials+seed), posture, 0)[UnlockedApplied])
				difference += x - y
				squares += (x - y) * (x - y)
			}
			if z := difference / math.Sqrt(squares); !(math.Abs(z) < 4) {
				t.Errorf("%s, %s: the rates differ by %.1f standard errors", name, posture.Name, z)
			}
		}
	}
}

func TestSummedPausesChangeNoWrite(t *testing.T) {
	stream := dist.NewStream(1, "lengths")
	length := dist.Must(dist.Parse("pareto(1ms,1.1)"))
	var lengths []time.Duration
	for range 300 { // a hold can be longer than the recording
		lengths = append(lengths, length.Draw(&stream))
	}
	for _, writes := range []int{1, 3} {
		p := replaying(evenlySpaced(7*time.Millisecond, lengths))
		p.Writes = writes
		single, summed := NewRunner(&p, nil, Parts{}), NewRunner(&p, nil, Parts{})
		summed.SumPauses()
		for seed := range uint64(30) {
			if got, want := summed.LazyTimeline(seed), single.Timeline(seed); !slices.Equal(got.Writes, want.Writes) {
				t.Fatalf("%d writes, seed %d: got %v, want %v", writes, seed, got.Writes, want.Writes)
			}
		}
		if summed.drawer.replay.totals == nil {
			t.Errorf("%d writes: the pauses were not summed", writes)
		}
	}
}

// Each pause of the storm is short, but together they keep a client away for longer than a trial.
func TestAStormNeedsAWarmUp(t *testing.T) {
	s := evenlySpaced(time.Millisecond, slices.Repeat([]time.Duration{500 * time.Millisecond}, 1000))
	s.Recorded = 10 * time.Minute
	p := replaying(s)
	independent := p
	independent.Pause = p.Pause.Untimed()
	if p.NeededWarmUp() < 400*time.Second || independent.NeededWarmUp() > time.Minute {
		t.Errorf("got %v with the storm, and %v without it", p.NeededWarmUp(), independent.NeededWarmUp())
	}
}
