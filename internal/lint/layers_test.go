package lint

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// layers lists the folders from the bottom up. A package may import from its own layer and from those below. In a layer
// that is kept apart, one folder may not import another.
//
// An entry includes the packages below its folder, unless they have an entry of their own.
var layers = []struct {
	name, folders string
	apart         bool
}{
	{"helpers", "internal data .", false},
	{"tables", "fencekit/frame fencekit/trace fencekit/dist fencekit/clock fencekit/interval fencekit/graph " +
		"fencekit/logical fencekit/steps fencekit/recordings fencekit/clocksync/ntplog fencekit/internal", false},
	{"engines", "fencekit/lease fencekit/sim fencekit/protocol fencekit/renewal fencekit/audit fencekit/export " +
		"fencekit/spans fencekit/internal/applog fencekit/internal/marginwindow", false},
	{"families", "fencekit/*", true},
	{"experiments", "fencekit fencekit/sweepspec fencekit/captions fencekit/claims fencekit/families fencekit/lesson " +
		"test/bench/lanelogs", false},
	{"figures", "plots fencekit/nb fencekit/logfile fencekit/lesson/episode", true},
	{"results", "fencekit/study fencekit/picker report player", true},
	{"support", "cmd/fence/internal cmd/shell", false},
	{"commands", "cmd/fence/internal/*cmd cmd/fence/internal/lab", true},
	{"programs", "cmd cmd/fence/internal/rootcmd cmd/fence/internal/clitest data/* notebooks scripts test", false},
}

// exceptions lists the imports that are allowed in a layer that is kept apart.
var exceptions = []string{
	"fencekit/deadlock imports fencekit/txn",           // they share a workload
	"fencekit/coordination imports fencekit/consensus", // one of the methods that it compares
	"fencekit/picker imports fencekit/study",           // it shows its tables as a study does
	"player imports report",                            // the page of a log has its audit

	"cmd/fence/internal/teachcmd imports cmd/fence/internal/leasecmd", // explain and player also take lease runs
}

// checkLayers finds the imports that break the rule. Programs may import anything. Tests may import their whole layer,
// and package clitest.
func checkLayers(p *pkg) []string {
	own, ownFolder := layerOf(p.dir)
	if own < 0 {
		return []string{fmt.Sprintf("%s: name its layer in internal/lint/layers_test.go", p.dir)}
	}
	return p.imports(func(s source, imported string) string {
		dir, ours := strings.CutPrefix(imported, p.module+"/")
		runsProgram := s.test && (dir == "cmd/fence/internal/clitest" || dir == "cmd/fence/internal/rootcmd")
		if !ours || runsProgram || own == len(layers)-1 {
			return ""
		}
		layer, folder := layerOf(dir)
		allowed := !layers[own].apart || s.test || folder == ownFolder ||
			slices.Contains(exceptions, ownFolder+" imports "+folder)
		switch {
		case layer < 0:
			return fmt.Sprintf("imports %s, which has no layer", dir)
		case layer < own, layer == own && allowed:
			return ""
		}
		return fmt.Sprintf("%s (%s) imports %s (%s): imports go downwards",
			p.dir, layers[own].name, dir, layers[layer].name)
	})
}

// layerOf returns the index of a package's layer, or -1, and the folder by which it belongs there.
func layerOf(dir string) (layer int, folder string) {
	layer = -1
	for i, l := range layers {
		for entry := range strings.FieldsSeq(l.folders) {
			if entry == dir {
				return i, dir
			}
			if matches, _ := path.Match(entry, dir); matches {
				layer = i
			}
		}
	}
	if layer < 0 && strings.Contains(dir, "/") {
		return layerOf(path.Dir(dir))
	}
	return layer, dir
}

// The diagram that opens the design page has every layer in order, and each folder in its layer.
func TestDiagramShowsTheLayers(t *testing.T) {
	text, err := os.ReadFile("docs/contributing/design.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile(`(?m)^│ (\w+) +│ (.*?) *│`).FindAllStringSubmatch(string(text), -1)
	if len(rows) != len(layers) {
		t.Fatalf("the diagram has %d layers, want %d", len(rows), len(layers))
	}
	slices.Reverse(rows)
	for i, row := range rows {
		if row[1] != layers[i].name {
			t.Errorf("layer %d is %s, want %s", i, row[1], layers[i].name)
		}
		for entry := range strings.FieldsSeq(row[2]) {
			prefix, names, _ := strings.Cut(strings.TrimRight(entry, ",…}"), "{")
			for name := range strings.SplitSeq(names, ",") {
				_, err := os.Stat(prefix + name)
				if layer, _ := layerOf(prefix + name); layer != i || err != nil {
					t.Errorf("%s%s is no folder of the layer %s", prefix, name, row[1])
				}
			}
		}
	}
}
