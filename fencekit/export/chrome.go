package export

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// Chrome writes a log as JSON in the Trace Event Format, which Chrome's tracing page and Perfetto open. Each actor is a
// process with a thread for each of its sequential threads; its spans have further threads, as many as are needed for
// no two on one to overlap: what lies between begin and end, pauses, downtime, partitions, the leases of a lock
// service. A message is an arrow (flow) from its send to its receipt. Everything else is an instant. Times are
// microseconds with three decimals, which is exact; in a log that begins before 0 they count from its first event, as
// otherData says.
//
//	{"name":"send m1 request","ph":"X","ts":0,"dur":40,"pid":1,"tid":1,"args":{"seq":0,"fields":{"msg":"m1"}}},
//	{"name":"m1 request","cat":"message","ph":"s","id":3,"ts":0,"pid":1,"tid":1},
//	{"name":"m1 request","cat":"message","ph":"f","bp":"e","id":3,"ts":20000,"pid":2,"tid":2},
//
// Arrows are drawn between slices alone. Sends and receipts are therefore slices although they take no time: a slice
// lasts for a five-hundredth of the log or a microsecond, and not beyond the next event of its thread. Those of one
// instant are stacked, in their order; more than 512 are more than Perfetto stacks. An arrow is left out where the log
// has the receipt before its send. Errors: an empty log, and those of logical.OrderOf.
func Chrome(w io.Writer, l *trace.Log) error {
	return write(w, "chrome", l, func(out *bufio.Writer) error {
		o, err := logical.OrderOf(l)
		if err != nil {
			return err
		}
		c := &chrome{l: l, post: postOf(l, o), pids: map[string]int{}, tids: map[thread]int{}}
		c.origin = min(0, l.Events[0].At)
		c.processes()
		c.events()
		fmt.Fprintf(out, "{\"displayTimeUnit\":\"ms\",\"otherData\":%s,\"traceEvents\":[\n", c.about())
		out.WriteString(strings.Join(c.names, ",\n"))
		slices.SortStableFunc(c.records, func(a, b record) int { return cmp.Compare(a.at, b.at) })
		for _, r := range c.records {
			out.WriteString(",\n" + r.json)
		}
		out.WriteString("\n]}\n")
		return nil
	})
}

// chrome collects the records of a trace.
type chrome struct {
	post
	l       *trace.Log
	origin  time.Duration // what time 0 of the trace is
	pids    map[string]int
	tids    map[thread]int
	names   []string // metadata
	records []record
}

type thread struct{ actor, name string }

// record is one line of the trace.
type record struct {
	at   time.Duration
	json string
}

func threadOf(e *trace.Event) thread { return thread{e.Actor, e.First("thread")} }

// processes numbers processes and threads, names them, and draws the spans.
func (c *chrome) processes() {
	threads, stretches := map[string][]thread{}, map[string][]span{}
	for _, t := range sliceutil.Distinct(sliceutil.Map(c.l.Events, func(e trace.Event) thread { return threadOf(&e) })) {
		threads[t.actor] = append(threads[t.actor], t)
	}
	for _, s := range spansOf(c.l) {
		stretches[s.Actor] = append(stretches[s.Actor], s)
	}
	tid := 0
	for i, a := range c.l.Actors() {
		c.pids[a.Name] = i + 1
		c.meta("process_name", i+1, 0, `"name":`+quote(a.Name))
		c.meta("process_sort_index", i+1, 0, `"sort_index":`+strconv.Itoa(i))
		for _, t := range threads[a.Name] {
			tid++
			c.tids[t] = tid
			c.thread(i+1, tid, cmp.Or(t.name, "steps"))
		}
		tid += c.tracks(stretches[a.Name], i+1, tid)
	}
}

// meta names a process or a thread.
func (c *chrome) meta(what string, pid, tid int, arg string) {
	at := ""
	if tid > 0 {
		at = `,"tid":` + strconv.Itoa(tid)
	}
	c.names = append(c.names, fmt.Sprintf(`{"name":"%s","ph":"M","pid":%d%s,"args":{%s}}`, what, pid, at, arg))
}

func (c *chrome) thread(pid, tid int, name string) {
	c.meta("thread_name", pid, tid, `"name":`+quote(name))
	c.meta("thread_sort_index", pid, tid, `"sort_index":`+strconv.Itoa(tid))
}

// tracks draws the spans of one process on as few threads as need be, and returns how many.
func (c *chrome) tracks(all []span, pid, tid int) int {
	var ends []time.Duration // of the last span of each thread
	for i := range all {
		s := &all[i]
		n := slices.IndexFunc(ends, func(end time.Duration) bool { return end <= s.From })
		if n < 0 {
			n = len(ends)
			ends = append(ends, 0)
			name := "spans"
			if n > 0 {
				name += " " + strconv.Itoa(n+1)
			}
			c.thread(pid, tid+n+1, name)
		}
		ends[n] = s.To
		args := fmt.Sprintf(`"seq":%d`, s.Seq)
		if s.EndSeq >= 0 {
			args += fmt.Sprintf(`,"end_seq":%d`, s.EndSeq)
		}
		if s.Open {
			args += `,"open":true`
		}
		c.slice(s.From, uint64(s.To)-uint64(s.From), s.name, pid, tid+n+1, args)
	}
	return len(ends)
}

// events draws the events of the log and the arrows between them.
func (c *chrome) events() {
	lengths := c.lengths()
	for i := range c.l.Events {
		e := &c.l.Events[i]
		pid, tid := c.pids[e.Actor], c.tids[threadOf(e)]
		if !c.isMessage(e) {
			c.add(e.At, fmt.Sprintf(`{"name":%s,"cat":%s,"ph":"i","s":"t","ts":%s,"pid":%d,"tid":%d,"args":{%s}}`,
				quote(title(e)), quote(string(e.Kind)), c.time(e.At), pid, tid, args(e)))
			continue
		}
		details := args(e)
		if !e.Kind.Known() { // it may be several words, so the name does not tell it
			details += `,"kind":` + quote(string(e.Kind))
		}
		c.slice(e.At, lengths[i], title(e), pid, tid, details)
		for _, r := range c.receipts[i] {
			if r > i {
				c.flow(e, pid, tid, `"s"`, r)
			}
		}
		if s := c.send[i]; s >= 0 && s < i {
			c.flow(e, pid, tid, `"f","bp":"e"`, i)
		}
	}
}

// isMessage reports whether an event sends or receives.
func (c *chrome) isMessage(e *trace.Event) bool {
	return e.Kind == trace.KindSend || e.Kind == trace.KindRecv || c.send[e.Seq] >= 0 || len(c.receipts[e.Seq]) > 0
}

// lengths returns how long the slice of each event is: a five-hundredth of the log or a microsecond, and not beyond the
// next later event of its thread.
func (c *chrome) lengths() []uint64 {
	events := c.l.Events
	most := max(1000, (uint64(events[len(events)-1].At)-uint64(events[0].At))/500)
	all := make([]uint64, len(events))
	next := map[thread]int{} // the event that follows in a thread
	for i := len(events) - 1; i >= 0; i-- {
		t := threadOf(&events[i])
		all[i] = most
		if n, ok := next[t]; ok {
			if gap := uint64(events[n].At) - uint64(events[i].At); gap > 0 {
				all[i] = min(most, gap)
			} else {
				all[i] = all[n]
			}
		}
		next[t] = i
	}
	return all
}

func (c *chrome) add(at time.Duration, json string) { c.records = append(c.records, record{at, json}) }

// slice adds a complete event.
func (c *chrome) slice(at time.Duration, length uint64, name string, pid, tid int, args string) {
	c.add(at, fmt.Sprintf(`{"name":%s,"ph":"X","ts":%s,"dur":%s,"pid":%d,"tid":%d,"args":{%s}}`,
		quote(name), c.time(at), micros(length), pid, tid, args))
}

// flow adds an end of the arrow to a receipt.
func (c *chrome) flow(e *trace.Event, pid, tid int, phase string, receipt int) {
	name := message(&c.l.Events[c.send[receipt]])
	c.add(e.At, fmt.Sprintf(`{"name":%s,"cat":"message","ph":%s,"id":%d,"ts":%s,"pid":%d,"tid":%d}`,
		quote(name), phase, receipt, c.time(e.At), pid, tid))
}

// time writes an instant in microseconds from the origin.
func (c *chrome) time(at time.Duration) string { return micros(uint64(at) - uint64(c.origin)) }

// micros writes nanoseconds as microseconds, with as many of three decimals as are needed.
func micros(nanos uint64) string {
	s := strconv.FormatUint(nanos/1000, 10)
	if rest := nanos % 1000; rest > 0 {
		s += strings.TrimRight("."+strconv.FormatUint(1000+rest, 10)[1:], "0")
	}
	return s
}

// args are what a tool shows of an event that is chosen.
func args(e *trace.Event) string {
	s := fmt.Sprintf(`"seq":%d`, e.Seq)
	if e.Line > 0 {
		s += fmt.Sprintf(`,"line":%d`, e.Line)
	}
	if e.File != "" {
		name, _ := jsonio.Marshal(e.File) // a string always has a JSON form
		s += `,"file":` + string(name)
	}
	if e.Clock != e.At {
		s += `,"clock_ms":` + timetext.Millis(e.Clock)
	}
	if len(e.Fields) == 0 {
		return s
	}
	fields := sliceutil.Map(e.Fields, func(f trace.Field) string { return quote(f.Key) + ":" + quote(f.Value) })
	return s + `,"fields":{` + strings.Join(fields, ",") + "}"
}

// about is the header of the log.
func (c *chrome) about() string {
	h := c.l.Header
	parts := []string{fmt.Sprintf(`"log_version":%d`, h.Version)}
	for _, f := range []trace.Field{{Key: "program", Value: h.Program}, {Key: "family", Value: h.Family},
		{Key: "posture", Value: h.Posture}, {Key: "command", Value: h.Command}, {Key: "time_origin", Value: h.Origin.String()}} {
		if f.Value != "" {
			parts = append(parts, quote(f.Key)+":"+quote(f.Value))
		}
	}
	if h.Version > 0 {
		parts = append(parts, `"seed":"`+strconv.FormatUint(h.Seed, 10)+`"`) // text, since not every tool has 64 bits
	}
	if json.Valid(h.Params) {
		parts = append(parts, `"params":`+string(h.Params))
	}
	if len(h.Actors) > 0 {
		parts = append(parts, `"actors":[`+strings.Join(sliceutil.Map(h.Actors, quote), ",")+"]")
	}
	if json.Valid(h.Extra) {
		parts = append(parts, `"extra":`+string(h.Extra))
	}
	if c.origin != 0 {
		parts = append(parts, `"origin_ms":`+timetext.Millis(c.origin))
	}
	return "{" + strings.Join(parts, ",") + "}"
}
