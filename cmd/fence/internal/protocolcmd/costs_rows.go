package protocolcmd

import (
	"cmp"
	"slices"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
	"fence/plots"
	"fence/report/document"
	"fence/report/views"
)

// writeDetails writes or draws a table with a row for each run, takeover or step of time.
func writeDetails(o *cli.Output, f *protocol.Family, options protocol.CostOptions, measure string) error {
	rows, err := measureCosts(o, f, options, measure)
	if err != nil {
		return err
	}
	origin := views.OriginOfCosts(f, options, rows)
	// The settings come first, and the last of them is the seed or the time.
	last := slices.IndexFunc(rows.Columns(), func(name string) bool { return name == "seed" || name == "time_s" })
	series := sliceutil.Where(rows.Columns()[:last], func(name string) bool {
		return name != "twin" && frame.Must(rows.GroupBy(name)).Len() > 1
	})
	if cli.IsPicture(o.Format()) {
		figure, err := views.ForPaper(detailFigure(rows, series, measure, questionOf(f, options.Settings)))
		return o.WritePictureOf(cli.FromResult(origin), figure, err)
	}
	return o.WriteRows(origin, rows, func(rows frame.Frame) *document.Table {
		if o.Flags().Wide {
			return views.Wide(last + 1)(rows)
		}
		labels := append(slices.Clip(series), rows.Columns()[last])
		return views.Details(rows, labels, evidence.DetailColumns(rows))
	})
}

// detailFigure draws steps of time as curves, and single runs or takeovers as a distribution.
func detailFigure(rows frame.Frame, series []string, measure string, q protocol.Question) (*plots.Figure, error) {
	var by string
	if len(series) > 0 {
		by, series = series[0], series[1:]
	}
	if rows.Has("time_s") {
		return plots.Curves{X: "time_s", Y: cmp.Or(measure, "applied_per_s"), By: by, AndBy: series,
			Joined: true, Bands: true, Steps: true}.Figure(rows)
	}
	return plots.ECDF{Column: cmp.Or(measure, q.Measure), By: by, AndBy: series, Pooled: by == "",
		Quantiles: []float64{0.5}}.Figure(rows)
}
