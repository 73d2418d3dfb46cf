// Package captions computes the captions of charts and saved tables from the notes of their cells. A caption says what
// an author would: the subject, the trials and their faults, the meaning of the marks, and then the caveats. The values
// belong to the description of a figure, and the settings to its origin.
//
// [Of] returns the [Parts] of a caption, which charts and tables put together. [Selection] records which rows were
// kept, and [ParseArguments] returns the settings of a single run as the user typed them.
package captions

import (
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Parts are the parts of a caption that a frame determines. Each may be empty.
type Parts struct {
	Heading  string   // the user's own first sentence
	Search   string   // what was searched for
	Trials   string   // such as "20 runs"; if it is empty, Remarks describe the rows in full
	faults   string   // a phrase that follows Trials
	Clauses  []string // what else is needed to read the rows
	Selected []string // the values to which the rows were limited, such as "lease 3s"
	Fixed    []string // the lease and the margin, if the user has set them and no column has them
	posture  string   // the postures to which the rows were limited, such as "an expiry check"
	Remarks  string
	Doubts   string // the assumptions and the caveats
}

// Of returns the parts for the parameters of a frame and the named columns. If the frame has no result among those, all
// columns count.
func Of(f frame.Frame, shown ...string) Parts {
	isShown := func(c frame.Column) bool { return slices.Contains(shown, c.Name) }
	isParameter := func(c frame.Column) bool { return c.Role().Kind == frame.RoleParameter }
	columns := sliceutil.Where(evidence.Columns(f), func(c frame.Column) bool { return isParameter(c) || isShown(c) })
	if !slices.ContainsFunc(columns, func(c frame.Column) bool { return !isParameter(c) }) {
		columns, shown = evidence.Columns(f), f.Shown()
	}
	facts := sliceutil.Map(evidence.CaveatsOfShown(f, shown), func(c evidence.Caveat) string { return c.Fact })
	given := f.WithoutNotes(func(frame.Note) bool { return true }).Caption()
	isRare := f.Has("work_destroyed_basis")
	f = frame.Must(frame.New(columns...))
	text := func(keep func(frame.Note) bool) string {
		return oldCounts.ReplaceAllString(f.WithoutNotes(func(n frame.Note) bool { return !keep(n) }).Caption(), "")
	}
	notes, apart := f.Notes(), []string{evidence.Heading}
	p := Parts{Heading: text(func(n frame.Note) bool { return n.Kind == evidence.Heading })}
	forPrint := f.WithoutNotes(func(n frame.Note) bool { return !n.InCaption })
	p.Doubts = textutil.Sentences("", append(evidence.Assumptions(forPrint), facts...)...)
	if IsShort(notes) {
		apart = append(apart, evidence.Search, evidence.Description)
		p.Search = describeSearches(f)
		p.Trials, p.faults, p.Fixed = CountTrials(notes), describeFaults(f), describeFixed(f)
		p.Clauses = describeSettings(f)
		clauses := evidence.Texts(notes, evidence.Summary)
		for _, clause := range clauses {
			p.Clauses = append(p.Clauses, filename.RecordedIn(clause, clauses...))
		}
		p.Clauses = append(p.Clauses, evidence.DescribeSamples(evidence.Texts(notes, evidence.Sample)))
		if isRare {
			p.Trials += " of rare sampling"
		}
		if old := evidence.Texts(notes, evidence.OldSummary); old != nil {
			p.Trials = oldCounts.ReplaceAllString(old[0], "")
		}
		p.Clauses = append(p.Clauses, evidence.WarmUpClause(f), evidence.PresetLeases(f))
	} else if given != "" && p.Heading == "" && evidence.OfKind(notes, evidence.Trials) != nil {
		p.Heading, given = given, "" // it replaces the description of a sweep
		p.Trials, p.faults, p.Fixed = CountTrials(notes), describeFaults(f), describeFixed(f)
		p.Clauses = describeSettings(f)
	}
	for _, n := range sliceutil.Where(notes, isSelection) {
		p.Select(evidence.RestatedColumn(n),
			strings.TrimPrefix(strings.TrimPrefix(evidence.WithScope(f, n), only), with))
	}
	isRemark := func(n frame.Note) bool {
		return n.Effect != frame.NoteDoubts && !slices.Contains(apart, n.Kind) && !isSelection(n)
	}
	p.Remarks = textutil.Sentences(given, text(isRemark))
	return p
}

// Select records that the rows were limited to some values of a column, given as by [Setting].
func (p *Parts) Select(column, values string) {
	if column == "posture" && p.posture == "" {
		p.posture = values
	} else {
		p.Selected = append(p.Selected, values)
	}
}

// describeFixed returns the phrases on the settings that all rows share, unless a column or a selection states them.
func describeFixed(f frame.Frame) (phrases []string) {
	names, values := evidence.FixedInAllRows(f)
	if len(names) == 0 {
		return nil
	}
	isStated := isStatedIn(f)
	for i, name := range names {
		if !isStated(name) {
			phrases = append(phrases, name+" "+values[i])
		}
	}
	return phrases
}

// describeSettings returns the clauses on the workload and the assumed settings that no column or selection states.
func describeSettings(f frame.Frame) []string {
	return evidence.DescribeSettings(evidence.FindNotes(f, evidence.Setting), isStatedIn(f))
}

// isStatedIn returns a function that reports whether a parameter's column or a selection of f states a setting.
func isStatedIn(f frame.Frame) func(name string) bool {
	restating := f.NotesWhere(func(n frame.Note) bool { return evidence.RestatedColumn(n) != "" })
	stated := sliceutil.Map(f.Columns(), colname.Key)
	for _, n := range restating {
		stated = append(stated, colname.Key(evidence.RestatedColumn(n)))
	}
	return func(name string) bool { return slices.Contains(stated, colname.Key(name)) }
}

// only begins the note of a [Selection], and with follows it for postures. Files store them, so they are frozen.
const only, with = "Only ", "with "

// Selection returns the note for rows that were selected by the values of a column, given as by [Setting].
func Selection(column, values string) frame.Note {
	switch {
	case values == "":
		return evidence.RestatingNote(column, "")
	case column == "posture":
		return evidence.RestatingNote(column, only+with+values)
	}
	return evidence.RestatingNote(column, only+values)
}

// Setting returns a phrase for the values of a parameter, such as "3 processes". It returns "" for the algorithm plain,
// which is no particular system.
func Setting(c frame.Column, values ...string) string {
	label, list := c.Heading().Words, textutil.Join(values, "or")
	switch {
	case c.Name == "algorithm" && list == "plain":
		return ""
	case c.Name == "algorithm":
		return list
	case c.Name == "posture":
		phrase := func(name string) string { return lease.PostureNamed(name).InCaption() }
		return textutil.Join(sliceutil.Map(values, phrase), "or")
	case c.Kind() == frame.String:
		return label + " “" + strings.Join(values, "” or “") + "”"
	case (c.Name == "n" || c.Name == "clients") && c.Label() != "" && list != "1":
		return list + " " + label
	}
	unit, _, _ := strings.Cut(c.Heading().Unit, ", ") // a remark may follow the unit
	return label + " " + textutil.Join(sliceutil.Map(values, func(value string) string {
		if _, err := strconv.ParseFloat(value, 64); err == nil && unit != "" {
			return value + " " + unit
		}
		return value
	}), "or")
}

func isSelection(n frame.Note) bool {
	return evidence.RestatedColumn(n) != "" && strings.HasPrefix(n.Text, only)
}

// IsShort reports whether a count of the trials may replace the description of some rows. An interrupted sweep keeps
// that, since it says what ran. So do the rows of several experiments if nothing else says how those differ.
func IsShort(notes []frame.Note) bool {
	count := func(kinds ...string) int { return len(evidence.OfKind(notes, kinds...)) }
	descriptions, sweeps := count(evidence.Description, evidence.Heading), count(evidence.Sweep)
	switch {
	case descriptions == 0, count(evidence.Trials) == 0, count(evidence.Interrupted) > 0:
		return false
	case count(evidence.OldSummary) > 0:
		return sweeps == 1 && count(evidence.OldSummary) == 1
	}
	return descriptions == 1 || sweeps > 0
}

// Basis returns the trials with their faults and their posture, such as "200 trials with an expiry check".
func (p Parts) Basis() string {
	switch {
	case p.posture == "":
		return p.Trials + p.faults
	case p.faults != "":
		return p.Trials + p.faults + ", and with " + p.posture
	}
	return strings.TrimSpace(p.Trials + " with " + p.posture)
}

// Setup returns the sentences that follow the subject.
func (p Parts) Setup() string {
	basis := ""
	switch {
	case p.Search != "":
		basis = p.Search + ", in " + p.Basis()
	case p.Trials != "":
		basis = "Each setting has " + p.Basis()
	case p.posture != "":
		basis = "The results are with " + p.posture
	}
	selected := ""
	phrases := sliceutil.Where(slices.Concat(p.Fixed, p.Selected), func(phrase string) bool { return phrase != "" })
	if phrases != nil {
		selected = "the results are for " + textutil.Join(phrases, "and")
	}
	return textutil.Capitalize(textutil.Sentences(basis, slices.Concat([]string{selected}, p.Clauses,
		[]string{p.Remarks})...))
}

// ForTable returns the caption of a saved table, up to its caveats.
func (p Parts) ForTable(f frame.Frame, results []string) string {
	// The remarks may be a description already, but not one of a summary that was computed later.
	isSummary := evidence.FindNotes(f, evidence.Description) == nil &&
		slices.ContainsFunc(evidence.Columns(f), func(c frame.Column) bool { return c.Meta.Meaning != "" })
	if p.Heading == "" && p.Search == "" && (p.Trials != "" || p.Remarks == "" || isSummary) {
		p.Heading = describeSubject(f, results)
	}
	if slices.ContainsFunc(results, func(name string) bool { return strings.HasPrefix(name, "violated") }) {
		p.Remarks = textutil.Sentences(p.Remarks, evidence.Texts(f.Notes(), evidence.Definition)...)
		p.Remarks = textutil.Sentences(p.Remarks, evidence.InAllRows(f, evidence.Unprotected)...)
	}
	return textutil.Paragraph(p.Heading, p.Setup())
}

// describeSubject returns a heading that names the results of a table and the parameters that vary.
func describeSubject(f frame.Frame, results []string) string {
	const mostWords = 20
	var what, by []string
	for _, c := range evidence.Columns(f) {
		switch words := c.Heading().Words; {
		case c.Role().Kind == frame.RoleParameter || c.Role().Kind == frame.RoleSeed:
			if frame.Must(f.GroupBy(c.Name)).Len() > 1 {
				by = append(by, words)
			}
		case slices.Contains(results, c.Name) && !c.Role().Limit && !strings.HasSuffix("_"+c.Name, "_runs"):
			measure, _, _ := strings.Cut(words, ", ") // without a qualifier such as "by formula"
			what = append(what, measure)
		}
	}
	text := joinMeasures(sliceutil.Distinct(what))
	if text == "" || len(strings.Fields(text)) > mostWords {
		text = "results"
		if evidence.FindNotes(f, evidence.Trials) != nil {
			text = "simulation results"
		}
	}
	if by != nil {
		text += " by " + textutil.Join(by, "and")
	}
	return textutil.Capitalize(text)
}

// joinMeasures lists some labels. If they are the same statistics of each measure, it names each of those once, as in
// "median and p99 of takeover".
func joinMeasures(labels []string) string {
	var statistics, measures []string
	for _, label := range labels {
		statistic, measure := colname.CutStatistic(label)
		statistics, measures = append(statistics, statistic), append(measures, measure)
	}
	statistics, measures = sliceutil.Distinct(statistics), sliceutil.Distinct(measures)
	if labels == nil || slices.Contains(measures, "") || len(statistics)*len(measures) != len(labels) {
		return textutil.Join(labels, "and")
	}
	return textutil.Join(statistics, "and") + " of " + textutil.Join(measures, "and")
}

// describeSearches returns the phrase that says what the rows were searched for. If they come from several searches, it
// states the words that those begin with once, and names the rows of each unless that repeats its target.
func describeSearches(f frame.Frame) string {
	notes := evidence.FindNotes(f, evidence.Search)
	if notes == nil {
		return ""
	}
	common := notes[0].Text
	for _, n := range notes[1:] {
		for !strings.HasPrefix(n.Text, common) {
			common = common[:strings.LastIndex(strings.TrimSuffix(common, " "), " ")+1]
		}
	}
	var ends []string
	for _, n := range notes {
		end, scope := n.Text[len(common):], evidence.WithScope(f, n)[len(n.Text):]
		if !strings.HasSuffix(scope, "“"+end+"”)") {
			end += scope
		}
		ends = append(ends, end)
	}
	return oldCounts.ReplaceAllString(common+textutil.Join(ends, "or"), "")
}

// CountTrials returns the number of trials or runs that some rows rest on, such as "20 runs".
func CountTrials(notes []frame.Note) string {
	notes = evidence.OfKind(notes, evidence.Trials)
	if count := RangeOfTrials(notes); count != "1" {
		return count + " " + notes[0].Text + "s"
	}
	return "1 " + notes[0].Text
}

// RangeOfTrials returns the number in some notes on trials, or the range of their numbers.
func RangeOfTrials(notes []frame.Note) string {
	sizes := sliceutil.Map(notes, func(n frame.Note) int64 { return int64(n.Value) })
	ends := slices.Compact([]int64{slices.Min(sizes), slices.Max(sizes)})
	return strings.Join(sliceutil.Map(ends, frame.Grouped), " to ")
}
