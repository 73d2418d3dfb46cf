package clitest

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"path"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/spf13/cobra"

	root "fence"
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/rootcmd"
	"fence/internal/testenv"
)

// A Result holds the exit code and the output of one run of the program.
type Result struct {
	Code        int
	Out, Errors string
}

// Fence runs the program in this process.
func Fence(args ...string) Result { return FenceWith(context.Background(), "", args...) }

// FewTrials bounds the tables that take many trials in short mode, in which no test looks at their figures.
func FewTrials() int {
	if testenv.Short() {
		return 1000
	}
	return 0
}

// CoarseDPI is the resolution of the report's figures in short mode, in which no test looks at their pixels.
func CoarseDPI() int {
	if testenv.Short() {
		return 30
	}
	return 0
}

func FenceWith(ctx context.Context, stdin string, args ...string) Result {
	var out, errs bytes.Buffer
	a := &cli.App{Ctx: ctx, Args: args, Stdin: strings.NewReader(stdin), Stdout: &out, Stderr: &errs,
		MaxTrials: FewTrials(), DPI: CoarseDPI()}
	code := a.Run(rootcmd.NewRoot)
	return Result{code, out.String(), errs.String()}
}

// MustRun runs the program and fails the test unless it exits with 0.
func MustRun(t *testing.T, args ...string) string {
	t.Helper()
	r := Fence(args...)
	if r.Code != cli.ExitFine {
		t.Fatalf("fence %s: exit code: got %d, want 0; it says\n%s", strings.Join(args, " "), r.Code, r.Errors)
	}
	return r.Out
}

// Answered is like [MustRun], but also accepts the exit codes of a finding and of an unknown verdict.
func Answered(t *testing.T, args ...string) string {
	t.Helper()
	r := Fence(args...)
	if r.Code != cli.ExitFine && r.Code != cli.ExitFound && r.Code != cli.ExitUnknown {
		t.Fatalf("fence %s: exit code: got %d, want an answer; it says\n%s", strings.Join(args, " "), r.Code, r.Errors)
	}
	return r.Out
}

// Words splits a command line at its blanks, outside single quotes.
func Words(line string) []string {
	out := regexp.MustCompile(`(?:'[^']*'|[^'\s])+`).FindAllString(line, -1)
	for i, word := range out {
		out[i] = strings.ReplaceAll(word, "'", "")
	}
	return out
}

// Interrupt runs the program and interrupts it when it has done something.
func Interrupt(t *testing.T, args ...string) Result {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	var told time.Time
	var out, errs bytes.Buffer
	a := &cli.App{Ctx: ctx, Args: args, Stdout: &out, Stderr: &errs, OnProgress: func(done, total int) {
		if (done > 300 || done > 0 && total < 10_000) && told.IsZero() {
			told = time.Now()
			cancel()
		}
	}}
	r := Result{a.Run(rootcmd.NewRoot), "", ""}
	r.Out, r.Errors = out.String(), errs.String()
	CheckStopTime(t, args, time.Since(told))
	if r.Code != cli.ExitInterrupted {
		t.Errorf("%v: exit code: got %d, want 130; it says %s", args, r.Code, r.Errors)
	}
	return r
}

// CheckStopTime reports how long a program took to stop. It should be a second; the bound is far above, so that a
// loaded machine does not break it, and far below the hours that the runs would take to their end.
func CheckStopTime(t *testing.T, args any, took time.Duration) {
	t.Helper()
	t.Logf("%v: stopped after %v", args, took)
	if took > 10*time.Second {
		t.Errorf("%v: took %v to stop, want a second on a machine with nothing else to do, and 10 s on any", args, took)
	}
}

// Says runs the program, which must be fine, and looks for words in what it writes to both outputs.
func Says(t *testing.T, args string, want ...string) Result {
	t.Helper()
	r := Fence(Words(args)...)
	all := strings.ReplaceAll(r.Errors+r.Out, "\n", " ")
	for _, w := range want {
		if r.Code != cli.ExitFine || !strings.Contains(all, w) {
			t.Errorf("%s: got exit code %d and\n%s%s\nwant it to say %q", args, r.Code, r.Errors, r.Out, w)
		}
	}
	return r
}

// LeakedPackage returns the name of a package of the tree that stands before a colon in an error, unless it was typed.
func LeakedPackage(t *testing.T, args, line string) string {
	t.Helper()
	packages, err := packageNames()
	if err != nil || !packages["protocol"] {
		t.Fatalf("the packages of the tree: got %v, %v", packages, err)
	}
	typed := strings.FieldsFunc(args, func(r rune) bool { return r == ' ' || r == '/' })
	parts := strings.Split(strings.TrimPrefix(line, "fence: "), ": ")
	for _, part := range parts[:len(parts)-1] {
		if packages[part] && !slices.Contains(typed, part) {
			return part
		}
	}
	return ""
}

// Mentions checks that a text has some phrases, wherever its lines are broken.
func Mentions(t *testing.T, text string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		if !strings.Contains(Unwrapped(text), phrase) {
			t.Errorf("want %q in\n%.2000s", phrase, text)
		}
	}
}

func Unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

// WantTexts runs command lines, and looks in each output for texts. Runs of blanks count as one.
func WantTexts(t *testing.T, all map[string][]string) {
	t.Helper()
	for line, wants := range all {
		got := MustRun(t, Words(line)...)
		for _, want := range wants {
			if !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
				t.Errorf("fence %s: got %.2000s\nwant %q in it", line, got, want)
			}
		}
	}
}

// EachCommand calls visit for c and every command below it.
func EachCommand(c *cobra.Command, visit func(*cobra.Command)) {
	visit(c)
	for _, sub := range c.Commands() {
		EachCommand(sub, visit)
	}
}

var packageNames = sync.OnceValues(func() (map[string]bool, error) {
	names := map[string]bool{}
	return names, fs.WalkDir(root.Sources, ".", func(name string, _ fs.DirEntry, err error) error {
		if path.Ext(name) == ".go" {
			names[path.Base(path.Dir(name))] = true
		}
		return err
	})
})

func MapLines(text string, wrap func(line string) string) (wrapped string) {
	for line := range strings.Lines(text) {
		wrapped += wrap(line)
	}
	return wrapped
}

func AfterCaption(text string) string {
	return strings.SplitN(text, "\n\n", 3)[2] // after the answer and the caption
}

// RunTests lets the test binary stand in for the program where a test needs a process of its own.
func RunTests(m *testing.M) {
	if os.Getenv("FENCE_TEST_MAIN") == "1" {
		rootcmd.Main(&cli.App{MaxTrials: 1000, DPI: 30})
	}
	debug.SetGCPercent(400) // the heap is small, and collecting it took a fifth of the time
	os.Exit(m.Run())
}
