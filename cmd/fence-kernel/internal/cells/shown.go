package cells

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
)

const errorName = "fenceError"

// shown returns names for the values of the last statement, if they are to be shown or checked.
func (r *resolver) shown(last *statement) []string {
	e, ok := last.node.(*ast.ExprStmt)
	if !ok || !r.plan.Bare {
		return nil
	}
	call, isCall := ast.Unparen(e.X).(*ast.CallExpr)
	if isCall && isPrint(r.info.Uses[calleeName(call)]) {
		return nil
	}
	var names []string
	results := r.resultsOf(e.X)
	for i, t := range results {
		switch {
		case isCall && i == len(results)-1 && isError(t):
			names = append(names, errorName)
		case last.Silent:
			names = append(names, "_")
		default:
			names = append(names, fmt.Sprint("fenceValue", i))
		}
	}
	if last.Silent && !slices.Contains(names, errorName) {
		return nil
	}
	return names
}

// isPrint reports whether a function prints, and returns only the number of bytes.
func isPrint(callee types.Object) bool {
	return callee != nil && slices.Contains([]string{"fmt.Print", "fmt.Printf", "fmt.Println", "fmt.Fprint",
		"fmt.Fprintf", "fmt.Fprintln"}, nameOf(callee))
}

// showCalls returns the statements that check and show the results of [resolver.shown].
func (r *resolver) showCalls(last *statement, results []string) (calls string) {
	if slices.Contains(results, errorName) {
		calls = keepName + ".Check(" + errorName + ")\n"
	}
	values := slices.DeleteFunc(results, func(name string) bool { return name == errorName || name == "_" })
	switch {
	case len(values) == 1 && isPlain(r.resultsOf(last.node.(*ast.ExprStmt).X)[0]):
		calls += keepName + ".Show(" + values[0] + ")\n" // linking package nb would double the time of the cell
	case len(values) > 0:
		calls += codec.Alias(module+"/fencekit/nb") + ".Show(" + strings.Join(values, ", ") + ")\n"
	}
	return calls
}

// isPlain reports whether a type is a predeclared number, string or bool, which nb.Show shows as package fmt does.
func isPlain(t types.Type) bool {
	basic, ok := types.Unalias(t).(*types.Basic)
	return ok && basic.Info()&types.IsConstType != 0
}
