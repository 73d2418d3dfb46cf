//go:build qemu

package arm

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

const fenceDir = "../../cmd/fence"

var (
	pictures   = []string{"png", "svg", "pdf", "eps"}
	allFormats = append([]string{"csv", "tex"}, pictures...)
)

// A command is a run of fence that writes one file in each format.
type command struct {
	name    string
	formats []string
	args    string
}

// If a file differs, fix the arithmetic. Never change a command or its seed to make it pass.
var commands = []command{
	{"bars", allFormats, "compare"},
	{"curves", allFormats, "margin --trials 40 --chosen 1s"},
	{"heatmap", allFormats, "grid --vary lease=3s..5s/500ms --vary margin=0s..2s/250ms --trials 40 --postures check"},
	{"histogram", allFormats, "trials --theme dark"},
	{"cdf", allFormats, "trials --counter both_held_ms --ecdf --width double"},
	{"rare", allFormats, "grid --sampling rare --vary lease=3s,5s,10s --work 1s --pause exp(500ms) " +
		"--pause-p 0.29 --think uniform(250ms,17.5s) --trials 2048"},
	{"locks", allFormats, "costs locks --algorithms etcd --set lease=15s --set lease=60s --set crash-every=exp(1m) " +
		"--set lead=10m"},
	{"mutex", allFormats, "costs mutex -n 2,4,8,16 --runs 5"},
	{"clocksync", allFormats, "costs clocksync -n 2,4 --runs 5"},
	{"termination", allFormats, "costs termination -n 3,5,7 --runs 5 --theme screen"},
	{"lanes", pictures, "lanes --story"},
	{"messages", pictures, "run mutex/ricart-agrawala"},
}

func TestSameBytes(t *testing.T) {
	native, emulated := build(t, "amd64", fenceDir, "build"), build(t, "arm64", fenceDir, "build")
	for _, c := range commands {
		t.Run(c.name, func(t *testing.T) {
			if formats := c.differences(t, native, emulated); len(formats) > 0 {
				t.Errorf("fence %s: %v differ on arm64; go test -artifacts keeps the files", c.args, formats)
			}
		})
	}
}

// The mutant rounds the points of paths to float32, which moves them by less than 0.0001 pt.
func TestAChangedRoundingIsCaught(t *testing.T) {
	overlay := mutate(t, "../../plots/internal/canvas/stable.go", "c.point(step.Pos)",
		"vg.Point{X: vg.Length(float32(step.Pos.X)), Y: vg.Length(float32(step.Pos.Y))}")
	native, mutant := build(t, "amd64", fenceDir, "build"), build(t, "arm64", fenceDir, "build", "-overlay", overlay)
	missed := slices.Clone(pictures)
	for _, c := range commands {
		caught := c.differences(t, native, mutant)
		missed = slices.DeleteFunc(missed, func(format string) bool { return slices.Contains(caught, format) })
		if len(missed) == 0 {
			return
		}
	}
	t.Errorf("the mutant changes no file in %v, want a difference in every picture format", missed)
}

// build runs go build or go test -c in a folder, and returns the command line that starts the program.
func build(t *testing.T, arch, dir string, args ...string) []string {
	t.Helper()
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" {
		t.Fatalf("the test runs on %s/%s, want linux/amd64", runtime.GOOS, runtime.GOARCH)
	}
	program := filepath.Join(t.TempDir(), "fence")
	// Files record the version, so a commit between two builds must not change it.
	cmd := exec.Command("go", append(args, "-tags=qemu", "-buildvcs=false", "-o", program)...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "GOARCH="+arch, "CGO_ENABLED=0")
	run(t, cmd)
	if arch == "arm64" {
		return []string{"qemu-aarch64", program}
	}
	return []string{program}
}

// mutate returns a file for go build -overlay that replaces a text in a source file.
func mutate(t *testing.T, path, old, replacement string) string {
	t.Helper()
	path, err := filepath.Abs(path)
	check(t, err)
	source, err := os.ReadFile(path)
	check(t, err)
	if n := bytes.Count(source, []byte(old)); n != 1 {
		t.Fatalf("%s has %q %d times, want once", path, old, n)
	}
	mutant := filepath.Join(t.TempDir(), "mutant.go")
	check(t, os.WriteFile(mutant, bytes.ReplaceAll(source, []byte(old), []byte(replacement)), 0o666))
	overlay, err := json.Marshal(map[string]any{"Replace": map[string]string{path: mutant}})
	check(t, err)
	check(t, os.WriteFile(mutant+".json", overlay, 0o666))
	return mutant + ".json"
}

// differences runs the command with both programs, and returns the formats in which their files differ.
func (c command) differences(t *testing.T, native, emulated []string) []string {
	t.Helper()
	want := c.outputs(t, native, "amd64")
	got := c.outputs(t, emulated, "arm64")
	same := func(format string) bool { return bytes.Equal(got[format], want[format]) }
	return slices.DeleteFunc(slices.Clone(c.formats), same)
}

// outputs runs the command in a folder, and returns its files by format. Their names are relative, because each file
// records the command line.
func (c command) outputs(t *testing.T, program []string, folder string) map[string][]byte {
	t.Helper()
	args := slices.Concat(program[1:], strings.Fields(c.args))
	for _, format := range c.formats {
		args = append(args, "-o", c.name+"."+format)
	}
	cmd := exec.Command(program[0], args...)
	cmd.Dir = filepath.Join(t.ArtifactDir(), folder)
	check(t, os.MkdirAll(cmd.Dir, 0o777))
	run(t, cmd)
	files := map[string][]byte{}
	for _, format := range c.formats {
		data, err := os.ReadFile(filepath.Join(cmd.Dir, c.name+"."+format))
		check(t, err)
		if len(data) == 0 {
			t.Fatalf("%s: the %s file is empty", cmd, format)
		}
		files[format] = data
	}
	return files
}

func run(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, output)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
