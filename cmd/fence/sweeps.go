package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/experiment/sweepspec"
	"fence/internal/present/document"
	"fence/internal/present/screens"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

var tableForms = []string{"table", "csv", "json", "md", "html", "tex"}

// gridForms are those of a grid: heat is the heat map without the table.
var gridForms = append(tableForms[:len(tableForms):len(tableForms)], "heat")

// varied are the flags that a command has no use for, since what they set is what it varies.
var varied = map[string][]string{"sources": {"sources"}, "margin": {"margin"}, "failover": {"failover"},
	"drift": {"postures", "sources", "drift", "margin", "early-release"}}

// shown is what a command shows of an experiment.
type shown struct {
	trials   int
	drawn    int // default trials of everything but CSV and JSON; 0 is the same
	postures string
	table    func(frame.Frame) *document.Table
	wide     func(frame.Frame) *document.Table
	screen   screens.Screen                           // nil for a command that has no one question
	chart    func(frame.Frame) (*plots.Figure, error) // nil for a command that draws no picture
	titled   bool                                     // the answer of the screen is the title of the picture
	pictured []string                                 // flags of the command that are of its picture alone
	rare     *rareShown                               // nil for a command without --sampling
	question *question                                // nil for a command without --precision
}

// of returns the table of a frame.
func (s shown) of(f frame.Frame, wide bool) *document.Table {
	if wide {
		return s.wide(f)
	}
	return s.table(f)
}

// sweep makes a command of an experiment that returns a frame.
func sweep(a *app, cmd *cobra.Command, w wants, s shown,
	experiment func(context.Context, fencekit.Experiment) (frame.Frame, error)) *cobra.Command {
	return sweepOf(a, cmd, w, s, func(ctx context.Context, _ *model, e fencekit.Experiment) (frame.Frame, error) {
		return experiment(ctx, e)
	})
}

// sweepOf is sweep for an experiment that has something to say about the model.
func sweepOf(a *app, cmd *cobra.Command, w wants, s shown,
	experiment func(context.Context, *model, fencekit.Experiment) (frame.Frame, error)) *cobra.Command {
	if s.rare != nil {
		w |= wantsSampling
	}
	m := addModel(a, cmd, w|wantsTrials|wantsPostures, s.trials, s.postures)
	m.sets = varied[cmd.Name()]
	for _, name := range m.sets {
		m.flags.Lookup(name).Hidden = true
	}
	if s.drawn > 0 {
		shownDefault := fmt.Sprintf("%d; CSV and JSON: %d", s.drawn, s.trials)
		_ = m.flags.SetAnnotation("trials", defaultAnnotation, []string{shownDefault}) // addModel has added the flag
	}
	forms := tableForms
	if cmd.Name() == "grid" {
		forms = gridForms
	}
	if s.chart != nil {
		forms = withPictures(forms)
	}
	o := addOutput(a, cmd, forms...)
	m.out, o.chart = o, s.chart
	addWide(o, cmd)
	if s.screen != nil {
		addBrief(o, cmd)
	}
	if s.chart != nil {
		addLook(o, cmd, s.pictured...)
	}
	cmd.Args = noArgs
	cmd.RunE = func(*cobra.Command, []string) error {
		if given := givenOf(m.flags, m.sets...); given != nil {
			instead := ""
			if m.flags.Lookup(given[0]+"s") != nil {
				instead = "; list the values with --" + given[0] + "s"
			}
			return fmt.Errorf("--%s cannot be given to %s, which sets that parameter itself%s", given[0],
				cmd.CommandPath(), instead)
		}
		if names := m.expressions(); m.print && len(m.varied()) > 0 && names != nil {
			return fmt.Errorf("--print-params cannot write the expression of --%s, which depends on the row; "+
				"leave it out, and pass it again with --params", names[0])
		}
		if m.print && len(m.varied()) > 0 {
			m.a.remark("--print-params does not write --vary; pass --vary again when you use the file with --params")
		}
		return m.running(o, func(e *fencekit.Experiment) error {
			s.defaultTrials(m, e)
			e.Progress = a.trialProgress(e)
			f, err := experiment(a.ctx, m, *e)
			return s.write(m, e, f, err)
		})
	}
	return cmd
}

// defaultTrials raises the default number of plain trials for a precision, or for a result that people read.
func (s shown) defaultTrials(m *model, e *fencekit.Experiment) {
	switch {
	case m.flags.Changed("trials") || isRare(e):
	case m.flags.Changed("precision"):
		e.Trials = m.a.atMost(sweepspec.PreciseTrials)
	case s.drawn > 0 && m.out.isData():
		m.a.remark("CSV and JSON use %s by default, and the other formats %s; choose the number with --trials",
			frame.Counted(s.trials, "trial"), frame.Grouped(int64(s.drawn)))
	case s.drawn > 0:
		e.Trials = m.a.atMost(s.drawn)
	}
}

// write writes the result of an experiment, or returns its error.
func (s shown) write(m *model, e *fencekit.Experiment, f frame.Frame, err error) error {
	o, whole := m.out, err == nil
	if isRare(e) {
		return s.writeRare(m, e, f, err)
	}
	if s.titled {
		o.chart = func(f frame.Frame) (*plots.Figure, error) {
			figure, err := s.chart(f)
			if err == nil {
				figure.Title = screens.Title(s.screen, f, &e.Params)
			}
			return figure, err
		}
	}
	var screen *document.Brief // only a whole experiment has an answer
	if whole && s.screen != nil && o.isTable() && !o.isData() {
		screen = screens.Of(s.screen, f, s.setup(m, e, f))
	}
	if screen != nil && m.chooseBrief() {
		m.a.finished()
		screen.Body = append(screen.Body, document.Prose{document.Doubt("Note:", o.note)})
		return o.writeBrief(screen)
	}
	return o.frame(e, f, err, func(f frame.Frame) *document.Table {
		if s.rare != nil && whole {
			o.closing = []document.Part{document.Notes{m.rareAdvice(e, f, s.question.targets())}}
		}
		t := s.of(f, o.wide)
		if screen != nil {
			t.Answer = screens.Opening(screen)
		}
		return t
	})
}

// hasUsualParams reports whether the parameters are the published ones, so that a suggested command needs no flags.
func (m *model) hasUsualParams() bool {
	isGiven := func(p fencekit.Parameter) bool { return m.given(p.Name) }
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
			if slices.Contains(f.Columns(), column) {
				setup.Measure = column
			}
		}
	case isRare(e):
		ran := *e
		ran.Trials = int(slices.Max(views.Of(f).Numbers("trials")))
		setup.Ran = textutil.Capitalize(briefCaption(ran))
	default:
		setup.Ran = e.Describe()
	}
	return setup
}

// briefCaption describes an experiment for the foot of a screen. It leaves out the assumptions of rare sampling, which
// the screen states itself.
func briefCaption(e fencekit.Experiment) string {
	if !isRare(&e) {
		return e.Describe()
	}
	e.Sampling, e.Params.End = fencekit.PlainSampling, lease.Default().End
	return "rare sampling; " + e.Describe()
}

// heatColumn returns the column that --heat names, or "".
func (m *model) heatColumn() string {
	if f := m.flags.Lookup("heat"); f != nil && f.Changed && f.Value.String() != noHeat {
		return f.Value.String()
	}
	return ""
}

// chooseBrief reports whether to write the screen of an experiment. If a flag asks for heat maps, they are the brief
// form, so it selects their format instead: a map that is cut to fit would be useless.
func (m *model) chooseBrief() bool {
	o := m.out
	asksForMaps := o.draw != nil && (m.heatColumn() != "" || givenOf(m.flags, "heat-log", "ascii") != nil)
	if o.wantsBrief() && asksForMaps {
		o.format = "heat"
	}
	return o.wantsBrief()
}

func compareCommand(a *app) *cobra.Command {
	var c comparison
	cmd := &cobra.Command{
		Use:   "compare",
		Short: "Compare how much damage each posture lets through, under the same faults",
		Long: `Compare shows how much damage each way of protecting the data (each posture) lets through. Every
posture is run on the same random schedules of faults.

` + rareTableHelp,
		Example: `  fence compare
  fence compare --postures all --trials 1000
  fence compare --lease 10s --pause 'file(pauses.csv)' -o compare.png
  fence compare --postures check,check+fencing --margin 500ms -o compare.json
  fence compare --pause 'file(pauses.csv,pause_ms)'     the column pause_ms of the file
  fence compare --sampling rare --lease 10s --work 2s --sources pauses --pause 'lognormal(100ms,0.75)'`,
	}
	c.per.add(cmd)
	cmd.Flags().Lookup("per").Usage += "; used only if given, otherwise the chart shows totals"
	return sweepOf(a, cmd, wantsSchedule, shown{trials: 150, postures: "unprotected,check,fencing",
		table: views.Compare, wide: views.CompareWide, screen: screens.Compare, chart: c.chart, titled: true,
		pictured: []string{"per"}, rare: &rareShown{views.RareCompare, views.RareCompareAnswer}}, c.run)
}

func sourcesCommand(a *app) *cobra.Command {
	cmd := sweep(a, &cobra.Command{
		Use:   "sources",
		Short: "Show which faults cause the damage: pauses, clock steps, delay or drift",
		Long: `Sources shows which faults cause the damage. It runs the lease experiment without faults, with each
kind of fault alone, and with pauses, clock steps and network delay together, as in the published experiment.`,
		Example: `  fence sources
  fence sources --postures unprotected --drift 1000 -f csv`,
	}, 0, shown{trials: 150, postures: "unprotected,check,fencing", table: views.Sources, wide: views.Wide(2),
		screen: screens.Sources, chart: plots.Sources{}.Figure, titled: true}, fencekit.Sources)
	return pointToRareGrid(cmd, "sources=none,pauses,steps,delay")
}

func marginCommand(a *app) *cobra.Command {
	var d dial
	cmd := &cobra.Command{
		Use:   "margin",
		Short: "Show what a safety margin before the end of a lease prevents, and what it costs",
		Long: `Margin shows what a safety margin before the end of a lease prevents, and how many writes it aborts.
Every margin is run on the same random schedules, under the postures that check the lease's expiry. Differences are
relative to the first margin.

A picture compares the check with no protection and with fencing, in percent of all attempted writes unless --per is
given. The default is 20,000 trials, but 80 for CSV and JSON.

` + rareTableHelp + `
It finds the first margin that makes every kind of damage rarer than once a year. The default margins then go up to four
fifths of the lease.`,
		Example: `  fence margin
  fence margin --margins 0s,500ms,1s --trials 1000
  fence margin --margins 0s..10s/2s --lease 30s
  fence margin --postures check,check+fencing -o dial.csv
  fence margin --chosen 1s -o dial.svg
  fence margin --sampling rare --lease 5s --work 'lognormal(1s,1)' --sources steps --step 'exp(200ms)' --margins 0s,2s`,
	}
	d.add(cmd)
	cmd.PreRunE = d.refuseRarePareto
	return sweepOf(a, cmd, 0, shown{trials: 80, drawn: views.DialTrials, postures: "check", table: views.Margins,
		wide: views.Wide(2), screen: screens.Margin, chart: d.chart,
		pictured: []string{"chosen", "wild", "pareto", "per"},
		rare:     &rareShown{views.RareMargins, views.RareMarginAnswer}},
		func(ctx context.Context, m *model, e fencekit.Experiment) (frame.Frame, error) {
			m.gridColumns = []string{"margin_ms"}
			list, err := d.margins(m, &e)
			if err != nil {
				return frame.Frame{}, err
			}
			var warnings []string
			for _, d := range list {
				one := e.Params
				if one.Margin = d; d >= e.Params.Lease {
					warnings = append(warnings, one.Warnings()...)
				}
			}
			a.remarkEach(sweepspec.Warned(warnings))
			return d.sweep(ctx, m, e, list)
		})
}

func driftCommand(a *app) *cobra.Command {
	var params lease.Params
	chart := func(f frame.Frame) (*plots.Figure, error) {
		return plots.Drift{Lease: params.Lease, Step: params.Step}.Figure(f)
	}
	return sweep(a, &cobra.Command{
		Use:   "drift",
		Short: "Show which clock errors a safety margin absorbs: drift, but not steps",
		Long: `Drift shows which clock errors a safety margin absorbs. It simulates clocks that drift by 200, 1,000
and 10,000 ppm, and clocks that do not drift but step backward. For each, it counts the writes sent after the lease
has expired: once with no margin, and once with a margin just larger than the time that the slowest clock loses during
one lease.`,
		Example: `  fence drift
  fence drift --lease 30s
  fence drift --step 5ms`,
	}, 0, shown{trials: fencekit.DriftTrials, postures: "check", table: views.Drift, wide: views.Wide(3),
		screen: screens.Drift, chart: chart, titled: true},
		func(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
			params = e.Params
			if params.Clock != lease.Wall {
				params.Step = dist.Dist{} // such a clock never steps
			}
			return fencekit.Drift(ctx, e, fencekit.DefaultRates())
		})
}

func failoverCommand(a *app) *cobra.Command {
	cmd := sweep(a, &cobra.Command{
		Use:   "failover",
		Short: "Show what happens when a lock service loses its latest tokens in a failover",
		Long: `Failover shows what happens when a lock service loses its latest tokens in a failover and grants them again. It
compares that with a service that never fails over, and with one that keeps its counter by consensus. With --writes 2
it shows what strict fencing costs.`,
		Example: `  fence failover
  fence failover --writes 2
  fence failover --release owner+token --failover-loses 1-5`,
	}, 0, shown{trials: 150, postures: "fencing,strict", table: views.Failover, wide: views.Wide(2),
		screen: screens.Failover, chart: plots.Failover{}.Figure, titled: true}, fencekit.Failover)
	return pointToRareGrid(cmd, "failover=none,lossy,consensus")
}

func controlCommand(a *app) *cobra.Command {
	return sweep(a, &cobra.Command{
		Use:   "control",
		Short: "Check that every posture is tested on the same races",
		Long: `Control checks that the comparison of postures (ways of protecting the resource) is fair. It repeats
each run under every posture, and checks that the same races for the lock occur in all of them.`,
		Example: `  fence control
  fence control --postures all --trials 1000
  fence control --early-release      with this option, the races differ between postures`,
	}, 0, shown{trials: fencekit.ControlTrials, postures: "unprotected,check,fencing", table: views.Control,
		wide: views.Control, screen: screens.Control}, fencekit.Control)
}

func gridUsage() *cobra.Command {
	return &cobra.Command{
		Use:   "grid",
		Short: "Run every combination of the given parameter values, and draw a heat map",
		Long: `Grid shows how the results depend on several parameters at once. It runs the experiment for every
combination of the values given with --vary. Separate values with commas, and join several fault sources with a plus
sign; from..to/step gives a range that includes both ends.

The table is followed by heat maps of one result column, chosen with --heat. The last parameter is on the x axis and
the one before it on the y axis. There is one map for each posture and each combination of the other parameters.
Darker cells have higher values. -f heat writes only the maps; -o with a .png, .svg, .pdf or .eps file draws them as a
picture.

--versus compares each row with the one that has the given value and is otherwise the same, seed by seed. --precision
adds trials to each row, in batches of 1,024, until half the width of the measure's 95 % interval is at most the given
percentage of its estimate. --trials is then the upper limit, 100,000 by default. Zero events are never precise.

` + rareTableHelp + `
The heat map then shows the worst kind of damage per year by default, such as work_destroyed_per_year.`,
		Example: `  fence grid --vary lease=2s,3s,5s --vary margin=0s,500ms
  fence grid --vary lease=2s,3s,5s,10s --vary margin=0s..2s/250ms --heat work_destroyed -f heat
  fence grid --vary 'pause=uniform(1s,5s),exp(2s)' --vary sources=pauses,pauses+delay -f json
  fence grid --vary margin=0s..1s/250ms --postures check --versus margin:0s --trials 2000
  fence grid --vary margin=0s,500ms --postures check --precision work_destroyed:10%`,
	}
}

func gridCommand(a *app) *cobra.Command {
	var vary []string
	var axes []fencekit.Axis
	var h heat
	var q question
	cmd := gridUsage()
	cmd.Flags().StringArrayVar(&vary, "vary", nil,
		"a parameter and its values: `name=value,...`, or name=from..to/step; may be given several times")
	q.add(cmd)
	h.add(cmd)
	return sweepOf(a, cmd, 0, shown{trials: 150, postures: "unprotected,check,fencing",
		table: func(f frame.Frame) *document.Table { return q.table(f, h.Axes) },
		wide:  func(f frame.Frame) *document.Table { return views.Wide(len(axes) + 1)(f) },
		chart: func(f frame.Frame) (*plots.Figure, error) { return h.Figure(f) }, question: &q,
		screen: screens.Grid,
		rare: &rareShown{
			table: func(f frame.Frame) *document.Table { return views.RareGrid(f, h.Axes, len(q.versus) > 0) },
			answer: func(f frame.Frame, params ...*lease.Params) views.RareAnswer {
				return views.RareGridAnswer(f, h.Axes, params...)
			}}},
		func(ctx context.Context, m *model, e fencekit.Experiment) (f frame.Frame, err error) {
			if axes, err = m.axes(vary, e); err != nil {
				return f, err
			}
			h.Axes, h.varies = sliceutil.Map(axes, fencekit.Axis.Column), axes[0].Name
			m.gridColumns = h.Axes
			if err := h.ready(m.flags, m.out, isRare(&e)); err != nil {
				return f, err
			}
			if err := q.check(h.Column); err != nil {
				return f, err
			}
			f, err = fencekit.GridWith(ctx, e, q.options(), axes...)
			if err == nil {
				a.finished()
				a.remarkEach(sweepspec.Imprecise(f))
			}
			h.followAnswer(m.flags, f)
			return sweepspec.WithRates(f, h.Column), err
		})
}

// axes reads the axes of a grid, checks them, and says what is to be said about what they vary.
func (m *model) axes(vary []string, e fencekit.Experiment) ([]fencekit.Axis, error) {
	axes, err := readAxes(vary)
	if err != nil {
		return nil, err
	}
	for i := range axes {
		axes[i].Rated = axes[i].Name == "pause" && m.rated()
	}
	combinations, err := fencekit.Combinations(e, axes)
	if err != nil {
		return nil, err
	}
	for _, x := range axes {
		if m.flags.Changed(x.Name) {
			return nil, fmt.Errorf("--%s cannot be given with --vary %s", x.Name, x.Name)
		}
	}
	m.out.grid = combinations
	m.columns(combinations)
	m.recordings(combinations)
	m.a.remarkEach(sweepspec.Warned(sweepspec.NewWarnings(combinations, nil)))
	if m.varied()["pause-rate"] && m.given("pause-p") {
		m.a.remarkEach(sweepspec.Overridden(combinations))
	}
	m.idle(combinations)
	return axes, nil
}

// recordings says once of each recording of pauses that is varied what it does to how often they come.
func (m *model) recordings(combinations []fencekit.Experiment) {
	varied, said := m.varied(), map[string]bool{}
	for i := range combinations {
		p := &combinations[i].Params
		if text := p.Pause.String(); varied["pause"] && !said[text] {
			said[text] = true
			m.recorded(p)
		}
	}
}

func readAxes(vary []string) ([]fencekit.Axis, error) {
	var axes []fencekit.Axis
	for _, text := range vary {
		name, list, ok := strings.Cut(text, "=")
		if !ok || name == "" || list == "" {
			return nil, fmt.Errorf("vary = %q: must be a parameter and its values, such as lease=2s,3s", text)
		}
		x, err := sweepspec.Axis(strings.TrimSpace(name), list)
		if err != nil {
			return nil, err
		}
		axes = append(axes, x)
	}
	if axes == nil {
		return nil, fmt.Errorf("vary: must name at least one parameter, such as --vary lease=2s,3s")
	}
	return axes, nil
}
