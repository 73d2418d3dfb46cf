package cells

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/internal/lazyregexp"
)

// resolver finds out which names in the draft of a program mean variables of the notebook. It writes the plain program,
// in which each is a package-level variable named by its ID, and each package has its alias.
//
// The main function of the plain program has two statements for each of own: the statement, and a block that uses its
// variables. All local statements together are one block.
type resolver struct {
	*program // the draft
	plan     *Plan
	state    State
	ids      map[types.Object]string // of the variables that main declares
	replaced map[types.Object]bool   // the constants and functions whose names the cell gives to variables
	inFuncs  map[string]bool         // the names that have been resolved to variables in declarations
	packages map[string]bool         // the names that have been resolved to packages
	standIns []string                // the variables that the draft declares at the top level, under their own names

	plain  *program
	own    []*statement
	locals []*statement
	ending string // the calls that show the last value
}

func (p *Plan) resolve(draft string, env Environment, fresh bool) (*resolver, error) {
	r, err := p.newResolver(draft, env, fresh, nil)
	if err != nil {
		return nil, err
	}
	// The type checker skips parts of an expression with an undefined name, so declare those of variables.
	if names, declarations := r.missingVariables(); names != nil {
		_, rest, _ := strings.Cut(draft, "\n")
		if r, err = p.newResolver(asFile(rest+declarations), env, false, names); err != nil {
			return nil, err
		}
	}
	r.state.Setup = slices.DeleteFunc(r.pkg.Scope().Names(), func(name string) bool {
		_, isVariable := r.pkg.Scope().Lookup(name).(*types.Var)
		return !isVariable || isGenerated(name) || slices.Contains(r.standIns, name)
	})
	return r, r.writePlain(env)
}

func (p *Plan) newResolver(draft string, env Environment, fresh bool, standIns []string) (*resolver, error) {
	checked, err := check(draft, env, fresh)
	if err != nil {
		return nil, err
	}
	r := &resolver{program: checked, plan: p, state: p.State.clone(), ids: map[types.Object]string{},
		replaced: map[types.Object]bool{}, inFuncs: map[string]bool{}, packages: map[string]bool{}, standIns: standIns}
	if len(p.Own) > 0 {
		r.findStatements()
	}
	return r, nil
}

// missingVariables returns the variables whose names are undefined in the draft, and declarations for them.
func (r *resolver) missingVariables() (names []string, declarations string) {
	for node := range ast.Preorder(r.file) {
		name, ok := node.(*ast.Ident)
		if !ok || r.info.Defs[name] != nil || r.objectOf(name) != nil || slices.Contains(names, name.Name) {
			continue
		}
		if id := r.state.Names[name.Name]; id != "" {
			names = append(names, name.Name)
			// The second name marks the declaration as generated.
			declarations += fmt.Sprintf("var %s, %s_%[1]s = %[3]s, 0\n", name.Name, codePrefix, id)
			if r.pkg.Scope().Lookup(id) == nil {
				declarations += r.state.plainDeclarations(id)
			}
		}
	}
	return names, declarations
}

// objectOf returns what a name refers to, even if the type checker has skipped it. It returns nil for a stand-in.
func (r *resolver) objectOf(name *ast.Ident) types.Object {
	object := r.info.Uses[name]
	if scope := r.pkg.Scope().Innermost(name.Pos()); object == nil && scope != nil {
		_, object = scope.LookupParent(name.Name, name.Pos())
	}
	if object != nil && object.Parent() == r.pkg.Scope() && slices.Contains(r.standIns, name.Name) {
		return nil
	}
	return object
}

// findStatements reads the main function of [Plan.draft], and adds the variables that it defines to the state.
func (r *resolver) findStatements() {
	split := func(list []ast.Stmt) (outer, inner []ast.Stmt) {
		return list[:len(list)-1], list[len(list)-1].(*ast.BlockStmt).List
	}
	earlier, rest := split(r.main().Body.List)
	for _, s := range earlier {
		name := definedBy(s)[0]
		r.ids[r.info.Defs[name]] = r.state.Names[name.Name]
	}
	nodes := slices.DeleteFunc(slices.Concat(split(rest)), func(s ast.Stmt) bool {
		_, isEmpty := s.(*ast.EmptyStmt)
		return isEmpty
	})
	for i, node := range nodes {
		s := &statement{Step: r.plan.Own[i], node: node}
		if s.Local {
			r.locals = append(r.locals, s)
			continue
		}
		r.own = append(r.own, s)
		if r.plan.Bare {
			s.warnings = r.discardedResults(s, i == len(nodes)-1)
		}
		for _, name := range definedBy(node) {
			if object := r.info.Defs[name]; object != nil {
				r.define(object, s)
			}
		}
	}
}

func (r *resolver) define(object types.Object, s *statement) {
	name := object.Name()
	if _, isSetup := r.pkg.Scope().Lookup(name).(*types.Var); isSetup && !slices.Contains(r.standIns, name) {
		s.warnings = append(s.warnings, fmt.Sprintf("Funcs still use the top-level %s, which is initialized "+
			"before every cell. To change that one, write %[1]s = ….", name))
	}
	switch old := r.pkg.Scope().Lookup(name).(type) {
	case *types.Const, *types.Func:
		r.replaced[old] = encloses(r.file, old.Pos())
	}
	// Two spellings of a type, such as with other names of parameters, must give the same variable.
	id := r.state.Names[name]
	v := r.state.Variables[id]
	if old := r.pkg.Scope().Lookup(id); old == nil || !types.Identical(old.Type(), object.Type()) {
		v = Variable{Name: name, Pointer: r.pointerTo(object.Type(), s.node)}
		id = variableID(v, r.state.Removals[name])
	}
	if v.Pointer == "" {
		r.state.Names[name] = ""
		return
	}
	if named := namedType(object.Type()); named != nil && named.Pkg() != nil && named.Pkg() != r.pkg {
		v.DocName = named.Pkg().Path() + "." + named.Name()
	}
	v.Initializer = r.initializerOf(s.node, name)
	r.state.Names[name], r.state.Variables[id], r.ids[object] = id, v, id
}

var variableHash = lazyregexp.New(variablePrefix + `[0-9a-f]{16}_`)

// initializerOf returns what follows the name in a var declaration of that name alone, or "" for other statements.
func (r *resolver) initializerOf(s ast.Stmt, name string) (text string) {
	declaration, ok := s.(*ast.DeclStmt)
	if !ok {
		return ""
	}
	spec := declaration.Decl.(*ast.GenDecl).Specs[0].(*ast.ValueSpec)
	i := slices.Index(namesOf(spec.Names), name)
	switch len(spec.Values) {
	case 0:
	case len(spec.Names):
		text = " = " + r.render(spec.Values[i], false)
	default:
		blanks := slices.Repeat([]string{", _"}, len(spec.Names)-1)
		if i > 0 {
			return ""
		}
		return variableHash.ReplaceAllString(strings.Join(blanks, "")+" = "+r.render(spec.Values[0], false), "")
	}
	if spec.Type != nil {
		text = r.render(spec.Type, false) + text
	}
	return variableHash.ReplaceAllString(text, "")
}

// writePlain writes and checks the plain program.
func (r *resolver) writePlain(env Environment) (err error) {
	var text strings.Builder
	for _, spec := range r.file.Imports { // the compiler reports those that have failed
		if importName(spec) == "_" || r.hasFailed(spec) {
			text.WriteString("import _ " + r.directiveAt(spec.Path.Pos()) + spec.Path.Value + "\n")
		}
	}
	end := r.file.Name.End()
	for _, decl := range r.file.Decls {
		if !isMain(decl) && isUsers(decl) {
			comments := strings.TrimLeft(r.between(end, decl.Pos()), ";") // they may be directives
			text.WriteString(comments + r.render(decl, true) + "\n")
		}
		end = decl.End()
	}
	text.WriteString(generated + "func main() {\n" + r.body() + "}\n")
	env.Others = r.otherFiles(env, "%s")
	r.state.Stubs = slices.DeleteFunc(slices.Sorted(maps.Keys(r.inFuncs)), func(name string) bool {
		return r.packages[name] || isPackageName(name)
	})
	variables := r.state.plainDeclarations(text.String() + strings.Join(slices.Collect(maps.Values(env.Others)), "\n"))
	r.plain, err = check(asFile(text.String()+variables), env, false)
	return err
}

func (r *resolver) hasFailed(spec *ast.ImportSpec) bool {
	return slices.ContainsFunc(r.errors, func(e types.Error) bool { return !e.Soft && encloses(spec, e.Pos) })
}

// isUsers reports whether a declaration is neither an import nor generated.
func isUsers(decl ast.Decl) bool {
	if group, ok := decl.(*ast.GenDecl); ok {
		return group.Tok != token.IMPORT && !slices.ContainsFunc(namesOf(declaredBy(group)), isGenerated)
	}
	return !isGenerated(decl.(*ast.FuncDecl).Name.Name)
}

// body returns the statements of the plain program.
func (r *resolver) body() string {
	if len(r.plan.Own) == 0 {
		return r.render(r.main().Body, true) + "; {}\n"
	}
	var text strings.Builder
	add := func(s *statement, prefix string, names []string) {
		fmt.Fprintf(&text, "%s%s;%s{", prefix, r.render(s.node, false), generated)
		for _, name := range names {
			if name != "_" {
				text.WriteString("_ = " + name + ";")
			}
		}
		text.WriteString("}\n")
	}
	for i, s := range r.own {
		e, isExpression := s.node.(*ast.ExprStmt)
		switch results := r.shown(s); {
		case i == len(r.own)-1 && len(results) > 0:
			add(s, strings.Join(results, ", ")+" := ", results)
			r.ending = r.showCalls(s, results)
		case isExpression && len(r.resultsOf(e.X)) == 1 && !r.returnsError(e):
			add(s, "_ = ", nil)
		default:
			add(s, "", s.Defines)
		}
	}
	if len(r.locals) > 0 {
		text.WriteString("{\n")
		for _, s := range r.locals {
			add(s, "", s.Defines)
		}
		text.WriteString("}; {}\n")
	}
	return text.String()
}

// otherFiles returns the files that the user has added, with format applied to the ID of each variable in them.
func (r *resolver) otherFiles(env Environment, format string) map[string]string {
	texts := map[string]string{}
	for name, file := range r.others {
		var edits []edit
		ast.PreorderStack(file, nil, func(node ast.Node, stack []ast.Node) bool {
			if id, ok := node.(*ast.Ident); ok && r.objectOf(id) == nil {
				if text := r.rename(id, stack[len(stack)-1], true); text != "" {
					edits = append(edits, edit{spanOf(file, id), fmt.Sprintf(format, text)})
				}
			}
			return true
		})
		texts[name] = apply(env.Others[name], edits)
	}
	return texts
}

// render returns the text of a node with the new names. All of it keeps its position.
func (r *resolver) render(root ast.Node, inDeclaration bool) string {
	var edits []edit
	ast.PreorderStack(root, []ast.Node{nil}, func(node ast.Node, stack []ast.Node) bool {
		if id, ok := node.(*ast.Ident); ok {
			if text := r.rename(id, stack[len(stack)-1], inDeclaration); text != "" {
				at := span{int(id.Pos() - root.Pos()), int(id.End() - root.Pos())}
				edits = append(edits, edit{at, text + r.directiveAt(id.End())})
			}
		}
		return true
	})
	return r.directiveAt(root.Pos()) + apply(r.sourceOf(root), edits)
}

// rename returns the new name of an identifier, or "" if it keeps its own.
func (r *resolver) rename(name *ast.Ident, parent ast.Node, inDeclaration bool) string {
	object := r.objectOf(name)
	selector, _ := parent.(*ast.SelectorExpr)
	assignment, _ := parent.(*ast.AssignStmt)
	_, defines := r.info.Defs[name]
	if defines && r.info.Uses[name] == nil || selector != nil && selector.Sel == name ||
		assignment != nil && slices.Contains(definedBy(assignment), name) {
		return ""
	}
	if pair, ok := parent.(*ast.KeyValueExpr); ok && pair.Key == name && r.info.Uses[name] == nil && object != nil {
		return "" // a misspelt field
	}
	id := r.state.Names[name.Name]
	if inDeclaration && id != "" && r.meansVariable(name, parent, id) {
		r.inFuncs[name.Name] = true
		return id
	}
	if pkg, ok := object.(*types.PkgName); ok {
		r.packages[name.Name] = true
		return codec.Alias(pkg.Imported().Path())
	}
	if isTopLevel(object) && object.Pkg() != r.pkg { // it comes from a dot import
		return qualifiedName(object)
	}
	return r.ids[object]
}

// meansVariable reports whether a name in a declaration means the variable with that name. A variable such as max or
// lease must not break the functions that use the built-in function or the package.
func (r *resolver) meansVariable(name *ast.Ident, parent ast.Node, id string) bool {
	switch object := r.objectOf(name).(type) {
	case nil:
		return true
	case *types.Const, *types.Func:
		return r.replaced[object] && !r.keepsOldNames(name.Pos())
	case *types.Builtin:
		call, ok := parent.(*ast.CallExpr)
		return !ok || call.Fun != name
	case *types.PkgName:
		selector, ok := parent.(*ast.SelectorExpr)
		return !ok || object.Imported().Scope().Lookup(selector.Sel.Name) == nil || r.hasMember(id, selector.Sel.Name)
	}
	return false
}

// keepsOldNames reports whether a position is in a constant, or in a function that is itself being replaced. The cell
// may still use these, as in fib := fib(10).
func (r *resolver) keepsOldNames(at token.Pos) bool {
	return slices.ContainsFunc(r.file.Decls, func(decl ast.Decl) bool {
		if f, ok := decl.(*ast.FuncDecl); ok {
			return encloses(f, at) && r.replaced[r.info.Defs[f.Name]]
		}
		return encloses(decl, at) && decl.(*ast.GenDecl).Tok == token.CONST
	})
}

// hasMember reports whether a variable has a field or a method.
func (r *resolver) hasMember(id, name string) bool {
	v := r.pkg.Scope().Lookup(id)
	for object, other := range r.ids {
		if other == id {
			v = object
		}
	}
	if v == nil {
		return false
	}
	member, _, _ := types.LookupFieldOrMethod(v.Type(), true, r.pkg, name)
	return member != nil
}
