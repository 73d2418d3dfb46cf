package leasereport

import (
	"bytes"
	"cmp"
	"context"
	_ "embed" // the template and its style sheet
	"errors"
	"fmt"
	"html/template"
	"strings"
	"time"

	"fence/fencekit/claims"
	"fence/fencekit/frame"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/sliderhtml"
	"fence/internal/sweep"
	"fence/internal/timetext"
	"fence/report/document"
)

var (
	//go:embed index.html
	indexTemplate string
	//go:embed index.css
	indexStyle string
)

// indexPage is the content of index.html: an introduction for readers who are new to leases, and the whole report in
// folds below it.
type indexPage struct {
	Title, Program, Command string
	Policy                  string
	Style                   template.CSS

	Answer     string
	Race       *story
	Score      scoreboard
	Custom     bool
	Slider     template.HTML
	Limit      template.HTML
	Survivor   template.HTML
	Margins    []marginRow
	FaultsLead string
	FaultsNote template.HTML
	Cards      []card
	Fencing    template.HTML
	Lost       template.HTML
	Failover   template.HTML
	Repeated   *story
	Folds      []fold
}

// sliderView is the part of the page that the slider changes.
type sliderView struct {
	Controls, Wide, Narrow, TradeOff, Fencing template.HTML
	Lanes, Damage                             bool
}

// marginRow is a row of the table behind the curves.
type marginRow struct{ Margin, Aborted, Destroyed string }

// fold is a part of the page that opens on demand.
type fold struct {
	ID, Title, Note string
	Content         template.HTML
}

// index returns index.html. The document is the whole report, for the folds.
func (r *Report) index(ctx context.Context, whole *document.Document) ([]byte, error) {
	t, err := template.New("index").Funcs(template.FuncMap{"emphasize": emphasize, "grouped": frame.Grouped}).
		Parse(indexTemplate)
	if err != nil {
		return nil, err
	}
	p := indexPage{
		Title: whole.Title, Program: trace.Program, Command: whole.Command, Custom: r.custom,
		Policy: "default-src 'none'; img-src 'self' file: data:; style-src 'unsafe-inline'; script-src " +
			sliderhtml.ScriptHash(),
		Style:  template.CSS(document.Style() + indexStyle),
		Answer: r.answer(), Score: r.scoreboard(), Limit: r.marginLimit(), Margins: r.marginRows(),
		FaultsLead: r.faultsLead(), FaultsNote: r.faultsNote(),
		Fencing: r.fencingLimit(), Lost: r.lostUpdates(), Failover: r.repeatedTokens(),
	}
	var errs [6]error
	p.Race, errs[0] = storyOf(r.intro.race)
	p.Slider, errs[1] = r.sliderHTML(ctx, t)
	p.Cards, errs[2] = r.cards()
	p.Repeated, errs[3] = storyOf(r.intro.repeated)
	p.Folds, errs[4] = r.folds(whole)
	p.Survivor, errs[5] = r.intro.survivorPicture()
	if err := cmp.Or(errs[:]...); err != nil {
		return nil, err
	}
	var b bytes.Buffer
	err = t.Execute(&b, p)
	return b.Bytes(), err
}

func (r *Report) sliderHTML(ctx context.Context, t *template.Template) (template.HTML, error) {
	set, err := r.slider(ctx)
	if err != nil {
		return "", err
	}
	var body strings.Builder
	err = t.ExecuteTemplate(&body, "slider", sliderView{
		Controls: template.HTML(set.Controls()), Wide: template.HTML(set.Picture(0)),
		Narrow: template.HTML(set.Picture(1)), TradeOff: template.HTML(set.HTML(0)),
		Fencing: r.fencingInstead(), Lanes: r.intro.lanes != nil, Damage: r.intro.hasDamage(),
	})
	if err != nil {
		return "", err
	}
	wrapped, err := set.Wrap(body.String())
	return template.HTML(wrapped), err
}

func (r *Report) marginRows() (rows []marginRow) {
	for i, margin := range r.intro.margins {
		value := sliderValue(margin, r.intro.margins)
		if r.intro.rates != nil {
			rows = append(rows, marginRow{value, r.intro.abortShare(i), r.intro.harmRate(i).Often()})
			continue
		}
		o := r.intro.atMargin(i)
		aborted := fmt.Sprintf("%.1f %%", 100*float64(o.aborted)/float64(max(o.attempts, 1)))
		rows = append(rows, marginRow{value, aborted, frame.Grouped(o.harmful)})
	}
	return rows
}

func (r *Report) cards() (cards []card, err error) {
	for _, source := range faults {
		sketch, err := sketchOf(source)
		if err != nil {
			return nil, err
		}
		bare := r.intro.outcomeAlone(source)
		cards = append(cards, card{describeFault(source).Title, sketch, bare.destroyed, bare.late, r.faultText(source)})
	}
	return cards, nil
}

// folds divides the whole report into its assumptions, its experiments and its claims, and adds the introduction's
// method.
func (r *Report) folds(whole *document.Document) ([]fold, error) {
	var sections []document.Fold
	for _, part := range whole.Parts {
		if title, ok := part.(document.Section); ok {
			anchor := []document.Part{document.Anchor(title)} // for links such as index.html#summary
			sections = append(sections, document.Fold{Title: string(title), Parts: anchor})
		} else {
			last := &sections[len(sections)-1]
			last.Parts = append(last.Parts, part)
		}
	}
	var errs []error
	content := func(parts ...document.Part) template.HTML {
		var b strings.Builder
		d := document.Document{Parts: parts, Folder: whole.Folder}
		errs = append(errs, d.Write(&b, "cell", document.Screen{}))
		return template.HTML(b.String())
	}
	var experiments []document.Part
	for _, s := range sections[1:] {
		if s.Title != claimsTitle {
			experiments = append(experiments, s)
		}
	}
	e, title := r.experiment(), "The essay's experiment"
	if r.custom {
		title = "The essay's experiment with your parameters"
	}
	folds := []fold{
		{"assumptions", "What was assumed", frame.Counted(len(r.assumptions().Rows), "parameter"),
			content(sections[0].Parts...)},
		{"method", "How it was measured", frame.Counted(e.Trials, "trial") + " of " + timetext.Exact(r.base.Horizon),
			content(r.method()...)},
		{"experiment", title, "from the essay “Fence”: all tables and figures, most from 150 trials",
			content(experiments...)},
	}
	if r.Claims != nil {
		hold := sliceutil.Count(r.Claims, func(c claims.Result) bool { return c.Verdict == claims.Holds })
		note := fmt.Sprintf("%d hold, %d fail", hold, len(r.Claims)-hold)
		folds = append(folds, fold{"claims", "The claims that we derived from the essay",
			note, content(sections[len(sections)-1].Parts...)})
	}
	return folds, errors.Join(errs...)
}

// method returns the parts that explain how the numbers and pictures of the introduction were made, and how to
// reproduce them.
func (r *Report) method() []document.Part {
	in, e := &r.intro, r.experiment()
	text := "A seed fixes every pause, clock step and delay of a trial, and each protection replays that trial. " +
		"Unlocked writes are the column unlocked_arrived of the tables. Work is destroyed if a write lands on a " +
		"higher token (work_destroyed), and overwritten if it lands on the value of a newer grant " +
		"(newer_overwritten); the two differ only where tokens repeat. The example trials were picked for clarity; " +
		"the three small pictures of faults are sketches."
	if warmUp := e.WarmUp(); warmUp > 0 {
		text += " Each trial is counted after a warm-up of " + timetext.Exact(warmUp) + "."
	}
	if r.custom {
		text += " Save your parameters with fence compare --print-params, " +
			"and give that file to each command with --params."
	}
	common := fmt.Sprintf(" --seed %s --trials %d", sweep.FormatSeed(e.Seed), e.Trials)
	steps := sweepspec.SliderMargins(r.base.Lease)
	sampling := ""
	if in.rates != nil {
		sampling = " --sampling rare"
	}
	commands := []string{
		"fence compare" + common,
		fmt.Sprintf("fence margin --margins 0s..%v/%v%s", steps[len(steps)-1], steps[1], common+sampling),
		"fence sources --failover none" + common,
		fmt.Sprintf("fence compare --sources steps --failover none --margin %v%s", in.stepMargin(&r.base), common),
		"fence compare --rmw --fence writes" + common,
		"fence compare --rmw --fence reads+writes" + common,
		"fence compare --failover lossy --postures fencing" + common,
	}
	if x := in.race; x != nil {
		from := x.from.Truncate(time.Millisecond)
		commands = append(commands, fmt.Sprintf("fence lanes --seed %d --from %v --story -o race.svg", x.seed, from))
	}
	if x := in.lanes; x != nil {
		commands = append(commands, fmt.Sprintf("fence lanes --seed %d --posture check%s", x.seed, sampling))
	}
	if x := in.survivor; x != nil {
		commands = append(commands,
			fmt.Sprintf("fence lanes --seed %d --posture check --margin %v", x.seed, in.largest()))
	}
	return []document.Part{document.Paragraph(text), document.Code(strings.Join(commands, "\n") + "\n")}
}
