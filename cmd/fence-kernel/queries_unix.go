//go:build unix

package main

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"fence/cmd/fence-kernel/internal/cells"
)

// queries are the shell requests that the relay answers itself, in turn with the cells. A function returns the content
// of the reply without its status, or nil to leave the request to GoNB. It is called while no cell runs.
var queries = map[string]func(q *queue, request message) map[string]any{
	"complete_request":    (*queue).complete,
	"inspect_request":     (*queue).inspect,
	"is_complete_request": (*queue).isComplete,
	"history_request":     (*queue).listInputs,
	"comm_info_request":   (*queue).listComms,
}

// answerQuery answers the running request, which is one of the queries, and starts the next.
func (q *queue) answerQuery(e *execution) {
	const failed = "The kernel could not analyze this cell. Its log has the details."
	content := map[string]any{"status": "error", "ename": errorName, "evalue": failed, "traceback": []string{failed}}
	survive(func() { content = queries[e.request.kind](q, e.request) })
	q.mu.Lock()
	defer q.mu.Unlock()
	if content == nil {
		code, offset := cursorOf(e.request)
		_ = q.gonb.Send(q.conn.withContent(e.request, map[string]any{"code": code, // GoNB panics if a field is missing
			"cursor_pos": utf8.RuneCountInString(code[:offset]), "detail_level": 0}))
	} else {
		if content["status"] == nil {
			content["status"] = "ok"
		}
		q.answerAtOnce(e.request, content)
	}
	q.running = nil
	q.startNext()
}

// warmUpDelay is how long a kernel must be idle after its start before it prepares for Tab. A client that runs a whole
// notebook has sent its first cell by then.
const warmUpDelay = time.Second

// warmUp lists the packages and finds their export data, which would delay the first Tab by most of a second. It
// does not hold up the queue: a console that waits a second for is_complete_reply never asks again.
func (q *queue) warmUp() {
	q.mu.Lock()
	isUnused := len(q.inputs) == 0
	q.mu.Unlock()
	if isUnused {
		const code = "study."
		survive(func() { new(cells.History).Complete(code, len(code), q.library) })
	}
}

// cursorOf returns the code of a request, and its cursor as a byte offset. Jupyter counts code points.
func cursorOf(request message) (code string, offset int) {
	var content struct {
		Code   string `json:"code"`
		Cursor *int   `json:"cursor_pos"`
	}
	_ = json.Unmarshal(request.content, &content) // a field that is missing or malformed keeps its default
	runes := []rune(content.Code)
	if content.Cursor != nil {
		runes = runes[:min(max(*content.Cursor, 0), len(runes))]
	}
	return content.Code, len(string(runes))
}

func (q *queue) complete(request message) map[string]any {
	code, offset := cursorOf(request)
	matches, from := q.history.Complete(code, offset, q.library)
	return map[string]any{"matches": append([]string{}, matches...), "metadata": map[string]any{},
		"cursor_start": utf8.RuneCountInString(code[:from]), "cursor_end": utf8.RuneCountInString(code[:offset])}
}

func (q *queue) inspect(request message) map[string]any {
	code, offset := cursorOf(request)
	if strings.HasPrefix(code[strings.LastIndex(code[:offset], "\n")+1:], "%") && !cells.InCode(code, offset) {
		return nil // GoNB explains its commands
	}
	data := map[string]string{}
	if text := q.history.Inspect(code, offset, q.library); text != "" {
		data["text/plain"] = text
	}
	return map[string]any{"found": len(data) > 0, "data": data, "metadata": map[string]any{}}
}

func (q *queue) isComplete(request message) map[string]any {
	code, _ := cursorOf(request)
	state, indent := cells.CompletenessOf(code)
	if state == cells.Incomplete {
		return map[string]any{"status": state, "indent": indent}
	}
	return map[string]any{"status": state}
}

// session is the number of the only session in the history, since the kernel stores none.
const session = 1

// historyRequest is the content of a history_request.
type historyRequest struct {
	Access  string `json:"hist_access_type"` // tail, range or search
	Output  bool   `json:"output"`
	Session int    `json:"session"` // 0 is the current one
	Start   int    `json:"start"`
	Stop    int    `json:"stop"` // exclusive; 0 is the end
	N       *int   `json:"n"`
	Pattern string `json:"pattern"`
	Unique  bool   `json:"unique"`
}

// selectFrom returns the execution counts of the inputs that the request asks for. The first input has the count 1.
func (r historyRequest) selectFrom(inputs []string) (counts []int) {
	glob := strings.NewReplacer(`\*`, ".*", `\?`, ".").Replace(regexp.QuoteMeta(r.Pattern))
	pattern := regexp.MustCompile("(?s)^" + glob + "$")
	seen := map[string]bool{}
	for i, input := range slices.Backward(inputs) {
		wanted := r.N == nil || len(counts) < *r.N
		switch r.Access {
		case "range":
			wanted = (r.Session == 0 || r.Session == session) && i+1 >= r.Start && (r.Stop == 0 || i+1 < r.Stop)
		case "search":
			wanted = wanted && (r.Pattern == "" || pattern.MatchString(input)) && !(r.Unique && seen[input])
		}
		if wanted {
			counts = append(counts, i+1)
			seen[input] = true
		}
	}
	slices.Reverse(counts)
	return counts
}

func (q *queue) listInputs(request message) map[string]any {
	var r historyRequest
	_ = json.Unmarshal(request.content, &r) // a field that is missing or malformed keeps its default
	entries := [][]any{}
	for _, count := range r.selectFrom(q.inputs) {
		var entry any = q.inputs[count-1]
		if r.Output {
			entry = []any{entry, nil} // outputs are not kept
		}
		entries = append(entries, []any{session, count, entry})
	}
	return map[string]any{"history": entries}
}

// comm holds the fields of comm_open, comm_close and comm_info_request that the relay reads.
type comm struct {
	ID     string `json:"comm_id,omitempty"`
	Target string `json:"target_name"`
}

// gonbTarget is the only target to which a client may open a comm. GoNB's widgets use it.
const gonbTarget = "gonb_comm"

// refusesComm reports whether a client's message opens a comm to an unknown target. It then closes that comm, as the
// protocol requires.
func (q *queue) refusesComm(m message) bool {
	var c comm
	if m.kind != "comm_open" || json.Unmarshal(m.content, &c) != nil || c.Target == gonbTarget {
		return false
	}
	q.publish(m, "comm_close", map[string]any{"comm_id": c.ID, "data": struct{}{}})
	return true
}

// trackComm records that a client or GoNB has opened or closed a comm. It ignores other messages.
func (q *queue) trackComm(m message) {
	var c comm
	if m.kind != "comm_open" && m.kind != "comm_close" || json.Unmarshal(m.content, &c) != nil {
		return
	}
	if m.kind == "comm_open" {
		q.comms.Store(c.ID, c.Target)
	} else {
		q.comms.Delete(c.ID)
	}
}

func (q *queue) listComms(request message) map[string]any {
	var wanted comm
	_ = json.Unmarshal(request.content, &wanted) // the target is optional
	comms := map[string]comm{}
	for id, target := range q.comms.Range {
		if wanted.Target == "" || target == wanted.Target {
			comms[id.(string)] = comm{Target: target.(string)}
		}
	}
	return map[string]any{"comms": comms}
}
