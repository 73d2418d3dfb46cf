package teachcmd

import (
	"fmt"
	"os"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/worksheet"
	"fence/report/document"
)

// wantsYAML reports whether -f or the name of the output file asks for YAML.
func (x *explainer) wantsYAML() bool {
	return x.o.Format() == "yaml" || x.o.Format() == "" && cli.FormatOf(x.o.Flags().File) == "yaml"
}

// explainVariant shows the generated exercise that --variant selects.
func (x *explainer) explainVariant(topic string) error {
	numbers, err := worksheet.ParseNumbers(x.variant)
	if err != nil {
		return err
	}
	sheet, err := x.newSheet(topic, numbers[0])
	if err != nil {
		return err
	}
	return x.showSheet(sheet)
}

// refuseFilledSheet returns an error if writing a file would destroy a student's answers.
func refuseFilledSheet(name string) error {
	if worksheet.HasAnswers(textOfFile(name)) {
		return fmt.Errorf("%s already contains answers, so nothing was written; move it, or choose another output",
			name)
	}
	return nil
}

// newSheet is like worksheet.New, but explains the error if the topic is a file.
func (x *explainer) newSheet(topic string, number uint64) (*worksheet.Sheet, error) {
	sheet, err := worksheet.New(x.a.Ctx, topic, number)
	if info, statErr := os.Stat(topic); err != nil && statErr == nil && !info.IsDir() {
		return nil, fmt.Errorf("--variant applies to an algorithm, such as mutex/ricart-agrawala, not to the file "+
			"%s; only generated exercises have sheets that Fence can mark", topic)
	}
	return sheet, err
}

func (x *explainer) showSheet(sheet *worksheet.Sheet) error {
	switch {
	case x.print && x.question:
		return x.o.WriteText(sheet.BlankFile())
	case x.print:
		return x.o.WriteText(sheet.LessonFile())
	case x.question:
		return x.showPage(sheet.Question())
	}
	return x.showPage(sheet.Solution())
}

// markSheet marks the answers in a file that --variant and --question have written.
func (x *explainer) markSheet(text []byte, name string) error {
	marks, err := worksheet.Mark(x.a.Ctx, text)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if x.print || x.question {
		return x.showSheet(marks.Sheet)
	}
	if err := x.showPage(marks.Page()); err != nil {
		return err
	}
	faults := marks.Faults()
	return render.Found(x.o, render.ShowsNotes(x.o), len(faults), faults)
}

func (x *explainer) showPage(p worksheet.Page) error {
	if x.o.Format() != "html" || p.Notes != nil {
		return x.show(p.Diagram, p.Text(), p.Notes)
	}
	return x.o.WriteDocument(&document.Document{Title: p.Diagram.Title, Parts: p.Body})
}
