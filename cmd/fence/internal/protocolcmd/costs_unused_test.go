package protocolcmd_test

import (
	"cmp"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestSweepsWarnOnceAndOnlyAboutWhatRuns(t *testing.T) {
	testenv.Slow(t)
	const costs, grid = "costs locks --algorithms plain -n 2,3 --runs 2 --set renew=3s ", "grid --trials 2 "
	for args, want := range map[string]string{
		costs + "--set lose-p=0.1 --set lose=none --set lose=renew": "",
		grid + "--vary pause-rate=1,2 --pause-p 0.3" + EssayPause:   "pause-p has no effect",
		grid + "--vary pause-rate=0,2 --pause-p 0.3" + EssayPause:   "",
		grid + "--vary margin=0s,1s --postures fencing":             "margin has no effect",
		grid + "--vary lease=10s,15s --margin 5s":                   "", // no row has the default lease of 3 s
		grid + "--vary lease=3s,10s --margin 5s":                    "(lease 3 s with posture “check”)",
	} {
		r := Fence(Words(args)...)
		got := cmp.Or(r.Errors, Unwrapped(r.Out)) // a picture has its caveats too
		n := strings.Count(got, "no effect") + strings.Count(got, "not below")
		if r.Code != cli.ExitFine || !strings.Contains(got, want) || n != min(len(want), 1) {
			t.Errorf("%s: exit code %d and %q, want %q", args, r.Code, got, want)
		}
	}
	if r := Fence(Words(costs + "--set lose-p=0.1 --set lose-p=0.5")...); r.Code != cli.ExitBadInput {
		t.Errorf("a fault that no row simulates: exit code %d and %q", r.Code, r.Errors)
	}
}
