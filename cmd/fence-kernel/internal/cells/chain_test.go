package cells

import (
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"fence/cmd/fence-kernel/internal/chain"
)

func chainNotebook(t *testing.T) *notebook {
	n := newNotebook(t)
	n.linked = append([]string{"fmt", "time", module + "/fencekit", module + "/fencekit/frame",
		module + "/fencekit/nb", module + "/fencekit/study"}, generatedImports...)
	n.run("t, n, e := study.Sweep(), 1, fencekit.New()\nfunc own() int { return 1 }\nconst label = `x`")
	return n
}

func TestOnlyCallsBecomeChains(t *testing.T) {
	for code, refusal := range map[string]string{
		"a, b := 1, 2\na, c := b, a\nnb.Show(a, b, c)":                                 "",
		"t.Where(`margin`, time.Second).Plot(`margin`, `abort_pct`).Title(label)":      "",
		"fig := t.Plot(`a`, `b`)\nfig = fig.LogY()\nstudy.Stack(fig, fig.LogX())":      "",
		"e.Params.Lease = 3 * time.Second\nnb.Must(fencekit.Compare(nb.Context(), e))": "",
		"study.Sweep([]string{`a`, `b`}...).Frame().Columns()[n]":                      "",
		"t.Frame().WriteFile(`a.xlsx`)\nt":                                             "",

		"n":                     "without Fence",
		"t.Frame().Head(n + 1)": "BinaryExpr",
		"t.Frame().Head(own())": "function own",
		"t.Frame().Head(len(t.Frame().Columns()))": "call of len",
		"for range 2 { nb.Show(t) }":               "RangeStmt",
		"nb.Show(func() {})":                       "keep.Literal",
		"nb.Show(float64(n))":                      "CallExpr",
		"nb.Show(os.Getpid())":                     "os.Getpid",
		"type T int\nnb.Show(1)":                   "declarations",
		"frame.Col[int64](t.Frame(), `a`)":         "IndexExpr",
		"nb.Show(n, nb.Must(fmt.Sscan(`2`, &n)))":  "earlier operand",
	} {
		p := chainNotebook(t).run(code)
		if (p.Chain != nil) != (refusal == "") || !strings.Contains(fmt.Sprint(p.Refusal), refusal) {
			t.Errorf("%s\nhas the refusal %v, want %q", code, p.Refusal, refusal)
		}
	}
}

func TestAFailedTranslationIsARefusal(t *testing.T) {
	if translated, refusal := translate(new(program), nil); translated != nil || !errors.Is(refusal, errTranslation) {
		t.Errorf("got %v and %v", translated, refusal)
	}
}

// Any cell is refused for a reason, or becomes a chain that defines each variable before it uses it.
func FuzzChain(f *testing.F) {
	for _, code := range []string{"a, b := t.Head(n), &e\nb.Params.Lease = 2e9\nnb.Show(a, *b, nil)",
		"m := map[string][]any{`a`: {1, 'x', 2.5}}\n(t).Frame().Columns()[0], _ = label, m",
		"var p *fencekit.Experiment\nnb.Show(p.Trials, error(nil), frame.Key{Name: `a`})",
		"{ t.Frame().Select(t.Columns()...) }; fmt.Println(nb.Must(t.Frame().Column(`a`)))"} {
		f.Add(code)
	}
	f.Fuzz(func(t *testing.T, code string) {
		n := chainNotebook(t)
		translation := n.history.Translate(strings.ToValidUTF8(code, ""), 2)
		if translation.Syntax != "" {
			return
		}
		p, _ := translation.Plan.Compose(gonbProgram(translation.Code), n.environment()) // an error leaves no chain
		if errors.Is(p.Refusal, errTranslation) {
			t.Fatal(p.Refusal)
		}
		if p.Chain == nil {
			return
		}
		globals := map[string]bool{}
		checkSteps(t, p.Chain, p.Chain.Init, globals)
		for _, fn := range p.Chain.Funcs {
			known := maps.Clone(globals)
			for _, name := range fn.Params {
				known[name] = true
			}
			checkSteps(t, p.Chain, append(fn.Steps, chain.Step{Args: fn.Results}), known)
		}
	})
}

func checkSteps(t *testing.T, p *chain.Program, steps []chain.Step, known map[string]bool) {
	var check func(e chain.Expr)
	check = func(e chain.Expr) {
		_, isFunction := p.Funcs[e.Text]
		if e.Op == chain.Variable && !known[e.Text] || e.Op == chain.Function && !isFunction {
			t.Errorf("%+v is not defined", e)
		}
		for _, arg := range e.Args {
			check(arg)
		}
	}
	for _, step := range steps {
		check(chain.Expr{Args: step.Args})
		for _, name := range step.Names {
			known[name] = true
		}
	}
}
