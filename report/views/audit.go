package views

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"fence/fencekit/audit"
	"fence/fencekit/mutex"
	"fence/internal/display"
	"fence/internal/input/table"
	"fence/internal/input/textfile"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// AuditAnswer returns the sentence with which every form of an audit begins, and its cause or main doubt.
func AuditAnswer(s *audit.Story) (answer, detail string) {
	verdicts := s.Report.Verdicts
	held := sliceutil.Count(verdicts, func(v audit.Verdict) bool { return v.Outcome == audit.OK })
	switch summary := &s.Digest; {
	case IsUnjudged(s.Log(), &s.Report):
		return "No rule applies to any event of this log, so nothing was checked.", ""
	case len(s.Cases) > 0:
		return summary.Answer, summary.Detail
	case s.Report.Unless != "":
		return "This log cannot show whether a rule was violated.", fmt.Sprintf(audit.ResultChanges, s.Report.Unless)
	case held == len(verdicts) || s.Report.Violated():
		return VerdictAnswer("In this log", "rule", verdicts), ""
	case verdicts[0].Outcome == audit.Unknown:
		return "This log cannot show " + RuleQuestion(verdicts[0].Property) + ".", ""
	}
	verb := "hold"
	if held == 1 {
		verb = "holds"
	}
	if audit.FamilyOf(s.Log()) == "txn" {
		detail = "These rules do not cover every anomaly. To check isolation levels, run fence history on this file."
	}
	return fmt.Sprintf("In this log, %d of the %d rules %s, and %d cannot be decided.", held, len(verdicts), verb,
		len(verdicts)-held), detail
}

// RuleName returns the name of a rule for a sentence. All but the standard term are quoted, since they read as claims.
func RuleName(property string) string {
	if property == mutex.Exclusion {
		return property
	}
	return `"` + label.Rule(property) + `"`
}

// TimelinesAnswer says how many timelines of a file have findings. It skips nil.
func TimelinesAnswer(stories []*audit.Story) string {
	stories = sliceutil.Where(stories, func(s *audit.Story) bool { return s != nil })
	isUndecided := func(s *audit.Story) bool {
		return slices.ContainsFunc(s.Report.Verdicts, func(v audit.Verdict) bool { return v.Outcome == audit.Unknown })
	}
	if found := sliceutil.Count(stories, func(s *audit.Story) bool { return len(s.Cases) > 0 }); found > 0 {
		return fmt.Sprintf("Something went wrong in %d of the %d timelines.", found, len(stories))
	}
	if slices.ContainsFunc(stories, isUndecided) {
		return fmt.Sprintf("The %d timelines show no violation, but they cannot decide every rule.", len(stories))
	}
	return fmt.Sprintf("Every rule holds in the %d timelines.", len(stories))
}

// ruleQuestions are keyed by the released names of the lease rules.
var ruleQuestions = map[string]string{
	"mutual exclusion":                  "whether two clients held a lock at once",
	"no unlocked write applied":         "whether a write was applied without a lease",
	"no work destroyed":                 "whether newer work was destroyed",
	"no newer grant's work overwritten": "whether newer work was overwritten",
	"no lost update":                    "whether an update was lost",
	"tokens monotone":                   "whether the tokens always rose",
}

// RuleQuestion returns the question that a rule answers, as a clause that begins with "whether".
func RuleQuestion(property string) string {
	return cmp.Or(ruleQuestions[property], `whether the rule "`+label.Rule(property)+`" holds`)
}

// MappingHint describes a log with unknown columns, and adds the guessed flags to the user's command.
func MappingHint(command string, e *table.UnmappedError) []string {
	const width, mostColumns, mostActions = 80, 12, 4
	list := func(names []string, most int) string { return textutil.Few(names, most-1, "and") }
	columns := func(names []string) string { return list(sliceutil.Map(names, textfile.Clip), mostColumns) }
	actions := func(names []string) string {
		return list(sliceutil.Map(names, func(s string) string { return strconv.Quote(textfile.Clip(s)) }), mostActions)
	}
	var lines []string
	paragraph := func(format string, args ...any) {
		lines = slices.Concat(lines, []string{""}, display.Wrap(display.Line(fmt.Sprintf(format, args...)), width))
	}
	paragraph("The file has the columns %s. Its rows have the actions %s. The command below guesses what they mean. "+
		"Check it, and then run it:", columns(e.Columns),
		actions(e.Actions))
	lines = append(lines, "", "  "+command+` \`, "    --map "+e.Map+` \`, "    --words "+e.Words)
	if len(e.OtherActions) > 0 {
		paragraph("The guess leaves out %s. If an action is a successful write, add ACTION=applied to --words. "+
			"Other meanings are grant, renew, release, lost, refused and read.", actions(e.OtherActions))
	}
	if len(e.LockColumns) > 0 {
		paragraph("The guess assumes that all rows are about one lock. If a column names the lock, "+
			"add lock=COLUMN to --map. These columns are unused: %s.", columns(e.LockColumns))
	}
	return lines
}
