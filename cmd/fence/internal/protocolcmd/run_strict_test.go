package protocolcmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestStrictRuns(t *testing.T) {
	testenv.Slow(t)
	for args, want := range map[string]int{
		"checkout":                                       cli.ExitFine,
		"lost-message":                                   cli.ExitFine, // its client waits for ever, as it expects
		"mutex/ricart-agrawala":                          cli.ExitFine,
		"mutex/ricart-agrawala --until 1ms":              cli.ExitUnknown,
		"mutex/ricart-agrawala -n 2 --explore":           cli.ExitFine,
		"mutex/ricart-agrawala --explore --max-states 5": cli.ExitUnknown,
		"checkout --explore --max-states 2 -f json":      cli.ExitUnknown,
		"mutex/token-ring --explore":                     cli.ExitFound,
	} {
		if r := Fence(Words("run " + args)...); r.Code != want {
			t.Errorf("%s: got exit code %d, want %d\n%s%s", args, r.Code, want, r.Out, r.Errors)
		}
		if r := Fence(Words("run --strict=false " + args)...); want == cli.ExitUnknown && r.Code != cli.ExitFine {
			t.Errorf("%s: got exit code %d with --strict=false", args, r.Code)
		}
	}
}

func TestUnknownExpectationFailsASingleRun(t *testing.T) {
	for _, args := range []string{"run checkout --until 1ms", "run checkout --until 1ms --strict=false"} {
		r := Fence(Words(args)...)
		if r.Code != cli.ExitFound || !strings.Contains(r.Out, "Unknown") || strings.Contains(r.Out, "Violated") {
			t.Errorf("%s: got exit code %d, want %d without a violation\n%s", args, r.Code, cli.ExitFound, r.Out)
		}
	}
	Says(t, "help run", "code 1 if an expectation is violated or its verdict is Unknown")
}
