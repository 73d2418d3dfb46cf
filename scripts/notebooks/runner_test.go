//go:build notebook

package notebooks

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// The runner gives a subset of Go a second meaning. These tests hold it to the compiler's.

const (
	byRunner  = "runner" // see wayOf
	runnerOff = "%env FENCE_RUNNER off"
)

// whyOf returns why the kernel with a folder has not given its last cell to the runner.
func whyOf(folder string) string {
	why, _ := os.ReadFile(filepath.Join(folder, "why"))
	return string(why)
}

// observedKernel is a kernel whose cells run in a folder from which ../data leads to the checkout's data.
type observedKernel struct {
	*session
	private       string // the kernel's folder
	notebooks     string // the folder in which its cells run
	lister        string // a program that prints the stored values
	chains, built int    // the numbers of cells that the runner and the compiler have taken
}

// startObserved starts a kernel in the subfolder notebooks of root, which it empties first.
func startObserved(t *testing.T, root, lister, setting string) *observedKernel {
	k := &observedKernel{session: startSession(t), notebooks: filepath.Join(root, "notebooks"), lister: lister}
	k.private = k.kernelFolder()
	data, err := filepath.Abs(checkout + "/data")
	if err == nil {
		err = cmp.Or(os.RemoveAll(root), os.MkdirAll(k.notebooks, 0o777), os.Symlink(data, filepath.Join(root, "data")))
	}
	if err != nil {
		t.Fatal(err)
	}
	k.run(cellCase{code: fmt.Sprintf("%%cd %q\n%s", k.notebooks, setting)})
	return k
}

// unrepeatable matches what differs between any two runs: the names of programs, kernels and outputs, and addresses.
var unrepeatable = regexp.MustCompile(`fence-\w+-\d+|\\"(program|kernel)\\":\\"[^"]*"|0x[0-9a-f]+|"display_id":"[^"]*"`)

// observe runs a cell, and returns its status, how it was built, its outputs, the stored values and the files of the
// notebook's folder.
func (k *observedKernel) observe(code string) map[string]string {
	a := k.ask(false, "execute_request", map[string]any{"code": code})
	switch wayOf(k.private) {
	case byRunner:
		k.chains++
	case "":
	default:
		k.built++
	}
	// The order of different streams is not defined, and neither is where a stream is cut into messages.
	seen := map[string]string{"status": fmt.Sprint(a.Content["status"]), "way": wayOf(k.private)}
	for _, m := range a.Published {
		content, _ := json.Marshal(m.Content) // it has been decoded from JSON
		switch {
		case m.Kind == "stream":
			seen[fmt.Sprint(m.Content["name"])] += fmt.Sprint(m.Content["text"])
		case m.Kind == "status", m.Kind == "update_display_data", strings.Contains(string(content), "progress value"):
		default:
			seen["outputs"] += m.Kind + " " + string(content) + "\n"
		}
	}
	for key, text := range seen {
		seen[key] = unrepeatable.ReplaceAllString(text, "")
	}
	stored, err := exec.Command(k.lister, filepath.Join(k.private, "result")).Output()
	if err != nil {
		k.t.Fatal(err)
	}
	seen["stored values"], seen["files"] = string(stored), digestsIn(k.notebooks)
	return seen
}

// digestsIn lists the files below a folder with their digests.
func digestsIn(folder string) (list string) {
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, _ fs.DirEntry, _ error) error {
		if content, err := os.ReadFile(filepath.Join(folder, name)); err == nil { // it is no folder
			list += fmt.Sprintf("%s %x\n", name, sha256.Sum256(content))
		}
		return nil
	})
	return list
}

// runBothWays runs cells with and without the runner, and returns how many of them the runner has taken.
func runBothWays(t *testing.T, cells []string) (chains int) {
	lister := filepath.Join(t.TempDir(), "stored")
	build := exec.Command("go", "build", "-o", lister, checkout+"/cmd/fence-kernel/testdata/stored")
	if said, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	// A table stores the absolute path of its file, so the kernels use the same folder, one after the other.
	root := filepath.Join(t.TempDir(), "work")
	fast := startObserved(t, root, lister, "")
	var observed []map[string]string
	for _, code := range cells {
		observed = append(observed, fast.observe(code))
	}
	compiled := startObserved(t, root, lister, runnerOff)
	for i, code := range cells {
		got, want := observed[i], compiled.observe(code)
		for _, key := range []string{"status", "stdout", "stderr", "outputs", "stored values", "files"} {
			if a, b := got[key], want[key]; a != b {
				at := 0
				for at < min(len(a), len(b)) && a[at] == b[at] {
					at++
				}
				at = max(0, at-100)
				t.Fatalf("%s\ndiffers in its %s. By %s:\n%.600s\nCompiled:\n%.600s", code, key, got["way"],
					a[at:], b[at:])
			}
		}
	}
	if compiled.chains > 0 {
		t.Errorf("%s has not turned the runner off", runnerOff)
	}
	t.Logf("%d cells by the runner, and %d built", fast.chains, fast.built)
	return fast.chains
}

func notebookRunsBothWays(t *testing.T, name string) (chains int) {
	n, err := Read(pathOf(name))
	if err != nil {
		t.Fatal(err)
	}
	return runBothWays(t, codeCells(n))
}

func TestANotebookRunsBothWays(t *testing.T) {
	t.Parallel()
	if chains := notebookRunsBothWays(t, "03-margin"); chains < 5 {
		t.Errorf("the runner has taken only %d cells", chains)
	}
}

func TestLongAllNotebooksRunBothWays(t *testing.T) {
	for _, name := range essays {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			notebookRunsBothWays(t, name)
		})
	}
}

// chainSetup defines the variables of chainStatements.
const chainSetup = `t := study.Sweep("margin=0s,1s", "postures=check", "trials=5").Select("abort_pct")
f, e, n, x, d, s := t.Frame(), fencekit.New(), 1, 0.5, time.Second, "margin"
xs, m, p := []string{"margin", "abort_pct"}, map[string]any{"a": 1}, &e.Params
a, err, q := any(nil), error(nil), (*lease.Params)(nil)
fig := t.Plot("margin", "abort_pct")`

// chainStatements are in the runner's subset. # is a digit from 0 to 2.
var chainStatements = []string{
	"n = #", "n, x = t.Len(), #.25", "x = 0.1#", "x = 1e308", "d = # * time.Millisecond", "s = xs[#]", "s = xs[n]",
	"xs = t.Columns()", "xs = nil", "xs = []string{s, s, `posture`}", "xs[#] = `posture`", "s, xs = xs[0], []string{s}",
	"t = t.Sort(s)", "t := t.Head(2)", "t = t.Select(xs...)", "f = t.Frame()", "fig = fig.Title(s).XLabel(`é`)",
	"f, err = f.Select(s)", "f = nb.Must(f.Select(xs...))", "f = nb.Must(t.Frame().Sort(frame.Key{Name: `margin_ms`}))",
	"e.Trials = #", "e.Params.Lease = d", "p.Margin = d", "p = &e.Params", "q = p", "q = nil", "*p = lease.Default()",
	"p.Clients = n", "e.Postures = []lease.Posture{lease.Check, #}", "m = map[string]any{s: n, `b`: nil, `c`: xs}",
	// Conversions, and values in interfaces.
	"a = #", "a = 'x'", "a = 2.0", "a = float32(0.1)", "a = uint8(25#)", "a = uint64(1<<63 + #)", "a = d",
	"a = int64(d)",
	"a = time.Duration(int64(#))", "a = q", "a = err", "a = nil", "a = []any{a, s}", "a = `\\xff\"`", "a = [] byte{#}",
	"err = fmt.Errorf(`%w: %v`, err, n)", "err = nil", "a = frame.Kind(#)", "a = -0.0", "a, n = n, #",
	// Errors and panics.
	"f.WriteFile(`out.xlsx`)", "f.WriteFile(`out#.csv`)", "_ = f.WriteFile(`out.xlsx`)", "f.Select(`nothing`)",
	"t.Save(`t#.md`)", "nb.Check(err)", "s = err.Error()", "n = q.Clients", "fmt.Println(*q)", "t.Where(`margin`, a)",
	"s = strings.Repeat(s, -#)", "fmt.Println(f.Columns()[#])",
	"fmt.Printf(`%T %[1]v|`, a)", "fmt.Println(strings.Split(s, `a`), strings.Join(xs, `,`))",
}

// chainEndings are last lines, which show their values.
var chainEndings = []string{"t", "f", "fig", "f.Column(s)", "f.WriteFile(`out.xlsx`);", "nb.Show(n, x, d)", "t.Len()",
	"fmt.Printf(`%v %v %v %q %#v %T %v %v %v`, n, x, d, s, xs, a, m, err, t.Len())",
	"nb.Show(e.Trials, p.Lease, p.Margin)"}

func randomChains(seed uint64, count int) []string {
	r := rand.New(rand.NewPCG(seed, 0))
	cells := []string{chainSetup}
	for range count {
		var lines []string
		for range 1 + r.IntN(5) {
			line := chainStatements[r.IntN(len(chainStatements))]
			lines = append(lines, strings.ReplaceAll(line, "#", strconv.Itoa(r.IntN(3))))
		}
		// Only a cell that uses Fence is given to the runner.
		lines = append(lines, "fmt.Print(t.Len())", chainEndings[r.IntN(len(chainEndings))])
		cells = append(cells, strings.Join(lines, "\n"))
	}
	return cells
}

func randomChainsRunBothWays(t *testing.T, seed uint64, count int) {
	t.Parallel()
	if chains := runBothWays(t, randomChains(seed, count)); chains < count*4/5 {
		t.Errorf("seed %d: the runner has taken only %d of %d cells", seed, chains, count)
	}
}

func TestRandomChainsRunBothWays(t *testing.T) { randomChainsRunBothWays(t, 0, 20) }

func TestLongRandomChainsRunBothWays(t *testing.T) {
	for seed := range uint64(10) {
		t.Run(fmt.Sprint(seed+1), func(t *testing.T) { randomChainsRunBothWays(t, seed+1, 30) })
	}
}

// The test edits a copy of the sources, which the kernel of an installed Fence has in its cache folder.
func TestLongTheRunnerFollowsAnEdit(t *testing.T) {
	const cell = "fmt.Print(trace.Program, lease.Default().Clients)"
	s := startOutsideCheckout(t)
	folder := s.kernelFolder()
	s.run(cellCase{code: cell, shows: "fence "})
	if way := wayOf(folder); way != byRunner {
		t.Fatalf("the first cell is built by %q, because %s", way, whyOf(folder))
	}
	source, _ := os.ReadFile(filepath.Join(folder, "source"))
	added := filepath.Join(string(source), "player", "added.go")
	if err := os.WriteFile(added, []byte("package player\nfunc Added() int { return 42 }\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s.run(cellCase{code: "fmt.Print(player.Added())", shows: "42"})
	if wayOf(folder) == byRunner {
		t.Error("the old runner has run a cell after an edit")
	}
	time.Sleep(2100 * time.Millisecond) // a younger file is never trusted
	restarted := startKernel(t, s.home, "fence")
	folder = restarted.kernelFolder()
	for try := 0; wayOf(folder) != byRunner; try++ { // the new kernel links the runner in the background
		if try == 100 {
			t.Fatalf("after a restart, cells are still built, because %s", whyOf(folder))
		}
		time.Sleep(500 * time.Millisecond)
		restarted.run(cellCase{code: "fmt.Print(player.Added())", shows: "42"})
	}
}
