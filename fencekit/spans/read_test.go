package spans

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"fence/fencekit/trace"
)

// good is a document whose lines the tests below replace: the second span begins at line 16.
const good = `{"resourceSpans": [{
 "resource": {"attributes": [{"key": "service.name",
  "value": {"stringValue": "shop"}}]},
 "scopeSpans": [{"spans": [
  {
   "traceId": "000000000000000000000000000000aa",
   "spanId": "0000000000000001",
   "name": "sell",
   "kind": 2,
   "startTimeUnixNano": "1700000000000000000",
   "endTimeUnixNano": "1700000000100000000",
   "status": {"code": 2, "message": "sold out"},
   "events": [{"timeUnixNano": "1700000000050000000", "name": "looked"}],
   "attributes": [{"key": "n", "value": {"intValue": "7"}}], "flags": 257
  },
  {
   "traceId": "000000000000000000000000000000AA",
   "spanId": "0000000000000002",
   "parentSpanId": "0000000000000001",
   "name": "look",
   "kind": "SPAN_KIND_INTERNAL",
   "startTimeUnixNano": 1700000000010000000,
   "endTimeUnixNano": 1700000000060000000,
   "links": [{"traceId": "000000000000000000000000000000bb", "spanId": "0000000000000009"}]
  }
 ]}]
}]}`

func TestReadOTLPByHand(t *testing.T) {
	l := mustRead(t, Options{}, good)
	var got []string
	for _, e := range l.Events {
		got = append(got, fmt.Sprintf("%d: %s", e.Line, e))
	}
	want := []string{
		"7: 0 | shop | begin | thread=sell span=sell id=0000000000000001.start kind=server trace=000000000000000000000000000000aa",
		"18: 10 | shop | begin | thread=look span=look id=0000000000000002.start after=0000000000000001.start kind=internal " +
			"trace=000000000000000000000000000000aa",
		`18: 10 | shop | note | span=look text="its link to 0000000000000009 of trace 000000000000000000000000000000bb ` +
			`leads out of the file: it orders nothing"`,
		"7: 50 | shop | local | thread=sell id=0000000000000001.1 text=looked",
		"18: 60 | shop | end | thread=look span=look id=0000000000000002.end",
		`7: 100 | shop | end | thread=sell span=sell id=0000000000000001.end after=0000000000000002.end status=error text="sold out"`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if got, want := string(l.Header.Params), `{"source":"OTLP JSON","traces":1,"spans":2,"zero":"2023-11-14T22:13:20Z"}`; got != want {
		t.Errorf("parameters: got %s, want %s", got, want)
	}
}

// checkError wants one line of the error to be that one.
func checkError(t *testing.T, read func(io.Reader, string) (*trace.Log, error), document, want string) {
	t.Helper()
	_, err := read(strings.NewReader(document), "trace.json")
	if err == nil {
		t.Errorf("no error, want %q", want)
		return
	}
	if lines := strings.Split(err.Error(), "\n"); !slices.Contains(lines, "trace.json: "+want) {
		t.Errorf("error:\n got %s\nwant trace.json: %s", strings.Join(lines, "\n     "), want)
	}
}

func TestErrorsAreAllReportedUpToALimit(t *testing.T) {
	_, err := Read(strings.NewReader(strings.Repeat("{}\n", 30)), "trace.json")
	lines := strings.Split(err.Error(), "\n")
	if want := "trace.json: and 10 more of the kind"; len(lines) != maxErrors+1 || lines[maxErrors] != want {
		t.Errorf("got %d lines, the last %q; want %d and %q", len(lines), lines[len(lines)-1], maxErrors+1, want)
	}
}

func TestReadErrorIsKept(t *testing.T) {
	broken := errors.New("the disk is gone")
	if _, err := Read(iotest.ErrReader(broken), "trace.json"); !errors.Is(err, broken) {
		t.Errorf("error: got %v, want the reader's", err)
	}
}

func TestMissingParentsAreNotes(t *testing.T) {
	doc := call(10, 90)[1:]
	doc[0].links = []string{"9"}
	l := mustRead(t, Options{}, otlpOf(doc))
	want := []string{
		"B: its parent 0000000000000001 is not in the file: taken as a root",
		"B: its link to 0000000000000009 of trace " + madeTrace + " leads out of the file: it orders nothing",
	}
	if got := notes(l); !slices.Equal(got, want) {
		t.Errorf("notes: got %q, want %q", got, want)
	}
}

// Two traces that use the same span ids, of which one may be chosen; a link leads from one to the other.
func TestTracesOfOneFile(t *testing.T) {
	first, second := call(10, 90), call(15, 80)
	second[0].links = []string{"2"} // of the first trace, below
	other := strings.ReplaceAll(otlpOf(second), madeTrace, "000000000000000000000000000000bb")
	other = strings.Replace(other, "bb", "aa", 1) // the link's is the first trace id that is written
	lines := oneLine(t, otlpOf(first)) + "\n" + oneLine(t, other) + "\n" + `{"resourceMetrics": []}` + "\n"
	l := mustRead(t, Options{}, lines)
	o := mustOrder(t, l)
	checkLog(t, l, o)
	a, okA := o.Find(madeTrace + "-0000000000000002.start")
	b, okB := o.Find("000000000000000000000000000000bb-0000000000000001.end")
	if !okA || !okB || !o.HappenedBefore(a, b) {
		t.Errorf("the link between the traces orders nothing: %v", l.Events)
	}
	if l.Events[0].Line != 0 {
		t.Errorf("line: got %d, want none, since several spans share one", l.Events[0].Line)
	}
	one := mustRead(t, Options{Trace: "BB"}, lines)
	if want := "leads out of the file"; len(one.Events) == 0 || !strings.Contains(strings.Join(notes(one), "\n"), want) {
		t.Errorf("one trace: notes: got %q, want one that %s", notes(one), want)
	}
	if spans := `"traces":1,"spans":2`; !strings.Contains(string(one.Header.Params), spans) {
		t.Errorf("one trace: parameters: got %s, want %s", one.Header.Params, spans)
	}
	checkError(t, Options{Trace: "cc"}.Read, lines,
		"line 1: document: has no span of trace 000000000000000000000000000000cc; check the trace id")
	if _, err := (Options{Trace: "x"}).Read(strings.NewReader(lines), "trace.json"); err == nil ||
		err.Error() != `spans: read: Options.Trace: "x"; must be 1 to 32 hexadecimal digits` {
		t.Errorf("a trace id that is none: got error %v", err)
	}
}

func oneLine(t *testing.T, document string) string {
	t.Helper()
	var b bytes.Buffer
	if err := json.Compact(&b, []byte(document)); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// The Collector's file has a document a line; what it says is the same.
func TestDocumentALineIsTheSame(t *testing.T) {
	doc := append(call(10, 90), made{service: "B", name: "more", id: "5", parent: "2", kind: internal, start: 11, end: 12})
	whole := mustRead(t, Options{}, otlpOf(doc))
	lines := oneLine(t, otlpOf(doc[:1])) + "\n" + oneLine(t, otlpOf(doc[1:2])) + "\r\n" + oneLine(t, otlpOf(doc[2:]))
	split := mustRead(t, Options{}, "\ufeff"+lines)
	if !split.Equal(whole) {
		t.Errorf("a document a line: got %v, want %v", split.Events, whole.Events)
	}
	if got := split.Events[len(split.Events)-1].Line; got != 1 {
		t.Errorf("line of the last event, of the first span: got %d, want 1", got)
	}
}

// A value that other exporters write, and that needs no refusal: what the log says then, besides the same events.
func TestHarmlessValuesAreTaken(t *testing.T) {
	doc := []made{
		{service: "A", name: "call", id: "1", kind: client, start: 0, end: 100, events: []int64{20, 30}},
		{service: "A", name: "part", id: "2", parent: "1", kind: internal, start: 10, end: 60, failed: true},
	}
	otlp, jaeger := otlpOf(doc), jaegerOf(doc)
	idsIn64 := strings.NewReplacer(
		madeTrace, "AAAAAAAAAAAAAAAAAAAAqg==", padded("1"), "AAAAAAAAAAE=", padded("2"), "AAAAAAAAAAI=").Replace(otlp)
	twice := oneLine(t, otlp) + "\n" + oneLine(t, otlp)
	again := "A: the file has it more than once, always the same: taken once"
	for _, c := range []struct {
		name, document, old, with string
		notes                     []string
	}{
		{"ids in base64", idsIn64, "", "", nil},
		{"exported twice", twice, "", "", []string{again, again}},
		{"no parent in base64", idsIn64, `"parentSpanId": ""`, `"parentSpanId": "AAAAAAAAAAA="`, nil},
		{"an event without a time", otlp, `"timeUnixNano": "1700000000030000000"`, `"droppedAttributesCount": 0`,
			[]string{"A: its event 2 has no time: taken as that of what comes before it in the span"}},
		{"an event at 0", jaeger, `"timestamp": 1700000000020000`, `"timestamp": 0`,
			[]string{"A: its event 1 has no time: taken as that of what comes before it in the span"}},
		{"an unknown kind", jaeger, `"value": "internal"`, `"value": "local"`,
			[]string{`A: its span.kind "local" is none that OpenTelemetry has: taken as unspecified`}},
		{"a status as a number", jaeger, `"key": "error"`, `"key": "otel.status_code", "value": 2}, {"key": "x"`,
			[]string{"A: its otel.status_code 2 is taken as ERROR, whose number in OTLP it is"}},
		{"a status twice", jaeger, `"key": "error"`, `"key": "otel.status_code", "value": 2}, {"key": "error"`, nil},
		{"an unknown status", jaeger, `"key": "error"`, `"key": "otel.status_code", "value": "bad"}, {"key": "error"`,
			[]string{`A: its otel.status_code "bad" is none of OK, ERROR and UNSET: passed over`}},
	} {
		changed := strings.Replace(c.document, c.old, c.with, 1)
		if c.old != "" && changed == c.document {
			t.Fatalf("%s: %s is not in the document", c.name, c.old)
		}
		l := mustRead(t, Options{}, changed)
		checkLog(t, l, mustOrder(t, l))
		if got := notes(l); !slices.Equal(got, c.notes) {
			t.Errorf("%s: notes: got %q, want %q", c.name, got, c.notes)
		}
		if got, want := relationOf(l), relationOf(mustRead(t, Options{}, otlp)); !slices.Equal(got, want) {
			t.Errorf("%s: got\n%s\nwant\n%s", c.name, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	}
}

// Spans of one id that differ in anything that is read are two.
func TestSpansThatDifferAreNotOne(t *testing.T) {
	doc := call(10, 90)
	doc[1].service, doc[1].failed, doc[1].events, doc[1].links = "A", true, []int64{20}, []string{"1"}
	text := oneLine(t, otlpOf(doc))
	for old, with := range map[string]string{
		`"stringValue":"A"`:                         `"stringValue":"B"`,
		`"name":"serve"`:                            `"name":"sever"`,
		`"kind":2`:                                  `"kind":1`,
		`"parentSpanId":"0000000000000001"`:         `"parentSpanId":""`,
		`"startTimeUnixNano":"1700000000010000000"`: `"startTimeUnixNano":"1700000000010000001"`,
		`"endTimeUnixNano":"1700000000090000000"`:   `"endTimeUnixNano":"1700000000090000001"`,
		`"code":2`:                                  `"code":1`,
		`"message":"gave up"`:                       `"message":"gave in"`,
		`"name":"step 1"`:                           `"name":"step 2"`,
		`"links":[{`:                                `"links":[],"passed":[{`,
	} {
		again := strings.Replace(text, old, with, 1)
		if again == text {
			t.Fatalf("%s is not in the document", old)
		}
		got := fmt.Sprint(notes(mustRead(t, Options{}, text+"\n"+again)))
		if want := "is also that of the span in line 1: both are kept"; !strings.Contains(got, want) {
			t.Errorf("%s and %s: got notes %s, want %q", old, with, got, want)
		}
	}
}

// relationOf returns what a log says of the order of spans, without times, kinds and notes.
func relationOf(l *trace.Log) []string {
	var all []string
	for _, e := range l.Events {
		if e.Kind != trace.KindNote {
			id, _ := e.Get("id")
			after, _ := e.Get("after")
			status, _ := e.Get("status")
			all = append(all, fmt.Sprintf("%s %s after %q, status %q", e.Kind, id, after, status))
		}
	}
	slices.Sort(all)
	return all
}

// OK is no failure: its client had its reply.
func TestStatusOK(t *testing.T) {
	document := strings.Replace(otlpOf(call(10, 90)), `"spanId": "0000000000000001"`, `"spanId": "0000000000000001", "status": {"code": 1}`, 1)
	o := mustOrder(t, mustRead(t, Options{}, document))
	if !o.HappenedBefore(event(t, o, "2", "end"), event(t, o, "1", "end")) {
		t.Error("the server's end is not before that of its client, whose status is OK")
	}
}

// The forms of other query APIs: the resources of OTLP, in another object.
func TestWrappedOTLP(t *testing.T) {
	plain := otlpOf(call(10, 90))
	want := mustRead(t, Options{}, plain)
	for name, document := range map[string]string{
		"Tempo":                   strings.Replace(plain, "resourceSpans", "batches", 1),
		"Tempo, newer":            `{"status": "COMPLETE", "trace": ` + plain + "}",
		"Jaeger, newer":           `{"result": ` + plain + "}",
		"Collector with logs too": `{"resourceLogs": [{"scopeLogs": []}]}` + "\n" + oneLine(t, plain),
	} {
		if !Recognises([]byte(document)) {
			t.Errorf("%s: is not recognised", name)
		}
		if got := mustRead(t, Options{}, document); !slices.EqualFunc(got.Events, want.Events, trace.Event.Equal) {
			t.Errorf("%s: got %v, want %v", name, got.Events, want.Events)
		}
	}
}

func TestRecognises(t *testing.T) {
	for document, want := range map[string]bool{
		"\ufeff\n" + `{"data": []}`:                          true,
		`{"errors": null, "data": []}`:                       true,
		`{"resourceSpans": [`:                                true, // what is wrong with it, its reader says best
		"{\n \"spans\": []\n}":                               true, // no log either
		"{\n \"spans\": ":                                    true,
		`{"format":"fence-log","version":1,"data":7}` + "\n": false,
		`{"a": 1}` + "\n" + `{"data": []}`:                   false,
		"0 | A | local":                                      false,
		"[1]":                                                false,
		"":                                                   false,
	} {
		if got := Recognises([]byte(document)); got != want {
			t.Errorf("%q: got %v, want %v", document, got, want)
		}
	}
}

func TestServicesWithOddNames(t *testing.T) {
	for _, name := range []string{"a,b", "all", "*", "svc", "S", "two words", "ü|#\"", "x\n"} {
		doc := call(10, 90)
		doc[1].service = name
		doc[1].name = ""
		l := mustRead(t, Options{}, otlpOf(doc))
		o := mustOrder(t, l)
		checkLog(t, l, o)
		if !o.HappenedBefore(event(t, o, "1", "start"), event(t, o, "2", "start")) ||
			!o.HappenedBefore(event(t, o, "2", "end"), event(t, o, "1", "end")) {
			t.Errorf("service %q: the call orders nothing", name)
		}
	}
	unnamed := strings.Replace(otlpOf(call(10, 90)), "service.name", "host.name", 1)
	if got, want := notes(mustRead(t, Options{}, unnamed))[0], "unknown_service: the resource has no service.name: taken as unknown_service"; got != want {
		t.Errorf("a service without a name: got note %q, want %q", got, want)
	}
}

// Older Jaeger clients say the parent in a member of its own; a warning of the query service is kept.
func TestJaegerOldForms(t *testing.T) {
	document := `{"data": [{"processes": {"p1": {"serviceName": "A"}}, "spans": [
	 {"traceID": "AA", "spanID": "1", "operationName": "x", "startTime": 1700000000000000, "duration": 9, "processID": "p1"},
	 {"traceID": "aa", "spanID": "2", "parentSpanID": "1", "operationName": "y", "startTime": 1700000000000001, "duration": 5,
	  "processID": "p1", "warnings": ["clock skew adjustment"], "references": [
	   {"refType": "CHILD_OF", "traceID": "aa", "spanID": "1"}, {"refType": "CHILD_OF", "traceID": "aa", "spanID": "3"}]},
	 {"traceID": "aa", "spanID": "3", "operationName": "z", "startTime": 1700000000000000, "duration": 7, "processID": "p1",
	  "logs": [{"timestamp": 1700000000000004, "fields": [{"key": "n", "value": 7}, {"key": "message", "value": "found"}]}]}]}]}`
	l := mustRead(t, Options{}, document)
	o := mustOrder(t, l)
	start2, end2 := event(t, o, "2", "start"), event(t, o, "2", "end")
	if !o.HappenedBefore(event(t, o, "3", "start"), start2) || o.HappenedBefore(end2, event(t, o, "3", "end")) {
		t.Error("a second CHILD_OF: only starts are ordered")
	}
	if !o.HappenedBefore(end2, event(t, o, "1", "end")) {
		t.Error("the first CHILD_OF is the parent")
	}
	elsewhere := strings.Replace(document, `"refType": "CHILD_OF", "traceID": "aa", "spanID": "1"`,
		`"refType": "CHILD_OF", "traceID": "bb", "spanID": "1"`, 1)
	elsewhere = strings.Replace(elsewhere, `"parentSpanID": "1", `, "", 1)
	if got := strings.Join(notes(mustRead(t, Options{}, elsewhere)), "\n"); !strings.Contains(got, "its link to 0000000000000001 of trace") {
		t.Errorf("CHILD_OF in another trace: got notes %q, want that it is a link", got)
	}
	e, _ := o.Find("0000000000000003.1")
	if text, _ := l.Events[e].Get("text"); text != "found" {
		t.Errorf("log entry without a field event: got %q, want its first text", text)
	}
}
