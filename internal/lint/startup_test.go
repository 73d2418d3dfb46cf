package lint

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

// otherPrograms lists the folders that are not linked into the command fence.
var otherPrograms = []string{"cmd/fence-kernel", "cmd/fence/internal/clitest", "internal/lint", "scripts", "test"}

// checkStartUp finds patterns that are compiled when a package is initialised, also by way of its own functions. Every
// command would pay for them.
func checkStartUp(p *pkg) (findings []string) {
	if slices.ContainsFunc(otherPrograms, func(dir string) bool { return strings.HasPrefix(p.dir+"/", dir+"/") }) {
		return nil
	}
	var pending []ast.Node
	functions := map[string]*ast.FuncDecl{} // those not yet visited
	for _, s := range p.sources {
		for _, d := range s.file.Decls {
			switch f, isFunction := d.(*ast.FuncDecl); {
			case s.test:
			case !isFunction:
				pending = append(pending, d)
			case f.Recv == nil && f.Name.Name == "init":
				pending = append(pending, f.Body)
			case f.Recv == nil && f.Body != nil:
				functions[f.Name.Name] = f
			}
		}
	}
	for i := 0; i < len(pending); i++ {
		ast.Inspect(pending[i], func(node ast.Node) bool {
			call, isCall := node.(*ast.CallExpr)
			if !isCall {
				_, runsLater := node.(*ast.FuncLit)
				return !runsLater
			}
			switch f := call.Fun.(type) {
			case *ast.FuncLit:
				pending = append(pending, f.Body)
			case *ast.Ident:
				if called := functions[f.Name]; called != nil {
					pending = append(pending, called.Body)
					delete(functions, f.Name)
				}
			case *ast.SelectorExpr:
				if id, ok := f.X.(*ast.Ident); ok && id.Name == "regexp" && strings.Contains(f.Sel.Name, "Compile") {
					at := p.fset.Position(call.Pos())
					findings = append(findings, fmt.Sprintf("%s:%d: a pattern is compiled at start-up: "+
						"use lazyregexp.New", at.Filename, at.Line))
				}
			}
			return true
		})
	}
	return findings
}
