package document

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	_ "embed" // the style sheet
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"regexp"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/plots"
)

//go:embed page.css
var style string

// Style returns the style sheet of a page, for a caller that puts documents in the format cell into a page of its own.
func Style() string { return style }

// writePage writes an HTML page that needs no network and has no script. Its content security policy enforces that.
func (d *Document) writePage(w *bufio.Writer) error {
	title, sum := d.Title, sha256.Sum256([]byte(style))
	var contents string
	for part := range flatten(d.Parts, true) {
		switch p := part.(type) {
		case Caption:
			title = cmp.Or(title, p.Command)
		case Section:
			contents += fmt.Sprintf("<li><a href=\"#%s\">%s</a></li>\n", anchor(p), escapeHTML(string(p)))
		}
	}
	fmt.Fprintf(w, `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src 'self' file: data:; style-src 'sha256-%s'">
<link rel="icon" href="data:,">
<title>%s</title>
<style>%s</style>
</head>
<body>
`, base64.StdEncoding.EncodeToString(sum[:]), escapeHTML(title), style)
	if d.Title != "" {
		fmt.Fprintf(w, "<header>\n<h1>%s</h1>\n<p class=\"about\">%s</p>\n</header>\n", escapeHTML(title),
			strings.TrimSuffix(trace.Program+"; <code>"+escapeHTML(d.Command)+"</code>", "; <code></code>"))
	}
	if contents != "" {
		fmt.Fprintf(w, "<nav aria-label=\"Contents\">\n<ol>\n%s</ol>\n</nav>\n", contents)
	}
	w.WriteString("<main>\n")
	err := d.writeHTML(w, d.Parts)
	w.WriteString("</main>\n</body>\n</html>\n")
	return err
}

// writeHTML writes parts for the body of a page. They can be read without the style sheet, as in a notebook.
func (d *Document) writeHTML(w *bufio.Writer, parts []Part) error {
	return d.writeHTMLFrom(w, parts, new(int))
}

// writeHTMLFrom is like writeHTML, after the given number of figures. It advances that count, so that folds do not
// repeat a number.
func (d *Document) writeHTMLFrom(w *bufio.Writer, parts []Part, figures *int) (err error) {
	each := func(open, end string, texts ...string) {
		for _, text := range dropEmpty(texts) {
			w.WriteString(open + escapeHTML(text) + end + "\n")
		}
	}
	for _, part := range parts {
		if part.empty() {
			continue
		}
		switch p := part.(type) {
		case *Table:
			err = errors.Join(err, d.writeHTML(w, p.parts()))
		case Fold:
			each(map[bool]string{false: "<details>", true: `<details open="">`}[p.Open]+"<summary>", "</summary>", p.Title)
			err = errors.Join(err, d.writeHTMLFrom(w, p.Parts, figures))
			w.WriteString("</details>\n")
		case Section:
			each(`<h2 id="`+anchor(p)+`">`, "</h2>", string(p))
		case Anchor:
			w.WriteString(`<span id="` + anchor(Section(p)) + `"></span>`)
		case Heading:
			each("<h3>", "</h3>", string(p))
		case Caption:
			each(`<p class="about">`, "</p>", p.Text)
			each(`<p class="about"><code>`, "</code></p>", p.Command)
		case Notes:
			each(`<p class="about">`, "</p>", p...)
		case Code:
			w.WriteString("<pre>\n" + html.EscapeString(display.Lines(string(p))) + "</pre>\n")
		case List:
			each("<p>", "</p>", p.Title)
			w.WriteString("<ul>\n")
			each("<li>", "</li>", p.Items...)
			w.WriteString("</ul>\n")
		case Figure:
			*figures++
			err = errors.Join(err, d.writeFigure(w, p, *figures))
		case grid:
			p.writeHTML(w)
		case Rows:
			each("<p>", "</p>", p.Title)
			p.writeHTML(w)
			each(`<p class="about">`, "</p>", p.More)
		default:
			each("<p>", "</p>", paragraphs(part)...)
		}
	}
	return err
}

// escapeHTML escapes markup, and characters such as those that reverse the rest of a line.
func escapeHTML(text string) string { return html.EscapeString(display.Line(text)) }

// Anchor is the invisible target of links to the section with this title, for a section that is shown as a fold.
// Only HTML has it.
type Anchor string

func (p Anchor) empty() bool { return p == "" }

// anchor returns the id by which links within the page refer to a section.
func anchor(title Section) string {
	return regexp.MustCompile(`[^a-z0-9-]`).ReplaceAllString(strings.ReplaceAll(strings.ToLower(string(title)), " ", "-"), "")
}

// writeHTML writes the cells. It aligns numbers by attribute, so that they need no style sheet.
func (s grid) writeHTML(w *bufio.Writer) {
	right := s.rightAligned()
	line := func(tag string, cells []string) {
		w.WriteString("<tr>")
		for i, cell := range cells {
			text := strings.TrimLeft(cell, " ")
			fmt.Fprintf(w, `<%s align="%s">%s%s</%[1]s>`, tag, map[bool]string{false: "left", true: "right"}[right[i]],
				strings.Repeat("&nbsp;", len(cell)-len(text)), escapeHTML(text))
		}
		w.WriteString("</tr>\n")
	}
	w.WriteString("<div class=\"table\" tabindex=\"0\">\n<table border=\"1\" cellspacing=\"0\" cellpadding=\"4\">\n<thead>\n")
	line("th", s.Head)
	w.WriteString("</thead>\n<tbody>\n")
	for _, row := range s.Rows {
		line("td", row)
	}
	w.WriteString("</tbody>\n</table>\n</div>\n")
}

// writeHTML writes the rows. Each cell has the name of its column, for a narrow screen.
func (p Rows) writeHTML(w *bufio.Writer) {
	fmt.Fprintf(w, "<table class=\"rows\">\n<thead><tr><th>%s</th></tr></thead>\n<tbody>\n", strings.Join(p.Head, "</th><th>"))
	for row, marked := range p.All {
		w.WriteString(map[bool]string{false: "<tr>", true: `<tr class="marked">`}[marked])
		for i, cell := range row {
			fmt.Fprintf(w, `<td align="left" data-name="%s">%s</td>`, p.Head[i], escapeHTML(cell))
		}
		w.WriteString("</tr>\n")
	}
	w.WriteString("</tbody>\n</table>\n")
}

// writeFigure writes a picture with its caption and its alternative text.
func (d *Document) writeFigure(w *bufio.Writer, p Figure, number int) error {
	const pixels = 96.0 / 72 // of a style sheet in a point
	width, height, err := p.Size()
	if err != nil {
		return err
	}
	caption, alt := p.describe(number)
	image := fmt.Sprintf(`alt="%s" width="%.0f" height="%.0f">`, escapeHTML(alt), width*pixels, height*pixels)
	class, link := map[bool]string{false: "column", true: "page"}[width > plots.SingleColumn], ""
	if file := d.Folder + p.Name; d.Folder != "" {
		image = fmt.Sprintf(`<a href="%s.png"><img src="%[1]s.svg" %s</a>`, file, image)
		link = fmt.Sprintf(` <a href="%s.png">PNG</a>`, file)
	} else {
		phone := *p.Figure
		phone.Width = plots.SingleColumn
		wide, errWide := p.Bytes("svg")
		narrow, errNarrow := phone.Bytes("svg")
		image = fmt.Sprintf(`<picture><source media="(max-width: 40rem)" srcset="%s%s"><img src="%[1]s%[3]s" %s</picture>`,
			"data:image/svg+xml;base64,", base64.StdEncoding.EncodeToString(narrow), base64.StdEncoding.EncodeToString(wide), image)
		err = cmp.Or(errWide, errNarrow)
	}
	fmt.Fprintf(w, "<figure class=%q>\n<div tabindex=\"0\">%s</div>\n<figcaption>%s%s</figcaption>\n</figure>\n", class, image,
		escapeHTML(caption), link)
	return err
}
