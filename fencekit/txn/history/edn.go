package history

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// ednReader reads EDN (github.com/edn-format/edn) into the types of encoding/json. Lists, vectors and sets become slices, tags are
// dropped, and every scalar but nil becomes its text, a keyword without its colon. Go's one EDN library has not changed since 2020.
type ednReader struct {
	rest  string
	depth int
}

const (
	maxDepth  = 200
	ednBlanks = " ,\t\r\n\f"
)

var isBlank, endsWord = byteSet(ednBlanks), byteSet(ednBlanks + `()[]{}";`)

func byteSet(members string) (set [256]bool) {
	for _, b := range []byte(members) {
		set[b] = true
	}
	return set
}

// span returns where the bytes end, from an offset on, that are all in a set or all outside it.
func (r *ednReader) span(at int, set *[256]bool, in bool) int {
	for at < len(r.rest) && set[r.rest[at]] == in {
		at++
	}
	return at
}

var errCut = errors.New("the text ends inside a value: every bracket and string must be closed")

// eachEDN calls take for each value of a text, or for each element if the text is one vector or list.
func eachEDN(text string, take func(line int, value any) error) error {
	r, at := &ednReader{rest: text}, lines{text: text}
	line := 1
	next := func() error {
		line = at.of(len(text) - len(r.rest))
		value, err := r.value()
		if err != nil {
			return err
		}
		return take(line, value)
	}
	err := r.skip()
	if err == nil && strings.IndexAny(r.rest, "[(") == 0 {
		if err = r.elements(next); err == nil {
			err = r.skip()
		}
	}
	for err == nil && r.rest != "" {
		if err = next(); err == nil {
			err = r.skip()
		}
	}
	if err != nil {
		return fmt.Errorf("line %d: %w", line, err)
	}
	return nil
}

// skip passes over blanks, comments and discarded values.
func (r *ednReader) skip() error {
	for {
		switch r.rest = r.rest[r.span(0, &isBlank, true):]; {
		case strings.HasPrefix(r.rest, ";"):
			_, r.rest, _ = strings.Cut(r.rest, "\n")
		case strings.HasPrefix(r.rest, "#_"):
			r.rest = r.rest[2:]
			if _, err := r.value(); err != nil {
				return err
			}
		default:
			return nil
		}
	}
}

// elements calls read at each element of the collection that begins here.
func (r *ednReader) elements(read func() error) error {
	closer := ")]}"[strings.IndexByte("([{", r.rest[0])]
	for r.rest = r.rest[1:]; ; {
		if err := r.skip(); err != nil {
			return err
		}
		if r.rest != "" && r.rest[0] == closer {
			r.rest = r.rest[1:]
			return nil
		}
		if err := read(); err != nil {
			return err
		}
	}
}

func (r *ednReader) value() (any, error) {
	defer func() { r.depth-- }()
	if r.depth++; r.depth > maxDepth {
		return nil, fmt.Errorf("values are nested too deeply: must be %d levels at most", maxDepth)
	}
	if err := r.skip(); err != nil {
		return nil, err
	}
	if r.rest == "" {
		return nil, errCut
	}
	switch r.rest[0] {
	case '(', '[':
		return r.list(3) // most are steps of a transaction
	case '{':
		return r.mapping()
	case ')', ']', '}':
		return nil, fmt.Errorf("unexpected %c: brackets must match", r.rest[0])
	case '"':
		return r.quoted()
	}
	switch word := r.word(); {
	case word == "nil":
		return nil, nil
	case word == "#" && strings.HasPrefix(r.rest, "{"):
		return r.list(0)
	case word[0] == '#' && !strings.HasPrefix(word, "##"): // a tag; ##Inf and ##NaN are numbers
		return r.value()
	case strings.HasSuffix(word, "N") && strings.Trim(word, "+-0123456789") == "N" && word[0] != 'N': // 1N is the same number as 1
		return strings.TrimSuffix(word, "N"), nil
	default:
		return strings.TrimPrefix(word, ":"), nil
	}
}

func (r *ednReader) word() (word string) {
	end := 1
	if r.rest[0] == '\\' { // a character, which may be a bracket
		end = min(2, len(r.rest))
	}
	end = r.span(end, &endsWord, false)
	word, r.rest = r.rest[:end], r.rest[end:]
	return word
}

func (r *ednReader) list(expected int) (all []any, err error) {
	all = make([]any, 0, expected)
	err = r.elements(func() error {
		value, err := r.value()
		all = append(all, value)
		return err
	})
	return all, err
}

// mapping reads a map. It keeps only the entries with scalar keys, since no other is ever asked for.
func (r *ednReader) mapping() (any, error) {
	all, err := r.list(12)
	if err != nil {
		return nil, err
	}
	if len(all)%2 != 0 {
		return nil, errors.New("a map has an odd number of elements: every key must have a value")
	}
	m := make(map[string]any, len(all)/2)
	for ; len(all) > 0; all = all[2:] {
		if key, scalar := all[0].(string); scalar {
			m[key] = all[1]
		}
	}
	return m, nil
}

func (r *ednReader) quoted() (any, error) {
	for i := 1; i < len(r.rest); i++ {
		if r.rest[i] == '\\' {
			i++
		} else if r.rest[i] == '"' {
			text, err := strconv.Unquote(strings.ReplaceAll(r.rest[:i+1], "\n", `\n`))
			if err != nil {
				text = r.rest[1:i] // Clojure prints regular expressions with escapes of their own
			}
			r.rest = r.rest[i+1:]
			return text, nil
		}
	}
	return nil, errCut
}
