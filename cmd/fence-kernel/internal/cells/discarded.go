package cells

import (
	"fmt"
	"go/ast"
	"go/types"
	"strings"
)

// This file warns of the results that a statement throws away.

// failingCall returns an expression if it is a call whose last result is an error that is worth a warning, or else nil.
func (p *program) failingCall(e ast.Expr) *ast.CallExpr {
	call, ok := ast.Unparen(e).(*ast.CallExpr)
	if !ok || p.info.Types[call.Fun].IsType() || isPrint(p.info.Uses[calleeName(call)]) {
		return nil
	}
	results := p.resultsOf(e)
	if len(results) == 0 || !isError(results[len(results)-1]) {
		return nil
	}
	return call
}

// returnsError reports whether a statement is only a [program.failingCall].
func (p *program) returnsError(node ast.Stmt) bool {
	e, ok := node.(*ast.ExprStmt)
	return ok && p.failingCall(e.X) != nil
}

// calleeText returns what a message calls the function of a call.
func (p *program) calleeText(call *ast.CallExpr) string {
	if callee := p.info.Uses[calleeName(call)]; callee != nil {
		return withUsersNames(nameOf(callee))
	}
	return "the call"
}

// checkingError returns the rewritten text of a statement. If that drops an error, it returns a block that passes the
// error to keep.Dropped.
func (in *instrumenter) checkingError(node ast.Stmt, text string, s scope) string {
	if s.untracked || !in.returnsError(node) {
		return text
	}
	call := in.failingCall(node.(*ast.ExprStmt).X)
	blanks := strings.Repeat("_, ", len(in.resultsOf(call))-1)
	return fmt.Sprintf("{%s%s := %s;%s%s.Dropped(%q, %[2]s)}%[7]s", blanks, errorName, text, in.directiveAt(node.Pos()),
		keepName, in.calleeText(call), in.directiveAt(node.End()))
}

// discardedResults returns a warning for each call in a statement whose figure, table or frame is thrown away. Their
// methods return copies, so such a call has no effect. isShown is true if the statement's own value is shown.
func (p *program) discardedResults(s *statement, isShown bool) (warnings []string) {
	for node := range ast.Preorder(s.node) {
		e, ok := node.(*ast.ExprStmt)
		if !ok || node == s.node && (isShown || s.Silent) {
			continue
		}
		call, ok := e.X.(*ast.CallExpr)
		results := p.resultsOf(e.X)
		if !ok || len(results) == 0 || !isNamed(results[0], "study.Figure", "study.Table", "frame.Frame") {
			continue
		}
		callee := p.info.Uses[calleeName(call)]
		if callee == nil || !isFence(callee) { // the notebook's own function may be called for its effects
			continue
		}
		target, value := "x :=", "…"
		if v := p.chainStart(call); v != nil && types.Identical(v.Type(), results[0]) {
			target = v.Name() + " ="
		}
		if p.returnsError(e) {
			value = "nb.Must(…)"
		}
		line := s.Line + strings.Count(s.Text[:e.Pos()-s.node.Pos()], "\n")
		warnings = append(warnings, fmt.Sprintf("%s: the result of %s is neither kept nor shown. "+
			"Keep it with %s %s, or show it with nb.Show(%[4]s).", placeOf(0, line), callee.Name(), target, value))
	}
	return warnings
}

// chainStart returns the variable x in a chain of calls such as x.f().g(), or nil.
func (p *program) chainStart(e ast.Expr) *types.Var {
	switch e := e.(type) {
	case *ast.CallExpr:
		return p.chainStart(e.Fun)
	case *ast.SelectorExpr:
		return p.chainStart(e.X)
	case *ast.Ident:
		v, _ := p.info.Uses[e].(*types.Var)
		return v
	}
	return nil
}
