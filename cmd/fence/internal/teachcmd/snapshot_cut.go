package teachcmd

import (
	"errors"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/causalview"
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/families"
	"fence/fencekit/logical"
	"fence/fencekit/snapshot"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

func cutCommand(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use: "cut LOG", Short: "Check whether a cut is consistent, and list the messages in transit across it",
		Long: `A cut divides the events of each process into past and future. Each process may be cut at a
different time. The cut is consistent if every message received before the cut was also sent before it. Without --at,
the cut is taken from a snapshot in the log. A picture shows the cut as a line across the process timelines. The exit
code is 1 if the cut is not consistent.`,
		Example: `  fence snapshot cut checkout --at 20ms,Checkout=3ms
  fence snapshot cut snapshot/chandy-lamport -o cut.png`,
	}
	at := cmd.Flags().StringSlice("at", nil,
		"where to cut: `PROCESS=TIME`, or PROCESS=EVENT to cut after a named event, separated by commas; "+
			"a time without a process applies to all other processes")
	name := cmd.Flags().String("snapshot", "", "the `name` of the snapshot (default: the first)")
	return runinput.OnLog(a, cmd, func(o *cli.Output, l *trace.Log) error {
		cuts, err := cutsOf(o, l)
		if err != nil {
			return err
		}
		cut, points, err := askedCut(l, cuts, *at, *name)
		if err != nil {
			return err
		}
		if all := snapshot.Taken(l); len(all) > 1 && *at == nil && *name == "" {
			o.App.Remark("the log has %d snapshots; using %q; choose another with --snapshot", len(all), all[0].Name)
		}
		across := cuts.Across(cut)
		answer := strings.TrimSpace(across.String() + " " + points.remark)
		if cli.IsPicture(o.Format()) {
			err = o.WritePicture(cutFigure(l, points, answer))
		} else {
			rows, invalid := across.Frame()
			err = render.WithAnswer(o, nil)(rows.WithCaption(answer), invalid)
		}
		if err == nil && !across.Consistent() {
			return render.Found(o, o.Format() == "table" && !o.IsFile(), 1, []string{across.String()})
		}
		return err
	})
}

func cutsOf(o *cli.Output, l *trace.Log) (*snapshot.Cuts, error) {
	cuts, err := snapshot.CutsOf(l)
	if err == nil && len(cuts.Remarks()) > 0 {
		sentences := sliceutil.Map(cuts.Remarks(), func(r logical.Remark) string { return r.Sentence })
		o.App.Remark("%s", textutil.Few(sentences, 3, ""))
	}
	if i := slices.IndexFunc(l.Events, func(e trace.Event) bool { return !e.Kind.Known() && e.First("msg") != "" }); i >= 0 {
		o.App.Remark("%s: the event %q does not count as receiving a message; use the events send and recv for messages",
			l.Places(i), l.Events[i].Kind)
	}
	return cuts, err
}

// cutPoints says where a cut crosses each process.
type cutPoints struct {
	times  map[string]time.Duration
	last   map[string]int // the last event of the log that is not after the point; nil for a snapshot
	byName bool           // some point is given by the name of an event
	remark string
}

// askedCut returns the cut that flags describe.
func askedCut(l *trace.Log, cuts *snapshot.Cuts, at []string, name string) (snapshot.Cut, *cutPoints, error) {
	points := &cutPoints{times: map[string]time.Duration{}}
	if at == nil {
		s, err := snapshot.Find(l, name)
		if err != nil {
			return nil, nil, fmt.Errorf("%w; use --at to define a cut by events or times", err)
		}
		for _, i := range s.Saves {
			points.times[l.Events[i].Actor] = l.Events[i].At
		}
		cut, err := cuts.Of(s)
		return cut, points, err
	}
	if name != "" {
		return nil, nil, errors.New("--at and --snapshot each define a cut; give only one of them")
	}
	points.last = map[string]int{}
	for _, text := range at {
		if err := points.add(l, text); err != nil {
			return nil, nil, fmt.Errorf("at = %q: %w", text, err)
		}
	}
	if others, ok := points.times[""]; ok {
		for _, p := range cuts.Processes {
			if _, own := points.times[p.Actor]; !own {
				points.times[p.Actor], points.last[p.Actor] = others, points.last[""]
			}
		}
		delete(points.times, "")
		delete(points.last, "")
	}
	cut, err := cuts.After(points.last)
	return cut, points, err
}

// add reads one value of --at. A text that can be a time is one, even if an event has that name.
func (p *cutPoints) add(l *trace.Log, text string) error {
	equals := strings.LastIndexByte(text, '=')
	actor, value := strings.TrimSpace(text[:max(equals, 0)]), strings.TrimSpace(text[equals+1:])
	at, err := l.Instant(value)
	last := sort.Search(len(l.Events), func(i int) bool { return l.Events[i].At > at }) - 1
	if err != nil {
		named := sliceutil.Where(l.Events, func(e trace.Event) bool {
			return value != "" && e.First("id") == value && (actor == "" || e.Actor == actor)
		})
		if len(named) == 0 {
			return fmt.Errorf("must be the name of an event of the process, or a time such as P1=12ms: %w", err)
		}
		if len(named) > 1 {
			return fmt.Errorf("%d events have this name; give a time instead", len(named))
		}
		actor, at, last = named[0].Actor, named[0].At, named[0].Seq
		p.byName = true
	} else if _, err := strconv.ParseFloat(value, 64); err == nil && p.remark == "" {
		p.remark = fmt.Sprintf("The number in %q is read as the time %s, not as a count of events. "+
			"To cut after an event, give its name.", text, l.When(at))
	}
	if _, twice := p.times[actor]; twice {
		return errors.New("a process may be given only one time or event")
	}
	p.times[actor], p.last[actor] = at, last
	return nil
}

// cutFigure draws events in their order if times may not separate them, and otherwise on a time axis.
func cutFigure(l *trace.Log, points *cutPoints, title string) (*plots.Figure, error) {
	isScenario := l.Header.Params != nil && !runinput.OfAlgorithm(l) && !l.IsLease()
	if points.byName || isScenario && points.last != nil {
		h, err := causalview.Of(l, causalview.Options{Stamps: "none"})
		if err != nil {
			return nil, err
		}
		if d := h.Diagram(title, causalview.OneClock); len(d.Steps)+len(d.Lanes) <= steps.Most {
			markCut(d, points.last)
			return plots.Steps(d)
		}
	}
	if runinput.OfAlgorithm(l) {
		l = families.Named(l.Header.Family).Drawn(l)
	}
	lanes, err := plots.NewLanes(l)
	if err != nil {
		return nil, err
	}
	lanes.Cut, lanes.Title = points.times, title
	return lanes.Figure()
}

// markCut makes a cut pass before the first step of each lane that is outside it. A lane without one gets a last step.
func markCut(d *steps.Diagram, last map[string]int) {
	for lane, process := range d.Lanes {
		isOutside := func(s steps.Step) bool { return s.Lane == lane && s.Event > last[process.Name] }
		i := slices.IndexFunc(d.Steps, isOutside)
		if i < 0 {
			i = len(d.Steps)
			d.Steps = append(d.Steps, steps.Step{Lane: lane, Words: []string{"(end)"}})
		}
		d.Steps[i].Snapshot = 1
	}
}
