//go:build notebook

package notebooks

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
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
	write("go.mod", "module lib\ngo 1.27\n")
	write("go.work", fmt.Sprintf("go 1.27.0\nuse .\nuse %q\n", root))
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

// startOutsideCheckout starts the kernel that an installed Fence builds outside the checkout.
func startOutsideCheckout(t *testing.T) *session {
	dir := t.TempDir()
	fence := filepath.Join(dir, "fence")
	if said, err := exec.Command("go", "build", "-o", fence, checkout+"/cmd/fence").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	goCache, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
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

func TestAGenericMethodBesideAStatement(t *testing.T) {
	s := startSession(t)
	folder := s.kernelFolder()
	s.run([]cellCase{
		{code: "type box struct{ n int }\nfunc (b box) Map[T any](f func(int) T) T { return f(b.n) }\n" +
			"box{7}.Map(strconv.Itoa)", shows: "7"},
		{code: "b := box{8}"},
		{code: "b.Map(func(n int) float64 { return float64(n) / 16 })", shows: "0.5"},
	}...)
	if way := wayOf(folder); way != "replayed" {
		t.Errorf("the cell is built by %q", way)
	}
}
