package cells

import (
	"strings"
	"testing"

	"fence/cmd/fence-kernel/internal/codec"
)

// Programs are run on the real kernel, in scripts/notebooks.

// mustCompile type-checks a program, together with all the code that it leaves for later programs.
func mustCompile(t *testing.T, cell string, p Program) {
	t.Helper()
	env := newNotebook(t).environment()
	source := p.Plain
	if p.Source != "" {
		_, source, _ = strings.Cut(p.Source, "\n")
		n := newNeeds(p.State, nil, nil)
		for name, code := range p.State.Code {
			if strings.Contains(code.Text, "/*line cell:") {
				n.declare(name)
			}
		}
		l := linker{needs: n, parts: map[string]string{}}
		l.writeParts()
		for _, name := range identifiersOf(source) {
			delete(l.parts, name)
		}
		source = asFile(source + l.code())
	}
	checked, err := check(source, env, false)
	if err == nil && len(checked.errors) > 0 {
		err = checked.errors[0]
	}
	if err != nil {
		t.Errorf("%q: %v\n%s", cell, err, withUsersNames(source))
	}
}

var awkwardCells = []string{
	"var a [3]int\nvar b [len(a)]int\nfor i := range a { b[i] = cap(a) }",
	"a, err := 1, error(nil)\nb, err := 2, nil\nif a, err = b, nil; err != nil { a++ } else if b = 1; a > b {}",
	"n := 0\nagain:\nn++\nif n < 3 { goto again }\nouter: for n = range 3 { for n = 0; ; n++ { break outer } }",
	"c, n := make(chan int), 0\nselect { case n = <-c: n = 1; case c <- n: default: }\nswitch n = 1; n { case 1: " +
		"n = 2; fallthrough; default: }",
	"func f(v any) func() any { switch v := v.(type) { case int: return func() any { return v } }; panic(1) }",
	"func f() (n int, g func()) { const k = 0.5; type t int\n" +
		"g = func() { n = k * 2; _ = func() { _ = t(n) } }; return }",
	"func f(n int) func() func() int { const k = 'a'\n" +
		"return func() func() int { return func() int { return n + k } } }",
	"const (\n\thalf = 1 / 2.0\n\tbig = 1 << 70\n\troot = 2i\n)\nx, y := half*big, root",
	"func id[T any](v T) T { return v }\nf, g := id[int], id(id[string])\nvar h func(bool) bool = id",
	"func fib(n int) int { f := fib; return f(n - 1) }\nx := fib(2)\ndefer fib(x)\ngo fib(x)\ngo func(int) {}(x)",
	"type p struct{ x int }\nfunc (p) m(...int) {}\nx := 1\np, m, e := p{x: x}, p{}.m, p.m\nq := map[int]int{x: x}",
	"max, len := 1, 2\nfunc f() int { return max(len, 1) }", "s := `a\r\nb` + `$`\r\ns",
	"func f() int { for { _ = func() { for range 2 { continue } } } }\nfunc g() int { f(); panic(1); }",
	"var _, a = 1, 2\nvar _ = a\nvar ()\nfunc main() { const c = 1; type t int; x := t(c); _ = func() t { return x } }",
	"func f(point point) func() int { other := point; return func() int { return point.x + other.x } }",
}

func TestInstrumentedCellsCompile(t *testing.T) {
	for _, cell := range append([]string{
		"exit, up := os.Exit, strings.ToUpper\ndefer log.Fatal(1)\nos.Args[0] = up(`a`)",
		"p := &http.DefaultClient.Timeout",
		"body := http.NoBody\nsame := body",
		"xs := []int{1}\nsort.Slice(xs, func(i, j int) bool { return xs[i] < xs[j] })",
		"n := 1\np, size := unsafe.Pointer(&n), unsafe.Sizeof(n)",
		"time := time.Second\nfunc f() float64 { return time.Seconds() + time.Since(time.Now()).Seconds() }",
	}, awkwardCells...) {
		n := newNotebook(t)
		n.run("type point struct{ x int }")
		translation := n.history.Translate(cell, 2)
		source := gonbProgram(translation.Code)
		p, err := translation.Plan.Compose(source, n.environment())
		if err != nil {
			t.Fatalf("%q: %v", cell, err)
		}
		mustCompile(t, cell, p)
	}
}

func TestEffectsAreGuarded(t *testing.T) {
	for cell, want := range map[string]string{
		`os.WriteFile("a", nil, 0)`: "os.WriteFile", `os.Stdout.Chmod(0)`: "os.File.Chmod", `fmt.Scan()`: "fmt.Scan",
		`bufio.NewReader(os.Stdin)`: "os.Stdin", `syscall.Unlink("a")`: "syscall.Unlink", `http.Get("")`: "http.Get",
		`study.Sweep().Save("a")`: "study.Table.Save", `plot.New().Save(1, 1, "a")`: "plot.Plot.Save",
		`os.Create("a")`: "os.Create", `new(sql.DB).Exec("")`: "sql.DB.Exec", `nb.Tweak(nil)`: "nb.Tweak",
		`template.New("").Execute(nil, 1)`: "template.Template.Execute", `reflect.ValueOf(1)`: "reflect.ValueOf",
		`interface{ Save(string, ...string) }(study.Sweep()).Save("a")`: "Save",
		`io.EOF = nil`: "an assignment to io.EOF",

		`os.ReadFile("a")`: "", `nb.Show(study.SweepFamily(&election.Family))`: "", `log.Print(time.Now())`: "",
		`new(sim.Env).Save("term", 1)`: "", `sql.Open("", "")`: "",
	} {
		source := newNotebook(t).runAll(cell)
		_, got, _ := strings.Cut(source, `.Effect("`)
		if got, _, _ = strings.Cut(got, `"`); got != want || source == "" {
			t.Errorf("%s has the effect %q, want %q", cell, got, want)
		}
	}
}

func TestAPlainCellLinksNoLibrary(t *testing.T) {
	for cell, links := range map[string]bool{"1 + 1": false, `strconv.Atoi("1")`: false, "t := 1": false,
		"time.Second": true, `strings.CutPrefix("a", "b")`: true, "_ = t": true} {
		source := newNotebook(t).runAll("t := study.Sweep()", cell)
		if strings.Contains(source, codec.Alias(module+"/fencekit")) != links {
			t.Errorf("%s runs\n%s", cell, source)
		}
	}
}

func TestAWasmCellInitializesItsVariables(t *testing.T) {
	n := newNotebook(t)
	n.runAll("var a, _ = strconv.Atoi(`1`)\nvar b, c int = a + 1, 2\nvar unused = os.Remove(`a`)")
	source := n.history.Translate("%wasm", 2).Plan.ForBrowser("package main\nfunc main() { println(b, c) }")
	p, err := check(source, n.environment(), false)
	if err != nil || p.errors != nil || strings.Contains(source, "Remove") {
		t.Errorf("got %v from\n%s", err, source)
	}
}
