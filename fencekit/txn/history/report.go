package history

import (
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

const strictly = "strictly serialisable"

// verdicts returns all that is said of a history, and the names of its serial order or of its cycle.
func (c *Conflicts) verdicts() (all []audit.Verdict, names []string) {
	v, order := c.Verdict()
	all = []audit.Verdict{v, c.View(), c.FinalState(), c.Cascadeless(), c.strict(v, order), c.Recoverable()}
	for i, property := range []string{RuleSerialisable, "view serialisable", "final-state serialisable", RuleCascadeless,
		strictly, "recoverable"} {
		all[i].Property = property
	}
	for i := 1; i <= 2; i++ {
		if v.Outcome == audit.OK && all[i].Outcome == audit.Unknown {
			all[i].Outcome, all[i].Sentence = audit.OK, "this follows from serialisability"
		}
	}
	return all, c.Names(slices.Concat(order, c.cycleTxns()))
}

// places says where the first events of a witness stand.
func (h *History) places(v audit.Verdict) string {
	return first(sliceutil.Distinct(sliceutil.Map(v.Witness, func(i int) string { return h.Log.Events[i].Place() })), maxSaid, ", ")
}

// Lines returns the verdicts for a person to read. Full adds the whole serial order or cycle where a sentence has only its start.
// Of a schedule in the notation of textbooks they also say whether it is strict and two-phase.
func (c *Conflicts) Lines(full bool) (lines []string) {
	all, names := c.verdicts()
	for i, v := range append(all, c.classes()...) {
		lines = append(lines, v.Property+": "+v.Outcome.String(), "  "+v.Sentence)
		if v.Witness != nil && (i == 0 || v.Property == strictly && all[0].Witness == nil) {
			lines = append(lines, "  see "+c.places(v))
		}
		if i == 0 && full && len(names) > maxSaid {
			lines = append(lines, "  in full: "+strings.Join(names, " "))
		}
	}
	return lines
}

// Frame returns a row for each verdict. The first has the whole serial order or cycle in the column transactions.
func (c *Conflicts) Frame() (frame.Frame, error) {
	all, names := c.verdicts()
	transactions := make([]string, len(all))
	transactions[0] = strings.Join(names, " ")
	return frame.New(
		frame.Strings("property", sliceutil.Map(all, func(v audit.Verdict) string { return v.Property })),
		frame.Strings("outcome", sliceutil.Map(all, func(v audit.Verdict) string { return v.Outcome.String() })),
		frame.Strings("why", sliceutil.Map(all, func(v audit.Verdict) string { return v.Sentence })),
		frame.Strings("where", sliceutil.Map(all, c.places)), frame.Strings("transactions", transactions))
}
