package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/cmd/fence/internal/cmdline"
	"fence/internal/input/infile"
	"fence/internal/sliceutil"
)

// This file decides what it means to give a flag several times.

// mergeRepeated runs before every command. It joins the values of a repeated list flag, selects the current one of
// several outputs, and warns about any other flag that has lost a value.
func (a *App) mergeRepeated(cmd *cobra.Command, _ []string) error {
	if cmd.DisableFlagParsing {
		return nil
	}
	given := givenValues(cmd, a.Args)
	var errs []error
	output := cmd.Flags().Lookup("output")
	if names := sliceutil.Distinct(given[output]); len(names) > 1 { // first, so that no run repeats a warning
		errs = append(errs, a.selectOutput(cmd, output, names))
	}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		values := given[f]
		everything, isList := f.Annotations[cmdline.ListAnnotation]
		switch {
		case len(sliceutil.Distinct(values)) < 2 || accumulates(f) || f == output:
		case isList:
			errs = append(errs, f.Value.Set(joinLists(values, everything)))
		default:
			a.Remark("--%s is given %d times; using the last value, %s", f.Name, len(values), values[len(values)-1])
		}
	})
	return errors.Join(errs...)
}

// givenValues returns every value that the command line gives to each flag, in order.
func givenValues(cmd *cobra.Command, args []string) map[*pflag.Flag][]string {
	fs := pflag.NewFlagSet("", pflag.ContinueOnError)
	fs.SetNormalizeFunc(cmd.Flags().GetNormalizeFunc())
	fs.AddFlagSet(cmd.Flags())
	given := map[*pflag.Flag][]string{}
	_ = fs.ParseAll(args, func(f *pflag.Flag, value string) error { // cobra has already accepted these arguments
		given[f] = append(given[f], value)
		return nil
	})
	return given
}

// accumulates reports whether pflag itself keeps every value of a flag.
func accumulates(f *pflag.Flag) bool {
	_, isSlice := f.Value.(pflag.SliceValue)
	return isSlice || f.Value.Type() == "stringToString"
}

// joinLists returns the union of comma-separated lists.
func joinLists(lists, everything []string) string {
	items := sliceutil.Distinct(sliceutil.Map(strings.Split(strings.Join(lists, ","), ","), strings.TrimSpace))
	for _, word := range everything {
		if slices.Contains(items, word) {
			return word
		}
	}
	return strings.Join(sliceutil.Where(items, func(item string) bool { return item != "none" }), ",")
}

// outputs holds the state of a command line with several -o. The command runs once for each of them, since the format
// decides what is computed: a picture, for example, may need more trials than a table.
type outputs struct {
	names   []string
	current int
	stdin   *infile.Replay
	said    map[string]bool // the lines that earlier runs wrote to standard error
	saying  []string        // the lines of the current run
}

// selectOutput sets -o to the name that this run writes.
func (a *App) selectOutput(cmd *cobra.Command, f *pflag.Flag, names []string) error {
	if cmd.Parent().Name() == "measure" {
		return fmt.Errorf("-o is given %d times, but %s writes one file", len(names), cmd.CommandPath())
	}
	if a.outputs == nil {
		a.outputs = &outputs{names: names, stdin: infile.NewReplay(a.Stdin), said: map[string]bool{}}
		a.inputs.ReplayPipes()
	}
	o := a.outputs
	a.Stdin = o.stdin.Reader()
	return f.Value.Set(names[o.current])
}

// execute runs the command line, once for each output. A finding does not stop it, but a failure does.
func (a *App) execute(newRoot func(*App) *cobra.Command) error {
	var outcome error
	for {
		root := newRoot(a)
		a.commands = sliceutil.Map(root.Commands(), (*cobra.Command).CommandPath)
		root.PersistentPreRunE = a.mergeRepeated
		err := root.ExecuteContext(a.Ctx)
		a.remarkCaveats()
		if err != nil && !errors.Is(err, ErrFound) && !errors.Is(err, errUnknown) {
			return err
		}
		outcome = cmp.Or(outcome, err)
		if !a.outputs.advance() {
			return outcome
		}
	}
}

// advance moves to the next output, and reports whether there is one.
func (o *outputs) advance() bool {
	if o == nil {
		return false
	}
	for _, line := range o.saying {
		o.said[line] = true
	}
	o.current++
	return o.current < len(o.names)
}

// isRepeat records a line for standard error, and reports whether an earlier run has written it.
func (o *outputs) isRepeat(line string) bool {
	if o == nil {
		return false
	}
	o.saying = append(o.saying, line)
	return o.said[line]
}

// include reports whether one of several outputs has a format that matches. A flag that applies only to that format
// is then no mistake in the other runs.
func (o *outputs) include(match func(format string) bool) bool {
	return o != nil && slices.ContainsFunc(o.names, func(name string) bool {
		return match(FormatOf(name))
	})
}

// AlsoWrites reports whether -o is given several times, and one of its files has a format that matches.
func (o *Output) AlsoWrites(match func(format string) bool) bool { return o.App.outputs.include(match) }
