package main

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/families"
	"fence/internal/testenv"
)

// plainTerminal returns a function that runs a command, checks that it fits 80 × 24, and returns the screen.
func plainTerminal(t *testing.T) func(line string) string {
	t.Setenv("NO_COLOR", "1")
	p := OpenPTY(t)
	return func(line string) string {
		t.Helper()
		out, _ := p.Screen(Words(line)...)
		return out
	}
}

func TestTerminalWrapsRemarksButNotCommands(t *testing.T) {
	p := OpenPTY(t)
	for line, command := range map[string]string{
		"run no-such-scenario":                           "fence run --list",
		"advise " + strings.Repeat("./", 30) + "main.go": "\n  fence advise --pauses ./",
	} {
		out, _, _ := p.Shows(80, Words(line)...)
		piped := Fence(Words(line)...).Errors
		if !strings.Contains(out, command) || out == piped || strings.ReplaceAll(out, "\n  ", " ") != piped {
			t.Errorf("a terminal shows\n%s\nand a pipe\n%s", out, piped)
		}
	}
}

func TestTerminalShowsProposedSettingsOnTheirOwnLines(t *testing.T) {
	testenv.Slow(t)
	out := plainTerminal(t)("advise --preset shedlock --section lognormal(2m,0.5) --target 1/year -f csv -o /dev/null")
	if !strings.Contains(out, "\n    lockAtMostFor = \"1110s\"\n") {
		t.Errorf("got\n%s", out)
	}
}

func TestTerminalWrapsTheFullStory(t *testing.T) {
	if out, _, lines := OpenPTY(t).Shows(80, "explain", "--seed", "7", "--all"); strings.Count(out, "\n") != lines {
		t.Errorf("a line is too wide:\n%s", out)
	}
}

func TestTerminalNamesEachWrittenFileOnce(t *testing.T) {
	t.Chdir(t.TempDir())
	show := plainTerminal(t)
	for line, want := range map[string]string{
		"compare --trials 2 --end finish -o a.svg -o a.csv -o a.md": "a.svg a.csv a.md",
		"compare --print-params -o p.yaml":                          "p.yaml",
		"run checkout -o a.log":                                     "a.log",
		"player checkout -o a.html":                                 "a.html",
		"run checkout -q -o a.log":                                  "",
		"run checkout -f csv -o /dev/null":                          "",
	} {
		if out := show(line); strings.Join(strings.Fields(strings.ReplaceAll(out, "fence: wrote", "")), " ") != want {
			t.Errorf("%s: got %q, want the files %q", line, out, want)
		}
		if piped := Fence(Words(line)...).Errors; piped != "" {
			t.Errorf("%s: a pipe gets %q", line, piped)
		}
	}
	if out := show("explain election/bully --variant 1..2 -o sheets"); strings.Count(out, "wrote") != 1 {
		t.Errorf("got %q", out)
	}
}

func TestTerminalShowsACausalPathOnce(t *testing.T) {
	show := plainTerminal(t)
	out := show("causality ../../data/traces/checkout.otlp.json --why daafc5727329793f.start")
	if strings.Count(out, "charge card") != 1 {
		t.Errorf("got\n%s", out)
	}
	Mentions(t, show("causality checkout --from a --to f"), "program order", "Another chain")
	Mentions(t, show("causality mutex/token-ring --why #100"), "more steps")
}

func TestTerminalKeepsTheVictimOfAnAttempt(t *testing.T) {
	testenv.Slow(t)
	out := plainTerminal(t)("explain --sampling rare --lease 5s --sources pauses --pause lognormal(300ms,0.6) " +
		"--pause-p 0.29 --think uniform(250ms,17.5s) --posture check --seed 12167 -q")
	Mentions(t, Unwrapped(out), "C1 gets the lock", "applies C1's write", "C1's work is destroyed", "accurate tails",
		"add -o attempt.svg")
	if strings.Contains(out, "extra faults") {
		t.Errorf("the method is not cut:\n%s", out)
	}
}

func TestTerminalAdviceHasOneUnitAndNoEmptyColumn(t *testing.T) {
	testenv.Slow(t)
	const line = "advise --preset shedlock --section lognormal(2m,0.5)"
	for _, out := range []string{plainTerminal(t)(line), MustRun(t, Words(line+" -f md")...)} {
		Mentions(t, out, "lease of 600 s", "lease of 1200 s")
		if strings.Contains(out, "  95 %  ") || strings.Contains(out, "| 95 % |") {
			t.Errorf("exact rates have a column for intervals:\n%s", out)
		}
	}
}

func TestTerminalListsEveryFamilyOnOneScreen(t *testing.T) {
	show := plainTerminal(t)
	index := show("run --list")
	for _, f := range families.All {
		Mentions(t, index, f.Title)
		out := show("run --list " + f.Name)
		for _, a := range f.Algorithms {
			Mentions(t, out, a.Name)
		}
		for _, k := range f.AllKnobs() {
			Mentions(t, out, k.Name)
		}
	}
}
