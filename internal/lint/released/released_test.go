package released

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

// failures keeps what a test would have failed with.
type failures struct {
	testing.TB
	said string
}

func (f *failures) Errorf(format string, args ...any) { f.said += fmt.Sprintf(format, args...) }

func TestAListOnlyGrowsAndOnlyOnRequest(t *testing.T) {
	file := filepath.Join(t.TempDir(), "list")
	if err := os.WriteFile(file, []byte("a\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	for i, step := range []struct {
		now    string
		update bool
		want   string
	}{
		{"a", false, ""},
		{"a b", false, "not listed:\nb"},
		{"a b", true, ""},
		{"b", true, "gone or changed:\na"},
		{"a b", false, ""},
	} {
		f := &failures{TB: t}
		Check(f, file, strings.Fields(step.now), step.update)
		if step.want == "" && f.said != "" || !strings.Contains(f.said, step.want) {
			t.Errorf("step %d: got %q, want %q", i, f.said, step.want)
		}
	}
}

func TestOnlyListedNamesAndWholePackagesAreGuarded(t *testing.T) {
	file := filepath.Join(t.TempDir(), "list")
	if err := os.WriteFile(file, []byte("a/p.Shown int\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	for now, want := range map[string]string{
		"a/p.Shown int":                 "",
		"a/p.Shown int,a/p.Other int":   "",
		"a/p.Shown int,a/whole.New int": "not listed:\na/whole.New int",
		"a/p.Shown uint":                "gone or changed:\na/p.Shown int",
		"a/p.Other int":                 "gone or changed:\na/p.Shown int",
	} {
		f := &failures{TB: t}
		CheckNames(f, file, strings.Split(now, ","), false, "a/whole")
		if want == "" && f.said != "" || !strings.Contains(f.said, want) {
			t.Errorf("%s: got %q, want %q", now, f.said, want)
		}
	}
}

func ExampleCommands() {
	root := &cobra.Command{Use: "a"}
	root.PersistentFlags().IntP("num", "n", 1, "")
	root.AddCommand(&cobra.Command{Use: "b"})
	fmt.Println(strings.Join(Commands(root), "\n"))
	// Output:
	// a
	// a --num -n int, default "1"
	// a b
	// a b --num -n int, default "1"
}

// TestChangesOfReleasedNamesAreSeen changes a small package in ways that break programs, and in ways that do not.
func TestChangesOfReleasedNamesAreSeen(t *testing.T) {
	const before = `type T struct { A int; b int }
type J struct { K int "json:\"k,omitempty\"" }
func (T) M(a int) {}
type I interface { M(int) }
func F(a int, f func(x int) error) {}
const C = 1`
	for _, c := range []struct{ name, old, new, want string }{
		{"a parameter's name", "f func(x int) error", "g func(y int) error", ""},
		{"a new field", "A int", "A int; B int", ""},
		{"a new method", "type I", "func (*T) N() {}; type I", ""},
		{"a hidden field", "b int", "", ""},
		{"a field gone", "A int; ", "", "p.T.A int"},
		{"a field's type", "A int", "A uint", "p.T.A int"},
		{"a field's key in JSON", "k,omitempty", "key,omitempty", "p.J.K in JSON k"},
		{"a method gone", "func (T) M(a int) {}", "", "p.T.M func(int)"},
		{"a method that only a pointer has", "(T) M", "(*T) M", "p.T.M of values"},
		{"a new method of an interface", "M(int) }", "M(int); N() }", "p.I type interface{M(int)}"},
		{"no longer comparable", "b int", "b []int", "p.T comparable"},
		{"a further argument", "F(a int,", "F(a int, b int,", "p.F func(int, func(int) error)"},
		{"a further argument that may be left out", "error) {", "error, more ...int) {", "p.F func(int, func(int) error)"},
		{"a constant's type", "C = 1", "C int = 1", "p.C const untyped int"},
	} {
		lost := missing(namesOf(compiled(t, strings.Replace(before, c.old, c.new, 1))), namesOf(compiled(t, before)))
		if got := strings.Join(lost, "; "); c.want == "" && got != "" || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// compiled is a package p with some declarations.
func compiled(t *testing.T, code string) *types.Package {
	t.Helper()
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "p.go", "package p\n"+code, 0)
	if err != nil {
		t.Fatal(err)
	}
	p, err := new(types.Config).Check("p", fset, []*ast.File{file}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}
