package lint

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/internal/testenv"
)

// source is one Go file.
type source struct {
	name string // relative to the module root, with slashes
	text []byte
	file *ast.File
	test bool
}

// pkg is a folder with Go files.
type pkg struct {
	module  string // the module path
	dir     string // relative to the module root
	fset    *token.FileSet
	sources []source
	info    *types.Info // types of the non-test files; nil outside the engine
}

// parsed caches the result of loadPackages by module.
var parsed = map[string][]*pkg{}

// loadPackages parses every Go file outside testdata, and groups the files by folder.
func loadPackages(t *testing.T, module string) []*pkg {
	t.Helper()
	packages := parsed[module]
	if packages != nil {
		return packages
	}
	byDir := map[string]*pkg{}
	walk(t, func(name string) {
		dir := path.Dir(name)
		if path.Ext(name) != ".go" || strings.Contains("/"+dir+"/", "/testdata/") {
			return
		}
		p := byDir[dir]
		if p == nil {
			p = &pkg{module: module, dir: dir, fset: token.NewFileSet()}
			byDir[dir] = p
			packages = append(packages, p)
		}
		text, err := os.ReadFile(name)
		if err == nil {
			err = p.add(name, text)
		}
		if err != nil {
			t.Fatal(err)
		}
	})
	parsed[module] = packages
	return packages
}

// generated lists the folders that git and the Makefile write.
var generated = []string{".git", ".jupyter", "out", "fence-report", "notebooks/out"}

// walk calls do with the name of every file in the module, except in generated folders and nested modules.
func walk(t *testing.T, do func(name string)) {
	t.Helper()
	err := fs.WalkDir(os.DirFS("."), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && name != "." {
			_, err := os.Stat(path.Join(name, "go.mod"))
			isModule := err == nil
			if isModule || slices.Contains(generated, name) || d.Name() == "node_modules" {
				return fs.SkipDir
			}
		}
		if d.Type().IsRegular() && name != ".git" { // a file in a linked worktree
			do(name)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// modulePath reads the module path from go.mod, because a publisher may have renamed the module.
func modulePath(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("go.mod")
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(`(?m)^module\s+(\S+)`).FindSubmatch(text)
	if m == nil {
		t.Fatal("go.mod: no module line")
	}
	return string(m[1])
}

// add parses a file and adds it to the package.
func (p *pkg) add(name string, text []byte) error {
	file, err := parser.ParseFile(p.fset, name, text, parser.ParseComments)
	if err != nil {
		return err
	}
	p.sources = append(p.sources, source{name, text, file, strings.HasSuffix(name, "_test.go")})
	return nil
}

// check type-checks the non-test files, given the export data of their imports. Even if it returns errors, it
// records the types that could be resolved.
func (p *pkg) check(exports map[string]string) error {
	open := func(path string) (io.ReadCloser, error) {
		name := exports[path]
		if name == "" {
			return nil, fmt.Errorf("no export data of %s", path)
		}
		return os.Open(name)
	}
	var files []*ast.File
	for _, s := range p.sources {
		if !s.test {
			files = append(files, s.file)
		}
	}
	var errs []error
	config := types.Config{
		Importer: importer.ForCompiler(p.fset, "gc", open),
		Error:    func(err error) { errs = append(errs, err) },
	}
	p.info = &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}
	_, err := config.Check(p.dir, p.fset, files, p.info)
	if err != nil && len(errs) == 0 {
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// exportData builds the named packages, and returns the export data files of their dependencies by import path.
func exportData(t *testing.T, packages ...string) map[string]string {
	t.Helper()
	args := append([]string{"list", "-export", "-deps", "-json=ImportPath,Export"}, packages...)
	cmd := testenv.Go(args...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, stderr.String())
	}
	exports := map[string]string{}
	for d := json.NewDecoder(bytes.NewReader(out)); ; {
		var p struct{ ImportPath, Export string }
		if err := d.Decode(&p); err == io.EOF {
			return exports
		} else if err != nil {
			t.Fatal(err)
		}
		exports[p.ImportPath] = p.Export
	}
}

// at returns the position of a node as "file:line".
func (p *pkg) at(n ast.Node) string {
	position := p.fset.Position(n.Pos())
	return fmt.Sprintf("%s:%d", position.Filename, position.Line)
}

// imports calls find for every import, and returns the non-empty results as findings.
func (p *pkg) imports(find func(s source, imported string) string) []string {
	var findings []string
	for _, s := range p.sources {
		for _, spec := range s.file.Imports {
			imported, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				panic("lint: cannot unquote the import path " + spec.Path.Value)
			}
			if what := find(s, imported); what != "" {
				findings = append(findings, p.at(spec)+": "+what)
			}
		}
	}
	return findings
}

// inspect calls find for every node of the non-test files, and returns the non-empty results as findings.
func (p *pkg) inspect(find func(ast.Node) string) []string {
	var findings []string
	for _, s := range p.sources {
		if s.test {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			if n != nil {
				if what := find(n); what != "" {
					findings = append(findings, p.at(n)+": "+what)
				}
			}
			return true
		})
	}
	return findings
}

// uses is like inspect, for the objects that identifiers refer to. It finds nothing unless check has been called.
func (p *pkg) uses(find func(types.Object) string) []string {
	if p.info == nil {
		return nil
	}
	return p.inspect(func(n ast.Node) string {
		id, ok := n.(*ast.Ident)
		if !ok {
			return ""
		}
		if o := p.info.Uses[id]; o != nil && o.Pkg() != nil {
			return find(o)
		}
		return ""
	})
}

// callee reports whether fun is one of the named functions of a package.
func (p *pkg) callee(fun ast.Expr, importPath string, names ...string) bool {
	if index, ok := fun.(*ast.IndexExpr); ok {
		fun = index.X
	}
	if selector, ok := fun.(*ast.SelectorExpr); ok {
		fun = selector.Sel
	}
	id, ok := fun.(*ast.Ident)
	if !ok {
		return false
	}
	o := p.info.Uses[id]
	return o != nil && o.Pkg() != nil && o.Pkg().Path() == importPath && slices.Contains(names, o.Name())
}

// anyMatch reports whether p is one of the patterns, or is below one that ends in "/...".
func anyMatch(patterns []string, p string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		above, tree := strings.CutSuffix(pattern, "/...")
		return p == above || tree && strings.HasPrefix(p, above+"/")
	})
}
