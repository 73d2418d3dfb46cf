package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/fencekit/protocol"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
	"fence/player"
)

func playerCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "player [SCENARIO | FAMILY/ALGORITHM | LOG]",
		Short: "Write a web page that plays a race for the lock, or any log",
		Long: `Player writes one HTML file that shows a run as a ten-second animation and needs no network. Without an argument it
plays races for a lock whose lease expires: the reader can change the safety margin, switch the fence on and off, look
for other races, and see how often each protection lets work be destroyed. With --schedule it plays that schedule.

With an argument it plays a scenario, an algorithm, or a log, from this program or from your own system.`,
		Example: `  fence player -o race.html
  fence player --lease 10s --pause 'uniform(1s,30s)' -o ours.html
  fence player checkout -o checkout.html
  fence player mutex/ricart-agrawala -n 4 -o mutex.html
  fence player data/traces/checkout.otlp.json -o trace.html`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				return fmt.Errorf("player takes one scenario, algorithm or log at most, got %d", len(args))
			}
			return nil
		},
	}
	m := addModel(a, cmd, wantsTrials|wantsSchedule, 1000, "")
	m.sets = []string{"margin"} // the page has them all
	m.flags.Lookup("margin").Hidden = true
	r := &scenarioRun{a: a, cmd: cmd}
	r.addSubjectFlags()
	a.addMap(cmd.Flags())
	r.o = addOutput(a, cmd, "html")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if err := playable(m.flags, args); err != nil {
			return err
		}
		play := func() (*player.Page, error) { return r.plays(args[0]) }
		if r.seed = m.seed.value; len(args) == 0 {
			e, err := m.experiment()
			if err != nil {
				return err
			}
			if m.print {
				return r.o.params(m, &e)
			}
			play = func() (*player.Page, error) { return player.Lease(a.ctx, e) }
		}
		if err := r.o.ready("html"); err != nil {
			return err
		}
		defer r.o.close()
		page, err := play()
		if a.ctx.Err() != nil {
			a.say("interrupted; nothing was written")
		}
		if err != nil {
			return err
		}
		page.Command = a.command()
		if err := page.Write(r.o.w); err != nil {
			return err
		}
		return r.o.commitAlone()
	}
	return cmd
}

func (r *scenarioRun) addSubjectFlags() {
	r.cmd.Flags().IntVarP(&r.n, "n", "n", defaultProcesses, "algorithms: the number of `processes`")
	r.cmd.Flags().StringArrayVar(&r.set, "set", nil, "`NAME=VALUE`: of a scenario or an algorithm, as run takes it; may be repeated")
}

// orLogs reads as logs what subject has read, with the error that it gave. If it is no log either, the file's ending decides which error counts.
func (r *scenarioRun) orLogs(name string, err error) ([]*trace.Log, error) {
	if _, missing := os.Stat(name); missing != nil && name != "-" || r.text == nil {
		if err == nil && r.a.hasMap() {
			err = fmt.Errorf("--map and --words are for a log: must not be given with %s", name)
		}
		return nil, err
	}
	logs, wrong := r.a.logsOf(r.text, name, spans.Options{})
	isLog := r.a.hasMap() || history.Recognises(r.text)
	if wrong != nil && !isLog && (err == nil || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name))) {
		return nil, err
	}
	return logs, wrong
}

// playable refuses flags that would mean nothing.
func playable(flags *pflag.FlagSet, args []string) error {
	var errs []error
	flags.Visit(func(f *pflag.Flag) {
		switch f.Name {
		case "output", "format", "quiet", "seed":
		case "margin":
			errs = append(errs, errors.New("--margin: the page has every margin; must not be given"))
		case "map", "words":
			if len(args) == 0 {
				errs = append(errs, fmt.Errorf("--%s: of a log; must not be given without one", f.Name))
			}
		case "n", "set":
			if len(args) == 0 {
				errs = append(errs, fmt.Errorf("--%s: of a scenario or an algorithm; must not be given without one", f.Name))
			}
		default:
			if len(args) > 0 {
				errs = append(errs, fmt.Errorf("--%s: of races for a lock; must not be given with %s", f.Name, args[0]))
			}
		}
	})
	return errors.Join(errs...)
}

// plays is the page of a scenario or an algorithm, which is run, or of a log.
func (r *scenarioRun) plays(name string) (*player.Page, error) {
	s, notRun := r.subject(name)
	if f, algorithm := familyNamed(name); f != nil && algorithm != "" {
		s, notRun = r.algorithm(f, algorithm, f.Small(algorithm, protocol.Setting{N: r.n}))
	}
	logs, err := r.orLogs(name, notRun)
	if err != nil {
		return nil, err
	}
	if notRun != nil {
		return player.Log(logs[0], filepath.Base(name))
	}
	run, err := s.run(r.a.ctx, nil)
	if err != nil {
		return nil, err
	}
	var notes []string
	for _, e := range run.expected {
		notes = append(notes, judged(e))
	}
	return player.Log(run.log, run.title, notes...)
}
