package main

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"fence/fencekit/families"
	"fence/fencekit/scenario"
)

// shows runs a command with both streams on the terminal, and returns its text, its exit code and the lines it takes.
func (p *pty) shows(columns int, args ...string) (out string, code, lines int) {
	p.t.Helper()
	p.resize(uint16(columns), 24)
	code = (&app{ctx: context.Background(), args: args, stdout: p.term, stderr: p.term}).run()
	if _, err := p.term.WriteString(leaveScreen); err != nil {
		p.t.Fatal(err)
	}
	out = strings.ReplaceAll(strings.TrimSuffix(p.waits(leaveScreen), leaveScreen), "\r\n", "\n")
	for line := range strings.Lines(out) {
		lines += max(1, (utf8.RuneCountInString(line)-1+columns-1)/columns)
	}
	return out, code, lines
}

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestEveryAlgorithmIsBriefOnATerminal(t *testing.T) {
	p := openPTY(t)
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			name := f.Name + "/" + a.Name
			out, code, lines := p.shows(80, "run", name)
			text := unwrapped(out)
			if lines > 60 || code > exitFound || !strings.HasPrefix(text, "In this run") ||
				!strings.Contains(text, "fence explain "+name+" ") || !strings.Contains(text, "--all shows ") ||
				strings.Contains(text, " more line") || strings.Contains(text, "vectors count") {
				t.Errorf("%s: exit code %d and %d lines:\n%s", name, code, lines, out)
			}
		}
	}
}

func TestAllAndPipesKeepEveryEvent(t *testing.T) {
	const name = "multicast/causal"
	const whose = "the Lamport and vector stamps are computed from the log; they are not the algorithm's own"
	p, piped := openPTY(t), fence("run", name)
	brief, code, _ := p.shows(80, "run", name)
	all, allCode, _ := p.shows(120, "run", name, "--all")
	if code != exitFound || allCode != code || piped.code != code {
		t.Errorf("exit codes %d, %d with --all and %d in a pipe, want 1", code, allCode, piped.code)
	}
	events := strings.Count(piped.out, "  #")
	if events < 100 || strings.Count(all, "  #") != events || strings.Contains(brief, "  #") ||
		!strings.Contains(unwrapped(brief), fmt.Sprintf("--all shows the %d events", events)) {
		t.Errorf("a pipe has %d events; the terminal\n%s\nand with --all\n%s", events, brief, all)
	}
	if !strings.Contains(piped.out, whose) || !strings.Contains(all, whose) ||
		strings.Contains(fine(t, "run", "three-processes"), "computed from the log") {
		t.Error("the stamps of an algorithm, and no others, must be said to be the log's")
	}
}

func TestScenariosOnATerminal(t *testing.T) {
	t.Chdir(t.TempDir())
	p := openPTY(t)
	for _, name := range scenario.Shipped() {
		out, _, lines := p.shows(80, "run", name)
		if lines > 60 || !strings.Contains(out, "  actor  ") ||
			!strings.Contains(unwrapped(out), "fence explain "+name) {
			t.Errorf("%s: %d lines, want its events and the hint within 60:\n%s", name, lines, out)
		}
	}
	write(t, "many.yaml", "nodes: [P1]\nprocesses:\n  P1: [{local: A}, {local: B}]\nexpect:\n"+
		strings.Repeat("  - A -> B\n", 80)+"  - B -> A\n")
	for _, columns := range []int{40, 80} {
		out, code, lines := p.shows(columns, "run", "many.yaml")
		if text := unwrapped(out); lines > 60 || code != exitFound || !strings.Contains(text, "expected (line 85)") ||
			!strings.Contains(text, " more lines and the 2 events") {
			t.Errorf("exit code %d and %d lines, want what fails within 60:\n%s", code, lines, out)
		}
	}
}

func TestPicturesOfAlgorithmsHaveStampsOnRequest(t *testing.T) {
	for args, want := range map[string]bool{"election/bully": false, "election/bully --stamps vector": true,
		"three-processes": true} {
		if got := strings.Contains(fine(t, words("run -f svg "+args)...), "vectors count"); got != want {
			t.Errorf("%s: has vectors is %v, want %v", args, got, want)
		}
	}
	for name, want := range map[string]bool{"ricart-agrawala": false, "token-ring --explore": true} {
		r := fence(words("run -f svg mutex/" + name)...)
		if got := strings.Contains(r.out, ">I have asked"); got != want || (r.code == exitFound) != want {
			t.Errorf("%s: exit code %d, and shows told is %v; want it only in an unfair run", name, r.code, got)
		}
	}
}
