package protocolcmd_test

import (
	"encoding/json"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/render"
	"fence/internal/testenv"
	"fence/plots"
	"fence/report/views"
)

// An exit code of 1 never comes without a word: what the output does not show is said, a line each.
func TestWhatIsFoundIsSaid(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", LossyScenario)
	WriteFile(t, "rumour.yaml", rumour)
	WriteFile(t, "hand.txt", WrongStampLog)
	MustRun(t, Words("lanes --seed 7 -o lease.log")...)
	const (
		runs     = "fence: line 6 expects b -> end: Violated, because b and end are concurrent"
		explores = "fence: line 7 expects a || b1: Violated, because after "
		stamp    = "fence: logged timestamp: line 3 (P2): vc is stated as [1,1]"
		finding  = "fence: At 96.337 s, C1's write (token 18) was applied without a lease and destroyed"
	)
	for args, want := range map[string]string{
		"run mine.yaml": "", "run mine.yaml -f md": "", "run mine.yaml -f html": "", "run mine.yaml -f tex": "",
		"run mine.yaml -f json": runs, "run mine.yaml -f csv": runs, "run mine.yaml -f mermaid": runs, "run mine.yaml -f log": runs,
		"run mine.yaml -o x.svg": runs, "run mine.yaml -o x.csv": runs, "run mine.yaml -o x.txt": runs,
		"run rumour.yaml --explore": "", "run rumour.yaml --explore -o x.csv": explores, "run rumour.yaml --explore -f mermaid": explores,
		"causality hand.txt": "", "causality hand.txt --from #0 --to #1": stamp, "causality hand.txt -f csv": stamp,
		"causality hand.txt -o x.md": stamp,
		"audit lease.log":            "", "audit lease.log -f json": "", "audit lease.log -o x.txt": finding,
	} {
		r := Fence(Words(args)...)
		if r.Code != cli.ExitFound || want == "" && r.Errors != "" || !strings.HasPrefix(r.Errors, want) {
			t.Errorf("%s: got exit code %d and\n%s\nwant 1 and %q", args, r.Code, r.Errors, want)
		}
		if want == "" && r.Out == "" {
			t.Errorf("%s: says nothing at all", args)
		}
	}
	MustRun(t, Words("lanes --seed 7 --horizon 10m -o lease.log")...)
	r := Fence(Words("audit lease.log -o x.txt")...)
	if lines := strings.Split(strings.TrimSpace(r.Errors), "\n"); len(lines) != render.MaxListed+1 ||
		!strings.HasSuffix(lines[render.MaxListed], " more") {
		t.Errorf("many findings: got\n%s", r.Errors)
	}
}

// The file beside data of a run says what became of the expectations.
func TestOutcomesStandBesideData(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", LossyScenario)
	Fence(Words("run mine.yaml -o x.csv")...)
	var beside struct{ Expected []views.Outcome }
	if err := json.Unmarshal([]byte(Files(t)["x.csv"+views.MetaSuffix]), &beside); err != nil {
		t.Fatal(err)
	}
	want := views.Outcome{Line: 6, Expected: "b -> end", Outcome: "Violated",
		Why: "b and end are concurrent, so neither could have influenced the other"}
	if len(beside.Expected) != 1 || beside.Expected[0] != want {
		t.Errorf("got %+v, want %+v", beside.Expected, want)
	}
}

// The picture of a counterexample says what it violates, and that it is no run of a seed.
func TestCounterexampleIsCalledOne(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "rumour.yaml", rumour)
	Fence(Words("run rumour.yaml --explore -o x.svg")...)
	beside := Files(t)["x.svg"+plots.Beside]
	if !strings.HasPrefix(beside, "Violated: a || b1") || strings.Contains(beside, "seed") ||
		!strings.Contains(beside, "A rumour: one possible order of events.") {
		t.Errorf("got\n%s", beside)
	}
	MustRun(t, Words("run two-edits -o x.svg")...) // a run is called one
	if beside := Files(t)["x.svg"+plots.Beside]; !strings.Contains(beside, "run has seed 1") ||
		strings.Contains(beside, "Violated") {
		t.Errorf("got\n%s", beside)
	}
}

func TestEveryFormatHasTheSameWording(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct{ args, want string }{
		{"advise", "survives an outage of 8 s"},
		{"history strict-2pl", "equivalent to the serial order"},
		{"run partition --explore", "moves, the events are ordered by"},
	} {
		for _, format := range []string{"table", "json", "csv"} {
			if out := Fence(Words(c.args + " -f " + format)...).Out; !strings.Contains(out, c.want) {
				t.Errorf("%s as %s: got\n%s\nwant %q", c.args, format, out, c.want)
			}
		}
	}
}
