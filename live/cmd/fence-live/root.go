package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/papertable"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
	"fence/live/backend"
	"fence/live/replay"
	"fence/live/worker"
)

// runsAtOnce is how many schedules run side by side. They mostly wait for leases to expire.
const runsAtOnce = 10

// A comparison is the main command: real runs beside simulated ones.
type comparison struct {
	rig
	posture, format string
}

func newRoot(spaces *backend.Ledger) *cobra.Command {
	c := comparison{rig: rig{spaces: spaces}}
	cmd := &cobra.Command{
		Use:   "fence-live",
		Short: "Run Fence's experiments on real servers",
		Long: `Fence-live runs a schedule of faults on a real lock service and a real store, and shows the resulting
counters next to the simulation's. Each client is a process, which is paused with SIGSTOP. If no address is given, a
temporary server is started. The exit code is 1 if a difference from the simulation is unexplained or a lock safety
rule is broken.`,
		Example: `  fence-live --service etcd --store sqlite --seed 7
  fence-live --service redis --posture unprotected --schedules 20 --logs runs`,
		Version: strings.TrimPrefix(trace.Program, "fence "),
		Args:    noUnknownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().NFlag() == 0 {
				return cmd.Help()
			}
			return c.run(cmd)
		},
	}
	c.addFlags(cmd, 1)
	cmd.Flags().StringVar(&c.posture, "posture", "fencing",
		"how the store is protected: unprotected, check, fencing, strict, check+fencing")
	cmd.Flags().StringVarP(&c.format, "format", "f", "txt", "the output format: "+strings.Join(frame.Formats(), ", "))
	cmd.AddCommand(newDrill(), newTrial(spaces), newLockClient())
	return cmd
}

func noUnknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	shown := sliceutil.Where(cmd.Commands(), func(c *cobra.Command) bool { return !c.Hidden })
	names := sliceutil.Map(shown, (*cobra.Command).Name)
	return fmt.Errorf("unknown command %q; %sfence-live -h lists them", args[0], usererr.Hint("did you mean %q? ", args[0], names))
}

// newLockClient is the command as which a comparison starts this program for each client.
func newLockClient() *cobra.Command {
	var check bool
	cmd := &cobra.Command{Use: "lock-client", Hidden: true, Args: cobra.NoArgs, RunE: func(cmd *cobra.Command, _ []string) error {
		return worker.Serve(cmd.Context(), cmd.InOrStdin(), cmd.OutOrStdout(), check)
	}}
	cmd.Flags().BoolVar(&check, "check", false, "abort a write if the client's clock says that the lease has expired")
	return cmd
}

func (c *comparison) run(cmd *cobra.Command) (err error) {
	if c.Posture, err = lease.ParsePosture(c.posture); err != nil {
		return fmt.Errorf("--posture: %w", err)
	}
	if !slices.Contains(frame.Formats(), c.format) {
		return fmt.Errorf("--format is %q; choose one of %s", c.format, strings.Join(frame.Formats(), ", "))
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	c.Client = []string{self, "lock-client", fmt.Sprint("--check=", c.Posture.Check)}
	return c.use(cmd, func() error {
		c.Progress = replayProgress(cmd.ErrOrStderr(), len(c.schedules))
		results, err := c.replayAll(cmd.Context())
		if _, broken := errors.AsType[*replay.Fault](err); broken {
			fmt.Fprintln(cmd.ErrOrStderr(), "A rule is broken in", err)
			return errFinding
		}
		if err != nil {
			return err
		}
		if c.format == "txt" {
			opening, err := c.whatHappened(results)
			if err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s\n\n", strings.Join(display.Wrap(opening, shell.Screen), "\n"))
			return c.report(results, cmd.OutOrStdout(), cmd.OutOrStdout())
		}
		return c.report(results, cmd.OutOrStdout(), cmd.ErrOrStderr())
	})
}

// replayAll stops at the first error or fault.
func (c *comparison) replayAll(ctx context.Context) ([]*replay.Result, error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	results := make([]*replay.Result, len(c.schedules))
	var group sync.WaitGroup
	for first := range runsAtOnce {
		group.Go(func() {
			for i := first; i < len(results) && ctx.Err() == nil; i += runsAtOnce {
				name := c.nameOf(c.schedules[i])
				result, err := c.Run(ctx, c.schedules[i])
				if err == nil {
					results[i], err = result, c.keep(ctx, name, result)
				}
				if err == nil && result.Fault != nil {
					err = result.Fault
				}
				if err != nil {
					stop(fmt.Errorf("%s: %w", name, err))
				}
			}
		})
	}
	group.Wait()
	return results, context.Cause(ctx)
}

// whatHappened tells of the first work that was destroyed in the real runs, or that none was.
func (c *comparison) whatHappened(results []*replay.Result) (string, error) {
	var refused int64
	for i, result := range results {
		report, err := audit.Lease(result.Log)
		if err != nil {
			return "", err
		}
		for _, f := range report.Findings {
			if f.Counter == lease.WorkDestroyed.String() {
				return fmt.Sprintf("Work was destroyed in the real run of %s: %s.", c.nameOf(c.schedules[i]), strings.TrimSuffix(f.Sentence, ".")), nil
			}
		}
		n, _ := report.Get("refused")
		refused += n
	}
	return fmt.Sprintf("No unlocked write destroyed another client's work; the real store refused %s.",
		frame.Counted(int(refused), "write")), nil
}

func (c *comparison) report(results []*replay.Result, out, notes io.Writer) error {
	var sum []replay.Row
	var overdue time.Duration
	var causes []replay.Cause
	where := map[replay.Cause][]string{}
	for i, result := range results {
		rows, err := result.Compare()
		if err != nil {
			return err
		}
		sum, overdue = replay.Add(sum, rows), max(overdue, result.Overdue)
		for _, row := range rows {
			for _, cause := range row.Causes {
				if where[cause] == nil {
					causes = append(causes, cause)
				}
				where[cause] = append(where[cause], c.nameOf(c.schedules[i]))
			}
		}
	}
	if err := c.writeTable(out, sum); err != nil {
		return err
	}
	fmt.Fprintln(notes)
	for _, cause := range causes {
		name := cause.Name
		if len(results) > 1 && cause != replay.Timing {
			name += " (" + strings.Join(slices.Compact(where[cause]), ", ") + ")"
		}
		fmt.Fprintf(notes, "%s: %s.\n", name, cause.Sentence)
	}
	if overdue >= time.Millisecond {
		fmt.Fprintf(notes, "%s kept a lease at least %v beyond its promised end. That delays the next client and is no violation.\n",
			c.Service.Kind, overdue.Truncate(time.Millisecond))
	}
	if where[replay.Unexplained] != nil {
		return errFinding
	}
	fmt.Fprintln(notes, "No difference is unexplained.")
	return nil
}

func (c *comparison) writeTable(w io.Writer, rows []replay.Row) error {
	table, err := frame.New(
		frame.ColumnOf("counter", rows, func(r replay.Row) string { return r.Counter }),
		frame.ColumnOf("real", rows, func(r replay.Row) int64 { return int64(math.Round(r.Real)) }),
		frame.ColumnOf("simulated", rows, func(r replay.Row) int64 { return int64(math.Round(r.Simulated)) }),
		frame.ColumnOf("difference", rows, func(r replay.Row) string {
			names := sliceutil.Map(r.Causes, func(c replay.Cause) string { return c.Name })
			return cmp.Or(strings.Join(names, ", "), "none")
		}))
	if err != nil {
		return err
	}
	ran := c.nameOf(c.schedules[0])
	if n := len(c.schedules); n > 1 {
		ran += " to " + c.nameOf(c.schedules[n-1])
	}
	return writeTable(w, table.WithCaption(fmt.Sprintf("%s, %s: %s", ran, c.Posture.Name, c.described)), c.format)
}

// writeTable writes a frame in one of [frame.Formats]. LaTeX is fitted to the page of a paper.
func writeTable(w io.Writer, f frame.Frame, format string) error {
	if format != "tex" && format != "latex" {
		return f.WriteAs(w, format)
	}
	floats, _, err := papertable.FromFrame(f, papertable.Options{Columns: f.Columns()}).FittedLaTeX()
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, floats)
	return err
}
