package history

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/trace"
)

// errLocks says that a history has an operation on a lock where a transaction was expected.
var errLocks = errors.New("a history of locks")

// lockVerb returns begin for an f that takes a lock, end for one that gives it back, and otherwise "".
func lockVerb(f string) trace.Kind {
	switch strings.ReplaceAll(f, "_", "-") {
	case "acquire", "try-acquire", "lock", "try-lock":
		return trace.KindBegin
	case "release", "unlock":
		return trace.KindEnd
	}
	return ""
}

// holds turns a Jepsen history of locks into the shortest holds that agree with it, so that any overlap is certain.
type holds struct {
	log   trace.Log
	now   time.Duration
	asked map[string]string // the lock, by client
	known map[string]bool   // locks that somebody has asked for
}

func readLocks(text string, each func(string, func(int, any) error) error) (*trace.Log, error) {
	h := holds{asked: map[string]string{}, known: map[string]bool{}}
	if err := each(text, h.take); err != nil {
		return nil, err
	}
	if len(h.log.Events) == 0 {
		return nil, errors.New("line 1: no operation of this Jepsen history of locks succeeds: must have an acquire of type ok")
	}
	h.log.Header = trace.Header{Family: "lease", Remarks: []string{fmt.Sprintf("a process holds a lock from the ok of its acquire until "+
		"it invokes the release; the value of an invocation names the lock (%d in all)", len(h.known))}}
	return &h.log, nil
}

func (h *holds) take(line int, value any) error {
	entry, _ := value.(map[string]any)
	if keyword(entry["process"]) == "nemesis" {
		return nil
	}
	client, kind, verb := "client"+keyword(entry["process"]), keyword(entry["type"]), lockVerb(keyword(entry["f"]))
	if ns, err := strconv.ParseInt(textOf(entry["time"]), 10, 64); err == nil {
		h.now = max(h.now, time.Duration(ns))
	} else {
		h.now++ // only the order is known
	}
	lock, result := entry["value"], entry["value"]
	if pair, _ := lock.([]any); len(pair) == 2 { // of jepsen.independent
		lock, result = pair[0], pair[1]
	}
	switch name := textOf(lock); {
	case verb == "" || entry["process"] == nil || !slices.Contains([]string{"invoke", "ok", "fail", "info"}, kind):
		return fmt.Errorf("this is a Jepsen history of locks, and an operation is %.60q: must have a process, a type, "+
			"and the f acquire or release", textOf(value))
	case kind == "invoke" && verb == trace.KindBegin:
		h.asked[client], h.known[name] = name, true
	case kind == "invoke" && name != "" && !h.known[name] && h.known[""]:
		return fmt.Errorf("nobody acquires %.40q: the value of an invocation must be the lock's name, or nil", name)
	case kind == "invoke":
		h.log.Add(h.now, client, verb, trace.S("lock", cmp.Or(name, h.asked[client], "lock"))).Line = line
	case kind == "ok" && verb == trace.KindBegin && textOf(result) != "false":
		h.log.Add(h.now, client, verb, trace.S("lock", cmp.Or(h.asked[client], "lock"))).Line = line
	}
	return nil
}
