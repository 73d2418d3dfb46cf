//go:build unix

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/display"
	"fence/internal/notebook/cellserver"
)

// restDelay is how long the controls must rest before a picture is drawn again at full resolution.
const restDelay = 500 * time.Millisecond

const endedNote = "These controls have ended. Run the cell again."

// viewHTML wraps a later drawing, and hides the first by its class. An HTML widget runs no script elements, which
// precomputed sliders need, so the load event inserts them again.
const viewHTML = `<div class="fence-view jp-RenderedHTMLCommon" style="line-height:normal">
<style onload="for (const s of this.parentNode.querySelectorAll('script'))
s.replaceWith(document.createRange().createContextualFragment(s.outerHTML))">
.%s { display: none } .fence-view img { max-width: 100%%; height: auto }
.fence-view.jp-RenderedHTMLCommon table { margin-left: 0 }</style>%s</div>`

// panel holds the widgets of one call of nb.Tweak. The queue's mutex guards it: the caller of every method but
// draw holds q.mu.
type panel struct {
	cellserver.Panel
	q                   *queue
	cell                string             // the front end's ID, if it has sent one
	widgets             map[string]*widget // by the ID of their comm
	inputs, buttons     []*widget
	toolbar, note, view *widget
	outdated            string        // why the controls have stopped
	drawn               chan struct{} // closed when the last scheduled step is done; nil before the first
}

// takePanel reports whether an output describes a panel. It then publishes the widgets instead.
func (q *queue) takePanel(cause, output message) bool {
	var content struct{ Data object }
	_ = json.Unmarshal(output.content, &content) // GoNB has encoded it
	text, _ := content.Data[cellserver.PanelType].(string)
	p := &panel{q: q, cell: cellIDOf(cause), widgets: map[string]*widget{}}
	if json.Unmarshal([]byte(text), &p.Panel) != nil {
		return false
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.panels = append(q.panels, p)
	delete(content.Data, cellserver.PanelType)
	content.Data[widgetViewType] = object{"model_id": p.build(cause).id, "version_major": 2, "version_minor": 0}
	_ = q.iopub.Send(q.conn.withContent(output, object{"data": content.Data})) // it only enqueues
	return true
}

// build opens all widgets, and returns the outermost.
func (p *panel) build(cause message) *widget {
	// The default width leaves a slider with a long label no track.
	layout := p.open(cause, "Layout", object{"width": "auto", "max_width": "50em",
		"_model_module": baseModule, "_view_module": baseModule})
	for _, c := range p.Controls {
		kind, style, state := modelOf(c)
		state["description"] = c.Label
		if display.HasMathDelimiter(c.Label) {
			state["description"], state["description_allow_html"] = labelWithoutMath(c.Label), true
		}
		state["layout"] = layout
		state["style"] = p.open(cause, style, object{"description_width": "initial", // or long labels are cut off
			"_view_name": "StyleView", "_view_module": baseModule})
		input := p.open(cause, kind, state)
		input.react = func(message) cellserver.Step { return p.step() }
		p.inputs = append(p.inputs, input)
	}
	p.buttons = []*widget{p.open(cause, "Button", object{"description": "Reset"})}
	p.buttons[0].react = p.reset
	for _, format := range p.Formats {
		export := p.open(cause, "Button", object{"description": "Export " + strings.ToUpper(format)})
		export.react = func(message) cellserver.Step {
			return cellserver.Step{Tweak: p.Tweak, Values: p.step().Values, Resting: true, Export: format}
		}
		p.buttons = append(p.buttons, export)
	}
	shown := p.buttons[:1]
	if p.HasFigures {
		shown = p.buttons
	}
	p.toolbar = p.open(cause, "HBox", object{"children": shown})
	// The note's line is reserved, so that a note does not push the drawing down.
	noteLayout := p.open(cause, "Layout", object{"min_height": "var(--jp-widgets-inline-height, 28px)",
		"_model_module": baseModule, "_view_module": baseModule})
	p.note = p.open(cause, "HTML", object{"value": "", "layout": noteLayout})
	p.view = p.open(cause, "HTML", object{"value": ""})
	return p.open(cause, "VBox", object{"children": slices.Concat(p.inputs, []*widget{p.toolbar, p.note, p.view})})
}

// labelWithoutMath returns a label as HTML that is not typeset. The widgets' sanitizer would escape the text between
// two literal delimiters again, so these become character references.
func labelWithoutMath(label string) string {
	text := strings.NewReplacer("$", "&#36;", `\`, "&#92;").Replace(html.EscapeString(label))
	return `<span class="` + display.NoMathJax + `">` + text + "</span>"
}

// modelOf returns the kinds of a control's widget and of its style, and the widget's initial state.
func modelOf(c cellserver.Control) (kind, style string, state object) {
	switch {
	case c.Options != nil:
		return "Dropdown", "DescriptionStyle", object{"_options_labels": c.Options, "index": 0.0}
	case c.Step == 0:
		return "Checkbox", "CheckboxStyle", object{"value": c.Initial == "true", "indent": false}
	}
	value, _ := strconv.ParseFloat(c.Initial, 64) // the program has checked it
	return "FloatSlider", "SliderStyle",
		object{"value": value, "min": c.Min, "max": c.Max, "step": c.Step, "readout_format": readoutFormat(c)}
}

// readoutFormat returns a format with the decimals that a slider's positions need, up to four digits of its step.
func readoutFormat(c cellserver.Control) string {
	most, decimals := max(0, 4-int(math.Log10(c.Step))), 0
	for _, x := range []float64{c.Min, c.Step} {
		_, fraction, _ := strings.Cut(strconv.FormatFloat(x, 'f', most, 64), ".")
		decimals = max(decimals, len(strings.TrimRight(fraction, "0")))
	}
	return fmt.Sprintf(".%df", decimals)
}

// valueOf returns the value in a widget's state as an HTML control would give it. The program rejects an invalid one.
func valueOf(c cellserver.Control, state object) string {
	if i, ok := state["index"].(float64); ok && i >= 0 && i < float64(len(c.Options)) {
		return c.Options[int(i)]
	}
	x, ok := state["value"].(float64)
	if !ok {
		return fmt.Sprint(state["value"])
	}
	// The slider adds up its steps with rounding errors.
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'f', max(0, 6-int(math.Log10(c.Step))), 64), 64)
	x = cmp.Or(x, 0) // not -0
	return strconv.FormatFloat(min(max(x, c.Min), c.Max), 'f', -1, 64)
}

// step returns the request for a quick drawing of the current values.
func (p *panel) step() cellserver.Step {
	s := cellserver.Step{Tweak: p.Tweak, Labelled: true}
	for i, c := range p.Controls {
		s.Values = append(s.Values, valueOf(c, p.inputs[i].state))
	}
	return s
}

func (p *panel) reset(cause message) cellserver.Step {
	for i, c := range p.Controls {
		_, _, state := modelOf(c)
		p.inputs[i].set(cause, state)
	}
	return p.step()
}

// schedule draws a step in the background, after all earlier ones. In any other order, a drawing could erase the
// note of a later export.
func (p *panel) schedule(cause message, s cellserver.Step) {
	previous, done := p.drawn, make(chan struct{})
	p.drawn = done
	go func() {
		defer close(done)
		if previous != nil {
			<-previous
		}
		p.draw(cause, s)
	}()
}

// draw shows the program's answer to a step, unless the controls have moved on.
func (p *panel) draw(cause message, s cellserver.Step) {
	p.q.mu.Lock()
	defer p.q.mu.Unlock()
	if s.Export == "" && !slices.Equal(s.Values, p.step().Values) {
		return
	}
	encoded, _ := json.Marshal(s)           // texts and numbers cannot fail
	waiting := !s.Resting || s.Export != "" // a sharper copy of the same picture needs no note
	time.AfterFunc(restDelay, func() {
		p.q.mu.Lock()
		defer p.q.mu.Unlock()
		if waiting {
			p.say(cause, "Drawing …")
		}
	})
	p.q.mu.Unlock() // cells run meanwhile
	r := p.q.answerPage(request{Program: p.Program, Step: encoded})
	p.q.mu.Lock()
	waiting = false
	switch {
	case !r.Alive:
		p.say(cause, cmp.Or(r.Outdated, endedNote))
	case s.Export != "":
		p.note.set(cause, object{"value": r.HTML})
	default:
		p.show(cause, s, r.HTML)
	}
}

// show replaces the drawing. If that is a quick one with a picture, a sharp one follows.
func (p *panel) show(cause message, s cellserver.Step, drawing string) {
	p.view.set(cause, object{"value": fmt.Sprintf(viewHTML, p.Class, drawing)})
	if s.Resting {
		return
	}
	p.say(cause, p.outdated)
	if !strings.Contains(drawing, "<img") {
		return
	}
	if !p.HasFigures {
		p.HasFigures = true
		p.toolbar.set(cause, object{"children": p.buttons})
	}
	s.Resting = true
	time.AfterFunc(restDelay, func() {
		p.q.mu.Lock()
		defer p.q.mu.Unlock()
		p.schedule(cause, s)
	})
}

func (p *panel) say(cause message, text string) {
	if escaped := html.EscapeString(text); p.note.state["value"] != escaped {
		p.note.set(cause, object{"value": escaped})
	}
}

// checkOutdated tells the reader that a cell has changed what the controls use, or redraws if it has undone that.
func (p *panel) checkOutdated(cause message) {
	before := p.outdated
	p.outdated = p.q.history.Outdated(p.q.controls[p.Program])
	if p.outdated != "" {
		p.say(cause, p.outdated)
	} else if before != "" {
		p.schedule(cause, p.step())
	}
}

// endPanels disables all widgets before the kernel exits. A front end does not connect them to the next kernel.
func (q *queue) endPanels(cause message) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, p := range q.panels {
		p.outdated = endedNote // a drawing in progress must not erase it
		p.say(cause, endedNote)
		for _, w := range slices.Concat(p.inputs, p.buttons) {
			w.set(cause, object{"disabled": true})
		}
	}
}
