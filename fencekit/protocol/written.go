package protocol

import (
	"math"
	"strings"
	"unicode"

	"fence/fencekit/frame"
)

// FormulaText returns an algorithm's formula for a measure in textbook notation. It returns "" if no text applies to
// the setting. For example, n²−1 applies to the bully algorithm only if the lowest process starts the election.
func (f *Family) FormulaText(a *Algorithm, measure string, s Setting) string {
	s, err := f.settle(a, s)
	if err != nil {
		return ""
	}
	text, m := a.Written[measure], Measure{Name: measure}
	value := a.formula(m, s)
	if math.IsNaN(value) {
		return ""
	}
	if strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) && r != 'n' }) {
		return text
	}
	if plain, err := f.settle(a, Setting{N: s.N}); err == nil {
		if usual := a.formula(m, plain); !math.IsNaN(usual) && usual != value {
			return ""
		}
	}
	return text
}

// written returns a column for each measure with the texts of its formulas.
func (f *Family) written(rows []cost) (columns []frame.Column) {
	for _, m := range f.Measures {
		text := func(r cost) string { return f.FormulaText(r.algorithm, m.Name, r.setting) }
		columns = append(columns, frame.ColumnOf(m.Name+"_written", rows, text))
	}
	return columns
}
