package cmdline

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/cmd/shell"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// This file has the checks of positional arguments, and their errors.

// NoArgs refuses arguments of a command that takes flags alone.
func NoArgs(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	err := fmt.Errorf("%s takes no argument, got %q", commandName(cmd), args[0])
	if flag := meantFlag(cmd, args[0]); flag != "" {
		return fmt.Errorf("%w; did you mean --%s?", err, flag)
	}
	return shell.WithExample(cmd, err)
}

// meantFlag returns the flag and value that an argument such as lease=10s, 7 or etcd was probably meant as, or "".
func meantFlag(cmd *cobra.Command, arg string) string {
	name, value, hasValue := strings.Cut(arg, "=")
	if _, err := strconv.ParseUint(arg, 10, 64); err == nil && cmd.Flags().Lookup("trials") == nil {
		name, value, hasValue = "seed", arg, true
	}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !hasValue && slices.Contains(f.Annotations["words"], arg) {
			name, value, hasValue = f.Name, arg, true
		}
	})
	if f := cmd.Flags().Lookup(name); !hasValue || f == nil || f.NoOptDefVal != "" {
		return ""
	}
	return name + " " + shell.Quoted(value)
}

// OneFile refuses anything but one argument, of a command that reads a log.
func OneFile(cmd *cobra.Command, args []string) error {
	if len(args) != 1 {
		return Needs(cmd, fmt.Sprintf("one file, got %d; use - for standard input", len(args)))
	}
	return nil
}

// OptionalFile refuses more than one argument.
func OptionalFile(cmd *cobra.Command, args []string) error {
	if len(args) > 1 {
		return fmt.Errorf("%s takes at most one file, got %d", commandName(cmd), len(args))
	}
	return nil
}

// commandName returns the words that name a command, without the program's name, which begins every error.
func commandName(cmd *cobra.Command) string {
	return strings.TrimPrefix(cmd.CommandPath(), cmd.Root().Name()+" ")
}

// Needs returns the error for a missing argument. It ends with the first example in the command's help that has one.
func Needs(cmd *cobra.Command, what string) error {
	return shell.WithExample(cmd, fmt.Errorf("%s needs %s", commandName(cmd), what))
}

// Group adds subcommands to cmd, which then only shows its help.
func Group(cmd *cobra.Command, commands ...*cobra.Command) *cobra.Command {
	cmd.Args = UnknownCommand
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	for _, c := range commands {
		c.Flags().SortFlags = false
		cmd.AddCommand(c)
	}
	return cmd
}

// UnknownCommand refuses any argument of a group of commands, and suggests the nearest subcommand.
func UnknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	names := sliceutil.Map(cmd.Commands(), func(c *cobra.Command) string { return c.Name() })
	hint := usererr.Hint(" did you mean %q?", args[0], names)
	for _, c := range cmd.Commands() {
		if below, _, _ := c.Find(args[:1]); below != c {
			hint = fmt.Sprintf(" did you mean %q?", c.Name()+" "+below.Name())
		}
	}
	err := fmt.Errorf("unknown command %q;%s %s -h lists the commands", args[0], hint, cmd.CommandPath())
	if hint == "" {
		return shell.WithExample(cmd, err)
	}
	return err
}
