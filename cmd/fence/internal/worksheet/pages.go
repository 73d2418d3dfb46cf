package worksheet

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/steps"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

// Page is one view of a sheet, for each kind of output.
type Page struct {
	Body    []document.Part // the text below the title
	Diagram *steps.Diagram  // for a picture; its title is the title of the page
	// Notes, if there are any, make the web page step through the diagram with them. Otherwise it shows the text.
	Notes []string
}

// Text returns the page for a terminal or for Markdown.
func (p Page) Text() *document.Document {
	return document.Of(append([]document.Part{document.Heading(p.Diagram.Title)}, p.Body...)...)
}

// Question returns the exercise without anything of its solution.
func (s *Sheet) Question() Page {
	asked := sliceutil.Map(s.questions, func(q question) string {
		return fmt.Sprintf("%s (%s): %s", q.label, q.form.hint, blank)
	})
	text := document.Of(document.List{Items: s.rules}, document.Lines(s.given()))
	text.Add(views.StepRows(s.solution.Exercise)...)
	text.Add(document.List{Title: "Questions:", Items: asked})

	d := *s.solution.Exercise
	d.Title = s.Title()
	d.Outcome = strings.Join(slices.Concat(s.given(), s.rules), " ") + " Find: " + strings.Join(s.labels(), "; ") + "."
	return Page{Body: text.Parts, Diagram: &d}
}

// Solution returns the answers and the steps that lead to them.
func (s *Sheet) Solution() Page {
	text := document.Of(document.List{Title: "Answers:", Items: s.answerLines()},
		document.List{Title: "Rules:", Items: s.rules}, document.Lines(s.given()))
	text.Add(views.StepRows(s.solution.Diagram)...)
	return Page{text.Parts, s.solution.Diagram, slices.Concat(s.given(), s.answerLines())}
}

// given returns the instance as a sentence, or nothing if the steps show all of it. It omits what the simulator
// assumes, such as the delay of a message, because no answer depends on that.
func (s *Sheet) given() []string {
	isStated := func(part string) bool { return !strings.HasPrefix(part, label.AssumedKey+":") }
	parts := sliceutil.Where(s.solution.Given, isStated)
	if parts == nil {
		return nil
	}
	return []string{"Given: " + strings.Join(parts, "; ") + "."}
}

func (s *Sheet) answerLines() []string {
	return sliceutil.Map(s.questions, func(q question) string { return q.label + ": " + q.answer })
}

// Page returns the score and the verdict on each answer, with the steps that decide the wrong ones. The diagram is the
// solution, with the first of these steps stressed. For an unfinished sheet without wrong answers it is the question.
func (m *Marks) Page() Page {
	s, d := m.Sheet, *m.Sheet.solution.Diagram
	if m.count(wrong) == 0 && m.count(right) < len(m.marks) {
		d = *s.Question().Diagram
	}
	d.Title = s.Title() + ": " + m.score()
	if m.student != "" {
		d.Title += " Name: " + m.student // after the score, so that a name cannot imitate one
	}
	var rows [][]string
	for _, one := range m.marks {
		rows = append(rows, []string{string(one.verdict), one.sentence()})
		for _, line := range one.explanation(&d) {
			rows = append(rows, []string{"", line})
		}
		if d.Stressed == steps.None && len(one.deciding) > 0 {
			d.Stressed = one.deciding[0]
		}
	}
	table := document.Rows{
		Head: []string{"mark", "answer"},
		All: func(yield func([]string, bool) bool) {
			for _, row := range rows {
				if !yield(row, row[0] == string(wrong)) {
					return
				}
			}
		},
		Hang: func(cells []string) (prefix, text string) {
			if cells[0] == "" {
				return strings.Repeat(" ", 11), cells[1]
			}
			return fmt.Sprintf("%-9s", cells[0]), cells[1]
		},
	}
	text := document.Of(table)
	if m.ignored != nil {
		text.Add(document.Notes(m.ignored))
	}
	if d.Stressed != steps.None {
		text.Add(document.Notes{fmt.Sprintf("All steps: fence explain %s --variant %d", s.topic.name, s.number)})
	}
	return Page{Body: text.Parts, Diagram: &d}
}
