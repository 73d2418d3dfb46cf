package cells

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
)

// isVisible reports whether the top level of any later cell can name an object, a field or a method.
func (p *program) isVisible(object types.Object) bool {
	switch object.Pkg() {
	case nil:
		return true
	case p.pkg:
		return object.Parent() == nil || isTopLevel(object)
	}
	return object.Exported() && (object.Parent() == nil || codec.IsImportable(object.Pkg().Path()))
}

func isTopLevel(object types.Object) bool {
	return object != nil && object.Pkg() != nil && object.Parent() == object.Pkg().Scope()
}

// canName reports whether the top level of any later cell can write all the types.
func (p *program) canName(all ...types.Type) bool {
	for len(all) > 0 {
		var members []types.Object
		switch t := all[0].(type) {
		case *types.TypeParam:
			return false
		case *types.Basic:
			if t.Kind() == types.Invalid {
				return false
			}
		case interface { // a defined type or an alias
			Obj() *types.TypeName
			TypeArgs() *types.TypeList
		}:
			if !p.isVisible(t.Obj()) {
				return false
			}
			all = slices.AppendSeq(all, t.TypeArgs().Types())
		case *types.Map:
			all = append(all, t.Key(), t.Elem())
		case interface{ Elem() types.Type }:
			all = append(all, t.Elem())
		case *types.Signature:
			all = slices.Concat(all, typesOf(t.Params()), typesOf(t.Results()))
		case *types.Struct:
			for field := range t.Fields() {
				members = append(members, field)
			}
		case *types.Interface:
			for method := range t.Methods() {
				members = append(members, method)
			}
		}
		for _, member := range members {
			if !p.isVisible(member) {
				return false
			}
			all = append(all, member.Type())
		}
		all = all[1:]
	}
	return true
}

func typesOf(tuple *types.Tuple) (all []types.Type) {
	for v := range tuple.Variables() {
		all = append(all, v.Type())
	}
	return all
}

// typeText returns a type as Go source, with aliases for packages.
func (p *program) typeText(t types.Type) string {
	return types.TypeString(t, func(pkg *types.Package) string {
		if pkg == p.pkg {
			return ""
		}
		return codec.Alias(pkg.Path())
	})
}

// qualifiedName returns the name of a library's top-level object.
func qualifiedName(object types.Object) string {
	return codec.Alias(object.Pkg().Path()) + "." + object.Name()
}

// pointerTo returns a [Variable.Pointer] for a type, or "" if it finds none. If the type has no exported name, it
// derives the expression from something of that type in the defining statement.
func (r *resolver) pointerTo(t types.Type, definition ast.Stmt) string {
	for _, spelling := range []types.Type{t, types.Unalias(t)} {
		if r.canName(spelling) {
			return "(*" + r.typeText(spelling) + ")(nil)"
		}
	}
	for node := range ast.Preorder(definition) {
		id, _ := node.(*ast.Ident)
		switch object := r.info.Uses[id].(type) {
		case *types.Var:
			if r.ids[object] != "" && types.Identical(object.Type(), t) {
				return r.state.Variables[r.ids[object]].Pointer
			}
			if isTopLevel(object) && object.Pkg() != r.pkg && types.Identical(object.Type(), t) {
				return "&" + qualifiedName(object)
			}
		case *types.Const:
			if isTopLevel(object) && object.Pkg() != r.pkg && types.Identical(object.Type(), t) {
				return "new(" + qualifiedName(object) + ")"
			}
		case *types.Func:
			if pointer := r.pointerToResult(t, object); pointer != "" {
				return pointer
			}
		}
		if selector, ok := node.(*ast.SelectorExpr); ok && r.isDirectField(selector, t) {
			return fmt.Sprintf("&new(%s).%s", r.typeText(indirect(r.info.TypeOf(selector.X))), selector.Sel.Name)
		}
	}
	return r.pointerThroughAlias(t)
}

// isDirectField reports whether a selector is a field of type t, in a struct that later cells can name.
func (r *resolver) isDirectField(selector *ast.SelectorExpr, t types.Type) bool {
	s := r.info.Selections[selector]
	return s != nil && s.Kind() == types.FieldVal && len(s.Index()) == 1 && types.Identical(s.Type(), t) &&
		r.canName(s.Recv())
}

func indirect(t types.Type) types.Type {
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		return pointer.Elem()
	}
	return t
}

// pointerThroughAlias looks for an exported alias of a type from an internal package.
func (r *resolver) pointerThroughAlias(t types.Type) string {
	for _, pkg := range r.pkg.Imports() {
		for _, name := range pkg.Scope().Names() {
			if alias, ok := pkg.Scope().Lookup(name).(*types.TypeName); ok && alias.Exported() &&
				types.Identical(alias.Type(), t) {
				return "(*" + qualifiedName(alias) + ")(nil)"
			}
		}
	}
	return ""
}

// pointerToResult returns a call of a generic function that infers t from a result of f, or "".
func (r *resolver) pointerToResult(t types.Type, f *types.Func) string {
	signature := f.Signature()
	result := slices.IndexFunc(typesOf(signature.Results()), func(u types.Type) bool { return types.Identical(t, u) })
	if result < 0 || signature.TypeParams().Len() > 0 || f.Pkg() == nil || f.Pkg() == r.pkg {
		return ""
	}
	value, n := qualifiedName(f), signature.Params().Len()
	if receiver := signature.Recv(); receiver != nil {
		if !r.canName(receiver.Type()) {
			return ""
		}
		value, n = "("+r.typeText(receiver.Type())+")."+f.Name(), n+1
	}
	var names []string
	for i := range n + signature.Results().Len() {
		names = append(names, fmt.Sprint("T", i))
	}
	parameters := slices.Clone(names[:n])
	if signature.Variadic() {
		parameters[n-1] = "..." + parameters[n-1]
	}
	helper := fmt.Sprintf("func $[%s interface{}](func(%s) (%s)) *%s { return nil }", strings.Join(names, ", "),
		strings.Join(parameters, ", "), strings.Join(names[n:], ", "), names[n+result])
	return r.state.addCode(Code{Text: helper}) + "(" + value + ")"
}
