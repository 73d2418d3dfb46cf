package document

import (
	"bufio"
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/sliceutil"
)

// writeMarkdown writes the parts with a blank line between them.
func (d *Document) writeMarkdown(w *bufio.Writer) {
	between, figures := "", 0
	block := func(text string) {
		w.WriteString(between + text)
		between = "\n"
	}
	paragraph := func(texts ...string) {
		for _, text := range dropEmpty(texts) {
			block(oneLine(text) + "\n")
		}
	}
	if d.Title != "" {
		block(display.Heading(1, d.Title) + "\n")
		block(strings.Join(dropEmpty([]string{trace.Program, code(d.Command)}), "; ") + "\n")
	}
	for part := range flatten(d.Parts, true) {
		switch p := part.(type) {
		case Section:
			block(display.Heading(2, string(p)) + "\n")
		case Heading:
			block(display.Heading(3, string(p)) + "\n")
		case Caption:
			if paragraph(p.Text); p.Command != "" {
				block(code(p.Command) + "\n")
			}
		case Paragraph:
			block(wrapMarkdown(string(p)) + "\n")
		case Code:
			block(display.CodeBlock("text", string(p)))
		case List:
			paragraph(p.Title)
			block("- " + strings.Join(sliceutil.Map(p.Items, oneLine), "\n- ") + "\n")
		case Figure:
			if figures++; d.Folder != "" {
				caption, alt := p.describe(figures)
				alt = strings.NewReplacer("[", `\[`, "]", `\]`).Replace(display.Markdown(alt))
				block(fmt.Sprintf("![%s](%s%s.svg)\n\n%s\n[PNG](%[2]s%[3]s.png)\n", alt, d.Folder, p.Name,
					wrapMarkdown(caption)))
			}
		case grid:
			block("")
			writeMarkdownTable(w, p.Head, p.rightAligned(), func(yield func([]string, bool) bool) {
				_ = slices.ContainsFunc(p.Rows, func(row []string) bool { return !yield(row, false) })
			})
		case Rows:
			paragraph(p.Title)
			block("")
			writeMarkdownTable(w, p.Head, make([]bool, len(p.Head)), p.All)
			paragraph(p.More)
		default:
			paragraph(paragraphs(part)...)
		}
	}
}

// writeMarkdownTable writes a Markdown table row by row.
func writeMarkdownTable(w *bufio.Writer, head []string, right []bool, rows iter.Seq2[[]string, bool]) {
	write := func(row []string, _ bool) bool {
		for _, cell := range row {
			if !isOrdinary(cell) {
				cell = display.Markdown(cell)
			}
			w.WriteString("| " + cell + " ")
		}
		w.WriteString("|\n")
		return true
	}
	write(sliceutil.Map(head, func(name string) string { return cmp.Or(name, " ") }), false)
	write(sliceutil.Map(right, func(right bool) string { return map[bool]string{false: ":---", true: "---:"}[right] }), false)
	rows(write)
}

// oneLine returns a text as one line of Markdown. One line makes no table, so that "a || b" can stay readable.
func oneLine(text string) string {
	return strings.ReplaceAll(display.Paragraphs(display.Line(text)), `\|`, "|")
}

func wrapMarkdown(text string) string { return display.Paragraphs(display.Hang(Wide, "", text)) }

func code(line string) string {
	if line == "" {
		return ""
	}
	return display.Code(line)
}

// describe returns the numbered caption of a figure, and its alternative text.
func (p Figure) describe(number int) (caption, alt string) {
	title, caption, alt := p.Words()
	if title != "" {
		title += ". "
	}
	return strings.TrimSpace(fmt.Sprintf("Figure %d. %s%s", number, title, caption)), alt
}
