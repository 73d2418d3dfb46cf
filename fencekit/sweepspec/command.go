package sweepspec

import (
	"cmp"
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

// A Flag is an option of a command line. Its name has no dashes.
type Flag struct{ Name, Value string }

var (
	// shellWord matches a word that display.ShellWord has quoted, and quotedPart one of its quoted or escaped parts.
	shellWord  = lazyregexp.New(`(?:'[^']*'|\\'|[^ '])+`)
	quotedPart = lazyregexp.New(`'([^']*)'|\\(')`)
	flagWord   = lazyregexp.New(`^--?([a-z][a-z-]*)(?:=(.*))?$`)
)

// ParseFlags returns the flags of a command line that fence has recorded. A flag without a value has the value "true".
func ParseFlags(command string) (flags []Flag) {
	needsValue := false
	for _, word := range shellWord.FindAllString(command, -1) {
		word = quotedPart.ReplaceAllString(word, "$1$2")
		match := flagWord.FindStringSubmatch(word)
		if match != nil {
			flags = append(flags, Flag{match[1], cmp.Or(match[2], "true")})
		} else if needsValue {
			flags[len(flags)-1].Value = word
		}
		needsValue = match != nil && match[2] == ""
	}
	return flags
}

// separators replace the comma in the single value of some flags, since a comma in a sweep separates several values.
var separators = map[string]string{"sources": "+", "failover-loses": "-"}

// ParseGridCommand returns the arguments of a sweep that repeats a recorded command. It returns false unless the
// command is fence grid or fence compare.
func ParseGridCommand(command string) (words []string, ok bool) {
	args := strings.Fields(command)
	if len(args) < 2 || args[0] != "fence" || args[1] != "grid" && args[1] != "compare" {
		return nil, false
	}
	for _, flag := range ParseFlags(command) {
		switch {
		case flag.Name == "vary":
			words = append(words, flag.Value)
		case separators[flag.Name] != "":
			words = append(words, flag.Name+"="+strings.ReplaceAll(flag.Value, ",", separators[flag.Name]))
		case slices.Contains(GridNames(), flag.Name):
			words = append(words, flag.Name+"="+flag.Value)
		}
	}
	return words, true
}
