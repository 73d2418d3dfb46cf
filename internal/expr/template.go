package expr

import (
	"errors"
	"iter"
	"slices"
	"strings"
	"unicode"

	"fence/internal/input/duration"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
)

// namesFile reports whether the arguments of a distribution are a file and a column.
func namesFile(distribution string) bool {
	name := strings.TrimSpace(distribution)
	return name == "file" || name == "fit"
}

// parts yields the start and end of each piece of text between brackets, commas and colons. A call of file or fit is
// one piece.
func parts(text string) iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		for start := 0; start < len(text); {
			end := len(text)
			if n := strings.IndexAny(text[start:], "(),:"); n >= 0 {
				end = start + n
			}
			if end < len(text) && text[end] == '(' && namesFile(text[start:end]) {
				end += fileArgumentsLen(text[end:])
			}
			if !yield(start, end) {
				return
			}
			start = end + 1
		}
	}
}

// Files returns the calls of file and fit in a text.
func Files(text string) (calls []string) {
	for start, end := range parts(text) {
		if strings.Contains(text[start:end], "(") {
			calls = append(calls, text[start:min(end+1, len(text))])
		}
	}
	return calls
}

// arguments yields the start and end of each part of text that may be an expression: the whole text, or the weights,
// arguments and factors of distributions, except for literals and for the arguments of file.
func arguments(text string) iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		for start, end := range parts(text) {
			part := strings.TrimSpace(text[start:end])
			if isFactor(text, start) {
				part = strings.TrimSpace(part[1:])
			}
			isCall := end < len(text) && text[end] == '(' || strings.Contains(part, "(")
			if !isCall && isComputed(part) && !yield(start, end) {
				return
			}
		}
	}
}

// isFactor reports whether the part of text at start multiplies or divides the distribution before it.
func isFactor(text string, start int) bool {
	return start > 0 && text[start-1] == ')' && strings.IndexAny(strings.TrimSpace(text[start:]), "*/") == 0
}

// fileArgumentsLen returns the position of the parenthesis that closes the arguments of file, or the length of text.
func fileArgumentsLen(text string) int {
	for rest := text[1:]; rest != ""; rest = rest[1:] {
		_, rest = filename.Cut(strings.TrimSpace(rest))
		if rest = strings.TrimSpace(rest); !strings.HasPrefix(rest, ",") {
			return len(strings.TrimRightFunc(text, unicode.IsSpace)) - len(rest)
		}
	}
	return len(text)
}

// isComputed reports whether part starts with a letter or has an operator, and is no literal or file name.
func isComputed(part string) bool {
	if filename.HasExtension(part) {
		return false
	}
	if startsWithLetter(part) {
		return part[0] != 'P' && part[0] != 'p' || !duration.Valid(part) // PT5S is a duration
	}
	if !strings.ContainsAny(part, "+-*/") {
		return false
	}
	_, isLiteral := Literal(part)
	return !isLiteral
}

// Contains reports whether text may contain an expression. It is fast, and false for all literals and for all
// distributions whose arguments are literals.
func Contains(text string) bool {
	for range arguments(text) {
		return true
	}
	return false
}

// A Template is a text with expressions: either a single one, or a distribution such as uniform(renew,2.2*renew).
type Template struct {
	texts []string // before, between and after the expressions
	exprs []Expr
}

// ParseTemplate parses the expressions in text, which may use the given names. It does not check the rest of the text.
func ParseTemplate(text string, names []string) (Template, error) {
	if hasGrouping(text) {
		return Template{}, errParentheses
	}
	if after := strings.TrimSpace(text[strings.LastIndexByte(text, ')')+1:]); strings.Contains(text, ")") &&
		strings.IndexAny(after, "+-") == 0 {
		return Template{}, errShifted
	}
	var t Template
	done := 0
	for start, end := range arguments(text) {
		before, part := text[done:start], text[start:end]
		if isFactor(text, start) {
			before, part = before+"*", "1"+part
		}
		e, err := Parse(part, names)
		if err != nil {
			return Template{}, err
		}
		isAdded := func(o operand) bool { return o.operator == '+' || o.operator == '-' }
		if isFactor(text, start) && slices.ContainsFunc(e.operands[1:], isAdded) {
			return Template{}, errShifted
		}
		t.texts = append(t.texts, before)
		t.exprs = append(t.exprs, e)
		done = end
	}
	t.texts = append(t.texts, text[done:])
	return t, nil
}

var (
	errParentheses = errors.New("an expression has only + - * /, without parentheses or functions")
	errShifted     = errors.New("a distribution can be multiplied or divided, as in exp(1s)*2, but not added to")
)

// hasGrouping reports whether text has a parenthesis that cannot belong to a distribution, as in (a+b)/2 or 2*exp(a).
func hasGrouping(text string) bool {
	before, _, ok := strings.Cut(text, "(")
	if !ok {
		return false
	}
	name := strings.TrimSpace(before)
	return name == "" || prefix(name, isWordRune) != name || name == "min" || name == "max"
}

// Names returns the names that t uses, each once.
func (t Template) Names() (names []string) {
	for _, e := range t.exprs {
		names = append(names, e.names...)
	}
	return sliceutil.Distinct(names)
}

// Expand returns the text with each expression replaced by its value.
func (t Template) Expand(lookup func(name string) (Value, error)) (string, error) {
	var b strings.Builder
	for i, e := range t.exprs {
		v, err := e.Eval(lookup)
		if err != nil {
			return "", err
		}
		b.WriteString(t.texts[i])
		b.WriteString(v.String())
	}
	b.WriteString(t.texts[len(t.exprs)])
	return b.String(), nil
}
