package evidence

import (
	"encoding/json"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// Fixed is the kind of note on a lease or a margin that the user has set for a whole experiment. Text is NAME=VALUE.
const Fixed = "fixed"

// FixedInAllRows returns the names and the values in the [Fixed] notes that hold for all rows of a frame. It omits a
// setting in which the sweeps differ, because a row may pool one that has the note with one that has the default.
func FixedInAllRows(f frame.Frame) (names, values []string) {
	notes := FindNotes(f, Fixed, Sweep)
	if OfKind(notes, Fixed) == nil {
		return nil, nil
	}
	for _, text := range InAllRows(f, Fixed) {
		name, value, _ := strings.Cut(text, "=")
		inSweeps := sliceutil.Map(Texts(notes, Sweep), func(origin string) string {
			var o struct{ Params map[string]json.RawMessage }
			_ = json.Unmarshal([]byte(origin), &o) // the user's own data have none
			return string(o.Params[name])
		})
		if len(slices.Compact(inSweeps)) <= 1 {
			names, values = append(names, name), append(values, value)
		}
	}
	return names, values
}
