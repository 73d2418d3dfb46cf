package shell

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
)

// Prepare gives the command of a program its arguments and streams, and the manners that all the programs have.
// Errors are left to the caller to say. Call it after adding the subcommands, whose duration flags it adapts.
func Prepare(root *cobra.Command, args []string, stdout, stderr io.Writer) {
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetArgs(append([]string{}, args...)) // nil would mean the arguments of the process
	root.SetOut(stdout)
	root.SetErr(stderr)
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		// The flag may be right for the command that was meant.
		return cmp.Or(mistypedCommand(root, args), flagError(cmd, err))
	})
	refuseOneDash(root, args)
	widenDurations(root)
	root.SetUsageFunc(usage)
}

// usage writes how a command is used, no wider than a screen. It is written out here and not as a template of cobra's,
// since templates make a program half as big again.
func usage(c *cobra.Command) error {
	var b strings.Builder
	fmt.Fprintf(&b, "Usage:\n  %s\n", c.UseLine())
	if c.HasAvailableSubCommands() {
		fmt.Fprintf(&b, "  %s [command]\n", c.CommandPath())
	}
	if c.HasExample() {
		fmt.Fprintf(&b, "\nExamples:\n%s\n", c.Example)
	}
	rest := &cobra.Group{Title: "Commands"}
	if len(c.Groups()) > 0 {
		rest.Title = "Other commands"
	}
	for _, g := range append(slices.Clip(c.Groups()), rest) {
		title := "\n" + g.Title + ":\n"
		for _, s := range c.Commands() {
			if s.IsAvailableCommand() && s.GroupID == g.ID {
				b.WriteString(title + display.Hang(Screen, fmt.Sprintf("  %-*s ", s.NamePadding(), s.Name()), s.Short))
				title = ""
			}
		}
	}
	if c.HasAvailableLocalFlags() {
		fmt.Fprintf(&b, "\nFlags:\n%s\n", strings.TrimRight(c.LocalFlags().FlagUsagesWrapped(Screen), "\n"))
	}
	if c.HasAvailableSubCommands() {
		fmt.Fprintf(&b, "\n%s COMMAND -h says more about a command.\n", c.CommandPath())
	}
	_, err := fmt.Fprint(c.OutOrStderr(), b.String())
	return err
}

// mistypedCommand returns the error for a word that takes the place of a command and is none, or nil.
func mistypedCommand(root *cobra.Command, args []string) error {
	takesValue := map[string]bool{} // by the flag with its dashes
	for pending := []*cobra.Command{root}; len(pending) > 0; pending = append(pending[1:], pending[0].Commands()...) {
		pending[0].Flags().VisitAll(func(f *pflag.Flag) {
			takesValue["--"+f.Name], takesValue["-"+f.Shorthand] = f.NoOptDefVal == "", f.NoOptDefVal == ""
		})
	}
	var words []string
	for i := 0; i < len(args); i++ {
		takes, isKnown := takesValue[args[i]]
		switch {
		case !strings.HasPrefix(args[i], "-"):
			words = append(words, args[i])
		case takes || !isKnown && !strings.Contains(args[i], "="):
			i++
		}
	}
	cmd, rest, _ := root.Find(words) // ValidateArgs returns the error
	if !cmd.HasSubCommands() || len(rest) == 0 {
		return nil
	}
	return cmd.ValidateArgs(rest)
}

// flagError rewrites the errors of package pflag that would not tell a user what to do.
func flagError(cmd *cobra.Command, err error) error {
	if missing, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		return missingValue(cmd, missing.GetFlag())
	}
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		f, text := invalid.GetFlag(), invalid.GetValue()
		if problem := explainValue(f.Value.Type(), text); problem != "" {
			return fmt.Errorf("%s = %q: %s", f.Name, text, problem)
		}
	}
	return unknownFlag(cmd, err)
}

// explainValue says why a text is no value of a flag's type, or returns "" if the type is not a number or a bool. It
// parses the text again, because package pflag drops the cause.
func explainValue(flagType, text string) (problem string) {
	var err error
	switch flagType {
	case "bool":
		problem = "must be true or false"
	case "int", "int64":
		_, err = strconv.ParseInt(text, 0, 64)
		problem = "must be a whole number" + usererr.Respell(text, strconv.Atoi)
	case "uint64":
		_, err = strconv.ParseUint(text, 0, 64)
		problem = "must be a whole number, 0 or more"
	case "float64":
		_, err = strconv.ParseFloat(text, 64)
		problem = "must be a number" + usererr.Respell(text, usererr.ParseFloat)
	}
	if errors.Is(err, strconv.ErrRange) {
		return "out of range"
	}
	return problem
}

// Examples returns the command lines in a command's help, without the comments that follow them.
func Examples(cmd *cobra.Command) (examples []string) {
	for line := range strings.Lines(cmd.Example) {
		example, _, _ := strings.Cut(strings.TrimSpace(line), "    ")
		examples = append(examples, example)
	}
	return examples
}

// missingValue returns the error for a flag without its value. It shows an example from the help, or else the default.
func missingValue(cmd *cobra.Command, f *pflag.Flag) error {
	for _, example := range Examples(cmd) {
		words := strings.Fields(example)
		if slices.Contains(words, "--"+f.Name) || f.Shorthand != "" && slices.Contains(words, "-"+f.Shorthand) {
			return fmt.Errorf("--%s needs a value\nfor example: %s", f.Name, example)
		}
	}
	if f.DefValue != "" && f.DefValue != "[]" {
		return fmt.Errorf("--%s needs a value, as in --%[1]s %s", f.Name, Quoted(f.DefValue))
	}
	_, meaning := pflag.UnquoteUsage(f)
	return fmt.Errorf("--%s needs a value: %s", f.Name, meaning)
}

// isFormat reports whether a command's flag --format lists a word.
func isFormat(cmd *cobra.Command, word string) bool {
	f := cmd.Flags().Lookup("format")
	return f != nil && slices.Contains(f.Annotations["words"], word)
}

// unknownFlag adds the nearest flag to the error for one that is not there.
func unknownFlag(cmd *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	if !errors.As(err, &unknown) {
		return err
	}
	name := unknown.GetSpecifiedName()
	if isFormat(cmd, name) {
		return fmt.Errorf("unknown flag --%s; to choose the format, use -f %[1]s", name)
	}
	if strings.Contains(cmd.Use, " ") && slices.Contains([]string{"file", "log", "logs", "input"}, name) {
		return WithExample(cmd, fmt.Errorf("unknown flag --%s; give the file as an argument", name))
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	if other := usererr.Counterpart(name, names); other != "" {
		return fmt.Errorf("%v; use --%s instead", err, other)
	}
	hint := usererr.Hint("did you mean --%s? ", name, names)
	for _, guess := range guessedFlags {
		if slices.Contains(names, guess[0]) && slices.Contains(strings.Fields(guess[1]), name) {
			hint = "did you mean --" + guess[0] + "? "
		}
	}
	if unknown.GetSpecifiedShortnames() != "" {
		return fmt.Errorf("%v; %s%s -h lists the flags", err, hint, cmd.CommandPath())
	}
	err = fmt.Errorf("unknown flag --%s; %s%s -h lists the flags", name, hint, cmd.CommandPath())
	if hint != "" {
		return err
	}
	if slices.Contains(names, "set") && !slices.Contains(names, "map") { // it runs algorithms, and reads no logs
		err = fmt.Errorf("%w\nan algorithm takes its parameters as --set NAME=VALUE", err)
	}
	with := sliceutil.Where(cmd.Root().Commands(), func(c *cobra.Command) bool { return c.Flags().Lookup(name) != nil })
	if with != nil {
		paths := sliceutil.Map(with, (*cobra.Command).CommandPath)
		return fmt.Errorf("%w\n--%s is a flag of %s", err, name, textutil.Few(paths, 3, "and"))
	}
	return WithExample(cmd, err)
}

// guessedFlags pairs flags with the names that people try for them. The errors suggest them; they are not aliases.
var guessedFlags = [][2]string{
	{"output", "out save export plot chart graph figure"},
	{"preset", "system for backend service platform type"},
	{"lease", "ttl timeout"},
	{"trials", "n iterations samples count repeat"},
	{"clients", "nodes processes"},
	{"n", "nodes servers"},
	{"horizon", "duration time"},
	{"postures", "fencing protection strategy mode"},
	{"pauses", "gc gc-log gc-pause max-pause"},
	{"vary", "param sweep range"},
	{"all", "v verbose full details"},
	{"version", "v V"},
}

// WithExample adds to an error the first example in a command's help that has an argument, or else a flag.
func WithExample(cmd *cobra.Command, err error) error {
	examples := sliceutil.Where(Examples(cmd), func(line string) bool { return line != cmd.CommandPath() })
	if examples == nil {
		return err
	}
	i := slices.IndexFunc(examples, func(line string) bool {
		_, rest, ok := strings.Cut(line, cmd.CommandPath()+" ")
		return ok && !strings.HasPrefix(rest, "-")
	})
	return fmt.Errorf("%w\nfor example: %s", err, examples[max(i, 0)])
}
