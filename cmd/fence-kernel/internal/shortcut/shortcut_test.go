//go:build unix

package shortcut

import (
	"cmp"
	"debug/buildinfo"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/internal/testenv"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 2 && filepath.IsAbs(os.Args[1]) { // go build is calling the recorder
		panic(Record(os.Args[1:]))
	}
	timeStep = 20 * time.Millisecond
	os.Exit(m.Run())
}

// workspace is a folder like GoNB's, beside the local modules lib and other.
type workspace struct {
	*testing.T
	Builder
}

func newWorkspace(t *testing.T) workspace {
	testenv.Slow(t)
	top := t.TempDir()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	w := workspace{t, Builder{Output: filepath.Join(top, "cell", "cell"), Folder: filepath.Join(top, "private"),
		Recorder: self, Stopped: func() bool { return false },
		Command: func(args ...string) *exec.Cmd { return testenv.Go(args...) }}}
	t.Chdir(top)
	w.write("cell/go.work", "go 1.27\nuse .\nuse ../lib\n")
	w.write("cell/go.mod", "module cell\ngo 1.27\nrequire other v0.0.0\nreplace other => ../other\n")
	w.write("lib/go.mod", "module lib\ngo 1.27\n")
	w.write("lib/lib.go", `package lib; import ("embed"; "lib/internal/deep")
		//go:embed texts/*.txt
		var texts embed.FS
		var Extra int
		func Text() (all string) {
			entries, _ := texts.ReadDir("texts")
			for _, e := range entries { text, _ := texts.ReadFile("texts/" + e.Name()); all += string(text) }
			return all + deep.Text
		}`)
	w.write("lib/tagged.go", "//go:build tagged\npackage lib; func init() { Extra += 100 }")
	w.write("lib/texts/0.txt", "0")
	w.write("lib/internal/deep/deep.go", `package deep; const Text = "0"`)
	w.write("other/go.mod", "module other\ngo 1.27\n")
	w.write("other/other.go", loopPackage)
	t.Chdir("cell")
	t.Setenv("GOWORK", "")
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -buildvcs=false -ldflags=-s")
	time.Sleep(2 * timeStep)
	return w
}

// loopPackage has a result that depends on the Go version in its go.mod.
const loopPackage = `package other
func Loop() int { var first *int; for i := 0; i < 2; i++ { if first == nil { first = &i } }; return *first }`

func (w workspace) write(path, text string) {
	w.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		w.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		w.Fatal(err)
	}
}

func program(expression string) string {
	imports := ""
	for _, name := range []string{"lib", "other", "strconv"} {
		if strings.Contains(expression, name+".") {
			imports += fmt.Sprintf("import %q;", name)
		}
	}
	return "package main;" + imports + "func main() { println(" + expression + ") }"
}

func outputOf(path string, buildErr error) string {
	if buildErr != nil {
		return "no program"
	}
	output, err := exec.Command(path).CombinedOutput()
	return fmt.Sprint(string(output), err)
}

// check builds a program, compares it with that of a plain go build, and returns how it was built.
func (w workspace) check(source string) Way {
	w.Helper()
	way, err := w.Build(source)
	got := outputOf(w.Output, err)
	plain := w.Output + "-plain"
	w.write("main.go", source+"\n// plain")
	build := w.Command(slices.Concat([]string{"build", "-o", plain}, w.Flags)...)
	if want := outputOf(plain, build.Run()); got != want {
		w.Fatalf("%s, built in way %q, gives %q, want %q", source, way, got, want)
	}
	return way
}

func (w workspace) expect(want Way, source string) {
	w.Helper()
	if got := w.check(source); got != want {
		w.Fatalf("%s is built in way %q, want %q", source, got, want)
	}
}

// warm builds a program until it is saved. The first build compiles its imports, and records nothing.
func (w workspace) warm(source string) {
	w.Helper()
	time.Sleep(2 * timeStep)
	w.check(source)
	w.check(source)
	w.expect(Reused, source)
}

func TestTheShortcutIsTaken(t *testing.T) {
	w := newWorkspace(t)
	w.warm(program("other.Loop()"))
	w.warm(program("lib.Text()"))
	calls, goCommand := 0, w.Command
	w.Command = func(args ...string) *exec.Cmd {
		calls++
		return goCommand(args...)
	}
	w.expect(Reused, program("other.Loop()"))
	w.expect(Replayed, program("lib.Text(), other.Loop()"))
	if calls != 2 {
		t.Errorf("the go command ran %d times, want only the 2 plain builds", calls)
	}
	if info, err := buildinfo.ReadFile(w.Output); err != nil || len(info.Deps) != 2 {
		t.Errorf("want both modules in the build information, got %v, %v", info, err)
	}
	w.expect(GoBuild, program("undefined"))
	w.expect(Reused, program("lib.Text()"))
}

func TestAnyDoubtLeadsToGoBuild(t *testing.T) {
	w := newWorkspace(t)
	source := program("lib.Text()")
	w.warm(source)
	w.expect(GoBuild, `package main; import "lib/internal/deep"; func main() { println(deep.Text) }`)
	w.expect(GoBuild, "//go:debug panicnil=1\n"+source)
	for name, change := range map[string]func(){
		"environment": func() { t.Setenv("FENCE_TEST", "1") },
		"flags":       func() { w.Flags = []string{"-tags=tagged"} },
		"workspace":   func() { w.write("go.work", "go 1.27\nuse ../lib\nuse .\n") },
		"replacement": func() { w.write("../other/go.mod", "module other\ngo 1.25\n") },
	} {
		change()
		if way := w.check(source); way != GoBuild {
			t.Errorf("after a change of the %s, the program is built in way %q", name, way)
		}
		w.warm(source)
	}
	for _, flag := range []string{"-ldflags=-s -c", "-mod=readonly"} { // an unknown one of the linker, and of go build
		w.Flags = []string{flag}
		w.expect(GoBuild, source)
		w.expect(GoBuild, source)
	}
}

func TestAnotherToolOrAnEmptiedCacheLeadsToGoBuild(t *testing.T) {
	w := newWorkspace(t)
	const script = "#!/bin/sh\nexec go \"$@\"\n"
	if err := os.WriteFile("../go", []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	w.Command = func(args ...string) *exec.Cmd { return exec.Command("../go", args...) }
	w.warm(program("1"))
	w.write("../go", script+"# another version\n")
	w.expect(GoBuild, program("1"))
	w.warm(program("1"))
	var known state
	if err := readJSON(w.path(stateFile), &known); err != nil {
		t.Fatal(err)
	}
	known.Shortcut.Link.Packages["runtime"] = "missing"
	if err := writeJSON(w.path(stateFile), known); err != nil {
		t.Fatal(err)
	}
	w.expect(GoBuild, program("2"))
	w.expect(Replayed, program("3"))
}

func TestSavedProgramsAreLimited(t *testing.T) {
	w := newWorkspace(t)
	w.warm(program("1"))
	info, err := os.Stat(w.Output)
	if err != nil {
		t.Fatal(err)
	}
	defer func(limit int64) { maxSaved = limit }(maxSaved)
	maxSaved = info.Size() * 5 / 2
	w.expect(Replayed, program("2"))
	w.expect(Reused, program("1"))
	w.expect(Replayed, program("3"))
	w.expect(Reused, program("1"))
	w.expect(Replayed, program("2"))
}

func TestRandomEditsEqualAPlainBuild(t *testing.T) {
	w := newWorkspace(t)
	r := rand.New(rand.NewPCG(1, 0))
	// This edit keeps the size, the inode and the modification time.
	disguised := func(path, text string) {
		before, _ := os.Stat(path)
		w.write(path, text)
		if before != nil {
			_ = os.Chtimes(path, time.Time{}, before.ModTime())
		}
	}
	edits := []func(n int){
		func(n int) {
			disguised("../lib/internal/deep/deep.go", fmt.Sprintf(`package deep; const Text = "%d"`, n))
		},
		func(n int) { disguised(fmt.Sprintf("../lib/texts/%d.txt", n%3), fmt.Sprint(n)) },
		func(n int) { w.write("../lib/extra.go", fmt.Sprintf("package lib; func init() { Extra += %d }", n)) },
		func(int) { os.Remove("../lib/extra.go") },
		func(n int) { w.write("../other/go.mod", fmt.Sprintf("module other\ngo 1.%d\n", 21+n%2)) },
		func(n int) { w.Flags = []string{"-tags=tagged"}[:n%2] },
	}
	expressions := []string{"lib.Text(), lib.Extra, other.Loop()", "lib.Text(), lib.Extra",
		"strconv.Itoa(other.Loop())"}
	rounds := 12
	if testenv.Long() {
		rounds = 100
	}
	ways := map[Way]int{}
	for round := range rounds {
		edits[round%len(edits)](r.IntN(10))
		ways[w.check(program(expressions[0]))]++
		time.Sleep(2 * timeStep)
		for range 2 + r.IntN(3) {
			ways[w.check(program(expressions[r.IntN(len(expressions))]))]++
		}
		w.warm(program(expressions[0])) // so the next edit meets a valid shortcut
	}
	if ways[GoBuild] == 0 || ways[Replayed] == 0 || ways[Reused] == 0 {
		t.Errorf("the ways were used %v times, want each", ways)
	}
}

// The packages of this module use most forms of go:embed.
func TestTheInputsIncludeThoseOfGoList(t *testing.T) {
	root, err := filepath.Abs("../../../..")
	if err != nil {
		t.Fatal(err)
	}
	w := newWorkspace(t)
	w.write("go.work", fmt.Sprintf("go 1.27.0\nuse .\nuse %q\n", root))
	const template = `{{if and .Module .Module.Main}}{{.ImportPath}}
{{range .GoFiles}}{{$.Dir}}/{{.}}
{{end}}{{range .EmbedFiles}}{{$.Dir}}/{{.}}
{{end}}{{end}}`
	listed, err := w.Command("list", "-deps", "-f", template, filepath.Join(root, "fencekit/study")).Output()
	lines := strings.Split(strings.TrimSpace(string(listed)), "\n")
	var in inputs
	if err := cmp.Or(err, in.add(slices.DeleteFunc(slices.Clone(lines), filepath.IsAbs))); err != nil {
		t.Fatal(err)
	}
	for _, folder := range in.Folders {
		in.Files = append(in.Files, sourcesIn(folder)...)
	}
	for _, path := range lines {
		if filepath.IsAbs(path) && !slices.Contains(in.Files, path) {
			t.Errorf("%s is not an input", path)
		}
	}
	if len(lines) < 500 {
		t.Errorf("go list names only %d files", len(lines))
	}
}

// The layers of an image keep neither inodes nor change times.
func TestCopiedSourcesAreUnchanged(t *testing.T) {
	w := newWorkspace(t)
	s, err := NoteSources([]string{"lib", "other"}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	os.Remove("../other/other.go")
	w.write("../other/other.go", loopPackage)
	time.Sleep(2 * timeStep)
	if !s.AreUnchanged() || !s.Restamp() || s.Restamp() {
		t.Error("a copy must count as unchanged, and get one new stamp")
	}
	w.write("../lib/texts/1.txt", "1")
	time.Sleep(2 * timeStep)
	if s.AreUnchanged() || s.Restamp() {
		t.Error("a new embedded file does not count as a change")
	}
}
