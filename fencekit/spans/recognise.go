package spans

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"

	"fence/internal/lazyregexp"
)

// format is a kind of JSON object that holds spans.
type format struct {
	name  string
	marks [][]string // it has all members of one of these lists
	read  func(*reader, *value)
}

const otlpName, jaegerName = "OTLP JSON", "Jaeger JSON"

var formats = []format{
	{jaegerName, [][]string{{"data"}, {"errors"}, {"spans", "processes"}, {"spans", "traceID"}, {"spanID", "operationName"}}, (*reader).jaeger},
	{otlpName, [][]string{{"resourceSpans"}, {"batches"}, {"trace"}, {"result"}}, (*reader).otlp},
	{"Zipkin v2 JSON", [][]string{{"traceId", "id"}, {"localEndpoint"}}, (*reader).zipkin},
	{"stdouttrace JSON", [][]string{{"SpanContext"}}, (*reader).stdout},
}

// formatOf returns the format of an object with these members, or nil.
func formatOf(keys []string) *format {
	lacks := func(key string) bool { return !slices.Contains(keys, key) }
	for i, f := range formats {
		if slices.ContainsFunc(f.marks, func(mark []string) bool { return !slices.ContainsFunc(mark, lacks) }) {
			return &formats[i]
		}
	}
	return nil
}

// otherSignal reports whether a member holds logs or metrics, which exporters write into the same file as spans.
func otherSignal(key string) bool {
	return slices.Contains([]string{"resourceLogs", "resourceMetrics", "resourceProfiles", "ScopeMetrics"}, key)
}

// headSize is how much of a text is searched for what it is, and mostKeys how many members of its first object.
const headSize, mostKeys = 16 << 10, 100

// unread are the forms of traces that are only named. The word is found faster than the pattern is compiled.
var unread = []struct{ word, pattern, what string }{
	{"\n\x0cservice.name\x12", ``, "OTLP or Jaeger in binary protobuf"},
	{"\x12\x08", `(?s)\n\x10.{4,16}\x12\x08`, "spans in binary protobuf"}, // a trace id of 16 bytes, a span id of 8
	{`"trace_id"`, `"context": ?\{\s*"trace_id": ?"0x`, "the console output of OpenTelemetry for Python"},
	{"traceId: '", `(?m)^\s+traceId: '`, "the console output of OpenTelemetry for JavaScript"},
	{"Activity.TraceId:", `(?m)^Activity`, "the console output of OpenTelemetry for .NET"},
	{"[tracer: ", `(?m)^[^|#\n]*' : \w{32} \w{16} `, "the console output of OpenTelemetry for Java"},
	{"Trace::SpanData", `(?m)^#<struct`, "the console output of OpenTelemetry for Ruby"},
	{"Span #0", `(?m)^\s+Trace ?I[Dd] +: `, "the debug output of OpenTelemetry's Collector or of its SDK for Rust"},
}

// unreadForm names the form of a text, if it is one of unread.
func unreadForm(text []byte) string {
	head := head(text)
	for _, u := range unread {
		if bytes.Contains(head, []byte(u.word)) && regexp.MustCompile(u.pattern).Match(head) {
			return u.what
		}
	}
	return ""
}

// head returns the beginning of a text, and nothing of Markdown, which may quote traces beside its timeline.
func head(text []byte) []byte {
	if bytes.Contains(text, []byte("\n```")) || bytes.Contains(text, []byte("\n~~~")) {
		return nil
	}
	return text[:min(len(text), headSize)]
}

// loggerKeys begin a line of an application's log, in which a later member such as "result" or "data" does not mean traces.
var loggerKeys = []string{"ts", "time", "@timestamp", "level", "msg"}

// laterDocument finds spans below what their program printed first, or below a line that lost its beginning.
var laterDocument = lazyregexp.New(`\n\{\s*("Name": ?".*",\s*"SpanContext"|"resourceSpans"):`)

// Recognises reports whether a text in UTF-8 is for Read, and no log: its first JSON object, perhaps in arrays, has the members of a
// format of traces, or spans several lines, which no line of a log does; or it has traces in a form that Read names in its error.
func Recognises(text []byte) bool {
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	object := bytes.TrimLeft(text, "[],"+space)
	if bytes.HasPrefix(object, []byte("{")) {
		d := json.NewDecoder(bytes.NewReader(object))
		_, err := d.Token()
		for keys := []string{}; err == nil && d.More() && len(keys) < mostKeys; err = d.Decode(new(json.RawMessage)) {
			token, _ := d.Token() // Decode meets the same error
			key, _ := token.(string)
			if key == "format" { // of the header of a log
				return false
			}
			if slices.Contains(loggerKeys, key) {
				break
			}
			if keys = append(keys, key); otherSignal(key) || formatOf(keys) != nil {
				return true
			}
		}
		if bytes.HasPrefix(bytes.TrimLeft(object[1:], space), []byte(`"`)) && lineEnds(object[:d.InputOffset()]) > 0 {
			return true
		}
	}
	return laterDocument.Match(head(text)) || unreadForm(text) != ""
}
