package cells

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

// Each use of a notebook's variable normally looks it up, which makes a numeric loop seven times slower. So a loop
// looks up its variables once, before it starts. If nothing else can change a variable meanwhile, the loop also
// works on a local copy, which the compiler can keep in a register. Each assignment to the copy is written back at
// once, because a panic or an interrupt may end the loop.
//
// A loop need not use all the variables that it mentions, so it must not fail for one that has no value. It is
// therefore written twice, and runs in its plain form unless all of them are ready.

// hoisting says how a loop reaches a variable.
type hoisting int

const (
	notHoisted hoisting = iota
	byPointer
	byCopy
)

// The local names of a hoisted variable begin with these.
const pointerPrefix, copyPrefix = "fencePointer_", "fenceCopy_"

// variable returns the expression for the variable with an ID.
func (in *instrumenter) variable(id string, s scope) string {
	name := in.state.Variables[id].Name
	switch s.hoisted[id] {
	case byPointer:
		return "(*" + pointerPrefix + name + ")"
	case byCopy:
		return copyPrefix + name
	}
	return s.lateBound(name, readOf(id))
}

// loop rewrites a for statement that is an element of a statement list.
func (in *instrumenter) loop(node ast.Stmt, s scope) string {
	// A label cannot be written twice, and the marks of [State.unhoist] cannot be nested.
	if s.plainLoops || contains[*ast.LabeledStmt](node) || contains[*ast.FuncLit](node) {
		return in.rewrite(node, s)
	}
	lookups, inner := in.hoist(node, s)
	if lookups == "" {
		return in.rewrite(node, s)
	}
	fast := "{" + lookups + in.rewrite(node, inner) + "}"
	if len(s.hoisted) > 0 { // an enclosing loop has found all variables ready
		return fast
	}
	ids := slices.Sorted(maps.Keys(inner.hoisted))
	fast = "if " + strings.Join(ids, ".Ready() && ") + ".Ready() " + fast + " else "
	if s.inFunc && !s.pinned {
		fast = "/*fenceHoisted " + strings.Join(ids, " ") + "*/" + fast + "/*fencePlain*/"
	}
	s.plainLoops = true
	return fast + "{" + in.directiveAt(node.Pos()) + in.rewrite(node, s) + "}"
}

var hoistedLoop = lazyregexp.New(`(?s)/\*fenceHoisted ([^*]+)\*/.*?/\*fencePlain\*/`)

// unhoist leaves only the plain form of each loop in stored code that has hoisted a variable whose name now means
// something else. A constant has no address, and a copy of it would have another type.
func (s State) unhoist(code string) string {
	return hoistedLoop.ReplaceAllStringFunc(code, func(fast string) string {
		for id := range strings.FieldsSeq(hoistedLoop.FindStringSubmatch(fast)[1]) {
			if s.Names[s.Variables[id].Name] != id {
				return ""
			}
		}
		return fast
	})
}

// hoist returns the statements that look up the variables of a loop, and the scope for that loop.
func (in *instrumenter) hoist(loop ast.Stmt, s scope) (lookups string, inner scope) {
	wanted := in.variablesOfLoop(loop)
	inner = s
	inner.hoisted = maps.Collect(maps.All(s.hoisted))
	for _, id := range slices.Sorted(maps.Keys(wanted)) {
		name, value := in.state.Variables[id].Name, in.variable(id, s)
		if s.hoisted[id] >= wanted[id] {
			continue
		}
		if s.hoisted[id] == notHoisted {
			lookups += fmt.Sprintf("%s := &%s; _ = %[1]s;", pointerPrefix+name, value)
		}
		if wanted[id] == byCopy {
			lookups += fmt.Sprintf("%s := %s; _ = %[1]s;", copyPrefix+name, value)
		}
		inner.hoisted[id] = wanted[id]
	}
	return lookups, inner
}

// variablesOfLoop returns how a loop may reach each variable.
func (in *instrumenter) variablesOfLoop(loop ast.Stmt) map[string]hoisting {
	wanted := map[string]hoisting{}
	isClosed := true
	inHeaders := map[string]bool{} // assigned in the header of a statement, where a copy cannot be written back
	ast.PreorderStack(loop, []ast.Node{nil}, func(node ast.Node, stack []ast.Node) bool {
		isClosed = isClosed && !in.mayChangeVariables(node)
		for _, id := range in.assignedBy(node) {
			_, isRange := node.(*ast.RangeStmt)
			inHeaders[id] = inHeaders[id] || isRange || !isListed(node, stack[len(stack)-1])
		}
		if id := in.variableOf(node); id != "" {
			wanted[id] = hoistingFor(in.info.TypeOf(node.(ast.Expr)))
		}
		return true
	})
	for id := range wanted {
		if !isClosed || inHeaders[id] {
			wanted[id] = min(wanted[id], byPointer)
		}
	}
	return wanted
}

// hoistingFor returns the fastest way to reach a variable of a type. One that may be impossible to store is not
// hoisted, since only a cell that really uses it may fail. A bool is not copied, since a loop may wait for it.
func hoistingFor(t types.Type) hoisting {
	if !isData(t, 0) {
		return notHoisted
	}
	switch u := t.Underlying().(type) {
	case *types.Slice:
		return byCopy
	case *types.Basic:
		if u.Info()&types.IsBoolean == 0 {
			return byCopy
		}
	}
	return byPointer
}

// isData reports whether a type consists of numbers, strings, booleans and random generators. It gives up on a
// recursive type.
func isData(t types.Type, depth int) bool {
	if depth > 5 {
		return false
	}
	switch u := t.Underlying().(type) {
	case *types.Basic:
		return u.Info()&types.IsConstType != 0
	case *types.Slice:
		return isData(u.Elem(), depth+1)
	case *types.Array:
		return isData(u.Elem(), depth+1)
	case *types.Pointer:
		return isNamed(u.Elem(), "math/rand.Rand", "math/rand/v2.Rand") || isData(u.Elem(), depth+1)
	case *types.Map:
		return isData(u.Key(), depth+1) && isData(u.Elem(), depth+1)
	case *types.Struct:
		return !slices.ContainsFunc(slices.Collect(u.Fields()), func(f *types.Var) bool {
			return !isData(f.Type(), depth+1)
		})
	}
	return false
}

// numericPackages have only functions that cannot reach a variable of the notebook.
var numericPackages = []string{"math", "math/bits", "math/cmplx"}

// mayChangeVariables reports whether a node may change a number or a slice other than through the name of its variable,
// or may wait for a goroutine that does.
func (in *instrumenter) mayChangeVariables(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.StarExpr, *ast.SendStmt:
		return true
	case *ast.UnaryExpr:
		return n.Op == token.AND || n.Op == token.ARROW
	case *ast.SelectorExpr: // a method may take the address of its receiver
		selection := in.info.Selections[n]
		return selection != nil && selection.Kind() != types.FieldVal
	case *ast.RangeStmt:
		switch in.info.TypeOf(n.X).Underlying().(type) {
		case *types.Signature, *types.Chan, *types.Interface: // the last is a type parameter
			return true
		}
	case *ast.CallExpr:
		f, isFunction := in.info.Uses[calleeName(n)].(*types.Func)
		isNumeric := isFunction && f.Pkg() != nil && slices.Contains(numericPackages, f.Pkg().Path())
		return !isNumeric && !in.info.Types[n.Fun].IsType() && !in.info.Types[n.Fun].IsBuiltin()
	}
	return false
}

// assignedBy returns the IDs of the variables to which a node itself assigns.
func (in *instrumenter) assignedBy(node ast.Node) (ids []string) {
	targets := assignedBy(node)
	if loop, ok := node.(*ast.RangeStmt); ok {
		targets = []ast.Expr{loop.Key, loop.Value}
	}
	for _, target := range targets {
		if id := in.variableOf(ast.Unparen(target)); id != "" {
			ids = append(ids, id)
		}
	}
	return ids
}

// writeBack returns the statements that follow an assignment to copies.
func (in *instrumenter) writeBack(node ast.Stmt, s scope) (text string) {
	for _, id := range in.assignedBy(node) {
		if name := in.state.Variables[id].Name; s.hoisted[id] == byCopy {
			text += fmt.Sprintf(";*%s = %s", pointerPrefix+name, copyPrefix+name)
		}
	}
	return text
}
