package rootcmd_test

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/report/document"
)

// TestTablesFitAScreen holds every table and page of help to the width of a screen.
func TestTablesFitAScreen(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "run.log", MustRun(t, "lanes", "-f", "log", "--seed", "3"))
	for _, args := range []string{
		"compare --postures all", "compare --postures all --wide", "sources --wide", "sources --trials 2000 --postures unprotected", "margin --wide",
		"failover --postures all", "control",
		"grid --vary lease=2s --vary pause=uniform(1s,17s) --rmw" + EssayPauseP + EssayWork,
		"grid --vary lease=2s,3s --vary margin=0s..2s/100ms --trials 2 --heat both_held_ms", "trials --trials 4", "trials --trials 2 --wide",
		"explain --seed 1", "claims", "audit run.log", "lanes", "compare --think mix(0.15:uniform(50ms,540ms),0.85:uniform(5ms,40ms))",
		"-h", "compare -h", "report -h", "audit -h", "claims -h", "grid -h", "lanes -h", "trials -h", "explain -h",
	} {
		r := Fence(strings.Fields(args)...)
		if r.Code > cli.ExitFound || r.Out == "" {
			t.Errorf("%s: got exit code %d and %d bytes", args, r.Code, len(r.Out))
		}
		for line := range strings.Lines(r.Out) {
			if n := utf8.RuneCountInString(strings.TrimRight(line, "\n")); n > document.Wide && !strings.HasPrefix(line,
				"fence ") {
				t.Errorf("%s: a line of %d columns: %s", args, n, line)
			}
		}
	}
}

func TestShellsAreCompleted(t *testing.T) {
	for _, shell := range []string{"bash", "zsh", "fish", "powershell"} {
		if out := MustRun(t, "completion", shell); len(out) < 1000 || !strings.Contains(out, "fence") {
			t.Errorf("%s: got %d bytes", shell, len(out))
		}
	}
	for args, want := range map[string]string{"compare --postures ": "check+fencing\n", "lanes -f ": "ndjson\n",
		"trials --top ": "work_destroyed\n", "grid --sources ": "drift\n"} {
		if out := MustRun(t, append([]string{"__complete"}, strings.Split(args, " ")...)...); !strings.Contains(out,
			want) {
			t.Errorf("%s: got %q, want it to offer %q", args, out, want)
		}
	}
}

func TestEveryCommandHasHelpWithExamples(t *testing.T) {
	a := &cli.App{}
	for _, c := range rootcmd.NewRoot(a).Commands() {
		if c.Name() == "completion" || c.Name() == "help" {
			continue
		}
		out := MustRun(t, c.Name(), "-h")
		if !strings.Contains(out, "Examples:\n  fence ") || !strings.Contains(out, "Usage:") {
			t.Errorf("%s -h: got\n%s", c.Name(), out)
		}
		for line := range strings.Lines(c.Example) {
			if !strings.HasPrefix(line, "  fence "+c.Name()) && !strings.Contains(line,
				"| fence "+c.Name()) && !strings.Contains(line, "&& fence "+c.Name()) && c.Name() != "schedule" {
				t.Errorf("%s: an example of something else: %s", c.Name(), line)
			}
		}
	}
	if got, want := MustRun(t, "version"), trace.Program+", log format 1\n"; got != want {
		t.Errorf("version: got %q, want %q", got, want)
	}
	if got := MustRun(t); !strings.Contains(got, "\nFind out what happened in your system:\n  audit ") {
		t.Errorf("no argument: got\n%s", got)
	}
}

// The descriptions of the flags stand below one another.
func TestHelpIsAligned(t *testing.T) {
	flag := regexp.MustCompile(`^ +(?:-[a-z], )?--[a-z-]+(?: [^ ]+)?   +`)
	for _, c := range rootcmd.NewRoot(new(cli.App)).Commands() {
		at := map[int]bool{}
		for line := range strings.Lines(MustRun(t, c.Name(), "-h")) {
			if m := flag.FindString(line); m != "" {
				at[utf8.RuneCountInString(m)] = true
			}
		}
		if len(at) > 1 {
			t.Errorf("%s: descriptions begin at the columns %v", c.Name(), at)
		}
	}
}

func TestVersionAndHelp(t *testing.T) {
	if got, want := MustRun(t, "--version"), MustRun(t, "version"); got != want {
		t.Errorf("--version: got %q, want %q", got, want)
	}
	for _, args := range []string{"compare", "completion bash"} {
		asked := MustRun(t, append([]string{"help"}, strings.Fields(args)...)...)
		if got := MustRun(t, append(strings.Fields(args), "-h")...); got != asked {
			t.Errorf("help %s: got\n%s\nwant\n%s", args, asked, got)
		}
	}
	if got := MustRun(t, "help"); got != MustRun(t, "-h") {
		t.Errorf("help: got\n%s", got)
	}
}

func TestCompletionOfAnUnknownShell(t *testing.T) {
	if r := Fence("completion", "foo"); r.Code != cli.ExitBadInput || r.Out != "" ||
		r.Errors != "fence: fence completion does not support the shell \"foo\"; "+
			"fence completion -h lists the supported shells\n" {
		t.Errorf("got %v", r)
	}
	if !strings.Contains(MustRun(t, "completion"), "powershell") {
		t.Error("completion alone does not list the shells")
	}
}
