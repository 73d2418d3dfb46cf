package cells

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

// A name has one meaning, its latest. So an edit may leave code of earlier cells that no longer compiles. Such code is
// outdated: the edit is accepted, and only a cell that needs that code fails. Each program decides this anew, so the
// code works again as soon as it fits.

// outdated describes a declaration of an earlier cell that does not compile.
type outdated struct {
	reason  string // its first error
	advice  string // if it needs a variable that its cell has not kept
	omitted bool   // otherwise it is a function whose body is replaced
}

// failingBody returns the statement that replaces the body of an outdated function.
func failingBody(message string) string {
	return fmt.Sprintf("panic(%s.Outdated(%q))", keepName, message)
}

// explain returns the message for a cell that needs an outdated name.
func (o outdated) explain(name string) string {
	advice := cmp.Or(o.advice, "Correct it and run its cell again, or remove it with %rm "+name+".")
	return fmt.Sprintf("%s is outdated: %s. %s", name, o.reason, advice)
}

// source returns what takes the place of the declaration in the program.
func (o outdated) source(d Declaration) string {
	if o.omitted {
		return ""
	}
	decl, place := d.parse()
	d.Text = d.Text[:place(decl.(*ast.FuncDecl).Body).from] + "{" + failingBody(o.explain(d.Names[0])) + "}"
	return d.source()
}

// variableRead matches a result of [readOf] in a message.
var variableRead = lazyregexp.New(`\(\*([\pL\d_]+)\.Get\(\)\)`)

// describeError returns the first line of an error, and its place.
func (p *program) describeError(e types.Error) (text string, place problem) {
	place, _ = readPosition(p.files.Position(e.Pos).String())
	message, _, _ := strings.Cut(variableRead.ReplaceAllString(withUsersNames(e.Msg), "$1"), "\n")
	if place.cell == 0 {
		return message, place
	}
	return fmt.Sprintf("%s (%s)", message, placeOf(place.cell, place.line)), place
}

// allErrors returns the errors of a program, and one for each use of a variable whose type no longer exists.
func (p *program) allErrors() []types.Error {
	all := slices.Clone(p.errors)
	for node := range ast.Preorder(p.file) {
		id, _ := node.(*ast.Ident)
		v, ok := p.info.Uses[id].(*types.Var)
		isBroken := func(decl ast.Decl) bool { return encloses(decl, v.Pos()) && p.hasErrorIn(decl) }
		if ok && isGenerated(id.Name) && slices.ContainsFunc(p.file.Decls, isBroken) {
			all = append(all, types.Error{Pos: id.Pos(), Msg: "the type of " + id.Name + " no longer exists"})
		}
	}
	return all
}

// declarationAt returns the index of the declaration of an earlier cell that contains a place, or -1.
func (s State) declarationAt(place problem) int {
	found, start := -1, []int{0, 0}
	for i, d := range s.Declarations {
		at := []int{d.Line, d.Column}
		if d.Cell != 0 && d.Cell == place.cell && place.line <= d.Line+strings.Count(d.Text, "\n") &&
			slices.Compare(at, []int{place.line, place.column}) <= 0 && slices.Compare(at, start) > 0 {
			found, start = i, at
		}
	}
	return found
}

// findOutdated adds the declarations of earlier cells that have errors to known, by their index, and reports whether
// that has changed. A function first loses its body, and is omitted only if that does not help.
func (p *program) findOutdated(plan *Plan, known map[int]outdated) bool {
	if len(p.errors) == 0 {
		return false
	}
	changed := map[int]bool{}
	for _, e := range p.allErrors() {
		reason, place := p.describeError(e)
		i := plan.State.declarationAt(place)
		if i < 0 || changed[i] || known[i].omitted {
			continue
		}
		d := plan.State.Declarations[i]
		decl, _ := d.parse()
		f, isFunc := decl.(*ast.FuncDecl)
		o, isKnown := known[i]
		if !isKnown {
			o = outdated{reason: reason, advice: plan.Lost[strings.TrimPrefix(e.Msg, "undefined: ")]}
		}
		o.omitted = isKnown || !isFunc || f.Body == nil || d.isInit()
		known[i], changed[i] = o, true
	}
	return len(changed) > 0
}

// hasNewErrors reports whether a program has errors outside the declarations that were outdated before this cell.
func (p *program) hasNewErrors(state State) bool {
	return slices.ContainsFunc(p.errors, func(e types.Error) bool {
		_, place := p.describeError(e)
		i := state.declarationAt(place)
		return i < 0 || !slices.ContainsFunc(state.Declarations[i].Names, func(name string) bool {
			return state.Outdated[name] != ""
		})
	})
}

// outdatedNames returns [State.Outdated] for declarations, by their index.
func (s State) outdatedNames(all map[int]outdated) map[string]string {
	messages := map[string]string{}
	for i, o := range all {
		for _, name := range s.Declarations[i].Names {
			messages[name] = o.explain(name)
		}
	}
	return messages
}

// adviseOnOutdated returns the advice for a problem that a declaration of an earlier cell causes, or "".
func (s State) adviseOnOutdated(found problem) string {
	if i := s.declarationAt(found); i >= 0 && len(s.Declarations[i].Names) > 0 { // only the compiler rejects it
		return "Put its corrected version into this cell, or remove it with %rm " + s.Declarations[i].Names[0] + "."
	}
	if parts := undefinedName.FindStringSubmatch(found.message); parts != nil {
		return s.Outdated[parts[1]]
	}
	return ""
}

// NewlyOutdated returns a notice about the declarations that a cell has made outdated, or "". found is the
// [Program.State]. An outdated init function is always named, because it no longer runs.
func (t *Translation) NewlyOutdated(found State) string {
	var names []string
	for _, d := range found.Declarations {
		for _, name := range d.Names {
			if found.Outdated[name] != "" && (t.Plan.State.Outdated[name] == "" || d.isInit()) {
				names = append(names, fmt.Sprintf("%s (cell [%d])", name, d.Cell))
			}
		}
	}
	if names == nil {
		return ""
	}
	return "Outdated, and unusable until corrected: " + strings.Join(names, ", ") + ".\n"
}

// latest marks an expression that stands for a name of the notebook, in a function that may be stored.
func latest(name, expression string) string {
	return " " + latestMark(name) + expression + "/**/"
}

func latestMark(name string) string { return "/*fenceName " + name + "*/" }

var latestName = lazyregexp.New(`/\*fenceName ([^*]+)\*/.*?/\*\*/`)

// rebind gives the marked names in stored functions their latest meaning.
func (s State) rebind() {
	for key, code := range s.Code {
		code.Text = latestName.ReplaceAllStringFunc(s.unhoist(code.Text), func(marked string) string {
			name := latestName.FindStringSubmatch(marked)[1]
			if id := s.Names[name]; id != "" {
				return latest(name, readOf(id))[1:]
			}
			return latest(name, name)[1:]
		})
		s.Code[key] = code
	}
}

// withoutBrokenBody returns a generated function in which the body with the first error fails when it runs. It returns
// "" if there is no such body. A table then keeps its rows, even if its posture is outdated.
func (p *program) withoutBrokenBody(f *ast.FuncDecl, code Code) string {
	e := p.errors[slices.IndexFunc(p.errors, func(e types.Error) bool { return encloses(f, e.Pos) })]
	body := f.Body
	if code.Kind != helperCode { // only the copy of a declared function is itself the user's function
		body = nil
		for node := range ast.Preorder(f) {
			if literal, ok := node.(*ast.FuncLit); ok && body == nil && encloses(literal.Body, e.Pos) {
				body = literal.Body
			}
		}
	}
	// The first statement lets package keep identify the function.
	if body == nil || len(body.List) < 2 || e.Pos < body.List[0].End() {
		return ""
	}
	reason, _ := p.describeError(e)
	subject := "A stored func"
	if code.Label != "" {
		subject = "The stored func " + code.Label
	}
	message := subject + " is outdated: " + reason + ". Correct it and run its cell again."
	return p.between(f.Pos(), body.List[0].End()) + ";" + failingBody(message) + p.between(body.Rbrace, f.End())
}

// enumerated returns the names of the top-level constants in groups that use iota.
func (p *program) enumerated() (names []string) {
	isIota := func(node ast.Node) bool {
		id, _ := node.(*ast.Ident)
		return p.info.Uses[id] == types.Universe.Lookup("iota")
	}
	for _, decl := range p.decls {
		group, ok := decl.(*ast.GenDecl)
		if ok && group.Tok == token.CONST && slices.ContainsFunc(slices.Collect(ast.Preorder(group)), isIota) {
			names = append(names, namesOf(declaredBy(group))...)
		}
	}
	return names
}

// noteRenumbering counts the edits that give a value of a type to another of its constants, such as inserting a name
// in the middle of an iota group. Stored values of that type would silently change their meaning. Constants without
// iota are often quantities, whose values mean the same after an edit. The qualifier precedes the names of the types.
func (s State) noteRenumbering(p *program, qualifier string) {
	now := map[string]map[string]string{}
	for _, name := range p.enumerated() {
		c, ok := p.pkg.Scope().Lookup(name).(*types.Const)
		if !ok || namedType(c.Type()) == nil || namedType(c.Type()).Pkg() != p.pkg {
			continue
		}
		typeName := qualifier + namedType(c.Type()).Name()
		if now[typeName] == nil {
			now[typeName] = map[string]string{}
		}
		now[typeName][name] = c.Val().ExactString()
	}
	for typeName, values := range now {
		old := s.Constants[typeName]
		oldValues, newValues := slices.Collect(maps.Values(old)), slices.Collect(maps.Values(values))
		for name, value := range values {
			before, existed := old[name]
			if existed && before != value && (slices.Contains(oldValues, value) || slices.Contains(newValues, before)) {
				s.Renumbered[typeName]++
				break
			}
		}
		s.Constants[typeName] = values
	}
}
