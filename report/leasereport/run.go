// Package leasereport runs the complete published lease experiment, optionally with other parameters. [Run] returns a
// report with every table and figure, their explanations, and the claims.
package leasereport

import (
	"cmp"
	"context"
	"fmt"
	"math"

	"fence/fencekit"
	"fence/fencekit/claims"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// Options configures [Run].
type Options struct {
	claims.Options        // Seed and Workers apply to every table; Progress counts the parts of the report
	Command        string // that makes the report again
	Trials         int    // the most that a table takes; 0 is as many as it was published with
	DPI            int    // of the figures as PNG; 0 is what plots has
	// Inputs are the files that the parameters were read from.
	Inputs []sweepspec.Input
	// OnHorizon is passed on to the experiments; see [fencekit.Experiment].
	OnHorizon func(fencekit.HorizonCheck)
}

// Report is the result of [Run]. After an error it has only the complete sections.
type Report struct {
	Page, Brief *document.Document // the whole report, and its summary
	Screen      *document.Brief    // the comparison of postures, for a terminal
	Claims      []claims.Result    // nil unless the parameters are the published ones
	Remarks     []string           // of Save: where edited descriptions of figures have moved

	opt     Options
	asked   fencekit.Experiment // it knows which parameters the user has given
	base    lease.Params
	custom  bool                   // the parameters are not the published ones
	views   map[string]*views.View // of the tables so far, by name
	tables  []table
	origins []namedOrigin
	intro   intro
}

// table is a table of the report, as data and as text, with the name of its files.
type table struct {
	name  string
	from  views.Origin
	rows  frame.Frame
	shown document.Table
}

// namedOrigin is the origin of a table or a figure, with its name.
type namedOrigin struct {
	Table  string `json:"table,omitempty"`
	Figure string `json:"figure,omitempty"`
	views.Origin
}

// section is one table of the report.
type section struct {
	name, title string
	experiment  func() fencekit.Experiment
	run         func(context.Context, fencekit.Experiment) (frame.Frame, error)
	show        func(frame.Frame) *document.Table
	says        func(*views.View) string // puts into words what the table shows
	draw        illustrator              // adds the figures; may be nil
}

// manySeeds is more than any table of the report takes.
const manySeeds = 1_000_000

// Run makes the report on the parameters of an experiment. With an error it returns the sections that are complete.
func Run(ctx context.Context, e fencekit.Experiment, opt Options) (*Report, error) {
	p := e.Params
	r := &Report{Page: &document.Document{Title: "The essay's experiment", Command: opt.Command}, opt: opt, base: p,
		asked: e, custom: isCustom(&p), views: map[string]*views.View{}}
	if opt.Seed > math.MaxUint64-manySeeds {
		return r, fmt.Errorf("seed = %d: a report uses up to %s consecutive seeds, so the first must be at most %d",
			opt.Seed,
			frame.Grouped(manySeeds), uint64(math.MaxUint64-manySeeds))
	}
	if r.custom {
		r.Page.Title = "Your lease"
	}
	r.base.AllowUnused() // the sections turn faults off
	if p.End == lease.EndAuto {
		r.base.End = lease.EndFinish
	}
	parts := []func(context.Context) error{r.addSummary, r.addRace}
	for _, s := range r.sections() {
		if !r.custom || s.name != "published" {
			parts = append(parts, func(ctx context.Context) error { return r.section(ctx, &s) })
		}
	}
	parts = append(parts, r.introduce)
	if !r.custom {
		parts = append(parts, r.claims)
	}
	for i, part := range parts {
		if opt.Progress != nil { // each part counts something else, so its own count is replaced
			r.opt.Progress = func(int, int) { opt.Progress(i+1, len(parts)) }
		}
		if err := part(ctx); err != nil {
			return r, err
		}
	}
	return r, nil
}

// newExperiment returns the default experiment with the report's parameters.
func (r *Report) newExperiment() fencekit.Experiment {
	e := fencekit.New()
	e.Params, e.OnHorizon, e.SeedIsFirst = r.base, r.opt.OnHorizon, true
	e.VariantOf(&r.asked)
	return e
}

// dropImpossibleWarmUp counts a variant of the report's experiment from its start, with a caveat, if no warm-up is long
// enough. The user has not asked for that variant, so it must not stop the report.
func dropImpossibleWarmUp(e fencekit.Experiment) fencekit.Experiment {
	if p := &e.Params; p.WarmUp == lease.AutoWarmUp && p.ChosenWarmUp() < p.NeededWarmUp() {
		p.WarmUp = 0
	}
	return e
}

// Tables returns the number of finished tables, and the number in the report on the published parameters.
func (r *Report) Tables() (done, all int) { return len(r.tables), len(r.sections()) + 1 }

func (r *Report) atMost(trials int) int { return min(trials, cmp.Or(r.opt.Trials, trials)) }

func (r *Report) section(ctx context.Context, s *section) error {
	e := s.experiment()
	e.Seed, e.Workers, e.Progress, e.Trials = r.opt.Seed, r.opt.Workers, r.opt.Progress, r.atMost(e.Trials)
	f, err := s.run(ctx, dropImpossibleWarmUp(e))
	if err != nil {
		return err
	}
	r.views[s.name] = views.Of(f)
	says := "" // the paragraphs are about the published figures
	if !r.custom {
		says = s.says(r.views[s.name])
	}
	r.add(s.name, s.title, says, views.OriginOf(&e, f), f, withCaption(s.show(f), f))
	if s.draw == nil {
		return nil
	}
	return s.draw(ctx, r, &e, f)
}

// withCaption gives a table the caption and the caveats of the rows that it shows.
func withCaption(t *document.Table, f frame.Frame) *document.Table {
	t.Caption, t.Caveats = evidence.WithoutCaveats(f).Caption(), evidence.Facts(evidence.CaveatsOfShown(f, t.Columns))
	return t
}

// add adds a section with its table, whose data are f.
func (r *Report) add(name, title, says string, from views.Origin, f frame.Frame, t *document.Table) {
	r.origins = append(r.origins, namedOrigin{Table: name, Origin: from})
	from.Caveats = evidence.Facts(evidence.CaveatsOfShown(f, f.Columns()))
	if r.tables = append(r.tables, table{name, from, f, *t}); len(r.tables) > 1 {
		t.Legend = "" // the first table of the page has said it
	}
	r.Page.Add(document.Section(title), document.Paragraph(says), t)
}

const claimsTitle = "The claims"

func (r *Report) claims(ctx context.Context) error {
	results, err := claims.Check(ctx, r.opt.Options)
	if err != nil {
		return err
	}
	f, err := claims.Frame(results)
	says := fmt.Sprintf("%s. We derived the claims from the essay, and fitted the default parameters to it. Each "+
		"claim compares a number in the essay with ours. Numbers that involve no randomness must match exactly. For "+
		"a random result, we compute the range in which 99.9 %% of reruns should fall. The essay's number must lie "+
		"in that range. As a regression test, we also repeat each experiment 12 times and compare the average with "+
		"a stored value. The average must be within six standard errors of that value. "+
		"The table shows our result from the first of the 12 repetitions.",
		textutil.Capitalize(claims.Summary(results)))
	t, from := views.Claims(results), views.Origin{Seed: &r.opt.Seed} // each claim has its own parameters
	f = f.WithCaption(fmt.Sprintf("seed %d; %s", r.opt.Seed, trace.Program))
	t.Intro = append(views.ClaimsIntro(results), document.Paragraph(says))
	r.add("claims", claimsTitle, "These are the essay's main figures, beside ours.", from, f, withCaption(t, f))
	r.Claims = results
	r.Brief.Add(document.Notes(t.Notes))
	r.Screen.Body = append(r.Screen.Body, document.Glossary(t.Notes...)) // the answer counts the failures
	return err
}
