// Command fence is a workbench for leases, time and coordination in distributed systems. It audits logs, runs scenarios
// and protocols, reports what happened before what in a log or a trace, and shows what an expired lock does to the data
// that it protects. Run "fence help" for the list of commands.
//
// In the lease experiment, a lock service grants a lease, a client works, and its write reaches the store some time
// later, possibly after the lease has expired. The program draws schedules from seeds, replays each under several ways
// of protecting the store, and reports counts with confidence intervals. It reads and writes schedules, parameter
// files and event logs, and checks the published figures. These results come from a model; see package lease for its
// assumptions.
//
// The exit codes are:
//
//	0    success
//	1    a claim failed, or an audit found a violation
//	2    bad input
//	3    the verdict is Unknown, unless --strict=false was given
//	130  interrupted
package main

import (
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/rootcmd"
)

func main() { rootcmd.Main(new(cli.App)) }
