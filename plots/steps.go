package plots

import (
	"fmt"
	"strings"

	"fence/fencekit/steps"
	"fence/plots/internal/canvas"
	"fence/plots/internal/steplayout"
)

// mostStepLanes is how many lanes a diagram of steps may have.
const mostStepLanes = 32

// Steps draws a run as a teacher would: a dot for each step in a column of its own, with its reason, straight labelled
// arrows, a bar for each state, and a line for the cut of each snapshot. Requests, replies, announcements and
// application messages each have a style, which follows from the name of the message type. Steps that do not fit one
// row go on in the next. A diagram about leases is drawn as [Lanes] by time, with a note for each step that their marks
// do not show.
func Steps(d *steps.Diagram) (*Figure, error) {
	all, err := StepByStep(d)
	if err != nil {
		return nil, err
	}
	return all[len(all)-1], nil
}

// StepByStep returns the figure of [Steps] as it is after each step, with that step stressed, and last the whole
// figure. Nothing moves from one to the next.
func StepByStep(d *steps.Diagram) ([]*Figure, error) {
	if err := checkSteps(d); err != nil {
		return nil, pkg.In("steps").Errorf("%w", err)
	}
	shared := &steplayout.Cache{Diagram: d}
	var text strings.Builder
	for i := range d.Steps {
		fmt.Fprintf(&text, "Step %d, %s: %s. ", i+1, d.Who(i), d.Sentence(i))
	}
	alt := strings.Join(strings.Fields(text.String()+d.Outcome), " ")
	var all []*Figure
	for shown := 1; shown <= len(d.Steps)+1; shown++ {
		f := newFigure(&steplayout.Body{Cache: shared, Shown: shown})
		f.ofOneRun = true
		if d.Leases != nil {
			var err error
			if f.body, err = newLeaseSteps(d, shown); err != nil {
				return nil, err
			}
		}
		f.Title, f.Alt = canvas.Literal(d.Title), alt
		f.widen(DoubleColumn)
		all = append(all, f)
	}
	return all, nil
}

// checkSteps refuses a diagram that is too large, or that refers to what it does not have.
func checkSteps(d *steps.Diagram) error {
	if len(d.Lanes) == 0 || len(d.Lanes) > mostStepLanes || len(d.Steps) > steps.Most {
		return fmt.Errorf("%d lanes and %d steps: need 1 to %d lanes and at most %d steps", len(d.Lanes), len(d.Steps),
			mostStepLanes, steps.Most)
	}
	fits := true
	among := func(least, n int, values ...int) {
		for _, v := range values {
			fits = fits && least <= v && v < n
		}
	}
	for _, s := range d.Steps {
		among(steps.None, len(d.Lanes), s.Lane)
	}
	for _, m := range d.Messages {
		among(0, len(d.Lanes), m.To)
		among(0, len(d.Steps), m.Sent)
		among(steps.None, len(d.Steps), m.Received, m.LostAfter)
		fits = fits && (m.Received == steps.None || m.Received > m.Sent)
	}
	for _, s := range d.States {
		among(0, len(d.Lanes), s.Lane)
		among(steps.None, len(d.Steps), s.From, s.To)
	}
	if d.Graph != nil {
		for _, e := range d.Graph.Edges {
			among(0, len(d.Graph.Nodes), e.From, e.To)
		}
	}
	if !fits {
		return fmt.Errorf("the diagram refers to a lane, a step or a node that it does not have, " +
			"or a message goes backwards")
	}
	return nil
}
