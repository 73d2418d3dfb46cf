package logcmd_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/logcmd"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// Both samples, whole and event by event, as a person sees them.
func TestTracesShown(t *testing.T) {
	CopyTraces(t)
	for _, name := range []string{"otlp", "jaeger"} {
		golden.Check(t, "testdata/causality-"+name+".txt", MustRun(t, "causality", "checkout."+name+".json"))
		r := FenceWith(t.Context(), "g m3\n/ ask bank\nq\n", "step", "checkout."+name+".json")
		if r.Code != cli.ExitFine || r.Errors != "" {
			t.Errorf("step: got %d and %s", r.Code, r.Errors)
		}
		golden.Check(t, "testdata/step-"+name+".txt", r.Out)
	}
}

// Events of traces are named by their spans, in questions as in answers; the ids of the file go too.
func TestTracesAnswer(t *testing.T) {
	CopyTraces(t)
	for args, want := range map[string]string{
		"--why|ask bank starts": "\"POST /orders starts\" " +
			"happened before \"ask bank starts\", in 5 steps:\n",
		"--why|daafc5727329793f.start": "\"POST /orders starts\" " +
			"happened before \"ask bank starts\", in 5 steps:\n",
		"--from|POST /reserve ends|--to|POST /charge ends": "POST /reserve ends and POST /charge ends are concurrent",
		"--from|#9|--to|POST /orders ends": "\"update stock ends\" " +
			"happened before \"POST /orders ends\", in",
		"--edges":        "POST /orders starts    checkout/POST /orders    reserve stock starts",
		"--trust-status": `"charge card" of checkout appears to end 300µs before`,
		"--trace|9e2fb1ae31686d3dcd798129dd9230be": "checkout.otlp.json: 33 events, 30 of them in 10",
		"--trust-status|-f|csv":                    "checkout,POST /orders,begin,0a781715b0031a0f.start,",
		"--concurrent|-f|csv":                      "charge card starts,checkout/charge card,",
	} {
		if out := MustRun(t, append([]string{"causality", "checkout.otlp.json"},
			strings.Split(args, "|")...)...); !strings.Contains(out, want) {
			t.Errorf("%s: got\n%s\nwant it to have %q", args, out, want)
		}
	}
}

// A file of the Collector whose first line is of another signal, and the same traces as other query APIs wrap them.
func TestTracesWrapped(t *testing.T) {
	CopyTraces(t)
	text := Files(t)["checkout.otlp.json"]
	want := MustRun(t, "causality", "checkout.otlp.json", "-f", "csv")
	for name, content := range map[string]string{
		"logs.json":  `{"resourceLogs": []}` + "\n" + text,
		"tempo.json": strings.Replace(text, "resourceSpans", "batches", 1),
		"v3.json":    `{"result": ` + text + "}",
	} {
		WriteFile(t, name, content)
		got := MustRun(t, "causality", name, "-f", "csv")
		if strings.Count(got, "\n") != strings.Count(want, "\n") {
			t.Errorf("%s: got\n%s\nwant as many lines as\n%s", name, got, want)
		}
	}
}

// Spans of one name in two services are told apart by their services; spans of one name in one, by their numbers.
func TestTracesOfOneName(t *testing.T) {
	CopyTraces(t)
	text := Files(t)["checkout.otlp.json"]
	WriteFile(t, "same.json", strings.NewReplacer(`"ask bank"`, `"work"`, `"update stock"`, `"work"`, `"print label"`,
		`"work"`).Replace(text))
	out := MustRun(t, "causality", "same.json", "--edges")
	for _, want := range []string{"work of inventory starts", "work of payment starts", "work #2 of inventory ends", "POST /orders of checkout ends"} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is not in\n%s", want, out)
		}
	}
	MustRun(t, "causality", "same.json", "--why", "work #2 of inventory ends")
}

// What is wrong with a file of traces, word by word; both commands say the same.
func TestTracesBadInput(t *testing.T) {
	CopyTraces(t)
	text := Files(t)["checkout.otlp.json"]
	replaced := func(old, with string) string {
		if !strings.Contains(text, old) {
			t.Fatalf("%s is not in the sample", old)
		}
		return strings.Replace(text, old, with, 1)
	}
	for name, content := range map[string]string{
		"missing.json": replaced(`"parentSpanId": "0A781715B0031A0F"`, `"parentSpanId": "5fb397be34d26b51"`),
		"circle.json":  replaced(`"parentSpanId": "0A781715B0031A0F"`, `"parentSpanId": "46B636B095B3C629"`),
		"cut.json":     text[:len(text)/2], "empty.json": "", "other.json": `{"a": 1}` + "\n", "list.json": "[1]\n",
		"none.json": `{"resourceSpans": []}` + "\n", "failed.json": `{"data": null, "errors": [{"code": 404, "msg": "trace not found"}]}`,
		"plain.txt": "0 | A | local\n", "lines.json": "{\n \"a\": 1\n}\n", "metrics.json": `{"resourceMetrics": []}` + "\n",
	} {
		WriteFile(t, name, content)
	}
	before := Files(t)
	for args, want := range map[string]string{
		"cut.json":   "cut.json: line 169: JSON: is cut off in the middle of a value, so lines 1 to 169 are not read; must be whole JSON",
		"empty.json": "empty.json: the input is empty",
		"other.json": `other.json: line 1: not a log: the first line is not a header such as ` +
			`{"format":"fence-log","version":1,…}`,
		"list.json": `list.json: line 1: "[1]" is not of the form "time | actor | event | key=value …"; if the file is Markdown, ` +
			`it has no code block marked "timeline"`,
		"lines.json": "lines.json: line 1: document: has no traces in a known format; must be OTLP JSON (resourceSpans), Jaeger's JSON " +
			"(data, or spans and processes), Zipkin v2 (traceId and id) or the output of Go's stdouttrace",
		"metrics.json": "metrics.json: line 1: document: has no spans; must have at least one",
		"none.json":    "none.json: line 1: document: has no spans; must have at least one",
		"failed.json":  `failed.json: line 1: errors: the Jaeger query failed: "trace not found"; export the result of a successful query`,
		"checkout.otlp.json --trace abc": "checkout.otlp.json: line 1: document: has no span of trace 00000000000000000000000000000abc; " +
			"check the trace id",
		"checkout.otlp.json --trace x-y": `trace = "x-y": must be 1 to 32 hexadecimal digits`,
		"plain.txt --trust-status": "--allow-missing-parents, --trust-status and --trace apply only to trace files, " +
			"and plain.txt is not one",
	} {
		for _, command := range []string{"causality ", "step "} {
			r := Fence(Words(command + args)...)
			if r.Code != cli.ExitBadInput || r.Out != "" || r.Errors != "fence: "+want+"\n" {
				t.Errorf("%s%s: got %d, %d bytes and\n%swant 2, none and\nfence: %s", command, args, r.Code, len(r.Out),
					r.Errors, want)
			}
		}
		if after := Files(t); !maps.Equal(before, after) {
			t.Fatalf("%s: files were written: %v", args, FileNames(t))
		}
	}
	for _, args := range []string{"", " -f md", " -f csv", " -f json", " -f shiviz -o back.txt", " -f chrome -o back.json", " --edges"} {
		if r := Fence(Words("causality circle.json" + args)...); r.Code != 0 ||
			!strings.Contains(r.Out+r.Errors, "it is its own parent") {
			t.Errorf("circle.json%s: got %d and no note: %s", args, r.Code, r.Errors)
		}
	}
	for _, name := range []string{"back.txt", "back.json"} {
		got, want := Fence("causality", name, "-f", "shiviz"), Fence("causality", "circle.json", "-f", "shiviz")
		if got.Out != want.Out {
			t.Errorf("%s: got\n%s%s\nwant\n%s", name, got.Errors, got.Out, want.Out)
		}
	}
	out := MustRun(t, Words("causality missing.json --allow-missing-parents")...)
	if !strings.Contains(out,
		`for the span "reserve stock" of checkout, note that its parent 5fb397be34d26b51 is not in the file`) {
		t.Errorf("a missing parent that is allowed: got\n%s", out)
	}
}

// The ending of a file tells the form that another program reads; a form that is named goes with endings like its own.
func TestEndingsOfLogForms(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, Words("run checkout -o c.log")...)
	for _, command := range []string{"run checkout", "causality c.log"} {
		for args, want := range map[string]string{
			"-o x.mmd": "sequenceDiagram", "-o x.trace.json": `"traceEvents"`, "-o X.TRACE.JSON": `"traceEvents"`,
			"-f chrome -o x.json": `"traceEvents"`, "-f json -o y.trace.json": `"vector":`, "-f mermaid -o x.txt": "sequenceDiagram",
			"-f shiviz -o x.log": `(?<`, "-f shiviz -o x.txt": `(?<`,
		} {
			MustRun(t, Words(command+" "+args)...)
			name := args[strings.LastIndex(args, " ")+1:]
			if text := Files(t)[name]; !strings.Contains(text, want) {
				t.Errorf("%s %s: got\n%s\nwant it to have %q", command, args, text, want)
			}
		}
		for args, want := range map[string]string{
			"-f csv -o x.mmd":        `its extension means mermaid, but the format is csv`,
			"-f csv -o x.trace.json": `its extension means chrome, but the format is csv`,
			"-f mermaid -o x.csv":    `its extension means csv, but the format is mermaid`,
			"-o .mmd":                `the file name is only an extension`,
		} {
			if r := Fence(Words(command + " " + args)...); r.Code != cli.ExitBadInput ||
				!strings.Contains(r.Errors, want) {
				t.Errorf("%s %s: got %d and %s", command, args, r.Code, r.Errors)
			}
		}
	}
	MustRun(t, Words("trials --trials 3 -o x.trace.json")...)
	if text := Files(t)["x.trace.json"]; !strings.HasPrefix(text, "[") {
		t.Errorf("trials writes JSON to it: got\n%s", text)
	}
}

// Where each span is a process, vectors of thousands would fill the memory: tables leave them out and say how to get them.
func TestManySpansAreAnswered(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	const spans = 2000
	var list []string
	for i := range spans {
		parent := ""
		if i%10 > 0 {
			parent = fmt.Sprintf("%016x", i)
		}
		list = append(list, fmt.Sprintf(`{"traceId":"%032x","spanId":"%016x","parentSpanId":"%s","name":"op %d","startTimeUnixNano":%d,`+
			`"endTimeUnixNano":%d}`, i/10+1, i+1, parent, i, 1e18+1000*i, 1e18+1e9-1000*i))
	}
	WriteFile(t, "many.json", `{"resourceSpans":[{"scopeSpans":[{"spans":[`+strings.Join(list, ",")+`]}]}]}`)
	const left = "left out: the vector timestamps are too large (6000 events, 2,000 sequential processes); " +
		"use -f shiviz"
	for args, want := range map[string]string{
		"":                     left,
		"|--of|op 9 ends":      left,
		"|--why|op 9 starts":   "\"op 0 starts\" happened before \"op 9 starts\", in 9 steps:",
		"|--concurrent":        "the first 10,000 are listed",
		"|-f|shiviz":           `"unknown_service/op_8":1, "unknown_service/op_9":1}`,
		"|-f|md":               "unknown_service/op 2 and 1,997 more",
		"|--trace|1|-f|csv":    `"[1,1,1,1,1,1,1,1,1,1]"`,
		"|--stamps|lamport":    "op 9 starts",
		"|--from|#0|--to|#0":   "the same event",
		"|--edges|-f|csv|-o|-": "op 8 starts",
	} {
		out := strings.Join(strings.Fields(MustRun(t, strings.Split("causality|many.json"+args, "|")...)), " ")
		stamped := want == left || strings.Contains(args, "--why") || strings.Contains(args, "md")
		if !strings.Contains(out, want) || strings.Contains(out, "left out") != stamped {
			t.Errorf("%s: want %q, got\n%.2000s", args, want, out)
		}
	}
	for _, args := range []string{"-f csv", "-f md --stamps vector"} {
		if out := MustRun(t, Words("causality many.json --from #0 --to #2 "+args)...); !strings.Contains(out,
			strings.Repeat(",0", spans-2)+"]") {
			t.Errorf("%s: got no vector in %.500s", args, out)
		}
	}
}

// Data have vectors up to logical.MaxComponents, and say so where they have none.
func TestVectorsOfManyProcesses(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, n := range []int{4100, 12_000} {
		var text strings.Builder
		for i := range n {
			fmt.Fprintf(&text, "%d | P%d | local\n", i, i)
		}
		WriteFile(t, "wide.log", text.String())
		r := Fence(Words("causality wide.log -f csv")...)
		if has := strings.HasSuffix(r.Out, ",0,1]\"\n"); has != (n == 4100) ||
			has == strings.Contains(r.Errors, "left out: the vector") {
			t.Errorf("%d processes: has vectors: %v; %s", n, has, r.Errors)
		}
	}
	if r := Fence(Words("causality wide.log --stamps vector")...); r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, "-f shiviz") {
		t.Errorf("vectors that are asked for: got %d and %s", r.Code, r.Errors)
	}
}

// Answers speak in the times of the file, never rest on made-up ones, and say each thing once.
func TestTimesOfOtherFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "day.log", "23:59:59.900 | A | send | msg=m to=B until=00:00:03\n00:00:00.100 | B | recv | msg=m clock=23:59:59.800\n")
	WriteFile(t, "untimed.log", "a {\"a\" : 1}\nping\nb {\"a\" : 1, \"b\" : 1}\ngot it\n")
	WriteFile(t, "dated.log", `(?<date>.*) (?<host>\w) "(?<clock>.*)" (?<event>.*)

2026-12-24 12:00:00,250 b "{\"a\":1,\"b\":1}" got it
2026-12-24 12:00:00,100 a "{\"a\":1}" ping`)
	const client = `[{"traceId":"a","id":"1","kind":"CLIENT","timestamp":1700000000100000,"duration":9000,"localEndpoint":{"serviceName":"a"}},`
	const server = `{"traceId":"a","id":"1","kind":"SERVER","shared":true,"localEndpoint":{"serviceName":"b"}`
	WriteFile(t, "untimed.json", client+server+"}]")
	WriteFile(t, "behind.json", client+server+`,"timestamp":1700000000050000,"duration":7000}]`)
	WriteFile(t, "app.json", `{"ts":1798113600,"worker":"w1","action":"saved","result":"ok"}`+"\n")
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"causality day.log", cli.ExitFine, "2 00:00:00.100 23:59:59.800 B"},
		{"causality day.log", cli.ExitFine, "has the timestamp 23:59:59.900,"},
		{"causality day.log --of 1", cli.ExitFine, "until=00:00:03"},
		{"causality day.log --of 1 -f csv", cli.ExitFine, "at ms,own clock ms"},
		{"causality dated.log", cli.ExitFine, "3 2026-12-24 12:00:00.250 b recv"},
		{"causality untimed.log", cli.ExitFine, "times are synthetic"},
		{"causality untimed.log -o back.log", cli.ExitFine, "times are synthetic"},
		{"causality untimed.json --edges", cli.ExitFine, "it has no start time"},
		{"clock untimed.log", cli.ExitBadInput, "the log has no timestamps"},
		{"clock back.log", cli.ExitBadInput, "the log has no timestamps"},
		{"clock untimed.json", cli.ExitBadInput, "no message goes from one process to another"},
		{"causality behind.json", cli.ExitFine,
			"by 50ms. That is the smallest shift that makes every message arrive after it was sent. " +
				"A shift above 52ms"},
		{"causality app.json", cli.ExitBadInput, "time=ts"},
	} {
		r := Fence(Words(c.args)...)
		if said := strings.Join(strings.Fields(r.Out+r.Errors), " "); r.Code != c.code ||
			strings.Count(said, c.want) != 1 {
			t.Errorf("%s: got %d and\n%s%s\nwant %d and once %q", c.args, r.Code, r.Out, r.Errors, c.code, c.want)
		}
	}
	for name, want := range map[string]bool{"untimed.log": false, "behind.json": true} {
		if got := strings.Contains(MustRun(t, "causality", name, "-f", "svg"), "time ["); got != want {
			t.Errorf("%s: has an axis of time: got %v, want %v", name, got, want)
		}
	}
}

// A picture that would take minutes is refused at once.
func TestPicturesOfTracesHaveALimit(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	events := strings.Repeat(`{"timeUnixNano":1000000000000000000,"name":"x"},`, logcmd.MostPictured)
	WriteFile(t, "many.json",
		`{"resourceSpans":[{"scopeSpans":[{"spans":[{"traceId":"000000000000000000000000000000aa","spanId":"00000000000000aa",`+
			`"startTimeUnixNano":1000000000000000000,"endTimeUnixNano":1000000000000000000,"events":[`+strings.TrimSuffix(events, ",")+`]}]}]}]}`)
	r := Fence(Words("causality many.json --by-order -o many.svg")...)
	if want := "has 25,003 events, but a picture of traces can show at most 25,000; " +
		"use --trace ID to draw one trace"; r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, want) {
		t.Errorf("got %d and %s, want %q", r.Code, r.Errors, want)
	}
}
