// Package textutil formats lists, counts and durations for English messages, and provides string functions that package
// strings lacks.
package textutil

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"fence/internal/arith"
)

// Join joins items with commas and a final conjunction: "a, b and c".
func Join(items []string, conjunction string) string {
	last := len(items) - 1
	if last < 1 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:last], ", ") + " " + conjunction + " " + items[last]
}

// Few lists the first n items and counts the rest: "a, b and 3 more". It lists a single further item instead of
// counting it. A complete list has the conjunction, if any, before its last item. Items with commas get semicolons.
func Few(items []string, n int, conjunction string) string {
	between := ", "
	if slices.ContainsFunc(items, func(item string) bool { return strings.Contains(item, ", ") }) {
		between = "; "
	}
	switch last := len(items) - 1; {
	case last > n:
		return strings.Join(items[:n], between) + " and " + Grouped(int64(len(items)-n)) + " more"
	case last > 0 && conjunction != "":
		return strings.Join(items[:last], between) + " " + conjunction + " " + items[last]
	}
	return strings.Join(items, between)
}

// Count returns n followed by a regular noun in the singular or plural: "1 lease", "2 processes".
func Count(n int, noun string) string {
	switch {
	case n == 1:
	case strings.HasSuffix(noun, "s"):
		noun += "es"
	default:
		noun += "s"
	}
	return strconv.Itoa(n) + " " + noun
}

// Duration formats d without trailing zero units: 1h for 1h0m0s.
func Duration(d time.Duration) string {
	text := d.String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	return text
}

// Capitalize returns text with its first letter in upper case, unless that is a symbol such as δ or the p of p_late.
func Capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	next, _ := utf8.DecodeRuneInString(text[size:])
	if next == '_' || unicode.Is(unicode.Greek, first) && !unicode.Is(unicode.Greek, next) {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

// Clause returns a sentence without its capital letter and its full stop. It must not begin with a name.
func Clause(sentence string) string {
	_, size := utf8.DecodeRuneInString(sentence)
	return strings.ToLower(sentence[:size]) + strings.TrimSuffix(sentence[size:], ".")
}

// Contains reports whether text contains phrase as whole words, ignoring case: "P12 leaves" does not contain "P1".
func Contains(text, phrase string) bool {
	text, phrase = strings.ToLower(text), strings.ToLower(phrase)
	joins := func(before, after string) bool {
		a, _ := utf8.DecodeLastRuneInString(before)
		b, _ := utf8.DecodeRuneInString(after)
		return unicode.In(a, unicode.Letter, unicode.Digit) && unicode.In(b, unicode.Letter, unicode.Digit)
	}
	for at := range len(text) {
		if strings.HasPrefix(text[at:], phrase) && !joins(text[:at], phrase) && !joins(phrase, text[at+len(phrase):]) {
			return true
		}
	}
	return false
}

// CutLast cuts s around the last occurrence of any of the ASCII characters in chars.
func CutLast(s, chars string) (before, after string, found bool) {
	if i := strings.LastIndexAny(s, chars); i >= 0 {
		return s[:i], s[i+1:], true
	}
	return s, "", false
}

// CutInHalf cuts s around the space that is nearest to its middle.
func CutInHalf(s string) (before, after string, found bool) {
	at := -1
	for i, r := range s {
		if r == ' ' && (at < 0 || max(i, len(s)-i) < max(at, len(s)-at)) {
			at = i
		}
	}
	if at < 0 {
		return s, "", false
	}
	return s[:at], s[at+1:], true
}

// NotUTF8 returns the offset of the first byte that is not valid UTF-8, or -1 if there is none.
func NotUTF8(text string) int {
	for at, r := range text {
		if r == utf8.RuneError && !strings.HasPrefix(text[at:], string(utf8.RuneError)) {
			return at
		}
	}
	return -1
}

// ThreeDigits formats x with three significant digits. Unlike %.3g, it keeps the whole part and has no exponent.
func ThreeDigits(x float64) string {
	if math.Abs(x) >= 100 {
		return strconv.FormatFloat(x, 'f', 0, 64)
	}
	return strconv.FormatFloat(arith.Round(x, 3), 'f', -1, 64)
}

// Percent formats a fraction as a percentage without trailing zeros: "95 %", "99.9 %".
func Percent(fraction float64) string { return strconv.FormatFloat(100*fraction, 'g', 10, 64) + " %" }

// Identifier returns a name in lower case, with underscores between its words: "one's turn" becomes ones_turn.
func Identifier(name string) string {
	isSeparator := func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) }
	return strings.Join(strings.FieldsFunc(strings.ReplaceAll(strings.ToLower(name), "'", ""), isSeparator), "_")
}

// Grouped formats n with commas between groups of three digits.
func Grouped(n int64) string {
	text := strconv.FormatInt(n, 10)
	sign := ""
	if n < 0 {
		sign, text = "-", text[1:]
	}
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return sign + text
}

// Sentences appends the sentences that are not empty to a text, each after a full stop and with a capital letter.
func Sentences(text string, more ...string) string {
	for _, sentence := range more {
		if text == "" {
			text = sentence
		} else if sentence != "" {
			text = strings.TrimSuffix(text, ".") + ". " + Capitalize(sentence)
		}
	}
	return text
}

// Paragraph joins the sentences that are not empty, and adds a full stop to each that does not end in punctuation.
// Unlike [Sentences], it ends the last one too, and changes no letter.
func Paragraph(sentences ...string) string {
	var all []string
	for _, text := range sentences {
		text = strings.TrimSpace(text)
		if text == "" {
			continue
		}
		if !strings.ContainsAny(text[len(text)-1:], ".?!:") {
			text += "."
		}
		all = append(all, text)
	}
	return strings.Join(all, " ")
}
