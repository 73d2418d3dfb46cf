package player

import (
	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/plots"
	"fence/report"
)

// Incident is the page of a post-mortem, as [report.Audit] writes it for the story that [audit.Tell] gave for a log, with the
// picture of the case that [plots.Incident] draws for the number. It has no script.
func Incident(l *trace.Log, s *audit.Story, number int, title string) (*Page, error) {
	picture := func() (*plots.Figure, error) { return plots.Incident(l, s, number) }
	if _, err := picture(); err != nil {
		return nil, err
	}
	r := report.Audit(title, s)
	r.Title, r.Case = title, number
	return &Page{heading: title, scenes: []*scene{{}}, report: r, picture: picture}, nil
}
