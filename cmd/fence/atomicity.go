package main

import (
	"github.com/spf13/cobra"

	"fence/fencekit/frame"
	"fence/fencekit/txn/atomicity"
)

func atomicityCommand(a *app) *cobra.Command {
	var method string
	var aborts bool
	var items, writes int
	crashes := tableCommand(a, "crashes", "Crash a transaction on real files in each step, and recover",
		func() (frame.Frame, error) { return atomicity.Crashes(atomicity.Method(method), !aborts) })
	nested := tableCommand(a, "nested", "Undo a committed child with its parent, and a child alone",
		func() (frame.Frame, error) { return atomicity.Nested(atomicity.Method(method)) })
	for _, cmd := range []*cobra.Command{crashes, nested} {
		cmd.Flags().StringVar(&method, "method", string(atomicity.Log), "or private-workspace, or the broken write-behind-log")
	}
	crashes.Flags().BoolVar(&aborts, "abort", false, "end the transaction by abort")
	costs := tableCommand(a, "costs", "Count what each method writes, against the share of aborts",
		func() (frame.Frame, error) { return atomicity.Costs(items, writes) })
	costs.Flags().IntVar(&items, "items", 50, "in the store")
	costs.Flags().IntVar(&writes, "writes", 4, "of each transaction")
	return group(&cobra.Command{
		Use: "atomicity", Short: "Compare a private workspace and a write-ahead log, through crashes",
		Long:    `These commands are about one site. For several, use "fence run commit/two-phase".`,
		Example: "  fence atomicity crashes\n  fence atomicity nested\n  fence atomicity costs --items 20",
	}, crashes, nested, costs)
}
