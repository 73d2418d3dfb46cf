package cells

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/store"
)

// Commit records a cell that has been compiled. Its declarations are kept even if its program fails.
// found is the [Program.State], and result is the index that the program has written, or nil.
func (h *History) Commit(t *Translation, found State, result *store.Index) {
	h.sources = append(h.sources, Source{t.Index.Cell, t.Plan.Text})
	h.Abandon(t)
	if result == nil {
		result = &t.Index
	}
	h.entries = result.Entries
	h.state = found.clone()
	h.state.Warnings = ""
	h.state.Names = maps.Clone(t.Plan.State.Names)
	for i, d := range h.state.Declarations {
		h.state.Declarations[i].Cell = cmp.Or(d.Cell, t.Index.Cell)
	}
	for name, id := range found.Names {
		isDefined := id == "" || slices.Contains(result.Defined, id)
		if isDefined && h.state.yieldToVariable(name, t.Index.Cell) {
			h.forgotten = append(h.forgotten, name)
			delete(h.state.Definitions, name)
		}
		if id == "" {
			delete(h.state.Names, name)
			h.lost[name] = fmt.Sprintf("The type of %s is private to its package, so only cell [%d] can use it. "+
				"Declare it with an interface type.", name, t.Index.Cell)
		} else if isDefined {
			h.state.Names[name] = id
			delete(h.lost, name)
		}
	}
	for name, code := range h.state.Code {
		code.Text = strings.ReplaceAll(code.Text, "/*line cell:", fmt.Sprintf("/*line cell[%d]:", t.Index.Cell))
		h.state.Code[name] = code
	}
}

// Abandon records why the variables of a cell are not kept, for the message of a later cell that uses one.
func (h *History) Abandon(t *Translation) {
	if h.lost == nil {
		h.lost = map[string]string{}
	}
	for _, s := range t.parsed.statements {
		reason := "Cell [%d] did not run to its end, so it has not defined %s. Correct that cell and run it again."
		if s.Local && t.parsed.ownMain {
			reason = "Cell [%d] defines %s inside func main. Move it out of that function and run the cell again."
		} else if s.Local {
			reason = "Cell [%d] has a line %%%%, so it keeps %s to itself. Remove that line and run the cell again."
		}
		for _, name := range s.Defines {
			h.lost[name] = fmt.Sprintf(reason, t.Index.Cell, name)
		}
	}
}

// Prune forgets the values and the code that no later cell can reach. It returns the names of the value files that are
// still needed.
func (h *History) Prune() (files map[string]bool) {
	n := newNeeds(h.state, h.entries, nil)
	for _, id := range h.state.Names {
		n.use(id)
	}
	n.useStoredSettings(true)
	maps.DeleteFunc(h.entries, func(id string, _ store.Entry) bool { return !n.used[id] })
	maps.DeleteFunc(h.state.Variables, func(id string, _ Variable) bool { return !n.declared[id] })
	maps.DeleteFunc(h.state.Code, func(name string, _ Code) bool { return !n.declared[name] })
	return n.files
}
