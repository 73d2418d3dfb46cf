package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit/leaders"
	"fence/fencekit/trace"
	"fence/internal/input/infile"
	"fence/internal/outfile"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
	"fence/live/backend"
	"fence/live/internal/drill"
	"fence/live/internal/servers"
)

// A drillCommand does faults to the user's program.
type drillCommand struct {
	drill.Drill
	service, logs, output, format string
	faults, patterns              []string
	anywhere, strict              bool

	described string // the service, with its version
	command   string
}

// temporaryServices start what a drill can run on.
var temporaryServices = map[string]func(context.Context) (*servers.Server, error){
	"etcd":     servers.Etcd,
	"redis":    servers.Redis,
	"postgres": func(ctx context.Context) (*servers.Server, error) { return servers.Postgres(ctx) },
}

func newDrill() *cobra.Command {
	var d drillCommand
	cmd := &cobra.Command{
		Use:   "drill [flags] -- COMMAND...",
		Short: "Test how your real lock client behaves when the network fails",
		Long: `Drill starts two copies of COMMAND, each behind its own proxy, and injects a fault into the copy that
holds the lock. For each fault, the table shows when the other copy took over, whether the holder had stopped by then,
and what would help.

COMMAND must acquire the lock named in $LOCK_NAME from the service at $LOCK_ADDRESS; {name} and {address} in its
arguments are replaced by the same values. It must keep the lock until the file named in $LOCK_STOP appears. It prints
the lines below, or else a log that --patterns can read (see docs/reference/real-servers.md):

  acquired [TOKEN]   it has the lock
  write              it would write now; every 50 ms is enough
  lost               it has learned that it lost the lock
  released           it has finished

The exit code is 1 if both copies held the lock for more than 0.2 s under partition, reset or late-grant, or without
any fault. No client can guard against being frozen or against a service that loses its state, so those faults are
measured but do not affect the exit code.`,
		Example: `  fence-live drill --service etcd --lease 3s -- \
    etcdctl --endpoints {address} lock --ttl 3 {name} sh live/examples/etcdctl/holder.sh
  fence-live drill --service redis --lease 3s --faults partition -o drill.html -- ./my-holder`,
		RunE: func(cmd *cobra.Command, args []string) error {
			d.Command = args
			if err := d.check(cmd); err != nil {
				return err
			}
			return d.run(cmd)
		},
	}
	d.addFlags(cmd)
	return cmd
}

func (d *drillCommand) addFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.SortFlags = false
	f.SetInterspersed(false) // the flags of the program are its own
	f.StringVar(&d.service, "service", "", "the lock service: etcd, redis, postgres")
	f.DurationVar(&d.Lease, "lease", 3*time.Second,
		"the lease length that the program requests; passed to it in LOCK_LEASE_MS")
	f.StringSliceVar(&d.faults, "faults", faultNames(), "the `faults` to inject")
	f.IntVar(&d.Runs, "runs", 5, "how many times to inject each fault")
	f.Uint64Var(&d.Seed, "seed", 1, "the seed that decides when during a lease each fault is injected")
	f.StringArrayVar(&d.patterns, "patterns", nil,
		"read the program's own log with this pattern `file`, as in fence audit --patterns")
	f.StringVar(&d.Mark, "mark", "",
		"a `text` that identifies the acquire request, if that request does not contain the lock's name")
	f.StringVar(&d.URL, "service-address", "", "use the running server at this `URL`, which is never restarted")
	f.BoolVar(&d.anywhere, "i-know", false, "allow an address that is not loopback")
	f.DurationVar(&d.Patience, "patience", 30*time.Second, "how long the program may take to start and get a free lock")
	f.BoolVar(&d.strict, "strict", true,
		"exit with code 3 if a run of partition, reset or late-grant was not tested or had no takeover; "+
			"with --strict=false, one tested run is enough")
	f.StringVar(&d.logs, "logs", "", "keep the log of each run in this `folder`, for fence audit")
	f.StringVarP(&d.format, "format", "f", "",
		"output format: one of "+strings.Join(drillFormats, ", ")+
			" (default: from the extension of the -o file, else txt)")
	f.StringVarP(&d.output, "output", "o", "", "also write the table, timeline picture or HTML page to this `file`")
}

func faultNames() []string {
	return sliceutil.Map(drill.Faults(), func(f drill.Fault) string { return string(f) })
}

// check refuses bad input before anything is started or connected to.
func (d *drillCommand) check(cmd *cobra.Command) error {
	switch d.Start = temporaryServices[d.service]; {
	case len(d.Command) == 0:
		return errors.New("no program to drill; give its command after --, as in: drill --service redis -- ./my-holder")
	case d.Start == nil:
		return fmt.Errorf("--service is %q; choose one of etcd, redis, postgres", d.service)
	case d.Lease < 100*time.Millisecond || d.Lease > 5*time.Minute:
		return fmt.Errorf("--lease is %v; give 100ms to 5m", d.Lease)
	case d.Runs < 1 || d.Runs > 100:
		return fmt.Errorf("--runs is %d; give 1 to 100", d.Runs)
	case d.Patience <= 0 || d.Patience > 10*time.Minute:
		return fmt.Errorf("--patience is %v; give more than 0 and at most 10m", d.Patience)
	case len(d.faults) == 0:
		return fmt.Errorf("--faults is empty; choose among %s", strings.Join(faultNames(), ", "))
	}
	if !cmd.Flags().Changed("patience") {
		d.Patience = max(d.Patience, 2*d.Lease) // the lease of the last run may have to end first
	}
	for _, name := range sliceutil.Distinct(sliceutil.Map(d.faults, strings.TrimSpace)) {
		if !slices.Contains(faultNames(), name) {
			return fmt.Errorf("--faults has %q; %schoose among %s", name,
				usererr.Hint("did you mean %q? ", name, faultNames()), strings.Join(faultNames(), ", "))
		}
		d.Faults = append(d.Faults, drill.Fault(name))
	}
	if cmd.Flags().Changed("service-address") {
		b, err := backend.At(d.service, []string{d.URL}, d.anywhere)
		if err != nil {
			return fmt.Errorf("--service-address: %w", err)
		}
		d.URL, d.Start = b.Addresses[0], nil
	}
	return errors.Join(d.readPatterns(), d.chooseFormat())
}

func (d *drillCommand) readPatterns() error {
	for _, name := range d.patterns {
		text, err := infile.Open(name)
		if err != nil {
			return fmt.Errorf("--patterns: %w", err)
		}
		p, err := leaders.ReadPatterns(text)
		if text.Close(); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		d.Patterns.Patterns = append(d.Patterns.Patterns, p)
	}
	acquires := func(p *leaders.Patterns) bool { return p.Has("acquires") || p.Has("leads") }
	if len(d.patterns) > 0 && !slices.ContainsFunc(d.Patterns.Patterns, acquires) {
		return fmt.Errorf("%s: a drill must see when the program gets the lock; add a pattern under acquires or leads",
			strings.Join(d.patterns, ", "))
	}
	return nil
}

func (d *drillCommand) run(cmd *cobra.Command) error {
	if err := d.prepare(cmd.Context()); err != nil {
		return err
	}
	progress := newDrillProgress(cmd.ErrOrStderr(), len(d.Faults)*d.Runs)
	d.Done = func(r *drill.Result, left time.Duration) error {
		progress.count(r, left)
		return d.keep(cmd.Context(), r)
	}
	results, err := d.Run(cmd.Context())
	progress.clear()
	if err != nil {
		return err
	}
	if err := d.report(cmd.Context(), cmd.OutOrStdout(), results); err != nil {
		return err
	}
	return d.verdict(drill.Summarise(results))
}

// prepare greets the service, and sees that the files can be written.
func (d *drillCommand) prepare(ctx context.Context) (err error) {
	describe := func(ctx context.Context, address string) (string, error) {
		return backend.Backend{Kind: d.service, Addresses: []string{address}, Patience: d.Patience}.Describe(ctx)
	}
	if start := d.Start; start == nil {
		d.described, err = describe(ctx, d.URL)
	} else {
		if d.service == "postgres" {
			servers.UnsetPGVariables()
		}
		if d.service == "redis" {
			d.StartOpen = servers.OpenRedis
		}
		d.Start = func(ctx context.Context) (*servers.Server, error) {
			s, err := start(ctx)
			if err == nil && d.described == "" { // the first is that of the rehearsal, which runs alone
				d.described, _ = describe(ctx, s.URL)
				d.described = cmp.Or(d.described, d.service)
			}
			return s, err
		}
	}
	// Logs and pages are passed on, and an address or an argument may have a password or a private path.
	d.command = fmt.Sprintf("fence-live drill --service %s --lease %v --faults %s --runs %d --seed %d%s -- %s",
		d.service, d.Lease, shell.Quoted(strings.Join(d.faults, ",")), d.Runs, d.Seed, d.readingFlags(),
		shell.Quoted(filepath.Base(d.Command[0])))
	if len(d.Command) > 1 {
		d.command += " …"
	}
	if err == nil && d.logs != "" {
		if err = os.MkdirAll(d.logs, 0o777); err != nil {
			return fmt.Errorf("--logs: %w", err)
		}
	}
	if err == nil && d.output != "" {
		var file *outfile.File
		if file, err = createFile(ctx, d.output); err == nil {
			file.Abort()
		}
	}
	return err
}

func (d *drillCommand) readingFlags() (flags string) {
	for _, name := range d.patterns {
		flags += " --patterns " + shell.Quoted(filepath.Base(name))
	}
	if d.Mark != "" {
		flags += " --mark " + shell.Quoted(d.Mark)
	}
	return flags
}

// keep writes the log of a run, if that was asked for.
func (d *drillCommand) keep(ctx context.Context, r *drill.Result) error {
	if d.logs == "" || r.Log == nil {
		return nil
	}
	r.Log.Header.Command, r.Log.Header.Extra = d.command, fmt.Appendf(nil, `{"recorded":%q}`, d.described)
	var text bytes.Buffer
	if err := trace.WriteNDJSON(&text, r.Log); err != nil {
		return err
	}
	return writeFile(ctx, filepath.Join(d.logs, fmt.Sprintf("%s-%d.ndjson", r.Fault, r.Run)), text.Bytes())
}

// verdict returns the error that stands for the exit code.
func (d *drillCommand) verdict(all []drill.Summary) error {
	guarded := sliceutil.Where(all, func(s drill.Summary) bool { return s.Fault().IsGuardable() })
	tested := func(s drill.Summary) bool { return s.Count(drill.NotTested)+s.Count(drill.NoTakeover) < len(s) }
	switch {
	case slices.ContainsFunc(all, drill.Summary.IsFinding):
		return errFinding
	case !slices.ContainsFunc(all, tested):
		return errors.New("no fault took effect, so nothing was tested")
	case d.strict && slices.ContainsFunc(guarded, func(s drill.Summary) bool { return !s.IsTested() }):
		return errUntested
	case guarded != nil && !slices.ContainsFunc(guarded, tested):
		return errors.New("no network fault took effect, so the drill does not count as passed")
	}
	return nil
}
