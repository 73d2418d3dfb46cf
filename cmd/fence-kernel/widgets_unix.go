//go:build unix

package main

import (
	"crypto/rand"
	"encoding/json"
	"maps"
	"os"
	"strings"

	"fence/internal/notebook/cellserver"
)

// These belong to the protocol of Jupyter's standard widgets, version 2, with the models of ipywidgets 8.
const (
	widgetTarget   = "jupyter.widget"
	widgetMetadata = `{"version":"2.0.0"}` // of comm_open
	widgetViewType = "application/vnd.jupyter.widget-view+json"
	widgetModule   = "@jupyter-widgets/controls"
	baseModule     = "@jupyter-widgets/base"
	widgetVersion  = "2.0.0" // of both modules
)

type object = map[string]any

// widget is one model of the protocol, with its comm. The queue's mutex guards it.
type widget struct {
	id    string
	panel *panel
	state object
	// react is called after a change or a click. It returns the step to ask the program for.
	react func(cause message) cellserver.Step
}

// open creates a widget of a kind such as Button.
func (p *panel) open(cause message, kind string, state object) *widget {
	w := &widget{id: rand.Text(), panel: p, state: object{
		"_model_name": kind + "Model", "_model_module": widgetModule, "_model_module_version": widgetVersion,
		"_view_name": kind + "View", "_view_module": widgetModule, "_view_module_version": widgetVersion}}
	maps.Copy(w.state, state)
	p.widgets[w.id] = w
	p.q.comms.Store(w.id, widgetTarget)
	p.q.publish(cause, "comm_open", object{"comm_id": w.id, "target_name": widgetTarget,
		"data": object{"state": w.state, "buffer_paths": []any{}}})
	return w
}

// MarshalText returns the name by which the state of another widget refers to this one.
func (w *widget) MarshalText() ([]byte, error) { return []byte("IPY_MODEL_" + w.id), nil }

func (w *widget) set(cause message, state object) {
	maps.Copy(w.state, state)
	if w.panel.widgets[w.id] != nil { // it may have been closed during a drawing
		w.panel.q.publish(cause, "comm_msg", object{"comm_id": w.id,
			"data": object{"method": "update", "state": state, "buffer_paths": []any{}}})
	}
}

func cellIDOf(request message) string {
	var metadata struct{ CellID string }
	_ = json.Unmarshal(request.metadata, &metadata) // it is optional
	return metadata.CellID
}

// prepareWidgets closes the panels of a cell that runs again, and tells the next program whether to use widgets. They
// are for the front ends in which the script of nb.Tweak cannot reach the kernel. The caller holds q.mu.
func (q *queue) prepareWidgets(execute message) {
	cell := cellIDOf(execute)
	q.closePanels(execute, func(p *panel) bool { return cell != "" && p.cell == cell })
	os.Remove(q.files.path(cellserver.WidgetsFile))
	isVoila := os.Getenv("VOILA_PREHEAT") != "" // True or False
	if isVoila || strings.HasPrefix(cell, "vscode-") {
		_ = q.files.write(cellserver.WidgetsFile, "") // without it, the cell shows only its first drawing
	}
}

// closePanels closes the comms of the panels that match, and ends their programs. The caller holds q.mu.
func (q *queue) closePanels(cause message, matches func(*panel) bool) {
	var open []*panel
	for _, p := range q.panels {
		if !matches(p) {
			open = append(open, p)
			continue
		}
		q.programs.answer(request{Program: p.Program, End: true})
		for id := range p.widgets {
			q.publish(cause, "comm_close", object{"comm_id": id, "data": object{}})
			q.comms.Delete(id)
		}
		clear(p.widgets)
	}
	q.panels = open
}

// takeWidgetMessage reports whether a client's message is for a widget, and then handles it. Changes take effect in
// the order of their arrival, and only the drawing runs in the background.
func (q *queue) takeWidgetMessage(m message) bool {
	var content struct {
		comm
		Data struct {
			Method string
			State  object
		}
	}
	_ = json.Unmarshal(m.content, &content) // a malformed message names no widget, or no method
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, p := range q.panels {
		w := p.widgets[content.ID]
		if w == nil {
			continue
		}
		q.publishState(m, "busy")
		switch method := content.Data.Method; {
		case m.kind == "comm_close":
			delete(p.widgets, w.id)
			q.closePanels(m, func(other *panel) bool { return other.Program == p.Program })
		case method == "request_state":
			w.set(m, w.state)
		case w.react != nil && (method == "update" || method == "custom"):
			maps.Copy(w.state, content.Data.State)
			// Idle must not wait for the drawing. The client holds back a control's next value until then, and a
			// click on Reset or Export would overtake it.
			p.schedule(m, w.react(m))
		}
		q.publishIdle(m)
		return true
	}
	return false
}

// publishIdle ends a message that was handled out of turn. The caller holds q.mu.
func (q *queue) publishIdle(m message) {
	q.publishState(m, "idle")
	if q.running != nil {
		q.publishState(q.running.request, "busy")
	}
}
