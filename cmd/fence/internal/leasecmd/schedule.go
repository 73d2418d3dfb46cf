package leasecmd

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/display"
	"fence/report/document"
	"fence/report/views"
)

// Schedule returns the command fence schedule.
func Schedule(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "schedule",
		Short: "Print a trial's random schedule of faults, to read, edit and replay",
		Long: `Schedule shows the random choices of a trial: the clients' idle (think) times and work times,
pauses, network delays, clock steps and failovers. The JSON output is a file that you can edit and replay with
--schedule. With --posture, a list at the end gives the outcome under that posture.

` + RareRunHelp,
		Example: `  fence schedule --seed 7
  fence schedule --seed 7 -o seven.json
  fence lanes --schedule seven.json --posture fencing`,
	}
	m := addModel(a, cmd, wantsPosture|wantsSchedule|wantsSampling, 1, lease.Unprotected.Name)
	o := cli.NewOutput(a, cmd, "table", "json")
	write := func(w io.Writer, e *fencekit.Experiment, about string) error {
		s := scheduleOf(e)
		if o.Format() == "json" {
			return lease.WriteSchedule(w, s)
		}
		if about != "" {
			fmt.Fprintln(w, display.Hang(document.Wide, "", about))
		}
		fmt.Fprintf(w, "%s\n%s\n\n%s", e.Describe(), a.CommandLine(), s)
		if cmd.Flags().Changed("posture") {
			fmt.Fprintf(w, "\n%s\n", outcome(e.Runner().Trial(e.Seed)[0], e.Postures[0]))
		}
		return nil
	}
	cmd.Args = cmdline.NoArgs
	cmd.RunE = func(*cobra.Command, []string) error {
		return m.running(o, func(e *fencekit.Experiment) error {
			e.Trials = 1
			if err := m.chooseEnd(e); err != nil {
				return err
			}
			rare, err := m.chooseRare(e, o.IsData())
			if err != nil {
				return err
			}
			return o.WriteFunc(func(w io.Writer) error { return write(w, e, rare.about) })
		})
	}
	return cmd
}

// scheduleOf draws the schedule of an experiment's first seed, or returns the one to replay.
func scheduleOf(e *fencekit.Experiment) *lease.Schedule { return e.Runner().Schedule(e.Seed) }

// outcome lists the counters of a trial that are not 0.
func outcome(counts lease.Counts, posture lease.Posture) string {
	lines := []string{fmt.Sprintf("With the posture %q, the trial has these results (zeros are left out):",
		posture.Name)}
	for _, row := range nonzero(counts) {
		lines = append(lines, fmt.Sprintf("%10s  %s", row[1], colname.InLease(row[0])))
	}
	return strings.Join(lines, "\n")
}

// nonzero returns the name and the value of each counter that is not 0.
func nonzero(counts lease.Counts) (rows [][]string) {
	for k, n := range counts {
		switch {
		case n == 0:
		case lease.Counter(k) == lease.BothHeldTime:
			rows = append(rows, []string{lease.Counter(k).String(), views.Short(float64(n) / 1e6)})
		default:
			rows = append(rows, []string{lease.Counter(k).String(), strconv.FormatInt(n, 10)})
		}
	}
	return rows
}
