package lint

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

const maxColumns, tabWidth, mostSlack = 120, 4, 50

// styleRules are the rules that older code breaks in thousands of places. No total may rise, so new code keeps the
// rules, and old code need not be rewritten. A total that is mostSlack too high must be lowered, or it would let new
// cases pass.
var styleRules = []struct {
	name, advice string
	find         func(*token.FileSet, source) []int // returns the numbers of the offending lines
	total        int
}{
	{"long-line", fmt.Sprintf("break lines that exceed %d columns", maxColumns), findLongLines, 3668},
	{"hidden-effect", "move an effect that the condition does not use out of the if header", findHiddenEffects, 277},
	{"map-ternary", "use if and else instead of a map[bool] literal", findMapTernaries, 21},
}

func TestStyleTotalsDoNotRise(t *testing.T) {
	found := map[string][]offender{}
	addOffenders(t, found, ".")
	addOffenders(t, found, "live")
	for _, rule := range styleRules {
		files, total := found[rule.name], 0
		for _, f := range files {
			total += len(f.lines)
		}
		switch {
		case total <= rule.total-mostSlack:
			t.Errorf("%s has fallen from %d to %d: lower its total in styleRules", rule.name, rule.total, total)
		case total < rule.total:
			t.Logf("%s has fallen from %d to %d", rule.name, rule.total, total)
		case total > rule.total:
			t.Errorf("%s rose from %d to %d: %s. These files were edited last:",
				rule.name, rule.total, total, rule.advice)
			slices.SortFunc(files, func(a, b offender) int { return b.edited.Compare(a.edited) })
			for _, f := range files[:min(5, len(files))] {
				t.Logf("%s, lines %v", f.name, f.lines)
			}
		}
	}
}

// An offender is a file that breaks a style rule.
type offender struct {
	name   string
	edited time.Time
	lines  []int
}

// addOffenders adds the files of the module at dir to found, by the name of the rule.
func addOffenders(t *testing.T, found map[string][]offender, dir string) {
	t.Run("module "+dir, func(t *testing.T) {
		t.Chdir(dir)
		for _, p := range loadPackages(t, modulePath(t)) {
			for _, s := range p.sources {
				info, err := os.Stat(s.name)
				if err != nil {
					t.Fatal(err)
				}
				for _, rule := range styleRules {
					if lines := rule.find(p.fset, s); lines != nil {
						file := offender{path.Join(dir, s.name), info.ModTime(), lines}
						found[rule.name] = append(found[rule.name], file)
					}
				}
			}
		}
	})
}

// findLongLines skips the expected output of examples, which cannot be broken.
func findLongLines(fset *token.FileSet, s source) []int {
	isOutput := map[int]bool{}
	for _, group := range s.file.Comments {
		if s.test && strings.HasPrefix(group.Text(), "Output:") {
			for _, comment := range group.List {
				isOutput[fset.Position(comment.Pos()).Line] = true
			}
		}
	}
	var lines []int
	for i, line := range strings.Split(string(s.text), "\n") {
		columns := utf8.RuneCountInString(line) + (tabWidth-1)*strings.Count(line, "\t")
		if columns > maxColumns && !isOutput[i+1] {
			lines = append(lines, i+1)
		}
	}
	return lines
}

func findHiddenEffects(fset *token.FileSet, s source) []int {
	var lines []int
	for node := range ast.Preorder(s.file) {
		if statement, ok := node.(*ast.IfStmt); ok && hidesEffect(statement) {
			lines = append(lines, fset.Position(statement.Pos()).Line)
		}
	}
	return lines
}

// hidesEffect reports whether the header of an if statement has a bare call, or changes a variable that the condition
// does not use. If one call returns several values, the condition need use only one of them.
func hidesEffect(statement *ast.IfStmt) bool {
	inCondition := map[string]bool{}
	for node := range ast.Preorder(statement.Cond) {
		if expression, ok := node.(ast.Expr); ok {
			inCondition[types.ExprString(expression)] = true
		}
	}
	used := func(e ast.Expr) bool { return inCondition[types.ExprString(e)] }
	unused := func(e ast.Expr) bool { return !used(e) }

	switch header := statement.Init.(type) {
	case nil:
		return false
	case *ast.IncDecStmt:
		return unused(header.X)
	case *ast.AssignStmt:
		if header.Tok == token.DEFINE {
			return false
		}
		if len(header.Rhs) == 1 {
			return !slices.ContainsFunc(header.Lhs, used)
		}
		return slices.ContainsFunc(header.Lhs, unused)
	}
	return true
}

func findMapTernaries(fset *token.FileSet, s source) []int {
	var lines []int
	for node := range ast.Preorder(s.file) {
		index, ok := node.(*ast.IndexExpr)
		if !ok {
			continue
		}
		literal, ok := ast.Unparen(index.X).(*ast.CompositeLit)
		if ok && literal.Type != nil && strings.HasPrefix(types.ExprString(literal.Type), "map[bool]") {
			lines = append(lines, fset.Position(index.Pos()).Line)
		}
	}
	return lines
}

func TestStyleRulesCatchMutants(t *testing.T) {
	for _, c := range []struct{ code, want string }{
		{"\t// " + strings.Repeat("é", 113), ""},
		{"\t// " + strings.Repeat("é", 114), "long-line"},
		{"// Output:\n// " + strings.Repeat("x", 130), ""},
		{"if h.due = true; h.halted {}", "hidden-effect"},
		{"if h.stop(); h.halted {}", "hidden-effect"},
		{"if n++; done {}", "hidden-effect"},
		{"if done <- 1; stopped {}", "hidden-effect"},
		{"if a, ok = 1, f(); ok {}", "hidden-effect"},
		{"if x {} else if _ = f(); y {}", "hidden-effect"},
		{"if n++; n > 3 {}", ""},
		{"if a, err = f(); err != nil {}", ""},
		{"if h.next = f(); h.next.due {}", ""},
		{"if a, ok := m[k]; ok {}", ""},
		{`s += map[bool]string{true: "s"}[n > 1]`, "map-ternary"},
		{`s += map[int]string{1: "s"}[n]`, ""},
	} {
		p := &pkg{fset: token.NewFileSet()}
		if err := p.add("a_test.go", []byte("package a\nfunc f() {\n"+c.code+"\n}\n")); err != nil {
			t.Fatal(err)
		}
		var broken []string
		for _, rule := range styleRules {
			if rule.find(p.fset, p.sources[0]) != nil {
				broken = append(broken, rule.name)
			}
		}
		if got := strings.Join(broken, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.code, got, c.want)
		}
	}
}
