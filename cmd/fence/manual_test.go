//go:build manual

// The tests with this tag do all that the manual tells a reader to do, at full size. make test-all runs them.

package main

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/data"
	"fence/fencekit/claims"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// command finds a command line of the program in a page: in a table's cell, or in a block of shell lines.
var command = regexp.MustCompile("(?m)`fence ([^`]+)`|^go run \\./cmd/fence ([^#\n]+)")

// The pages' commands run as they stand, from the root of the project. docs/systems.md has a stricter test.
func TestPagesCommandsRun(t *testing.T) {
	testenv.Slow(t)
	pages := map[string]int{"README.md": 2, "docs/workflow.md": 5, "docs/frames.md": 1, "docs/scenarios.md": 4, "docs/logs.md": 1,
		"docs/histories.md": 3, "docs/recordings.md": 1, "docs/player.md": 6, "docs/advise.md": 5, "docs/locks.md": 5, "docs/snapshots.md": 14,
		"docs/clocks.md": 17, "docs/your-clock.md": 8, "docs/consensus.md": 10, "docs/transactions.md": 5, "docs/deadlock.md": 6,
		"docs/incidents.md": 3, "docs/lessons.md": 8, "docs/elections.md": 4}
	maps.Copy(pages, map[string]int{"docs/README.md": 1, "docs/first-hour.md": 20, "docs/leases.md": 8, "docs/validation.md": 2})
	pages["docs/studies.md"] = 2
	scratch := t.TempDir()
	t.Chdir("../..")
	for page, least := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		if _, shown, ok := strings.Cut(string(text), "\n```yaml\n"); ok { // the file that the page tells the reader to save
			shown, _, _ = strings.Cut(shown, "\n```\n")
			write(t, filepath.Join(scratch, "mine.yaml"), shown+"\n")
		}
		found := command.FindAllStringSubmatch(string(text), -1)
		if len(found) < least {
			t.Errorf("%s: %d commands found, want at least %d", page, len(found), least)
		}
		for _, m := range found {
			for line := range strings.SplitSeq(m[1]+m[2], "&&") {
				if strings.Contains(line, "cmd/fence-parquet") {
					continue // that program has a test of its own
				}
				if !strings.Contains(line, "'") { // in quotes, a semicolon belongs to the value
					line, _, _ = strings.Cut(line, ";")
				}
				line = strings.TrimPrefix(strings.TrimSpace(line), "go run ./cmd/fence ")
				runs(t, page, scratch, line)
			}
		}
	}
}

// runs runs one command line; files that it writes go to a scratch folder.
func runs(t *testing.T, page, scratch, line string) {
	if strings.Contains(line, "COMMAND") {
		return // the name of a command stands there
	}
	args := inScratch(words(line), scratch)
	want := exitFine
	switch args[0] {
	case "lab": // it would become Jupyter; its flags are checked here, and make browser starts it
		args = append(args, "-h")
	case "report":
		args = append(args, "-o", filepath.Join(scratch, "report"))
	case "history":
		if strings.Contains(line, "view-serialisable") { // it is not conflict serialisable
			want = exitFound
		}
	case "audit":
		if !strings.Contains(line, "incidents.md --timeline 2") { // the only healthy log that a page audits
			want = exitFound
		}
	}
	if r := fence(args...); r.code != want {
		t.Errorf("%s: fence %s: exit code %d, want %d\n%s", page, line, r.code, want, r.errors)
	}
}

// inScratch moves the files that a page's commands write, and read again, to a scratch folder.
func inScratch(args []string, scratch string) []string {
	for i, a := range args {
		if a == "run.log" || a == "mine.yaml" || i > 0 && args[i-1] == "-o" {
			args[i] = filepath.Join(scratch, filepath.Base(a))
		}
	}
	return args
}

// TestExamplesRun runs what help shows, apart from those that need a file of the user's.
func TestExamplesRun(t *testing.T) {
	testenv.Slow(t)
	tracesHere(t)
	if err := os.MkdirAll("data/traces", 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename("checkout.otlp.json", "data/traces/checkout.otlp.json"); err != nil {
		t.Fatal(err)
	}
	write(t, "pauses.csv", "# recorded: 100s\npause_ms\n4000\n")
	write(t, "postmortem.md", "```timeline\n0 | svc | grant | lock=L to=A token=1 until=1000\n```\n")
	write(t, "checkout.log", fine(t, "run", "checkout", "-f", "log"))
	write(t, "pod-a.log", "I0302 10:00:00.120000 1 l.go:1] successfully acquired lease n/l\n")
	write(t, "pod-b.log", "I0302 10:20:17.000000 1 l.go:1] successfully acquired lease n/l\n")
	fine(t, "lanes", "--seed", "7", "-o", "run.log")
	all := newRoot(&app{}).Commands()
	for _, c := range all {
		all = append(all, c.Commands()...)
	}
	for _, c := range all {
		for line := range strings.Lines(c.Example) {
			line = strings.TrimSpace(line)
			if strings.ContainsAny(line, "|&") || strings.Contains(line, "1000000") || strings.Contains(line,
				"--recompute") || strings.Contains(line, "columns") {
				continue
			}
			if testing.Short() && (c.Name() == "report" || c.Name() == "claims") {
				continue // other tests run them
			}
			line, _, _ = strings.Cut(line, "    ") // what it is about
			args := words(line)[1:]
			if c.Name() == "costs" {
				args = append(args, "--runs", "2") // how precise they are is not the question here
			}
			if c.Name() == "lab" {
				args = append(args, "-h") // it would become Jupyter
			}
			if r := fence(args...); r.code > exitFound {
				t.Errorf("%s: got %d: %s", line, r.code, r.errors)
			}
		}
	}
}

// The command in data/README.md writes the stored intervals, digit by digit.
func TestRecomputeWritesTheStoredIntervals(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	fine(t, "claims", "--recompute", "-o", "i.csv")
	computed, err := claims.ReadIntervals([]byte(files(t)["i.csv"]))
	if err != nil {
		t.Fatal(err)
	}
	stored, err := claims.ReadIntervals(data.Intervals)
	if err != nil {
		t.Fatal(err)
	}
	for i := range stored {
		stored[i].Version = trace.Program // a new program may well give the old intervals
	}
	if !slices.Equal(computed, stored) {
		t.Errorf("computed again: got %v, want %v", computed, stored)
	}
}
