package teachcmd

import (
	"bytes"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/data"
	"fence/fencekit/snapshot"
	"fence/internal/display"
	"fence/plots"
	"fence/report/document"
)

// Snapshot returns the command fence snapshot.
func Snapshot(a *cli.App) *cobra.Command {
	return cmdline.Group(&cobra.Command{
		Use: "snapshot", Short: "Check cuts through a log; solve and generate snapshot exercises",
		Long: `These commands examine the global states of a run. To run a snapshot algorithm, use "fence run
snapshot/chandy-lamport". To check every snapshot in a log, use "fence audit".`,
		Example: `  fence snapshot solve exam
  fence snapshot exercise --seed 7 -o exercise.md
  fence snapshot cut three-processes --at 15ms
  fence snapshot lattice two-edits -o lattice.png`,
	}, solveCommand(a), exerciseCommand(a), cutCommand(a), latticeCommand(a))
}

var exerciseForms = cli.WithPictures([]string{"table", "md", "csv", "json", "yaml"})

func solveCommand(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use: "solve FILE", Short: "Solve an exercise: complete a Chandy-Lamport snapshot that is in progress",
		Args: cmdline.OneFile,
		Long: `Solve completes a Chandy-Lamport snapshot that is in progress. It finds any snapshot markers that
no process could have sent. The output calls these markers "spurious tokens". The command also counts the possible
outcomes. It prints one outcome as a model answer, and says what it assumes. Each line shows one process, the state
that it saved and the messages that it recorded. CSV and JSON list every outcome. A picture highlights the impossible
markers, unless --question is given.

The file is YAML. "exam" names the built-in exercise; "fence snapshot solve exam -f yaml" shows the file format.`,
		Example: `  fence snapshot solve exam
  fence snapshot solve exam --speed B=fast --speed E=very-slow
  fence snapshot solve exam -o exam.png`,
	}
	speeds := cmd.Flags().StringArray("speed", nil,
		"`PROCESS=SPEED` sets the speed of all channels from a process. For a single channel, write 'A->B=SPEED'. "+
			"SPEED is very-fast, fast, normal, slow or very-slow")
	o := cli.NewOutput(a, cmd, exerciseForms...)
	question := cmd.Flags().Bool("question", false,
		"pictures: draw the question, without revealing which snapshot markers are impossible")
	o.AddAll("show every outcome")
	o.AddBrief()
	o.AddPictureFlags("question")
	cmd.RunE = o.RunE(func(args []string) error {
		file, err := a.Open(args[0])
		if err != nil && args[0] == "exam" {
			file, err = io.NopCloser(bytes.NewReader(data.Exam)), nil
		}
		if err != nil {
			return err
		}
		defer file.Close()
		x, err := snapshot.ReadExercise(file, args[0])
		err = runinput.Misplaced("solve", args[0], err)
		for i := 0; i < len(*speeds) && err == nil; i++ {
			of, speed, _ := strings.Cut((*speeds)[i], "=")
			err = x.SetSpeed(of, speed)
		}
		if err != nil {
			return err
		}
		if cli.IsPicture(o.Format()) && !*question {
			return o.WritePicture(plots.Graph(x.AnswerGraph()))
		}
		return writeExercise(o, x)
	})
	return cmd
}

func exerciseCommand(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use: "exercise", Short: "Generate a snapshot exercise with its solution", Args: cmdline.NoArgs,
		Long: `Exercise generates a random Chandy-Lamport snapshot that is in progress. It writes Markdown: the
question, its graph as a Mermaid diagram, and the solution. With the same seed, you can get the same exercise as a
picture to print, or as YAML to edit and solve.`,
		Example: `  fence snapshot exercise --seed 7 -o exercise.md
  fence snapshot exercise --seed 7 -o exercise.pdf
  fence snapshot exercise -n 4 --spurious=false -f yaml`,
	}
	seed := cmd.Flags().Uint64("seed", 1, "the seed that selects the exercise")
	n := cmd.Flags().IntP("n", "n", 6, "the number of `processes`, from 3 to 8")
	spurious := cmd.Flags().Bool("spurious", true,
		"add a snapshot marker that no process could have sent, for the student to find")
	o := cli.NewOutput(a, cmd, exerciseForms[1:]...)
	o.AddPictureFlags()
	cmd.RunE = o.RunE(func([]string) error {
		x, err := snapshot.Generate(*seed, *n, *spurious)
		if err != nil {
			return err
		}
		return writeExercise(o, x)
	})
	return cmd
}

func writeExercise(o *cli.Output, x *snapshot.Exercise) error {
	switch {
	case cli.IsPicture(o.Format()):
		return o.WritePicture(plots.Graph(x.Graph()))
	case o.Format() == "yaml":
		return o.WriteText(x.YAML())
	}
	s, err := x.Solve()
	switch {
	case err != nil:
		return err
	case o.Format() == "md":
		return o.WriteText(s.Markdown() + "\nMade by " + display.Code(o.App.CommandLine()) + ".\n")
	case o.Format() != "table":
		rows, err := s.Frame()
		return render.Frame(o, rows, err)
	}
	var b strings.Builder
	for _, step := range append(s.Steps(), x.Graph().Title) {
		b.WriteString(display.Hang(min(document.Wide, o.Screen().Width), "", step) + "\n")
	}
	b.WriteString("Each row shows a process, its saved state, and what it recorded on each channel:\n")
	b.WriteString(s.Table(s.Outcomes[0]))
	for i := 1; i < len(s.Outcomes) && o.Flags().All; i++ {
		fmt.Fprintf(&b, "\nOutcome %d:\n%s", i+1, s.Table(s.Outcomes[i]))
	}
	return o.WriteText(b.String())
}
