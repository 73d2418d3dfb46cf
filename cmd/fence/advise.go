package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/lists"
	"fence/plots"
)

// advise holds the flags of the command.
type advise struct {
	a        *app
	o        *output
	preset   string
	pauses   []string
	replicas int
}

// adviseLength is a flag that is a length of time, and where it goes. Replicas may be set differently: it then has several.
type adviseLength struct {
	name, value, meaning string
	to                   func(*renewal.Question) *time.Duration
}

func adviseCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "advise",
		Short: "Will your lease hold? From your own pauses, and what would help",
		Long: `Advise reads how long your processes were stopped. It says how often a lease that is renewed is lost to such a pause, how
many stale writes then reach the store, and what would help: a look before each write, a margin, a longer lease, a fence.
A recording is any that --pause of the other commands takes: a CSV file, or a log of the JVM, of Go or of jHiccup.
"fence measure pauses" makes one of this machine.

A preset is a system with its defaults:
` + strings.Join(presetNames(), ", ") + `.
Without a recording the command says what the settings of the preset promise.

With -o it writes a page for a design review (.html, .md), or draws how often stale writes come by the length of the lease.`,
		Example: `  fence advise --pauses pauses.csv --write-every 1s
  fence advise --preset openshift
  fence advise --preset etcd --lease 10s --retry 3s --pauses pauses.csv -o review.html
  fence advise --pauses pauses.csv -o leases.svg`,
		Args: noArgs,
	}
	c := &advise{a: a}
	fs := cmd.Flags()
	fs.StringVar(&c.preset, "preset", "kubernetes", "the system whose lease it is")
	complete(cmd, "preset", presetNames()...)
	fs.StringArrayVar(&c.pauses, "pauses", nil, "`file` with pauses, or file(X,COLUMN); may be repeated, one for each replica")
	fs.IntVar(&c.replicas, "replicas", 3, "processes that want the lease: one leads, the others wait")
	for _, f := range adviseLengths() {
		fs.Var(&text{f.value, "duration"}, f.name, f.meaning)
	}
	c.o = addOutput(a, cmd, withPictures(tableForms)...)
	addLook(c.o, cmd)
	cmd.RunE = func(*cobra.Command, []string) error { return c.run(fs) }
	return cmd
}

func adviseLengths() []adviseLength {
	return []adviseLength{
		{"write-every", "1s", "from one write of the holder to its next", func(q *renewal.Question) *time.Duration { return &q.WriteEvery }},
		{"write-takes", "40ms", "from the look at the lease to the arrival of a write", func(q *renewal.Question) *time.Duration { return &q.WriteTakes }},
		{"lease", "", "after a renewal nobody else gets it for so long: leaseDuration, TTL (default: the preset's, as of those below)",
			func(q *renewal.Question) *time.Duration { return &q.Lease.Lasts }},
		{"deadline", "", "a holder that cannot renew gives up after so long: renewDeadline", func(q *renewal.Question) *time.Duration { return &q.Lease.Deadline }},
		{"retry", "", "from one renewal to the next: retryPeriod", func(q *renewal.Question) *time.Duration { return &q.Lease.Retry }},
		{"request-timeout", "", "a renewal may go on for so long after the deadline", func(q *renewal.Question) *time.Duration { return &q.Lease.Timeout }},
		{"section", "", "how long the lock is held, where nobody stops a holder that has lost it", func(q *renewal.Question) *time.Duration { return &q.Lease.Section }},
		{"lock-delay", "", "a lost lease is kept from everybody for so long", func(q *renewal.Question) *time.Duration { return &q.Lease.Delay }},
		{"margin", "", "what a look insists on, to be tried (default: a third of the lease, at most 5s)", func(q *renewal.Question) *time.Duration { return &q.Margin }},
		{"longer", "", "another length of the lease, to be tried (default: twice the length)", func(q *renewal.Question) *time.Duration { return &q.Longer }},
		{"recorded", "", "running time of each recording, whatever the file says", nil},
	}
}

func presetNames() []string {
	return lists.Map(renewal.Presets(), func(p renewal.Preset) string { return p.Name })
}

func (c *advise) run(fs *pflag.FlagSet) error {
	all, given := renewal.Presets(), fs.Changed
	i := slices.Index(presetNames(), c.preset)
	if i < 0 {
		return noneOf("preset", c.preset, presetNames())
	}
	p := all[i]
	q := renewal.Question{Lease: p.Lease, WriteEvery: time.Second, WriteTakes: 40 * time.Millisecond}
	if given("replicas") {
		q.Lease.Replicas = c.replicas
	}
	recorded, err := c.set(fs, &q)
	if err != nil {
		return err
	}
	if given("retry") {
		q.Lease.Renewals = 0
	} else if q.Lease.Renewals > 0 {
		q.Lease.Retry = q.Lease.Lasts / time.Duration(q.Lease.Renewals)
	}
	if q.Lease.Deadline > 0 && q.Lease.Retry > 0 {
		if given("section") {
			return fmt.Errorf("section = %v: must be left out with deadline = %v, after which the holder is stopped", q.Lease.Section, q.Lease.Deadline)
		}
		q.Lease.Section = 0
	}
	if third := q.Lease.Lasts / 3; !given("margin") {
		q.Margin = min(5*time.Second, cmp.Or(third.Truncate(time.Second), third.Truncate(time.Millisecond)))
	}
	if p.Lease = q.Lease; c.pauses == nil {
		if err := p.Validate(); err != nil {
			return err
		}
		return c.promises(&p)
	}
	if err := q.Lease.Validate(); err != nil { // before the recordings are read
		return err
	}
	for _, name := range c.pauses {
		r, remarks, err := recordings.Load(name, func(name string) (io.ReadCloser, error) { return open(name, c.a.stdin) }, recorded)
		if err != nil {
			return fmt.Errorf("pauses = %q: %w", name, err)
		}
		for _, remark := range remarks {
			c.o.remark("%s", remark)
		}
		q.Recordings = append(q.Recordings, r)
	}
	advice, err := renewal.Advise(q)
	if err != nil {
		return err
	}
	return c.write(&p, advice)
}

// set reads the lengths of time that are given, and returns the time recorded.
func (c *advise) set(fs *pflag.FlagSet, q *renewal.Question) (recorded time.Duration, err error) {
	var errs []error
	for _, f := range adviseLengths() {
		if f.value = fs.Lookup(f.name).Value.String(); f.value == "" || !fs.Changed(f.name) {
			continue
		}
		to := &recorded
		if f.to != nil {
			to = f.to(q)
		}
		parts := strings.Split(f.value, ",")
		for k, part := range parts {
			d, err := time.ParseDuration(strings.TrimSpace(part))
			switch {
			case err != nil:
				errs = append(errs, fmt.Errorf("%s = %q: must be a duration with its unit, such as 250ms or 15s", f.name, part))
			case k > 0 && d != *to:
				errs = append(errs, fmt.Errorf("%s = %q: must be the same for every replica: one that counts on %v takes the lease from one that "+
					"counts on %v", f.name, f.value, min(d, *to), max(d, *to)))
			}
			*to = d
		}
	}
	return recorded, errors.Join(errs...)
}

// promises writes what the settings of a preset come to while nothing is paused.
func (c *advise) promises(p *renewal.Preset) error {
	if err := c.o.ready(tableForms...); err != nil {
		return err
	}
	defer c.o.close()
	s := &sheet{head: []string{"settings", "what they promise"}, labels: 2, caption: []string{p.Title + ". " + p.Note, c.a.command()},
		notes: []string{"Defaults from " + p.Source, "With --pauses FILE the command says how often a pause breaks the promise."}}
	for _, r := range p.Relations() {
		settings, promise, _ := strings.Cut(r, ": ")
		s.rows = append(s.rows, []string{settings, promise})
	}
	if err := c.o.whole(func(w io.Writer) error { return c.o.sheet(w, s) }); err != nil {
		return err
	}
	f, err := s.frame()
	if err != nil {
		return err
	}
	return c.o.commit(origin{Program: trace.Program, Command: c.a.command()}, f.Schema())
}

// write gives the advice in the form that is asked for.
func (c *advise) write(p *renewal.Preset, advice *renewal.Advice) error {
	if err := c.o.ready(withPictures(tableForms)...); err != nil {
		return err
	}
	defer c.o.close()
	if isPicture(c.o.format) {
		f, err := lengthChart(advice)
		if err != nil {
			return err
		}
		return c.o.figureFrom(plots.Origin{Program: trace.Program, Command: c.a.command(), Params: "{}"}, f)
	}
	rows, err := advice.Frame()
	if err != nil {
		return err
	}
	err = c.o.whole(func(w io.Writer) error {
		if c.o.format == "html" || c.o.format == "md" {
			return c.review(w, p, advice)
		}
		return c.o.write(w, rows.WithCaption(p.Title+", "+settings(&p.Lease)+". "+advice.Summary()),
			func(frame.Frame) *sheet { return adviceSheet(advice) })
	})
	if err != nil {
		return err
	}
	return c.o.commit(origin{Program: trace.Program, Command: c.a.command()}, rows.Schema())
}
