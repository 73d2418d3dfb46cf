package cli_test

import (
	"context"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/internal/testenv"
)

func TestRepeatedListFlagsAccumulate(t *testing.T) {
	testenv.Slow(t)
	const compare, advise = "compare --trials 5 ", "advise --pauses ../../../../data/drawn-pauses.csv "
	for repeated, joined := range map[string]string{
		compare + "--sources pauses --sources delay":          compare + "--sources pauses,delay",
		compare + "--sources none --sources=pauses":           compare + "--sources pauses",
		compare + "--postures check --posture fencing,check":  compare + "--postures check,fencing",
		compare + "--postures all --postures check":           compare + "--postures all",
		advise + "--lease 15s --lease 40s":                    advise + "--lease 15s,40s",
		"margin --runs 5 --margins 0s --margins 1s":           "margin --trials 5 --margins 0s,1s",
		"costs mutex --trials 1 -n2 --processes 3":            "costs mutex --runs 1 -n 2,3",
		"grid --trials 2 --vary lease=2s --vary margin=0s -q": "grid --trials 2 --vary lease=2s --vary margin=0s",
	} {
		got := Fence(Words(repeated + " -f csv")...)
		if got.Out != MustRun(t, Words(joined+" -f csv")...) || strings.Contains(got.Errors, "last value") {
			t.Errorf("%s differs from %s:\n%s%s", repeated, joined, got.Out, got.Errors)
		}
	}
}

func TestOtherRepeatedFlagsWarn(t *testing.T) {
	r := Fence(Words("compare --trials 2 --lease 9s --lease 5s --lease 9s --seed 3 --seed 3 -f csv")...)
	if r.Out != MustRun(t, Words("compare --trials 2 --lease 9s --seed 3 -f csv")...) ||
		strings.Count(r.Errors, "last value") != 1 ||
		!strings.Contains(r.Errors, "--lease is given 3 times; using the last value, 9s") {
		t.Errorf("got\n%s%s", r.Out, r.Errors)
	}
}

func TestRepeatedOutputWritesEachFile(t *testing.T) {
	t.Chdir(t.TempDir())
	r := Fence(Words("compare --trials 1 --trials 2 -o a.csv -o a.svg --output=a.md --theme dark --wide")...)
	written := Files(t)
	if r.Code != cli.ExitFine || strings.Count(r.Errors, "last value") != 1 ||
		!strings.Contains(written["a.svg"], "<svg") ||
		written["a.csv"] != MustRun(t, Words("compare --trials 2 -f csv")...) || written["a.md"] == "" {
		t.Errorf("exit code %d, files %v:\n%s", r.Code, FileNames(t), r.Errors)
	}
	log := MustRun(t, Words("lanes --seed 7 -f log")...)
	r = FenceWith(context.Background(), log, Words("audit - -o b.json -o b.md")...)
	if written = Files(t); r.Code != cli.ExitFound || written["b.json"] == "" ||
		!strings.Contains(written["b.md"], "C1") {
		t.Errorf("standard input: exit code %d, files %v:\n%s", r.Code, FileNames(t), r.Errors)
	}
	WriteFile(t, "run.txt", log)
	if r = Fence(Words("audit run.txt -o c.md -o run.txt")...); r.Code != cli.ExitBadInput ||
		Files(t)["run.txt"] != log {
		t.Errorf("an input as the second output: exit code %d:\n%s", r.Code, r.Errors)
	}
}

func TestMissingArgumentsShowAnExample(t *testing.T) {
	EachCommand(rootcmd.NewRoot(new(cli.App)), func(c *cobra.Command) {
		if c.Args == nil || c.Args(c, nil) == nil {
			return
		}
		r := Fence(Words(strings.TrimPrefix(c.CommandPath(), "fence "))...)
		_, example, _ := strings.Cut(r.Errors, "for example: ")
		if r.Code != cli.ExitBadInput || !strings.Contains(example, c.CommandPath()+" ") {
			t.Errorf("%s: exit code %d:\n%s", c.CommandPath(), r.Code, r.Errors)
		}
	})
}

func TestSlipsNameTheRemedy(t *testing.T) {
	t.Chdir(t.TempDir())
	for args, want := range map[string]string{
		"advise pauses.csv":                "fence advise --pauses pauses.csv",
		"compare --json":                   "use -f json",
		"compare -o json":                  "use -f json",
		"compare --gap":                    "as in --gap 25ms",
		"compare -o":                       "for example: fence compare ",
		"explain paxos":                    "nor a lesson",
		"run ricart-agrawla":               `did you mean "ricart-agrawala"`,
		"history 'r1[x] w2[x] c1 c2'":      "echo 'r1[x] w2[x] c1 c2' | fence history -",
		"measure pauses -o a.csv -o b.csv": "writes one file",
	} {
		if r := Fence(Words(args)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, want) {
			t.Errorf("%s: exit code %d, want %q in\n%s", args, r.Code, want, r.Errors)
		}
	}
}

func TestExplainDrawsItsAttempt(t *testing.T) {
	for args, want := range map[string]string{"": "token 18", "--posture check --attempt C1.4": "aborts its"} {
		if out := MustRun(t, Words("explain --seed 7 -f svg "+args)...); !strings.Contains(out, want) {
			t.Errorf("%q: the picture lacks %q", args, want)
		}
	}
}
