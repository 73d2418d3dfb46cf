package main

import (
	"strings"
	"testing"
)

func TestStrictRuns(t *testing.T) {
	for args, want := range map[string]int{
		"checkout":                                       ExitFine,
		"mutex/ricart-agrawala":                          ExitFine,
		"mutex/ricart-agrawala --until 1ms":              ExitUnknown,
		"mutex/ricart-agrawala -n 2 --explore":           ExitFine,
		"mutex/ricart-agrawala --explore --max-states 5": ExitUnknown,
		"checkout --explore --max-states 2 -f json":      ExitUnknown,
		"mutex/token-ring --explore":                     ExitFound,
	} {
		if r := Fence(Words("run --strict " + args)...); r.Code != want {
			t.Errorf("%s: got exit code %d, want %d\n%s%s", args, r.Code, want, r.Out, r.Errors)
		}
		if r := Fence(Words("run " + args)...); want == ExitUnknown && r.Code != ExitFine {
			t.Errorf("%s: got exit code %d without --strict", args, r.Code)
		}
	}
}

func TestUnknownExpectationFailsASingleRun(t *testing.T) {
	for _, args := range []string{"run checkout --until 1ms", "run checkout --until 1ms --strict"} {
		r := Fence(Words(args)...)
		if r.Code != ExitFound || !strings.Contains(r.Out, "Unknown") || strings.Contains(r.Out, "Violated") {
			t.Errorf("%s: got exit code %d, want %d without a violation\n%s", args, r.Code, ExitFound, r.Out)
		}
	}
	Says(t, "help run", "exits with 1 if an expectation is violated or Unknown")
}
