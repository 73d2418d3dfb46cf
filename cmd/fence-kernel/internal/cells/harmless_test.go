package cells

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/internal/testenv"
)

// outsidePackages are those through which Fence can change the world outside the program.
var outsidePackages = []string{"os", "os/exec", "syscall", "net", "net/http", "database/sql", "io/ioutil"}

// tolerated are the functions whose effects do no harm when they are repeated.
var tolerated = []string{
	"sweepcache.Entry.Load", "sweepcache.Entry.Store", // they keep the cache
	"nb.Check", "nb.Must", "nb.Progress", // they show how far the work has come
	"nb.Show", "nb.Say", // a notebook mutes them
	"study.unsaid", // it notes that a remark has been shown
}

// callGraph maps the full name of a function of this module to the functions that its body refers to.
type callGraph map[string][]*types.Func

// add adds a package, and returns its exported functions and methods.
func (g callGraph) add(t *testing.T, path string, imports types.Importer) (exported []*types.Func) {
	dir := filepath.Join("../../../..", strings.TrimPrefix(path, module))
	found, err := build.ImportDir(dir, 0)
	if err != nil {
		t.Fatal(err)
	}
	set := token.NewFileSet()
	var files []*ast.File
	for _, name := range found.GoFiles {
		file, err := parser.ParseFile(set, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	info := &types.Info{Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}}
	if _, err := (&types.Config{Importer: imports}).Check(path, set, files, info); err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		for _, decl := range file.Decls {
			d, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			f := info.Defs[d.Name].(*types.Func)
			for node := range ast.Preorder(d) {
				id, _ := node.(*ast.Ident)
				if callee, ok := info.Uses[id].(*types.Func); ok && callee.Pkg() != nil {
					g[f.FullName()] = append(g[f.FullName()], callee.Origin())
				}
			}
			if f.Exported() && !strings.Contains(path, "/internal/") {
				exported = append(exported, f)
			}
		}
	}
	return exported
}

// pathToEffect returns a chain of calls from f to a side effect, or "".
func (g callGraph) pathToEffect(f *types.Func, seen map[string]bool) string {
	if seen[f.FullName()] || slices.Contains(tolerated, nameOf(f)) {
		return ""
	}
	seen[f.FullName()] = true
	reads := f.Pkg().Path() == "os" && slices.Contains([]string{"SameFile", "Executable", "Fd", "Error"}, f.Name())
	isOutside := slices.Contains(outsidePackages, f.Pkg().Path()) && !isFence(f) && !reads
	if !isHarmless(f) && (isOutside || slices.Contains(impureNames, nameOf(f)) || isWriter(f)) {
		return nameOf(f)
	}
	for _, callee := range g[f.FullName()] {
		if rest := g.pathToEffect(callee, seen); rest != "" {
			return nameOf(f) + ", " + rest
		}
	}
	return ""
}

// The lists name whole packages, so a function that is added to one counts as harmless at once.
func TestFencesHarmlessFunctionsHaveNoEffect(t *testing.T) {
	testenv.Slow(t)
	var roots []string
	for _, pattern := range pureFencePackages {
		if !strings.Contains(pattern, "internal/") && !strings.HasSuffix(pattern, "io") { // Arrow builds for a minute
			roots = append(roots, module+"/"+pattern)
		}
	}
	exports := listExports(roots...)
	imports, graph := newImporter(token.NewFileSet(), exports), callGraph{}
	var exported []*types.Func
	for _, path := range slices.Sorted(maps.Keys(exports)) {
		if strings.HasPrefix(path, module+"/") {
			exported = append(exported, graph.add(t, path, imports)...)
		}
	}
	writers := 0
	for _, f := range exported {
		chain := graph.pathToEffect(f, map[string]bool{})
		if chain != "" && isHarmless(f) {
			t.Errorf("this chain of calls has a side effect; list its first function in harmless.go: %s", chain)
		}
		if strings.HasSuffix(chain, "os.OpenFile") {
			writers++
		}
	}
	if writers == 0 {
		t.Error("the test has not found that package outfile opens files")
	}
}
