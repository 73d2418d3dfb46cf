package cells

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/internal/lazyregexp"
)

// The functions of a user's package may change its variables, which each program initializes anew. So a program watches
// those that its cell may reach, and stores them like other settings.

// noteVariables sets [Package.Variables] and the fields after it.
func (s State) noteVariables(p *Package, checked *program) {
	p.Mentions = map[string][]string{}
	for _, decl := range checked.decls {
		ast.PreorderStack(decl, nil, func(node ast.Node, stack []ast.Node) bool {
			id, _ := node.(*ast.Ident)
			object := checked.info.ObjectOf(id)
			_, isFunc := object.(*types.Func)
			if object == nil || object.Pkg() == nil || !isTopLevel(object) && !isFunc {
				return true
			}
			path, name := object.Pkg().Path(), id.Name
			if object.Pkg() == checked.pkg {
				path = p.ImportPath
			} else if s.Packages[path].Dir == "" {
				return true
			}
			_, isVariable := object.(*types.Var)
			switch {
			case isFunc:
				name = ownerOf(object)
			case !isVariable, name == "_":
			case checked.info.Uses[id] == nil:
				p.Variables = append(p.Variables, name)
				p.Mentions[name] = append(p.Mentions[name], path+".init") // which may have put functions into it
				if id.IsExported() && hasHiddenState(object.Type()) {     // a cell can use it directly
					p.Changes = append(p.Changes, path+"."+name)
				}
			case !checked.isRead(id, stack):
				p.Changes = append(p.Changes, path+"."+name)
			}
			owners := checked.ownersOf(decl)
			if spec, ok := stack[min(1, len(stack)-1)].(*ast.ValueSpec); ok {
				owners = namesOf(spec.Names)
			}
			for _, owner := range owners {
				p.Mentions[owner] = append(p.Mentions[owner], path+"."+name)
			}
			return true
		})
	}
	p.Changes = distinct(p.Changes)
	for name, objects := range p.Mentions {
		p.Mentions[name] = distinct(objects)
	}
}

// changeable returns the variables that the code of any of the user's packages may change.
func (s State) changeable() (variables []string) {
	for _, p := range s.Packages {
		variables = append(variables, p.Changes...)
	}
	return distinct(variables)
}

// splitObject returns the import path and the name of an object.
func splitObject(object string) (path, name string) {
	dot := strings.LastIndex(object, ".")
	return object[:dot], object[dot+1:]
}

// reach returns the objects of the user's packages that the used code may reach, and the packages that it links.
func (n *needs) reach() (reached map[string]bool, linked []string) {
	var todo []string
	for path, p := range n.state.Packages {
		if !n.used[codec.Alias(path)] {
			continue
		}
		linked = append(append(linked, path), p.Deps...)
		for name := range p.Mentions {
			if n.used[name] && name != "init" {
				todo = append(todo, path+"."+name)
			}
		}
	}
	reached = map[string]bool{}
	for ; len(todo) > 0; todo = todo[1:] {
		if path, name := splitObject(todo[0]); !reached[todo[0]] {
			reached[todo[0]] = true
			todo = append(todo, n.state.Packages[path].Mentions[name]...)
		}
	}
	return reached, linked
}

// watch uses the stored variables of the linked packages, and adds a setting for each changeable variable that the used
// code may reach. It returns the generated names of the latter.
func (n *needs) watch() (ids []string) {
	reached, linked := n.reach()
	var assigned []string // by a cell, and so stored already
	for id, code := range n.state.Code {
		if code.Package != "" && slices.Contains(linked, code.Package) {
			n.use(id)
		} else if code.Kind == settingCode && code.Package == "" && n.used[id] {
			assigned = append(assigned, code.Label)
		}
	}
	for _, variable := range n.state.changeable() {
		path, name := splitObject(variable)
		p := n.state.Packages[path]
		if label := p.Name + "." + name; reached[variable] && !slices.Contains(assigned, label) {
			text := fmt.Sprintf("func $() interface{} { return %s.Shared(%q) /* %d */ }", keepName, variable, p.Version)
			id := n.state.addCode(Code{Kind: settingCode, Text: text, Label: label, Package: path, Version: p.Version})
			n.use(id)
			ids = append(ids, id)
		}
	}
	return ids
}

// forgetEdited drops the stored variables of edited packages, whose new code may give them another meaning. It returns
// a note that names them.
func (s State) forgetEdited() (note string) {
	for _, id := range slices.Sorted(maps.Keys(s.Code)) {
		if code := s.Code[id]; code.Package != "" && code.Version != s.Packages[code.Package].Version {
			delete(s.Code, id)
			note += code.Label + " has its initial value again, because its package was edited.\n"
		}
	}
	return note
}

// sharingFiles returns, by path, the files to add to the user's packages, so that package keep can reach their
// variables.
func (s State) sharingFiles() map[string]string {
	files := map[string]string{}
	for _, variable := range s.changeable() {
		path, _ := splitObject(variable)
		p := s.Packages[path]
		text := fmt.Sprintf("package %s\nimport %s %q\nfunc init() {\n", p.Name, keepName, pathOf(keepName))
		for _, name := range p.Variables {
			text += fmt.Sprintf("%s.Share(%q, &%s)\n", keepName, path+"."+name, name)
		}
		if p.Variables != nil {
			files[filepath.Join(p.Dir, "fence_kernel_variables.go")] = text + "}\n"
		}
	}
	return files
}

var (
	// statelessType matches the library types whose methods change nothing that a later cell would miss.
	statelessType = lazyregexp.New(`^(error|(regexp|template|log|os|embed)\.\w+|time\.(Time|Location)|` +
		`sync\.(R?W?Mutex|Pool)|study\.(Option|Table)|frame\.Frame|dist\.Dist|\w+\.Family)$`)
	// readingFunc matches common functions that neither change nor keep their arguments.
	readingFunc = lazyregexp.New(`^(len|cap|fmt\.(Print|Sprint)\w*|strings\.Join|slices\.(Contains|Index)|` +
		`maps\.Keys|study\.(With|FromStructs))$`)
)

func isStateless(t types.Type) bool {
	return namedType(t) != nil && statelessType.MatchString(nameOf(namedType(t)))
}

// hasHiddenState reports whether a call may change a value, through a reference or a method with a pointer receiver.
func hasHiddenState(t types.Type) bool {
	return !isIsolated(t) || !isStateless(t) &&
		types.NewMethodSet(types.NewPointer(t)).Len() != types.NewMethodSet(t).Len()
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
