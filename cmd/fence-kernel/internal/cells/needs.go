package cells

import (
	"go/token"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/cmd/fence-kernel/internal/store"
)

// needs collects what a program must contain to run some code, and to load the variables that the code uses. It
// compares only names, so it may find too much, which only costs time.
type needs struct {
	state        State
	entries      map[string]store.Entry
	declarations map[string]string // the notebook's, by name; methods are listed under their type
	// siblings is true if using a variable also uses those that share memory with it.
	siblings bool

	declared map[string]bool // the variables and the generated code that must compile
	used     map[string]bool // the same, and the declarations, if they may be used at run time
	stored   map[string]bool // what files and recipes refer to; see [codec.Registry.Write]
	defined  map[string]bool // the variables that the cell defines before it can use their stored values
	files    map[string]bool
	recipes  map[*store.Recipe]bool
}

func newNeeds(state State, entries map[string]store.Entry, declarations map[string]string) *needs {
	return &needs{state: state, entries: entries, declarations: declarations, declared: map[string]bool{},
		used: map[string]bool{}, stored: map[string]bool{}, defined: map[string]bool{}, files: map[string]bool{},
		recipes: map[*store.Recipe]bool{}}
}

// declare adds the generated declarations without which code does not compile.
func (n *needs) declare(code string) {
	for _, name := range identifiersOf(code) {
		text := n.state.Code[name].Text + n.state.Variables[name].Pointer
		if text != "" && !n.declared[name] {
			n.declared[name] = true
			n.declare(text)
		}
	}
}

// run adds what code may use when it runs, except for the given variables.
func (n *needs) run(code string, except ...string) {
	n.declare(code)
	tokens := scan(code, 0)
	for i, t := range tokens {
		if t.kind == token.IDENT && !isDefinition(tokens[i:]) && !slices.Contains(except, t.text) {
			n.use(t.text)
		}
	}
}

// isDefinition reports whether tokens begin with the call that follows the definition of a variable.
func isDefinition(tokens []lexeme) bool {
	return strings.HasPrefix(tokens[0].text, variablePrefix) && len(tokens) > 2 && tokens[2].text == "Bind"
}

// runCell is like run, for the cell's statements, which run last. The old value of a variable that they define is left
// out if possible. Otherwise the cell would be another program each time that it is edited and run again.
func (n *needs) runCell(code string) {
	n.declare(code)
	tokens := scan(code, 0)
	for i, t := range tokens {
		if isDefinition(tokens[i:]) {
			n.defined[t.text] = !n.used[t.text]
		} else if t.kind == token.IDENT {
			n.use(t.text)
		}
	}
}

// use adds a variable with its value, a declaration, or generated code.
func (n *needs) use(name string) {
	if n.used[name] {
		return
	}
	n.used[name] = true
	n.declare(name)
	code := n.state.Code[name]
	n.run(code.Text+n.declarations[name]+n.state.Variables[name].Pointer, code.Inputs...)
	entry, ok := n.entries[name]
	if !ok || n.defined[name] {
		return
	}
	n.load(entry)
	for id, other := range n.entries {
		shares := entry.File != nil && other.File == entry.File || entry.Recipe != nil && other.Recipe == entry.Recipe
		if shares && n.siblings {
			n.use(id)
		}
	}
}

// useStoredSettings adds the settings that a cell has changed. Any library may read those that are not watched.
func (n *needs) useStoredSettings(watchedToo bool) {
	for id := range n.entries {
		if code := n.state.Code[id]; code.Kind == settingCode && (watchedToo || code.Package == "") {
			n.use(id)
		}
	}
}

func (n *needs) load(entry store.Entry) {
	n.read(entry.File)
	recipe := entry.Recipe
	if recipe == nil || entry.Obstacle == "" || n.recipes[recipe] {
		return
	}
	n.recipes[recipe] = true
	n.register(recipe.Statements)
	for _, result := range recipe.Results {
		n.read(result.File)
	}
	for id, input := range recipe.Inputs {
		n.declare(id)
		n.load(input)
	}
}

func (n *needs) read(file *store.File) {
	if file != nil && !n.files[file.Name] {
		n.files[file.Name] = true
		n.register(file.Needs)
	}
}

func (n *needs) register(all []string) {
	for _, need := range all {
		n.stored[need] = true
		n.run(strings.TrimPrefix(need, codec.TypePrefix))
	}
}
