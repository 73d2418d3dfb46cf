package study

import (
	"strings"
	"testing"

	"fence/fencekit/locks"
)

func TestSweepFamilyWarnsOnceAboutAKnobThatNoRowUses(t *testing.T) {
	entries := ownCache(t)
	const needsRenew = "study: warning: jitter had no effect: it needs renew"
	for words, want := range map[string]string{
		"algorithm=plain jitter=0.1,0.5":                      needsRenew,
		"algorithm=plain P2.jitter=0.1,0.5":                   "P2.jitter had no effect: it needs renew",
		"algorithm=plain renew=3s lose-p=0.5 lose=none,renew": "",
		"algorithm=plain retry=123ms":                         "retry had no effect: it needs renew",
		"algorithm=plain,etcd retry=123ms":                    "", // the preset renews
		"algorithm=plain retry=123ms renew=0s,1s":             "",
		"algorithm=plain pause=1s pause-at=1h,2h":             "pause-at had no effect: no client paused",
		"algorithm=plain pause=1s pause-at=1h,1ms":            "",
	} {
		for _, from := range []string{"computed", "cached"} {
			got := logged(func() { SweepFamily(&locks.Family, append(strings.Fields(words), "n=2,3", "runs=2")...) })
			if !strings.Contains(got, want) || strings.Count(got, "\n") != min(len(want), 1) {
				t.Errorf("%s, %s: got %q, want %q", words, from, got, want)
			}
		}
	}
	if len(entries()) == 0 {
		t.Error("no sweep was cached")
	}
}

func TestSweepWarnsOnceAboutAParameterThatNoRowUses(t *testing.T) {
	ownCache(t)
	for words, want := range map[string]string{
		"failover-every=50s,99s failover=none,lossy":           "",
		"drift=100 pause=5s pause-p=0.29 postures=fencing":     "drift has no effect",
		"drift=100 sources=all,drift":                          "",
		"pause=uniform(1s,17s) pause-p=0.1,0.2 pause-rate=1":   "pause-p has no effect",
		"pause=uniform(1s,17s) pause-p=0.1,0.2 pause-rate=0,1": "",
		"margin=0s,1s postures=unprotected,fencing":            "margin has no effect: no posture checks",
		"margin=0s,1s postures=unprotected,check":              "",
	} {
		for _, from := range []string{"computed", "cached"} {
			got := logged(func() { Sweep(append(strings.Fields(words), "trials=2")...) })
			if !strings.Contains(got, want) || strings.Count(got, "has no effect") != min(len(want), 1) {
				t.Errorf("%s, %s: got %q, want %q", words, from, got, want)
			}
		}
	}
}

func TestSweepsRefuseAFaultThatNoRowSimulates(t *testing.T) {
	for _, words := range []string{"failover-every=5s,10s", "drift=100 sources=all", "wire-off=1s", "step=2s"} {
		if mistake(func() { Sweep(strings.Fields(words + " trials=2")...) }) == noMistake {
			t.Errorf("%s is accepted", words)
		}
	}
	for _, words := range []string{"lose-p=0.1,0.5", "P2.lose-p=0.5", "lead=1h renew=1s outage=45s", "pause-every=1m"} {
		sweep := func() { SweepFamily(&locks.Family, strings.Fields(words+" algorithm=plain,etcd runs=2")...) }
		wantAll(t, words, mistake(sweep), "has no effect: it needs")
	}
}
