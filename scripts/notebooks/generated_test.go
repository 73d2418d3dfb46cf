//go:build notebook

package notebooks

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const generatedDeclarations = `
type node struct {
	v    [2]int
	next *node
}
func (n *node) bump() int { n.v[0]++; return n.v[0] }
func counter(n int) func() int { return func() int { n++; return n } }
func cycle[T any](all []T) func() T { i := 0; return func() T { i++; return all[i%len(all)] } }
func seven() int { return 7 }
func total() int { return rule(size) }
`

// In a template, $x is a variable of the kind x, @x is a new one, and # is a digit. The first templates define one
// variable of each kind.
var templates = []string{
	"@i := #", "@k := #", "@s := []int{#, #, #}", "@p := &$i", "@m := map[int][]int{}", "@n := &node{}",
	"@f := counter(#)", "var @a any = #", "@c := make(chan int, 2)", "var @b strings.Builder",

	"var @i = $i + $k", "$i += #", "@i, @p := $f(), new(int)", "*$p += $i % 10", "$k ?= $k + #",
	"@s := $s[:1]", "@s := $n.v[:]", "$s = append($s[:1:1], #)", "$s[0] += #", "slices.Reverse($s)",
	"@p := &$s[0]", "$p = &$n.v[1]", "$m[#%2] = $s", "@m := $m", "for _, s := range $m { s[0]++ }",
	"@n := &node{next: $n}", "$n.next = $n", "if n := $n.next; n != nil { n.bump() }",
	"@f := func() int { $i++; return $k }", "$f = $f", "$f = seven", "$i = $f()",
	"{ s, p := $s, $p; $f = func() int { s[0]++; return *p } }",
	"for j := range 3 { if j == 1 { $f = func() int { j += 2; return j } } }",
	"$a = $s", "$a = struct{ s []int }{$s}", "if s, ok := $a.([]int); ok { s[0]++ }",
	"select { case $c <- #: default: }", "select { case $i = <-$c: default: }", "fmt.Fprint(&$b, #)",
	"@f := $n.bump",
	"for j := range 3 { $i += j; $s[0] += $k % 7; $k++ }", "for range 2 { *$p++; $k += $i % 7 }",
	"$i = total() % 100", "$k = scaled() % 100", "@f := func() int { return rule(#) + size }",
	// These values cannot be stored, so they are rebuilt.
	"@f := struct{ *node }{$n}.bump", "@f := cycle($s)", "@f := sync.OnceValue(counter($i))",
}

const kinds = 10

// An edit changes the meaning of a name. It has the cells that do so, and an assignment with the same effect in one
// program.
type edit struct {
	cells      []string
	assignment string
}

var edits = []edit{
	{[]string{"const size = #"}, "size = #"},
	{[]string{"const (\n\tother = iota\n\tsize = #\n)"}, "size = #"},
	{[]string{"size := #"}, "size = #"},
	{[]string{"size := `outdates its users`", "var size = #"}, "size = #"},
	{[]string{"func rule(x int) int { return x*# + size }"}, "rule = func(x int) int { return x*# + size }"},
	{[]string{"rule := func(x int) int { return x - # }"}, "rule = func(x int) int { return x - # }"},
	{[]string{"func scale(x, k int) int { return x * k }", "func scaled() int { return scale(size, #) }"},
		"scaled = func() int { return size * # }"},
	{[]string{"func scale(x int) int { return x + # }", "func scaled() int { return scale(size) }"},
		"scaled = func() int { return size + # }"},
}

// These declare the edited names, in the notebook and in one program.
const (
	editedInCells = `const size = 1
func rule(x int) int { return x }
func scaled() int { return 0 }
`
	editedInProgram = `var size, rule, scaled = 1, func(x int) int { return x }, func() int { return 0 }
`
)

// shownAs has the expression that shows a variable of each kind.
var shownAs = map[byte]string{'i': "%s", 'k': "%s", 's': "%s", 'p': "*%s", 'm': "%s", 'n': "%s.v", 'f': "%s()",
	'a': "%s", 'c': "len(%s)", 'b': "%s.String()"}

var placeholder = regexp.MustCompile(`[$@][a-z]|#`)

// generate returns random cells, and the same statements as the body of one function.
func generate(seed uint64, length int) (cells []string, body string) {
	r := rand.New(rand.NewPCG(seed, 0))
	byKind := map[byte][]string{}
	var all []string
	cell := editedInCells + generatedDeclarations
	add := func(statement string) {
		// Defining a name again is like an assignment, since no template takes the address of such a variable.
		cell += strings.Replace(statement, "?=", ":=", 1) + "\n"
		body += strings.Replace(statement, "?=", "=", 1) + "\n"
	}
	show := func(name string) { add(fmt.Sprintf("fmt.Println(%q, "+shownAs[name[0]]+")", name, name)) }
	cut := func() {
		show(all[r.IntN(len(all))])
		cells = append(cells, cell)
		cell = ""
	}
	for i := range length {
		template := templates[r.IntN(len(templates))]
		if i < kinds {
			template = templates[i]
		} else if r.IntN(12) == 0 {
			cut()
			e, digit := edits[r.IntN(len(edits))], fmt.Sprint(r.IntN(10))
			for _, code := range e.cells {
				cells = append(cells, strings.ReplaceAll(code, "#", digit))
			}
			body += strings.ReplaceAll(e.assignment, "#", digit) + "\n"
			add("fmt.Println(total(), scaled())")
			cut()
		} else if strings.Contains(template, "?=") || r.IntN(10) == 0 {
			cut()
		}
		known := len(all)
		add(placeholder.ReplaceAllStringFunc(template, func(p string) string {
			switch p[0] {
			case '#':
				return fmt.Sprint(r.IntN(10))
			case '$':
				return byKind[p[1]][r.IntN(len(byKind[p[1]]))]
			}
			all = append(all, fmt.Sprint(p[1:], len(all)))
			return all[len(all)-1]
		}))
		for _, name := range all[known:] {
			byKind[name[0]] = append(byKind[name[0]], name)
		}
	}
	cut()
	for _, name := range all {
		show(name)
	}
	return append(cells, cell), body
}

var outdatedNotice = regexp.MustCompile(`(?m)^Outdated, .*\n`)

func compareWithOneProgram(t *testing.T, from, to uint64) {
	s := startSession(t)
	for seed := from; seed < to; seed++ {
		cells, body := generate(seed, 80)
		path := filepath.Join(t.TempDir(), "main.go")
		source := `package main; import ("fmt"; "slices"; "strings"; "sync")
			var _, _ = sync.OnceFunc, slices.Max[[]int];` +
			editedInProgram + generatedDeclarations + "func main() {\n" + body + "}\n"
		if err := os.WriteFile(path, []byte(source), 0o600); err != nil {
			t.Fatal(err)
		}
		want, err := exec.Command("go", "run", path).CombinedOutput()
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, want)
		}
		s.run(cellCase{code: "%reset"})
		got := ""
		for i, code := range cells {
			shown := s.ask(false, "execute_request", map[string]any{"code": code}).Text
			got += outdatedNotice.ReplaceAllString(shown, "")
			if !strings.HasPrefix(string(want), got) || i == len(cells)-1 && got != string(want) {
				t.Fatalf("seed %d:\n%s\nshows\n%s\nwant\n%s", seed, strings.Join(cells[:i+1], "---\n"), got, want)
			}
		}
	}
}

// controlled are the expressions that generated controls draw, each with the names of [edits] and [controlEdits] that
// it uses, directly or not.
var controlled = []struct{ expression, uses string }{
	{"size", "size"},
	{"rule(3)", "rule size"},
	{"total()", "rule size"},
	{"scaled()", "scale scaled size"},
	{"stored()", "offset"},
	{"*alias", "offset"},
	{"weights[`a`] + weights[`b`]", "weights"},
	{"fmt.Sprint(grade(2))", "grade"},
	{"lib.Limit()", "lib"},
	{"1", ""},
}

const controlledDeclarations = "import `lib`\n" + editedInCells + `func total() int { return rule(size) }
type grade int
offset, weights, unused := 1, map[string]int{"a": 1, "b": 2, "c": 3}, 0
alias := &offset
stored := func() int { return offset }
`

// controlEdits are further edits, by the name that they change.
var controlEdits = map[string][]string{
	"offset":  {"offset = #", "*alias += #"},
	"weights": {"weights[`a`] = #", "weights = map[string]int{`b`: #}"},
	"grade":   {"func (g grade) String() string { return `#` }"},
	"lib":     {"!echo 'package deep; const N = #' > lib/deep/code.go"},
	"nothing": {"unused = #", "func other() int { return # }", "fmt.Sprint(offset, weights, total(), lib.Limit())"},
}

// randomEdit returns the cells of an edit, and the name that it changes.
func randomEdit(r *rand.Rand) (cells []string, name string) {
	if r.IntN(2) == 0 {
		cells = edits[r.IntN(len(edits))].cells
		return cells, regexp.MustCompile(`size|rule|scale`).FindString(cells[0])
	}
	name = slices.Sorted(maps.Keys(controlEdits))[r.IntN(len(controlEdits))]
	return []string{controlEdits[name][r.IntN(len(controlEdits[name]))]}, name
}

// compareControlsWithCells makes random edits while controls are live. A control must draw what a new cell computes, or
// else have stopped because of a name that it uses.
func compareControlsWithCells(t *testing.T, seed uint64, rounds int) {
	s := startSession(t)
	s.writePackage("lib", `import "lib/deep"; func Limit() int { return deep.N }`)
	s.writePackage("lib/deep", "const N = 1")
	s.run(cellCase{code: controlledDeclarations})
	var controls []control
	var expressions []string
	for _, c := range controlled {
		controls = append(controls, s.showControl(drawing(c.expression)))
		expressions = append(expressions, c.expression)
	}
	r := rand.New(rand.NewPCG(seed, 1))
	stops := 0
	for range rounds {
		cells, name := randomEdit(r)
		digit := fmt.Sprint(r.IntN(10))
		for _, code := range cells {
			s.run(cellCase{code: strings.ReplaceAll(code, "#", digit)})
		}
		code := "fmt.Println(" + strings.Join(expressions, ", ") + ")"
		want := strings.Fields(s.ask(false, "execute_request", map[string]any{"code": code}).Text)
		for i, c := range controlled {
			drawn, reason := s.move(controls[i])
			if reason != "" && slices.Contains(strings.Fields(c.uses), name) {
				stops++
				controls[i] = s.showControl(drawing(c.expression))
				drawn, reason = s.move(controls[i])
			}
			if drawn != want[i] {
				t.Fatalf("seed %d: after %q with %s, the control of %s draws %q, want %q; %s",
					seed, cells, digit, c.expression, drawn, want[i], reason)
			}
		}
	}
	if stops == 0 {
		t.Errorf("seed %d: no control has stopped", seed)
	}
}

func TestControlsEqualNewCells(t *testing.T) {
	t.Parallel()
	compareControlsWithCells(t, 0, 14)
}

func TestLongControlsEqualNewCells(t *testing.T) {
	t.Parallel()
	for seed := range uint64(2) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { compareControlsWithCells(t, seed+1, 50) })
	}
}

func TestCellsEqualOneProgram(t *testing.T) {
	t.Parallel()
	compareWithOneProgram(t, 0, 3)
}

func TestLongCellsEqualOneProgram(t *testing.T) {
	t.Parallel()
	compareWithOneProgram(t, 3, 40)
}
