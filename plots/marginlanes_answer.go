package plots

import (
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
)

// MarginAnswer is the picture of [MarginLanes] for one state of a study. Its curves are rates with their intervals, and
// its title says what the margin costs and what damage it leaves. It is for package study; other programs use
// study.Margin.
type MarginAnswer struct {
	MarginLanes
	// Damage is the column of Sweep with the damage: a rate per year or per million writes.
	Damage string
	// Scale has the rows of all states, which the axes cover.
	Scale frame.Frame
	// Settings are the values of the other sliders, such as "a lease of 10 s".
	Settings []string
	// Remark is a sentence to write above the lanes, and AboutLanes one for the caption.
	Remark, AboutLanes string
	// IsAborted reports whether the client aborts the write that would arrive at some time. It is nil for the built-in
	// check.
	IsAborted func(arrival time.Duration) bool
}

// Figure returns the picture. It has only the curves if run is nil. The caller adds the caveats to its caption.
func (o MarginAnswer) Figure(run *trace.Log) (*Figure, error) {
	var b marginBody
	curves, err := newRateCurves(o.Sweep, o.Scale, o.Damage, o.Margin)
	if err == nil && run != nil {
		b, err = o.lanes(run, o.IsAborted)
	}
	if err != nil {
		return nil, err
	}
	b.curves, b.remark = curves.marginCurves, o.Remark

	f := newFigure(b)
	f.Width = DoubleColumn
	settings := append([]string{"a margin of " + timetext.Exact(o.Margin)}, o.Settings...)
	// The answer begins a line, so that the picture does not jump when a slider changes the length of the title.
	f.titleClauses = []string{"With " + textutil.Join(settings, "and") + ",", curves.answer()}
	f.Title = f.titleClauses[0] + " " + f.titleClauses[1]

	subject := "aborted writes and destroyed work, at " + textutil.Join(settings, "and")
	parts := partsOf(o.Sweep, abortColumn, o.Damage)
	parts.Doubts = ""
	f.Caption = captionWith(parts, subject, o.AboutLanes, curves.note, curves.unitNote())

	alt := []string{f.Title, o.Remark}
	for _, panel := range curves.panels {
		alt = append(alt, "A curve over the margin shows "+panel.says()+" ("+panel.detail+")")
	}
	f.Alt = canvas.PlainText(sentences(append(alt, b.describeWrites()...)...))
	return f, nil
}

// unitNote says what the rate of the damage refers to.
func (r rateCurves) unitNote() string {
	if r.isYearly {
		return "Years are for one lock"
	}
	return "Losses are per million writes sent"
}
