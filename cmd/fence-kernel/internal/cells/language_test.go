package cells

import (
	"slices"
	"strings"
	"testing"
)

// This file tries what Go 1.26 and 1.27 have added to the language.

const genericCell = `type Box[T any] struct{ v T }
// Map converts the value.
func (b Box[T]) Map[U any](f func(T) U) Box[U] { return Box[U]{f(b.v)} }
func (b *Box[T]) Pair[A, B any](a A, more ...B) (B, error) { return more[0], nil }
type Base struct{ ID int }
func (*Base) Zero[T any]() (zero T) { return zero }
func (Base) Same[T any](v T) T { return v }
type Far struct{ Distance int }
type User struct { Base; *Far; Name string }
func format[T any](v T) string { return fmt.Sprint(v) }
func apply[T any](f func(T) T, v T) T { return f(v) }
box, base, user, ID := Box[int]{1}, Base{}, User{}, 7`

func TestNewLanguageFeaturesCompile(t *testing.T) {
	for _, cell := range []string{
		// Generic methods are called,
		"import \"math/rand/v2\"\nrng := rand.New(rand.NewPCG(1, 2))\nrng.N[int](10)",
		"box.Map(strconv.Itoa).Map[[]byte](func(s string) []byte { return []byte(s) })",
		"box.Pair[int, string](1, `a`)\nbox.Pair[int](1, 2.5)\ns, err := box.Pair[int](1, `a`)",
		"defer base.Zero[int]()\ngo user.Zero[User]()\nfor range 3 { ID += base.Same[int](ID) }",
		"fs := []func() int{base.Zero[int]}\nfs[0]()\nm := map[int]Base{}\nm[ID].Same[int](1)",
		// are values,
		"f, g := base.Zero[int], box.Pair[int,\nstring]\nh := (base.Same[func()])",
		"var f func(int) int = base.Same\nvar g func(int, ...string) (string, error) = box.Pair[int]",
		"apply(base.Same, 1)\napply(user.Same, 1)\napply(User{}.Same, 1)",
		"f := user.Zero[int]\nvar g func() int = user.Zero\nh := (&user).Same[int]",
		"func local() { type t int; var b Base; f := b.Zero[t]; var g func() t = b.Zero; f(); g() }",
		"func get[T any](b *Base) func() T { _ = b.Zero[T]; return b.Zero }",
		"slices.IndexFunc([]bool{}, base.Same[bool])\nslices.IndexFunc([]bool{}, base.Same)",
		// and are method expressions.
		"f, g := (*Base).Zero[int], Box[int].Map[string]\nvar h func(Base, int) int = Base.Same\nBase.Same(base, 1)",
		// They are declared again, and hold closures.
		"func (b *Base) Same[T, U any](v T) func() T { return func() T { ID++; return v } }\nbase.Same[int, bool](1)()",

		// A promoted field is a key, even if a variable has its name.
		"u := User{ID: ID, Name: `a`}\nall := []*User{{ID: 1}}",
		"func newUser() User { return User{ID: ID} }\nf := func() User { ID := 1; return User{ID: ID} }",

		// Type arguments are inferred in literals, conversions and sends.
		"type F func(int) string\nc := make(chan F, 1)\nc <- format\nf, fs := F(format), []F{format}",
		"m := map[int]func(int) int{1: base.Same, 2: user.Same}\ns := struct{ f func(bool) string }{f: format}",
		"func all() []func(int) string { return []func(int) string{format} }\nall()[0](1)",
		"c := make(chan func(int) int, 1)\nselect { case c <- base.Same: default: }\n(func(int) int)(base.Same)(1)",

		// new takes an expression.
		"const k = 2\na, b, c, d := new(ID), new(k), new(format(1)), new(base.Same[int])\n" +
			"for range 2 { a = new(ID + 1) }",
		// A constraint refers to its own type.
		"type Adder[A Adder[A]] interface{ Add(A) A }\nfunc twice[A Adder[A]](a A) A { return a.Add(a) }\n" +
			"func (b Base) Add(Base) Base { return b }\nsum := twice(base)",
	} {
		n := newNotebook(t)
		n.run(genericCell)
		mustCompile(t, cell, n.run(cell))
	}
}

func TestOnlyAMethodValueIsBound(t *testing.T) {
	for cell, isBound := range map[string]bool{"base.Same[int](1)": false, "f := base.Same[int]": true,
		"var f func(int) int = base.Same": true, "f := user.Same[int]": false} {
		source := newNotebook(t).runAll(genericCell, cell)
		if strings.Contains(source, "(*fenceReceiver).Same[int](a0)") != isBound {
			t.Errorf("%s runs\n%s", cell, withUsersNames(source))
		}
	}
}

func TestAssistanceKnowsNewLanguageFeatures(t *testing.T) {
	n := newNotebook(t)
	n.run(genericCell)
	for cell, want := range map[string][]string{
		"box.|":                      {"Map", "Pair", "v"},
		"user.Ze|":                   {"Zero"},
		"base.Zero[User]().Na|":      {"Name"},
		"box.Map(strconv.Itoa).Ma|":  {"Map"},
		"new(user).Dist|":            {"Distance"},
		"User{Name: `a`, Dist|":      nil, // a key cannot be reached through a pointer
		"type T struct{User}\nT{Na|": {"Name"},
	} {
		code, offset := split(cell)
		if got, _ := n.history.Complete(code, offset, quickLibrary{}); !slices.Equal(got, want) {
			t.Errorf("%s is completed to %q, want %q", cell, got, want)
		}
	}
	for _, cell := range []string{"box.Ma|p", "box.Map[string](|", "box.Map(strconv.Itoa)|"} {
		code, offset := split(cell)
		got := n.history.Inspect(code, offset, quickLibrary{})
		if !strings.Contains(got, "Map[U any](f func(int) U) Box[U]") || !strings.Contains(got, "converts the value") {
			t.Errorf("%s is described as %q", cell, got)
		}
	}
}
