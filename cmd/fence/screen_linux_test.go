package main

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// ownColors matches the escape codes that the brief form may write.
var ownColors = regexp.MustCompile("\x1b\\[(?:[012]|3[1-6])(?:;3[1-6])?m")

func TestScreens(t *testing.T) {
	t.Chdir("../..")
	t.Setenv("NO_COLOR", "1")
	p := OpenPTY(t)
	for name, line := range map[string]string{
		"compare": "compare", "sources": "sources", "failover": "failover", "margin": "margin --trials 2000",
		"drift": "drift --trials 3000", "explain": "explain --seed 7", "costs": "costs mutex -n 2,4 --runs 3",
		"grid-versus":     "grid --vary margin=0s,1s --postures check --versus margin:0s --trials 1000",
		"grid-precision":  "grid --vary margin=0s,1s --postures check --precision work_destroyed:20% --trials 5000",
		"rare":            "compare --sampling rare --trials 2000" + OneLongPause,
		"costs-lead":      "costs locks --set lead=10m --set crash-every=exp(3m) --runs 2 --algorithms etcd,kubernetes",
		"trials":          "trials",
		"control":         "control",
		"causality-log":   "causality skewed-logs",
		"grid":            "grid --vary lease=2s,3s --vary margin=0s,1s",
		"advise":          "advise --pauses data/drawn-pauses.csv --target 1/year",
		"audit-two-hosts": "audit data/elections/k8s-sigstop",
		"audit-one-host":  "audit data/elections/k8s-etcd-long/cp-a.log",
		"audit-csv":       RowsAudit,
		"causality":       "causality data/traces/checkout.otlp.json",
	} {
		args := Words(line + " -q")
		out, code := p.Screen(args...)
		golden.Check(t, "testdata/screen-"+name+".txt", out)
		piped := Fence(args...)
		first, _, _ := strings.Cut(out, "\n")
		if code != piped.Code || !strings.HasPrefix(Unwrapped(piped.Out), strings.TrimSuffix(first, ".")) {
			t.Errorf("%s: a pipe has exit code %d, and does not begin with %q:\n%s", name, piped.Code, first, piped.Out)
		}
		brief := Fence(append(args, "--brief")...).Out
		if !strings.HasPrefix(brief, first) || strings.ContainsAny(brief, "━█\x1b") ||
			!strings.Contains(brief, "\nMade by: fence "+args[0]) || brief == piped.Out {
			t.Errorf("%s --brief in a pipe:\n%s", name, brief)
		}
	}
}

func TestEveryQuestionToASweepFitsAScreen(t *testing.T) {
	testenv.Slow(t)
	t.Setenv("NO_COLOR", "1")
	p := OpenPTY(t)
	rowOrGap := regexp.MustCompile(`(?m)^ *\d+ m?s  |^… .* more rows?`)
	for _, model := range []string{"", "--rmw --failover lossy --postures all", "--sources none", "--clients 1"} {
		for _, trials := range []string{"--trials 1", "--trials 20", "--trials 20 --sampling rare"} {
			for _, line := range []string{"compare", "margin", "grid --vary gap=1ms..9ms/1ms",
				"grid --vary gap=1ms,2s --versus gap:2s", "grid --vary gap=1ms,2s --versus posture:check",
				"grid --vary gap=1ms,2s --measure refused_per_year", "grid --vary gap=1ms,2s --measure abort_pct"} {
				if line == "margin" {
					line += " --margins 0s,1s,9s"
					model = strings.ReplaceAll(model, " all", " check+fencing,check")
				}
				args := Words(line + " " + model + " " + trials + " -q")
				out, code, lines := p.Shows(80, args...)
				// Only requested rows beyond the first three, and the gaps between them, may make it scroll.
				extra := max(0, len(rowOrGap.FindAllString(out, -1))-3)
				if code != 0 || lines-extra > 23 || strings.Count(out, "\n") != lines {
					t.Errorf("%v: exit code %d and %d lines:\n%s", args, code, lines, out)
				}
				first, _, _ := strings.Cut(out, "\n")
				if strings.Contains(out, "NaN") || !strings.HasPrefix(Unwrapped(MustRun(t, args...)), first) {
					t.Errorf("%v: has NaN, or a pipe begins with another answer:\n%s", args, out)
				}
			}
		}
	}
}

func TestAllGivesATerminalTheFullForm(t *testing.T) {
	t.Setenv("NO_COLOR", "1")
	p := OpenPTY(t)
	for _, line := range []string{"compare --trials 5 --all", "compare --trials 5 --wide", "explain --seed 7 --all",
		"grid --trials 2 --vary lease=2s,3s --vary margin=0s,1s --heat refused --all", "compare -h --all", "--all"} {
		if out, _, _ := p.Shows(120, Words(line)...); out != MustRun(t, Words(line)...) {
			t.Errorf("%s: the terminal differs from a pipe:\n%s", line, out)
		}
	}
}

func TestEveryRecordedElectionFitsAScreen(t *testing.T) {
	testenv.Slow(t)
	t.Setenv("NO_COLOR", "1")
	p := OpenPTY(t)
	for _, pattern := range []string{"../../data/elections/*/*.log", "../../fencekit/leaders/testdata/losses/*",
		"testdata/released/families/*.log"} {
		for _, name := range frame.Must(filepath.Glob(pattern)) {
			if piped := Fence("audit", name, "-q"); piped.Code != cli.ExitBadInput {
				if _, code := p.Screen("audit", name, "-q"); code != piped.Code {
					t.Errorf("%s: exit code %d, but %d in a pipe", name, code, piped.Code)
				}
			}
		}
	}
}

func TestColorOnlyRepeatsTheText(t *testing.T) {
	p := OpenPTY(t)
	show := func(term, noColor string) string {
		t.Setenv("TERM", term)
		t.Setenv("NO_COLOR", noColor)
		out, _, _ := p.Shows(80, "compare")
		return out
	}
	colored, plain := show("xterm", ""), show("xterm", "1")
	if !strings.Contains(colored, display.Green.Paint("fencing")) || ownColors.ReplaceAllString(colored, "") != plain ||
		show("dumb", "") != plain {
		t.Errorf("got\n%q\nand without colour\n%q", colored, plain)
	}
}

func TestScreensLetNoEscapeCodeThrough(t *testing.T) {
	trace := ReadFile(t, "../../data/traces/checkout.otlp.json")
	t.Chdir(t.TempDir())
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "")
	const name = "a\x1b[2Jb\x1b[31mc"
	writeOddFiles(t, name)
	WriteFile(t, "trace.json", strings.ReplaceAll(trace, "look up points", `a\u001b[2Jb\u001b[31mc`))
	p := OpenPTY(t)
	for _, args := range [][]string{{"audit", name + "lease.log"}, {"causality", "trace.json"}} {
		out, _, _ := p.Shows(80, args...)
		if rest := ownColors.ReplaceAllString(out, ""); rest == out || strings.Contains(rest, "\x1b") ||
			!strings.Contains(rest, `b\x1b[31mc`) {
			t.Errorf("%q: got %q", args, out)
		}
	}
}

func TestBriefRefusesOtherForms(t *testing.T) {
	for _, flags := range []string{"--all", "--wide", "-f csv"} {
		r := Fence(Words("compare --brief " + flags)...)
		if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, "--brief") {
			t.Errorf("%s: exit code %d: %s", flags, r.Code, r.Errors)
		}
	}
	if r := Fence(Words("explain bully --brief")...); !strings.Contains(r.Errors, "no brief form") || r.Out == "" {
		t.Errorf("a result without a brief form: got %q", r.Errors)
	}
}

func TestPlayerAsksForAFileOnATerminal(t *testing.T) {
	if out, code, _ := OpenPTY(t).Shows(80, "player"); code != cli.ExitBadInput ||
		!strings.Contains(out, "-o race.html") {
		t.Errorf("exit code %d: %.200s", code, out)
	}
}
