package plots

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"fence/fencekit/captions"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
)

// mostSpans is the number of rows in a waterfall.
const mostSpans = 50

// Waterfall draws a distributed trace, as package spans reads it: a row for each span, below its parent. Arrows are
// links. The title says which clocks are behind and how many calls failed. Of more than 50 spans it shows 50, from the
// first trace that has a failure. A log without spans is an error.
func Waterfall(l *trace.Log) (*Figure, error) {
	var all []*trace.Operation
	if l != nil {
		all = l.Operations()
	}
	if all == nil {
		return nil, pkg.In("waterfall").Errorf("the log has no spans; read a trace with package spans")
	}
	for _, s := range all {
		s.Name, s.Service = canvas.Literal(s.Name), canvas.Literal(s.Service)
	}
	w := newWaterfall(all)
	f := rowsFigure(w.body, captions.Parts{}, waterfallTitle(l.Header, all), "The spans of the trace over time",
		w.note(l.Header, len(all)), w.alt())
	f.Origin = originOf(l.Header)
	return f, nil
}

// waterfall holds the spans that are drawn.
type waterfall struct {
	rows     []*trace.Operation
	failure  *trace.Operation // the first, which is drawn in vermilion
	from, to time.Duration
}

func newWaterfall(all []*trace.Operation) *waterfall {
	w := &waterfall{rows: all}
	failure := slices.IndexFunc(all, func(s *trace.Operation) bool { return s.Failed })
	if failure >= 0 {
		w.failure = all[failure]
	}
	if len(all) > mostSpans {
		first := max(failure, 0)
		for all[first].Depth > 0 && failure-first < mostSpans-1 {
			first--
		}
		w.rows = all[first:min(first+mostSpans, len(all))]
	}
	w.from, w.to = w.rows[0].Start, w.rows[0].End
	for _, s := range w.rows {
		w.from, w.to = min(w.from, s.Start), max(w.to, s.End)
	}
	return w
}

// waterfallTitle says which clocks are behind and how many calls failed, or else how long the first span took.
func waterfallTitle(h trace.Header, all []*trace.Operation) string {
	var params struct {
		Shifts []struct {
			Service string
			Ms      float64
		}
	}
	if json.Unmarshal(h.Params, &params) != nil {
		params.Shifts = nil
	}
	var findings []string
	if n := len(params.Shifts); n > 1 {
		findings = append(findings, counted(n, "clock")+" are behind")
	} else if n == 1 {
		shift := params.Shifts[0]
		findings = append(findings, "the clock of "+canvas.Literal(canvas.Clip(shift.Service, 40))+" is about "+
			timetext.Short(time.Duration(shift.Ms*1e6))+" behind")
	}
	if n := sliceutil.Count(all, func(s *trace.Operation) bool { return s.Failed }); n > 1 {
		findings = append(findings, counted(n, "call")+" failed")
	} else if n == 1 {
		findings = append(findings, "one call failed")
	}
	if findings != nil {
		return textutil.Capitalize(strings.Join(findings, ", and "))
	}
	if first := all[0]; !first.Untimed && len(first.Name) <= 60 {
		return "No call failed, and " + first.Name + " took " + timetext.Short(first.End-first.Start)
	}
	return "No call failed"
}

func (w *waterfall) note(h trace.Header, spans int) string {
	var moved, links, remarks string
	for _, s := range w.rows {
		if s.Moved > 0 {
			moved = "Spans are moved so that none starts before its cause"
		}
		if s.Links != nil {
			links = "An arrow is a link"
		}
	}
	if len(h.Remarks) > 0 {
		remarks = "The file has gaps or errors, which the table of its events lists"
	}
	shown := counted(spans, "span")
	if len(w.rows) < spans {
		shown = total(float64(len(w.rows))) + " of " + total(float64(spans)) + " spans are shown"
	}
	return sentences(moved, links, remarks, shown)
}

func (w *waterfall) alt() string {
	parts := sliceutil.Map(w.rows, func(s *trace.Operation) string {
		text := "The span “" + s.Name + "” in " + s.Service
		if s.Untimed {
			text += " has no known time"
		} else {
			text += " starts at " + timetext.Short(s.Start-w.from) + " and takes " + timetext.Short(s.End-s.Start)
		}
		if s.Failed {
			text += ", and fails"
		}
		return text
	})
	return canvas.PlainText("Each span has a bar, drawn below its parent. " + sentences(parts...))
}
