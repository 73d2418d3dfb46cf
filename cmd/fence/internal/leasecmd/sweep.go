package leasecmd

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/plots"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// varied are the flags that a command has no use for, since what they set is what it varies.
var varied = map[string][]string{"sources": {"sources"}, "margin": {"margin"}, "failover": {"failover"},
	"drift": {"postures", "sources", "drift", "margin", "early-release"}}

// shown is what a command shows of an experiment.
type shown struct {
	trials   int
	postures string
	table    func(frame.Frame) *document.Table
	wide     func(frame.Frame) *document.Table
	screen   screens.Screen                           // nil for a command that has no one question
	chart    func(frame.Frame) (*plots.Figure, error) // nil for a command that draws no picture
	titled   bool                                     // the answer of the screen is the title of the picture
	pictured []string                                 // flags of the command that are of its picture alone
	rare     *rareShown                               // nil for a command without --sampling
	question *question                                // nil for a command without --precision
	heat     *heat                                    // nil for a command without --heat

	// choose, if set, may change the sampling of the experiment before it runs.
	choose func(*model, *fencekit.Experiment) error
}

// of returns the table of a frame.
func (s shown) of(f frame.Frame, wide bool) *document.Table {
	if wide {
		return s.wide(f)
	}
	return s.table(f)
}

// sweep makes a command of an experiment that returns a frame.
func sweep(a *cli.App, cmd *cobra.Command, w wants, s shown,
	experiment func(context.Context, fencekit.Experiment) (frame.Frame, error)) *cobra.Command {
	return sweepOf(a, cmd, w, s, func(ctx context.Context, _ *model, e fencekit.Experiment) (frame.Frame, error) {
		return experiment(ctx, e)
	})
}

// sweepOf is sweep for an experiment that has something to say about the model.
func sweepOf(a *cli.App, cmd *cobra.Command, w wants, s shown,
	experiment func(context.Context, *model, fencekit.Experiment) (frame.Frame, error)) *cobra.Command {
	if s.rare != nil {
		w |= wantsSampling
	}
	m := addModel(a, cmd, w|wantsTrials|wantsPostures, s.trials, s.postures)
	m.sets = varied[cmd.Name()]
	for _, name := range m.sets {
		m.flags.Lookup(name).Hidden = true
	}
	forms := cli.TableFormats
	if cmd.Name() == "grid" {
		forms = gridForms
	}
	if s.chart != nil {
		forms = cli.WithPictures(forms)
	}
	o := cli.NewOutput(a, cmd, forms...)
	m.out = o
	o.AddWide()
	if s.screen != nil {
		o.AddBrief()
	}
	if s.chart != nil {
		o.AddPictureFlags(s.pictured...)
	}
	cmd.Args = cmdline.NoArgs
	cmd.RunE = func(*cobra.Command, []string) error {
		if given := cmdline.Given(m.flags, m.sets...); given != nil {
			instead := ""
			if m.flags.Lookup(given[0]+"s") != nil {
				instead = "; list the values with --" + given[0] + "s"
			}
			return fmt.Errorf("--%s cannot be given to %s, which sets that parameter itself%s", given[0],
				cmd.CommandPath(), instead)
		}
		return m.running(o, func(e *fencekit.Experiment) error {
			if err := m.checkPace(e); err != nil {
				return err
			}
			if len(m.args.Combinations) > largeGrid {
				defer cli.LimitMemory()()
			}
			if s.choose != nil {
				if err := s.choose(m, e); err != nil {
					return m.writeResult(e, frame.Frame{}, err, presentation{})
				}
			}
			e.Progress = trialProgress(a, e)
			f, err := experiment(a.Ctx, m, *e)
			return s.write(m, e, f, err)
		})
	}
	return cmd
}

// checkPace refuses a flag that asks for an answer per hour or per year that rests on the default think time.
func (m *model) checkPace(e *fencekit.Experiment) error {
	if e.HasPace() {
		return nil
	}
	const format = "%s = %q: the rate depends on how often the lock is taken; give think, the time between a " +
		"client's turns at the lock, or use a rate per million writes; the essay has think=%v"
	if column := m.heatColumn(); sweepspec.IsRateInTime(column) {
		return fmt.Errorf(format, "heat", column, e.Params.Think)
	}
	if per := m.flags.Lookup("per"); per != nil && per.Value.String() == "hour" {
		return fmt.Errorf(format, "per", "hour", e.Params.Think)
	}
	return nil
}

// write writes the result of an experiment, or returns its error.
func (s shown) write(m *model, e *fencekit.Experiment, f frame.Frame, err error) error {
	o, whole := m.out, err == nil
	if whole && s.heat != nil && cli.IsPicture(o.Format()) && !isRare(e) && m.heatColumn() == "" {
		s.heat.Column = screens.GridMeasure(f, s.setup(m, e, f))
	}
	f = o.TakeCaveats(f, s.measures(m, f)...)
	if isRare(e) {
		return s.writeRare(m, e, f, err)
	}
	p := presentation{chart: s.chart, heat: s.heat}
	if s.titled {
		p.chart = func(f frame.Frame) (*plots.Figure, error) {
			figure, err := s.chart(f)
			if err == nil {
				figure.Title = screens.Title(s.screen, f, &e.Params)
			}
			return figure, err
		}
	}
	var screen *document.Brief // only a whole experiment has an answer
	if whole && s.screen != nil && o.IsTable() && !o.IsData() {
		screen = screens.Of(s.screen, f, s.setup(m, e, f))
	}
	if screen != nil && m.chooseBrief(s.heat) {
		m.a.EndProgress()
		return o.WriteBrief(screen)
	}
	if s.rare != nil && whole && !o.IsData() && !cli.IsPicture(o.Format()) {
		p.closing = []document.Part{document.Notes{m.rareAdvice(e, f, s.question.targets())}}
	}
	p.table = func(f frame.Frame) *document.Table {
		t := s.of(f, o.Flags().Wide)
		if screen != nil {
			t.Answer = screens.Opening(screen)
		}
		return t
	}
	return m.writeResult(e, f, err, p)
}

// measures returns the columns that a picture, map or screen shows in place of the usual ones, or nil.
func (s shown) measures(m *model, f frame.Frame) []string {
	isPicture := cli.IsPicture(m.out.Format())
	switch {
	case s.heat != nil && (m.heatColumn() != "" || isPicture || s.heat.alone):
		return []string{s.heat.Column}
	case isPicture && m.flags.Changed("per"):
		unit := m.flags.Lookup("per").Value.String()
		return []string{"unlocked_applied_per_" + unit, "work_destroyed_per_" + unit}
	case fencekit.HasRareRates(f) && evidence.HasPace(f): // the answer is per year
		isPerWrite := func(column string) bool { return strings.HasSuffix(column, "_per_write") }
		return slices.DeleteFunc(f.Shown(), isPerWrite)
	}
	return nil
}

// hasUsualParams reports whether the parameters are the published ones, so that a suggested command needs no flags.
func (m *model) hasUsualParams() bool {
	isGiven := func(p fencekit.Parameter) bool { return m.args.Gives(p.Name) }
	return m.file == "" && m.schedule == "" && !slices.ContainsFunc(fencekit.Parameters(), isGiven)
}

// setup returns what a screen needs to know about an experiment and its result.
func (s shown) setup(m *model, e *fencekit.Experiment, f frame.Frame) screens.Setup {
	setup := screens.Setup{Params: &e.Params, Axes: m.gridColumns, Replay: m.schedule != "",
		Usual: m.hasUsualParams() && !m.flags.Changed("margins")}
	switch {
	case s.question != nil: // only the caption of a grid says what varies
		setup.Versus = len(s.question.versus) > 0
		for _, column := range []string{s.question.preciseColumn(f), m.heatColumn()} {
			if f.Has(column) {
				setup.Measure = column
			}
		}
	case isRare(e):
		ran := *e
		ran.Trials = int(slices.Max(views.Of(f).Numbers("trials")))
		setup.Ran = ran.Describe()
	case slices.ContainsFunc(m.sets, lease.SwitchesFaults) && evidence.FindNotes(f, evidence.Setting) != nil:
		setup.Ran = evidence.WithoutCaveats(f).Caption() // only the rows know which defaults join the user's faults
	default:
		setup.Ran = e.Describe()
	}
	return setup
}

// heatColumn returns the column that --heat names, or "".
func (m *model) heatColumn() string {
	if f := m.flags.Lookup("heat"); f != nil && f.Changed && f.Value.String() != noHeat {
		return f.Value.String()
	}
	return ""
}

// chooseBrief reports whether to write the screen of an experiment. If a flag asks for heat maps, they are the brief
// form, so it selects them instead: a map that is cut to fit would be useless.
func (m *model) chooseBrief(h *heat) bool {
	o := m.out
	asksForMaps := h != nil && h.maps != nil &&
		(m.heatColumn() != "" || cmdline.Given(m.flags, "heat-log", "ascii") != nil)
	if o.WantsBrief() && asksForMaps {
		h.alone = true
		o.MarkAsBrief()
		return false
	}
	return o.WantsBrief()
}

// largeGrid is the number of combinations above which a heap that grows to twice what is in use may approach 1 GB.
const largeGrid = 20_000
