//go:build notebook

package notebooks

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The tests in this file take minutes, so only make long runs them.

// habits are what users of IPython type, one habit at a time. The tests in cells_test.go combine them into few cells.
var habits = []cellCase{
	{code: `t := study.Sweep("margin=0s..2s/250ms")`},
	{code: `t.Plot("margin","abort_pct")`, shows: "[png]"},
	{code: "t", shows: "aborted"},
	{code: "1+1", shows: "2"},
	{code: `fmt.Println("hi")`, shows: "hi", not: "3"},
	{code: `t.Plot("margin","abort_pct");`, not: "png"},
	{code: "time.Sleep(time.Millisecond)"},
	{code: `t.Plot("margin","abort_pct").Save("f.png")`, shows: "[png]"},
	{code: `strconv.Atoi("12")`, shows: "12", not: "nil"},
	{code: `strconv.Atoi("x")`, fails: true, shows: "invalid syntax"},
	{code: "func sq(x int) int { return x*x }\nsq(3)"},
	{code: "sq(4)", shows: "16"},
	{code: "e := fencekit.New()\ne.Params.Margin = time.Second"},
	{code: "e.Params.Margin", shows: "1s"},
	{code: "n := 1"},
	{code: "n++"},
	{code: "n++"},
	{code: "n", shows: "3"},
	{code: "c := t"},
	{code: `c := c.Where("posture","check")`},
	{code: `c.Select("aborted")`, shows: "1,066"},
	{code: "a := 2"},
	{code: "b := a*10"},
	{code: `a := "x"`},
	{code: "fmt.Println(a, b)", shows: "x 20"},
	{code: `p, err := strconv.Atoi("1")`},
	{code: `q, err := strconv.Atoi("2")`},
	{code: "p+q", shows: "3"},
	{code: "sum := 0\nfor i := 0; i < 4; i++ {\n\tsum += i\n\tfmt.Println(\"step\")\n}"},
	{code: "sum", shows: "6", not: "step"},
	{code: "xs := []int{3,1,2}"},
	{code: "slices.Sort(xs)"},
	{code: "xs", shows: "[1, 2, 3]"},
	{code: "name := \"once.txt\"\nos.WriteFile(name, nil, 0o600)"},
	{code: "!rm once.txt"},
	{code: "_, gone := os.Stat(name)\ngone != nil", shows: "true"},
	{code: "now := time.Now()\ntime.Sleep(time.Second)"},
	{code: "time.Since(now) >= time.Second", shows: "true"},
	{code: "var sb strings.Builder\nsb.WriteString(\"a\");"},
	{code: `"<" + sb.String() + ">"`, shows: "<a>"},
	{code: "m := map[string]int{}\nm2 := m\nm2[\"a\"] = 1"},
	{code: "m", shows: `"a": 1`},
	{code: "%%\nfmt.Println(n)", shows: "3"},
	{code: "%%\nt.Plot(\"margin\",\"abort_pct\")", not: "png"},
	{code: "%%\nnow := 5\nfmt.Println(now)", shows: "5"},
	{code: "var n = 70"},
	{code: "n", shows: "70"},
	{code: "func getN() int { return n }"},
	{code: "n++"},
	{code: "getN()", shows: "71"},
	{code: "func f() int { return sum }\nf()", shows: "6"},
	{code: "z := 1\npanic(\"x\")", fails: true},
	{code: "z", shows: "1"},
	{code: "x := t\n\nfunc g() {}\ny := nope\nx.Plot(1, \"a\")",
		fails: true, shows: "line 4", not: "func main"},
	{code: "x := 1\ny := (2 +\n", fails: true, not: "expected declaration"},
	{code: "%rm sum"},
	{code: "sum", fails: true, shows: "undefined: sum"},
	{code: "study.Sweep?", shows: "func Sweep"},
	{code: "nb.Tweak(func(in nb.Values) []any {" +
		"return []any{t.Where(\"margin\", in.Duration(\"m\")).Select(\"aborted\")} },\n" +
		`	nb.DurationSlider("m", 0, time.Second, 250*time.Millisecond, 0))`},
	{code: `fig := t.Plot("margin","abort_pct")`},
	{code: `fig.Title("A")`, shows: "[png]"},
	{code: `fig := study.Sweep("margin=0s,1s","seed=99").Plot("margin","abort_pct")`},
	{code: `fig.Title("A")`, shows: "[png]"},
	{code: "pl := plot.New()\npl.Title.Text = \"x\"\npl"},
	{code: "pl", shows: "[png]"},
	{code: "// a comment\nk := 2 // two\nk*2 // four", shows: "4"},
	{code: "!echo shell\nk+1", shows: "3"},
	{code: "f, err := os.Create(\"notes.txt\")\nf.WriteString(\"hello\");"},
	{code: "f.Name()", fails: true, shows: "would repeat os.Create"},
	{code: "!cat notes.txt", shows: "hello"},
	{code: "func wipe(d string) int { os.RemoveAll(d); return 1 }"},
	{code: `count := wipe("scratch")`},
	{code: "count", shows: "1"},
	{code: "shown := 0\nfor i := range 2 { shown += i; nb.Show(i) }"},
	{code: "shown", shows: "1"},
	{code: "lease := 1"},
	{code: "lease.Check", fails: true, shows: "%rm lease"},
	{code: "%rm lease\nlease.Check.Name", shows: "check", not: "not found"},
	{code: "%ls", shows: "count"},
	{code: "f(1", fails: true, shows: "this ( is never closed"},
}

func TestLongHabits(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run(habits...)
	for cell, want := range map[string]string{
		"study.|": "study.Sweep", "study.Sw|": "study.Sweep", "t.|": "t.Plot", "t.Pl|": "t.Plot",
		"nb.Show(t.Wh|": "t.Where", "cou|": "count", `t.Plot("mar|")`: `"margin_ms`, `study.Sweep("mar|")`: `"margin=`,
		`t.Where("posture","check").Plot("margin", "abo|`: `"abort_pct`,
	} {
		s.completes(cell, want)
	}
	for _, cell := range []string{"study.Sweep(|)", "study.Sweep(|", "%%\nstudy.Sweep(\"margin=0s|\")",
		`study.Sw|eep("a")`} {
		s.explains(cell, "func study.Sweep(")
	}
	s.explains(`t.Plot("mar|gin", "x")`, "Plot(x string")
}

// TestLongClients runs jupyter console, papermill and the suite jupyter_kernel_test.
func TestLongClients(t *testing.T) {
	t.Parallel()
	root, err := filepath.Abs(checkout)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), filepath.Join(root, "out/_clients/bin/python"),
		filepath.Join(root, "scripts/notebooks/testdata/clients.py"), "-v")
	cmd.Dir = t.TempDir()
	cmd.Env = append(os.Environ(), "JUPYTER_PATH="+filepath.Join(root, ".jupyter"), "JUPYTER_CONFIG_DIR="+t.TempDir(),
		"JUPYTER_DATA_DIR="+t.TempDir(), "FENCE_CACHE="+t.TempDir(), "TMPDIR="+shortTempDir(t),
		"PATH="+filepath.Dir(cmd.Path)+":"+os.Getenv("PATH"), "CONSOLE_COMMAND="+manualCommand(t, "jupyter console"),
		"SOCKETS_CELL="+socketsCell)
	output, err := cmd.CombinedOutput()
	t.Logf("%s", output)
	if err != nil {
		t.Error(err)
	}
}

// socketsCell counts the sockets in the folders that mktemp -d has made.
const socketsCell = `!echo $(find "$TMPDIR"/tmp.* -type s | wc -l) sockets`

// shortTempDir is like t.TempDir, but leaves room for the name of a socket.
func shortTempDir(t *testing.T) string {
	dir, err := os.MkdirTemp("", "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// manualCommand returns the line of the manual that starts with some words.
func manualCommand(t *testing.T, start string) string {
	text, err := os.ReadFile(checkout + "/docs/reference/notebooks.md")
	command := regexp.MustCompile(`(?m)^` + start + ` .*`).Find(text)
	if command == nil {
		t.Fatalf("the manual has no command %s; %v", start, err)
	}
	return string(command)
}

func TestTheManualsNbconvertUsesPrivateSockets(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	home, err := filepath.Abs(checkoutKernel)
	n := &Notebook{Format: 4, Minor: 5, Cells: []Cell{{Type: "code", ID: "a", Source: socketsCell}}}
	n.Normalise()
	if err := cmp.Or(err, os.Mkdir(dir+"/sub", 0o777), n.Write(dir+"/sub/x.ipynb")); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "bash", "-c", manualCommand(t, "jupyter nbconvert"))
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "JUPYTER_PATH="+home, "TMPDIR="+shortTempDir(t))
	if said, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	n, err = Read(dir + "/sub/x.nbconvert.ipynb")
	if err != nil || !strings.Contains(transcript(n.Cells[0]), "5 sockets") {
		t.Errorf("got %+v; error: %v", n, err)
	}
}
