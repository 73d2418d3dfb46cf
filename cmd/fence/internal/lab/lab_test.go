//go:build unix

package lab

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func ExampleRun() {
	err := Run(context.Background(), Options{Target: "03-margn", Messages: io.Discard})
	fmt.Println(strings.Split(err.Error(), "?")[0])
	// Output: 03-margn: no such notebook; did you mean the example "03-margin.ipynb"
}

func write(t *testing.T, name, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(content), 0o777); err != nil {
		t.Fatal(err)
	}
}

func TestWhatIsServed(t *testing.T) {
	top := t.TempDir()
	for _, name := range []string{"paper/study.ipynb", "paper/notes.txt", "old/examples/00-start.ipynb", "own/03-margin.ipynb",
		"src/cmd/fence-kernel/x", "src/notebooks/01-postures.ipynb", "src/notebooks/mine.ipynb"} {
		write(t, filepath.Join(top, name), "")
	}
	write(t, filepath.Join(top, "src/go.mod"), "module "+ours("module")+"\n")
	for _, c := range []struct{ from, target, want string }{ // root, notebook and checkout
		{"", "new", "/new /new/examples/00-contents.ipynb "},
		{"paper", "", "/paper  "},
		{"", "paper/study.ipynb", "/paper /paper/study.ipynb "},
		{"paper", "03-margin.ipynb", "/paper /paper/examples/03-margin.ipynb "},
		{"paper", "03-margin", "/paper /paper/examples/03-margin.ipynb "},
		{"paper", "examples/03-margin.ipynb", "/paper /paper/examples/03-margin.ipynb "},
		{"own", "03-margin", "/own /own/03-margin.ipynb "},
		{"old/examples", "", "/old /old/examples/00-contents.ipynb "},
		{"src", "", "/src /src/notebooks/00-contents.ipynb /src"},
		{"src", "03-margin.ipynb", "/src /src/notebooks/03-margin.ipynb /src"},
		{"src", "mine.ipynb", "/src /src/notebooks/mine.ipynb /src"},
		{"", "src/notebooks/01-postures.ipynb", "/src /src/notebooks/01-postures.ipynb /src"},
		{"src", "../paper/study.ipynb", "/paper /paper/study.ipynb /src"},
		{"paper", "notes.txt", "notes.txt: must be a folder, or a notebook whose name ends in .ipynb"},
	} {
		t.Chdir(filepath.Join(top, c.from))
		p, err := findPlace(c.target)
		got := strings.ReplaceAll(p.root+" "+p.notebook+" "+p.checkout, top, "")
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%q from %q: got %q, want %q", c.target, c.from, got, c.want)
		}
	}
}

func TestEveryExampleOpensWithoutItsExtension(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range exampleNames() {
		p, err := findPlace(strings.TrimSuffix(name, ".ipynb"))
		if err != nil || p.notebook != filepath.Join(p.examples, name) {
			t.Errorf("%s: got the notebook %q and the error %v", name, p.notebook, err)
		}
	}
	if p, err := findPlace("your-paper"); err != nil || filepath.Base(p.root) != "your-paper" {
		t.Errorf("your-paper: got the folder %q and the error %v, want a new folder", p.root, err)
	}
}

func TestExamplesOverwriteNothing(t *testing.T) {
	dir := t.TempDir()
	mine, link := filepath.Join(dir, "03-margin.ipynb"), filepath.Join(dir, "00-start.ipynb")
	write(t, mine, "mine")
	if err := os.Symlink("elsewhere", link); err != nil {
		t.Fatal(err)
	}
	if added, err := addExamples(dir); err != nil || added < 50 {
		t.Fatalf("%d files were added; %v", added, err)
	}
	if text, _ := os.ReadFile(mine); string(text) != "mine" {
		t.Errorf("a notebook was overwritten: %.40q", text)
	}
	if _, err := os.Stat(link); err == nil {
		t.Error("a link was followed")
	}
	os.Remove(filepath.Join(dir, "data", "pauses.csv"))
	if added, err := addExamples(dir); err != nil || added != 1 {
		t.Errorf("the second time %d files were added, want the one that was missing; %v", added, err)
	}
}

func TestAnUpgradeReplacesOnlyUneditedExamples(t *testing.T) {
	dir := t.TempDir()
	notebook := func(source, rest string) string {
		return `{"cells": [{"cell_type": "code", "source": ` + source + rest + `}]}`
	}
	const run = `, "execution_count": 1, "outputs": [{}], "metadata": {"scrolled": true}}, {"source": []`
	old := notebook(`["a\n", "b"]`, "")
	digests := ""
	files := []struct {
		name, copied, now string
		isReplaced        bool
	}{
		{"00-start.ipynb", old, notebook(`"a\nb"`, run), true},
		{"01-postures.ipynb", old, notebook(`"a\nc"`, ""), false},
		{"02-sources.ipynb", old, notebook(`"a\nb"`, `, "metadata": {"tags": ["mine"]}`), false},
		{"docs/guide/study.md", "old", "old", true},
		{"data/pauses.csv", "old", "edited", false},
	}
	for _, f := range files {
		write(t, filepath.Join(dir, f.name), f.now)
		digests += digestLine(f.name, []byte(f.copied))
	}
	write(t, filepath.Join(dir, digestsFile), digests)
	current, _ := examples.ReadFile("examples/03-margin.ipynb")
	withOutputs := strings.ReplaceAll(string(current), `"outputs": []`, `"outputs": [{}]`)
	if _, err := addExamples(dir); err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if text, _ := os.ReadFile(filepath.Join(dir, f.name)); (string(text) != f.now) != f.isReplaced {
			t.Errorf("%s has %.40q", f.name, text)
		}
	}
	write(t, filepath.Join(dir, "03-margin.ipynb"), withOutputs)
	if written, err := addExamples(dir); written != 0 || err != nil {
		t.Errorf("the same version has replaced %d files; %v", written, err)
	}
}

func TestTheExamplesOfTheLastReleaseAreKnown(t *testing.T) {
	dir := t.TempDir()
	old, err := os.ReadFile("testdata/00-start-0.10.0.ipynb")
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, "00-start.ipynb"), string(old))
	if _, err := addExamples(dir); err != nil {
		t.Fatal(err)
	}
	if now, _ := os.ReadFile(filepath.Join(dir, "00-start.ipynb")); string(now) == string(old) {
		t.Error("the notebook has not been replaced")
	}
}

func TestLinksAndDataOfExamplesAreThere(t *testing.T) {
	dir := t.TempDir()
	if _, err := addExamples(dir); err != nil {
		t.Fatal(err)
	}
	named, found := regexp.MustCompile(`\]\(([./\w-]+\.\w+)[)#]|\\"((?:\.\./)?data/[./\w-]+)\\"`), 0
	pages, _ := fs.Glob(os.DirFS(dir), "docs/*.md")
	nested, _ := fs.Glob(os.DirFS(dir), "docs/*/*.md")
	pages = append(pages, nested...)
	for _, name := range append(pages, exampleNames()...) {
		text, _ := os.ReadFile(filepath.Join(dir, name))
		for _, m := range named.FindAllStringSubmatch(string(text), -1) {
			found++
			if _, err := fs.Stat(os.DirFS(dir), filepath.Join(filepath.Dir(name), m[1]+m[2])); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
	if found < 20 {
		t.Errorf("only %d links and files were looked at", found)
	}
}

func TestRelinkedFollowsTheDepthOfThePage(t *testing.T) {
	for _, c := range []struct{ page, link, want string }{
		{"docs/README.md", "[a](../notebooks/a.ipynb)", "[a](../a.ipynb)"},
		{"docs/README.md", "![a](../plots/a.svg)", "a (`plots/a.svg` in Fence's repository)"},
		{"docs/guide/study.md", "[a](../../notebooks/a.ipynb)", "[a](../../a.ipynb)"},
		{"docs/guide/study.md", "[a](../README.md#guide)", "[a](../README.md#guide)"},
		{"docs/guide/study.md", "![a](../figures/a.svg)", "![a](../figures/a.svg)"},
		{"docs/guide/study.md", "[a](../../LICENSE)", "a (`LICENSE` in Fence's repository)"},
	} {
		if got := string(relinked(c.page, []byte(c.link))); got != c.want {
			t.Errorf("%s in %s: got %s, want %s", c.link, c.page, got, c.want)
		}
	}
}

func TestUnpackedSourcesAreMended(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "source")
	stale := filepath.Join(dir, "plots", "old.go")
	write(t, stale, "package plots")
	if err := unpack(dir); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(stale); err == nil {
		t.Error("a file of another version stays")
	}
	before, _ := os.Stat(filepath.Join(dir, "go.mod"))
	err := unpack(dir)
	if after, _ := os.Stat(filepath.Join(dir, "go.mod")); err != nil || !before.ModTime().Equal(after.ModTime()) {
		t.Errorf("sources that are right were written again; %v", err)
	}
	packages, err := importable(dir)
	has := func(name string) bool { return slices.Contains(packages, ours("module")+"/"+name) }
	if err != nil || !has("fencekit") || !has("fencekit/txn/history") || !has("fencekit/trace") ||
		has("fencekit/ordering/sqlitestore") || has("fencekit/frame/internal/columnar") ||
		has("fencekit/frame/evidence") || has("fencekit/lesson/episode") {
		t.Errorf("cells get %v; %v", packages, err)
	}
}

// machine returns a start on a machine that has only these programs, each a shell script.
func machine(t *testing.T, programs map[string]string) (*lab, *strings.Builder) {
	t.Helper()
	bin, said := t.TempDir(), new(strings.Builder)
	for name, script := range programs {
		write(t, filepath.Join(bin, name), "#!/bin/sh\nPATH=/bin:/usr/bin\n"+script+"\n")
	}
	t.Setenv("PATH", bin)
	return &lab{ctx: t.Context(), cache: t.TempDir(), Options: Options{Messages: said}}, said
}

const newGo = `printf 'go1.99.1\n/go\n-mod=mod -tags=mine\nlocal\n'`

func TestWhatIsMissingIsSaid(t *testing.T) {
	for name, c := range map[string]struct {
		programs map[string]string
		want     string
	}{
		"both": {nil, `(?s)need Go, which is missing; to install it, run:\s+(brew|mkdir).*` +
			`need Jupyter, which is missing; to install it`},
		"old Go": {map[string]string{"go": "echo go1.19.8", "jupyter-lab": ""},
			`^fence: notebooks need Go 1\.\S+ or newer, but found go1.19.8;`},
		"no terminal": {map[string]string{"go": newGo, "conda": "exit 1"},
			`^fence: Jupyter is missing. To install it, run fence lab --install-jupyter\n`},
	} {
		l, said := machine(t, c.programs)
		if _, err := l.findTools(true); err == nil || !regexp.MustCompile(c.want).MatchString(said.String()) {
			t.Errorf("%s: got %v after %q, want %s", name, err, said, c.want)
		}
	}
}

func TestNothingIsInstalledWithoutAYes(t *testing.T) {
	for answer, installs := range map[string]bool{"y\n": true, "Yes\n": true, "\n": false, "n\n": false, "": false} {
		l, said := machine(t, map[string]string{"go": newGo, "micromamba": installer})
		l.Answers = strings.NewReader(answer)
		jupyter, err := l.findTools(true)
		if (err == nil) != installs || strings.HasPrefix(jupyter, l.cache) != installs || !strings.Contains(said.String(), "[y/N]") {
			t.Errorf("answer %q: %q, %v; it said %q", answer, jupyter, err, said)
		}
		if flags := l.cellFlags(); strings.Contains(flags, "-mod=") || !strings.Contains(flags, "-tags=mine") {
			t.Errorf("cells are built with %q", flags)
		}
	}
}

func TestAdviceFitsTheSystem(t *testing.T) {
	for release, want := range map[string]string{
		"ID=debian\n": "apt", "ID=ubuntu\nID_LIKE=debian\n": "apt", "ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n": "apt",
		"VERSION_ID=42\nID=fedora\n": "dnf", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n": "pipx", "ID=arch\n": "pacman", "": "pipx",
	} {
		if got := jupyterAdvice("linux", release, ""); !strings.Contains(got, want+" ") {
			t.Errorf("%q: got %q, want %s", release, got, want)
		}
	}
}

func TestJupyterIsForThisMachineAlone(t *testing.T) {
	p := place{root: "/a", notebook: "/a/my paper/x#1.ipynb"}
	if args := arguments("jupyter-lab", p, 9000); !slices.Contains(args, "--ip=127.0.0.1") {
		t.Errorf("Jupyter gets %q", args)
	}
	if got, want := address("/b/jupyter-lab", p, 9000, "t"), "http://127.0.0.1:9000/lab/tree/my%20paper/x%231.ipynb?token=t"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	taken, err := net.Listen("tcp", loopback+":0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	if _, err := freePort(taken.Addr().(*net.TCPAddr).Port); err == nil {
		t.Error("a port that is in use was taken")
	}
}
