package cells

import (
	"cmp"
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

	"fence/cmd/fence-kernel/internal/codec"
)

// A Package is one of the user's own packages, which may be edited at any time. It is compiled without the calls of
// package keep, so the kernel analyses its source instead.
type Package struct {
	ImportPath, Name, Dir     string   // as in go list
	GoFiles, EmbedFiles, Deps []string // likewise

	Digest  uint64            // of its own files, when it was compiled
	Version uint64            // differs after an edit of the package or of one that it imports
	Impure  map[string]bool   // by [ownerOf], the declarations that may have a side effect; nil if that is unknown
	Changes map[string]string // by top-level name, a package variable that using the declaration may change
	Input   inputUse          // of its files, and of the user's packages that it imports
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
			p.Changes = s.stateChanges(checked)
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

// stateChanges returns [Package.Changes]. A declaration has the changes of all that it mentions, and a type has those
// of its methods.
func (s State) stateChanges(p *program) map[string]string {
	changes := map[string]string{}
	s = s.clone()
	s.Packages[p.pkg.Path()] = Package{Changes: changes}
	for size := -1; size != len(changes); {
		size = len(changes)
		for _, decl := range p.decls {
			ast.PreorderStack(decl, nil, func(node ast.Node, stack []ast.Node) bool {
				if variable := s.changedBy(p, node, stack); variable != "" {
					owners := p.ownersOf(decl)
					if spec, ok := stack[min(1, len(stack)-1)].(*ast.ValueSpec); ok {
						owners = namesOf(spec.Names)
					}
					for _, name := range owners {
						changes[name] = cmp.Or(changes[name], variable)
					}
				}
				return true
			})
		}
	}
	return changes
}

// changedBy returns a package variable that may change if a node is an identifier, or "". stack holds its ancestors.
func (s State) changedBy(p *program, node ast.Node, stack []ast.Node) string {
	id, _ := node.(*ast.Ident)
	object := p.info.ObjectOf(id)
	if object == nil || object.Pkg() == nil || isPurePackage(object.Pkg().Path()) {
		return ""
	}
	changes := s.Packages[object.Pkg().Path()].Changes
	switch _, isVariable := object.(*types.Var); {
	case p.info.Uses[id] == nil: // a cell can use an exported variable directly
		if !isVariable || !isTopLevel(object) || !id.IsExported() || !hasHiddenState(object.Type()) {
			return ""
		}
	case !isTopLevel(object):
		if _, isMethod := object.(*types.Func); isMethod {
			return changes[ownerOf(object)]
		}
		return ""
	case !isVariable || p.isRead(id, stack):
		return changes[id.Name]
	}
	return object.Pkg().Name() + "." + id.Name
}

var (
	// statelessType matches the library types whose methods change nothing that a later cell would miss.
	statelessType = regexp.MustCompile(`^(error|(regexp|template|log|os|embed)\.\w+|time\.(Time|Location)|` +
		`sync\.(R?W?Mutex|Once|Pool)|study\.(Option|Table)|frame\.Frame|dist\.Dist|\w+\.Family)$`)
	// readingFunc matches common functions that neither change nor keep their arguments.
	readingFunc = regexp.MustCompile(`^(len|cap|fmt\.(Print|Sprint)\w*|strings\.Join|slices\.(Contains|Index)|` +
		`maps\.Keys|study\.(With|FromStructs))$`)
)

func isStateless(t types.Type) bool {
	return namedType(t) != nil && statelessType.MatchString(nameOf(namedType(t)))
}

// hasHiddenState reports whether a call may change a value: a func may be a closure, and an interface or a type with
// pointer methods may be a generator.
func hasHiddenState(t types.Type) bool {
	_, isFunc := t.Underlying().(*types.Signature)
	hasPointerMethods := types.NewMethodSet(types.NewPointer(indirect(t))).Len() != types.NewMethodSet(indirect(t)).Len()
	return !isStateless(t) && (isFunc || hasPointerMethods)
}

// isIsolated reports whether the original of a value cannot be changed through a copy.
func isIsolated(t types.Type) bool {
	switch u := t.Underlying().(type) {
	case *types.Basic:
		return true
	case *types.Tuple: // as in v, ok := m[k]
		return isIsolated(u.At(0).Type())
	case *types.Array:
		return isIsolated(u.Elem())
	case *types.Struct:
		isShared := func(field *types.Var) bool { return !isIsolated(field.Type()) }
		return isStateless(t) || !slices.ContainsFunc(slices.Collect(u.Fields()), isShared)
	}
	return isStateless(t)
}

// isRead reports whether this use of a variable, or of a part of it, certainly leaves the variable unchanged.
func (p *program) isRead(e ast.Expr, stack []ast.Node) bool {
	t, parent := p.info.TypeOf(e), stack[len(stack)-1]
	switch n := parent.(type) {
	case *ast.SelectorExpr:
		if method, ok := p.info.Uses[n.Sel].(*types.Func); ok {
			return isIsolated(method.Signature().Recv().Type())
		}
		return p.isRead(n, stack[:len(stack)-1])
	case *ast.IndexExpr, *ast.StarExpr, *ast.ParenExpr:
		if outer := n.(ast.Expr); containerOf(outer) == e {
			return p.isRead(outer, stack[:len(stack)-1])
		}
	case *ast.SliceExpr:
		return n.X != e || p.isRead(n, stack[:len(stack)-1])
	case *ast.UnaryExpr:
		if n.Op == token.AND {
			return isStateless(t) && isFence(namedType(t)) // a family is passed by its address
		}
	case *ast.BinaryExpr:
		return true
	case *ast.RangeStmt:
		_, isChannel := t.Underlying().(*types.Chan)
		if table, ok := t.Underlying().(interface{ Elem() types.Type }); ok && !isChannel {
			t = table.Elem()
		}
		return n.X == e && isIsolated(t)
	case *ast.CallExpr:
		if callee := p.info.Uses[calleeName(n)]; callee != nil && readingFunc.MatchString(nameOf(callee)) {
			return true
		}
	}
	return isIsolated(t) && !slices.Contains(assignedBy(parent), e)
}

// packageWarnings returns a warning for each package whose state a cell may change. See [needs] for its precision.
func (s State) packageWarnings(own instrumented, env Environment) (text string) {
	n := newNeeds(s, env.Index.Entries, own.declarations)
	n.runCell(own.cell)
	for _, path := range slices.Sorted(maps.Keys(s.Packages)) {
		var variables []string
		for name, variable := range s.Packages[path].Changes {
			if n.used[codec.Alias(path)] && n.used[name] {
				variables = append(variables, variable)
			}
		}
		if variables != nil {
			text += fmt.Sprintf("A call in this cell may change %s, but later cells will not see that change. "+
				"Keep such state in a variable of the notebook.\n", strings.Join(distinct(variables), ", "))
		}
	}
	return text
}
