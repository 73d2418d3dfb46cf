package cells

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A Package is one of the user's own packages, which may be edited at any time. It is compiled without the calls of
// package keep, so the kernel analyses its source instead.
type Package struct {
	ImportPath, Name, Dir     string   // as in go list
	GoFiles, EmbedFiles, Deps []string // likewise

	Version uint64          // differs after an edit of the package or of one that it imports
	Impure  map[string]bool // by [ownerOf], the declarations that may have a side effect; nil if that is unknown
	Mutable []string        // the variables that may change while a cell runs
}

// read returns the text of the package's Go files by name, and a hash of all its files that ignores comments.
func (p Package) read() (sources map[string]string, digest uint64) {
	sources = map[string]string{}
	for _, name := range slices.Concat(p.GoFiles, p.EmbedFiles) {
		content, _ := os.ReadFile(filepath.Join(p.Dir, name)) // a missing file counts as an edit
		text := string(content)
		if slices.Contains(p.GoFiles, name) {
			sources[name] = text
			text = tokensOf(text)
		}
		digest += hashOf(name + text)
	}
	return sources, digest
}

// notePackages analyses those of the user's imported packages that are new or have been edited.
func (s State) notePackages(env Environment) {
	dependenciesFirst := func(a, b Package) int { return len(a.Deps) - len(b.Deps) }
	for _, p := range slices.SortedFunc(maps.Values(env.Packages), dependenciesFirst) {
		env.Others, p.Version = p.read()
		for _, path := range p.Deps {
			p.Version += s.Packages[path].Version
		}
		if p.Version == s.Packages[p.ImportPath].Version {
			continue
		}
		if checked, err := check("package "+p.Name, env, false); err == nil && len(checked.errors) == 0 {
			p.Impure, p.Mutable = s.impureDeclarations(checked), checked.mutableVariables()
			s.noteRenumbering(checked, p.ImportPath+".")
		}
		s.Packages[p.ImportPath] = p
	}
}

// isHarmless extends the function of this name to the user's packages.
func (s State) isHarmless(object types.Object) bool {
	if isHarmless(object) {
		return true
	}
	impure := s.Packages[object.Pkg().Path()].Impure
	return impure != nil && !impure[ownerOf(object)] && !isWriter(object)
}

// ownerOf is like [program.ownersOf], for the declaration of an object.
func ownerOf(object types.Object) string {
	if _, isVariable := object.(*types.Var); isVariable && isTopLevel(object) {
		return "init"
	}
	owner, _, _ := strings.Cut(strings.TrimPrefix(nameOf(object), object.Pkg().Name()+"."), ".")
	return owner
}

// impureDeclarations returns [Package.Impure]. A declaration has the effects of all that it mentions. A call such as
// time.Now counts too, because nothing would show that a rebuilt closure has captured another value.
func (s State) impureDeclarations(p *program) map[string]bool {
	impure := map[string]bool{}
	s = s.clone()
	s.Packages[p.pkg.Path()] = Package{Impure: impure}
	for size := -1; size != len(impure); {
		size = len(impure)
		for id, object := range p.info.Uses {
			if s.isHarmless(object) && !varies(object) {
				continue
			}
			i := slices.IndexFunc(p.decls, func(decl ast.Decl) bool { return encloses(decl, id.Pos()) })
			for _, name := range p.ownersOf(p.decls[i]) {
				impure[name] = true
			}
		}
	}
	return impure
}

// statelessType matches the library types whose methods change nothing that a later cell would miss.
var statelessType = regexp.MustCompile(`^(error|(regexp|template|time|log|os)\.\w+|sync\.(R?W?Mutex|Once|Pool))$`)

// mutableVariables returns [Package.Mutable]. It misses a map or a slice that is changed only through a call.
func (p *program) mutableVariables() (names []string) {
	for _, decl := range p.decls {
		if f, ok := decl.(*ast.FuncDecl); ok && funcName(f) == "init" {
			continue
		}
		for node := range ast.Preorder(decl) {
			for _, e := range p.mayChange(node) {
				if v := p.rootOf(e); v != nil && !isPurePackage(v.Pkg().Path()) {
					names = append(names, nameOf(v))
				}
			}
		}
	}
	return distinct(names)
}

// mayChange returns the expressions that a node assigns to, takes the address of, or shows to have hidden state: a func
// variable may be a closure, and an interface or a type with pointer methods may be a generator.
func (p *program) mayChange(node ast.Node) []ast.Expr {
	e, _ := node.(ast.Expr)
	t := p.info.TypeOf(e)
	if named := namedType(t); t == nil || named != nil && (isFence(named) || statelessType.MatchString(nameOf(named))) {
		return assignedBy(node)
	}
	if unary, ok := e.(*ast.UnaryExpr); ok && unary.Op == token.AND {
		return []ast.Expr{unary.X}
	}
	_, isFunc := t.Underlying().(*types.Signature)
	hasPointerMethods := types.NewMethodSet(types.NewPointer(indirect(t))).Len() != types.NewMethodSet(indirect(t)).Len()
	if hasPointerMethods || isFunc && containerOf(e) == nil {
		return []ast.Expr{e}
	}
	return nil
}

// PackageWarnings returns a warning for each new or edited package with state. found is the [Program.State].
func (t *Translation) PackageWarnings(found State) (text string) {
	for _, path := range slices.Sorted(maps.Keys(found.Packages)) {
		if p := found.Packages[path]; p.Mutable != nil && p.Version != t.Plan.State.Packages[path].Version {
			text += fmt.Sprintf("Changes to %s in package %s will not last: each cell initializes the package again. "+
				"Keep such state in a variable of the notebook.\n", strings.Join(p.Mutable, ", "), path)
		}
	}
	return text
}
