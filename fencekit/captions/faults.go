package captions

import (
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// describeFaults returns the phrase on the faults of the runs. It names the rows of a fault that not all of them have.
// After a join, it names the columns in the same way.
func describeFaults(f frame.Frame) string {
	const mostLabels = 2
	var phrases []string
	labels := map[string][]string{} // by phrase
	for _, results := range joinedSweeps(f) {
		phrase := listFaults(withBareParameters(f, results))
		phrases = append(phrases, phrase)
		for _, c := range results {
			labels[phrase] = append(labels[phrase], "“"+c.Heading().Words+"”")
		}
	}
	switch phrases = sliceutil.Distinct(phrases); len(phrases) {
	case 0:
		return listFaults(f)
	case 1:
		return phrases[0]
	}
	var scoped []string
	for _, phrase := range phrases {
		if phrase != "" {
			scoped = append(scoped, phrase+" for "+textutil.Few(sliceutil.Distinct(labels[phrase]), mostLabels, "and"))
		}
	}
	return strings.Join(scoped, ", and")
}

// joinedSweeps groups the simulated results of a join by the sweeps that they come from. It returns nil for a frame
// without such results.
func joinedSweeps(f frame.Frame) (groups [][]frame.Column) {
	if evidence.FindNotes(f, evidence.Joined) == nil {
		return nil
	}
	var origins [][]frame.Note // of each group
	for _, c := range evidence.Columns(f) {
		own := frame.Must(frame.New(c))
		if c.Role().Kind == frame.RoleParameter || c.Role().Limit || evidence.FindNotes(own, evidence.Trials) == nil {
			continue
		}
		origin := evidence.FindNotes(own, evidence.Sweep)
		i := slices.IndexFunc(origins, func(other []frame.Note) bool { return slices.Equal(other, origin) })
		if i < 0 {
			i = len(groups)
			origins = append(origins, origin)
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], c)
	}
	return groups
}

// withBareParameters returns some results of f beside its parameters. Those lose their notes, which in a join describe
// only one side.
func withBareParameters(f frame.Frame, results []frame.Column) frame.Frame {
	bare := evidence.Columns(f.WithoutNotes(func(frame.Note) bool { return true }))
	parameters := sliceutil.Where(bare, func(c frame.Column) bool { return c.Role().Kind == frame.RoleParameter })
	return frame.Must(frame.New(append(parameters, results...)...))
}

// listFaults is describeFaults for columns that have the same faults.
func listFaults(f frame.Frame) string {
	const mostNamed = 3
	scoped := func(n frame.Note) string { return evidence.WithScope(f, n) }
	notes := evidence.FindNotes(f, evidence.Faults)
	if len(notes) > mostNamed {
		return " with various faults"
	}
	phrases := sliceutil.Map(notes, scoped)
	sources := evidence.ListSources(f.Notes(), scoped)
	plain := evidence.ListSources(f.Notes(), func(n frame.Note) string { return n.Text })
	if slices.ContainsFunc(f.Columns(), lease.SwitchesFaults) && sources != plain { // a column names each row's faults
		sources = "faults from among " + plain
	}
	if sources != "" {
		phrases = append(phrases, sources)
	}
	if len(phrases) == 0 {
		return ""
	}
	return " with " + textutil.Join(phrases, "or")
}
