package leasecmd_test

import (
	"os"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestRareVerdictsClaimNoMoreThanTheRowsShow(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	short := "pause_ms\n" + strings.Repeat("100\n", 2000)
	for name, text := range map[string]string{"short.csv": short, "long.csv": short + "14000\n"} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const (
		lossy    = " --sources none --failover lossy --failover-every exp(100h) --trials 2000"
		recorded = " --sources pauses --pause-p 0.001 --trials 2000 --pause "
		margin   = "margin --margins 0s,1s"
	)
	for _, test := range []struct {
		line   string
		want   []string
		absent string
	}{
		{margin + lossy, []string{"No margin up to 1 s is enough", "same-token overwrites",
			"Work is destroyed when"},
			"already rarer"},
		{"compare" + lossy, []string{"in which work with the same token is overwritten"},
			"unlocked_arrived"},
		{"grid --vary margin=0s,1s" + lossy, []string{"may happen more than once a year in 6 of 6 rows"},
			"unlocked_arrived"},
		{margin + " --sources pauses --pause pareto(200ms,3) --rmw --trials 4000" + EssayPauseP,
			[]string{"No margin up to 1 s is enough", "With a margin of 1 s, an update is lost"}, "already rarer"},
		// 3/2,000 of one hold in 1,000, at about 8 million holds a year, are 13 pauses. One in 21 passes the check.
		{"compare" + recorded + "file(short.csv)", []string{"is destroyed at most 1", "happens at most 0."},
			"once a year"},
		{"compare" + recorded + "file(long.csv)", []string{"The estimate counts only the recorded pauses"}, "impossible"},
		{"margin --margins 0s,8s --sources delay --wire pareto(50ms,2) --trials 2000",
			[]string{"margin of 0 s, newer work is destroyed", "8 s aborts every write"}, "With a margin of 8 s"},
		{"compare --clients 1 --trials 100", []string{"that there is only one client"}, "fit into"},
		{"compare --clients 1 --rmw --per hour --trials 2000 -f svg", []string{"impossible"}, "Inf"},
		{"compare --margin 9s --sources pauses --trials 100", []string{"aborts every write"}, "NaN"},
		{"grid --vary margin=0s,9s --postures check --sources pauses --trials 100",
			[]string{"write is aborted in 1 other row"}, "is rarer"},
		{"grid --vary margin=0s,1s --vary writes=1,2 --postures fencing -f heat" + lossy,
			[]string{"same_token_per_year"}, "work_destroyed_per_year"},
		{"compare --postures validated" + lossy, []string{"value with a higher token is overwritten"},
			"newer work is destroyed"},
		{"compare --seed 2000000 --trials 2000", []string{"To see a trial in which"}, "typical"},
		{"compare --trials 1", []string{"or an expiry check, newer work is destroyed at an unknown rate",
			"leave out --trials"}, "NaN"},
	} {
		out := MustRun(t, Words(test.line+" --sampling rare --lease 10s --work 2s --gap 100ms"+EssayThink)...)
		Mentions(t, out, test.want...)
		if strings.Contains(strings.Join(strings.Fields(out), " "), test.absent) {
			t.Errorf("%s: want no %q in\n%s", test.line, test.absent, out)
		}
	}
}
