//go:build notebook

package notebooks

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// atCursor returns the content of a request for a cell whose cursor is at |.
func atCursor(cell string) map[string]any {
	before, after, _ := strings.Cut(cell, "|")
	return map[string]any{"code": before + after, "cursor_pos": utf8.RuneCountInString(before)}
}

// completes checks that Tab offers a match with which the text before the cursor ends in want.
func (s *session) completes(cell, want string) {
	s.t.Helper()
	reply := s.ask(false, "complete_request", atCursor(cell)).Content
	matches, _ := reply["matches"].([]any)
	start, _ := reply["cursor_start"].(float64)
	kept := string([]rune(cell)[:int(start)])
	gives := func(match any) bool { return strings.HasSuffix(fmt.Sprint(kept, match), want) }
	if !slices.ContainsFunc(matches, gives) || reply["cursor_end"] != float64(atCursor(cell)["cursor_pos"].(int)) {
		s.t.Errorf("Tab in %s gives %v, want %s", cell, reply, want)
	}
}

// explains checks that Shift-Tab shows a text.
func (s *session) explains(cell, want string) {
	s.t.Helper()
	reply := s.ask(false, "inspect_request", atCursor(cell)).Content
	if reply["found"] != true || !strings.Contains(fmt.Sprint(reply["data"]), want) {
		s.t.Errorf("Shift-Tab in %s gives %v, want %s", cell, reply, want)
	}
}

func TestTabAndShiftTab(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.completes("study.|", "study.Sweep")
	s.completes("distuv.|", "distuv.Normal")
	s.completes("%%\noptimize.|", "optimize.Minimize")
	s.completes("_ = \"😀\" + strings.ToU|", "strings.ToUpper")
	s.completes(`study.Sweep("mar|")`, `("margin=`)
	s.completes(`study.SweepFamily(&election.Family, "lo|`, ` "loss=`)
	s.explains("strings.Cut(|", "Cut slices s around")
	s.explains("%ls|", "GoNB")
	s.run(cellCase{code: `t := study.Sweep("margin=0s,1s", "trials=10")`})
	s.completes("t.|", "t.Plot")
	s.completes(`t.Where("posture", "check").Plot("margin", "abo|`, ` "abort_pct`)
	s.explains(`t.Plot("mar|gin", "x")`, "Plot(x string")
}

func TestEveryRequestIsAnswered(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	const shell, control = false, true
	for _, c := range []struct {
		control             bool
		kind, content, want string
	}{
		{shell, "execute", `{"code": "", "silent": true}`, `"execution_count":0`},
		{shell, "execute", `{"code": "!echo a"}`, `"execution_count":1`},
		{shell, "execute", `{"code": "!echo b"}`, `"execution_count":2`},
		{shell, "is_complete", `{"code": "x := 1"}`, `{"status":"complete"}`},
		{shell, "is_complete", `{"code": "for {"}`, `{"indent":"    ","status":"incomplete"}`},
		{shell, "history", `{"hist_access_type": "tail", "n": 1}`, `{"history":[[1,2,"!echo b"]],"status":"ok"}`},
		{shell, "comm_info", `{}`, `{"comms":{},"status":"ok"}`},
		{shell, "complete", `{}`, `"matches":[]`},
		{shell, "inspect", `{"code": "%", "cursor_pos": 99}`, `"status":"ok"`},
		{shell, "kernel_info", `{}`, `"pygments_lexer":"go"`},
		{control, "kernel_info", `{}`, `"pygments_lexer":"go"`},
		{control, "interrupt", `{}`, `{"status":"ok"}`},
		{control, "shutdown", `{"restart": false}`, `{"restart":false,"status":"ok"}`},
	} {
		var content map[string]any
		if err := json.Unmarshal([]byte(c.content), &content); err != nil {
			t.Fatal(err)
		}
		a := s.ask(c.control, c.kind+"_request", content)
		got, _ := json.Marshal(a.Content) // it has been decoded from JSON
		if a.Kind != c.kind+"_reply" || !strings.Contains(string(got), c.want) {
			t.Errorf("%s %s: got %s %s, want %s", c.kind, c.content, a.Kind, got, c.want)
		}
	}
}
