package main

import (
	"slices"
	"strconv"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/scenario"
	"fence/internal/lists"
	"fence/internal/views"
)

// mostSaid is how many findings are said one by one.
const mostSaid = 5

// found returns errFound if there are findings. Unless the output has shown them it remarks on them: an exit code
// alone explains nothing. Total counts all findings; the list may hold only the first ones.
func (o *output) found(shown bool, total int, findings []string) error {
	if total == 0 {
		return nil
	}
	if shown {
		return errFound
	}
	if total > mostSaid+1 {
		findings = findings[:mostSaid]
	}
	for _, f := range findings {
		o.remark("%s", f)
	}
	if more := total - len(findings); more > 0 {
		o.remark("and %s more", frame.Grouped(int64(more)))
	}
	return errFound
}

// tells reports whether the reader sees a table with its notes, and not data, a drawing or the name of a file.
func (o *output) tells() bool {
	return !o.isFile() && slices.Contains([]string{"table", "md", "html", "tex"}, o.format)
}

// judged says what became of an expectation, or of a rule, which stands in no file.
func judged(e scenario.Expected) string {
	if e.Line == 0 {
		return e.Verdict.String()
	}
	return "expected (line " + strconv.Itoa(e.Line) + "): " + e.Verdict.String()
}

// failing says what became of the expectations that do not hold.
func failing(all []scenario.Expected) (out []string) {
	for _, e := range all {
		if e.Verdict.Outcome != audit.OK {
			out = append(out, judged(e))
		}
	}
	return out
}

func outcomes(all []scenario.Expected) (rows []views.Outcome) {
	for _, e := range all {
		rows = append(rows, views.Outcome{Line: e.Line, Expected: e.Text, Outcome: e.Verdict.Outcome.String(), Why: e.Verdict.Sentence})
	}
	return rows
}

// answer says what became of what a scenario expects, or of the rules of a family, which stand in no file.
func answer(where string, all []scenario.Expected) string {
	noun := "expectation"
	if len(all) > 0 && all[0].Line == 0 {
		noun = "rule"
	}
	return views.VerdictAnswer(where, noun, lists.Map(all, func(e scenario.Expected) audit.Verdict { return e.Verdict }))
}
