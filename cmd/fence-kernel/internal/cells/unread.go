package cells

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/cfg"
)

// This file finds the errors that are assigned and never read. Go refuses most of them as unused variables, but a cell
// may leave any variable to later ones.
//
// The analysis is static, so code that handles its errors gets no check. An error counts as read if any path leads
// from its assignment to a use, or if other code can reach its variable.

// An errorResult is an assignment such as n, err := f().
type errorResult struct {
	node     ast.Node // an *ast.AssignStmt or an *ast.ValueSpec
	call     *ast.CallExpr
	target   *ast.Ident     // it gets the error
	function *ast.BlockStmt // the body of the innermost one around node
}

// An errorVariable identifies a variable of type error. The plain program has two objects for a variable that the cell
// defines, so the notebook's variables are identified by their IDs.
type errorVariable struct {
	id    string
	local types.Object
}

// errorFlow follows the variables of type error through a plain program.
type errorFlow struct {
	*program
	state   State
	defined map[types.Object]string // the IDs of the variables that the cell defines
	shared  map[errorVariable]bool  // those that code outside one function may read
	results []errorResult
	graphs  map[*ast.BlockStmt]*cfg.CFG
}

// unreadErrors returns the assignments in a plain program whose error nothing can read, by [errorResult.node].
func unreadErrors(p *program, state State) map[ast.Node]errorResult {
	flow := &errorFlow{program: p, state: state, defined: map[types.Object]string{},
		shared: map[errorVariable]bool{}, graphs: map[*ast.BlockStmt]*cfg.CFG{}}
	for _, statement := range p.main().Body.List {
		for _, name := range definedBy(statement) {
			flow.defined[p.info.ObjectOf(name)] = state.Names[name.Name]
		}
	}
	for _, decl := range p.decls {
		if isUsers(decl) {
			flow.survey(decl)
		}
	}
	unread := map[ast.Node]errorResult{}
	for _, result := range flow.results {
		v, ok := flow.variable(result.target)
		if ok && !flow.shared[v] && !flow.reachesUse(result, v) && !flow.isInStoredFunc(v) {
			unread[result.node] = result
		}
	}
	return unread
}

// variable returns the variable of type error that a node names. It ignores what [resolver.body] has added, which
// uses every variable and takes the error of the last line.
func (f *errorFlow) variable(node ast.Node) (errorVariable, bool) {
	name, ok := node.(*ast.Ident)
	if !ok || name.Name == "_" {
		return errorVariable{}, false
	}
	v, ok := f.info.ObjectOf(name).(*types.Var)
	switch {
	case !ok || v.IsField() || !isError(v.Type()) || f.files.Position(name.Pos()).Filename == "generated":
		return errorVariable{}, false
	case f.defined[v] != "":
		return errorVariable{id: f.defined[v]}, true
	case f.state.Variables[name.Name].Name != "":
		return errorVariable{id: name.Name}, true
	}
	return errorVariable{local: v}, true
}

// survey adds to f.results and f.shared what it finds in a declaration.
func (f *errorFlow) survey(decl ast.Decl) {
	ast.PreorderStack(decl, nil, func(node ast.Node, stack []ast.Node) bool {
		if call, target := f.assignedError(node); call != nil {
			if _, body := innermostFunction(stack); body != nil {
				f.results = append(f.results, errorResult{node, call, target, body})
			}
		}
		if v, ok := f.variable(node); ok && !f.isPrivate(v, stack) {
			f.shared[v] = true
		}
		if address, ok := node.(*ast.UnaryExpr); ok && address.Op == token.AND {
			if v, ok := f.variable(ast.Unparen(address.X)); ok {
				f.shared[v] = true
			}
		}
		return true
	})
}

// innermostFunction returns the last function in a stack of nodes and its body, or nil.
func innermostFunction(stack []ast.Node) (ast.Node, *ast.BlockStmt) {
	for _, node := range slices.Backward(stack) {
		switch function := node.(type) {
		case *ast.FuncDecl:
			return function, function.Body
		case *ast.FuncLit:
			return function, function.Body
		}
	}
	return nil, nil
}

// isPrivate reports whether a mention of a variable is in the function to which that belongs. Those of the notebook
// belong to the cell. A named result also belongs to the caller.
func (f *errorFlow) isPrivate(v errorVariable, stack []ast.Node) bool {
	function, _ := innermostFunction(stack)
	if v.id != "" {
		return function == f.main()
	}
	isResult := v.local.(*types.Var).Kind() == types.ResultVar
	return function != nil && encloses(function, v.local.Pos()) && !isResult
}

// isInStoredFunc reports whether a func value of an earlier cell reads a variable.
func (f *errorFlow) isInStoredFunc(v errorVariable) bool {
	if v.id == "" {
		return false
	}
	mark := latestMark(f.state.Variables[v.id].Name)
	for _, code := range f.state.Code {
		if strings.Contains(code.Text, mark) {
			return true
		}
	}
	return false
}

// sidesOf returns the two sides of a node if it gives variables new values, regardless of their old ones.
func sidesOf(node ast.Node) (targets, values []ast.Expr) {
	switch n := node.(type) {
	case *ast.AssignStmt:
		if n.Tok == token.ASSIGN || n.Tok == token.DEFINE {
			return n.Lhs, n.Rhs
		}
	case *ast.ValueSpec:
		for _, name := range n.Names {
			targets = append(targets, name)
		}
		return targets, n.Values
	}
	return nil, nil
}

// assignedError returns the call and the last target, if a node assigns an error beside other results to a name.
func (p *program) assignedError(node ast.Node) (*ast.CallExpr, *ast.Ident) {
	targets, values := sidesOf(node)
	if len(targets) < 2 || len(values) != 1 {
		return nil, nil
	}
	target, isName := targets[len(targets)-1].(*ast.Ident)
	call := p.failingCall(values[0])
	if !isName || call == nil {
		return nil, nil
	}
	return call, target
}

// reachesUse reports whether a path leads from an assignment to a use of the value that it gives v.
func (f *errorFlow) reachesUse(result errorResult, v errorVariable) bool {
	if f.graphs[result.function] == nil {
		f.graphs[result.function] = cfg.New(result.function, func(*ast.CallExpr) bool { return true })
	}
	for _, block := range f.graphs[result.function].Blocks {
		if i := slices.Index(block.Nodes, result.node); i >= 0 {
			return f.isUsedFrom(block, i+1, v, map[*cfg.Block]bool{})
		}
	}
	return true
}

// isUsedFrom reports whether v may be read before it is replaced, starting at a node of a block.
func (f *errorFlow) isUsedFrom(block *cfg.Block, start int, v errorVariable, seen map[*cfg.Block]bool) bool {
	for _, node := range block.Nodes[start:] {
		reads, replaces := f.access(node, v)
		if reads || replaces {
			return reads
		}
	}
	for _, next := range block.Succs {
		if seen[next] {
			continue
		}
		seen[next] = true
		if f.isUsedFrom(next, 0, v, seen) {
			return true
		}
	}
	return false
}

// access reports whether a node of a control-flow graph reads v, and whether it is certain to replace its value.
func (f *errorFlow) access(node ast.Node, v errorVariable) (reads, replaces bool) {
	targets, values := sidesOf(node)
	for part := range ast.Preorder(node) {
		if other, ok := f.variable(part); !ok || other != v {
			continue
		}
		if slices.Contains(targets, part.(ast.Expr)) {
			replaces = true
		} else {
			reads = true
		}
	}
	// The graph has all the cases of a select statement in a row, although only one of them assigns.
	if len(values) == 1 {
		if receive, ok := ast.Unparen(values[0]).(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
			return reads, false
		}
	}
	return reads, replaces
}

// unreadChecks returns the calls of keep.Unread that must follow a statement, each after a semicolon.
func (in *instrumenter) unreadChecks(statement ast.Node, s scope) string {
	if s.untracked {
		return ""
	}
	switch n := statement.(type) {
	case *ast.LabeledStmt:
		return in.unreadChecks(n.Stmt, s)
	case *ast.DeclStmt:
		var checks strings.Builder
		for _, spec := range n.Decl.(*ast.GenDecl).Specs {
			checks.WriteString(in.unreadChecks(spec, s))
		}
		return checks.String()
	}
	result, ok := in.unread[statement]
	if !ok {
		return ""
	}
	value := result.target.Name
	if id := in.variableOf(result.target); id != "" {
		value = "*" + id + ".Set()" // Get would make the old value an input of the statement's recipe
	}
	return fmt.Sprintf(";%s%s.Unread(%q, %s)%s", in.directiveAt(statement.Pos()), keepName,
		in.calleeText(result.call), value, in.directiveAt(statement.End()))
}
