package display

import "strings"

// Wrap breaks a text between words into lines of at most a width, as far as its words allow.
func Wrap(text string, width int) []string {
	lines := []string{""}
	for word := range strings.FieldsSeq(text) {
		at := &lines[len(lines)-1]
		switch {
		case *at == "":
			*at = word
		case Width(*at)+1+Width(word) > width:
			lines = append(lines, word)
		default:
			*at += " " + word
		}
	}
	return lines
}

// Hang returns a text of any kind after a prefix that is safe, wrapped so that further lines stand below its beginning.
// Each line has its line break.
func Hang(width int, prefix, text string) string {
	indent := Width(prefix)
	return prefix + strings.Join(Wrap(Line(text), width-indent), "\n"+strings.Repeat(" ", indent)) + "\n"
}
