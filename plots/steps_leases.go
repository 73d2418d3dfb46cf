package plots

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/scene"
	"fence/plots/internal/steplayout"
)

// leaseSteps is a diagram about leases, where durations are the point. It consists of the lease lanes, with a note for
// each step that they do not show, and one sentence below them: the current step or, at the end, the outcome.
type leaseSteps struct {
	d     *steps.Diagram
	shown int // as in steplayout.Body
	lanes chart.Body
}

func newLeaseSteps(d *steps.Diagram, shown int) (chart.Body, error) {
	l, err := NewLanes(d.Leases)
	if err != nil {
		return nil, err
	}
	l.base.Notes, l.base.Source = stepNotes(d), ""
	l.Labels = string(scene.AllLabels) // the steps may refer to any event
	l.From = -1                        // a zero From would leave out the requests at the start
	if shown <= len(d.Steps) {
		at := d.Steps[shown-1].At
		l.Playhead, l.base.Rules = at+1, []scene.Rule{{At: at}}
	}
	l.To = d.Leases.Events[len(d.Leases.Events)-1].At
	if n := len(d.Steps); n > 0 {
		l.To = max(l.To, d.Steps[n-1].At)
	}
	l.To += l.To/25 + 1
	w, err := l.window()
	if err != nil {
		return nil, err
	}
	return &leaseSteps{d: d, shown: shown, lanes: (&chartOnce{l: l, w: w}).body()}, nil
}

// stepNotes returns a note for the stressed step, and for each step that is no event of a lease. The marks of the
// lanes explain the others, and they explain a write even if it is stressed. An event with the field "annotate"
// gets the conclusion of its step as a note.
func stepNotes(d *steps.Diagram) (notes []scene.Note) {
	type moment struct {
		actor string
		at    time.Duration
	}
	kinds := map[moment][]trace.Kind{}
	annotated := map[moment]bool{}
	for _, e := range d.Leases.Events {
		if _, has := e.Get("annotate"); has {
			annotated[moment{e.Actor, e.At}] = true
		}
		kinds[moment{e.Actor, e.At}] = append(kinds[moment{e.Actor, e.At}], e.Kind)
	}
	for i, s := range d.Steps {
		logged := kinds[moment{d.Who(i), s.At}]
		isWrite := slices.Contains(logged, trace.KindApplied) || slices.Contains(logged, trace.KindRefused)
		text := strings.Join(s.Words, "; ")
		switch {
		case !slices.ContainsFunc(logged, scene.Explains), i == d.Stressed && !isWrite:
		case annotated[moment{d.Who(i), s.At}]:
			for _, a := range s.Actions {
				if a.Kind == action.Conclude && slices.Contains(s.Words, a.Words) { // a lesson may hide the words
					text = a.Operands[0]
				}
			}
		default:
			continue
		}
		note := scene.Note{Actor: d.Who(i), At: s.At, Text: canvas.Literal(text), Strong: i == d.Stressed}
		notes = append(notes, note)
	}
	return notes
}

// sentence returns the text below the lanes after a number of steps.
func (b *leaseSteps) sentence(p *canvas.Renderer, width vg.Length, shown int) steplayout.Block {
	text := b.d.Outcome
	if shown <= len(b.d.Steps) {
		text = fmt.Sprintf("%d. %s: %s", shown, b.d.Who(shown-1), strings.Join(b.d.Steps[shown-1].Words, "; "))
	}
	return steplayout.NewParagraphs(p.TextStyle(p.LabelSize, p.Ink), width, text)
}

// sentenceHeight returns the height of the longest sentence, so that the lanes do not move from step to step.
func (b *leaseSteps) sentenceHeight(p *canvas.Renderer, width vg.Length) (height vg.Length) {
	for shown := 1; shown <= len(b.d.Steps)+1; shown++ {
		height = max(height, b.sentence(p, width, shown).Size.Y)
	}
	return height
}

func (b *leaseSteps) Height(p *canvas.Renderer, width vg.Length) vg.Length {
	return b.lanes.Height(p, width) + b.sentenceHeight(p, width)
}

func (b *leaseSteps) Draw(p *canvas.Renderer, c draw.Canvas) {
	width := c.Size().X
	below := b.sentenceHeight(p, width)
	b.lanes.Draw(p, draw.Crop(c, 0, 0, below, 0))
	words := b.sentence(p, width, b.shown)
	words.Write(p, c, p.TextStyle(p.LabelSize, p.Ink), c.Min.Add(vg.Point{Y: below - words.Size.Y/2}), canvas.Left)
}
