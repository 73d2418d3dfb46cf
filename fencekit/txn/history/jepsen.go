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
	"fence/internal/lists"
)

// call is a transaction as its client saw it: an invocation and its completion.
type call struct {
	name, process string
	line          int
	at            time.Duration
	status        Status
	steps         []*step
	completed     bool // an invocation that a later call stands for
}

// step is what Elle calls a micro-operation.
type step struct {
	call   *call
	f, key string   // f is r, w or append
	values []string // the one that is written, or those that are read
	list   bool     // it appends, or reads a vector
	own    *step    // the last write of the key by its transaction before it

	rank    int   // of an append: its place in the list, from 1, if a read shows it
	saw     *step // of a read
	anomaly string
}

// observer collects the calls of a Jepsen history.
type observer struct {
	calls   []*call
	invoked map[string]*call // by process
	named   map[string]bool
	entries int
	now     time.Duration
}

func readJepsen(text string, each func(string, func(int, any) error) error) (*trace.Log, error) {
	o := &observer{invoked: map[string]*call{}, named: map[string]bool{}}
	if err := each(text, o.take); errors.Is(err, errLocks) {
		return readLocks(text, each)
	} else if err != nil {
		return nil, err
	}
	calls := slices.DeleteFunc(o.calls, func(c *call) bool { return c.completed })
	if len(calls) == 0 {
		return nil, errors.New("line 1: this Jepsen history has no operation of a client: must have a transaction")
	}
	if err := infer(calls); err != nil {
		return nil, err
	}
	l, events := newLog(), len(calls)
	for _, c := range calls {
		events += len(c.steps)
	}
	l.Events = make([]trace.Event, 0, events)
	for _, c := range calls {
		c.record(l)
	}
	return l, nil
}

// textOf returns a value of EDN or JSON as text; "" only for nil.
func textOf(value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case string:
		return cmp.Or(v, `""`)
	}
	return fmt.Sprint(value)
}

// keyword is textOf without the colon that some converters to JSON keep.
func keyword(value any) string { return strings.TrimPrefix(textOf(value), ":") }

func (o *observer) take(line int, value any) error {
	entry, isMap := value.(map[string]any)
	if !isMap {
		return fmt.Errorf("%.40q is no operation: must be a map with type, process and value", textOf(value))
	}
	kind, index := keyword(entry["type"]), cmp.Or(textOf(entry["index"]), strconv.Itoa(o.entries))
	c := &call{name: cmp.Or(textOf(entry["fence/txn"]), "T"+index), process: keyword(entry["process"]), line: line}
	if o.entries++; c.process == "nemesis" {
		return nil
	}
	if ns, err := strconv.ParseInt(textOf(entry["time"]), 10, 64); err == nil {
		o.now = max(o.now, time.Duration(ns)) // only pictures use it
	}
	c.at = o.now
	invoked := o.invoked[c.process]
	delete(o.invoked, c.process)
	switch kind {
	case "invoke":
		o.invoked[c.process], invoked = c, nil // one that is still open stays so
	case "ok":
		c.status = Committed
	case "fail":
		c.status = Aborted
	case "info":
	default:
		return fmt.Errorf("%s has the type %.40q: must be invoke, ok, fail or info", c.name, kind)
	}
	if invoked != nil {
		invoked.completed, c.steps = true, invoked.steps
		delete(o.named, invoked.name)
	}
	if o.named[c.name] || c.name == Initial || c.name == unknown {
		return fmt.Errorf("the name %s is taken: each operation must have a unique index", c.name)
	}
	o.named[c.name], o.calls = true, append(o.calls, c)
	if invoked != nil && kind != "ok" {
		return nil // its value need not repeat the request
	}
	return c.setSteps(keyword(entry["f"]), entry["value"])
}

// setSteps keeps the writes of a transaction, and its reads if it succeeded: those of others have no result.
func (c *call) setSteps(f string, value any) error {
	all, isList := value.([]any)
	if !isList {
		return c.notATransaction(f, value)
	}
	c.steps = nil
	for _, one := range all {
		parts, _ := one.([]any)
		if len(parts) != 3 || parts[1] == nil || !slices.Contains([]string{"r", "w", "append"}, keyword(parts[0])) {
			return c.notATransaction(f, one)
		}
		s := &step{f: keyword(parts[0]), key: textOf(parts[1])}
		if elements, isList := parts[2].([]any); isList && s.f == "r" {
			s.values, s.list = lists.Map(elements, textOf), true
		} else if parts[2] != nil {
			s.values, s.list = []string{textOf(parts[2])}, s.f == "append"
		} else if s.f != "r" {
			return fmt.Errorf("%s writes nil to %s: must write a value, since nil is the initial state", c.name, s.key)
		}
		if s.f != "r" || c.status == Committed {
			c.steps = append(c.steps, s)
		}
	}
	return nil
}

func (c *call) notATransaction(f string, value any) error {
	const form = "a vector of [:r key value], [:w key value] and [:append key value]"
	of := "other operations"
	switch {
	case f == "txn" || f == "":
		return fmt.Errorf("%s has %.40s in its value: must be %s", c.name, cmp.Or(textOf(value), "nil"), form)
	case lockVerb(f) != "":
		return errLocks
	case strings.Contains(f, "acquire") || strings.Contains(f, "release") || strings.Contains(f, "lock"):
		of = "locks"
	case f == "read" || f == "write" || f == "cas":
		of = "a plain register"
	}
	return fmt.Errorf("this is a Jepsen history of %s (:f :%s), which is for a linearizability checker such as `fence-live linear FILE`; "+
		"here it must be one of transactions, where each value is %s", of, f, form)
}

// record adds the events of a transaction, all at its completion.
func (c *call) record(l *trace.Log) {
	actor, txn := "client"+c.process, trace.S("txn", c.name)
	for _, s := range c.steps {
		kind, fields := trace.KindRead, append(make([]trace.Field, 0, 4), txn, trace.S("obj", s.key))
		switch {
		case s.rank > 0:
			kind, fields = trace.KindWrite, append(fields, trace.S("value", s.values[0]), trace.N("ver", int64(s.rank)))
		case s.f != "r":
			kind, fields = trace.KindWrite, append(fields, trace.S("value", s.values[0]), trace.S("ver", unknown))
		case s.anomaly != "":
			fields = append(fields, trace.S("anomaly", s.anomaly))
		case s.saw != nil:
			fields = append(fields, trace.S("value", s.saw.values[0]), trace.S("from", s.saw.call.name))
		case len(s.values) == 0:
			fields = append(fields, trace.S("from", Initial))
		default:
			fields = append(fields, trace.S("value", s.values[len(s.values)-1]), trace.S("from", unknown))
		}
		l.Add(c.at, actor, kind, fields...).Line = c.line
	}
	if c.status != Open {
		l.Add(c.at, actor, trace.KindOutcome, txn, trace.S("is", c.status.String()), trace.S("when", unknown)).Line = c.line
	}
}
