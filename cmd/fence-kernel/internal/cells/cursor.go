package cells

import (
	"go/scanner"
	"go/token"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// cursor is a position in a cell that is being typed.
type cursor struct {
	code   string
	offset int
	tokens []lexeme // before the cursor
	inCode bool     // it is not in a command, a script or a comment
	quote  int      // the offset of the string that it is in, or -1
}

func newCursor(code string, offset int) cursor {
	c := cursor{code: code, offset: offset, inCode: true, quote: -1}
	before := code[:offset]
	commands := commandsOf(before)
	for _, command := range commands {
		if command.to == offset || scriptCommand.MatchString(before[command.from:command.to]) {
			c.inCode = false
		}
	}
	for _, t := range scan(blanked(before, commands...), scanner.ScanComments) {
		atEnd := t.offset+len(t.text) == offset
		switch {
		case t.kind == token.COMMENT:
			c.inCode = c.inCode && !t.isOpen() && !(atEnd && strings.HasPrefix(t.text, "//"))
			continue
		case t.kind == token.STRING:
			if _, err := strconv.Unquote(t.text); t.isOpen() || atEnd && err != nil {
				c.quote = t.offset
			}
		case t.kind == token.SEMICOLON && t.offset == offset: // the scanner has inserted it
			continue
		}
		c.tokens = append(c.tokens, t)
	}
	return c
}

func isNameRune(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }

// word returns the letters and digits on both sides of the cursor.
func (c cursor) word() span {
	return span{len(strings.TrimRightFunc(c.code[:c.offset], isNameRune)),
		len(c.code) - len(strings.TrimLeftFunc(c.code[c.offset:], isNameRune))}
}

// openCall is a call whose closing parenthesis is not before the cursor.
type openCall struct {
	name      lexeme   // of the function or method
	arguments []lexeme // so far
}

// innermostCall returns the innermost call that is open after the tokens.
func innermostCall(tokens []lexeme) (openCall, bool) {
	for _, i := range slices.Backward(openBrackets(tokens)) {
		callee := withoutTypeArguments(tokens[:i])
		if last := len(callee) - 1; tokens[i].kind == token.LPAREN && last >= 0 && callee[last].kind == token.IDENT {
			return openCall{callee[last], tokens[i+1:]}, true
		}
	}
	return openCall{}, false
}

// withoutTypeArguments returns tokens without the pair of square brackets at their end, if there is one.
func withoutTypeArguments(tokens []lexeme) []lexeme {
	last := len(tokens) - 1
	if last < 0 || tokens[last].kind != token.RBRACK {
		return tokens
	}
	open := openBrackets(tokens[:last])
	if len(open) == 0 {
		return tokens
	}
	return tokens[:open[len(open)-1]]
}

// index returns the index of the argument that is being typed.
func (c openCall) index() (commas int) {
	depth := 0
	for _, t := range c.arguments {
		depth += t.nesting()
		if depth == 0 && t.kind == token.COMMA {
			commas++
		}
	}
	return commas
}
