package main

import (
	"bytes"
	"context"
	"flag"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/spf13/cobra"
)

var update = flag.Bool("update", false, "write the golden files of testdata anew; commit only differences that you can explain")

// result is what a run of the program came to.
type result struct {
	code        int
	out, errors string
}

// fence runs the program in this process.
func fence(args ...string) result { return fenceWith(context.Background(), "", args...) }

// fewTrials bounds the tables that take many trials in short mode, in which no test looks at their figures.
func fewTrials() int {
	if testing.Short() {
		return 1000
	}
	return 0
}

// coarse is the resolution of the report's figures in short mode, in which no test looks at their pixels.
func coarse() int {
	if testing.Short() {
		return 30
	}
	return 0
}

func fenceWith(ctx context.Context, stdin string, args ...string) result {
	var out, errs bytes.Buffer
	a := &app{ctx: ctx, args: args, stdin: strings.NewReader(stdin), stdout: &out, stderr: &errs, most: fewTrials(), dpi: coarse()}
	code := a.run()
	return result{code, out.String(), errs.String()}
}

// fine runs the program and fails the test unless it exits with 0.
func fine(t *testing.T, args ...string) string {
	t.Helper()
	r := fence(args...)
	if r.code != exitFine {
		t.Fatalf("fence %s: exit code: got %d, want 0; it says\n%s", strings.Join(args, " "), r.code, r.errors)
	}
	return r.out
}

// words splits a command line at its blanks, outside single quotes.
func words(line string) []string {
	out := regexp.MustCompile(`(?:'[^']*'|[^'\s])+`).FindAllString(line, -1)
	for i, word := range out {
		out[i] = strings.ReplaceAll(word, "'", "")
	}
	return out
}

// stopped runs the program and interrupts it when it has done something.
func stopped(t *testing.T, args ...string) result {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	var told time.Time
	var out, errs bytes.Buffer
	a := &app{ctx: ctx, args: args, stdout: &out, stderr: &errs, observe: func(done, total int) {
		if (done > 300 || done > 0 && total < 10_000) && told.IsZero() {
			told = time.Now()
			cancel()
		}
	}}
	r := result{a.run(), "", ""}
	r.out, r.errors = out.String(), errs.String()
	soon(t, args, time.Since(told))
	if r.code != exitInterrupted {
		t.Errorf("%v: exit code: got %d, want 130; it says %s", args, r.code, r.errors)
	}
	return r
}

// soon reports how long a program took to stop. It should be a second; the bound is far above, so that a loaded machine
// does not break it, and far below the hours that the runs would take to their end.
func soon(t *testing.T, args any, took time.Duration) {
	t.Helper()
	t.Logf("%v: stopped after %v", args, took)
	if took > 10*time.Second {
		t.Errorf("%v: took %v to stop, want a second on a machine with nothing else to do, and 10 s on any", args, took)
	}
}

// says runs the program, which must be fine, and looks for words in what it writes to both outputs.
func says(t *testing.T, args string, want ...string) result {
	t.Helper()
	r := fence(words(args)...)
	all := strings.ReplaceAll(r.errors+r.out, "\n", " ")
	for _, w := range want {
		if r.code != exitFine || !strings.Contains(all, w) {
			t.Errorf("%s: got exit code %d and\n%s%s\nwant it to say %q", args, r.code, r.errors, r.out, w)
		}
	}
	return r
}

// leaked returns the name of a package of the tree that stands before a colon in an error, unless it was typed.
func leaked(t *testing.T, args, line string) string {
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

// mentions checks that a text has some phrases, wherever its lines are broken.
func mentions(t *testing.T, text string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		if !strings.Contains(unwrapped(text), phrase) {
			t.Errorf("want %q in\n%.2000s", phrase, text)
		}
	}
}

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

// wantTexts runs command lines, and looks in each output for texts. Runs of blanks count as one.
func wantTexts(t *testing.T, all map[string][]string) {
	t.Helper()
	for line, wants := range all {
		got := fine(t, words(line)...)
		for _, want := range wants {
			if !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
				t.Errorf("fence %s: got %.2000s\nwant %q in it", line, got, want)
			}
		}
	}
}

// eachCommand calls visit for c and every command below it.
func eachCommand(c *cobra.Command, visit func(*cobra.Command)) {
	visit(c)
	for _, sub := range c.Commands() {
		eachCommand(sub, visit)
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

func eachLine(text string, wrap func(line string) string) (wrapped string) {
	for line := range strings.Lines(text) {
		wrapped += wrap(line)
	}
	return wrapped
}

func tale(text string) string {
	return strings.SplitN(text, "\n\n", 3)[2] // after the answer and the caption
}
