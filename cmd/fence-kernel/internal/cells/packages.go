package cells

import (
	"go/ast"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A Package is one of the user's own packages, which may be edited at any time. It is compiled without the calls of
// package keep, so the kernel analyses its source instead.
type Package struct {
	ImportPath, Name, Dir     string   // as in go list
	GoFiles, EmbedFiles, Deps []string // likewise

	Digest  uint64          // of its own files, when it was compiled
	Version uint64          // differs after an edit of the package or of one that it imports
	Impure  map[string]bool // by [ownerOf], the declarations that may have a side effect; nil if that is unknown
	Input   inputUse        // of its files, and of the user's packages that it imports

	// The rest is for watched.go. An object is written as its import path, a dot and its name.
	Variables []string            // the names of all its variables
	Changes   []string            // the variables, also of other packages, that its code may change
	Mentions  map[string][]string // by top-level name, the objects in the declaration; a type has those of its methods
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
		env.Others, p.Digest = p.read()
		p.Version = p.Digest
		for _, path := range p.Deps {
			p.Version += s.Packages[path].Version
			p.Input.merge(s.Packages[path].Input)
		}
		if p.Version == s.Packages[p.ImportPath].Version {
			continue
		}
		for _, text := range env.Others {
			p.Input.add(text, packageName)
		}
		if checked, err := check("package "+p.Name, env, false); err == nil && len(checked.errors) == 0 {
			p.Impure = s.impureDeclarations(checked)
			s.noteVariables(&p, checked)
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
