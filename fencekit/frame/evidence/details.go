package evidence

import (
	"slices"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// normalCells maps the columns that count or mark trouble to their cell in a row without any.
var normalCells = map[string]string{"waited": "false", "ended": "true", "finished": "true", "no_leader": "false",
	"hung": "false", "hung_runs": "0", "unfinished_runs": "0", "undecided_runs": "0", "no_leader_runs": "0",
	"waited_takeovers": "0", "unfinished_takeovers": "0"}

// HasTrouble reports whether a column counts or marks trouble, such as unfinished runs, and some row has it.
func HasTrouble(c frame.Column) bool {
	cell, ok := normalCells[c.Name]
	return ok && slices.ContainsFunc(sliceutil.UpTo(c.Len()), func(row int) bool { return c.Text(row) != cell })
}

// DetailColumns returns the results that a screen shows of a table with a row for each takeover or step of time. A
// column that counts or marks trouble is shown only if there is some.
func DetailColumns(f frame.Frame) []string {
	return sliceutil.Where(f.Columns(), func(name string) bool {
		c := frame.Must(f.Column(name))
		if _, ok := normalCells[name]; ok {
			return HasTrouble(c)
		}
		return c.Role().Kind == frame.RoleSample || c.Role().Kind == frame.RoleEstimate && !c.Role().Limit
	})
}
