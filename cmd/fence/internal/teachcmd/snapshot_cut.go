package teachcmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/families"
	"fence/fencekit/logical"
	"fence/fencekit/snapshot"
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
		"where to cut: `PROCESS=TIME`, separated by commas; a time without a name applies to all other processes")
	name := cmd.Flags().String("snapshot", "", "the `name` of the snapshot (default: the first)")
	return runinput.OnLog(a, cmd, func(o *cli.Output, l *trace.Log) error {
		cuts, err := cutsOf(o, l)
		if err != nil {
			return err
		}
		cut, times, err := askedCut(l, cuts, *at, *name)
		if err != nil {
			return err
		}
		if all := snapshot.Taken(l); len(all) > 1 && *at == nil && *name == "" {
			o.App.Remark("the log has %d snapshots; using %q; choose another with --snapshot", len(all), all[0].Name)
		}
		across := cuts.Across(cut)
		if cli.IsPicture(o.Format()) {
			err = o.WritePicture(cutFigure(l, times, across))
		} else {
			err = render.WithAnswer(o, nil)(across.Frame())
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

// askedCut returns the cut that flags describe, and its time for each actor.
func askedCut(l *trace.Log, cuts *snapshot.Cuts, at []string, name string) (snapshot.Cut, map[string]time.Duration, error) {
	times := map[string]time.Duration{}
	if at == nil {
		s, err := snapshot.Find(l, name)
		if err != nil {
			return nil, nil, fmt.Errorf("%w; use --at to define a cut by time", err)
		}
		for _, i := range s.Saves {
			times[l.Events[i].Actor] = l.Events[i].At
		}
		cut, err := cuts.Of(s)
		return cut, times, err
	}
	if name != "" {
		return nil, nil, errors.New("--at and --snapshot each define a cut; give only one of them")
	}
	for _, text := range at {
		equals := strings.LastIndexByte(text, '=')
		actor := strings.TrimSpace(text[:max(equals, 0)])
		t, err := l.Instant(strings.TrimSpace(text[equals+1:]))
		if err != nil {
			return nil, nil, fmt.Errorf("at = %q: must be a time such as P1=12ms: %w", text, err)
		}
		if _, twice := times[actor]; twice {
			return nil, nil, fmt.Errorf("at = %q: a process may be given only one time", text)
		}
		times[actor] = t
	}
	if others, ok := times[""]; ok {
		delete(times, "")
		for _, p := range cuts.Processes {
			if _, own := times[p.Actor]; !own {
				times[p.Actor] = others
			}
		}
	}
	cut, err := cuts.At(times)
	return cut, times, err
}

func cutFigure(l *trace.Log, times map[string]time.Duration, across snapshot.Crossing) (*plots.Figure, error) {
	if runinput.OfAlgorithm(l) {
		l = families.Named(l.Header.Family).Drawn(l)
	}
	lanes, err := plots.NewLanes(l)
	if err != nil {
		return nil, err
	}
	lanes.Cut, lanes.Title = times, across.String()
	return lanes.Figure()
}
