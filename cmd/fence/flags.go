package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// text is a flag that keeps what it was given; it is read when all flags are known, since a parameter file comes first.
type text struct{ value, kind string }

func (t *text) String() string { return t.value }

func (t *text) Set(s string) error { t.value = s; return nil }

func (t *text) Type() string { return t.kind }

// givenOf returns those of some flags that are given.
func givenOf(fs *pflag.FlagSet, names ...string) []string { return sliceutil.Where(names, fs.Changed) }

// complete offers words for a flag to the shell, if the command has it.
func complete(cmd *cobra.Command, name string, words ...string) {
	_ = cmd.Flags().SetAnnotation(name, "words", words)
}

// listAnnotation marks a flag whose value is a comma-separated list. It holds the words that include every other one.
const listAnnotation = "list"

// markList makes a list flag accumulate when it is repeated. The optional last argument is a value, such as "all",
// that includes every other value.
func markList(fs *pflag.FlagSet, name string, everything ...string) {
	_ = fs.SetAnnotation(name, listAnnotation, everything) // the caller has just added the flag
}

// defaultAnnotation holds the default that the help shows, if the flag's own value is not the whole truth.
const defaultAnnotation = "default"

// noneOf is the error about a flag whose value is none of some names.
func noneOf(flag, value string, names []string) error {
	hint := usererr.Hint("did you mean %q? ", value, names)
	return fmt.Errorf("%s = %q: %smust be one of %s", flag, value, hint, strings.Join(names, ", "))
}
