package frame

import (
	"strings"

	"fence/internal/display"
)

// wrapped breaks the lines of a text that are wider than limit columns of a screen, between words where it can.
func wrapped(text string, limit int) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if display.Width(line) > limit {
			lines[i] = broken(line, limit)
		}
	}
	return strings.Join(lines, "\n")
}

// broken returns one line as several. A word that is itself too wide is cut.
func broken(line string, limit int) string {
	var words []string
	for word := range strings.FieldsSeq(line) {
		for word != "" {
			head := display.Head(word, max(2, limit))
			words, word = append(words, head), word[len(head):]
		}
	}
	return strings.Join(display.Fill(words, " ", limit, display.Width), "\n")
}
