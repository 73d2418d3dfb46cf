package main

import (
	"strings"
	"testing"
)

func TestEveryTextOfAnAuditBeginsWithTheSameAnswer(t *testing.T) {
	t.Chdir("../..")
	const paused = "audit data/elections/k8s-sigstop/"
	for line, want := range map[string]string{
		rowsAudit + " --margin 2s": "w1 wrote 9.25 s after w2 got the lock, and destroyed w2's work.",
		paused + "cp-a.log":        "cp-a lost its lease, perhaps because it was paused or because one request hung.",
		paused + "cp-b.log":        "cp-b took over the lease at 12:14:39.977, and its log does not show why.",
		"audit docs/incidents.md":  "Something went wrong in 1 of the 2 timelines.",
	} {
		for _, flag := range []string{"", " --all", " --brief"} {
			out := fence(words(line + flag)...).out
			if !strings.HasPrefix(out, want+"\n") || flag == " --brief" && strings.Count(out, "\n") > 24 {
				t.Errorf("%s%s: want the answer %q, got\n%s", line, flag, want, out)
			}
		}
	}
}

func TestDoubtfulLockNamesGetNoAllClear(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "names.csv", "time,actor,event,lock\n10:00:00,a,grant,billing\n10:00:05,b,grant,Billing\n"+
		"10:00:10,a,release,billing\n10:00:15,b,release,Billing\n")
	for _, flag := range []string{"", " --all", " --brief"} {
		out := unwrapped(fence(words("audit names.csv" + flag)...).out)
		if !strings.HasPrefix(out, "This log cannot show") || strings.Contains(out, "no client worked without") ||
			!strings.Contains(out, `changes if the lock "Billing" means "billing"`) {
			t.Errorf("%q: got %s", flag, out)
		}
	}
}

func TestUnmappedColumnsGetACommandThatRuns(t *testing.T) {
	t.Chdir("../..")
	r := fence("audit", "data/incident.csv")
	_, command, _ := strings.Cut(r.errors, "\n  fence ")
	if r.code != exitBadInput || fence(strings.Fields(strings.ReplaceAll(command, "\\\n", ""))...).code != exitFound {
		t.Errorf("got exit code %d and\n%s", r.code, r.errors)
	}
}
