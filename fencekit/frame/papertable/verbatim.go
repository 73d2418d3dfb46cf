package papertable

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/display"
)

// The longest lines that fit, in characters. A character of Courier, the widest typeface that the templates use, takes
// 0.6 em.
const (
	columnCharacters = 54 // in 7 pt type and the 229 pt of a two-column article
	pageCharacters   = 95 // in 6 pt type and the 345 pt of a one-column article
)

// Verbatim returns LaTeX that shows lines of text as they are, or "" if there are none. Lines that fit a column stay in
// the running text. Longer ones go into floats that span the page, and are broken if even those are too narrow.
func Verbatim(text string) string {
	if text == "" {
		return ""
	}
	text = strings.ReplaceAll(display.Lines(text), `\end{verbatim}`, `\end(verbatim)`) // nothing can escape it there
	var lines []string
	widest := 1
	for line := range strings.SplitSeq(strings.TrimSuffix(text, "\n"), "\n") {
		if line == "" {
			lines = append(lines, "")
		}
		for part := range slices.Chunk([]rune(line), pageCharacters) {
			lines = append(lines, string(part))
			widest = max(widest, len(part))
		}
	}
	if widest <= columnCharacters {
		return "\n" + verbatimBlock(lines, widest)
	}
	var b strings.Builder
	for i, block := range slices.Collect(slices.Chunk(lines, verbatimLines)) {
		b.WriteString(flushBefore(i))
		b.WriteString("\n\\begin{table*}\n" + verbatimBlock(block, widest) + "\\end{table*}\n")
	}
	return b.String()
}

// verbatimLines is the number of lines of 8 pt type in a float without a caption, on a page of 549 pt.
const verbatimLines = 52

// verbatimBlock sets lines in the largest size at which the given number of characters fits.
func verbatimBlock(lines []string, characters int) string {
	var b strings.Builder
	b.WriteString("{\\fontsize{8}{9.6}\\selectfont\n")
	for size := 8; size > 6; size-- {
		needed := (characters*size*6 + 9) / 10
		fmt.Fprintf(&b, "\\ifdim\\linewidth<%dpt \\fontsize{%d}{%d}\\selectfont\\fi\n", needed, size-1, size)
	}
	b.WriteString("\\begin{verbatim}\n" + strings.Join(lines, "\n") + "\n\\end{verbatim}\n}\n")
	return b.String()
}
