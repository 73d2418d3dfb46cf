package leasecmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

func TestGridAnswersQuestions(t *testing.T) {
	const grid = "grid --vary margin=0s,1s --horizon 30s "
	for _, c := range []struct {
		args        string
		fails       bool
		out, errors string
	}{
		{args: "--versus margin:1000ms --trials 20", out: "relative to margin 1s"},
		{args: "--versus posture:check --trials 20", out: "A difference is the change per trial"},
		{args: "--precision unlocked_applied:20% --postures unprotected --trials 5000 -f csv",
			out: ",unprotected,1024,"},
		{args: "--precision work_destroyed:20% --postures fencing --trials 1500", out: "up to 1,500 trials"},
		{args: "--precision work_destroyed:20% --postures fencing --trials 9", out: "precision was not reached."},
		{args: "--precision work_destroyed:20% --postures fencing --trials 9 -f csv", out: ",precise,",
			errors: "the precision was not reached"},
		{args: "--precision refused:10% --precision unlocked-applied:5% --trials 9",
			out: "refused_per_trial within ±10 % and unlocked_applied_per_trial within ±5 %"},
		{args: "--precision refused_diff:10% --postures check,fencing --trials 9", out: "trials  trials  precise"},
		{args: "--precision refused_diff:10% --postures check,fencing --trials 9", out: "not reached (posture “fencing”)"},
		{args: "--precision work_destroyed_diff:10% --postures check", fails: true, errors: "no row has a baseline"},
		{args: "--precision refused:10% --precision=", fails: true, errors: "such as work_destroyed:10%"},
		{args: "--versus margin:0s --versus margin:1s", fails: true, errors: "a grid has one baseline"},
		{args: "--vary lease=2s,3s --heat precise", fails: true, errors: "precise"},
		{args: "--versus margin:2s", fails: true, errors: "the values are 0s, 1s"},
		{args: "--versus=", fails: true, errors: "such as margin:0s"},
		{args: "--precision work_destroyed:10", fails: true, errors: "such as work_destroyed:10%"},
		{args: "--precision refused:10% --vary lease=2s,3s --heat refused", fails: true, errors: "refused_pct"},
	} {
		r := Fence(Words(grid + c.args)...)
		out := strings.ReplaceAll(r.Out, "\n", " ") + r.Out // a caption may be wrapped
		if (r.Code != cli.ExitFine) != c.fails || !strings.Contains(out, c.out) ||
			!strings.Contains(r.Errors, c.errors) {
			t.Errorf("%s: got exit code %d and\n%s%s\nwant %q and %q", c.args, r.Code, r.Errors, r.Out, c.out, c.errors)
		}
	}
}

// A margin as long as the lease aborts nearly every write, so it does no damage. That is no good setting.
func TestGridGivesTheCostOfItsBestSetting(t *testing.T) {
	r := Fence(Words("grid --vary margin=0s,3s --postures unprotected,check --brief --end cut")...)
	out := strings.Join(strings.Fields(r.Out), " ")
	for _, want := range []string{"falls to 0. The check then aborts 98 % of the writes.",
		"0 s 25 % 586 11 ",
		"3 s 98 % 586 0 "} {
		if !strings.Contains(out, want) {
			t.Errorf("want %q in\n%s%s", want, r.Out, r.Errors)
		}
	}
}
