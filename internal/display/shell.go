package display

import "strings"

// ShellWord quotes an argument so that a shell reads it as it is.
func ShellWord(arg string) string {
	switch {
	case arg != "" && !strings.ContainsFunc(arg, needsShellQuotes):
		return arg
	case Line(arg) != arg: // within $'…' a shell reads escapes
		return "$'" + Line(strings.NewReplacer(`\`, `\\`, "'", `\'`).Replace(arg)) + "'"
	}
	return "'" + strings.ReplaceAll(arg, "'", `'\''`) + "'"
}

func needsShellQuotes(c rune) bool {
	isAlphanumeric := 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
	return !isAlphanumeric && !strings.ContainsRune("-+=_./,:%@", c)
}

// ShellList quotes the argument of a flag that takes a list. Such a flag reads its argument as one row of CSV.
func ShellList(items ...string) string {
	cells := make([]string, len(items))
	for i, item := range items {
		cells[i] = item
		if strings.ContainsAny(item, `,"`) {
			cells[i] = `"` + strings.ReplaceAll(item, `"`, `""`) + `"`
		}
	}
	return ShellWord(strings.Join(cells, ","))
}
