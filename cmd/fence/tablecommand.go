package main

import (
	"github.com/spf13/cobra"

	"fence/fencekit/frame"
	"fence/internal/present/screens"
)

// tableCommand returns a command without arguments whose result is a short table.
func tableCommand(a *app, name, short string, answer screens.TableAnswer,
	run func() (frame.Frame, error)) *cobra.Command {
	cmd := &cobra.Command{Use: name, Short: short, Args: noArgs}
	o := addOutput(a, cmd, tableForms...)
	o.everyRow = true
	addBrief(o, cmd)
	cmd.RunE = o.running(func([]string) error { return o.answered(answer)(run()) })
	return cmd
}
