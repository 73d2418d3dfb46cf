package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// withLongPauses runs a command with pauses that are longer than the horizon.
func withLongPauses(t *testing.T, args ...string) result {
	t.Helper()
	r := fence(append(args, "--lease", "10s", "--pause", "3m")...)
	if r.code != 0 {
		t.Fatalf("%v: exit code %d: %s", args, r.code, r.errors)
	}
	return r
}

func TestEveryLeaseCommandFinishesLongHolds(t *testing.T) {
	for _, line := range []string{"compare", "sources", "margin", "failover", "control", "drift --trials 20", "trials",
		"trials --top work_destroyed", "grid --vary margin=0s,1s", "lanes", "lanes --pick destroyed --within 20",
		"explain", "schedule", "player --trials 12"} {
		r := withLongPauses(t, strings.Fields(line)...)
		if !strings.Contains(strings.Join(strings.Fields(r.out), " "), "end finish") {
			t.Errorf("%s: no caption names the rule", line)
		}
		// With so few grants, failovers lose most tokens. Finishing the holds does not repair that.
		if strings.Count(r.errors, "horizon") > strings.Count(r.errors, "failovers lose tokens") {
			t.Errorf("%s: %s", line, r.errors)
		}
	}
}

func TestFilesRecordThatHoldsWereFinished(t *testing.T) {
	for _, line := range []string{"compare", "trials", "grid --vary margin=0s,1s"} {
		for end, want := range map[string]bool{"auto": true, "cut": false} {
			path := filepath.Join(t.TempDir(), "t.csv")
			r := withLongPauses(t, append(strings.Fields(line), "--trials", "5", "--end", end, "-o", path)...)
			meta, err := os.ReadFile(path + ".meta.json")
			if err != nil || strings.Contains(string(meta), `"end": "finish"`) != want {
				t.Errorf("%s --end %s: %v, %.600s", line, end, err, meta)
			}
			if strings.Contains(r.errors, "100 % of the unlocked") == want {
				t.Errorf("%s --end %s: the warnings are %q", line, end, r.errors)
			}
		}
	}
}

func TestAWrittenScheduleReplaysItsFinishedRun(t *testing.T) {
	path := filepath.Join(t.TempDir(), "s.json")
	withLongPauses(t, "schedule", "--seed", "7", "-o", path)
	want := withLongPauses(t, "compare", "--seed", "7", "--trials", "1", "-f", "csv").out
	got := fence("compare", "--schedule", path, "-f", "csv")
	counters := func(csv string) []string { return strings.Split(strings.Split(csv, "\n")[1], ",")[:20] }
	if a, b := counters(got.out), counters(want); strings.Join(a, ",") != strings.Join(b, ",") || got.errors != "" {
		t.Errorf("got %v and %q, want %v", a, got.errors, b)
	}
}

func TestTheNoteOnTheHorizon(t *testing.T) {
	const note = "8 % of the unlocked writes are not counted, because each trial stops at a time limit. " +
		"To count them, add --end finish."
	r := fence("compare", "--lease", "10s", "--trials", "5")
	mentions(t, r.out, note)
	if r.errors != "" {
		t.Errorf("got %s%s", r.out, r.errors)
	}
	if r := fence("compare"); strings.Contains(r.out, "--end") || r.errors != "" {
		t.Errorf("the published experiment prints %s%s", r.out, r.errors)
	}
}

func TestTheRuleSurvivesAParameterFile(t *testing.T) {
	for _, name := range []string{"p.yaml", "p.json"} {
		path := filepath.Join(t.TempDir(), name)
		fence("compare", "--end", "finish", "--print-params", "-o", path)
		if r := fence("schedule", "--params", path, "-f", "json"); !strings.Contains(r.out, `"end": "finish"`) {
			t.Errorf("%s: got %.200s%s", name, r.out, r.errors)
		}
	}
}

func TestRunsThatShowNothingSaySo(t *testing.T) {
	args := words("compare --pause 720h --lease 10s --work 2s --pause-p 0.1 --sources pauses --trials 20")
	const want = "These runs cannot show how often work is destroyed"
	if r := fence(args...); !strings.HasPrefix(r.out, want) || strings.Contains(r.out, "--sampling") {
		t.Errorf("got\n%s", r.out)
	}
	if r := fence(append(args, "-o", t.TempDir()+"/c.png")...); !strings.Contains(r.errors, want) {
		t.Errorf("a picture gives %q", r.errors)
	}
}

func TestGridShowsTheDamageOfALossyFailover(t *testing.T) {
	r := fence(words("grid --vary lease=3s,5s --failover lossy --postures fencing --heat none")...)
	out := strings.ReplaceAll(r.out, "\n", " ")
	if !strings.Contains(out, "Same-token overwrites:") || !strings.Contains(out, "Newer work overwritten:") {
		t.Errorf("got\n%s", r.out)
	}
}
