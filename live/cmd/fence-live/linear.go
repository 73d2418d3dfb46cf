package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/logfile"
	"fence/internal/input/infile"
	"fence/live/linear"
)

type linearOptions struct {
	file, folder, initial string
	timeline              int
	limit                 time.Duration
	strict                bool
}

func newLinear() *cobra.Command {
	var o linearOptions
	c := experiment("linear FILE", "Check a lease log or a Jepsen history for linearisability", o.check)
	c.Long = c.Short + `.

A lease log is checked against three models: the lock as a mutex, the lock as a lease, and the store as a fenced
register. A Jepsen history, in EDN, JSON or text, must have lock or register operations. The exit code is 1 if a model
is violated, and otherwise 3 if the first verdict is Unknown or a limit ended a check.

An operation that ends with :info, or not at all, stays open: it may happen at any later time, or never. One that ends
with :fail did not happen, nor did an acquire, release or cas that returns false. The value of a lock's invocation is
the lock's name, or nil. Locks are not reentrant. Registers start as nil, or as --initial says. The [key value] pairs
of jepsen.independent are checked key by key.

The register model allows the store to refuse any write. To check refusals, and fence tokens that are raised without a
write, use fence audit.`
	c.Args = func(_ *cobra.Command, args []string) error {
		if len(args) != 1 {
			return fmt.Errorf("linear needs one file, a lease log or a Jepsen history; got %d", len(args))
		}
		o.file = args[0]
		return nil
	}
	c.Flags().StringVar(&o.folder, "save", "", "write Porcupine's picture of each model into this `folder`, as MODEL.html")
	c.Flags().StringVar(&o.initial, "initial", "nil", "the initial `value` of the registers in a Jepsen history")
	c.Flags().IntVar(&o.timeline, "timeline", 0, "the `number` of the timeline, if a Markdown file has several")
	c.Flags().DurationVar(&o.limit, "limit", 10*time.Second,
		"the `time` limit for checking each model; if it is reached, the verdict is unknown")
	c.Flags().BoolVar(&o.strict, "strict", true,
		"exit with code 3 if the first verdict is Unknown or a limit ended a check; with --strict=false, exit with 0")
	return c
}

func (o *linearOptions) check(ctx context.Context) (frame.Frame, error) {
	if o.limit <= 0 {
		return frame.Frame{}, fmt.Errorf("--limit %v: must be above 0", o.limit)
	}
	histories, err := o.histories()
	if err != nil {
		return frame.Frame{}, err
	}
	var results []linear.Result
	for _, h := range histories {
		limited, cancel := context.WithTimeout(ctx, o.limit)
		r := h.Check(limited)
		cancel()
		if err = ctx.Err(); err == nil && r.Picture != nil {
			err = saveIn(ctx, o.folder, r.Property+".html", r.Picture)
		}
		if err != nil {
			return frame.Frame{}, err
		}
		results = append(results, r)
	}
	f, err := linear.Frame(results)
	return f, cmp.Or(err, o.verdict(results))
}

// verdict returns the error that stands for the exit code.
func (o *linearOptions) verdict(results []linear.Result) (err error) {
	for i, r := range results {
		if r.Outcome == audit.Violated {
			return errFinding
		}
		// A later model without operations does not apply, such as the store in a log without writes.
		if o.strict && r.Outcome == audit.Unknown && (i == 0 || r.Operations > 0) {
			err = errUntested
		}
	}
	return err
}

func (o *linearOptions) histories() (all []linear.History, err error) {
	file, err := infile.Open(o.file)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	f := logfile.Options{}.Open(file, o.file)
	if f.Kind == logfile.Jepsen {
		text, err := f.Text()
		if err != nil {
			return nil, err
		}
		if all, err = linear.OfJepsen(text, o.initial); err != nil {
			return nil, fmt.Errorf("%s: %w", o.file, err)
		}
		return all, nil
	}
	logs, err := f.Logs()
	if f.Kind == logfile.Application { // whose times are in doubt
		return nil, fmt.Errorf("%s is an application log, not a lease log; check it with fence audit", o.file)
	}
	if err != nil {
		return nil, err
	}
	if o.timeline < 0 || o.timeline > len(logs) || o.timeline == 0 && len(logs) > 1 {
		return nil, fmt.Errorf("%s has %s; choose one with --timeline, counting from 1", o.file,
			frame.Counted(len(logs), "timeline"))
	}
	log := logs[max(o.timeline-1, 0)]
	if !slices.Contains(audit.FamiliesOf(log), "lease") {
		wrong := fmt.Errorf("%s: this is not a lease log: must be a timeline with events such as grant, begin and applied", o.file)
		return nil, errors.Join(wrong, f.Refuse("linear", nil))
	}
	if _, err := audit.Lease(log); err != nil { // it names the fields that are missing or malformed
		return nil, fmt.Errorf("%s: %w", o.file, err)
	}
	return linear.OfLog(log), nil
}
