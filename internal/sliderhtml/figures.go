package sliderhtml

import (
	"cmp"
	"errors"
	"fmt"
	"html"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
)

// StateColumn is the name of a frame's column that numbers the state of each row, from 0. A chart of such a frame has
// the scales, styles and legend of all rows, but draws the rows of one state; see plots.Figure.InState.
const StateColumn = "\x00state"

// A Figure can be drawn as one state of a slider. *plots.Figure implements it.
type Figure interface {
	SliderPicture() (Picture, error)
}

// ErrStates marks the error of a figure that has sliders. Any other figure refuses the format html too, but harmlessly.
var ErrStates = errors.New("cannot draw the states of the sliders")

// An Embedder is a figure that nb.Tweak shows, and that can stand in for the controls where there is no kernel.
type Embedder interface {
	// EmbedStates returns HTML with a slider for each control.
	EmbedStates() (string, error)
}

// Draw returns a state with one picture for each of the figures. It draws them in parallel.
func Draw[F Figure](figures []F) ([]State, error) {
	states, errs := make([]State, len(figures)), make([]error, len(figures))
	var next atomic.Int64
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for i := int(next.Add(1)) - 1; i < len(figures); i = int(next.Add(1)) - 1 {
				picture, err := drawOne(figures[i])
				states[i].Pictures, errs[i] = []Picture{picture}, err
				if err != nil {
					return
				}
			}
		})
	}
	workers.Wait()
	return states, cmp.Or(errs...)
}

// drawOne turns a panic, as of a user's overlay, into an error. On a worker it would end the program behind a control.
func drawOne(figure Figure) (p Picture, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic while drawing a figure: %v", r)
		}
	}()
	return figure.SliderPicture()
}

// Figure returns the HTML of a set of single pictures: the controls, the picture and, below it, the states' fragments.
func (s *Set) Figure() (string, error) {
	note := ""
	if len(s.Sliders) > 0 {
		note = " <small>(sliders appear in a trusted notebook, or wherever scripts run)</small>"
	}
	var body strings.Builder
	body.WriteString(s.controls(note) + s.Picture(0))
	for i := range s.start().HTML {
		body.WriteString("<p>" + s.HTML(i) + "</p>")
	}
	return s.Wrap(body.String())
}

// Page returns a complete web page around the result of [Set.Wrap]. The title is plain text.
func Page(title, wrapped string) string {
	return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; script-src ` + ScriptHash() +
		`; style-src 'unsafe-inline'">
<title>` + html.EscapeString(title) + `</title>
<style>
:root { color-scheme: light dark }
body { max-width: 54em; margin: auto; padding: 1em; font: 16px/1.5 system-ui, sans-serif; overflow-wrap: break-word }
p { font-size: 14px }
</style>
` + wrapped + "</html>\n"
}
