package cells

import (
	"fmt"
	"go/ast"
	"go/types"
	"strings"
)

// This file warns of the results that a statement throws away.

// returnsError reports whether a statement is a call whose last result is an error that is worth a warning.
func (p *program) returnsError(node ast.Stmt) bool {
	e, ok := node.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, isCall := ast.Unparen(e.X).(*ast.CallExpr)
	results := p.resultsOf(e.X)
	return isCall && !p.info.Types[call.Fun].IsType() && len(results) > 0 && isError(results[len(results)-1]) &&
		!isPrint(p.info.Uses[calleeName(call)])
}

// checkingError returns the rewritten text of a statement. If that drops an error, it returns a block that passes the
// error to keep.Dropped.
func (in *instrumenter) checkingError(node ast.Stmt, text string, s scope) string {
	if s.untracked || !in.returnsError(node) {
		return text
	}
	call, name := ast.Unparen(node.(*ast.ExprStmt).X).(*ast.CallExpr), "the call"
	if callee := in.info.Uses[calleeName(call)]; callee != nil {
		name = withUsersNames(nameOf(callee))
	}
	blanks := strings.Repeat("_, ", len(in.resultsOf(call))-1)
	return fmt.Sprintf("{%s%s := %s;%s%s.Dropped(%q, %[2]s)}%[7]s", blanks, errorName, text, in.directiveAt(node.Pos()),
		keepName, name, in.directiveAt(node.End()))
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
