package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

var (
	fencedBlock     = regexp.MustCompile("(?ms)^```.*?^```$")
	markdownHeading = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor     = regexp.MustCompile(`[^\pL\pN _-]`)
	// localLink matches a link or an image whose target is not on another site.
	localLink = regexp.MustCompile(`\]\(([^):,\s]*[.#/][^):,\s]*)\)`)
	// manualPath matches the path of a page, unless it is the end of a longer path or of a web address.
	manualPath = regexp.MustCompile(`(?:[^/]|\.\./)(docs/[\w/-]+\.md(?:#[\w-]+)?)`)
)

// headingAnchors returns the anchors that GitHub gives to the headings of a page.
func headingAnchors(text string) []string {
	var anchors []string
	for _, m := range markdownHeading.FindAllStringSubmatch(fencedBlock.ReplaceAllString(text, ""), -1) {
		plain := notInAnchor.ReplaceAllString(strings.ToLower(m[1]), "")
		anchors = append(anchors, strings.ReplaceAll(plain, " ", "-"))
	}
	return anchors
}

func TestHeadingAnchors(t *testing.T) {
	got := headingAnchors("# CSV, logfmt and `JSON`\n```sh\n# a comment\n```\n### Two-phase commit?\n")
	if want := []string{"csv-logfmt-and-json", "two-phase-commit"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// checkLinkTarget checks that a file exists, and that it has the heading if the target ends in an anchor.
func checkLinkTarget(t *testing.T, source, target string) {
	t.Helper()
	file, anchor, hasAnchor := strings.Cut(target, "#")
	if _, err := os.Stat(file); err != nil {
		t.Errorf("%s refers to %s, which does not exist", source, file)
	} else if hasAnchor && !slices.Contains(headingAnchors(ReadFile(t, file)), anchor) {
		t.Errorf("%s refers to %s, but that page has no such heading", source, target)
	}
}

func TestLinksOfPagesLead(t *testing.T) {
	root := checkoutRoot(t)
	t.Chdir(root)
	others := readPages(t, root, "CONTRIBUTING.md", "CHANGELOG.md", "data/*.md", "data/*/README.md")
	for _, page := range append(readManual(t, root), others...) {
		count := map[string]int{}
		for _, m := range localLink.FindAllStringSubmatch(fencedBlock.ReplaceAllString(page.text, ""), -1) {
			target := filepath.Join(filepath.Dir(page.name), m[1])
			if strings.HasPrefix(m[1], "#") {
				target = page.name + m[1]
			}
			count[filepath.Ext(target)]++
			checkLinkTarget(t, page.name, target)
		}
		if page.name == "docs/guide/topics.md" && (count[".ipynb"] < 30 || count[".svg"] < 10) {
			t.Errorf("%s links to %d notebooks and %d figures, want at least 30 and 10",
				page.name, count[".ipynb"], count[".svg"])
		}
	}
}

func TestIndexLinksToEveryPage(t *testing.T) {
	root := checkoutRoot(t)
	index := ReadFile(t, filepath.Join(root, "docs", "README.md"))
	for _, page := range readPages(t, root, "docs/*/*.md") {
		if !strings.Contains(index, "]("+strings.TrimPrefix(page.name, "docs/")+")") {
			t.Errorf("docs/README.md has no link to %s", page.name)
		}
	}
}

// Every page and anchor that a program can print exists. The test reads the files of all modules, whatever their
// extension, so it covers messages, help texts, comments and embedded data.
func TestPagesNamedBySourcesExist(t *testing.T) {
	t.Chdir(checkoutRoot(t))
	skipped := []string{".git", ".jupyter", "out", "node_modules", "testdata", "fence-report"}
	sources := map[string]string{} // one source for each path
	err := filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (slices.Contains(skipped, d.Name()) || name == "examples"):
			return fs.SkipDir
		case d.Type().IsRegular() && name != "CHANGELOG.md": // the changelog may name pages that are gone
			for _, path := range manualPathsIn(ReadFile(t, name)) {
				sources[path] = name
			}
		}
		return nil
	})
	if err != nil || len(sources) < 15 {
		t.Fatalf("found %d paths, want at least 15: %v", len(sources), err)
	}
	for path, source := range sources {
		checkLinkTarget(t, source, path)
	}
}

// literalJoint matches the + between two Go string literals, with their quotes.
var literalJoint = regexp.MustCompile(`"\s*\+\s*"`)

func TestManualPathsIn(t *testing.T) {
	const source = `"see @/a.md#b, " + "(@/guide/" +
		"c.md)" // ../@/d.md, but not https://example.org/@/e.md`
	got := strings.Join(manualPathsIn(strings.ReplaceAll(source, "@", "docs")), " ")
	want := strings.ReplaceAll("@/a.md#b @/guide/c.md @/d.md", "@", "docs")
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// manualPathsIn returns the paths of pages in a file, even if they are split over string literals. It skips binary
// files, since a program that was built earlier may name other pages.
func manualPathsIn(text string) []string {
	if !strings.Contains(text, "docs/") || strings.Contains(text, "\x00") {
		return nil
	}
	var paths []string
	for line := range strings.Lines(literalJoint.ReplaceAllString(text, "")) {
		if !strings.Contains(line, "docs/") {
			continue // the pattern would take seconds on the pictures in notebooks
		}
		for _, m := range manualPath.FindAllStringSubmatch(" "+line, -1) {
			paths = append(paths, m[1])
		}
	}
	return paths
}
