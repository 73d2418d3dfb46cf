package lease

import (
	"math"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/internal/testenv"
)

func periodicJob() Params {
	p := Default()
	p.Sources = Pauses
	p.Lease = 30 * time.Second
	p.Horizon = time.Hour
	p.Think = dist.Must(dist.Parse("20m"))
	p.Work = dist.Must(dist.Parse("10s"))
	p.Pause = dist.Must(dist.Parse("exp(20s)"))
	return p
}

func TestOnlyPeriodicClientsStartAtRandomPhases(t *testing.T) {
	for think, want := range map[string]bool{"1h": true, "uniform(59m,61m)": true, "exp(1h)": false, "5s": false} {
		p := periodicJob()
		p.Think = dist.Must(dist.Parse(think))
		p.WarmUp = p.ChosenWarmUp()
		if p.HasRandomPhases() != want || p.WarmUp > 48*time.Hour {
			t.Errorf("think %s: got random phases %v and a warm-up of %v", think, p.HasRandomPhases(), p.WarmUp)
		}
	}
}

// destroyedPerWrite returns the share of the writes that destroy work without protection, and its standard error.
func destroyedPerWrite(p Params, trials uint64) (share, standardError float64) {
	runner := NewRunner(&p, []Posture{Unprotected}, Parts{})
	var destroyed, writes float64
	for seed := range trials {
		counts := runner.Trial(seed)[0]
		destroyed += float64(counts[WorkDestroyed])
		writes += float64(counts[Attempts])
	}
	return destroyed / writes, math.Sqrt(destroyed) / writes
}

// Damage needs a rival that comes soon after, so it shows whether the clients' distances are those of a long run.
func TestRandomPhasesAgreeWithALongRun(t *testing.T) {
	testenv.Slow(t)
	long := periodicJob()
	long.End = EndCut // it has no warm-up, so the clients start together
	long.Horizon = 50_000 * time.Hour
	want, wantError := destroyedPerWrite(long, 12)
	got, gotError := destroyedPerWrite(periodicJob(), 200_000)
	t.Logf("got %.4g ± %.2g, and a long run has %.4g ± %.2g", got, gotError, want, wantError)
	if math.Abs(got-want) > 0.05*want+3*math.Hypot(gotError, wantError) {
		t.Error("they differ")
	}
}
