// Package document represents a report independently of its output format.
//
// A result may be read on a terminal, pasted into a ticket, mailed as a web page, put into a paper or shown in a
// notebook. So that all of these say the same, a [Document] is composed once from a few kinds of [Part], and each
// format has one writer. Any text may be untrusted, and the writers escape it.
//
// A [Brief] is the same result on one screen of a terminal, with bars and colour.
package document

import (
	"bufio"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"

	"fence/internal/sliceutil"
	"fence/plots"
)

// Wide is the default width of text, in characters.
const Wide = 120

// Document is a sequence of parts.
type Document struct {
	// Title makes it a page of its own, with the Command that made it below the title. Text and LaTeX show neither.
	Title, Command string
	Parts          []Part
	// Folder has the files of the figures, and ends in a slash. Without it HTML has them within, and Markdown has none.
	Folder string
}

// Part is one of the types below, or a [Table]. An empty part is left out.
type Part interface{ empty() bool }

type (
	// Section begins a section, which a page lists in its contents.
	Section string
	// Heading begins a part of a section.
	Heading string
	// Caption says what was run, and how to run it again.
	Caption struct{ Text, Command string }
	// Paragraph is running text.
	Paragraph string
	// Lines are short paragraphs that belong together: as text they have no blank lines between them.
	Lines []string
	// Notes are Lines in small print.
	Notes []string
	// Code is lines that are shown as they are, each with its line break.
	Code string
	// List is items below a line that may introduce them.
	List struct {
		Title string
		Items []string
	}
	// Figure is a picture, and the name of its files.
	Figure struct {
		Name string
		*plots.Figure
	}
	// Fold is a Heading and parts that a page shows only if it is open or the reader opens it.
	Fold struct {
		Title string
		Open  bool
		Parts []Part
	}
)

// Rows is a table whose last column is a sentence. There may be millions of rows, so they are made while they are
// written, perhaps twice. It must have a row at least.
type Rows struct {
	Title, More string // a line above and below; they may be empty
	Head        []string
	All         iter.Seq2[[]string, bool] // the cells of each row, and whether it deserves a mark
	// Hang, if it is set, gives a row as text: a prefix of our own words, and what is wrapped beside it.
	Hang func(cells []string) (prefix, text string)
}

func (p Section) empty() bool   { return p == "" }
func (p Heading) empty() bool   { return p == "" }
func (p Caption) empty() bool   { return p == Caption{} }
func (p Paragraph) empty() bool { return p == "" }
func (p Lines) empty() bool     { return dropEmpty(p) == nil }
func (p Notes) empty() bool     { return dropEmpty(p) == nil }
func (p Code) empty() bool      { return p == "" }
func (p List) empty() bool      { return len(p.Items) == 0 }
func (p Figure) empty() bool    { return p.Figure == nil }
func (p Fold) empty() bool      { return len(p.Parts) == 0 }
func (p Rows) empty() bool      { return p.All == nil }
func (s *Table) empty() bool    { return s == nil }

// Warnings returns a labelled line for each caveat.
func Warnings(caveats []string) Lines {
	return sliceutil.Map(caveats, func(text string) string { return warningLabel + " " + text })
}

const warningLabel = "Warning:"

// Of returns a document without a title.
func Of(parts ...Part) *Document { return &Document{Parts: parts} }

// Add adds parts at the end.
func (d *Document) Add(parts ...Part) { d.Parts = append(d.Parts, parts...) }

// Screen describes the terminal or pipe that receives text.
type Screen struct {
	Width    int  // in characters; 0 is Wide
	Terminal bool // tables that are to fit it do
	Color    bool // a Brief is painted
}

// Write writes the document as txt, md, html or tex, or as the HTML for a cell of a notebook. Only text needs the screen.
func (d *Document) Write(w io.Writer, format string, screen Screen) (err error) {
	b := bufio.NewWriterSize(w, 1<<16)
	switch format {
	case "txt":
		d.writeText(b, screen)
	case "md":
		d.writeMarkdown(b)
	case "html":
		err = d.writePage(b)
	case "cell":
		err = d.writeHTML(b, d.Parts)
	case "tex":
		err = d.writeLaTeX(b)
	default:
		err = fmt.Errorf("format = %q: must be txt, md, html or tex", format)
	}
	if err != nil {
		return err
	}
	return b.Flush()
}

// flatten yields the parts that are not empty, with folds opened. If tables is true, it also splits each table into its
// parts.
func flatten(parts []Part, tables bool) iter.Seq[Part] {
	return func(yield func(Part) bool) {
		for _, part := range parts {
			within := []Part{part}
			if fold, ok := part.(Fold); ok && !fold.empty() {
				within = append([]Part{Heading(fold.Title)}, slices.Collect(flatten(fold.Parts, tables))...)
			} else if table, ok := part.(*Table); ok && tables && table != nil {
				within = table.parts()
			}
			for _, p := range within {
				if !p.empty() && !yield(p) {
					return
				}
			}
		}
	}
}

// paragraphs returns the texts of a part that consists only of text, and otherwise nil.
func paragraphs(part Part) []string {
	switch p := part.(type) {
	case Paragraph:
		return []string{string(p)}
	case Lines:
		return dropEmpty(p)
	case Notes:
		return dropEmpty(p)
	}
	return nil
}

func dropEmpty(texts []string) []string {
	return sliceutil.Where(texts, func(text string) bool { return text != "" })
}

// formatAsSentence returns a row as a sentence, with each cell after the name of its column.
func (p Rows) formatAsSentence(row []string) string {
	last := len(p.Head) - 1
	var cells []string
	for i, cell := range row[:last] {
		if cell != "" {
			cells = append(cells, p.Head[i]+" "+cell)
		}
	}
	return strings.Join(cells, ", ") + ": " + row[last]
}

// isOrdinary reports whether a cell needs neither escaping nor measuring, which would take most of the time for a
// million rows.
func isOrdinary(cell string) bool {
	for _, c := range []byte(cell) {
		if (c < 'a' || c > 'z') && (c < '+' || c > ';') && (c < 'A' || c > 'Z') && c != ' ' && c != '\'' {
			return false
		}
	}
	return true
}
