//go:build notebook

package notebooks

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

type object = map[string]any

// editor sends requests as VS Code does, and keeps all that the kernel publishes.
type editor struct {
	*session
	log []published
	ids map[any]any // of the comms, by the description of their widget
}

// expect sends a request, and checks that the kernel publishes some texts. A widget's drawing may come after the
// kernel is idle, so expect polls for it.
func (e *editor) expect(request object, texts ...string) {
	e.t.Helper()
	messages := e.send(request).Published
	isMissing := func(text string) bool { return !strings.Contains(fmt.Sprint(messages), text) }
	for i := 0; i < 600 && request["Kind"] == "comm_msg" && slices.ContainsFunc(texts, isMissing); i++ {
		time.Sleep(100 * time.Millisecond)
		messages = append(messages, e.send(e.to("x", `{}`)).Published...)
	}
	e.log = append(e.log, messages...)
	for _, m := range messages {
		if m.Kind == "comm_open" {
			e.ids[m.Content["data"].(object)["state"].(object)["description"]] = m.Content["comm_id"]
		}
	}
	for _, text := range texts {
		if got := fmt.Sprint(messages); !strings.Contains(got, text) {
			e.t.Errorf("%v: got %.3000s\nwant %q", request, got, text)
		}
	}
}

func (e *editor) execute(cell, code string, texts ...string) {
	e.t.Helper()
	e.expect(object{"Kind": "execute_request", "Content": object{"code": code},
		"Metadata": object{"cellId": "vscode-notebook-cell:/a.ipynb#" + cell}}, texts...)
}

func (e *editor) to(widget, data string) object {
	return object{"Kind": "comm_msg", "Content": object{"comm_id": e.ids[widget], "data": json.RawMessage(data)}}
}

func (e *editor) update(widget, key string, value any) object {
	return e.to(widget, fmt.Sprintf(`{"method": "update", "state": {%q: %v}, "buffer_paths": []}`, key, value))
}

func TestWidgetsFollowTheProtocol(t *testing.T) {
	t.Parallel()
	const cell = `nb.Tweak(func(in nb.Values) []any {
		time.Sleep(20 * time.Millisecond)
		return []any{fmt.Sprintln(word, in.Float("x"), in.Text("menu"), in.Bool("box"))}
	}, nb.Slider("x", -1, 50, 0.1, 2), nb.Selector("menu", "a", "b"), nb.CheckBox("box", false))`
	e := &editor{session: startSession(t), ids: map[any]any{}}
	e.execute("first", `const word = "got"`)
	e.execute("second", cell, "widget-view+json", "run this cell", "Shown for x=2, menu=a, box=false.", "got 2 a false")
	e.expect(e.update("x", "value", "0.30000000000000004"), "got 0.3 a false", "Shown for x=0.3,")
	e.expect(e.update("x", "value", "-1e-17"), "got 0 a false")
	e.expect(e.update("menu", "index", 7), "must be one of a, b")
	e.expect(e.update("menu", "index", 1), "got 0 b false")
	e.expect(e.update("box", "value", true), "got 0 b true")
	for x := range 40 {
		move := e.update("x", "value", x)
		move["Outputs"] = false // so the client does not wait
		e.expect(move)
	}
	e.expect(e.update("x", "value", 40), "got 40 b true")
	e.expect(e.to("x", `{"method": "request_state"}`), "FloatSliderModel", "value:40")
	e.expect(e.to("Reset", `{"method": "custom", "content": {"event": "click"}}`), "got 2 a false", "index:0")
	e.execute("first", `const word = "now"`, "word has changed. Run their cell, [2], again.")
	e.expect(e.update("x", "value", 41))
	e.execute("third", "1") // time for a drawing
	e.execute("second", cell, "comm_close", "now 2 a false")
	if strings.Contains(fmt.Sprint(e.log), "got 41") {
		t.Error("an outdated control has drawn")
	}
	e.expect(object{"Kind": "comm_close", "Content": object{"comm_id": e.ids["x"]}}, "comm_close")
	if open := e.ask(false, "comm_info_request", object{}).Content["comms"].(object); len(open) > 0 {
		t.Errorf("these comms are still open: %v", open)
	}
	e.execute("second", cell)
	e.expect(object{"Control": true, "Kind": "shutdown_request", "Content": object{"restart": true},
		"Outputs": true}, "These controls have ended", "disabled:true")

	log, _ := json.Marshal(e.log) // it has been decoded from JSON
	check := exec.Command(checkout+"/out/_voila/bin/python", "testdata/widget_spec.py")
	check.Stdin = bytes.NewReader(log)
	if said, err := check.CombinedOutput(); err != nil {
		t.Errorf("%v (scripts/needs.sh --install voila installs ipywidgets)\n%s", err, said)
	}
}

// A client holds back a slider's next value until the kernel is idle. If that waited for the drawing, a click would
// overtake the value.
func TestWidgetsAcceptChangesDuringADrawing(t *testing.T) {
	t.Parallel()
	const cell = `t := study.Sweep("margin=0s,1s", "trials=10")
	nb.Tweak(func(in nb.Values) []any {
		for {
			if _, err := os.Stat("hold"); err != nil {
				return []any{t.Plot("margin", "abort_pct")}
			}
			time.Sleep(10 * time.Millisecond)
		}
	}, nb.Slider("x", 0, 9, 1, 0))`
	e := &editor{session: startSession(t), ids: map[any]any{}}
	e.execute("first", cell, "Export PNG")
	hold := filepath.Join(e.dir, "hold")
	if err := os.WriteFile(hold, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	e.expect(e.update("x", "value", 1), "Drawing")
	for x := 2; x <= 9; x++ {
		e.expect(e.update("x", "value", x))
	}
	e.expect(e.to("Export PNG", `{"method": "custom", "content": {"event": "click"}}`))
	if err := os.Remove(hold); err != nil {
		t.Fatal(err)
	}
	const drawing, export = "Shown for x=9.", "-x-9"
	e.expect(e.to("x", `{}`), drawing, export)
	if log := fmt.Sprint(e.log); strings.Index(log, export) < strings.Index(log, drawing) {
		t.Error("the export has overtaken the drawing, which erases its note")
	}
}
