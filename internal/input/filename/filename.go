// Package filename reads and writes the names of files as patterns, inside file(...), and as results record them.
package filename

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"fence/internal/lazyregexp"
)

// Expand replaces each pattern by the files that it matches, because Windows shells leave that to the program. The
// name of an existing file is never a pattern. A pattern without a match stays, so that opening it reports the error.
func Expand(names ...string) (files []string) {
	for _, name := range names {
		var matches []string
		if !exists(name) {
			// A bracket is more often part of a name, as in "logs [old]/*", than a class of characters.
			matches, _ = filepath.Glob(strings.ReplaceAll(name, "[", "[[]"))
			if matches == nil {
				matches, _ = filepath.Glob(name) // a malformed pattern matches nothing
			}
		}
		if matches == nil {
			matches = []string{name}
		}
		files = append(files, matches...)
	}
	return files
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

var withExtension = lazyregexp.New(`^[^(]*\.\pL\w+(?:\.\d+)?\*?$`)

// HasExtension reports whether a text without brackets ends as the name of a file, or of rotated logs, does.
func HasExtension(text string) bool {
	return strings.Contains(text, ".") && withExtension.MatchString(text)
}

// AsDist returns the text of a distribution. The argument is a file's name, or file(...) or fit(...), or what those
// have inside their brackets.
func AsDist(argument string) string {
	switch name, _ := Cut(argument); {
	case exists(argument):
	case IsCall(argument):
		return argument
	case exists(name):
		return "file(" + argument + ")"
	}
	return "file(" + Quote(argument) + ")"
}

// AsFile is like [AsDist], but returns file(...) in place of fit(...).
func AsFile(argument string) string {
	call := AsDist(argument)
	if IsFit(call) {
		return "file" + strings.TrimPrefix(call, "fit")
	}
	return call
}

// Quote returns a name in the form that [Cut] reads. It adds quotes only if they are needed.
func Quote(name string) string {
	isSpecial := func(r rune) bool { return strings.ContainsRune(`,)"`, r) || !unicode.IsPrint(r) }
	if name != "" && strings.TrimSpace(name) == name && utf8.ValidString(name) &&
		!strings.ContainsFunc(name, isSpecial) {
		return name
	}
	return strings.NewReplacer(`\\`, `\\`, `\a`, `\x07`, `\b`, `\x08`, `\t`, `\x09`, `\n`, `\x0a`, `\v`, `\x0b`,
		`\f`, `\x0c`, `\r`, `\x0d`).Replace(strconv.Quote(name))
}

var (
	// escaped matches a name in quotes that has only the escapes that Quote writes.
	escaped = lazyregexp.New(`^"(?:[^"\\]|\\[\\"xuU])*"`)
	// bare matches a name without quotes. It may have pairs of brackets, but not at its end.
	bare = lazyregexp.New(`^(?:(?:\([^(),]*\)\s*)+[^,)\s]|[^,)])*`)
)

// Cut splits a text after the name that begins it. The name is in double quotes, or ends before a comma or a closing
// bracket. The backslashes of a Windows path, as in "runs\new", are not escapes. If a name can be read both ways, an
// existing file decides.
func Cut(text string) (name, rest string) {
	if parts := strings.SplitN(text, `"`, 3); len(parts) == 3 && parts[0] == "" {
		name, rest, ok := CutQuoted(text)
		if ok && (exists(name) || escaped.MatchString(text) && !exists(parts[1])) {
			return name, rest
		}
		return parts[1], parts[2]
	}
	name = bare.FindString(text)
	return strings.TrimSpace(name), text[len(name):]
}

// CutQuoted splits a text after the Go string in double quotes that begins it, if there is one.
func CutQuoted(text string) (value, rest string, ok bool) {
	quoted, _ := strconv.QuotedPrefix(text)
	value, err := strconv.Unquote(quoted)
	return value, text[len(quoted):], err == nil && quoted[0] == '"'
}

// callStart matches the beginning of a distribution that names a file.
var callStart = lazyregexp.New(`(?:file|\bfit)\(`)

// IsIn reports whether a text has file(...) or fit(...).
func IsIn(text string) bool {
	return strings.Contains(text, "file(") || strings.Contains(text, "fit(") && callStart.MatchString(text)
}

// IsCall reports whether a text begins with file(...) or fit(...).
func IsCall(text string) bool { return strings.HasPrefix(text, "file(") || IsFit(text) }

// IsFit reports whether a text begins with fit(...).
func IsFit(text string) bool { return strings.HasPrefix(text, "fit(") }

// AsFit returns fit(...) with the arguments of a call of file.
func AsFit(call string) string { return "fit" + strings.TrimPrefix(call, "file") }

// Replace returns a text with the name in each file(...) and fit(...) replaced.
func Replace(text string, replace func(name string) string) string {
	var b strings.Builder
	for {
		if !IsIn(text) {
			return b.String() + text
		}
		start := callStart.FindStringIndex(text)[1]
		b.WriteString(text[:start])
		call := text[start:]
		name, rest := Cut(strings.TrimLeft(call, " "))
		text = rest
		if column, ok := strings.CutPrefix(rest, ","); ok { // its name may contain "file(" too
			_, text = Cut(column)
		}
		if to := replace(name); to != name {
			call = Quote(to) + rest
		}
		b.WriteString(strings.TrimSuffix(call, text))
	}
}
