package leasecmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/views"
)

// seeker holds the flags that look for a run worth seeing.
type seeker struct {
	name   string
	within int
	sought fencekit.Phenomenon // what the name means
	picked *fencekit.Picked    // what was found, nil where nothing was looked for
}

// mostWithin is the most seeds that are looked at.
const mostWithin = 1_000_000

func (s *seeker) add(cmd *cobra.Command) {
	names := sliceutil.Map(fencekit.Phenomena(), func(p fencekit.Phenomenon) string { return p.String() })
	cmd.Flags().StringVar(&s.name, "pick", "",
		"find the best example of a phenomenon, starting at --seed; the `word` is one of: "+strings.Join(names, ", ")+
			". This flag also chooses the time window and posture, unless you give them")
	cmd.Flags().IntVar(&s.within, "within", 1000, "how many seeds --pick searches")
	cmdline.Complete(cmd, "pick", names...)
}

// find looks for the run and gives it to the experiment, to the posture and to the window, as far as those are not
// given.
func (s *seeker) find(m *model, e *fencekit.Experiment) error {
	if s.name == "" {
		return nil
	}
	looked := *e
	looked.Trials = s.within
	if err := looked.Validate(); err != nil {
		return err
	}
	looked.Progress = m.a.Progress("trials")
	found, err := fencekit.Pick(m.a.Ctx, looked, s.sought)
	_, isUnseen := errors.AsType[*fencekit.NotSeen](err)
	if m.flags.Changed("posture") && (isUnseen || err == nil && !slices.Contains(found.Postures, e.Postures[0])) {
		own, ownErr := fencekit.PickUnder(m.a.Ctx, looked, s.sought, e.Postures[0])
		if _, notSeen := errors.AsType[*fencekit.NotSeen](ownErr); !notSeen { // otherwise it shows the prevention
			found, err = own, ownErr
		}
	}
	m.a.EndProgress()
	if stopped, ok := errors.AsType[*fencekit.Interrupted](err); ok {
		m.a.Say("interrupted%s; nothing was drawn", after(stopped.Done, stopped.Total, "seeds"))
	}
	if err != nil {
		return err
	}
	s.picked = &found
	e.Seed, e.Params = found.Seed, found.Params
	if !m.flags.Changed("posture") {
		e.Postures = []lease.Posture{s.sought.Posture()}
	}
	return nil
}

// asked reads the flags.
func (s *seeker) asked(m *model) (err error) {
	switch {
	case s.name == "" && m.flags.Changed("pick"):
		return errors.New(`pick = "": must be the name of a phenomenon`)
	case s.name == "" && m.flags.Changed("within"):
		return fmt.Errorf("within = %d: needs --pick, which names the phenomenon to search for", s.within)
	case s.name == "":
		return nil
	case m.schedule != "":
		return errors.New("--pick cannot be given with --schedule: " +
			"the file holds only one schedule, so there is nothing to search")
	case s.within < 1 || s.within > mostWithin:
		return fmt.Errorf("within = %d: must be within [1, %d]", s.within, mostWithin)
	}
	s.sought, err = fencekit.ParsePhenomenon(s.name)
	if s.sought == fencekit.SameToken { // the search turns failovers on
		m.sets = append(m.sets, "failover")
	}
	return ofFlag("pick", s.name, err)
}

// say says which run was found, why, and the command that draws it without looking for it.
func (s *seeker) say(l *lanes, e *fencekit.Experiment) {
	if s.picked == nil {
		return
	}
	posture := e.Postures[0]
	l.a.Remark("seed %d is the best example of %s: %s", s.picked.Seed, s.picked.Phenomenon, s.picked.Why)
	if s.picked.Note != "" {
		l.a.Remark("%s", s.picked.Note)
	}
	if !slices.ContainsFunc(s.picked.Postures, func(p lease.Posture) bool { return p.Name == posture.Name }) {
		l.a.Remark("the phenomenon does not occur under the posture %s; it does under %s", posture.Name,
			textutil.Join(views.PostureNames(s.picked.Postures), "and"))
	}
	l.a.Remark("to get the same trial without searching: %s", cli.QuotedCommand(s.direct(l, e)))
}

// direct is the command line that draws what was found.
func (s *seeker) direct(l *lanes, e *fencekit.Experiment) []string {
	args := without(l.a.Args, "pick", "within", "seed", "posture", "from", "to")
	if s.picked.Note != "" { // it is about failovers
		args = append(without(args, "failover"), "--failover", e.Params.Failover.String())
	}
	args = append(args, "--seed", fmt.Sprint(e.Seed), "--posture", e.Postures[0].Name)
	if l.window.From > 0 {
		args = append(args, "--from", l.window.From.String())
	}
	if l.window.To > 0 {
		args = append(args, "--to", l.window.To.String())
	}
	if l.tight && !l.cmd.Flags().Changed("tight") {
		args = append(args, "--tight")
	}
	return args
}

// without leaves flags and their values out of a command line.
func without(args []string, names ...string) (out []string) {
	for i := 0; i < len(args); i++ {
		name, _, joined := strings.Cut(strings.TrimPrefix(args[i], "--"), "=")
		if !strings.HasPrefix(args[i], "--") || !slices.Contains(names, name) {
			out = append(out, args[i])
		} else if !joined {
			i++ // its value
		}
	}
	return out
}
