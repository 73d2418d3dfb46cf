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

// layers lists the folders from the bottom up. A package may import from lower layers, and from its own folder.
//
// An entry includes the packages below its folder, unless they have an entry of their own. A "*" stands for several
// folders, which may not import one another.
var layers = []struct{ name, folders string }{
	{"helpers", "internal data ."},
	{"basics", "fencekit/clock fencekit/dist fencekit/graph fencekit/interval internal/outfile internal/sweep " +
		"fencekit/trace fencekit/clocksync/ntplog fencekit/internal/durationtable"},
	{"tables", "fencekit/frame fencekit/logical fencekit/recordings fencekit/steps fencekit/internal " +
		"fencekit/frame/evidence"},
	{"engines", "fencekit/internal/applog fencekit/audit fencekit/export fencekit/lease fencekit/protocol fencekit/renewal " +
		"fencekit/sim fencekit/spans"},
	{"families", "fencekit/* fencekit/internal/usermodel"},
	{"experiments", "fencekit fencekit/claims fencekit/families fencekit/lesson internal/experiment " +
		"test/bench/lanelogs"},
	{"figures", "plots fencekit/nb fencekit/logfile fencekit/lesson/episode"},
	{"studies", "fencekit/picker fencekit/study"},
	{"documents", "internal/present"},
	{"pages", "report player"},
	{"support", "cmd/fence/internal cmd/shell"},
	{"commands", "cmd/fence/internal/*cmd cmd/fence/internal/lab"},
	{"programs", "cmd cmd/fence/internal/rootcmd cmd/fence/internal/clitest data/* notebooks scripts test"},
}

// exceptions lists the imports that are allowed between two folders of one layer.
var exceptions = []string{
	"fencekit/dist imports fencekit/internal/durationtable", // it reads tables by the same rules as package recordings
	"fencekit/frame imports fencekit/internal",              // package means chooses the interval of a mean
	"fencekit/frame/evidence imports fencekit/frame",        // it defines the notes on cells
	"fencekit/logical imports fencekit/frame",               // the events are returned as a table

	"fencekit/internal/applog imports fencekit/audit", // for suggestions about a misspelt event
	"fencekit/sim imports fencekit/audit",             // runs and explorations end in verdicts
	"fencekit/protocol imports fencekit/audit",        // rules return verdicts
	"fencekit/protocol imports fencekit/sim",          // families run on the simulator

	"fencekit/deadlock imports fencekit/txn",           // they share a workload and the lock table
	"fencekit/coordination imports fencekit/consensus", // one of the methods that it compares

	"fencekit imports internal/experiment", // the labels of postures, and the caveats of rare sampling
	"internal/experiment imports fencekit", // other packages there set up and describe an experiment
	"fencekit/claims imports fencekit",     // a claim is checked on the experiment that a notebook would run

	"fencekit/lesson/episode imports plots", // its tests check that every diagram can be drawn

	"player imports report", // the page of a log has its audit

	"cmd/fence/internal imports cmd/shell",                            // terminals and messages
	"cmd/fence/internal/teachcmd imports cmd/fence/internal/leasecmd", // explain and player also take lease runs
}

// checkLayers finds imports from the same or a higher layer. Programs may import anything. Tests may also import from
// their own layer, and package clitest.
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
		allowed := s.test || folder == ownFolder || slices.Contains(exceptions, ownFolder+" imports "+folder)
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
