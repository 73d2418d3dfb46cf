package cells

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/internal/lazyregexp"
)

var unreadCheck = lazyregexp.New(`/\*line \w+:(\d+):1\*/\w+\.Unread\(`)

// In each cell, the lines that end with a comment must get a check, and no others.
func TestOnlyUnreadErrorsAreChecked(t *testing.T) {
	for _, cell := range []string{
		"d, err := time.ParseDuration(`3 s`) //\nd",
		"n, err = f() //",
		"var a, failure = f() //",
		"var (\n\ta, e1 = f() //\n\tb, e2 = f()\n)\ne2",
		"var a, b, c = 1, 2, errors.New(`stale`)\nvar ErrStale = errors.New(`stale`)\nsingle := os.Remove(`a`)",
		"a, _ := f()\n_, _ = f()\nb, err := f()\n_ = err",
		"_, err := f() //",
		"f()", "f();", "f()\n1",
		"a, err := fmt.Println()",
		"a, ok := map[int]error{}[0]\nb, ok := any(a).(error)",
		"a, err := (f()) //",
		"a, err := f()\nerr",
		"a, err := f()\nerr;",
		"a, err := f()\nnb.Check(err)",
		"a, err := f()\nif a > 0 { fmt.Println(err) }",
		"a, err := f()\nswitch err.(type) {}",
		"a, err := f()\ndefer fmt.Println(err)",
		"a, err := f()\nerr = fmt.Errorf(`a: %w`, err)",
		"fmt.Println(err)\nn, err = f() //",
		"a, err := f() //\nb, err := f()\nerr",
		"a, err := f()\nnb.Check(err)\nb, err := f() //",
		"a, err := f() //\nerr = nil\nerr",
		"a, err := f()\nif a > 0 { a, err = f() }\nerr",
		"a, err := f() //\nif a > 0 { a, err = f() } else { err = nil }\nerr",
		"a, err := f() //\nif b, err := f(); err != nil { a = b }",
		"n, err = f() //\na, err := f()\nerr",
		"n, err = f()\nselect { case err = <-make(chan error): default: }\nerr",

		"for range 3 {\n\tn, err = f() //\n}",
		"for range 3 {\n\tn, err = f()\n}\nerr",
		"for err == nil {\n\tn, err = f()\n}",
		"for range 3 {\n\tfmt.Println(err)\n\tn, err = f()\n}",
		"for n, err = f(); n < 3; n, err = f() {} //",
		"if n, err = f(); n > 0 {} //",
		"switch n, err = f(); n {} //",
		"again: n, err = f() //\nif n > 0 { goto again }",
		"again: fmt.Println(err)\nn, err = f()\nif n > 0 { goto again }",

		"show := func() { fmt.Println(err) }\nn, err = f()\nshow()",
		"a, err := f()\ndefer func() { fmt.Println(err) }()",
		"func show() { fmt.Println(err) }\na, err := f()\nshow()",
		"func set() { n, err = f() }\nset()",
		"p := &err\nn, err = f()\n*p",
		"a, watched := f()\nreport()",
		"var r struct{ err error }\nn, r.err = f()",
		"a, err := f() //\ng := func() error { _, err := f(); return err }",

		"%%\na, err := f() //\nfmt.Println(a)",
		"%%\na, err := f()\nfmt.Println(a, err)",
		"var a, err = f()\n%%\nfmt.Println(a, err)",
		"func main() {\n\ta, err := f() //\n}",
		"func g() (int, error) {\n\ta, err := f() //\n\tb, err := f()\n\treturn a + b, err\n}",
		"func g() (a int, err error) {\n\ta, err = f()\n\treturn\n}",
		"g := func() error {\n\tvar a, err = f() //\n\t_, err = strconv.Atoi(fmt.Sprint(a))\n\treturn err\n}",
	} {
		n := newNotebook(t)
		n.run("func f() (int, error) { return 0, nil }\nvar n int\nvar err, watched error\n" +
			"report := func() { fmt.Println(watched) }")
		p := n.run(cell)
		mustCompile(t, cell, p)
		var got, want []string
		for _, match := range unreadCheck.FindAllStringSubmatch(p.Source, -1) {
			got = append(got, match[1])
		}
		for i, line := range strings.Split(cell, "\n") {
			if strings.HasSuffix(line, "//") {
				want = append(want, strconv.Itoa(i+1))
			}
		}
		if !slices.Equal(distinct(got), want) {
			t.Errorf("%s\nhas checks in the lines %v, want %v", cell, got, want)
		}
	}
}

func TestAnUnreadErrorNeedsNoBuild(t *testing.T) {
	n := chainNotebook(t)
	for _, cell := range []string{"f, err := frame.ReadFile(`a.csv`)", "f, err = frame.ReadFile(`b.csv`)\nf"} {
		p := n.run(cell)
		if p.Chain == nil || !unreadCheck.MatchString(p.Source) {
			t.Errorf("%s\nhas the refusal %v, and the program\n%s", cell, p.Refusal, withUsersNames(p.Source))
		}
	}
}
