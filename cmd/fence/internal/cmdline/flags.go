package cmdline

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// Text is a flag that keeps what it was given; it is read when all flags are known, since a parameter file comes first.
type Text struct{ Value, Kind string }

func (t *Text) String() string { return t.Value }

func (t *Text) Set(s string) error { t.Value = s; return nil }

func (t *Text) Type() string { return t.Kind }

// Given returns those of the named flags that the command line sets.
func Given(fs *pflag.FlagSet, names ...string) []string { return sliceutil.Where(names, fs.Changed) }

// Complete offers words for a flag to the shell, if the command has it.
func Complete(cmd *cobra.Command, name string, words ...string) {
	_ = cmd.Flags().SetAnnotation(name, "words", words)
}

// ListAnnotation marks a flag whose value is a comma-separated list. It holds the words that include every other one.
const ListAnnotation = "list"

// MarkList makes a list flag accumulate when it is repeated. The optional last argument is a value, such as "all",
// that includes every other value.
func MarkList(fs *pflag.FlagSet, name string, everything ...string) {
	_ = fs.SetAnnotation(name, ListAnnotation, everything) // the caller has just added the flag
}

// NoneOf is the error about a flag whose value is none of some names.
func NoneOf(flag, value string, names []string) error {
	hint := usererr.Hint("did you mean %q? ", value, names)
	return fmt.Errorf("%s = %q: %smust be one of %s", flag, value, hint, strings.Join(names, ", "))
}
