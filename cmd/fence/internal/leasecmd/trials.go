package leasecmd

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// shownSeeds is how many seeds a table of trials shows; the other forms hold all.
const shownSeeds = 1000

// ranking holds the flags of trials.
type ranking struct {
	top     string // the counter to rank by, "" for all seeds
	n       int    // how many seeds are kept
	counter string // of the picture
	ecdf    bool
	by      lease.Counter // what top names
}

// Trials returns the command fence trials.
func Trials(a *cli.App) *cobra.Command {
	r := ranking{}
	cmd := &cobra.Command{
		Use:   "trials",
		Short: "List the counters of each trial, or find the trials with the highest value of a counter",
		Long: `Trials lists each trial, by seed and posture. With --top COUNTER it finds the seeds where that
counter is highest, whatever the posture. To inspect a trial, give its seed and posture to fence lanes or fence
explain.

On a terminal the table shows the first few seeds, or up to 1,000 with --all. CSV and JSON include every seed. A
picture shows how a counter is distributed over all trials.

With --sampling rare, the trials are weighted. They are the same trials that "fence compare" uses with the same
flags. Before you add up the counts, multiply each one by the "weight" in its row.`,
		Example: `  fence trials --trials 20
  fence trials --top work_destroyed -n 5 --trials 10000
  fence trials --counter unlocked_applied -o unlocked.svg
  fence trials --trials 1000000 -o trials.csv`,
		Args: cmdline.NoArgs,
	}
	m := addModel(a, cmd, wantsTrials|wantsPostures|wantsSampling, 150, "unprotected,check,fencing")
	o := cli.NewOutput(a, cmd, cli.WithPictures(cli.TableFormats)...)
	m.out = o
	o.AddWide()
	o.AddAll("show up to 1,000 seeds instead of only the first few")
	o.AddBrief()
	r.add(cmd)
	o.AddPictureFlags("counter", "ecdf")
	cmd.RunE = func(*cobra.Command, []string) error {
		return m.running(o, func(e *fencekit.Experiment) error { return r.run(m, o, e) })
	}
	return cmd
}

func (r *ranking) run(m *model, o *cli.Output, e *fencekit.Experiment) error {
	if isRare(e) {
		if err := r.checkRare(o); err != nil {
			return err
		}
	}
	if err := r.check(m, o, e); err != nil {
		return err
	}
	if err := m.countTrials(e); err != nil {
		return err
	}
	e.Progress = o.App.Progress("trials")
	switch {
	case cli.IsPicture(o.Format()):
		chart := views.Distribution(cmp.Or(r.counter, r.top), r.ecdf)
		f, err := fencekit.Trials(o.App.Ctx, *e)
		return m.writeResult(e, o.TakeCaveats(f), err, presentation{chart: chart})
	case r.top != "":
		f, err := fencekit.Top(o.App.Ctx, *e, r.by, r.n)
		return m.listTrials(e, f, err, r.by.String(), nil)
	case o.IsData() && o.IsFile() && !isRare(e) && e.Trials <= mostUnstreamed/len(e.Postures):
		f, err := fencekit.Trials(o.App.Ctx, *e)
		return m.listTrials(e, f, err, "", nil)
	case o.IsData():
		return m.streamTrials(e)
	}
	return m.firstTrials(e)
}

func (r *ranking) add(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.StringVar(&r.top, "top", "", "find the seeds with the highest value of a `counter`, such as work_destroyed")
	fs.IntVarP(&r.n, "number", "n", 10, "how many seeds --top shows")
	fs.StringVar(&r.counter, "counter", "",
		"pictures: the `counter` whose distribution is drawn; without this flag, the picture uses "+
			"the counter given to --top. Without either flag, it shows the damage")
	fs.BoolVar(&r.ecdf, "ecdf", false, "pictures: draw the cumulative distribution instead of a histogram")
	var counters []string
	for k := range lease.NumCounters {
		counters = append(counters, k.String())
	}
	cmdline.Complete(cmd, "top", counters...)
	cmdline.Complete(cmd, "counter", counters...)
}

// mostDrawn is the most trials whose distribution is drawn: a picture holds them all.
const mostDrawn = 1_000_000

// check checks the flags against each other and against the form.
func (r *ranking) check(m *model, o *cli.Output, e *fencekit.Experiment) (err error) {
	picture, numbered := cli.IsPicture(o.Format()), m.flags.Changed("number")
	switch {
	case r.top == "" && numbered:
		return fmt.Errorf("number = %d: needs --top, the counter to rank by", r.n)
	case r.n < 1 || r.n > 1_000_000:
		return fmt.Errorf("number = %d: must be within [1, 1000000]", r.n)
	case picture && numbered:
		return fmt.Errorf("number = %d: applies only to tables; a picture shows the distribution over all trials", r.n)
	case picture && r.counter != "" && r.top != "" && r.counter != r.top:
		return fmt.Errorf("counter = %q: differs from top = %q, but a picture can show only one counter", r.counter,
			r.top)
	case picture && e.Trials > mostDrawn:
		return fmt.Errorf("trials = %d: must be within [1, %d] for a picture, which keeps every trial in memory",
			e.Trials, mostDrawn)
	case picture && r.counter != "":
		_, err = fencekit.ParseCounter(r.counter)
		return ofFlag("counter", r.counter, err)
	case r.top != "":
		r.by, err = fencekit.ParseCounter(r.top)
	}
	return ofFlag("top", r.top, err)
}

func trialView(o *cli.Output, e *fencekit.Experiment) func(frame.Frame) *document.Table {
	switch {
	case o.Flags().Wide:
		return views.Wide(2)
	case isRare(e):
		return views.RareTrials
	}
	return views.Trials
}

// firstTrials shows the first seeds as a table.
func (m *model) firstTrials(e *fencekit.Experiment) error {
	o := m.out
	shown := *e
	shown.Trials = min(e.Trials, shownSeeds)
	rest := "-f csv or json writes all"
	if !o.WantsAllRows() {
		shown.Trials, rest = min(e.Trials, render.MaxListed), "--all shows more, and "+rest
	}
	run := fencekit.Trials
	if isRare(e) {
		run = weightedTrials
	}
	f, err := run(o.App.Ctx, shown)
	var notes []string
	if shown.Trials < e.Trials {
		notes = []string{fmt.Sprintf("the first %d of %s seeds; %s", shown.Trials, frame.Grouped(int64(e.Trials)),
			rest)}
	}
	return m.listTrials(e, f, err, "", notes)
}

// listTrials writes a table of single trials, or returns its error. Counter is the one that ranks them, if any.
func (m *model) listTrials(e *fencekit.Experiment, f frame.Frame, err error, counter string, notes []string) error {
	o, answer := m.out, ""
	f = o.TakeCaveats(f)
	switch {
	case isRare(e):
		answer = views.RareTrialsAnswer
	case err == nil && !o.IsData():
		screen := screens.Trials(f, counter, e.Trials)
		if o.WantsBrief() {
			o.App.EndProgress()
			return o.WriteBrief(screen)
		}
		answer = screen.Answer
	}
	return m.writeResult(e, f, err, presentation{table: func(f frame.Frame) *document.Table {
		t := trialView(o, e)(f)
		t.Answer = answer
		if notes != nil {
			t.Notes = notes
		}
		return t
	}})
}

// streamTrials writes rows as they come, so that memory does not grow with them.
func (m *model) streamTrials(e *fencekit.Experiment) error {
	o, first := m.out, *e
	first.Trials, first.Progress = min(e.Trials, 2), nil
	sample, err := fencekit.Trials(o.App.Ctx, first) // a stream has no cells for its caveats
	if err != nil {
		return o.Interrupted(err)
	}
	o.TakeCaveats(sample)
	e.OnHorizon = func(check fencekit.HorizonCheck) { m.a.Warn(m.newWarnings(check)...) }
	w := bufio.NewWriterSize(o, 1<<16)
	s := &rowStream{w: w, format: o.Format()}
	fill := streamPlain
	if isRare(e) {
		fill = streamWeighted
	}
	columns, err := fill(o.App.Ctx, e, s)
	o.App.EndProgress()
	if stopped, ok := errors.AsType[*fencekit.Interrupted](err); ok {
		far := after(stopped.Done, stopped.Total, "trials")
		if o.IsFile() {
			nothingShown(o, far)
			return err
		}
		o.App.Say("interrupted%s; the rows cover only the completed trials", far)
	} else if err != nil {
		return err
	}
	if err := cmp.Or(errors.Join(s.finish(), w.Flush()), err); err != nil {
		return err
	}
	return o.Commit(views.OriginOf(e, frame.Frame{}), columns.WithCaption(e.Describe()).Schema())
}

// mostUnstreamed is the number of rows up to which a file is written from a whole frame. Only then can its .meta.json
// file have the notes of the cells and their digest.
const mostUnstreamed = 300_000

// batchSize is the number of plain rows, or of weighted trials, that a stream keeps in memory.
const batchSize = 4096

// streamPlain writes the rows of plain trials in batches, and returns a frame with their columns.
func streamPlain(ctx context.Context, e *fencekit.Experiment, s *rowStream) (frame.Frame, error) {
	batch := make([]fencekit.Trial, 0, batchSize)
	flush := func() error {
		f, err := fencekit.TrialFrame(batch)
		batch = batch[:0]
		if err != nil {
			return err
		}
		return s.write(f)
	}
	_, err := fencekit.EachTrial(ctx, *e, func(t fencekit.Trial) error {
		if batch = append(batch, t); len(batch) < batchSize {
			return nil
		}
		return flush()
	})
	if _, stopped := errors.AsType[*fencekit.Interrupted](err); err != nil && !stopped {
		return frame.Frame{}, err
	}
	if len(batch) > 0 || !s.begun {
		err = cmp.Or(flush(), err)
	}
	return frame.Must(fencekit.TrialFrame(nil)), err
}

// rowStream writes batches of rows so that together they are what one frame of them all would be.
type rowStream struct {
	w      *bufio.Writer
	format string
	begun  bool
}

func (s *rowStream) write(f frame.Frame) error {
	text, err := f.Bytes(s.format)
	if err != nil {
		return err
	}
	if s.format == "json" {
		text = bytes.TrimSuffix(text, []byte("\n]\n"))
	}
	if s.begun {
		_, text, _ = bytes.Cut(text, []byte("\n"))
		if s.format == "json" {
			s.w.WriteString(",\n")
		}
	}
	s.begun = true
	_, err = s.w.Write(text)
	return err
}

func (s *rowStream) finish() error {
	if s.begun && s.format == "json" {
		_, err := s.w.WriteString("\n]\n")
		return err
	}
	return nil
}
