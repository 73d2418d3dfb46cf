package display

import (
	"cmp"
	"strings"
)

// Wrap breaks a text between words into lines of at most a width, as far as its words allow.
func Wrap(text string, width int) []string { return Fill(strings.Fields(text), " ", width, Width) }

// Fill joins words with a separator into lines that measure at most width. A wider word gets a line of its own.
// Without words, the result is one empty line.
func Fill[W cmp.Ordered](words []string, separator string, width W, measure func(string) W) []string {
	lines := []string{""}
	for _, word := range words {
		last := &lines[len(lines)-1]
		if *last == "" {
			*last = word
		} else if longer := *last + separator + word; measure(longer) <= width {
			*last = longer
		} else {
			lines = append(lines, word)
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
