package views

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/internal/display"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
)

// Lesson returns the document of a solution: its answer, the instance, a line for each step, and the results.
func Lesson(s *lesson.Solution) *document.Document {
	d := document.Of(document.Heading(s.Answer), document.Lines(sliceutil.Map(s.Unexpected, notAsExpected)),
		document.Notes(LessonGiven(s)))
	d.Add(StepRows(s.Diagram)...)
	if s.Table != nil {
		d.Add(&document.Table{Head: s.Table[0], Rows: s.Table[1:], Labels: 1})
	}
	d.Add(document.Lines(LessonResults(s)))
	return d
}

// Exercise returns the document of a lesson's instance and question, without its solution.
func Exercise(s *lesson.Solution) *document.Document {
	d := document.Of(document.Heading(s.Exercise.Title), document.Notes(LessonGiven(s)))
	d.Add(StepRows(s.Exercise)...)
	if len(s.Exercise.Steps) > 1 && s.Exercise.Messages == nil && s.Diagram.Messages != nil {
		d.Add(document.Lines{"Each step happens as early as possible. A message arrives before a step only if " +
			"the step waits for it."})
	}
	return d
}

func notAsExpected(sentence string) string { return "Not as expected: " + sentence + "." }

// LessonGiven names the algorithm and the instance.
func LessonGiven(s *lesson.Solution) []string {
	const manySettings = 6
	var settings, notes []string
	given := s.Instance
	for _, setting := range given.Settings {
		switch key, value := setting[0], setting[1]; {
		case key == label.AssumedKey:
			notes = append(notes, "We assume that "+value+".")
		case key == label.HiddenKey:
			notes = append(notes, "Some steps or results are left out.")
		case key == "schedule":
			notes = append(notes, "The schedule is "+value+" (r = read, w = write, c = commit, a = abort).")
		case strings.ContainsAny(value, ", "):
			settings = append(settings, key+"=“"+value+"”")
		default:
			settings = append(settings, key+"="+value)
		}
	}
	instance := "Processes: " + strings.Join(slices.Concat(given.Processes, given.Servers), ", ") + "."
	if settings != nil {
		instance += " The lesson sets " + textutil.Join(settings, "and") + "."
	}
	if len(settings) >= manySettings {
		instance += " To look up a parameter, use “fence run --list FAMILY”."
	}
	return append([]string{s.About, instance}, notes...)
}

// LessonResults returns the lines on the outcome, the rules and the cost.
func LessonResults(s *lesson.Solution) []string {
	lines := sliceutil.Map(s.Outcome, func(f protocol.Fact) string { return label.FactText(f.Name, f.Value) })
	var kept []string
	lastReason := ""
	for _, v := range s.Rules {
		rule := "“" + label.Rule(v.Property) + "”"
		if v.Outcome == audit.OK {
			kept = append(kept, rule)
		}
		if v.Outcome != audit.Violated {
			continue
		}
		line := "The rule " + rule + " is violated"
		if v.AtEnd {
			line += " at the end"
		} else if v.Step != steps.None {
			line += fmt.Sprintf(" at step %d", v.Step+1)
		}
		if v.Sentence == lastReason {
			line += " for the same reason."
		} else {
			line += ": " + strings.TrimSuffix(v.Sentence, ".") + "."
		}
		lastReason = v.Sentence
		lines = append(lines, line)
	}
	if len(kept) == 1 {
		lines = append(lines, "The rule "+kept[0]+" holds in this run.")
	} else if kept != nil {
		lines = append(lines, "These rules hold in this run: "+textutil.Join(kept, "and")+".")
	}
	if s.Cost != "" {
		lines = append(lines, s.Cost)
	}
	return append(lines, s.Remarks...)
}

// InitialStates lists what the lanes of a diagram start with. It is empty if they have no notes.
func InitialStates(d *steps.Diagram) document.Notes {
	noted := sliceutil.Where(d.Lanes, func(l steps.Lane) bool { return l.Note != "" })
	return sliceutil.Map(noted, func(l steps.Lane) string { return l.Name + " starts with " + l.Note + "." })
}

// StepRows lists the steps of a diagram, numbered, with a mark at the one that is stressed.
func StepRows(d *steps.Diagram) []document.Part {
	if len(d.Steps) == 0 {
		return nil
	}
	widest := 0
	for i := range d.Steps {
		widest = max(widest, display.Width(d.Who(i)))
	}
	head, at := []string{"step", "who", "what happens"}, func(int) []string { return nil }
	if d.Leases != nil {
		head = slices.Insert(head, 1, "at")
		at = func(i int) []string { return []string{fmt.Sprintf("%8.3f s", d.Steps[i].At.Seconds())} }
	}
	return []document.Part{document.Rows{Head: head,
		All: func(yield func([]string, bool) bool) {
			for i := range d.Steps {
				if !yield(slices.Concat([]string{strconv.Itoa(i + 1)}, at(i), []string{d.Who(i), d.Sentence(i)}), i == d.Stressed) {
					return
				}
			}
		},
		Hang: func(cells []string) (prefix, text string) {
			mark := " "
			if cells[0] == strconv.Itoa(d.Stressed+1) {
				mark = ">"
			}
			n := len(cells) - 1
			return fmt.Sprintf("%s%3s  %s%s  ", mark, cells[0], strings.Join(cells[1:n], "  "),
					display.Padding(cells[n-1], widest)),
				cells[n]
		}}}
}
