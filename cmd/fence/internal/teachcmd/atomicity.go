package teachcmd

import (
	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/fencekit/frame"
	"fence/fencekit/txn/atomicity"
	"fence/report/screens"
)

// Atomicity returns the command fence atomicity.
func Atomicity(a *cli.App) *cobra.Command {
	var method string
	var aborts bool
	var items, writes int
	crashes := programCommand(a, "crashes",
		"Crash a transaction on real files at each of its steps, and show what recovery restores",
		screens.CrashesAnswer,
		func() (frame.Frame, error) { return atomicity.Crashes(atomicity.Method(method), !aborts) },
		func(p *atomicity.Program) (frame.Frame, error) { return p.Crashes(atomicity.Method(method), !aborts) })
	nested := programCommand(a, "nested",
		"Show what is undone when a nested transaction or its parent aborts",
		screens.NestedAnswer,
		func() (frame.Frame, error) { return atomicity.Nested(atomicity.Method(method)) },
		func(p *atomicity.Program) (frame.Frame, error) { return p.Steps(atomicity.Method(method)) })
	for _, cmd := range []*cobra.Command{crashes, nested} {
		cmd.Flags().StringVar(&method, "method", string(atomicity.Log),
			"how changes are made atomic: write-ahead-log, private-workspace, or write-behind-log (broken on purpose)")
	}
	crashes.Flags().BoolVar(&aborts, "abort", false, "abort the last transaction instead of committing it")
	costs := tableCommand(a, "costs", "Count the writes that each recovery method needs at different abort rates",
		screens.AtomicityCostsAnswer,
		func() (frame.Frame, error) { return atomicity.Costs(items, writes) })
	costs.Flags().IntVar(&items, "items", 50, "number of items in the store")
	costs.Flags().IntVar(&writes, "writes", 4, "number of writes in each transaction")
	return cmdline.Group(&cobra.Command{
		Use: "atomicity", Short: "Compare how a private workspace and a write-ahead log survive crashes",
		Long: `These commands show how a transaction is made atomic on real files. To run your own program, give
a file to the subcommand "nested" or "crashes". The program's subtransactions may be on different hosts. For lost
messages and blocking between hosts, use "fence run commit/two-phase".`,
		Example: "  fence atomicity crashes\n  fence atomicity nested\n  fence atomicity costs --items 20",
	}, crashes, nested, costs)
}

const programHelp = `FILE holds your program, or is - for standard input. Newlines or semicolons separate statements:

  x = 0; y = 0             before the first begin: starting values
  begin [NAME] [at HOST]   begin a transaction, or a child of the open one
  x = x + 1                assign, with + - * / and parentheses
  commit, abort            end the innermost transaction
  crash [HOST]             crash a host and recover it`

// programCommand returns a command that makes a table from the program in a file, or else from a built-in program.
func programCommand(a *cli.App, name, short string, answer screens.TableAnswer, builtIn func() (frame.Frame, error),
	own func(*atomicity.Program) (frame.Frame, error)) *cobra.Command {
	cmd := &cobra.Command{Use: name + " [FILE]", Short: short, Long: short + ".\n\n" + programHelp,
		Args: cmdline.OptionalFile}
	o := cli.NewOutput(a, cmd, cli.TableFormats...)
	o.AddBrief()
	cmd.RunE = o.RunE(func(args []string) error {
		if len(args) == 0 {
			return render.WithAnswer(o, answer)(builtIn())
		}
		file, err := a.Open(args[0])
		if err != nil {
			return err
		}
		defer file.Close()
		p, err := atomicity.ReadProgram(file, args[0])
		if err != nil {
			return err
		}
		return render.WithAnswer(o, answer)(own(p))
	})
	return cmd
}
