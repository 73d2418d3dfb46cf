package main

import (
	"bytes"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/internal/testenv"
)

// An endless reader repeats a text, and counts what it gives. It fails the test's command instead of filling the
// memory.
type endless struct {
	text string
	read int
}

func (e *endless) Read(p []byte) (int, error) {
	if e.read > 64<<20 {
		return 0, bytes.ErrTooLarge
	}
	for i := range p {
		p[i] = e.text[(e.read+i)%len(e.text)]
	}
	e.read += len(p)
	return len(p), nil
}

func TestReadingStopsAtTheLimit(t *testing.T) {
	testenv.Slow(t)
	const zeros, event = "\x00", "0 | svc | grant | lock=L to=a until=5\n"
	for _, c := range []struct {
		args, text, want string
		most             int // MiB
	}{
		{"explain -", zeros, "longer than", 2},
		{"explain -", "# a comment\n", "longer than", 10},
		{"explain -", event, "is a timeline", 10},
		{"run -", zeros, "longer than", 2},
		{"run -", "- a\n", "longer than", 10},
		{"lanes --schedule -", zeros, "must be plain JSON", 1},
		{"lanes --schedule -", event, "must be plain JSON", 1},
		{"compare --params -", "lease: 3s\n", "longer than", 2},
		{"snapshot solve -", "a: b\n", "longer than", 1},
		{"audit -", zeros, "longer than", 3},
		{"audit -", "\n", "are blank", 33},
		{"causality -", "\r\n", "are blank", 33},
		{"advise --pauses -", "\n", "are blank", 33},
	} {
		var said bytes.Buffer
		stdin := &endless{text: c.text}
		a := &cli.App{Ctx: t.Context(), Args: Words(c.args), Stdin: stdin, Stdout: &said, Stderr: &said}
		code := a.Run(rootcmd.NewRoot)
		if code != cli.ExitBadInput || !strings.Contains(said.String(), c.want) || stdin.read > c.most<<20 {
			t.Errorf("fence %s on %q: exit code %d after %d bytes, want 2 and %q within %d MiB\n%s",
				c.args, c.text, code, stdin.read, c.want, c.most, &said)
		}
	}
}

func TestHugeSizesAreRefused(t *testing.T) {
	testenv.Slow(t)
	for args, want := range map[string]string{
		"costs mutex --runs 1000000000000":                                     "must be at most 1000000000",
		"costs mutex -n 1..1000 --set load=0..1/0.001 --set loss=0..0.9/0.001": "combinations; must be at most",
		"run ordering/gap-buffer --set entities=1000000000000":                 "must be at most",
		"run mutex/ricart-agrawala -n 1000":                                    "limit of 10000000 events",
	} {
		if r := Fence(Words(args)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, want) {
			t.Errorf("fence %s: exit code %d, want 2 and %q\n%s", args, r.Code, want, r.Errors)
		}
	}
}
