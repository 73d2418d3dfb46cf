package leasecmd_test

import (
	"regexp"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

func TestAFlagWithAnExpressionEqualsItsValue(t *testing.T) {
	const common = " --trials 5 --postures check -f csv"
	for args, same := range map[string]string{
		"compare --margin lease/3 --lease 6s":         "compare --margin 2s --lease 6s",
		"compare --pause exp(2*lease) --pause-p 0.29": "compare --pause exp(6s) --pause-p 0.29",
		"compare --sources all --wire lease/3":        "compare --sources all --wire 1s",
		"compare --margin 1s+500ms":                   "compare --margin 1.5s",
		"grid --margin lease-4s --vary lease=5s":      "grid --margin 1s --vary lease=5s",
	} {
		got, want := MustRun(t, strings.Fields(args+common)...), MustRun(t, strings.Fields(same+common)...)
		if got != want {
			t.Errorf("fence %s: got\n%s\nwant\n%s", args, got, want)
		}
	}
}

func TestMistakesWithExpressionsAndLeadersAreRefused(t *testing.T) {
	for args, want := range map[string]string{
		"costs locks --set lease=5s,15s":                                      "repeat --set",
		"grid --vary margin=lease/10..lease/2":                                "a range cannot contain expressions",
		"compare --margin leese/3":                                            `did you mean "lease"?`,
		"compare --margin lease-4s":                                           "with margin = lease-4s",
		"margin --gap margin/2":                                               "sets that parameter",
		"grid --margin lease/3 --vary lease=3s,6s --print-params":             "cannot write the expression",
		"costs locks --set lead=1m --versus algorithm:nobody":                 "nobody",
		"run locks/etcd --set lead=1m --set check=clock --set write-every=0s": "checks only before a write",
	} {
		if r := Fence(strings.Fields(args)...); r.Code == cli.ExitFine || !strings.Contains(r.Errors, want) {
			t.Errorf("fence %s: got the code %d and %q, want an error with %q", args, r.Code, r.Errors, want)
		}
	}
}

func TestCostsOfALeaderAnswerWithTheTakeover(t *testing.T) {
	got := MustRun(t, strings.Fields("costs locks --set lead=5m --set crash-every=exp(2m) --runs 4 "+
		"--algorithms etcd,kubernetes --versus algorithm:etcd")...)
	for _, want := range []string{`Against etcd, "takeover (s)" is lower in 1 row.`,
		"relative to algorithm etcd",
		"difference in"} {
		if !strings.Contains(got, want) {
			t.Errorf("got\n%s\nwant %q in it", got, want)
		}
	}
}

func TestBriefCostsKeepTheOrderOfASweep(t *testing.T) {
	got := MustRun(t, strings.Fields("costs locks --set lead=5m --set crash-every=exp(2m) --runs 4 --algorithms etcd "+
		"--set lease=40s --set lease=5s --brief")...)
	if !regexp.MustCompile(`etcd +40 s.*\netcd +5 s`).MatchString(got) {
		t.Errorf("got\n%s", got)
	}
}
