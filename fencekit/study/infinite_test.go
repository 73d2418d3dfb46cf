package study

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestAnInfiniteEstimateShowsItsLowerLimit(t *testing.T) {
	table := readText(t, "n,size,mtbf,mtbf_low,mtbf_high\n1,1,0.5,0.25,1.5\n2,1,2.5,1.25,Inf\n3,1,Inf,1.79,\n"+
		"4,1,Inf,,\n", "n", "size")
	for format, want := range map[string]string{"txt": "> 1.7", "md": "> 1.7", "html": "&gt;&nbsp;1.7",
		"tex": `\textgreater{} 1.7`} {
		wantAll(t, format, string(frame.Must(table.Bytes(format))), want, "lower limit only")
	}
	for name, f := range map[string]Figure{"plot": table.Plot("n", "mtbf"), "log": table.Plot("n", "mtbf").LogY(),
		"bars": table.Bars("n", "mtbf"), "heat map": table.Heatmap("n", "size", "mtbf")} {
		texts := textsIn(f)
		wantAll(t, name, strings.Join(texts, "\n"), "lower limit only", "no finite estimate")
		if hasNumbers := name == "bars" || name == "heat map"; hasNumbers && !slices.Contains(texts, "> 1.7") {
			t.Errorf("%s: got the texts %q, want > 1.7", name, texts)
		}
	}
	only := table.Where("n", 3)
	wantAll(t, "a single row", only.Plot("n", "mtbf").Figure().Alt, "at least 1.7")
	wantAll(t, "a single cell", strings.Join(textsIn(only.Heatmap("n", "size", "mtbf")), "\n"), "lower limit only")
}
