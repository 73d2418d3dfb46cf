package logcmd

import (
	"fmt"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/graph"
	"fence/fencekit/trace"
	"fence/plots"
	"fence/report/screens"
	"fence/report/views"
)

// Graph returns the command fence graph.
func Graph(a *cli.App) *cobra.Command {
	return runinput.OnLog(a, &cobra.Command{
		Use: "graph LOG", Short: "Draw a log's channel graph, activation tree or wait-for graph, or list its edges",
		Long: `Graph draws a graph from a log. For a snapshot log, it shows the channels of each snapshot with
the messages recorded in them. For a run of termination/dijkstra-scholten, it shows the activation tree (which
process activated which) at several moments. For a log with lock waits, it shows the wait-for graph. A phantom
deadlock is one that was reported but did not exist. For each phantom deadlock, the command draws both the graph that
the detector saw and the true graph. If there is no phantom deadlock, it draws the first cycles that formed in the
wait-for graph.`,
		Example: `  fence graph snapshot/chandy-lamport -n 4 -o channels.png
  fence graph termination/dijkstra-scholten -n 7 -o tree.png
  fence graph deadlock/ignore -n 5 -o waits.png`,
	}, func(o *cli.Output, l *trace.Log) error {
		var graphs []*graph.Graph
		if f := families.Named(audit.FamilyOf(l)); f != nil && f.Graphs != nil {
			graphs = f.Graphs(l)
		}
		if graphs == nil {
			return runinput.WrongLog(fmt.Errorf("cannot draw a graph: this %s log has no channel graph, "+
				"activation tree or wait-for graph; fence graph -h says which logs have one", audit.FamilyOf(l)))
		}
		remarkOnReading(o, l)
		if cli.IsPicture(o.Format()) {
			figure, err := plots.Graph(graphs...)
			if err == nil && len(graphs) > 1 { // with a title, it also gets its key
				figure.Title = "The graphs of one run"
			}
			return o.WritePicture(figure, err)
		}
		var titles, from, to, labels []string
		for _, g := range graphs {
			for _, e := range g.Edges {
				titles, labels = append(titles, g.Title), append(labels, e.Label)
				from, to = append(from, g.Nodes[e.From].Name), append(to, g.Nodes[e.To].Name)
			}
		}
		f, err := frame.New(frame.Strings("graph", titles), frame.Strings("from", from), frame.Strings("to", to), frame.Strings("label", labels))
		return render.WithAnswer(o,
			screens.GraphAnswer)(f.WithCaption("Each row is an edge of the graph. To draw the graph, add -o FILE.png"),
			err)
	})
}

// remarkOnReading says why a graph may lack an edge: events that were not read, and what was assumed.
func remarkOnReading(o *cli.Output, l *trace.Log) {
	r, err := audit.Of(l)
	r.Unjudged = nil
	notes := views.AuditNotes(l, &r)
	if err != nil {
		notes = []string{"the graph may be wrong: " + err.Error()}
	}
	o.App.Warn(notes...)
}
