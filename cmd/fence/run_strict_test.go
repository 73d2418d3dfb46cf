package main

import (
	"strings"
	"testing"
)

func TestStrictRuns(t *testing.T) {
	for args, want := range map[string]int{
		"checkout":                                       exitFine,
		"mutex/ricart-agrawala":                          exitFine,
		"mutex/ricart-agrawala --until 1ms":              exitUnknown,
		"mutex/ricart-agrawala -n 2 --explore":           exitFine,
		"mutex/ricart-agrawala --explore --max-states 5": exitUnknown,
		"checkout --explore --max-states 2 -f json":      exitUnknown,
		"mutex/token-ring --explore":                     exitFound,
	} {
		if r := fence(words("run --strict " + args)...); r.code != want {
			t.Errorf("%s: got exit code %d, want %d\n%s%s", args, r.code, want, r.out, r.errors)
		}
		if r := fence(words("run " + args)...); want == exitUnknown && r.code != exitFine {
			t.Errorf("%s: got exit code %d without --strict", args, r.code)
		}
	}
}

func TestUnknownExpectationFailsASingleRun(t *testing.T) {
	for _, args := range []string{"run checkout --until 1ms", "run checkout --until 1ms --strict"} {
		r := fence(words(args)...)
		if r.code != exitFound || !strings.Contains(r.out, "Unknown") || strings.Contains(r.out, "Violated") {
			t.Errorf("%s: got exit code %d, want %d without a violation\n%s", args, r.code, exitFound, r.out)
		}
	}
	says(t, "help run", "exits with 1 if an expectation is violated or Unknown")
}
