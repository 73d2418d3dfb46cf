package families_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"fence/fencekit/families"
	"fence/fencekit/protocol"
	"fence/internal/testenv"
)

// asGo rewrites a formula as a book has it into an expression of Go.
func asGo(text string) string {
	text = strings.NewReplacer("−", "-", "·", "*", " per ", "*").Replace(text)
	for _, rule := range [][2]string{
		{`(n|\([^()]*\))²`, "$1*$1"}, {`\|(.*)\|`, "abs($1)"}, {`([0-9)])([(a-z])`, "$1*$2"},
	} {
		text = regexp.MustCompile(rule[0]).ReplaceAllString(text, rule[1])
	}
	return text
}

func evaluate(e ast.Expr, names map[string]float64) float64 {
	switch e := e.(type) {
	case *ast.BasicLit:
		x, _ := strconv.ParseFloat(e.Value, 64)
		return x
	case *ast.Ident:
		if x, ok := names[e.Name]; ok {
			return x
		}
	case *ast.ParenExpr:
		return evaluate(e.X, names)
	case *ast.BinaryExpr:
		x, y := evaluate(e.X, names), evaluate(e.Y, names)
		return map[token.Token]float64{token.ADD: x + y, token.SUB: x - y, token.MUL: x * y, token.QUO: x / y}[e.Op]
	case *ast.CallExpr:
		if e.Fun.(*ast.Ident).Name == "abs" {
			return math.Abs(evaluate(e.Args[0], names))
		}
		return min(evaluate(e.Args[0], names), evaluate(e.Args[1], names))
	}
	return math.NaN()
}

// whereFormulasHold are knobs under which, together, every formula has a value. namesAt has their values.
var whereFormulasHold = map[string][]string{
	"mutex":       {"delay=7ms load=0", "delay=7ms load=1"},
	"multicast":   {"delay=7ms senders=1"},
	"election":    {"", "first=2", "starters=4"},
	"snapshot":    {"graph=complete"},
	"termination": {"jobs=13"},
	"ordering":    {"delay=7ms"},
	"clocksync":   {"there=2ms back=17ms handling=8ms rounds=11 k=6 servers=5"},
	"txn":         {"contention=0 rollbacks=0 length=5 writes=0.25 sites=3"},
}

func namesAt(n float64) map[string]float64 {
	return map[string]float64{"n": n, "delay": 7, "quorum": 2*math.Sqrt(n) - 1, "channel": n * (n - 1), "job": 13,
		"there": 2, "back": 17, "handling": 8, "rounds": 11, "k": 6, "servers": 5,
		"reads": 3.75, "writes": 1.25, "updates": 1 - math.Pow(0.75, 5), "sites": 3}
}

// settingsOf returns those settings of a family at two sizes, with the defaults of all other knobs.
func settingsOf(f *protocol.Family) (all []protocol.Setting) {
	sets := whereFormulasHold[f.Name]
	if sets == nil {
		sets = []string{""}
	}
	for _, knobs := range sets {
		for _, s := range protocol.Sizes(4, 9) {
			for _, k := range f.AllKnobs() {
				s = s.With(k.Name, k.Default)
			}
			for word := range strings.FieldsSeq(knobs) {
				knob, value, _ := strings.Cut(word, "=")
				s = s.With(knob, value)
			}
			all = append(all, s)
		}
	}
	return all
}

func TestEveryFormulaHasATextThatAgreesWithIt(t *testing.T) {
	testenv.Slow(t)
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			for _, m := range f.Measures {
				name, formula := f.Name+"/"+a.Name+" "+m.Name, a.Formulas[m.Name]
				predicts, written := false, false
				for _, s := range settingsOf(f) {
					predicts = predicts || formula != nil && !math.IsNaN(formula(s))
					text := f.FormulaText(&a, m.Name, s)
					if text == "" {
						continue
					}
					written = true
					e, err := parser.ParseExpr(asGo(text))
					if err != nil {
						t.Fatalf("%s: %s: %v", name, text, err)
					}
					if got, want := evaluate(e, namesAt(float64(s.N))), formula(s); !(math.Abs(got-want) < 1e-9) {
						t.Errorf("%s with %s: %s is %v, and the function says %v", name, s.Flags(), text, got, want)
					}
				}
				if text := a.Written[m.Name]; written != predicts || written != (text != "") {
					t.Errorf("%s: text %q; holds: %v; function predicts: %v", name, text, written, predicts)
				}
			}
		}
	}
}
