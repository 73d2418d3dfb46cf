package cells

import (
	"go/scanner"
	"go/token"
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

// lexeme is a token of Go code.
type lexeme struct {
	offset int
	kind   token.Token
	text   string // of names, literals and comments; "\n" for a semicolon that the scanner inserts
}

// scan returns the tokens of code, which may be incomplete.
func scan(code string, mode scanner.Mode) []lexeme {
	var s scanner.Scanner
	file := token.NewFileSet().AddFile("", -1, len(code))
	s.Init(file, []byte(code), nil, mode)
	var tokens []lexeme
	for at, kind, text := s.Scan(); kind != token.EOF; at, kind, text = s.Scan() {
		tokens = append(tokens, lexeme{file.Offset(at), kind, text})
	}
	return tokens
}

// nesting returns 1 for an opening bracket, -1 for a closing one, and otherwise 0.
func (l lexeme) nesting() int {
	switch l.kind {
	case token.LPAREN, token.LBRACK, token.LBRACE:
		return 1
	case token.RPAREN, token.RBRACK, token.RBRACE:
		return -1
	}
	return 0
}

// isOpen reports whether l is a raw string or a block comment without its end.
func (l lexeme) isOpen() bool {
	if rest, ok := strings.CutPrefix(l.text, "`"); ok && l.kind == token.STRING {
		return !strings.HasSuffix(rest, "`")
	}
	rest, ok := strings.CutPrefix(l.text, "/*")
	return ok && l.kind == token.COMMENT && !strings.HasSuffix(rest, "*/")
}

// endsInText reports whether code ends inside a raw string or a block comment.
func endsInText(code string) bool {
	return slices.ContainsFunc(scan(code, scanner.ScanComments), lexeme.isOpen)
}

// openBrackets returns the indexes of the brackets that are not closed, outermost first.
func openBrackets(tokens []lexeme) []int {
	var open []int
	for i, t := range tokens {
		if t.nesting() > 0 {
			open = append(open, i)
		} else if t.nesting() < 0 && len(open) > 0 {
			open = open[:len(open)-1]
		}
	}
	return open
}

// span is a range of bytes in a cell.
type span struct{ from, to int }

// blanked returns code with spaces in place of the spans. Line breaks stay, so all positions do.
func blanked(code string, spans ...span) string {
	text := []byte(code)
	for _, s := range spans {
		for i := s.from; i < s.to; i++ {
			if text[i] != '\n' {
				text[i] = ' '
			}
		}
	}
	return string(text)
}

// commandLine matches a command of GoNB with the lines that a backslash joins to it, or a package clause.
var commandLine = lazyregexp.New(`(?m)^(?:(?://gonb:)?[!%](?:.*\\\n)*.+|package[ \t]+\w+[ \t\r]*$)`)

// commandsOf returns the lines of a cell that are not Go code.
func commandsOf(code string) []span {
	var commands []span
	from := 0
	for _, at := range commandLine.FindAllStringIndex(code, -1) {
		if !endsInText(code[from:at[0]]) {
			commands = append(commands, span{at[0], at[1]})
			from = at[1]
		}
	}
	return commands
}

// position returns the line and the column of an offset. Both count from 1, and the column counts bytes.
func position(code string, offset int) (line, column int) {
	before := code[:offset]
	return strings.Count(before, "\n") + 1, offset - strings.LastIndex(before, "\n")
}
