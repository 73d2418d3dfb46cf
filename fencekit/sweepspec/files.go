package sweepspec

import (
	"strings"

	"fence/fencekit"
	"fence/fencekit/recordings"
	"fence/internal/expr"
)

// ReadFiles reads the recordings that a value of a parameter names, so that open sees every input, and returns what was
// assumed about them. The value may have expressions. Errors are left to the model, which reads the files again.
func ReadFiles(parameter, value string, open fencekit.Opener) (remarks []string) {
	for _, call := range expr.Files(value) {
		d, _ := recordings.ParserFor(strings.TrimSpace(parameter), open).Parse(call)
		remarks = append(remarks, d.Remarks()...)
	}
	return remarks
}
