package cli

import (
	"regexp"
	"strings"

	"fence/internal/display"
)

// shellWord matches a word, which may begin with a quoted part.
const shellWord = `(?:(?:'[^']*'|\\')+\S*|\S+)`

// wrap breaks a message between words, and indents the continuation lines. A newline would end a pasted command, so
// wrap never breaks a quoted argument or a command line. A command line starts with one of commands, and ends at the
// next punctuation mark.
func wrap(message string, width int, commands []string) string {
	const argument = `(?:(?:'[^']*'|\\')+|"[^"]*"|\S*[^\s,;.` + "`])"
	command := `\S?(?:` + strings.Join(commands, "|") + `)\b(?: +` + argument + `)*\S*`
	var done, line string
	for i, unit := range regexp.MustCompile(`\s*(?:`+command+`|`+shellWord+`)`).FindAllString(message, -1) {
		if i > 1 && display.Width(line+unit) > width { // the prefix "fence:" is never alone on its line
			done += line + "\n"
			line, unit = "  ", strings.TrimSpace(unit)
		}
		line += unit
	}
	return done + line
}
