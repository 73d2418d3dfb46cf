package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/golden"
)

// This file reads the README and the manual for the tests that check them.

// manualPage is a Markdown file of the checkout.
type manualPage struct {
	name string // relative to the checkout
	path string // absolute
	text string
}

// checkoutRoot returns the absolute path of the checkout. Call it before changing the directory.
func checkoutRoot(t *testing.T) string { return filepath.Join(Getwd(t), "..", "..") }

// readPages returns the pages that match the patterns. Each pattern must match at least one.
func readPages(t *testing.T, root string, patterns ...string) []manualPage {
	t.Helper()
	var pages []manualPage
	for _, pattern := range patterns {
		paths, err := filepath.Glob(filepath.Join(root, pattern))
		if err != nil || len(paths) == 0 {
			t.Fatalf("no page matches %s: %v", pattern, err)
		}
		for _, path := range paths {
			name := filepath.ToSlash(path[len(root)+1:])
			pages = append(pages, manualPage{name: name, path: path, text: ReadFile(t, path)})
		}
	}
	return pages
}

// readManual returns the README and every page in docs.
func readManual(t *testing.T, root string) []manualPage {
	return readPages(t, root, "README.md", "docs/*.md", "docs/*/*.md")
}

// enterScratch changes to a new folder, in which the commands of a page find the sample files.
func enterScratch(t *testing.T, root string) {
	t.Chdir(t.TempDir())
	for _, folder := range []string{"data", "docs"} {
		if err := os.Symlink(filepath.Join(root, folder), folder); err != nil {
			t.Fatal(err)
		}
	}
}

// checkQuote checks that the page quotes an output correctly. The text before the quote is head.
// With -update, it rewrites the page instead.
func (p *manualPage) checkQuote(t *testing.T, head, quoted, got string) {
	t.Helper()
	switch {
	case got == quoted:
	case *golden.Update:
		p.text = strings.Replace(p.text, head+quoted+"```", head+got+"```", 1)
		WriteFile(t, p.path, p.text)
	default:
		t.Errorf("%s is out of date; run make figures\n%sgot\n%swant\n%s", p.name, head, got, quoted)
	}
}

// joinContinued joins the shell lines that end in a backslash.
func joinContinued(lines string) string { return strings.ReplaceAll(lines, "\\\n", " ") }

// showsViolation matches the commands, other than audits, with which the manual shows something going wrong.
var showsViolation = regexp.MustCompile(`no-tie-break|guide/ann\.yaml|^run locks/(kubernetes|etcd-stale|plain --set)|` +
	`^advise --preset shedlock --lease 1m --section 10m`)

// auditsCleanLog matches the manual's audits of logs that have no violation.
var auditsCleanLog = regexp.MustCompile(`k8s-etcd-long|data/losses/`)

// auditsPartialLog matches those of logs that cannot rule one out, such as the log of a single host.
var auditsPartialLog = regexp.MustCompile(`^audit (\S+ --timeline 2|\S+/(cp-a|billing-1|lb-1)\.log)$`)

// manualExitCode returns the exit code that a command of the manual must have.
func manualExitCode(args []string) int {
	line := strings.Join(args, " ")
	switch {
	case slices.Contains(args, "-h"):
		return cli.ExitFine
	case auditsPartialLog.MatchString(line):
		return cli.ExitUnknown
	case showsViolation.MatchString(line), args[0] == "audit" && !auditsCleanLog.MatchString(line):
		return cli.ExitFound
	}
	return cli.ExitFine
}
