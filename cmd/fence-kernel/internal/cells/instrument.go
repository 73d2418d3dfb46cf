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
)

// instrumented is the notebook's own part of a program.
type instrumented struct {
	imports      string            // those for side effects
	text         string            // all declarations, and the cell as the function cellFunc
	setup, cell  string            // the code that runs in any case, in this order
	declarations map[string]string // see [needs]
	versions     map[string]uint64 // see keep.Program
	parsesFlags  bool
	arguments    []string // the lines of store.ArgumentsFile
}

const cellFunc = "fenceCell"

// instrumenter adds the calls of package keep to a plain program without errors.
type instrumenter struct {
	*program
	state     State
	functions map[types.Object]*ast.FuncDecl // without methods
	version   string                         // differs if any declaration does
	written   map[string]bool                // the names of the copies that this program has added to state
	arguments []string                       // see [instrumented]
	unread    map[ast.Node]errorResult       // see [unreadErrors]
}

// instrument instruments a program. In a test, the declared functions get no calls that a benchmark would measure.
func instrument(r *resolver, isTest bool) instrumented {
	if isTest { // controls compare the declarations in the form that an ordinary cell gives them
		instrument(r, false)
	}
	in := &instrumenter{program: r.plain, state: r.state, functions: map[types.Object]*ast.FuncDecl{},
		written: map[string]bool{}, unread: unreadErrors(r.plain, r.state)}
	out := instrumented{declarations: map[string]string{}, versions: in.indexDeclarations(),
		parsesFlags: len(r.plan.Own) > 0 && !r.plan.OwnMain}
	for object := range r.replaced {
		delete(out.versions, object.Name())
	}
	in.version = codeName(fmt.Sprint(out.versions))
	var text strings.Builder
	for _, spec := range in.file.Imports {
		if importName(spec) == "_" {
			out.imports += "import _ " + spec.Path.Value + "\n"
		}
	}
	end := in.file.Name.End()
	for _, decl := range in.file.Decls {
		if !isMain(decl) && isUsers(decl) {
			code := in.rewrite(decl, scope{untracked: isTest}) + "\n"
			text.WriteString(strings.TrimLeft(in.between(end, decl.Pos()), ";") + code)
			for _, name := range in.ownersOf(decl) {
				out.declarations[name] += code
			}
		}
		end = decl.End()
	}
	out.cell = generated + "func " + cellFunc + "() {\n" + in.cell(r) + "}\n"
	out.text, out.setup = text.String()+out.cell, out.declarations["init"]+in.setupSettings()
	out.arguments = in.arguments
	if !isTest {
		in.noteUses(&r.state, out)
	}
	return out
}

// indexDeclarations fills in.functions, and returns the versions of the notebook's declarations.
func (in *instrumenter) indexDeclarations() map[string]uint64 {
	versions := map[string]uint64{}
	for _, decl := range in.file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && isUsers(f) && !isMain(f) && f.Body != nil {
			object := in.info.Defs[f.Name]
			versions[nameOf(object)] = hashOf(tokensOf(in.sourceOf(f)))
			if f.Recv == nil {
				in.functions[object] = f
			}
		}
	}
	for _, name := range in.pkg.Scope().Names() {
		switch object := in.pkg.Scope().Lookup(name).(type) {
		case *types.TypeName:
			versions[codec.TypePrefix+name] = hashOf(object.Type().Underlying().String())
		case *types.Const:
			versions[name] = hashOf(object.Val().ExactString())
		}
	}
	return versions
}

// ownersOf returns the names whose use may run the code of a declaration. It is "init" for code that always runs.
func (p *program) ownersOf(decl ast.Decl) []string {
	if f, ok := decl.(*ast.FuncDecl); ok {
		owner, _, _ := strings.Cut(nameOf(p.info.Defs[f.Name]), ".")
		return []string{owner}
	}
	if group := decl.(*ast.GenDecl); group.Tok != token.VAR {
		return namesOf(declaredBy(group))
	}
	return []string{"init"}
}

// setupSettings makes a setting of each variable of the setup, and returns their generated names. It forgets the
// settings of those that have been removed or declared again.
func (in *instrumenter) setupSettings() (names string) {
	maps.DeleteFunc(in.state.Code, func(_ string, code Code) bool {
		return code.Kind == settingCode && token.IsIdentifier(code.Label)
	})
	for _, name := range in.state.Setup {
		text := fmt.Sprintf("func $() interface{} { _ = %d; return &%s }", in.state.Removals[name], name)
		names += in.state.addCode(Code{Kind: settingCode, Text: text, Label: name}) + "\n"
	}
	return names
}

// cell returns the statements of cellFunc.
func (in *instrumenter) cell(r *resolver) string {
	var text strings.Builder
	list, line, onlyReleases := in.main().Body.List, 1, true
	var deferred []string // the variables that deferred calls may change
	if r.plan.Timed {
		fmt.Fprintf(&text, "defer %s.PrintTime(%s.Now())\n", keepName, codec.Alias("time"))
	}
	for i := 0; i < len(list); i += 2 {
		node, isOutput := list[i], false
		if i/2 < len(r.own) {
			s := r.own[i/2]
			line, isOutput = s.Line, r.isOutput(s.node)
			for _, warning := range s.warnings {
				fmt.Fprintf(&text, "%s.Warn(%q)\n", keepName, warning)
			}
		} else if len(r.locals) > 0 {
			line = r.locals[0].Line
		}
		binds := in.sourceOf(list[i+1]) + in.binds(node)
		copied, obstacle := in.copyStatement(node, in.sourceOf(list[i+1]))
		mentions := slices.DeleteFunc(identifiersOf(in.sourceOf(node)+";"+binds), func(name string) bool {
			return in.state.Variables[name].Name == ""
		})
		fmt.Fprintf(&text, "%s.Begin(%[1]s.Statement{Line: %d, Code: %s, Mentions: %#v, Output: %t, Concurrent: %t})\n",
			keepName, line, in.addArgument("String", copied), mentions, isOutput,
			contains[*ast.GoStmt](node) || contains[*ast.FuncLit](node))
		if obstacle != "" {
			text.WriteString(effectCall(obstacle))
		}
		text.WriteString(in.directiveAt(node.Pos()) + in.statement(node, scope{once: true}))
		text.WriteString(";" + generated + binds + "\n")
		onlyReleases = onlyReleases && !defersWork(node)
		if contains[*ast.DeferStmt](node) {
			deferred = append(deferred, mentions...)
		}
	}
	// Deferred calls belong to this last statement. A rebuilt value is still open after defer f.Close().
	fmt.Fprintf(&text, "%s.Begin(%[1]s.Statement{Line: %d, Mentions: %#v, Output: %t})\n",
		keepName, line, deferred, onlyReleases)
	if !onlyReleases {
		text.WriteString(effectCall("a deferred call"))
	}
	return text.String() + r.ending
}

// binds returns the calls that bind the variables that a statement defines.
func (in *instrumenter) binds(node ast.Stmt) (calls string) {
	for _, name := range definedBy(node) {
		switch id := in.state.Names[name.Name]; {
		case id == "":
		case in.info.Defs[name] != nil:
			calls += fmt.Sprintf("; %s.Bind(&%s)", id, name.Name)
		default: // := only assigns to it, since the cell has defined it before
			calls += fmt.Sprintf("; *%s.Set() = %s; %[1]s.Assigned()", id, name.Name)
		}
	}
	return calls
}

// contains reports whether a node or one of its descendants has the type T.
func contains[T ast.Node](root ast.Node) bool {
	for node := range ast.Preorder(root) {
		if _, ok := node.(T); ok {
			return true
		}
	}
	return false
}

// deferredCalls returns the calls that a statement defers to the end of the cell.
func deferredCalls(s ast.Stmt) (calls []*ast.CallExpr) {
	ast.Inspect(s, func(node ast.Node) bool {
		if d, ok := node.(*ast.DeferStmt); ok {
			calls = append(calls, d.Call)
		}
		_, isLiteral := node.(*ast.FuncLit)
		return !isLiteral
	})
	return calls
}

// defersWork reports whether a statement defers more than a call that releases something.
func defersWork(s ast.Stmt) bool {
	return slices.ContainsFunc(deferredCalls(s), func(call *ast.CallExpr) bool {
		name := calleeName(call)
		return name == nil || !slices.Contains([]string{"Close", "Stop", "cancel", "stop"}, withUsersNames(name.Name))
	})
}

// isOutput reports whether a statement is a single call that saves something, and calls nothing else that might change
// a variable. Drawing a figure may fill its caches, which must not count as a change.
func (p *program) isOutput(s ast.Stmt) (saves bool) {
	if _, ok := s.(*ast.ExprStmt); !ok {
		return false
	}
	for node := range ast.Preorder(s) {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			continue
		}
		callee := p.info.Uses[calleeName(call)]
		if callee == nil || callee.Pkg() == p.pkg || !isWriter(callee) && nameOf(callee) != "nb.Check" {
			return false
		}
		saves = true
	}
	return saves
}
