package teachcmd

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/cmd/fence/internal/causalview"
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/leasecmd"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/cmd/fence/internal/worksheet"
	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/logfile"
	"fence/fencekit/steps"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
	"fence/player"
	"fence/plots"
	"fence/report/document"
	"fence/report/views"
)

const explainHelp = `Explain runs an algorithm on a small example (a lesson) and gives the reason for each step. Every
algorithm comes with a lesson. To see the algorithms, use "fence run --list FAMILY". To solve an exercise of your
own, print the lesson's file with --print, edit a copy, and run "fence explain FILE". The format is described in
docs/reference/lessons-and-scenarios.md. The exit code is 1 if the outcome differs from the one that the file
expects.

--variant N generates an exercise from the number N, so that each student can get a different one. Add --question to
show only the question. If you also add -o FILE.yaml, you get a file with blanks for the answers. To mark the
answers, run explain on the filled-in file. The exit code is 1 unless every answer is right. For an exercise on
vector clocks, give "vector-clocks" in place of an algorithm. --variant 1..200 gives an exercise for each number.
With such a range, use -o to name a folder or a file. Each exercise's number is added to the file name. Given several
filled-in files or a folder, explain prints one table of marks as text, CSV or JSON.

To draw the steps for a slide, use -o with a .png, .svg or .pdf file. With an .html file, you get a web page that
shows one step at a time. For a scenario, explain shows the vector and Lamport clocks at each step; --stamps selects
one of them.

Without an argument, explain runs one trial of the lease experiment, and describes one client's attempt to write. It
covers the request, grant, pauses, expiry check, write and release. By default it takes the attempt that did the most
damage. Use --attempt to select another attempt by its name in the log, such as C2.3 (or --client C2 --attempt 3).
Each client's attempts are numbered from 0. Without --client, --attempt 3 selects the third attempt that was granted
the lock. The flags of the lease experiment, such as --lease and --seed, apply only when there is no argument. To
draw the attempt, name a picture file with -o.

` + leasecmd.RareRunHelp

// explainer holds the flags of explain.
type explainer struct {
	*runinput.Input
	a               *cli.App
	o               *cli.Output
	cmd             *cobra.Command
	print, question bool
	variant         string
	stamps          string
}

// explainStamps are the values of --stamps.
var explainStamps = []string{"both", "lamport", "vector"}

var errStampsUnused = errors.New("--stamps applies only to a scenario, which is a file with the keys nodes " +
	"and processes")

var errBlanksNeedVariant = errors.New("a sheet with blanks needs an algorithm and --variant, as in `fence explain " +
	"election/bully --variant 17 --question -o sheet.yaml`; for a question without blanks, " +
	"use a file type such as .txt, .md, .html or .png")

// Explain returns the command fence explain.
func Explain(a *cli.App) *cobra.Command {
	x := &explainer{a: a}
	x.cmd = &cobra.Command{
		Use:   "explain [FAMILY/ALGORITHM | FILE | SHEET... | FOLDER]",
		Short: "Explain an algorithm or a lease trial step by step, or solve an exercise",
		Long:  explainHelp,
		Example: `  fence explain mutex/ricart-agrawala
  fence explain mutex/ricart-agrawala -o slide.png
  fence explain mutex/ricart-agrawala --print > mine.yaml && fence explain mine.yaml
  fence explain mutex/ricart-agrawala --question
  fence explain mutex/ricart-agrawala --variant 17 --question -o sheet.yaml
  fence explain mutex/ricart-agrawala --variant 1..20 --question -o sheets
  fence explain --seed 7 --posture check --attempt 12
  fence explain --seed 7 --client C2 --attempt 3`,
		Args: cobra.ArbitraryArgs,
	}
	fs := x.cmd.Flags()
	fs.BoolVar(&x.print, "print", false, "print the lesson's file for editing, and run nothing")
	fs.BoolVar(&x.question, "question", false, "show only the question, without the solution")
	fs.StringVar(&x.variant, "variant", "",
		"generate the exercise with this `number`, such as a student's id; a range (1..200) or list (17,23) "+
			"generates several")
	cmdline.MarkList(fs, "variant")
	x.o = cli.NewOutput(a, x.cmd, cli.WithPictures([]string{"table", "md", "html", "csv", "json"})...)
	x.Input = runinput.New(x.o, x.cmd, new(runinput.Flags))
	x.o.AddBrief()
	x.o.AddPictureFlags()
	fs.StringVar(&x.stamps, "stamps", "both",
		"logical clocks to show for a scenario: "+strings.Join(explainStamps, ", "))
	cmdline.Complete(x.cmd, "stamps", explainStamps...)
	ofLessons := flagNames(fs)
	explainAttempt := leasecmd.AddAttemptFlags(x.o, x.cmd)
	ofLeases := sliceutil.Where(flagNames(fs), func(name string) bool { return !slices.Contains(ofLessons, name) })
	x.cmd.SetFlagErrorFunc(explainFlagError)
	x.cmd.RunE = func(_ *cobra.Command, args []string) error {
		if !slices.Contains(explainStamps, x.stamps) {
			return fmt.Errorf("stamps = %q: must be one of %s", x.stamps, strings.Join(explainStamps, ", "))
		}
		if len(args) == 0 && x.Given("stamps") {
			return errStampsUnused
		}
		if len(args) == 0 {
			if given := cmdline.Given(fs, "variant", "print", "question"); given != nil {
				return fmt.Errorf("--%s needs a lesson as an argument, such as mutex/ricart-agrawala", given[0])
			}
			return explainAttempt()
		}
		if given := cmdline.Given(fs, ofLeases...); given != nil {
			return fmt.Errorf("--%s applies only to the lease experiment, not to %s; "+
				"to change a lesson, edit the file that --print writes", given[0], args[0])
		}
		if len(args) == 1 && args[0] != worksheet.VectorClocks {
			args = []string{runinput.WithFamily(args[0])}
		}
		return x.explainArguments(filename.Expand(args...))
	}
	return x.cmd
}

// explainArguments chooses the output formats that suit the arguments, and explains or marks them.
func (x *explainer) explainArguments(args []string) error {
	if x.wantsClass(args) {
		x.o.SetFormats("table", "md", "html", "csv", "json")
		return x.o.RunE(x.markClass)(x.cmd, args)
	}
	if len(args) > 1 {
		return fmt.Errorf("--variant takes one algorithm, got %d arguments", len(args))
	}
	x.o.SetFormats(cli.WithPictures([]string{"table", "md", "html"})...)
	isMany := strings.Contains(x.variant, "..") || strings.Contains(x.variant, ",")
	wantsBlanks := isMany && x.question && x.o.Format() == "" && x.outputIsFolder()
	if x.Given("variant") && x.wantsYAML() || wantsBlanks {
		x.print = true
	}
	if x.question && x.wantsYAML() && !x.print {
		return errBlanksNeedVariant
	}
	if x.print {
		x.o.SetFormats("yaml")
	}
	if !x.Given("variant") {
		return x.o.RunE(x.explain)(x.cmd, args)
	}
	numbers, err := worksheet.ParseNumbers(x.variant)
	if err != nil {
		return err
	}
	if isMany {
		return x.explainVariants(args[0], numbers)
	}
	if err := refuseFilledSheet(x.o.Flags().File); err != nil {
		return err
	}
	return x.o.RunE(x.explain)(x.cmd, args)
}

func flagNames(fs *pflag.FlagSet) (names []string) {
	fs.VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
}

// explainFlagError says what to use instead of -n, which run takes.
func explainFlagError(cmd *cobra.Command, err error) error {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if ok && strings.HasPrefix(unknown.GetSpecifiedShortnames(), "n") {
		return errors.New("explain has no -n; to change the number of processes, " +
			"write the lesson's file with --print and edit its processes: line")
	}
	return cmd.Root().FlagErrorFunc()(cmd, err)
}

// explain tells the lesson of an algorithm, or what a file holds.
func (x *explainer) explain(args []string) error {
	name := args[0]
	if known, ok := runinput.TextbookNames[strings.ToLower(path.Base(name))]; ok {
		if _, missing := os.Stat(name); missing != nil {
			return fmt.Errorf("%s: no such file; the lesson on this algorithm is %s", name, known)
		}
	}
	if x.Given("variant") {
		return x.explainVariant(name)
	}
	if x.print && x.question {
		return errors.New("--print with --question needs --variant; without it, " +
			"the printed file would contain the solution")
	}
	if f, algorithm := runinput.FamilyNamed(name); f != nil {
		if algorithm == "" {
			return fmt.Errorf("%s is a family of algorithms; name one of them: %s", f.Name,
				strings.Join(sliceutil.Map(f.AlgorithmNames(), func(a string) string { return f.Name + "/" + a }), ", "))
		}
		text, err := lesson.Source(f, algorithm)
		if err != nil {
			return err
		}
		return x.lesson(text, name)
	}
	if _, missing := os.Stat(name); missing != nil && name == worksheet.VectorClocks {
		return fmt.Errorf("%s needs --variant N; for a ready-made example, run fence explain three-processes", name)
	}
	return x.Open(name, func() error {
		text, err := x.File().TextUpTo(runinput.MaxDocument)
		if err != nil {
			return x.File().Refuse("explain FILE", err)
		}
		if worksheet.IsFile(text) {
			return x.markSheet(text, name)
		}
		if x.Is(logfile.Scenario) && bytes.Contains(text, []byte("nodes")) { // any damaged YAML is taken for a scenario
			return x.explainScenario(name)
		}
		return x.lesson(text, name)
	})
}

func (x *explainer) lesson(text []byte, name string) error {
	l, err := lesson.Read(bytes.NewReader(text), name, families.All...)
	switch {
	case err != nil && x.File() != nil:
		return x.File().Refuse("explain FILE", err)
	case err != nil:
		return err
	case x.Given("stamps"):
		return errStampsUnused
	case x.print:
		return x.o.WriteText(string(text))
	}
	s, err := l.Run(x.a.Ctx)
	if err != nil {
		return err
	}
	if x.question {
		return x.show(s.Exercise, views.Exercise(s), views.LessonGiven(s))
	}
	if err := x.show(s.Diagram, views.Lesson(s), slices.Concat(views.LessonGiven(s), views.LessonResults(s))); err != nil {
		return err
	}
	if cli.IsPicture(x.o.Format()) {
		x.a.RemarkEach(s.Remarks)
	}
	return render.Found(x.o, render.ShowsNotes(x.o) && x.o.Format() != "html", len(s.Unexpected), s.Unexpected)
}

// explainScenario tells the events of a scenario with their stamps.
func (x *explainer) explainScenario(name string) error {
	s, text, err := x.Scenario(name)
	switch {
	case err != nil:
		return err
	case x.print:
		return x.o.WriteText(string(text))
	}
	run, err := runinput.OfScenario(s).Run(x.a.Ctx, nil)
	if err != nil {
		return err
	}
	options := causalview.Options{Stamps: x.stamps}
	if x.question {
		asked := map[string]string{"both": "Lamport and vector", "lamport": "Lamport", "vector": "vector"}[x.stamps]
		options.Stamps, run.Title, run.Expected, run.Findings = "none",
			"Give the "+asked+" timestamps of each event.", nil, nil
	}
	if s.Title() == "" && !x.question {
		run.Title = "Each event ticks its clock. A receive first takes the maximum of the clock and the " +
			"message's timestamp."
	}
	h, err := causalview.Of(run.Log, options)
	if err != nil {
		return err
	}
	detail := causalview.AllClocks
	if x.o.Format() == "table" || x.o.Format() == "md" {
		detail = causalview.Reasons
	}
	d, notes := h.Diagram(run.Title, detail), sliceutil.Map(run.Expected, runinput.ExpectationText)
	parts := slices.Concat([]document.Part{document.Heading(d.Title), views.InitialStates(d)}, views.StepRows(d),
		[]document.Part{document.Paragraph(d.Outcome), document.Lines(notes)})
	if err := x.show(d, document.Of(parts...), notes); err != nil {
		return err
	}
	return render.Found(x.o, render.ShowsNotes(x.o), len(run.Findings), run.Findings)
}

// show writes steps in the form that is asked for: as a picture, as a page with notes, or as a text.
func (x *explainer) show(d *steps.Diagram, text *document.Document, notes []string) error {
	if cli.IsPicture(x.o.Format()) {
		return x.o.WritePicture(plots.Steps(d))
	}
	if x.o.Format() != "html" {
		return x.o.WriteDocument(text)
	}
	page, err := player.Steps(d, notes...)
	if err != nil {
		return err
	}
	return writePage(x.o, page)
}
