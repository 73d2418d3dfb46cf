package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/families"
	"fence/fencekit/scenario"
	"fence/internal/testenv"
)

func TestEveryAlgorithmIsBriefOnATerminal(t *testing.T) {
	testenv.Slow(t)
	t.Setenv("NO_COLOR", "1")
	p := OpenPTY(t)
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			name := f.Name + "/" + a.Name
			out, code, lines := p.Shows(80, "run", name)
			text := Unwrapped(out)
			if lines > 23 || code == cli.ExitBadInput || !strings.HasPrefix(text, "In this run") ||
				!strings.Contains(text, "fence explain "+name+" ") || !strings.Contains(text, "--all shows ") ||
				strings.Contains(text, " more line") || strings.Contains(text, "ectors count") {
				t.Errorf("%s: exit code %d and %d lines:\n%s", name, code, lines, out)
			}
		}
	}
}

func TestAllAndPipesKeepEveryEvent(t *testing.T) {
	const name = "multicast/causal"
	const whose = "The Lamport and vector timestamps are computed from the log, not by the algorithm."
	p, piped := OpenPTY(t), Fence("run", name)
	brief, code, _ := p.Shows(80, "run", name)
	all, allCode, _ := p.Shows(120, "run", name, "--all")
	if code != cli.ExitFound || allCode != code || piped.Code != code {
		t.Errorf("exit codes %d, %d with --all and %d in a pipe, want 1", code, allCode, piped.Code)
	}
	events := strings.Count(piped.Out, "  #")
	if events < 100 || strings.Count(all, "  #") != events || strings.Contains(brief, "  #") ||
		!strings.Contains(Unwrapped(brief), fmt.Sprintf("--all shows the %d events", events)) {
		t.Errorf("a pipe has %d events; the terminal\n%s\nand with --all\n%s", events, brief, all)
	}
	if !strings.Contains(piped.Out, whose) || !strings.Contains(all, whose) ||
		strings.Contains(MustRun(t, "run", "three-processes"), "computed from the log") {
		t.Error("the stamps of an algorithm, and no others, must be said to be the log's")
	}
}

func TestScenariosOnATerminal(t *testing.T) {
	t.Setenv("NO_COLOR", "1")
	t.Chdir(t.TempDir())
	p := OpenPTY(t)
	for _, name := range scenario.Shipped() {
		out, _, lines := p.Shows(80, "run", name)
		if lines > 23 || !strings.Contains(out, "  actor  ") ||
			!strings.Contains(Unwrapped(out), "fence explain "+name) {
			t.Errorf("%s: %d lines, want its events and the hint within 23:\n%s", name, lines, out)
		}
	}
	WriteFile(t, "many.yaml", "nodes: [P1]\nprocesses:\n  P1: [{local: A}, {local: B}]\nexpect:\n"+
		strings.Repeat("  - A -> B\n", 80)+"  - B -> A\n")
	for _, columns := range []int{40, 80} {
		out, code, lines := p.Shows(columns, "run", "many.yaml")
		if text := Unwrapped(out); lines > 23 || code != cli.ExitFound ||
			!strings.Contains(text, `"B -> A" (line 85)`) ||
			!strings.Contains(text, " and 75 more") {
			t.Errorf("exit code %d and %d lines, want what fails within 23:\n%s", code, lines, out)
		}
	}
}

func TestResultsOpenWithTheirAnswerOnOneScreen(t *testing.T) {
	testenv.Slow(t)
	t.Chdir("../..")
	t.Setenv("NO_COLOR", "1")
	p := OpenPTY(t)
	for line, want := range map[string]string{
		"run partition --explore":                      "Over all orders of events, 2 of 5 expectations are violated",
		"run mutex/coordinator --until 3ms":            "In this unfinished run, ",
		"advise":                                       "With client-go 0.34, a takeover typically",
		"clock data/traces/checkout.otlp.json":         "The clock of inventory is behind by about 3 s",
		"history snapshot-isolation --seed 2":          "The history is not serialisable.",
		"history strict-2pl":                           "The history is serialisable.",
		"snapshot solve exam":                          "The token on D→F is spurious.",
		"snapshot lattice chandy-lamport":              "484 consistent cuts.",
		"snapshot lattice two-edits --holds transit=0": "The predicate definitely held",
		"snapshot lattice two-edits --holds transit=9": "The predicate never held",
		"time offsets ntp":                             "The clocks are up to 6.93 ms away",
		"time errors":                                  "The largest error is 51.5 ms",
		"time precision":                               "The median error ranges from 10 ns to 12.7 ms",
		"time resync --skew 10ms --drift 50":           "Resynchronise the clocks at least every 100 s.",
		"time evidence":                                "Clocks show when",
		"time scales":                                  "UTC counts",
		"gps --each":                                   "467 of 500 position fixes",
		"atomicity crashes":                            "Recovery is atomic",
		"atomicity crashes --method write-behind-log":  "Recovery is not atomic",
		"atomicity nested":                             "The program ends with x=3 y=0.",
		"promises":                                     "Ordering messages by timestamp satisfies none of the 3",
		"graph chandy-lamport":                         "The graph has 3 edges.",
	} {
		if out, _ := p.Screen(Words(line + " -q")...); !strings.HasPrefix(out, want) {
			t.Errorf("%s: got\n%s\nwant it to begin with %q", line, out, want)
		}
	}
	if out, _ := p.Screen("run", "partition", "--explore"); !strings.Contains(out, "14  news from B arrives at C") {
		t.Errorf("a shortened counterexample lacks its last move:\n%s", out)
	}
}

func TestAdviceFitsAScreenAndKeepsItsLimits(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	if err := os.Symlink(filepath.Join(Checkout, "data"), "data"); err != nil {
		t.Fatal(err)
	}
	t.Setenv("NO_COLOR", "1")
	const doubtful = "a.csv" // the screen names it three times, so a path of random length would vary its height
	WriteFile(t, doubtful, "# recorded: 35040h\nwait_s,duration_min\n1,25\n2,0.01\n")
	const drawn = "--pauses data/drawn-pauses.csv"
	lines := []string{"--pauses " + doubtful, drawn + " --lease 11s", "--outages data/drawn-outages.csv"}
	for _, preset := range AllPresets() {
		lines = append(lines, drawn+" --outages data/drawn-outages.csv --preset "+preset)
	}
	p := OpenPTY(t)
	for _, line := range lines {
		out, _ := p.Screen(Words("advise --target 1/year " + line)...)
		first, _, _ := strings.Cut(out, "\n")
		isCut := strings.Contains(out, " more line") || strings.Contains(out, " more row")
		if !strings.HasSuffix(first, ".") || !strings.Contains(out, " not counted") || isCut ||
			!strings.Contains(out, "\nas it is ") {
			t.Errorf("%s: got\n%s", line, out)
		}
	}
}

func TestPicturesOfAlgorithmsHaveStampsOnRequest(t *testing.T) {
	for args, want := range map[string]bool{"election/bully": false, "election/bully --stamps vector": true,
		"three-processes": true} {
		if got := strings.Contains(MustRun(t, Words("run -f svg "+args)...), "A vector clock"); got != want {
			t.Errorf("%s: has vectors is %v, want %v", args, got, want)
		}
	}
	for name, want := range map[string]bool{"ricart-agrawala": false, "token-ring --explore": true} {
		r := Fence(Words("run -f svg mutex/" + name)...)
		if got := strings.Contains(r.Out, ">I have asked"); got != want || (r.Code == cli.ExitFound) != want {
			t.Errorf("%s: exit code %d, and shows told is %v; want it only in an unfair run", name, r.Code, got)
		}
	}
}
