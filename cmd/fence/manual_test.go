// These tests do all that the manual tells a reader to do.

package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/data"
	"fence/fencekit/claims"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

var (
	// shellText matches a block of shell lines, or a code span with a command.
	shellText = regexp.MustCompile("(?s)```sh\n(.*?)```|`(fence [^`]+)`")
	// fenceCall matches a call of the program, up to a comment or the next command.
	fenceCall = regexp.MustCompile(`(?m)(?:^|; |&& )(?:go run \./cmd/)?fence ((?:'[^']*'|[^'#;&\n])+)`)
	yamlBlock = regexp.MustCompile("(?s)```yaml\n(.*?)```")
	namedYAML = regexp.MustCompile("(?s)```yaml\n# (\\w+\\.yaml)\n(.*?)```")
)

// commands returns the arguments of each command in the page's shell blocks and code spans.
func (p manualPage) commands() [][]string {
	var commands [][]string
	for _, m := range shellText.FindAllStringSubmatch(p.text, -1) {
		lines := joinContinued(m[1]) + strings.ReplaceAll(m[2], "\n", " ")
		for _, call := range fenceCall.FindAllStringSubmatch(lines, -1) {
			commands = append(commands, Words(call[1]))
		}
	}
	return commands
}

// run runs a command of the page and checks its exit code.
func (p manualPage) run(t *testing.T, args []string) {
	t.Helper()
	if r, want := Fence(args...), manualExitCode(args); r.Code != want {
		t.Errorf("%s: fence %s: exit code %d, want %d\n%s", p.name, strings.Join(args, " "), r.Code, want, r.Errors)
	}
}

// The commands of every page run as they are written. A file whose name begins with "my-" is one of the reader's,
// and mine.yaml is the page's first YAML block. A block that begins with a comment such as "# a.yaml" is that file.
func TestPagesCommandsRun(t *testing.T) {
	testenv.Slow(t)
	root := checkoutRoot(t)
	done := map[string]bool{}
	for _, page := range readManual(t, root) {
		if page.name == "docs/guide/topics.md" {
			continue // see TestTopicsQuoteCheckedCommands
		}
		enterScratch(t, root)
		if m := yamlBlock.FindStringSubmatch(page.text); m != nil {
			WriteFile(t, "mine.yaml", m[1])
		}
		for _, m := range namedYAML.FindAllStringSubmatch(page.text, -1) {
			WriteFile(t, m[1], m[2])
		}
		isBenchmark := page.name == "docs/reference/performance.md" || page.name == "docs/contributing/benchmarks.md"
		isRecipe := page.name == "docs/contributing/recipes.md"
		for _, args := range page.commands() {
			// Only the flags are checked if the command starts Jupyter, is a benchmark, or needs the reader's files.
			if args[0] == "lab" || isBenchmark || isRecipe || slices.ContainsFunc(args, isReadersFile) {
				args = append(args, "-h")
			}
			line := strings.Join(args, " ")
			isRepeat := done[line] && !slices.Contains(args, "mine.yaml") && !slices.Contains(args, "run.log")
			if isRepeat || slices.Contains(args, "COMMAND") || page.figureOf(args) != "" {
				continue
			}
			done[line] = true
			page.run(t, args)
		}
	}
	if len(done) < 130 {
		t.Errorf("found %d commands, want at least 130", len(done))
	}
}

func isReadersFile(arg string) bool { return strings.HasPrefix(arg, "my-") }

// TestExamplesRun runs what help shows, apart from those that need a file of the user's.
func TestExamplesRun(t *testing.T) {
	testenv.Slow(t)
	CopyTraces(t)
	if err := os.MkdirAll("data/traces", 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename("checkout.otlp.json", "data/traces/checkout.otlp.json"); err != nil {
		t.Fatal(err)
	}
	pauses := []byte("# recorded: 1h\npause_ms\n")
	for i := range 500 { // enough for a fit
		pauses = fmt.Appendf(pauses, "%d\n", 40000/(10+i))
	}
	WriteFile(t, "pauses.csv", string(pauses))
	WriteFile(t, "postmortem.md", "```timeline\n0 | svc | grant | lock=L to=A token=1 until=1000\n```\n")
	WriteFile(t, "checkout.log", MustRun(t, "run", "checkout", "-f", "log"))
	WriteFile(t, "pod-a.log", "I0302 10:00:00.120000 1 l.go:1] successfully acquired lease n/l\n")
	WriteFile(t, "pod-b.log", "I0302 10:20:17.000000 1 l.go:1] successfully acquired lease n/l\n")
	MustRun(t, "lanes", "--seed", "7", "-o", "run.log")
	all := rootcmd.NewRoot(&cli.App{}).Commands()
	for _, c := range all {
		all = append(all, c.Commands()...)
	}
	for _, c := range all {
		for line := range strings.Lines(c.Example) {
			line = strings.TrimSpace(line)
			if strings.ContainsAny(line, "|&") || strings.Contains(line, "1000000") || strings.Contains(line,
				"--recompute") {
				continue
			}
			if testenv.Short() && (c.Name() == "report" || c.Name() == "claims") {
				continue // other tests run them
			}
			line, _, _ = strings.Cut(line, "    ") // what it is about
			args := Words(line)[1:]
			if c.Name() == "costs" {
				args = append(args, "--runs", "2") // how precise they are is not the question here
			}
			if c.Name() == "lab" {
				args = append(args, "-h") // it would become Jupyter
			}
			if r := Fence(args...); r.Code == cli.ExitBadInput {
				t.Errorf("%s: got %d: %s", line, r.Code, r.Errors)
			}
		}
	}
}

// The command in data/README.md writes the stored intervals, digit by digit.
func TestRecomputeWritesTheStoredIntervals(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	MustRun(t, "claims", "--recompute", "-o", "i.csv")
	computed, err := claims.ReadIntervals([]byte(Files(t)["i.csv"]))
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
