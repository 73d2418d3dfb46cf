package teachcmd

import (
	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/snapshot"
	"fence/fencekit/trace"
	"fence/plots"
	"fence/report/screens"
)

func latticeCommand(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "lattice LOG",
		Short: "Find all consistent cuts, and check whether a predicate possibly or definitely held",
		Long: `Lattice finds all consistent cuts of a log, and can test a predicate (a condition) on them. The
answer is "possibly" if the predicate is true in some consistent cut. The answer is "definitely" if every possible
order of the events passes through such a cut. A predicate consists of comparisons joined by "and" and "or":

  P1.x = 3         the latest value of field x in P1's events; also != < <= > >=, and P1.x > P2.y
  sum(x) != 120    x added up over the processes
  transit = 0      the number of messages in transit
  P1 in cs         P1 is inside the span named cs, or holds the lock named cs

A comparison is false while one of its fields has no value yet. A sum has no value until every one of its terms
has one. The log must be small: up to 2,000 events, 32 processes and 100,000 consistent cuts.`,
		Example: `  fence snapshot lattice two-edits -o lattice.png
  fence snapshot lattice snapshot/chandy-lamport --holds 'sum(balance) < 100'`,
	}
	text := cmd.Flags().String("holds", "", "the `predicate` to test, such as 'P1.x = 3'")
	return runinput.OnLog(a, cmd, func(o *cli.Output, l *trace.Log) error {
		cuts, err := cutsOf(o, l)
		if err != nil {
			return err
		}
		lattice, err := cuts.Lattice()
		var holds snapshot.Predicate
		if err == nil && *text != "" {
			holds, err = cuts.Predicate(*text)
		}
		switch {
		case err != nil:
			return err
		case cli.IsPicture(o.Format()):
			g := lattice.Graph(holds)
			if holds != nil {
				g.Title += "; filled: " + *text
			}
			return o.WritePicture(plots.Graph(g))
		}
		return render.WithAnswer(o, screens.LatticeAnswer)(lattice.Frame(holds))
	})
}
