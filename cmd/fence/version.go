package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"fence/fencekit/trace"
)

func versionCommand(a *app) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version of the program and of its log format", Args: noArgs,
		Example: "  fence version",
		RunE:    func(*cobra.Command, []string) error { return a.version() },
	}
}

func (a *app) version() error {
	_, err := fmt.Fprintf(a.stdout, "%s, log format %d\n", trace.Program, trace.Version)
	return err
}
