package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
)

const stepHelp = `Step shows how a run unfolds, event by event: the lanes up to now, the event in a sentence with its fields, the other
end of its message, and its logical time. The v on the axis marks the time of the event.

FILE is a log (text, NDJSON, or Markdown with timeline blocks) or a trace that fence causality reads; - is standard
input. Events are numbered from 0; #12 and 12 are the same event.

Keys of a terminal:
` + stepKeys + `
If standard input is not a terminal, each of its lines is a command, and the screen is printed after each. Commands are
the letters above and next, back, up, down, home and end; an empty line is n, and # starts a comment. With FILE = - the
log comes from standard input and the keys from the terminal.`

// stepKeys lists the keys, as the help of the command and of the viewer show them.
const stepKeys = `  n, right, space  the next event      g NUMBER   to an event by its number
  p, left          the one before      g NAME     to an id, or a message's first
  N, down          ten forward         / TEXT     to the next line with the text
  P, up            ten back            a ACTOR    only its events; empty: all
  Home, End        the first, last     + -        fewer, more events drawn
  t, T             timelines, and back ? q        help, quit
`

func stepCommand(a *app) *cobra.Command {
	s := &steps{a: a}
	cmd := &cobra.Command{
		Use:   "step FILE",
		Short: "Step through a log event by event in the terminal",
		Long:  stepHelp,
		Example: `  fence lanes --seed 7 -o run.log && fence step run.log
  fence step postmortem.md --at '#0' --width 80
  fence step data/traces/checkout.otlp.json --at m3
  printf 'g 12\nn\nn\nq\n' | fence step run.log --width 80`,
		Args: oneFile,
	}
	fs := cmd.Flags()
	fs.StringVar(&s.at, "at", "#0", "start at this `event`: its number, its id, or the name of a message")
	fs.StringVar(&s.actor, "actor", "", "show only the events of one `actor`")
	fs.IntVar(&s.width, "width", 0, "`columns` of the screen; 0 for the terminal's width, or 100 without one")
	s.traces = addTraces(fs)
	a.addMap(fs)
	cmd.RunE = func(_ *cobra.Command, args []string) error { return s.run(args[0]) }
	return cmd
}

// steps holds the flags of the command.
type steps struct {
	a         *app
	at, actor string
	width     int
	traces    *spans.Options
}

func (s *steps) run(name string) error {
	if s.width != 0 && (s.width < narrowest || s.width > widest) {
		return fmt.Errorf("width = %d: must be 0 or within [%d, %d]", s.width, narrowest, widest)
	}
	logs, err := s.a.readLogs(name, *s.traces)
	if err != nil {
		return err
	}
	v, err := newStepper(name, logs)
	if err != nil {
		return err
	}
	if err := s.begin(v); err != nil {
		return err
	}
	keys, err := s.keyboard(name)
	if err != nil {
		return err
	}
	if keys != nil {
		if keys != s.a.stdin {
			defer keys.Close()
		}
		return runTerminal(s.a.ctx, keys, s.a.stdout.(*os.File), s.width, v)
	}
	return s.lines(v)
}

// begin goes where the flags say.
func (s *steps) begin(v *stepper) error {
	i, why := v.find(s.at)
	if why != "" {
		return fmt.Errorf("at = %q: %s", s.at, why)
	}
	v.at = i
	if v.choose(s.actor); v.actor != s.actor {
		return fmt.Errorf("actor = %q: %s", s.actor, v.said)
	}
	v.said = ""
	return nil
}

// keyboard returns the terminal whose keys are read, or nil where lines are.
func (s *steps) keyboard(name string) (*os.File, error) {
	in, file := s.a.stdin.(*os.File)
	switch {
	case name == "-" && !shell.IsTerminal(s.a.stdout):
		return nil, errors.New("step: a log from standard input leaves nothing to read commands from; " +
			"name a file, or show it in a terminal")
	case name == "-":
		keys, err := os.Open("/dev/tty")
		if err != nil {
			return nil, fmt.Errorf("step: a log from standard input needs the keys of a terminal: %w", err)
		}
		return keys, nil
	case file && shell.IsTerminal(in) && shell.IsTerminal(s.a.stdout):
		return in, nil
	}
	return nil, nil
}

// lines reads commands and prints a screen after each.
func (s *steps) lines(v *stepper) error {
	width := s.width
	if width == 0 {
		width = 100
	}
	show := func() error {
		_, err := io.WriteString(s.a.stdout, v.screen(width, 0)+"\n")
		return err
	}
	if err := show(); err != nil {
		return err
	}
	in := bufio.NewScanner(s.a.stdin)
	in.Buffer(nil, trace.MaxLine)
	for n := 1; in.Scan(); n++ {
		if err := s.a.ctx.Err(); err != nil {
			return err
		}
		line := strings.TrimSpace(in.Text())
		if strings.HasPrefix(line, "#") {
			continue
		}
		if err := v.command(line); err != nil {
			return fmt.Errorf("step: line %d: %w", n, err)
		}
		if v.done {
			return nil
		}
		if err := show(); err != nil {
			return err
		}
	}
	return in.Err()
}
