package cells

import (
	"fmt"
	"go/token"
	"maps"
	"slices"
	"strings"

	"fence/internal/sliceutil"
)

// State is what later programs need from earlier cells, besides the stored values.
type State struct {
	Names     map[string]string   // the ID of the variable that each name means
	Variables map[string]Variable // by ID
	Code      map[string]Code     // by generated name
	Removals  map[string]int      // how often each name has been removed, or declared at the top level
	Setup     []string            // the variables that GoNB initializes in every program; see [topLevel]
	Stubs     []string            // the variables that goimports would take for missing packages

	Declarations []Declaration
	Outdated     map[string]string            // by name, why a declaration does not compile, and what to do
	Constants    map[string]map[string]string // by type and name, the values of the notebook's constants
	Renumbered   map[string]int               // by type; see [State.noteRenumbering]
	Packages     map[string]Package           // the user's own, by path
	Definitions  map[string]string            // the instrumented declarations; see [needs]
	// Used holds the names that the latest cell may still use after its end, and Copied its other variables.
	Used, Copied []string
	Warnings     string // for the latest cell
}

// Variable is a variable of the notebook. Its ID stays the same as long as its name and its type do.
type Variable struct {
	Name    string
	Pointer string // an expression without side effects, whose type is a pointer to the variable's
	DocName string // its type, as go doc names it
	// Initializer is what follows its name in its var declaration, for %wasm cells.
	Initializer string `json:",omitempty"`
}

// Code is a generated top-level declaration.
type Code struct {
	Kind   codeKind
	Text   string
	Label  string   `json:",omitempty"` // the user's name for a setting or a function, or a variable's ID
	Effect string   `json:",omitempty"` // the side effect that using its value may have
	Inputs []string `json:",omitempty"` // the variables of which a statement needs only the values from its own time

	// Package and Version name the package of a watched variable; see watched.go.
	Package string `json:",omitempty"`
	Version uint64 `json:",omitempty"`
}

type codeKind int

const (
	helperCode     codeKind = iota // is used only by other code
	funcCode                       // makes a func value from the variables that it captures
	statementCode                  // repeats a statement
	globalCode                     // returns the address of a library's variable
	settingCode                    // returns the address of a keep.Setting
	assignmentCode                 // marks a function that assigns to a variable of the notebook
)

// clone returns a copy whose maps are not nil.
func (s State) clone() State {
	s.Names, s.Declarations = maps.Collect(maps.All(s.Names)), slices.Clone(s.Declarations)
	s.Constants, s.Renumbered = maps.Collect(maps.All(s.Constants)), maps.Collect(maps.All(s.Renumbered))
	s.Variables, s.Code = maps.Collect(maps.All(s.Variables)), maps.Collect(maps.All(s.Code))
	s.Removals, s.Packages = maps.Collect(maps.All(s.Removals)), maps.Collect(maps.All(s.Packages))
	return s
}

// without returns a copy in which no variable has one of the names.
func (s State) without(names []string) State {
	s = s.clone()
	for _, name := range names {
		if s.Names[name] != "" || slices.Contains(s.Setup, name) {
			delete(s.Names, name)
			s.Removals[name]++
		}
	}
	isFreed := func(name string) bool { return slices.Contains(names, name) }
	s.Setup = slices.DeleteFunc(slices.Clone(s.Setup), isFreed)
	s.Stubs = slices.DeleteFunc(slices.Clone(s.Stubs), isFreed)
	return s
}

// addCode records a declaration, and returns its name. The name replaces the first $ in the text.
func (s State) addCode(code Code) string {
	name := codeName(fmt.Sprint(code.Kind, code.Text))
	code.Text = strings.Replace(code.Text, "$", name, 1)
	s.Code[name] = code
	return name
}

// mentionedBy returns the variables whose names occur in statements, in alphabetical order.
func (s State) mentionedBy(steps []Step) (names []string) {
	for _, step := range steps {
		for _, t := range scan(step.Text, 0) {
			if t.kind == token.IDENT && s.Names[t.text] != "" {
				names = append(names, t.text)
			}
		}
	}
	return distinct(names)
}

// locals returns statements that declare variables under their own names, for the type checker.
func (s State) locals(names []string) []string {
	return sliceutil.Map(names, func(name string) string { return name + " := " + s.Names[name] })
}

// plainDeclarations returns the variables that code uses as ordinary Go variables, for the type checker.
func (s State) plainDeclarations(code string) string {
	var text strings.Builder
	for _, id := range identifiersOf(code) {
		if v, ok := s.Variables[id]; ok {
			fmt.Fprintf(&text, "%svar %s = *%s\n", generated, id, v.Pointer)
		}
	}
	for _, name := range identifiersOf(text.String()) {
		if helper, ok := s.Code[name]; ok {
			text.WriteString(helper.Text + "\n")
		}
	}
	return text.String()
}

func distinct(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }
