package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"fence/fencekit/trace"
)

func versionCommand(a *App) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version of the program and of its log format", Args: NoArgs,
		Example: "  fence version",
		RunE:    func(*cobra.Command, []string) error { return printVersion(a) },
	}
}

func printVersion(a *App) error {
	_, err := fmt.Fprintf(a.Stdout, "%s, log format %d\n", trace.Program, trace.Version)
	return err
}
