package table

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/sliceutil"
)

// Field returns a text as a field of CSV. It is in quotes where a reader would split, trim or skip it otherwise. Where a spreadsheet
// would run it as a formula, it is in quotes and has an apostrophe before it, which a [Reader] takes away again.
func Field(text string, comma byte) string {
	if needsGuard(text) {
		return quote("'" + text)
	}
	if needsQuotes(text, comma) {
		return quote(text)
	}
	return text
}

// LoneField is Field for a name, or for a cell that is alone in its row. There, another separator could be taken for ours.
func LoneField(text string, comma byte) string {
	if !needsGuard(text) && strings.ContainsAny(text, separators) {
		return quote(text)
	}
	return Field(text, comma)
}

func quote(text string) string { return `"` + strings.ReplaceAll(text, `"`, `""`) + `"` }

func needsQuotes(text string, comma byte) bool {
	return text == "" || strings.ContainsAny(text, ",\"\r\n#\ufeff") || strings.IndexByte(text, comma) >= 0 || strings.TrimSpace(text) != text
}

// isFormula reports whether a text begins as a formula does, and is no number, duration or lone sign. Apostrophes before it do
// not count, so that a text's own are told from ours.
func isFormula(text string) bool {
	text = strings.TrimLeft(text, "'")
	if text == "" || text == "-" || text == "+" || strings.IndexByte("=+-@\t\r", text[0]) < 0 {
		return false
	}
	if _, err := strconv.ParseFloat(text, 64); err == nil {
		return false
	}
	_, err := time.ParseDuration(text)
	return err != nil
}

// needsGuard reports whether a text gets an apostrophe. Flags such as --lease=15s get none, so that scripts can use
// them. Without brackets, quotes or a bar, they cannot make a spreadsheet call a function or a program.
func needsGuard(text string) bool {
	const ofFlags = "abcdefghijklmnopqrstuvwxyz0123456789-=. "
	isFlags := strings.HasPrefix(text, "--") && strings.Contains(text, "=") && strings.Trim(text, ofFlags) == ""
	return isFormula(text) && !isFlags
}

// NeedsGuardedHeader reports whether the text reads back equal only if [HeaderLine] is told of it.
func NeedsGuardedHeader(text string, comma byte) bool {
	return needsGuard(text) && needsQuotes("'"+text, comma)
}

// HeaderLine returns the names with their line end. A cell such as "'=1,2" is ambiguous: its apostrophe is ours today, and
// was the text's own in earlier versions. So a file that has one gets a guarded header, which no earlier version wrote:
// all names are in quotes, and if all need them anyway, an empty line follows.
func HeaderLine(names []string, comma byte, guarded bool) string {
	fields := sliceutil.Map(names, func(name string) string {
		if guarded && !needsGuard(name) {
			return quote(name)
		}
		return LoneField(name, comma)
	})
	line := strings.Join(fields, string(comma)) + "\n"
	if guarded && !slices.ContainsFunc(names, func(name string) bool { return !needsQuotes(name, comma) }) {
		line += "\n"
	}
	return line
}

func (r Row) allQuoted() bool {
	return !slices.ContainsFunc(r.Cells, func(c Cell) bool { return !c.Quoted })
}

// announcesGuards reports whether the header, which has just been read, is a guarded one.
func (t *Reader) announcesGuards() bool {
	needless := slices.ContainsFunc(t.Header.Cells, func(c Cell) bool { return !needsQuotes(c.Text, t.in.Comma) })
	return t.Header.allQuoted() && (needless || t.in.skipBlank())
}

// unguard takes away the apostrophes that Field added. Files of earlier versions have none, and no quotes without need. So an
// apostrophe is ours if its cell has such quotes, or if the header is guarded.
func (t *Reader) unguard(row Row) {
	for i, c := range row.Cells {
		if c.Quoted && strings.HasPrefix(c.Text, "'") && isFormula(c.Text) && (t.guarded || !needsQuotes(c.Text, t.in.Comma)) {
			row.Cells[i].Text = c.Text[1:]
		}
	}
}
