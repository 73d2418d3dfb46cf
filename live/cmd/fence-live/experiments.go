package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/live/internal/etcdlab"
	"fence/live/internal/pglab"
	"fence/live/internal/servers"
)

// experiments are the commands of docs/reference/validation.md.
func experiments() []*cobra.Command {
	return []*cobra.Command{
		newLinear(),
		experiment("sql-tokens", "Write with token 42 and then 41, to fenced and unfenced tables", onPostgres(pglab.Tokens)),
		experiment("sql-trigger", "Show which writes the fencing trigger rejects, and how the table's owner "+
			"can bypass it", onPostgres(pglab.Trigger)),
		newSQLCost(),
		experiment("last-seat", "Sell the last seat by a conditional UPDATE, and by read-then-write", onPostgres(pglab.LastSeat)),
		newIsolation(),
		newPGLocks(),
		experiment("etcd-lease", "Let an etcd lease expire while its worker keeps running", etcdlab.Lease),
		newEtcdQuorum(),
	}
}

type tableFunc = func(context.Context) (frame.Frame, error)

// experiment makes a command that prints one table, also when that comes with errFinding.
func experiment(use, short string, result tableFunc) *cobra.Command {
	c := &cobra.Command{Use: use, Short: short, Args: cobra.NoArgs}
	formats := strings.Join(frame.Formats(), ", ")
	format := c.Flags().StringP("format", "f", "txt", "the output `format`: "+formats)
	c.RunE = func(c *cobra.Command, _ []string) error {
		if !slices.Contains(frame.Formats(), *format) {
			return fmt.Errorf("--format %q: must be one of %s", *format, formats)
		}
		f, outcome := result(c.Context())
		if outcome != nil && !errors.Is(outcome, errFinding) && !errors.Is(outcome, errUntested) {
			return outcome
		}
		if err := writeTable(c.OutOrStdout(), f, *format); err != nil {
			return err
		}
		return outcome
	}
	return c
}

func onPostgres(result func(context.Context, *servers.Server) (frame.Frame, error)) tableFunc {
	return func(ctx context.Context) (frame.Frame, error) {
		servers.UnsetPGVariables()
		server, err := servers.Postgres(ctx, "autovacuum=off") // it takes locks of its own
		if err != nil {
			return frame.Frame{}, err
		}
		f, err := result(ctx, server)
		return f, errors.Join(err, server.Close())
	}
}

// saveIn writes a file into the folder of --save, if one was given.
func saveIn(ctx context.Context, folder, name string, write func(io.Writer) error) error {
	if folder == "" {
		return nil
	}
	var b bytes.Buffer
	if err := errors.Join(write(&b), os.MkdirAll(folder, 0o777)); err != nil {
		return fmt.Errorf("--save: %w", err)
	}
	return writeFile(ctx, filepath.Join(folder, strings.ReplaceAll(name, " ", "-")), b.Bytes())
}

func newSQLCost() *cobra.Command {
	var writes int
	c := experiment("sql-cost", "Compare the time that fenced and unfenced writes take",
		onPostgres(func(ctx context.Context, s *servers.Server) (frame.Frame, error) { return pglab.Cost(ctx, s, writes) }))
	c.Flags().IntVar(&writes, "writes", 1000, "the `number` of transactions for each method")
	return c
}

func newIsolation() *cobra.Command {
	var (
		seed   uint64
		random int
		folder string
	)
	observe := func(ctx context.Context, s *servers.Server) (frame.Frame, error) {
		all, err := pglab.Isolation(ctx, s, seed, random)
		if err != nil {
			return frame.Frame{}, err
		}
		for _, o := range all {
			write := func(w io.Writer) error { return trace.Write(w, o.Log) }
			if err := saveIn(ctx, folder, o.Probe+"."+o.Level+".log", write); err != nil {
				return frame.Frame{}, err
			}
		}
		f, err := pglab.IsolationFrame(all)
		if err == nil && slices.ContainsFunc(all, func(o pglab.Observation) bool { return o.Anomalies > 0 && !o.Allowed }) {
			err = errFinding
		}
		return f, err
	}
	c := experiment("isolation", "Check PostgreSQL's transaction histories at each isolation level",
		onPostgres(observe))
	c.Flags().Uint64Var(&seed, "seed", 1, "the `seed` of the random interleavings")
	c.Flags().IntVar(&random, "random", 50, "the `number` of random interleavings at each level")
	c.Flags().StringVar(&folder, "save", "", "write a history for each row into this `folder`, for fence history")
	return c
}

func newPGLocks() *cobra.Command {
	var folder string
	observe := func(ctx context.Context, s *servers.Server) (frame.Frame, error) {
		f, log, err := pglab.Deadlock(ctx, s)
		if err != nil {
			return f, err
		}
		return f, saveIn(ctx, folder, "waits.log", func(w io.Writer) error { return trace.Write(w, log) })
	}
	c := experiment("pg-locks", "Read a deadlock from pg_locks, and check how PostgreSQL resolves it",
		onPostgres(observe))
	c.Flags().StringVar(&folder, "save", "", "write waits.log into this `folder`, for fence audit and fence graph")
	return c
}

func newEtcdQuorum() *cobra.Command {
	var folder string
	observe := func(ctx context.Context) (frame.Frame, error) {
		f, history, err := etcdlab.Quorum(ctx)
		if err != nil {
			return f, err
		}
		return f, saveIn(ctx, folder, "quorum.edn", func(w io.Writer) error {
			_, err := w.Write(history)
			return err
		})
	}
	c := experiment("etcd-quorum", "Stop one of three etcd members, then a second, then start it again", observe)
	c.Flags().StringVar(&folder, "save", "", "write quorum.edn into this `folder`, for fence-live linear")
	return c
}
