package cells

import (
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence-kernel/internal/codec"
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
		"var n int; func Set(k int) { n = k }; func Get() int { return n }":                                  "Get Set",
		"var n int; func A() { b() }; func b() { n++ }":                                                      "A",
		"var n int; type T int; func (T) M() { n++ }; func New() any { return T(0) }":                        "New T",
		"var seen = map[int]int{}; func F(k int) { seen[k]++ }":                                              "F",
		"var c struct{ on bool }; func F() { func() { c.on = true }() }":                                     "F",
		"var d time.Duration; func F() { fmt.Sscan(`1`, &d) }":                                               "F",
		"var Text = new(bytes.Buffer)":                                                                       "Text",
		"var s struct{ r io.Reader }; func F() { s.r.Read(nil) }":                                            "F",
		"var Next = func(n int) func() { return func() { n++ } }(0)":                                         "Next",
		"var (n int; P = study.Posture(`p`, func(study.Client) bool { n++; return true }))":                  "P",
		"import `" + module + "/fencekit/dist`; var r = dist.NewStream(1, `x`); func F() { r.Float64() }":    "F",
		"type C struct{ n int }; var c = &C{}; func F() *C { return c }":                                     "F",
		"var c = &struct{ n int }{}; func F() { d := c; d.n = 1 }":                                           "F",
		"var m map[int]int; func F() { delete(m, 1) }":                                                       "F",
		"var xs []int; var a [2]int; func F() { sort.Ints(xs) }; func G() { clear(a[:]) }":                   "F G",
		"var ps []*int; func F() { for _, p := range ps { *p = 1 } }":                                        "F",
		"var i int; var c chan int; func F() { for i = range 3 {} }; func G() { for range c {} }":            "F G",
		"var n = 1; func Get() int { k := n; k++; return k }":                                                "",
		"var m map[int]int; func F() bool { _, ok := m[len(m)]; return ok && m != nil }":                     "",
		"var Rows []struct{ s string }; func F() { for _, r := range Rows { print(r.s) } }":                  "F Rows",
		"var mu sync.Mutex; var Err = errors.New(``); func F() error { mu.Lock(); Err.Error(); return Err }": "",
		"import `regexp`; var word = regexp.MustCompile(``); func F() { word.Match(nil) }":                   "",
		"var Own = election.Family; func F() any { return &Own }":                                            "",
		"var P = study.Posture(`p`, nil); func F() any { fmt.Fprintln(os.Stdout); return P }":                "",
	} {
		p := analyse(t, code)
		var watching []string
		for _, name := range slices.Sorted(maps.Keys(p.Mentions)) {
			state := State{Packages: map[string]Package{"lib": p}}.clone()
			n := newNeeds(state, nil, nil)
			n.run(codec.Alias("lib") + "." + name)
			if token.IsExported(name) && n.watch() != nil {
				watching = append(watching, name)
			}
		}
		if got := strings.Join(watching, " "); got != want {
			t.Errorf("%s\nwatches variables for %q, want %q", code, got, want)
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

func TestAControlNoticesAnEditDuringItsCell(t *testing.T) {
	p := analyse(t, "const N = 1")
	h := History{state: State{Packages: map[string]Package{"lib": p}, Used: []string{codec.Alias("lib")}}}
	if controls, _ := h.Controls(1); h.Outdated(controls) != "" {
		t.Error("the controls stop without an edit")
	}
	if err := os.WriteFile(filepath.Join(p.Dir, "lib.go"), []byte("package lib; const N = 2"), 0o600); err != nil {
		t.Fatal(err)
	}
	if controls, _ := h.Controls(1); h.Outdated(controls) == "" {
		t.Error("the controls draw with the code from before the edit")
	}
}
