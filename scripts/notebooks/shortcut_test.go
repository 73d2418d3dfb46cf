//go:build notebook

package notebooks

import (
	"cmp"
	"encoding/json"
	"fmt"
	"go/version"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

// kernelFolder returns the private folder of the session's kernel.
func (s *session) kernelFolder() string {
	return s.ask(false, "execute_request", map[string]any{"code": "!printf %s ${FENCE_KERNEL%/*}"}).Text
}

// wayOf returns how the kernel with a folder has built its last cell.
func wayOf(folder string) string {
	way, _ := os.ReadFile(filepath.Join(folder, "way"))
	return string(way)
}

func TestEditedCellsTakeTheShortcut(t *testing.T) {
	t.Parallel()
	startSession(t).takesTheShortcut()
}

func (s *session) takesTheShortcut() {
	t, folder := s.t, s.kernelFolder()
	s.run(cellCase{code: "t := study.Sweep(`margin=0s,1s`, `trials=10`)"})
	if way := wayOf(folder); way != byRunner {
		t.Errorf("a chain of calls is built by %q, because %s", way, whyOf(folder))
	}
	s.run(cellCase{code: runnerOff}, cellCase{code: "t := study.Sweep(`margin=0s,1s`, `trials=10`)"},
		cellCase{code: "t"})
	for _, c := range []struct{ code, shows, way string }{
		{"t.Plot(`margin`, `abort_pct`).Title(`One`)", "One", "replayed"},
		{"t.Plot(`margin`, `abort_pct`).Title(`One`)", "One", "reused"},
		{"t.Plot(`margin`, `aborted`).Title(\"\\\"Zwölf\\\"\")", `"Zwölf"`, "reused"},
		{"t.Where(`margin`, 0*time.Second).Frame().Head(1).Rows() + 40", "41", "replayed"},
		{"t.Where(`margin`, 1000*time.Millisecond).Frame().Head(2).Rows() + 40", "42", "reused"},
		{"u := study.Sweep(`trials=11`)\nu", "11 trials", "replayed"},
		{"u := study.Sweep(`trials=123`)\nu", "123 trials", "reused"},
		{"fig := t.Plot(`margin`, `abort_pct`).Title(`Old`)", "", "replayed"},
		{"fig := t.Plot(`margin`, `abort_pct`).Title(`New`)", "", "reused"},
		{"fig := t.Plot(`margin`, `abort_pct`).Title(`Shown`)\nfig", "Shown", "replayed"},
		{"fig := t.Plot(`margin`, `abort_pct`).Title(`Latest`)\nfig", "Latest", "reused"},
		{"fig", "Latest", "replayed"}, // it is rebuilt from the latest statement
		{"%env FENCE_TEST 1\nu", "123 trials", "go build"},
	} {
		s.run(cellCase{code: c.code, shows: c.shows})
		if way := wayOf(folder); way != c.way {
			t.Errorf("%s\nis built by %q, want %q", c.code, way, c.way)
		}
	}
	if saved, _ := os.ReadDir(filepath.Join(folder, "shortcut", "programs")); len(saved) == 0 {
		t.Errorf("the programs are not in %s, which is private and ends with the kernel", folder)
	}
}

// The expression of a cell has constants in a call of Fence, a constant elsewhere, and the names of a local package.
func TestRandomEditsEqualAPlainBuild(t *testing.T) {
	t.Parallel()
	root, module := moduleOf(checkout)
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("go.mod", "module lib\ngo 1.26\n")
	write("go.work", fmt.Sprintf("go 1.26.0\nuse .\nuse %q\n", root))
	s := startSession(t)
	folder := s.kernelFolder()
	s.run(cellCase{code: "!*go work use " + dir})
	r := rand.New(rand.NewPCG(1, 0))
	millis, other, ways := 0, 0, map[string]int{}
	for round := range 24 {
		switch edit := r.IntN(6); {
		case round == 0 || edit == 0:
			value := []string{"1", "2.5", "`text`", "'r'"}[r.IntN(4)]
			write("lib.go", fmt.Sprintf("package lib; var Value = %s; const N = %d", value, round))
			time.Sleep(time.Duration(r.IntN(2)) * 2100 * time.Millisecond) // a younger file is never trusted
		case edit == 1:
			other = r.IntN(3)
		default:
			millis = r.IntN(100)
		}
		code := fmt.Sprintf("v := lib.Value\n"+
			"fmt.Println(v, lib.N, %d, nb.Must(dist.Uniform(%d*time.Millisecond, 1e9)))",
			other, millis)
		main := filepath.Join(t.TempDir(), "main.go")
		source := fmt.Sprintf(`package main; import ("fmt"; "lib"; "time"; "%s/fencekit/dist"; "%[1]s/fencekit/nb")
			func main() { %s }`, module, code)
		if err := os.WriteFile(main, []byte(source), 0o600); err != nil {
			t.Fatal(err)
		}
		got := s.ask(false, "execute_request", map[string]any{"code": "import \"lib\"\n" + code}).Text
		ways[wayOf(folder)]++
		plain := exec.Command("go", "run", main)
		plain.Dir = dir
		if want, err := plain.CombinedOutput(); err != nil || got != string(want) {
			t.Fatalf("round %d: %s\nshows %q, want %q; %v", round, code, got, want, err)
		}
	}
	if ways["go build"] == 0 || ways["reused"] == 0 {
		t.Errorf("the cells were built by %v", ways)
	}
}

// startWithToolchain starts a kernel that has been built with a release of Go, which the go command downloads. That
// release is the toolchain for the rest of the test.
func startWithToolchain(t *testing.T, toolchain string) *session {
	dir := t.TempDir()
	fence := filepath.Join(dir, "fence")
	if said, err := exec.Command("go", "build", "-o", fence, checkout+"/cmd/fence").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	goCache, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOTOOLCHAIN", toolchain)
	t.Setenv("GOCACHE", strings.TrimSpace(string(goCache)))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	setup := exec.Command(fence, "lab", "--setup-only")
	setup.Dir = dir
	said, err := setup.CombinedOutput()
	_, home, found := strings.Cut(strings.TrimSpace(string(said)), "JUPYTER_PATH=")
	if err != nil || !found {
		t.Fatalf("%v\n%s", err, said)
	}
	return startKernel(t, home, "fence")
}

// newerGo returns the release of Go that is tested beside the one in go.mod.
func newerGo(t *testing.T) string {
	name, err := os.ReadFile(checkout + "/scripts/newer-go.txt")
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(name))
}

func TestLongTheShortcutWorksWithTheNewerGo(t *testing.T) {
	newer := newerGo(t)
	s := startWithToolchain(t, newer)
	s.run(cellCase{code: "runtime.Version()", shows: newer})
	s.takesTheShortcut()
	unit := exec.Command("go", "test", "-vet=off", "-count=1", checkout+"/cmd/fence-kernel/internal/shortcut")
	unit.Env = append(os.Environ(), "FENCE_SLOW=1")
	if said, err := unit.CombinedOutput(); err != nil {
		t.Errorf("with %s: %v\n%s", newer, err, said)
	}
}

// The checkout's kernel is given the newer Go, which matters unless it is only a minor revision.
func TestLongAnUpgradeOfGoIsExplained(t *testing.T) {
	var spec map[string]any
	text, err := os.ReadFile(checkoutKernel + "/kernels/fence/kernel.json")
	if err := cmp.Or(err, json.Unmarshal(text, &spec)); err != nil {
		t.Fatal(err)
	}
	newer := newerGo(t)
	env := exec.Command("go", "env", "GOROOT")
	env.Env = append(os.Environ(), "GOTOOLCHAIN="+newer)
	root, err := env.Output()
	argv := spec["argv"].([]any)
	argv[slices.Index(argv, "-go")+1] = filepath.Join(strings.TrimSpace(string(root)), "bin")
	text, _ = json.Marshal(spec) // it has been decoded from JSON
	home := t.TempDir()
	if err := cmp.Or(err, os.CopyFS(home, fstest.MapFS{"kernels/fence/kernel.json": {Data: text}})); err != nil {
		t.Fatal(err)
	}
	want := cellCase{code: "1 + 1", fails: true, shows: "Go is now " + newer + "; run fence lab again"}
	if version.Lang(newer) == version.Lang(runtime.Version()) {
		want = cellCase{code: "1 + 1", shows: "2"}
	}
	startKernel(t, home, "fence").run(want)
}

// Go 1.27 has generic methods.
func TestLongAGenericMethodBesideAStatement(t *testing.T) {
	s := startWithToolchain(t, newerGo(t))
	folder := s.kernelFolder()
	s.run([]cellCase{
		{code: "type box struct{ n int }\nfunc (b box) Map[T any](f func(int) T) T { return f(b.n) }\n" +
			"box{7}.Map(strconv.Itoa) + runtime.Version()", shows: "7" + newerGo(t)},
		{code: "b := box{8}"},
		{code: "b.Map(func(n int) float64 { return float64(n) / 16 })", shows: "0.5"},
	}...)
	if way := wayOf(folder); way != "replayed" {
		t.Errorf("with Go 1.27, a cell is built by %q", way)
	}
}
