package leasecmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// After a lossy failover, the panel of work_destroyed alone would say that fencing loses nothing.
func TestRareMarginChartShowsWritesOverANewerGrant(t *testing.T) {
	const command = "margin --sampling rare --trials 300 --margins 0s,1s --failover lossy -f svg --per "
	for _, unit := range []string{"trial", "hour", "million"} {
		r := Fence(Words(command + unit)...)
		want := "writes that overwrite newer work, per " + unit
		if r.Code != cli.ExitFine || !strings.Contains(r.Out, want) {
			t.Errorf("--per %s: exit code %d, %s; want %q in the picture", unit, r.Code, r.Errors, want)
		}
	}
}

func TestOtherSystemsAreMarkedOnRequest(t *testing.T) {
	for args, want := range map[string]bool{"": false, "--wild": true, "--wild=false": false} {
		if got := strings.Contains(MustRun(t, Words("margin --trials 5 -f svg "+args)...), "TiKV"); got != want {
			t.Errorf("%q: marked %v, want %v", args, got, want)
		}
	}
}

// A margin that is chosen is measured in its place among the others, and nothing is said of it.
func TestTheChosenMarginIsMeasured(t *testing.T) {
	testenv.Slow(t)
	for _, args := range []string{
		"--margins 0s,1s --chosen 500ms", "--margins 1s,2s --chosen 0s", "--margins 0s,1s --chosen 2s",
		"--margins 0s..2s/500ms --chosen 1s", "--lease 15s --chosen 7s", "--lease 15s --chosen 1s",
	} {
		r := Fence(Words("margin --trials 3 -f svg " + args)...)
		if r.Code != cli.ExitFine || r.Errors != "" || strings.Contains(r.Out, "not measured") ||
			!strings.Contains(r.Out, "chosen ") {
			t.Errorf("%s: got %d and %q", args, r.Code, r.Errors)
		}
	}
}

func TestMarginChoosesItsSampling(t *testing.T) {
	const seldom = "margin --lease 10s --work 2s --pause pareto(300ms,3) --pause-p 0.1 --margins 0s,1s "
	for args, want := range map[string]bool{
		seldom + "--brief":                   true,
		seldom + "-f svg":                    true,
		seldom + "--sampling plain":          false,
		seldom + "--trials 100":              false,
		seldom + "-f svg --pareto":           false,
		seldom + "--early-release":           false,
		seldom + "--end cut":                 false,
		"margin --margins 0s,1s":             false,
		"margin --margins 2700ms --brief":    true,
		"margin --margins 0s --sources none": false,
	} {
		out := strings.Join(strings.Fields(MustRun(t, Words(args)...)), " ")
		if got := strings.Contains(out, "used rare sampling") || strings.Contains(out, "of rare sampling"); got != want {
			t.Errorf("%s: rare sampling is %v, want %v", args, got, want)
		}
	}
	for _, format := range []string{"csv", "json"} {
		if out := MustRun(t, Words(seldom+"-f "+format)...); strings.Contains(out, "work_destroyed_basis") {
			t.Errorf("%s: got the columns of rare sampling", format)
		}
	}
}
