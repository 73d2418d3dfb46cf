package study

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit/nb"
	"fence/fencekit/outfile"
	"fence/internal/display"
	"fence/internal/input/jsonobject"
)

// Bytes encodes the table in the given format; see [frame.Frame.Bytes]. LaTeX is as [Table.Save] writes it. nb.Show
// uses Bytes to display a table.
func (t Table) Bytes(format string) ([]byte, error) {
	if format == "tex" || format == "latex" {
		content, _, err := t.latex("")
		return content, err
	}
	if format == "txt" {
		return t.forText().Bytes(format)
	}
	return t.f.Bytes(format)
}

// Save writes the table to each path, in the format given by the extension: .csv, .tex, .md or any other that
// [frame.Frame.WriteFile] supports. Each file records the version of Fence, the seed and the arguments of the sweep.
// For CSV and JSON they are in path + ".meta.json", from which [Read] restores them. Formats for people also
// get the note on the bias of the horizon (see [Table.Remarks]); in LaTeX it is a comment.
//
// A .tex file is ready for \input in a paper with one or two columns, and needs the package booktabs. It has the
// columns that nb.Show displays, so use [Table.Select] to choose others. Headings are in words, numbers are rounded,
// and an interval follows its estimate as [low, high]; see also [Table.PlusMinus] and [Table.Caption]. The label of
// t.tex is tab:t. A table that cannot fit one column of the page spans both, and a long one continues in further
// floats. To get every column under its own name, use t.Frame().WriteFile.
func (t Table) Save(path string, more ...string) {
	checkWhole(t.interrupted)
	paths := append([]string{path}, more...)
	for _, path := range paths {
		content, meta := t.fileContent(path)
		nb.Check(os.MkdirAll(filepath.Dir(path), 0o777))
		if err := writeWithMeta(path, content, meta); err != nil {
			fail("cannot save the table: %w", err)
		}
	}
	sayWrote(paths)
}

// fileContent returns the contents of the file and of its .meta.json file, which is nil if the format has none.
func (t Table) fileContent(path string) (content, meta []byte) {
	if strings.EqualFold(filepath.Ext(path), ".tex") {
		content, advice, err := t.latex(labelFor(path))
		nb.Check(err)
		for _, text := range advice {
			nb.Say("%s: %s", filepath.ToSlash(path), text)
		}
		return content, nil
	}
	content, schema, err := t.f.FileContent(path)
	nb.Check(err)
	if schema != nil {
		return content, t.origin.metaFile(schema)
	}
	switch strings.ToLower(filepath.Ext(path)) {
	case ".md":
		return append(content, t.footer("\n%s\n", display.Markdown, display.Code)...), nil
	case ".html":
		code := func(text string) string { return "<code>" + html.EscapeString(text) + "</code>" }
		footer := t.footer("<p>%s</p>\n", html.EscapeString, code)
		return slices.Insert(content, bytes.LastIndex(content, []byte("</body>")), footer...), nil
	case ".txt":
		plain := func(text string) string { return text }
		return append(content, t.footer("\n%s\n", plain, plain)...), nil
	}
	return content, nil
}

// footer returns the paragraphs below a saved table: the note on the horizon, if there is one, and the origin.
// paragraph is the format of each; for the functions, see origin.footer.
func (t Table) footer(paragraph string, prose, code func(string) string) (text []byte) {
	if note := t.horizonNote(); note != "" {
		text = fmt.Appendf(text, paragraph, prose(note+"."))
	}
	return fmt.Appendf(text, paragraph, t.origin.footer(prose, code))
}

// footer returns a line with the version, and the seed and the command if they are known. The two functions format
// prose and code for the type of the file.
func (o origin) footer(prose, code func(string) string) string {
	line := "Made by " + prose(display.Line(o.text("program")))
	if seed := o.text("seed"); seed != "" {
		line += " with seed " + prose(display.Line(seed))
	}
	if command := o.text("command"); command != "" {
		line += ": " + code(display.Line(command))
	}
	return line
}

// metaFile adds the origin to a .meta.json file that package frame made, which has only the schema.
func (o origin) metaFile(schemaFile []byte) []byte {
	members := append(o.without(), origin(jsonobject.Compact(schemaFile)).without()...)
	var b bytes.Buffer
	nb.Check(json.Indent(&b, []byte(jsonobject.Join(members)), "", "  "))
	return append(b.Bytes(), '\n')
}

// writeWithMeta writes a file and, unless meta is nil, its .meta.json file. It writes both or neither.
func writeWithMeta(path string, content, meta []byte) error {
	file, err := outfile.CreateRegular(path)
	if err != nil {
		return err
	}
	defer file.Abort()
	file.Write(content) // Commit reports a failed write
	if meta == nil {
		return outfile.Commit(file)
	}
	metaFile, err := outfile.CreateRegular(path + metaSuffix)
	if err != nil {
		return err
	}
	defer metaFile.Abort()
	metaFile.Write(meta)
	return outfile.Commit(metaFile, file)
}
