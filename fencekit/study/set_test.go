package study

import (
	"os"
	"slices"
	"testing"

	"fence/fencekit/locks"
)

func TestSetIsASweepWithTheMergedArguments(t *testing.T) {
	base := With(Set("lease=6s", "pause=exp(2s)", "pause-rate=0.1", "wire=exp(1s)", "margin=1s", "posture=check"),
		Set("trials=20", "lease=5s"))
	for _, c := range []struct{ own, merged []string }{
		{nil, []string{"pause=exp(2s)", "pause-rate=0.1", "wire=exp(1s)", "margin=1s", "posture=check", "trials=20",
			"lease=5s"}},
		{[]string{"lease=3s,4s", "pause-p=0.5"}, []string{"pause=exp(2s)", "wire=exp(1s)", "margin=1s", "posture=check",
			"trials=20", "lease=3s,4s", "pause-p=0.5"}},
		{[]string{"sources=delay", "postures=fencing"}, []string{"wire=exp(1s)", "trials=20", "lease=5s",
			"sources=delay", "postures=fencing"}},
	} {
		got, want := base.Sweep(c.own...), Sweep(c.merged...)
		if !slices.Equal(got.source.words, c.merged) || got.origin() != want.origin() || exactly(got) != exactly(want) {
			t.Errorf("%q: got the arguments %q and\n%v\nwant\n%v", c.own, got.source.words, got, want)
		}
	}
	refuses(t, "has no effect", func() { With(Set("failover-every=10s")).Sweep("trials=2") })
	refuses(t, "has no effect", func() {
		With(Set("pause=30s")).SweepFamily(&locks.Family, "algorithm=kubernetes", "lead=10m", "runs=2")
	})
	refuses(t, "given twice", func() { base.Sweep("lease=3s", "lease=4s") })
	refuses(t, `unknown name "leese"`, func() { With(Set("leese=3s")).Sweep() })
}

func TestSetServesAFamily(t *testing.T) {
	base := With(Set("algorithm=etcd", "lead=5m", "runs=2", "outages=3", "outage=20s"))
	got := base.SweepFamily(&locks.Family, "outages=0", "seed=1,2")
	want := SweepFamily(&locks.Family, "algorithm=etcd", "lead=5m", "runs=2", "outages=0", "seed=1,2")
	if exactly(got) != exactly(want) {
		t.Errorf("got\n%v\nwant\n%v", got, want)
	}
}

func TestASweepsFileAndValuesReplaceThoseOfSet(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("s.yaml", []byte("lease: 10s\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	got := With(Set("lease=6s", "margin=0s,1s", "versus=margin:0s", "trials=2")).Sweep("params=s.yaml", "margin=1s")
	if want := []string{"trials=2", "params=s.yaml", "margin=1s"}; !slices.Equal(got.source.words, want) {
		t.Errorf("got %q, want %q", got.source.words, want)
	}
}
