package cells

import (
	"fmt"
	"go/ast"
	"go/types"
	"maps"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
)

// Controls describes what the controls of a cell use. Their program outlives that cell, and keeps the code and the
// values from that time, so it must not draw once any of these has changed.
type Controls struct {
	cell     int
	versions map[string]uint64 // by the name of a declaration, the ID of a variable, or the alias of a package
}

// noteUses sets the fields of a state that [History.Controls] needs.
func (in *instrumenter) noteUses(s *State, own instrumented) {
	s.Definitions, s.Copied = maps.Clone(own.declarations), nil
	for name, text := range s.Definitions {
		if c, ok := in.pkg.Scope().Lookup(name).(*types.Const); ok { // the rest of its group does not matter
			s.Definitions[name] = in.constantDeclaration(name, c) + ";" + importsOf(text)
		}
	}
	s.Used = slices.DeleteFunc(identifiersOf(own.cell), func(name string) bool { return in.state.Code[name].Text == "" })
	ast.PreorderStack(in.main().Body, nil, func(node ast.Node, stack []ast.Node) bool {
		id, _ := node.(*ast.Ident)
		switch object := in.info.Uses[id]; {
		case object == nil:
		case in.variableOf(id) != "" && isCopiedType(object.Type()) && !slices.ContainsFunc(stack, mayKeepVariable):
			s.Copied = append(s.Copied, id.Name)
		case isGenerated(id.Name) || object.Parent() == in.pkg.Scope():
			s.Used = append(s.Used, id.Name)
		}
		return true
	})
}

func isCopiedType(t types.Type) bool {
	_, isBasic := t.Underlying().(*types.Basic)
	return isBasic || namedType(t) != nil && isFence(namedType(t))
}

// mayKeepVariable reports whether a node is a closure or may take an address.
func mayKeepVariable(node ast.Node) bool {
	_, isClosure := node.(*ast.FuncLit)
	_, isUnary := node.(*ast.UnaryExpr)
	return isClosure || isUnary
}

// Controls describes the controls of the cell that has just been committed, and warns if they may assign to variables.
// It must be called before [History.Prune].
func (h *History) Controls(cell int) (c Controls, warning string) {
	s := h.state
	isUsersCode := func(name string) bool {
		return s.Code[name].Kind == funcCode || s.Definitions[name] != "" || s.Packages[pathOf(name)].Dir != ""
	}
	n := newNeeds(s, h.entries, s.Definitions)
	n.run("init " + strings.Join(s.Used, " "))
	for _, id := range s.Copied {
		held := newNeeds(s, h.entries, s.Definitions)
		held.use(id)
		if slices.ContainsFunc(slices.Collect(maps.Keys(held.used)), isUsersCode) { // such as a run of one's own family
			n.use(id)
		}
	}
	c = Controls{cell, map[string]uint64{}}
	for _, name := range slices.Sorted(maps.Keys(n.used)) {
		if isUsersCode(name) || s.Variables[name].Name != "" || name == "init" || slices.Contains(s.Setup, name) {
			c.versions[name] = h.versionOf(name, s.Packages[pathOf(name)].Digest)
		}
		for _, path := range s.Packages[pathOf(name)].Deps {
			c.versions[codec.Alias(path)] = h.versionOf(codec.Alias(path), s.Packages[path].Digest)
		}
		if code := s.Code[name]; code.Kind == assignmentCode {
			warning += "Later cells will not see what these controls assign to " + withUsersNames(code.Label) + ".\n"
		}
	}
	return c, warning
}

// versionOf returns the current hash for a key of [Controls.versions]. For a package, digest covers its files.
func (h *History) versionOf(name string, digest uint64) uint64 {
	if h.state.Names[withUsersNames(name)] == name {
		return h.entries[name].Version
	}
	version := digest
	for id, entry := range h.entries {
		code := h.state.Code[id]
		isWatched := code.Package != "" && code.Package == pathOf(name)
		if isWatched || code.Kind == settingCode && slices.Contains(identifiersOf(code.Text), name) {
			version += entry.Version
		}
	}
	return version + hashOf(tokensOf(h.state.Definitions[name]))
}

// Outdated returns the reason why controls must not draw, or "" if all that they use is unchanged.
func (h *History) Outdated(c Controls) string {
	for _, name := range slices.Sorted(maps.Keys(c.versions)) {
		_, digest := h.state.Packages[pathOf(name)].read() // an editor may change it without any cell being run
		if h.versionOf(name, digest) != c.versions[name] {
			return fmt.Sprintf("These controls have stopped, because %s has changed. Run their cell, [%d], again.",
				withUsersNames(name), c.cell)
		}
	}
	return ""
}
