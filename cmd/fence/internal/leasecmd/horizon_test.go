package leasecmd_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// withLongPauses runs a command with pauses that are longer than the horizon.
func withLongPauses(t *testing.T, args ...string) Result {
	t.Helper()
	r := Fence(append(args, "--lease", "10s", "--work", "uniform(1.3s,9.5s)", "--pause", "3m",
		"--pause-p", "0.29")...)
	if r.Code != 0 {
		t.Fatalf("%v: exit code %d: %s", args, r.Code, r.Errors)
	}
	return r
}

func TestEveryLeaseCommandFinishesLongHolds(t *testing.T) {
	testenv.Slow(t)
	for _, line := range []string{"compare", "sources", "margin", "failover", "control", "drift --trials 20", "trials",
		"trials --top work_destroyed", "grid --vary margin=0s,1s", "lanes", "lanes --pick destroyed --within 20",
		"explain", "schedule", "player --trials 12"} {
		r := withLongPauses(t, strings.Fields(line)...)
		const label = "cut at the horizon"
		cut := Fence(Words(line + " --end cut")...)
		if strings.Contains(Unwrapped(r.Out), label) || !strings.Contains(Unwrapped(cut.Out), label) {
			t.Errorf("%s: want %q in the caption with --end cut, and only then", line, label)
		}
		// With so few grants, failovers lose most tokens. Finishing the holds does not repair that.
		if strings.Count(r.Errors, "horizon") > strings.Count(r.Errors, "no warm-up may be long enough") {
			t.Errorf("%s: %s", line, r.Errors)
		}
	}
}

func TestFilesRecordTheirRule(t *testing.T) {
	for _, line := range []string{"compare", "trials", "grid --vary margin=0s,1s"} {
		for end, want := range map[string]string{"auto": "finish", "cut": "cut"} {
			path := filepath.Join(t.TempDir(), "t.csv")
			r := withLongPauses(t, append(strings.Fields(line), "--trials", "5", "--end", end, "-o", path)...)
			meta, err := os.ReadFile(path + ".meta.json")
			if err != nil || !strings.Contains(string(meta), `"end": "`+want) {
				t.Errorf("%s --end %s: %v, %.600s", line, end, err, meta)
			}
			if strings.Contains(r.Errors, "end=cut") != (want == "cut") {
				t.Errorf("%s --end %s: the warnings are %q", line, end, r.Errors)
			}
		}
	}
}

func TestAWrittenScheduleReplaysItsFinishedRun(t *testing.T) {
	path := filepath.Join(t.TempDir(), "s.json")
	withLongPauses(t, "schedule", "--seed", "7", "-o", path)
	want := withLongPauses(t, "compare", "--seed", "7", "--trials", "1", "-f", "csv").Out
	got := Fence("compare", "--schedule", path, "--end", "auto", "-f", "csv")
	counters := func(csv string) []string { return strings.Split(strings.Split(csv, "\n")[1], ",")[:20] }
	if a, b := counters(got.Out), counters(want); strings.Join(a, ",") != strings.Join(b, ",") || got.Errors != "" {
		t.Errorf("got %v and %q, want %v", a, got.Errors, b)
	}
}

func TestOrdinaryRunsHaveNoCaveat(t *testing.T) {
	for _, flag := range []string{"", "--lease 3001ms", "--lease 10s", "--lease 15s", "--clients 10", "--margin 1s",
		"--work 1s", "--writes 3", "--pause exp(2s)" + EssayPauseP, "--pause-p 0.05" + EssayPause,
		"--think exp(1s)", "--wire exp(100ms)",
		"--clock monotonic", "--rmw", "--failover lossy", "--early-release", "--horizon 10m"} {
		if r := Fence(Words("compare -f csv " + flag)...); r.Code != 0 || r.Errors != "" {
			t.Errorf("%s: exit code %d: %s", flag, r.Code, r.Errors)
		}
	}
}

func TestTheRuleSurvivesAParameterFile(t *testing.T) {
	for _, name := range []string{"p.yaml", "p.json"} {
		path := filepath.Join(t.TempDir(), name)
		Fence("compare", "--end", "finish", "--print-params", "-o", path)
		if r := Fence("schedule", "--params", path, "-f", "json"); !strings.Contains(r.Out, `"end": "finish"`) {
			t.Errorf("%s: got %.200s%s", name, r.Out, r.Errors)
		}
	}
}

func TestRunsThatShowNothingSaySo(t *testing.T) {
	args := Words("compare --pause 720h --lease 10s --work 2s --pause-p 0.1 --warm-up 0s --trials 20")
	const want = "These trials cannot show how often work is destroyed"
	if r := Fence(args...); !strings.HasPrefix(r.Out, want) || strings.Contains(r.Out, "--sampling") {
		t.Errorf("got\n%s", r.Out)
	}
	if r := Fence(append(args, "-o", t.TempDir()+"/c.png")...); !strings.Contains(r.Errors, want) {
		t.Errorf("a picture gives %q", r.Errors)
	}
}

func TestGridShowsTheDamageOfALossyFailover(t *testing.T) {
	r := Fence(Words("grid --vary lease=3s,5s --failover lossy --postures fencing --heat none")...)
	out := strings.ReplaceAll(r.Out, "\n", " ")
	if !strings.Contains(out, "In a same-token overwrite,") || !strings.Contains(out, `"Newer work overwritten"`) {
		t.Errorf("got\n%s", r.Out)
	}
}

// Seed 86 has holds that begin after the horizon, and one of them destroys work.
func TestSingleRunsSayWhichHoldsAreNotCounted(t *testing.T) {
	Mentions(t, MustRun(t, Words("explain --seed 1 --attempt C3.12 --brief")...), "not counted")
	CheckPictures(t, map[string][]string{
		"lanes --seed 86":           {"begin after 120 s"},
		"lanes --seed 86 --to 100s": {"!begin after"},
		"lanes --seed 86 --end cut": {"!begin after"},
	})
}
