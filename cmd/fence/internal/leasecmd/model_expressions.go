package leasecmd

import (
	"fmt"
	"slices"

	"fence/fencekit"
	"fence/internal/expr"
	"fence/internal/sliceutil"
)

// expressions returns the names of the parameters whose flags hold an expression, such as --margin lease/3. A replay
// takes none.
func (m *model) expressions() (names []string) {
	for _, a := range fencekit.Parameters() {
		if !m.flags.Changed(a.Name) || m.schedule != "" {
			continue
		}
		text := m.flags.Lookup(a.Name).Value.String()
		if !expr.Contains(text) {
			continue
		}
		scratch := fencekit.New()
		if a.Set(&scratch.Params, text) != nil && scratch.Bind(a.Name, text) == nil {
			names = append(names, a.Name)
		}
	}
	return names
}

// evaluate sets the parameters whose flags hold an expression, and validates the experiment. The expressions of a grid
// are validated with its combinations instead, since no row may have the values that e has.
func (m *model) evaluate(e *fencekit.Experiment) error {
	isGrid := len(m.varied()) > 0
	if isGrid {
		if err := e.Validate(); err != nil {
			return err
		}
	}
	known := sliceutil.Map(fencekit.Parameters(), func(a fencekit.Parameter) string { return a.Name })
	for _, name := range m.expressions() {
		text := m.flags.Lookup(name).Value.String()
		if err := e.Bind(name, text); err != nil {
			return err
		}
		template, _ := expr.ParseTemplate(text, known) // Set has accepted it
		for _, used := range template.Names() {
			if slices.Contains(m.sets, used) {
				return fmt.Errorf("%s = %q: the expression cannot use %s, because this command sets that parameter "+
					"itself; use fence grid",
					name, text, used)
			}
		}
	}
	if m.schedule == "" {
		if err := m.useRecordings(&e.Params); err != nil {
			return err
		}
	}
	if isGrid {
		return nil
	}
	return e.Validate()
}
