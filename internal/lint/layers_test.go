package lint

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// layers lists the packages from the bottom up. A package may import only packages of a lower layer. A name that ends
// in "/..." matches a folder and everything below it; the most specific name wins.
//
// The folder data holds embedded files and no code, so it is in a low layer. The programs that write those files are in
// its subfolders, in the top layer.
var layers = [][]string{
	0: {"internal/...", "."},
	1: {"internal/expr", "internal/input/...", "cmd/shell/internal/memlimit", "internal/htmlslider"},
	2: {
		"data", "fencekit/clock", "fencekit/clocksync/ntplog", "fencekit/dist", "fencekit/frame", "fencekit/graph",
		"fencekit/internal/sheet", "fencekit/interval", "fencekit/logical", "fencekit/outfile", "fencekit/trace",
		"fencekit/internal/design", "fencekit/internal/means", "fencekit/internal/simlog", "fencekit/txn/locktable",
	},
	3: {
		"fencekit/applog", "fencekit/audit", "fencekit/clocksync/gps", "fencekit/export", "fencekit/frame/arrowio",
		"fencekit/frame/frametest", "fencekit/frame/internal/columnar", "fencekit/frame/parquetio",
		"fencekit/frame/sqlio", "fencekit/lease", "fencekit/protocol", "fencekit/recordings", "fencekit/sim",
		"fencekit/spans", "fencekit/steps", "fencekit/sweep",
		"internal/ratetext", "fencekit/internal/countcaption", "internal/experiment/rowinfo",
		"internal/experiment/spantree", "internal/experiment/knobcheck",
	},
	4: {
		"fencekit/clocksync", "fencekit/clocksync/ownclock", "fencekit/consensus", "fencekit/coordination",
		"fencekit/deadlock", "fencekit/election", "fencekit/leaders", "fencekit/locks", "fencekit/measure",
		"fencekit/multicast", "fencekit/mutex", "fencekit/ordering", "fencekit/renewal", "fencekit/scenario",
		"fencekit/snapshot", "fencekit/termination", "fencekit/txn", "fencekit/txn/atomicity", "fencekit/txn/commit",
		"fencekit/txn/history", "fencekit/txn/workload", "fencekit/workflow",
		"fencekit/internal/usermodel", "internal/experiment/papertable", "internal/experiment/postureinfo",
		"internal/experiment/tailcaveat",
	},
	5: {
		"fencekit", "fencekit/claims", "fencekit/families", "fencekit/lesson", "fencekit/ordering/sqlitestore",
		"fencekit/workflow/sqlitestore",
		"test/bench/lanelogs", // the benchmarks of package plots use it
	},
	6:  {"internal/notebook/...", "internal/experiment/provenance", "internal/experiment/rareresult"},
	7:  {"plots/...", "fencekit/nb", "fencekit/logfile"},
	8:  {"fencekit/picker", "fencekit/study", "cmd/shell"},
	9:  {"internal/present/..."},
	10: {"report", "cmd/fence/internal/worksheet"},
	11: {"player"},
	12: {"cmd/...", "data/...", "notebooks/...", "scripts/...", "test/..."},
}

// groups are the folders whose packages may import one another. The compiler rules out cycles among them.
var groups = []string{"internal/input/...", "internal/present/...", "plots/...", "cmd/fence/...",
	"cmd/fence-kernel/..."}

// sameLayer lists the other imports that are allowed within a layer, as "importer imports imported".
var sameLayer = []string{
	"internal/expr imports internal/input/duration", // an expression contains durations

	"fencekit/dist imports fencekit/internal/sheet", // it reads tables by the same rules as package recordings
	"fencekit/frame imports fencekit/interval",      // a summary of many rows has an interval
	"fencekit/interval imports fencekit/dist",       // its Exp and Log give the same bits on every architecture
	"fencekit/frame imports fencekit/outfile",       // a frame is written atomically
	"fencekit/logical imports fencekit/trace",       // happens-before is defined on a log
	"fencekit/logical imports fencekit/frame",       // the events are returned as a table
	"fencekit/logical imports fencekit/dist",        // a workload draws its senders and receivers

	"fencekit/frame imports fencekit/internal/means",    // it chooses the interval of a mean
	"fencekit/internal/means imports fencekit/interval", // from among these
	"fencekit/internal/simlog imports fencekit/trace",   // it holds a log
	"fencekit/internal/design imports fencekit/dist",    // a user's function draws from a stream

	"fencekit/protocol imports fencekit/internal/countcaption", // its captions count runs

	"fencekit/sim imports fencekit/audit",           // runs and explorations end in verdicts
	"fencekit/protocol imports fencekit/sim",        // families run on the simulator
	"fencekit/protocol imports fencekit/audit",      // their rules return verdicts
	"fencekit/protocol imports fencekit/steps",      // their counterexamples are drawn
	"fencekit/protocol imports fencekit/sweep",      // their costs are counted over many runs
	"fencekit/protocol imports fencekit/recordings", // a knob may name a recorded log
	"fencekit/lease imports fencekit/recordings",    // and so may stored parameters
	"fencekit/applog imports fencekit/audit",        // for suggestions about a misspelt event

	"internal/experiment/knobcheck imports fencekit/protocol", // it examines the runs of a family

	// Both formats are read by the same rules.
	"fencekit/frame/arrowio imports fencekit/frame/internal/columnar",
	"fencekit/frame/parquetio imports fencekit/frame/internal/columnar",

	"fencekit/txn imports fencekit/txn/workload",         // txn and deadlock share a workload
	"fencekit/deadlock imports fencekit/txn/workload",    // the same
	"fencekit/txn imports fencekit/txn/history",          // history judges its logs
	"fencekit/txn/workload imports fencekit/txn/history", // history parses the notation of schedules
	"fencekit/coordination imports fencekit/consensus",   // one of the methods that it compares
	"fencekit/locks imports fencekit/renewal",            // it runs the presets
	"fencekit/leaders imports fencekit/renewal",          // its remedies name the presets

	"fencekit/claims imports fencekit", // a claim is checked on the experiment that a notebook would run

	"notebooks/run imports scripts/notebooks", // the command that runs the notebooks
	"notebooks imports scripts/notebooks",     // released names are forwarded there
}

func inSameGroup(a, b string) bool {
	return slices.ContainsFunc(groups, func(group string) bool {
		return anyMatch([]string{group}, a) && anyMatch([]string{group}, b)
	})
}

// checkLayers finds imports from the same or a higher layer. Tests may import from their own layer.
func checkLayers(p *pkg) []string {
	own, ok := layerOf(p.dir)
	if !ok {
		return []string{fmt.Sprintf("%s: name its layer in internal/lint/layers_test.go", p.dir)}
	}
	return p.imports(func(s source, imported string) string {
		dir, ours := strings.CutPrefix(imported, p.module+"/")
		if !ours || dir == p.dir {
			return ""
		}
		layer, known := layerOf(dir)
		named := slices.Contains(sameLayer, p.dir+" imports "+dir) || inSameGroup(p.dir, dir)
		switch {
		case !known:
			return fmt.Sprintf("imports %s, which has no layer", dir)
		case layer < own, layer == own && (s.test || named):
			return ""
		}
		return fmt.Sprintf("%s, layer %d, imports %s, layer %d: imports go downwards", p.dir, own, dir, layer)
	})
}

// layerOf returns the layer of a folder and whether it has one.
func layerOf(dir string) (int, bool) {
	names := []string{dir}
	for above := dir; above != "."; above = path.Dir(above) {
		names = append(names, above+"/...")
	}
	for _, name := range names {
		layer := slices.IndexFunc(layers, func(packages []string) bool { return slices.Contains(packages, name) })
		if layer >= 0 {
			return layer, true
		}
	}
	return 0, false
}
