package main

import (
	"context"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"fence/fencekit/families"
)

func TestRepeatedListFlagsAccumulate(t *testing.T) {
	const compare, advise = "compare --trials 5 ", "advise --pauses ../../data/drawn-pauses.csv "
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
		got := fence(words(repeated + " -f csv")...)
		if got.out != fine(t, words(joined+" -f csv")...) || strings.Contains(got.errors, "last value") {
			t.Errorf("%s differs from %s:\n%s%s", repeated, joined, got.out, got.errors)
		}
	}
}

func TestOtherRepeatedFlagsWarn(t *testing.T) {
	r := fence(words("compare --trials 2 --lease 9s --lease 5s --lease 9s --seed 3 --seed 3 -f csv")...)
	if r.out != fine(t, words("compare --trials 2 --lease 9s --seed 3 -f csv")...) ||
		strings.Count(r.errors, "last value") != 1 ||
		!strings.Contains(r.errors, "--lease is given 3 times; using the last value, 9s") {
		t.Errorf("got\n%s%s", r.out, r.errors)
	}
}

func TestRepeatedOutputWritesEachFile(t *testing.T) {
	t.Chdir(t.TempDir())
	r := fence(words("compare --trials 1 --trials 2 -o a.csv -o a.svg --output=a.md --theme dark --wide")...)
	written := files(t)
	if r.code != exitFine || strings.Count(r.errors, "last value") != 1 ||
		!strings.Contains(written["a.svg"], "<svg") ||
		written["a.csv"] != fine(t, words("compare --trials 2 -f csv")...) || written["a.md"] == "" {
		t.Errorf("exit code %d, files %v:\n%s", r.code, names(t), r.errors)
	}
	log := fine(t, words("lanes --seed 7 -f log")...)
	r = fenceWith(context.Background(), log, words("audit - -o b.json -o b.md")...)
	if written = files(t); r.code != exitFound || written["b.json"] == "" || !strings.Contains(written["b.md"], "C1") {
		t.Errorf("standard input: exit code %d, files %v:\n%s", r.code, names(t), r.errors)
	}
	write(t, "run.txt", log)
	if r = fence(words("audit run.txt -o c.md -o run.txt")...); r.code != exitBadInput || files(t)["run.txt"] != log {
		t.Errorf("an input as the second output: exit code %d:\n%s", r.code, r.errors)
	}
}

func TestBareAlgorithmNames(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, command := range []string{"run -f csv ", "causality -f csv ", "explain ", "explain --variant 3 --print "} {
		if fine(t, words(command+"ricart-agrawala")...) != fine(t, words(command+"mutex/ricart-agrawala")...) {
			t.Errorf("%s: the bare name gives another result", command)
		}
	}
	for _, f := range families.All {
		for _, name := range f.AlgorithmNames() {
			if len(algorithmsNamed(name)) > 1 && withFamily(name) != name {
				t.Errorf("%s is ambiguous, but was taken for %s", name, withFamily(name))
			}
		}
	}
	write(t, "ricart-agrawala", "")
	if got := withFamily("ricart-agrawala"); got != "ricart-agrawala" {
		t.Errorf("a file of that name was taken for %s", got)
	}
}

func TestMissingArgumentsShowAnExample(t *testing.T) {
	eachCommand(newRoot(new(app)), func(c *cobra.Command) {
		if c.Args == nil || c.Args(c, nil) == nil {
			return
		}
		r := fence(words(commandName(c))...)
		_, example, _ := strings.Cut(r.errors, "for example: ")
		if r.code != exitBadInput || !strings.Contains(example, c.CommandPath()+" ") {
			t.Errorf("%s: exit code %d:\n%s", c.CommandPath(), r.code, r.errors)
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
		if r := fence(words(args)...); r.code != exitBadInput || !strings.Contains(r.errors, want) {
			t.Errorf("%s: exit code %d, want %q in\n%s", args, r.code, want, r.errors)
		}
	}
}

func TestExplainDrawsItsAttempt(t *testing.T) {
	for args, want := range map[string]string{"": "token 18", "--posture check --attempt C1.4": "aborts its"} {
		if out := fine(t, words("explain --seed 7 -f svg "+args)...); !strings.Contains(out, want) {
			t.Errorf("%q: the picture lacks %q", args, want)
		}
	}
}
