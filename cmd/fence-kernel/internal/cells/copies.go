package cells

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
	"strings"
)

// This file copies parts of a cell into top-level declarations. Later programs include those that their values need.

// addCopy adds the declaration with a name, unless this program has done so. write may need that declaration itself.
func (in *instrumenter) addCopy(name string, write func() Code) {
	if !in.written[name] {
		in.written[name] = true
		in.state.Code[name] = write()
	}
}

// outerNames returns the local objects that are used inside a node, but declared outside it.
func (in *instrumenter) outerNames(root ast.Node, except ...*ast.Ident) (outer []types.Object) {
	for node := range ast.Preorder(root) {
		id, _ := node.(*ast.Ident)
		object := in.info.Uses[id]
		if _, isPackage := object.(*types.PkgName); object == nil || isPackage || slices.Contains(except, id) {
			continue
		}
		isLocal := object.Pkg() == in.pkg && !in.isVisible(object)
		if isLocal && !encloses(root, object.Pos()) && !slices.Contains(outer, object) {
			outer = append(outer, object)
		}
	}
	return outer
}

// closure rewrites a function literal so that its values can be stored. That is impossible if it depends on a local
// type or a type parameter.
func (in *instrumenter) closure(f *ast.FuncLit, s scope) string {
	s.pinned = false
	site := in.site(in.globalsIn(f.Body))
	var captured []*types.Var
	var parameters, constants string
	for _, object := range in.outerNames(f) {
		if c, ok := object.(*types.Const); ok && in.canName(c.Type()) {
			constants += in.constantDeclaration(c.Name(), c) + ";"
			continue
		}
		v, ok := object.(*types.Var)
		if !ok || !in.canName(v.Type()) {
			return keepName + ".Unregistered(" + in.literal(f, s, site+".Enter();") + ")"
		}
		captured = append(captured, v)
		parameters += v.Name() + " *" + in.typeText(v.Type()) + ","
	}
	name := codeName(parameters + constants + in.sourceOf(f))
	probed := func(s scope) string {
		pointers := ""
		for _, v := range captured {
			if slices.Contains(s.captured, v) {
				pointers += ", " + v.Name()
			} else {
				pointers += ", &" + v.Name()
			}
		}
		prologue := fmt.Sprintf("if %s.Enter() { %s.Reveal(%q%s) };", site, keepName, name, pointers)
		return keepName + ".Literal(" + in.literal(f, s, prologue) + ")"
	}
	in.addCopy(name, func() Code {
		return Code{Kind: funcCode, Text: fmt.Sprintf("func %s(%s) interface{} { %s return %s%s }", name, parameters,
			constants, in.directiveAt(f.Pos()), probed(scope{captured: captured})), Label: in.nameOfLiteral(f)}
	})
	return probed(s)
}

// nameOfLiteral returns the name to which a function literal is assigned, or "".
func (in *instrumenter) nameOfLiteral(f *ast.FuncLit) string {
	for node := range ast.Preorder(in.file) {
		if a, ok := node.(*ast.AssignStmt); ok {
			if i := slices.Index(a.Rhs, ast.Expr(f)); i >= 0 {
				return withUsersNames(types.ExprString(a.Lhs[i]))
			}
		}
	}
	return ""
}

// funcValue returns the text of an expression. If the expression is a declared function or a method expression, it
// registers the value, so that it can be stored. id is the last name in the expression.
func (in *instrumenter) funcValue(e ast.Expr, id *ast.Ident, text string) string {
	f, ok := in.info.Uses[id].(*types.Func)
	selector, _ := e.(*ast.SelectorExpr)
	selection := in.info.Selections[selector]
	if !ok || f.Signature().TypeParams().Len() > 0 ||
		selection != nil && !in.canName(selection.Recv()) {
		return text
	}
	if declaration := in.functions[f]; declaration != nil { // the value outlives an edit of the function
		text = in.copyFunction(declaration, false)
	}
	name := codeName(text)
	text = fmt.Sprintf("%s.Named(%q, %s)", keepName, name, text)
	in.state.Code[name] = Code{Kind: funcCode, Text: "func " + name + "() interface{} { return " + text + " }",
		Effect: in.effectOf(f)}
	return text
}

// copyFunction returns the name of a copy of a top-level function.
func (in *instrumenter) copyFunction(f *ast.FuncDecl, pinned bool) string {
	name := codeName(in.sourceOf(f))
	if pinned {
		name = codeName(in.version + " " + f.Name.Name)
	}
	in.addCopy(name, func() Code {
		signature := in.directiveAt(f.Name.End()) + in.between(f.Name.End(), f.Body.Pos())
		return Code{Text: "func " + name + signature + in.functionBody(f.Body, scope{pinned: pinned}),
			Label: f.Name.Name}
	})
	return name
}

// copyConstant returns the name of a constant that has today's value of c.
func (in *instrumenter) copyConstant(c *types.Const) string {
	if !in.canName(c.Type()) {
		return c.Name()
	}
	return in.state.addCode(Code{Text: in.constantDeclaration("$", c)})
}

// untypedZeros give an untyped constant its kind.
var untypedZeros = map[types.BasicKind]string{
	types.UntypedRune: `'\x00' + `, types.UntypedFloat: "0.0 + ", types.UntypedComplex: "0i + ",
}

func (in *instrumenter) constantDeclaration(name string, c *types.Const) string {
	if basic, ok := c.Type().(*types.Basic); ok && basic.Info()&types.IsUntyped != 0 {
		return "const " + name + " = " + untypedZeros[basic.Kind()] + constantText(c.Val())
	}
	return "const " + name + " " + in.typeText(c.Type()) + " = " + constantText(c.Val())
}

// constantText returns a constant expression with exactly the given value.
func constantText(value constant.Value) string {
	switch value.Kind() {
	case constant.Float:
		return strings.Replace(value.ExactString(), "/", ".0/", 1)
	case constant.Complex:
		return constantText(constant.Real(value)) + " + 1i * " + constantText(constant.Imag(value))
	}
	return value.ExactString()
}

// copyStatement returns the name of a function that repeats a statement of the cell, or else what prevents that. Both
// are "" for a defer statement, which a recipe leaves out. uses is the block that follows it in the plain program.
func (in *instrumenter) copyStatement(node ast.Stmt, uses string) (name, obstacle string) {
	if _, ok := node.(*ast.DeferStmt); ok {
		return "", ""
	}
	if deferredCalls(node) != nil {
		return "", "a deferred call"
	}
	for part := range ast.Preorder(in.main()) {
		jump, ok := part.(*ast.BranchStmt)
		if ok && jump.Label != nil && encloses(node, jump.Pos()) != encloses(node, in.info.Uses[jump.Label].Pos()) {
			return "", "goto"
		}
	}
	if outer := in.outerNames(node, definedBy(node)...); outer != nil {
		return "", "the definition of " + outer[0].Name()
	}
	body := ""
	for _, defined := range definedBy(node) {
		if id := in.state.Names[defined.Name]; id != "" && in.info.Defs[defined] == nil {
			body += defined.Name + " := " + id + ".Zero();"
		}
	}
	body += in.directiveAt(node.Pos()) + in.statement(node, scope{pinned: true}) + ";" + uses + in.binds(node)
	var inClosures []string
	for part := range ast.Preorder(node) {
		if _, ok := part.(*ast.FuncLit); ok {
			inClosures = append(inClosures, identifiersOf(in.sourceOf(part))...)
		}
	}
	inputs := slices.DeleteFunc(identifiersOf(body), func(name string) bool {
		return in.state.Variables[name].Name == "" || slices.Contains(inClosures, name)
	})
	return in.state.addCode(Code{Kind: statementCode, Text: "func $() {" + body + "}", Inputs: inputs}), ""
}
