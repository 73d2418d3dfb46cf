package cli_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// A longtable stops LaTeX in two columns, and a tabular that is not measured may be wider than its float.
func TestLaTeXTablesAreFittedFloats(t *testing.T) {
	for _, args := range []string{
		"margin --trials 2", "margin --trials 2 --wide", "costs mutex --runs 1 -n 2,3,4,5", "columns",
		"costs multicast --runs 1 -n 3", // several columns are headed "formula"
		"trials --trials 50", "run checkout", "advise", "grid --vary lease=2s,3s --vary margin=0s,1s --trials 2",
	} {
		text := MustRun(t, append(Words(args), "-f", "tex")...)
		tables := strings.Count(text, `\toprule`)
		if tables == 0 || strings.Contains(text, "longtable") || strings.Count(text, `\usebox0`) != tables ||
			strings.Count(text, `\begin{table`) < tables {
			t.Errorf("%s:\n%.2000s", args, text)
		}
	}
}
