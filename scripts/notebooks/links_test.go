//go:build notebook

package notebooks

import (
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// unresolvedExecutable imitates os.Executable on macOS, which returns the path by which the program was started.
const unresolvedExecutable = `package main
import ("os"; "os/exec")
var startedAs, startedErr = exec.LookPath(os.Args[0])
func unresolvedExecutable() (string, error) { return startedAs, startedErr }`

// buildLikeMacOS builds the kernel with unresolvedExecutable in place of os.Executable.
func buildLikeMacOS(t *testing.T, root, output string) {
	dir, pkg := t.TempDir(), filepath.Join(root, "cmd", "fence-kernel")
	replacements := map[string]string{}
	replace := func(path, text string) error {
		replacements[path] = filepath.Join(dir, filepath.Base(path))
		return os.WriteFile(replacements[path], []byte(text), 0o666)
	}
	paths, err := filepath.Glob(pkg + "/*_unix.go")
	for _, path := range paths {
		text, readErr := os.ReadFile(path)
		changed := strings.ReplaceAll(string(text), "os.Executable", "unresolvedExecutable")
		err = cmp.Or(err, readErr, replace(path, changed))
	}
	err = cmp.Or(err, replace(pkg+"/unresolved.go", unresolvedExecutable))
	overlay, _ := json.Marshal(map[string]any{"Replace": replacements}) // texts cannot fail
	if err := cmp.Or(err, os.WriteFile(dir+"/overlay", overlay, 0o666)); err != nil {
		t.Fatal(err)
	}
	build := exec.Command("go", "build", "-overlay", dir+"/overlay", "-o", output, pkg)
	if said, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
}

// On macOS, the kernel's own path is an unresolved link, and the temporary folder lies behind a link.
func TestCellsRunBehindLinks(t *testing.T) {
	t.Parallel()
	root, err1 := filepath.Abs(checkout)
	home, err2 := os.MkdirTemp("/tmp", "fence") // the kernel avoids a folder whose name is as long as t.TempDir's
	t.Cleanup(func() { os.RemoveAll(home) })
	text, err3 := os.ReadFile(checkoutKernel + "/kernels/fence/kernel.json")
	var spec map[string]any
	if err := cmp.Or(err1, err2, err3, json.Unmarshal(text, &spec)); err != nil {
		t.Fatal(err)
	}
	buildLikeMacOS(t, root, home+"/bin/fence-kernel")
	spec["argv"].([]any)[0] = home + "/start"
	spec["env"] = map[string]string{"TMPDIR": home + "/var/"}
	text, err := json.Marshal(spec)
	err = cmp.Or(err, os.MkdirAll(home+"/kernels/fence", 0o777), os.MkdirAll(home+"/private/var", 0o777),
		os.WriteFile(home+"/kernels/fence/kernel.json", text, 0o666), os.Symlink("private/var", home+"/var"))
	for _, name := range []string{"/start", "/bin/goimports", "/bin/gopls"} {
		err = cmp.Or(err, os.Symlink(home+"/bin/fence-kernel", home+name))
	}
	for _, name := range []string{"/bin/gonb", "/tools", "/packages", "/cell"} {
		err = cmp.Or(err, os.Symlink(root+"/.jupyter"+name, home+name))
	}
	if err != nil {
		t.Fatal(err)
	}
	s := startKernel(t, home, "fence")
	s.run([]cellCase{
		{code: "x := 1 + 1\nos.Getenv(`FENCE_KERNEL`)", shows: home + "/var/"},
		{code: "[]int{1}[x]", fails: true, shows: "line 1: []int{1}[x]"},
		{code: "!mkdir lib && cd lib && go mod init lib && echo 'package lib; const N = 40' >n.go\n!*go work use ./lib"},
		{code: "!*echo 'package main; func other() int { return x }' >other.go"},
		{code: "import \"lib\"\nlib.N + other()", shows: "42"},
	}...)
	s.completes("lib.|", "lib.N")
}
