package cells

import (
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/chain"
)

// This file and chain_operands.go translate the finished source of a program into a chain. They accept only the syntax
// that they list. Anything else is a refusal, and then the program is compiled.

// translator writes the chain of a program.
type translator struct {
	*program
	linked  []string // the packages whose names the runner has
	funcs   map[string]chain.Func
	names   map[types.Object]string // of the variables
	steps   []chain.Step            // of the current function
	counter int
	refusal error // the first one

	// Go does not say whether f(x, g(&x)) reads x before or after g runs, and the compiler does either. These find
	// such statements.
	pending int // counts the reads of variables whose values have not been used yet
	shared  int // counts the operands through which a call could change a variable
}

// chainOf returns the chain for the source of a program, or the reason why it has none.
func chainOf(source string, own instrumented, p *Plan, env Environment) (*chain.Program, error) {
	isNew := func(d Declaration) bool { return d.Cell == 0 && d.Keyword != token.IMPORT }
	switch {
	case env.Linked == nil, env.Test, len(env.Others) > 0, strings.Contains(source, "//go:"):
		return nil, errors.New("the runner does not fit the build")
	case !strings.Contains(source, stayName):
		return nil, errors.New("a cell without Fence is quick to build")
	case len(p.Own) == 0, p.OwnMain, slices.ContainsFunc(p.State.Declarations, isNew):
		return nil, errors.New("the cell has declarations")
	case own.imports != "", own.setup != "":
		return nil, errors.New("the notebook has code that runs before every cell")
	}
	checked, err := check(source, env, false)
	if err != nil || len(checked.errors) > 0 {
		return nil, errors.New("the program has errors")
	}
	return translate(checked, env.Linked)
}

// errTranslation is the refusal for a program that the translator has failed on.
var errTranslation = errors.New("the translation has failed")

// translate returns the chain of a program without errors.
func translate(checked *program, linked []string) (translated *chain.Program, refusal error) {
	defer func() {
		if cause := recover(); cause != nil { // the compiler can still build it
			translated, refusal = nil, fmt.Errorf("%w: %v", errTranslation, cause)
		}
	}()
	tr := &translator{program: checked, linked: linked, funcs: map[string]chain.Func{},
		names: map[types.Object]string{}}
	tr.start()
	if tr.refusal != nil {
		return nil, tr.refusal
	}
	return &chain.Program{Init: tr.steps, Funcs: tr.funcs}, nil
}

// refuse records that the program must be compiled. The caller goes on with the empty result.
func (tr *translator) refuse(format string, args ...any) chain.Expr {
	if tr.refusal == nil {
		tr.refusal = fmt.Errorf("a chain cannot have "+format, args...)
	}
	return chain.Expr{}
}

// start adds the steps that the runtime would take.
func (tr *translator) start() {
	for _, spec := range tr.file.Imports { // a function that is not called may need one, which is then initialized
		path := importPath(spec)
		isQuiet := (isPurePackage(path) || pureNames[path] != nil) && !mayRegister(path)
		if !isQuiet && path != "flag" && !slices.Contains(tr.linked, path) {
			tr.refuse("the import %s", path)
		}
	}
	for _, name := range tr.pkg.Scope().Names() {
		v, isVariable := tr.pkg.Scope().Lookup(name).(*types.Var)
		hasValue := func(i *types.Initializer) bool { return slices.Contains(i.Lhs, v) }
		if isVariable && !slices.ContainsFunc(tr.info.InitOrder, hasValue) {
			zero := chain.Expr{Op: chain.Convert, Type: tr.typeOf(v.Type()), Args: []chain.Expr{{Op: chain.Nil}}}
			tr.define(v, zero)
		}
	}
	for _, i := range tr.info.InitOrder { // these variables are generated, one at a time
		tr.define(i.Lhs[0], tr.operand(i.Rhs))
	}
	for _, decl := range tr.file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Name.Name == "init" && f.Recv == nil {
			tr.add(chain.Step{Action: chain.Call, Args: []chain.Expr{tr.declared(tr.info.Defs[f.Name])}})
		}
	}
	tr.add(chain.Step{Action: chain.Call, Args: []chain.Expr{tr.declared(tr.pkg.Scope().Lookup("main"))}})
}

func (tr *translator) add(step chain.Step) { tr.steps = append(tr.steps, step) }

func (tr *translator) newName() string {
	tr.counter++
	return fmt.Sprint(tr.counter)
}

func (tr *translator) nameOf(object types.Object) string {
	if tr.names[object] == "" {
		tr.names[object] = tr.newName()
	}
	return tr.names[object]
}

func (tr *translator) define(v types.Object, value chain.Expr) {
	tr.add(chain.Step{Action: chain.Define, Names: []string{tr.nameOf(v)}, Args: []chain.Expr{value}})
}

// snapshot evaluates an expression now, and returns a variable with its value.
func (tr *translator) snapshot(value chain.Expr) chain.Expr {
	name := tr.newName()
	tr.add(chain.Step{Action: chain.Define, Names: []string{name}, Args: []chain.Expr{value}})
	return chain.Expr{Op: chain.Variable, Text: name}
}

// placeOf returns a position as a stack has it.
func (tr *translator) placeOf(at token.Pos) string {
	position := tr.files.Position(at)
	return fmt.Sprintf("%s:%d", position.Filename, position.Line)
}

// declared returns a top-level function, which must not be one of the user's or a copy of one.
func (tr *translator) declared(f types.Object) chain.Expr {
	i := slices.IndexFunc(tr.file.Decls, func(decl ast.Decl) bool { return encloses(decl, f.Pos()) })
	decl := tr.file.Decls[i].(*ast.FuncDecl)
	if tr.files.Position(decl.Body.Pos()).Filename != "generated" || decl.Type.TypeParams != nil {
		return tr.refuse("the function %s", f.Name())
	}
	return tr.function(tr.nameOf(f), f.Type().(*types.Signature), decl.Body)
}

// function adds a function to the chain, unless that has been done.
func (tr *translator) function(name string, signature *types.Signature, body *ast.BlockStmt) chain.Expr {
	if _, isAdded := tr.funcs[name]; isAdded {
		return chain.Expr{Op: chain.Function, Text: name}
	}
	f, outer, list := chain.Func{Type: *tr.typeOf(signature)}, tr.steps, body.List
	tr.funcs[name], tr.steps = f, nil
	for param := range signature.Params().Variables() {
		f.Params = append(f.Params, tr.nameOf(param))
	}
	var results []ast.Expr
	if n := len(list); n > 0 {
		if last, ok := list[n-1].(*ast.ReturnStmt); ok {
			list, results = list[:n-1], last.Results
		}
	}
	tr.statements(list)
	f.Results = tr.operands(results)
	f.Steps, tr.steps = tr.steps, outer
	tr.funcs[name] = f
	return chain.Expr{Op: chain.Function, Text: name}
}

func (tr *translator) statements(list []ast.Stmt) {
	for _, statement := range list {
		tr.pending = 0
		switch n := statement.(type) {
		case *ast.EmptyStmt:
		case *ast.BlockStmt:
			tr.statements(n.List)
		case *ast.ExprStmt:
			tr.operands([]ast.Expr{n.X})
		case *ast.AssignStmt:
			tr.assignment(n)
		default:
			tr.refuse("a %T", n)
		}
	}
}

func (tr *translator) assignment(a *ast.AssignStmt) {
	if a.Tok != token.DEFINE && a.Tok != token.ASSIGN {
		tr.refuse("the operator %s", a.Tok)
		return
	}
	targets := make([]*chain.Expr, len(a.Lhs)) // nil for a new or a blank variable
	for i, target := range a.Lhs {
		name, isName := target.(*ast.Ident)
		if isName && (name.Name == "_" || tr.info.Defs[name] != nil) {
			continue
		}
		targets[i] = new(tr.operand(target))
		if len(a.Lhs) > 1 && !isName && !tr.isSet(target) { // one target could move another
			tr.refuse("several targets that are not variables")
		}
	}
	tr.pending = 0
	values := tr.operands(a.Rhs)
	if len(values) != len(targets) {
		tr.refuse("a second result that is optional")
		return
	}
	for i := range values {
		values[i] = tr.snapshot(values[i])
	}
	for i, target := range targets {
		if target != nil {
			tr.add(chain.Step{Action: chain.Assign, Args: []chain.Expr{*target, values[i]}})
		} else if v := tr.info.Defs[a.Lhs[i].(*ast.Ident)]; v != nil {
			tr.define(v, values[i])
		}
	}
}

// isSet reports whether a target has the form that [instrumenter.assignment] gives a variable of the notebook.
func (tr *translator) isSet(target ast.Expr) bool {
	star, ok := target.(*ast.StarExpr)
	if !ok {
		return false
	}
	_, ok = star.X.(*ast.CallExpr)
	return ok
}

// call adds a call as a step of its own, and returns its results.
func (tr *translator) call(call *ast.CallExpr) (results []chain.Expr) {
	step := chain.Step{Action: chain.Call, Place: tr.placeOf(call.Lparen)}
	if call.Ellipsis.IsValid() {
		step.Action = chain.CallSlice
	}
	pending, shared := tr.pending, tr.shared
	callee := tr.callee(ast.Unparen(call.Fun))
	step.Args = append([]chain.Expr{callee}, tr.operands(call.Args)...)
	if pending > 0 && tr.shared > shared {
		tr.refuse("a call that may change an earlier operand")
	}
	tr.pending = pending
	if callee.Op == chain.Method && callee.Text == "Address" { // it may be that of keep.Var
		tr.shared++
	}
	for range tr.resultsOf(call) {
		name := tr.newName()
		step.Names, results = append(step.Names, name), append(results, chain.Expr{Op: chain.Variable, Text: name})
	}
	tr.add(step)
	return results
}

// callee accepts only declared functions and methods, and no other func values.
func (tr *translator) callee(e ast.Expr) chain.Expr {
	if name, ok := e.(*ast.Ident); ok {
		if f, ok := tr.info.Uses[name].(*types.Func); ok {
			return tr.declared(f)
		}
		return tr.refuse("a call of %s", name.Name)
	}
	selector, ok := e.(*ast.SelectorExpr)
	if !ok {
		return tr.refuse("a call of a %T", e)
	}
	f, isFunction := tr.info.Uses[selector.Sel].(*types.Func)
	selection := tr.info.Selections[selector]
	switch {
	case !isFunction:
		return tr.refuse("a call of %s", selector.Sel.Name)
	case selection == nil:
		return tr.symbol(f)
	case selection.Kind() != types.MethodVal || f.Signature().TypeParams().Len() > 0:
		return tr.refuse("this call of the method %s", f.Name())
	}
	has := func(t types.Type) bool {
		found, _, _ := types.LookupFieldOrMethod(t, false, f.Pkg(), f.Name())
		return found != nil
	}
	receiver, t, place := tr.operand(selector.X), selection.Recv(), tr.placeOf(selector.X.End())
	if !has(t) {
		receiver = tr.address(receiver)
	} else if indirect(t) != t && has(indirect(t)) {
		receiver = chain.Expr{Op: chain.Indirect, Args: []chain.Expr{receiver}, Place: place}
	}
	return chain.Expr{Op: chain.Method, Text: f.Name(), Args: []chain.Expr{receiver}, Place: place}
}
