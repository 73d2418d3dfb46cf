package envelope

import (
	"cmp"
	"encoding/json"
	"strings"
)

// object is an entry with named fields.
type object map[string]any

// decode reads one JSON value, with numbers as they are written.
func decode(text string, into any) bool {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	return d.Decode(into) == nil && strings.TrimSpace(text[d.InputOffset():]) == ""
}

func (o object) text(name string) string {
	if number, ok := o[name].(json.Number); ok {
		return string(number)
	}
	text, _ := o[name].(string)
	return text
}

func (o object) inner(name string) object {
	inner, _ := o[name].(map[string]any)
	return inner
}

func (o object) isText(name string) bool {
	_, ok := o[name].(string)
	return ok
}

// count returns how many of the names o has.
func (o object) count(names ...string) (n int) {
	for _, name := range names {
		if _, ok := o[name]; ok {
			n++
		}
	}
	return n
}

func (o object) String() string {
	text, _ := json.Marshal(o) // it holds only what JSON and CSV can
	return string(text)
}

// hostOf returns the host among Loki's labels.
func hostOf(labels object) string {
	return cmp.Or(labels.text("pod"), labels.text("instance"), labels.text("host"), labels.text("container"))
}

// json reads an envelope that is a JSON object.
func (l *layer) json(text string) bool {
	if !strings.HasPrefix(text, "{") {
		return false
	}
	for _, sign := range [...]string{`"log"`, `"MESSAGE"`, `"line"`, `"@message"`, `"ingestionTime"`,
		`"logStreamName"`} {
		if strings.Contains(text, sign) {
			var o object
			return decode(text, &o) && l.fields(o, text)
		}
	}
	return false
}

// fields reads an envelope with named fields. A program's own line may have one of the names, so each form needs a
// second sign.
func (l *layer) fields(o object, written string) bool {
	switch stream := o.text("stream"); {
	case o.isText("log") && (stream == "stdout" || stream == "stderr" || o.inner("kubernetes") != nil):
		l.key, l.time, l.host = "log", stampOf(o.text("time")), o.inner("kubernetes").text("pod_name")
		l.stream = stream
		l.partial = o.count("log", "stream", "time", "attrs") == len(o) && !strings.HasSuffix(o.text("log"), "\n")
	case o.count("MESSAGE") > 0 && o.count("__REALTIME_TIMESTAMP", "__CURSOR", "_HOSTNAME") > 0:
		l.journal(o)
	case o.isText("line") && o.count("timestamp") > 0 && o.count("line", "timestamp", "labels", "fields",
		"date") == len(o):
		l.key, l.time = "line", stampOf(o.text("timestamp"))
		l.host = cmp.Or(hostOf(o.inner("labels")), hostOf(o.inner("fields")))
	case o.isText("message") && o.count("timestamp") > 0 && o.count("ingestionTime", "logStreamName") > 0:
		l.key, l.time, l.host = "message", stampOf(o.text("timestamp")), o.text("logStreamName")
	case o.count("@message") > 0 && (o.count("@logStream", "@ptr") > 0 || fits(o.text("@timestamp"), "0000-00-00 ")):
		l.key, l.time, l.host = "@message", stampOf(o.text("@timestamp")), o.text("@logStream")
	default:
		return false
	}
	l.object, l.text = written, o.text(l.key)
	switch value := o[l.key].(type) {
	case map[string]any: // the console of Insights unpacks a message that is JSON
		l.text = object(value).String()
	case []any: // journald writes a text with control characters as its bytes
		text := make([]byte, len(value))
		for i, item := range value {
			number, _ := item.(json.Number)
			n, _ := number.Int64()
			text[i] = byte(n)
		}
		l.text = string(text)
	}
	return true
}

func (l *layer) journal(o object) {
	l.key, l.time = "MESSAGE", stampOf(o.text("__REALTIME_TIMESTAMP"))
	l.host, l.program = o.text("_HOSTNAME"), cmp.Or(o.text("SYSLOG_IDENTIFIER"), o.text("_COMM"))
	if container := o.text("CONTAINER_NAME"); container != "" { // neither name alone tells all containers apart
		l.host = strings.TrimPrefix(l.host+"/"+container, "/")
		l.stream, l.partial = "priority "+o.text("PRIORITY"), o.text("CONTAINER_PARTIAL_MESSAGE") == "true"
	}
}
