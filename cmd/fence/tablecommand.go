package main

import (
	"github.com/spf13/cobra"

	"fence/fencekit/frame"
	"fence/internal/present/screens"
)

// tableCommand returns a command without arguments whose result is a short table.
func tableCommand(a *App, name, short string, answer screens.TableAnswer,
	run func() (frame.Frame, error)) *cobra.Command {
	cmd := &cobra.Command{Use: name, Short: short, Args: NoArgs}
	o := NewOutput(a, cmd, TableFormats...)
	o.AddBrief()
	cmd.RunE = o.RunE(func([]string) error { return WithAnswer(o, answer)(run()) })
	return cmd
}
