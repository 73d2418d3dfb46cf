package cells

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

func effectCall(name string) string { return fmt.Sprintf("%s.Effect(%q);", keepName, name) }

// guards returns the statements that precede one in a list. They report its side effect, and mention the generated code
// for the variables of libraries that it uses, so that the program registers these. Nested lists have their own guards.
func (in *instrumenter) guards(statement ast.Stmt, s scope) string {
	var effect, variation string
	var mentions []string
	ast.PreorderStack(statement, nil, func(node ast.Node, stack []ast.Node) bool {
		if len(stack) > 0 && isListed(node, stack[len(stack)-1]) {
			return false
		}
		for _, target := range assignedBy(node) {
			if v := in.rootOf(target); v != nil && (in.isLibraryVariable(v) || in.isSetup(v)) {
				effect = cmp.Or(effect, "an assignment to "+nameOf(v))
				mentions = append(mentions, in.setting(target))
			} else if v != nil && s.inFunc {
				marker := Code{Kind: assignmentCode, Text: "const $ = `" + v.Name() + "`", Label: v.Name()}
				mentions = append(mentions, in.state.addCode(marker))
			}
		}
		switch n := node.(type) {
		case *ast.UnaryExpr:
			if n.Op == token.AND {
				mentions = append(mentions, in.setting(n.X))
			}
		case *ast.BranchStmt:
			if n.Tok == token.GOTO { // it skips the guards of its target
				effect = cmp.Or(effect, "goto")
			}
		case *ast.Ident:
			object := in.info.Uses[n]
			effect = cmp.Or(effect, in.effectOf(object))
			mentions = append(mentions, in.global(object))
			if varies(object) {
				variation = nameOf(object)
			}
		}
		return true
	})
	var text strings.Builder
	for _, name := range distinct(mentions) {
		if name != "" {
			text.WriteString("_ = " + name + ";")
		}
	}
	if effect != "" && s.inFunc {
		fmt.Fprintf(&text, "%s.EffectInFunc(%q);", keepName, effect)
	} else if effect != "" {
		text.WriteString(effectCall(effect))
	} else if variation != "" {
		fmt.Fprintf(&text, "%s.Varies(%q);", keepName, variation)
	}
	return text.String()
}

// assignedBy returns the targets of a node if it is an assignment, an increment or a decrement.
func assignedBy(node ast.Node) []ast.Expr {
	switch n := node.(type) {
	case *ast.AssignStmt:
		return n.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{n.X}
	}
	return nil
}

// isListed reports whether a node is an element of a statement list.
func isListed(node, parent ast.Node) bool {
	switch node.(type) {
	case *ast.CaseClause, *ast.CommClause:
		return false
	}
	statement, isStatement := node.(ast.Stmt)
	switch p := parent.(type) {
	case *ast.BlockStmt, *ast.CaseClause:
		return isStatement
	case *ast.CommClause:
		return statement != p.Comm
	}
	return false
}

// effectOf returns the name of the side effect that using an object may have, or "". The notebook's own functions have
// none, because they have guards.
func (in *instrumenter) effectOf(object types.Object) string {
	switch {
	case object == nil:
		return ""
	case object.Pkg() != in.pkg && !in.state.isHarmless(object):
		return nameOf(object)
	case object.Pkg() != in.pkg:
		return ""
	}
	switch o := object.(type) {
	case *types.Func:
		// Files that the user has added have no guards, and any library's type may implement an interface.
		receiver := o.Signature().Recv()
		isAbstract := receiver != nil && types.IsInterface(receiver.Type())
		if !encloses(in.file, o.Pos()) || isAbstract && (isWriter(o) || databaseMethod.MatchString(o.Name())) {
			return nameOf(o)
		}
	case *types.TypeName:
		if !encloses(in.file, o.Pos()) {
			return nameOf(o)
		}
	case *types.Var:
		if _, isBasic := indirect(o.Type()).Underlying().(*types.Basic); in.isSetup(o) && !isBasic {
			return "a use of the top-level variable " + o.Name() // an init function may have opened it
		}
		if t := namedType(o.Type()); t != nil { // a harmless library may call its methods
			return in.effectOf(t)
		}
	}
	return ""
}

func (in *instrumenter) isSetup(v *types.Var) bool {
	return v.Parent() == in.pkg.Scope() && slices.Contains(in.state.Setup, v.Name())
}

func (in *instrumenter) isLibraryVariable(object types.Object) bool {
	_, ok := object.(*types.Var)
	return ok && isTopLevel(object) && object.Pkg() != in.pkg
}

// global returns the generated code for a library's variable, or "" for any other object.
func (in *instrumenter) global(object types.Object) string {
	if !in.isLibraryVariable(object) {
		return ""
	}
	return in.state.addGlobal("&"+qualifiedName(object), in.effectOf(object))
}

func (s State) addGlobal(pointer, effect string) string {
	return s.addCode(Code{Kind: globalCode, Text: "func $() interface{} { return " + pointer + " }", Effect: effect})
}

// containerOf returns x in an expression such as x.f, x[i], *x or (x), or else nil.
func containerOf(e ast.Expr) ast.Expr {
	switch e := e.(type) {
	case *ast.SelectorExpr:
		return e.X
	case *ast.IndexExpr:
		return e.X
	case *ast.StarExpr:
		return e.X
	case *ast.ParenExpr:
		return e.X
	}
	return nil
}

// rootOf returns the package-level variable of which an expression is a part, or nil.
func (p *program) rootOf(e ast.Expr) *types.Var {
	for ; e != nil; e = containerOf(e) {
		name, _ := e.(*ast.Ident)
		if selector, ok := e.(*ast.SelectorExpr); ok {
			name = selector.Sel
		}
		if v, ok := p.info.ObjectOf(name).(*types.Var); ok && isTopLevel(v) {
			return v
		}
	}
	return nil
}

// setting returns the generated code for the variable or field of a library that contains an expression, or "".
func (in *instrumenter) setting(e ast.Expr) string {
	if v := in.rootOf(e); v == nil || !in.isLibraryVariable(v) {
		return ""
	}
	for contains[*ast.IndexExpr](e) { // a later program cannot evaluate the index
		e = containerOf(e)
	}
	path := types.ExprString(e)
	return in.state.addCode(Code{Kind: settingCode, Text: "func $() interface{} { return &" + path + " }",
		Label: withUsersNames(path)})
}
