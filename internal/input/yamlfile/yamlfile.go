// Package yamlfile reads handwritten YAML files. [Read] handles common invisible mistakes that the parser's own errors
// do not name: it reports indentation with a tab, and accepts no-break spaces pasted from a web page where YAML needs
// spaces. Validating the content is left to the caller.
package yamlfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"go.yaml.in/yaml/v3"

	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/lazyregexp"
	"fence/internal/textutil"
)

var (
	tabIndent = lazyregexp.New(`(?m)^ *\t[ \t]*[^\s#]`)
	jsonStart = lazyregexp.New(`\A\s*\{\s*"`)
	// slashComment is a comment as JavaScript and some editors of JSON have it.
	slashComment = lazyregexp.New(`(?m)^[ \t]*/[/*]`)
	// pastedBlanks are no-break spaces where YAML needs blanks. Elsewhere they are a part of the user's text.
	pastedBlanks = lazyregexp.New(`(?m)^[ \x{a0}-]*(?:\w+:[ \x{a0}]+)?`)
)

// Read returns the top of the one document of a file of at most limit bytes. Needs is what an empty file is said to lack.
func Read(r io.Reader, limit int, needs string) (*yaml.Node, error) {
	text, err := textfile.ReadAll(r, limit)
	if err != nil {
		return nil, err
	}
	text = pastedBlanks.ReplaceAllFunc(text, func(b []byte) []byte { return bytes.ReplaceAll(b, []byte("\u00a0"), []byte(" ")) })
	var doc, next yaml.Node
	d := yaml.NewDecoder(bytes.NewReader(text))
	switch err := d.Decode(&doc); {
	case errors.Is(err, io.EOF) || err == nil && len(doc.Content) == 0:
		return nil, errors.New("the file is empty; must have " + needs)
	case err != nil:
		return nil, cmp.Or(jsonError(text), explain(string(text), err))
	}
	for {
		switch err := d.Decode(&next); {
		case errors.Is(err, io.EOF):
			return doc.Content[0], nil
		case err != nil || next.Content[0].Tag != "!!null":
			second := fmt.Errorf("line %d: a second YAML document begins; the file must have only one",
				max(next.Line, doc.Line))
			return nil, cmp.Or(jsonError(text), second)
		}
	}
}

// jsonError returns the syntax error of a text that begins as JSON, which is a subset of YAML. For other texts it
// returns nil.
func jsonError(text []byte) error {
	if !jsonStart.Match(text) || textutil.NotUTF8(string(text)) >= 0 {
		return nil
	}
	return jsonio.WithLine(text, jsonio.Check(text))
}

// explain finds the likely cause of the parser's error.
func explain(text string, err error) error {
	line := func(offset int) int { return 1 + strings.Count(text[:offset], "\n") }
	said := strings.TrimPrefix(err.Error(), "yaml: ")
	if at := textutil.NotUTF8(text); at >= 0 {
		return fmt.Errorf("line %d: byte 0x%02x is not UTF-8; save the file as UTF-8", line(at), text[at])
	}
	if at := tabIndent.FindStringIndex(text); at != nil && (strings.Contains(said, "any token") || strings.Contains(said, "tab ")) {
		return fmt.Errorf("line %d: is indented with a tab; YAML must be indented with spaces", line(at[0]))
	}
	if at := strings.Index("\n"+text, "\n```"); at >= 0 {
		return fmt.Errorf("line %d: ``` is a Markdown code fence; keep only the YAML between the fences", line(at))
	}
	if at := slashComment.FindStringIndex(text); at != nil {
		return fmt.Errorf("line %d: neither JSON nor YAML has comments with // or /*; delete the comment", line(at[0]))
	}
	if strings.Contains(said, "mapping values are not allowed") {
		said += "; text that contains a colon must be quoted, and keys at the same level must have the same indentation"
	}
	if !strings.HasPrefix(said, "line ") {
		said = "is not YAML: " + said
	}
	return errors.New(said)
}
