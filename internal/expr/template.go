package expr

import (
	"errors"
	"iter"
	"strconv"
	"strings"

	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// arguments yields the start and end of each part of text that may be an expression: the whole text, or the weights
// and arguments of distributions, except for literals and for the arguments of file.
func arguments(text string) iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		for start := 0; start < len(text); {
			end := len(text)
			if n := strings.IndexAny(text[start:], "(),:"); n >= 0 {
				end = start + n
			}
			part := strings.TrimSpace(text[start:end])
			isCall := end < len(text) && text[end] == '('
			if isCall && part == "file" {
				end += fileArgumentsLen(text[end:])
			}
			if !isCall && isComputed(part) && !yield(start, end) {
				return
			}
			start = end + 1
		}
	}
}

// fileArgumentsLen returns the position of the first closing parenthesis that is not in quotes, or the length of text.
func fileArgumentsLen(text string) int {
	for i := 0; i < len(text); i++ {
		if text[i] == ')' {
			return i
		}
		if text[i] != '"' {
			continue
		}
		if quoted, err := strconv.QuotedPrefix(text[i:]); err == nil {
			i += len(quoted) - 1
		}
	}
	return len(text)
}

// isComputed reports whether part starts with a letter or has an operator, and is not a literal.
func isComputed(part string) bool {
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
	var t Template
	done := 0
	for start, end := range arguments(text) {
		e, err := Parse(text[start:end], names)
		if err != nil {
			return Template{}, err
		}
		t.texts = append(t.texts, text[done:start])
		t.exprs = append(t.exprs, e)
		done = end
	}
	t.texts = append(t.texts, text[done:])
	return t, nil
}

var errParentheses = errors.New("an expression has only + - * /, without parentheses or functions")

// hasGrouping reports whether text has a parenthesis that cannot belong to a distribution, as in (a+b)/2 or 2*exp(a).
func hasGrouping(text string) bool {
	before, _, ok := strings.Cut(text, "(")
	if !ok {
		return false
	}
	name := strings.TrimSpace(before)
	after := strings.TrimSpace(text[strings.LastIndexByte(text, ')')+1:])
	return name == "" || prefix(name, isWordRune) != name || name == "min" || name == "max" ||
		after != "" && isOperator(after[0])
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
