//go:build unix

package main

import (
	"encoding/json"

	"github.com/go-zeromq/zmq4"
)

// askKernelInfo returns GoNB's description of the kernel, with the names of the language that GoNB leaves empty.
// Without them, jupyter console warns and shows no colours. Nothing else may be reading from gonb.
func (c *connection) askKernelInfo(gonb zmq4.Socket) map[string]any {
	c.tell(gonb, "kernel_info_request", map[string]any{})
	info := map[string]any{}
	for wire, err := gonb.Recv(); err == nil; wire, err = gonb.Recv() { // if GoNB has ended, so does the kernel
		if m := c.read(wire.Frames); m.kind == "kernel_info_reply" {
			_ = json.Unmarshal(m.content, &info) // GoNB has encoded it
			break
		}
	}
	if language, ok := info["language_info"].(map[string]any); ok {
		language["pygments_lexer"], language["codemirror_mode"] = "go", "go"
		delete(language, "nbconvert_exporter")
	}
	return info
}

// serveControl answers the requests on the control socket at once, even while a cell runs. GoNB would send its replies
// to the shell socket, where they are lost.
func (q *queue) serveControl(control zmq4.Socket, interrupt func()) {
	for wire, err := control.Recv(); err == nil; wire, err = control.Recv() {
		m := q.conn.read(wire.Frames)
		switch m.kind {
		case "kernel_info_request":
			q.answerControl(control, m, q.info)
		case "interrupt_request":
			interrupt()
			q.answerControl(control, m, map[string]any{"status": "ok"})
		case "shutdown_request":
			var content struct {
				Restart bool `json:"restart"`
			}
			_ = json.Unmarshal(m.content, &content) // the default is not to restart
			q.endPanels(m)
			q.answerControl(control, m, map[string]any{"status": "ok", "restart": content.Restart})
			q.conn.tell(q.gonb, m.kind, content)
		}
	}
}

// answerControl replies to a control request. It publishes the kernel's state only if no cell is running, because
// clients would take idle for the end of that cell.
func (q *queue) answerControl(control sender, request message, content any) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.running == nil {
		q.publishState(request, "busy")
		defer q.publishState(request, "idle")
	}
	_ = control.Send(q.conn.reply(request, content)) // the client may have left
}
