package cells

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// analyse returns the analysis of a package with one file.
func analyse(t *testing.T, code string) Package {
	t.Helper()
	p := Package{ImportPath: "lib", Name: "lib", Dir: t.TempDir(), GoFiles: []string{"lib.go"}}
	source, _ := fixImports("package lib\n" + code)
	if err := os.WriteFile(filepath.Join(p.Dir, "lib.go"), []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	env := newNotebook(t).environment()
	env.Packages = map[string]Package{"lib": p}
	state := State{}.clone()
	state.notePackages(env)
	if state.Packages["lib"].Impure == nil {
		t.Fatalf("%s\nhas an error", code)
	}
	return state.Packages["lib"]
}

func TestTheStateOfAPackage(t *testing.T) {
	for code, want := range map[string]string{
		"var n int; func Set(k int) { n = k }":                                  "n",
		"var seen = map[int]int{}; func Note(k int) { seen[k]++ }":              "seen",
		"var c struct{ on bool }; func On() { func() { c.on = true }() }":       "c",
		"var n int; func Scan() { fmt.Sscan(`1`, &n) }":                         "n",
		"var Text = new(bytes.Buffer)":                                          "Text",
		"var s struct{ r io.Reader }; func Read() { s.r.Read(nil) }":            "s",
		"var Next = func(n int) func() { return func() { n++ } }(0)":            "Next",
		"var n = 1; func Get() int { k := n; k++; return k }":                   "",
		"var table = map[int]int{}; func init() { table[1] = 2 }":               "",
		"var mu sync.Mutex; var Err = errors.New(``); func F() { mu.Lock() }":   "",
		"var Own = election.Family; func F() any { return &Own }":               "",
		"var P = study.Posture(`p`, nil); func F() { fmt.Fprintln(os.Stdout) }": "",
	} {
		if got := strings.Join(analyse(t, code).Mutable, " "); got != want {
			t.Errorf("%s\nmay change %q, want %q", code, got, want)
		}
	}
}

func TestTheSideEffectsOfAPackage(t *testing.T) {
	for code, want := range map[string]string{
		"func A() { b() }; func b() { A(); os.Remove(``) }; func C() { fmt.Println() }": "A b",
		"type T int; func (T) M() { os.Remove(``) }; func New() any { return T(0) }":    "New T",
		"var f, _ = os.Create(``); func Log() { fmt.Fprintln(f) }; func Other() {}":     "Log init",
		"type S interface{ Save() }; func Store(s S) { s.Save() }":                      "Store",
		"func Now() func() bool { t := time.Now(); return t.IsZero }":                   "Now",
	} {
		if got := strings.Join(slices.Sorted(maps.Keys(analyse(t, code).Impure)), " "); got != want {
			t.Errorf("%s\nhas side effects in %q, want %q", code, got, want)
		}
	}
}
