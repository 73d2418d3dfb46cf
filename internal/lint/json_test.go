package lint

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

// mayEncodeJSON lists the files and folders that may call the encoders of encoding/json. They write no data files.
var mayEncodeJSON = []string{"internal/jsonio/", "cmd/fence-kernel/", "cmd/fence/internal/lab/", "scripts/", "test/",
	"internal/notebook/", "internal/input/envelope/envelopetest/", "fencekit/nb/tweak.go", "fencekit/nb/widgets.go"}

// checkJSONEncoders keeps the bytes of data files independent of the release of Go.
func checkJSONEncoders(p *pkg) (findings []string) {
	for _, s := range p.sources {
		if s.test || slices.ContainsFunc(mayEncodeJSON,
			func(path string) bool { return strings.HasPrefix(s.name, path) }) {
			continue
		}
		for node := range ast.Preorder(s.file) {
			selector, ok := node.(*ast.SelectorExpr)
			if !ok || !slices.Contains([]string{"Marshal", "MarshalIndent", "NewEncoder"}, selector.Sel.Name) {
				continue
			}
			if id, ok := selector.X.(*ast.Ident); ok && id.Name == "json" {
				findings = append(findings, fmt.Sprintf("%s:%d: json.%s differs between releases: use internal/jsonio",
					s.name, p.fset.Position(node.Pos()).Line, selector.Sel.Name))
			}
		}
	}
	return findings
}
