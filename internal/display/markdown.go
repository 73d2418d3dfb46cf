package display

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

var markup = strings.NewReplacer(`\`, `\\`, "|", `\|`, "*", `\*`, "`", "\\`", "<", "&lt;", "&", "&amp;", "~", `\~`,
	"$", `\$`, "](", `]\(`)

// Markdown escapes a name or cell so that it stays in its cell and is shown as it is.
func Markdown(s string) string {
	return eachLine(strings.ReplaceAll(s, "\r\n", "\n"), markdownLine, "<br>")
}

// Heading returns a headline of Markdown. Number signs at its end would be dropped.
func Heading(level int, s string) string {
	return strings.Repeat("#", level) + " " + strings.ReplaceAll(markdownLine(s), " #", ` \#`)
}

// Code returns a line as a code span of Markdown.
func Code(s string) string {
	if strings.Contains(s, "`") {
		s = " " + s + " "
	}
	return backticks(s, "`") + Line(s) + backticks(s, "`")
}

// CodeBlock returns lines, each with its line break, as a fenced block of Markdown.
func CodeBlock(language, s string) string {
	return backticks(s, "```") + language + "\n" + Lines(s) + backticks(s, "```") + "\n"
}

// backticks returns more of them in a row than a text has.
func backticks(s, least string) string {
	for strings.Contains(s, least) {
		least += least
	}
	return least
}

// markdownLine escapes one line. An underscore within a word is no markup and stays, so that names remain readable in
// the source.
func markdownLine(s string) string {
	s = Line(markup.Replace(s))
	var b strings.Builder
	for at := strings.IndexByte(s, '_'); at >= 0; at = strings.IndexByte(s, '_') {
		rest := strings.TrimLeft(s[at:], "_")
		before, _ := utf8.DecodeLastRuneInString(s[:at])
		after, _ := utf8.DecodeRuneInString(rest)
		underscore := `\_`
		if unicode.In(before, unicode.Letter, unicode.Digit) && unicode.In(after, unicode.Letter, unicode.Digit) {
			underscore = "_"
		}
		b.WriteString(s[:at] + strings.Repeat(underscore, len(s)-at-len(rest)))
		s = rest
	}
	return b.String() + s
}

// Paragraphs escapes a text, whose lines stay lines, so that none of them begins a heading, a list, a quotation, a
// rule or a block of code.
func Paragraphs(s string) string {
	return strings.Trim(eachLine(s, func(line string) string { return escapeStart(markdownLine(strings.TrimSpace(line))) }, "\n"), "\n")
}

// escapeStart escapes what is markup at the beginning of a line only: signs, and the point or bracket behind a number.
func escapeStart(line string) string {
	bare := strings.TrimLeft(line, "0123456789")
	digits := line[:len(line)-len(bare)]
	sign, rest := bare[:min(1, len(bare))], bare[min(1, len(bare)):]
	blank := rest == "" || rest[0] == ' '
	switch sign {
	case ".", ")":
		if digits == "" || !blank {
			return line
		}
	case "+", "-":
		if digits != "" || !blank && strings.Trim(rest, "- ") != "" {
			return line
		}
	case "[": // the definition of a link or a footnote would not be shown
		if digits != "" || !strings.Contains(rest, "]:") {
			return line
		}
	case "#", ">", "=":
		if digits != "" {
			return line
		}
	default:
		return line
	}
	return digits + `\` + bare
}
