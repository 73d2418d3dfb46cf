// Package display formats untrusted text, such as names in a log, for output. It escapes characters that a terminal or
// a markup language would interpret, aligns columns, and truncates names so that they remain distinguishable.
package display

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/width"
)

const (
	nonJoiner = '\u200c'
	joiner    = '\u200d'
	asEmoji   = '\ufe0f' // makes a sign such as ❤ an emoji
)

// Line returns s as one line, with Go escapes for control characters, invisible characters and bytes that are not UTF-8. Joiners
// stay where they can belong to an emoji or to the spelling of a word, as in Persian.
func Line(s string) string {
	if isPlain(s) || !strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsGraphic(r) || r == utf8.RuneError }) {
		return s
	}
	var b strings.Builder
	for joinable := false; s != ""; {
		r, size := utf8.DecodeRuneInString(s)
		visible := unicode.IsGraphic(r) && (r != utf8.RuneError || size > 1)
		if visible || joinable && (r == joiner || r == nonJoiner) {
			b.WriteString(s[:size])
		} else {
			b.WriteString(strings.Trim(strconv.Quote(s[:size]), `"`))
		}
		s, joinable = s[size:], visible && r > unicode.MaxLatin1
	}
	return b.String()
}

// isPlain reports whether a text is printable ASCII. Nearly all cells of a large table are, and need no look at Unicode's tables.
func isPlain(s string) bool {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' {
			return false
		}
	}
	return true
}

// Lines is Line for a text that keeps its line breaks.
func Lines(s string) string { return eachLine(s, Line, "\n") }

func eachLine(s string, change func(string) string, between string) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		lines[i] = change(line)
	}
	return strings.Join(lines, between)
}

// First returns the first character of s with all that combines with it, and how many columns of a terminal they take.
func First(s string) (char string, columns int) {
	var before rune
	for i, r := range s {
		switch skinTone := r >= 0x1F3FB && r <= 0x1F3FF; {
		case i == 0:
			columns = runeWidth(r)
		case r == asEmoji:
			columns = 2
		case runeWidth(r) == 0, columns == 2 && (skinTone || before == joiner && unicode.IsSymbol(r)):
		default:
			return s[:i], columns
		}
		before = r
	}
	return s, columns
}

// runeWidth is 0 for combining marks and for the vowels and finals of a decomposed Hangul syllable, and 2 for wide characters.
func runeWidth(r rune) int {
	switch {
	case r < 0x300:
		return 1
	case unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf), r >= 0x1160 && r <= 0x11FF:
		return 0
	}
	if kind := width.LookupRune(r).Kind(); kind == width.EastAsianWide || kind == width.EastAsianFullwidth {
		return 2
	}
	return 1
}

// Width returns how many columns of a terminal a line takes.
func Width(s string) (columns int) {
	if isPlain(s) {
		return len(s)
	}
	for s != "" {
		char, n := First(s)
		s, columns = s[len(char):], columns+n
	}
	return columns
}

// Padding returns the blanks that fill a line up to so many columns.
func Padding(s string, columns int) string { return strings.Repeat(" ", max(0, columns-Width(s))) }

// Head returns as much of the beginning of a line as fits into so many columns.
func Head(s string, columns int) string {
	for end := 0; end < len(s); {
		char, n := First(s[end:])
		if columns -= n; columns < 0 {
			return s[:end]
		}
		end += len(char)
	}
	return s
}

// Cut shortens a line to so many columns. A name loses its middle, since long names often begin alike; other text loses its end.
func Cut(s string, columns int) string {
	if len(Head(s, columns)) == len(s) || IsName(s) {
		return CutMiddle(s, columns, "…")
	}
	return Head(s, columns-1) + "…"
}

// IsName reports whether a text is one word, and not a sentence or a list.
func IsName(s string) bool { return !strings.ContainsAny(s, " ,") }

// CutMiddle shortens a line to so many columns by putting a sign in place of its middle.
func CutMiddle(s string, columns int, sign string) string {
	whole, room := Width(s), max(0, columns-Width(sign))
	if whole <= columns {
		return s
	}
	tail := s[len(Head(s, whole-room/2-1)):]
	last, _ := First(tail) // of those that are left out
	tail = tail[len(last):]
	return Head(s, room-Width(tail)) + sign + tail
}

// Key numbers texts that cannot be shown as they are. The zero value is empty.
type Key struct {
	Texts   []string // number 1 is the first
	numbers map[string]int
	first   map[string]string // by short form, the first text that had it
	shared  map[string]bool   // the short forms of several texts
}

// Number returns the number of a text, and gives it the next one if it has none.
func (k *Key) Number(text string) int {
	if k.numbers == nil {
		k.numbers = map[string]int{}
	}
	if k.numbers[text] == 0 {
		k.Texts = append(k.Texts, text)
		k.numbers[text] = len(k.Texts)
	}
	return k.numbers[text]
}

// Ambiguous notes the short form of a text, and reports whether another text has it too. The answer is final once all texts are noted.
func (k *Key) Ambiguous(text, short string) bool {
	if k.first == nil {
		k.first, k.shared = map[string]string{}, map[string]bool{}
	}
	if first, ok := k.first[short]; !ok {
		k.first[short] = text
	} else if first != text {
		k.shared[short] = true
	}
	return k.shared[short] && text != short
}

// Label returns the number of a text in brackets.
func (k *Key) Label(text string) string { return "[" + strconv.Itoa(k.Number(text)) + "]" }
