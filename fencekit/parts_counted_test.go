package fencekit_test

import (
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

type judge = func(*lease.Timeline, lease.Posture, lease.Observer) lease.Counts

// ownStore is a Judge as users wrote it for 0.7.0, in which every listed write was counted by default.
func ownStore(t *lease.Timeline, p lease.Posture, _ lease.Observer) (c lease.Counts) {
	c[lease.Grants] = int64(len(t.Grants))
	stored := lease.Write{}
	for _, w := range t.Writes {
		if p.Check && w.Believed <= t.Schedule.Params.Margin {
			c[lease.Aborted]++
			continue
		}
		c[lease.Sent]++
		if w.Token < stored.Token && p == lease.Fencing {
			c[lease.Refused]++
			continue
		}
		if w.Token < stored.Token && w.Client != stored.Client {
			c[lease.WorkDestroyed]++
		}
		stored = w
	}
	for _, g := range t.Grants {
		if g.Freed >= 0 && t.Grants[g.Freed].Client == g.Client && g.At >= t.Schedule.Params.Horizon {
			c[lease.LostUpdates]++ // any counter would do: it must stay 0
		}
	}
	return c
}

// amended is another such Judge, which replaces one counter of the built-in one.
func amended(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
	c := lease.Fates(t, p, t.Schedule.Params.Margin, each)
	if !p.Check {
		c[lease.Sent] = int64(len(t.Writes)) * t.Attempts / t.Attempts // a real timeline has attempts
	}
	return c
}

// Hiding the later holds from the Judge would give the right number of writes, but too little damage.
func TestAJudgeThatIgnoresCountedHasTheBuiltInCounts(t *testing.T) {
	counters := []lease.Counter{lease.Grants, lease.Attempts, lease.Sent, lease.Aborted, lease.Refused,
		lease.WorkDestroyed, lease.LostUpdates}
	for _, setting := range [][2]string{{"margin", "0s"}, {"writes", "3"}, {"pause", "3m"}, {"release", "uncompared"}} {
		e := fencekit.New()
		if err := e.Set(setting[0], setting[1]); err != nil {
			t.Fatal(err)
		}
		e.AllowAssumed()
		e.Params.WarmUp = 0 // a replaced Judge gets no automatic one
		for name, own := range map[string]judge{"ownStore": ownStore, "amended": amended} {
			changed := e
			changed.Parts = func() lease.Parts { return lease.Parts{Judge: own} }
			replaced, builtIn := changed.Runner(), e.Runner()
			for seed := range uint64(150) {
				got, want := replaced.Trial(seed), builtIn.Trial(seed)
				for i, posture := range e.Postures {
					for _, k := range counters {
						if got[i][k] != want[i][k] {
							t.Fatalf("%s, %v, seed %d, %s: %v is %d, want %d",
								name, setting, seed, posture.Name, k, got[i][k], want[i][k])
						}
					}
				}
			}
		}
	}
}

func TestAJudgeThatIgnoresCountedHasTablesAndLogs(t *testing.T) {
	e := fencekit.New()
	want := frame.Must(fencekit.Compare(t.Context(), e))
	e.Parts = func() lease.Parts { return lease.Parts{Judge: amended} }
	got := frame.Must(fencekit.Compare(t.Context(), e))
	for _, name := range []string{"sent", "work_destroyed", "abort_pct", "work_destroyed_per_hour"} {
		a, b := frame.Must(got.Select(name)).WithCaption(""), frame.Must(want.Select(name)).WithCaption("")
		if !frame.Equal(a, b) {
			t.Errorf("got\n%v\nwant\n%v", a, b)
		}
	}
	for seed := range uint64(20) {
		if _, err := e.Log(seed, lease.Unprotected); err != nil { // Log audits the counts
			t.Error(err)
		}
	}
}

func TestAJudgeThatOnlyObservesIsCalledOnce(t *testing.T) {
	e, calls := fencekit.New(), 0
	e.Workers = 1
	e.Parts = func() lease.Parts {
		return lease.Parts{Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
			calls++
			return lease.Fates(t, p, 0, each)
		}}
	}
	frame.Must(fencekit.Compare(t.Context(), e))
	if want := e.Trials * len(e.Postures); calls != want {
		t.Errorf("got %d calls, want %d", calls, want)
	}
}
