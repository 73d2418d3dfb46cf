package lint

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/build"
	"go/types"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
)

// engine lists the packages that simulate and judge runs. Their results may depend only on the seed: not on the
// wall clock, other randomness or the iteration order of a map.
var engine = []string{
	"fencekit/audit", "fencekit/clock", "fencekit/clocksync", "fencekit/clocksync/gps", "fencekit/consensus",
	"fencekit/coordination", "fencekit/deadlock", "fencekit/dist", "fencekit/election", "fencekit/export",
	"fencekit/graph", "fencekit/internal/durationtable", "fencekit/interval", "fencekit/lease", "fencekit/locks",
	"fencekit/logical", "fencekit/multicast", "fencekit/mutex", "fencekit/ordering", "fencekit/protocol",
	"fencekit/scenario", "fencekit/sim", "fencekit/snapshot", "fencekit/spans", "fencekit/steps", "internal/sweep",
	"fencekit/termination", "fencekit/trace", "fencekit/txn", "fencekit/txn/atomicity", "fencekit/txn/commit",
	"fencekit/txn/history", "fencekit/internal/locktable", "fencekit/txn/workload", "fencekit/workflow",
	"fencekit/internal/simlog", "internal/explog", "internal/input/duration", "internal/input/timestamp",
	"internal/expr",
}

// drawing lists the engine packages in which floating-point results decide events. They may use only exactMath.
var drawing = []string{"fencekit/dist", "fencekit/internal/durationtable", "fencekit/clock", "fencekit/lease",
	"internal/explog", "internal/expr"}

// exactMath lists the functions of package math that give the same bits on every architecture.
var exactMath = []string{
	"Abs", "Ceil", "Copysign", "Float32bits", "Float32frombits", "Float64bits", "Float64frombits", "Floor", "Frexp",
	"Inf", "IsInf", "IsNaN", "Ldexp", "Max", "Min", "Mod", "Modf", "NaN", "Round", "RoundToEven", "Signbit", "Sqrt",
	"Trunc",
}

// forbiddenImports lists imports that some packages must not have. A path that ends in "/..." includes its subfolders.
var forbiddenImports = []struct {
	packages []string
	paths    []string
	why      string
}{
	{
		engine, []string{"math/rand", "math/rand/v2", "crypto/rand", "hash/maphash"},
		"randomness comes from labelled streams",
	},
	{
		// A history may be shared by its caller's goroutines, and caches some results. Package interval caches
		// quantiles for all callers. The workers of a sweep share a pool of package simlog.
		without(without(without(without(engine, "internal/sweep"), "fencekit/txn/history"), "fencekit/interval"),
			"fencekit/internal/simlog"),
		[]string{"sync/..."},
		"only the sweep runs in parallel",
	},
	{
		[]string{"fencekit/lease"}, []string{"os/...", "net/...", "syscall"},
		"the lease engine does no input or output",
	},
	{[]string{"fencekit/lease"}, []string{"fencekit/audit"}, "the audit checks the engine's counters"},
	{[]string{"fencekit/audit"}, []string{"fencekit/lease"}, "the audit checks the engine's counters"},
}

// forbiddenNames lists the functions and methods that the engine must not use, by import path.
var forbiddenNames = []struct {
	path  string
	names []string
	why   string
}{
	{"time", []string{"Now", "Since", "Until"}, "reads the wall clock"},
	{"time", []string{"Sleep", "After", "Tick", "NewTimer", "NewTicker", "AfterFunc"}, "reads the wall clock"},
	{"context", []string{"WithTimeout", "WithTimeoutCause"}, "reads the wall clock"},
	{"context", []string{"WithDeadline", "WithDeadlineCause"}, "reads the wall clock"},
	{"reflect", []string{"MapKeys", "MapRange", "Seq", "Seq2"}, "may give the order of a map"},
}

var goBuild = regexp.MustCompile(`(?m)^//go:build `)

func checkForbiddenImports(p *pkg) []string {
	return p.imports(func(s source, imported string) string {
		path := strings.TrimPrefix(imported, p.module+"/")
		for _, f := range forbiddenImports {
			if !s.test && slices.Contains(f.packages, p.dir) && anyMatch(f.paths, path) {
				return fmt.Sprintf("%s imports %s: %s", p.dir, imported, f.why)
			}
		}
		return ""
	})
}

func checkForbiddenNames(p *pkg) []string {
	return p.uses(func(o types.Object) string {
		for _, f := range forbiddenNames {
			if o.Pkg().Path() == f.path && slices.Contains(f.names, o.Name()) {
				return fmt.Sprintf("%s.%s %s: the engine must be deterministic", f.path, o.Name(), f.why)
			}
		}
		return ""
	})
}

func checkMath(p *pkg) []string {
	if !slices.Contains(drawing, p.dir) {
		return nil
	}
	return p.uses(func(o types.Object) string {
		_, function := o.(*types.Func)
		if function && o.Pkg().Path() == "math" && !slices.Contains(exactMath, o.Name()) {
			return fmt.Sprintf("math.%s may differ by architecture: draws need the same bits everywhere", o.Name())
		}
		return ""
	})
}

// checkMapOrder finds ranges over maps, and iterators of package maps that are not sorted immediately.
func checkMapOrder(p *pkg) []string {
	if p.info == nil {
		return nil
	}
	var findings []string
	sorted := map[ast.Node]bool{}
	for _, s := range p.sources {
		if s.test {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.RangeStmt:
				if isMap(p.info.TypeOf(n.X)) {
					findings = append(findings, p.at(n)+": range over a map: sort the keys first")
				}
			case *ast.CallExpr:
				if p.callee(n.Fun, "slices", "Sorted", "SortedFunc", "SortedStableFunc") && len(n.Args) > 0 {
					sorted[ast.Unparen(n.Args[0])] = true
				}
				if p.callee(n.Fun, "maps", "Keys", "Values", "All") && !sorted[n] {
					findings = append(findings, p.at(n)+": the order of a map: wrap it in slices.Sorted")
				}
			}
			return true
		})
	}
	return findings
}

func checkGoroutines(p *pkg) []string {
	if !slices.Contains(engine, p.dir) || p.dir == "internal/sweep" {
		return nil
	}
	return p.inspect(func(n ast.Node) string {
		if _, ok := n.(*ast.GoStmt); ok {
			return "starts a goroutine: only the sweep runs in parallel"
		}
		return ""
	})
}

// checkConstraints finds engine files with build constraints. The other rules would see such a file only on some
// machines, and the same seed could run different code.
func checkConstraints(p *pkg) []string {
	if !slices.Contains(engine, p.dir) {
		return nil
	}
	var findings []string
	for _, s := range p.sources {
		if s.test {
			continue
		}
		nowhere := build.Context{GOOS: "nowhere", GOARCH: "nothing", Compiler: "gc"}
		nowhere.OpenFile = func(string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(s.text)), nil }
		everywhere, err := nowhere.MatchFile(p.dir, path.Base(s.name))
		if err != nil || !everywhere || goBuild.Match(s.text) {
			findings = append(findings, s.name+": the engine is the same code everywhere: no build constraint")
		}
	}
	return findings
}

// isMap reports whether t is a map, or a type parameter that may be one.
func isMap(t types.Type) bool {
	if t == nil {
		return false
	}
	if _, ok := t.Underlying().(*types.Map); ok {
		return true
	}
	switch t := t.(type) {
	case *types.TypeParam:
		return isMap(t.Constraint().Underlying())
	case *types.Interface:
		for e := range t.EmbeddedTypes() {
			if isMap(e) {
				return true
			}
		}
	case *types.Union:
		for term := range t.Terms() {
			if isMap(term.Type()) {
				return true
			}
		}
	}
	return false
}

func without(list []string, name string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(s string) bool { return s == name })
}

// enginePaths returns the import paths of the engine packages among packages.
func enginePaths(packages []*pkg) []string {
	var paths []string
	for _, p := range packages {
		if slices.Contains(engine, p.dir) {
			paths = append(paths, p.module+"/"+p.dir)
		}
	}
	return paths
}
