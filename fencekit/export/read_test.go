package export_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/export"
	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

func readBack(t *testing.T, text string) *trace.Log {
	t.Helper()
	l, err := export.Read([]byte(text))
	if err != nil || !export.Recognises([]byte(text)) {
		t.Fatalf("not recognised, or %v:\n%s", err, text)
	}
	return l
}

// randomLog has threads, repeated and lost messages, declarations and a kind of several words. Each event says its number as n=.
func randomLog(seed uint64) *trace.Log {
	r := rand.New(rand.NewPCG(seed, 0))
	l := trace.New(trace.Header{Seed: seed, Actors: []string{"idle", "c d", "a"}, Extra: json.RawMessage(`{"ended":true}`)})
	actors, at := []string{"a", "b,x", "c d"}, -time.Millisecond
	kinds := []trace.Kind{"send", "send", "recv", "recv", "drop", "local", "send it off"}
	for len(l.Events) < 25 {
		n := len(l.Events)
		at += time.Duration(r.IntN(2) * r.IntN(1e6))
		fields := []trace.Field{trace.N("id", int64(n)), trace.N("msg", r.Int64N(4))}
		if r.IntN(4) == 0 {
			fields = append(fields, trace.S("thread", "spans"))
		}
		if r.IntN(4) == 0 {
			fields = append(fields, trace.N("after", int64(r.IntN(n+1))))
		}
		l.Add(at, actors[r.IntN(3)], kinds[r.IntN(len(kinds))], append(fields, trace.N("n", int64(n)))...).Clock += time.Duration(r.IntN(2))
		if _, err := logical.OrderOf(l); err != nil {
			l.Events = l.Events[:n]
		}
	}
	return l
}

// relation lists the ordered pairs of a random log by their numbers, which may have become part of a text.
func relation(l *trace.Log) (pairs []string) {
	o := frame.Must(logical.OrderOf(l))
	names := sliceutil.Map(l.Events, func(e trace.Event) string {
		text := e.First("n", "text")
		return text[strings.LastIndexByte(text, '=')+1:]
	})
	for a := range names {
		for b := range names {
			if o.HappenedBefore(a, b) {
				pairs = append(pairs, names[a]+"<"+names[b])
			}
		}
	}
	slices.Sort(pairs)
	return pairs
}

func TestShiVizKeepsHappensBefore(t *testing.T) {
	for seed := range uint64(60) {
		l := randomLog(seed)
		ours, want := written(t, export.ShiViz, l), relation(l)
		events := slices.Collect(slices.Chunk(strings.Split(strings.TrimSpace(ours), "\n")[2:], 2))
		slices.SortFunc(events, func(a, b []string) int { return strings.Compare(a[1], b[1]) }) // host by host
		as := func(form string) string {
			return strings.Join(sliceutil.Map(events, func(e []string) string { return fmt.Sprintf(form, e[0], e[1]) }), "")
		}
		for _, text := range []string{ours, as("%s\n%s\n"), as("%[2]s\r\nINFO %[1]s\r\n"), as("1700000000000000000 %[2]s\nsaid %[1]s\n"),
			`\[(?<host>\S+) (?<clock>{.*})\] (?<event>.*)` + "\n\n" + as("[%[2]s] said %[1]s\n")} {
			if got := relation(readBack(t, text)); !slices.Equal(got, want) {
				t.Fatalf("seed %d: got %v, want %v of\n%s", seed, got, want, text)
			}
		}
		events = events[1:] // the broken twin
		if slices.Equal(relation(readBack(t, as("%s\n%s\n"))), want) && seed == 0 {
			t.Error("a missing event is not noticed")
		}
	}
}

func TestOurShiVizKeepsItsEvents(t *testing.T) {
	for _, name := range []string{"run.log", "hostile.log", "lease.log"} {
		text := written(t, export.ShiViz, read(t, name))
		if again := written(t, export.ShiViz, readBack(t, text)); again != text {
			t.Errorf("%s: got\n%s\nwant\n%s", name, again, text)
		}
	}
}

func TestChromeComesBackWhole(t *testing.T) {
	logs := []*trace.Log{read(t, "run.log"), read(t, "hostile.log"), read(t, "lease.log"),
		frame.Must(trace.Read(strings.NewReader("12:00:01.5 | A | send\n12:00:02 | A | pause | for=3\n")))}
	for seed := range uint64(30) {
		logs = append(logs, randomLog(seed))
	}
	for _, l := range logs {
		text := written(t, export.Chrome, l)
		var pretty bytes.Buffer
		if err := json.Indent(&pretty, []byte(text), "", " "); err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{text, pretty.String()} {
			if got := readBack(t, text); !got.Equal(l) {
				t.Fatalf("got\n%s\nwant\n%s", written(t, trace.Write, got), written(t, trace.Write, l))
			}
		}
		older := strings.Replace(text, `"actors":`, `"x":`, 1) // the first release did not write them
		if got := readBack(t, older).Actors(); !slices.Equal(got, l.Actors()) {
			t.Fatalf("actors of an older export: got %v, want %v", got, l.Actors())
		}
	}
}

const goVector = `server {"server":1}
Initialization Complete
server {"client":2, "server":2}
got {"n":1}
client {"client":1}
Initialization Complete
client {"client":2}
INFO ping
`

func ExampleRead() {
	l, err := export.Read([]byte(goVector))
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(l.Events[2])
	fmt.Println(l.Events[3])
	// Output:
	// 1 | client | send | id=client.2 msg=client.2 text="INFO ping" timestamp=unknown
	// 2 | server | recv | id=server.2 msg=client.2 from=client text="got {\"n\":1}" timestamp=unknown
}

func TestReadSaysWhatIsOdd(t *testing.T) {
	chrome := written(t, export.Chrome, read(t, "run.log"))
	for _, c := range [][2]string{
		{goVector + goVector, `line 9: clock: event 1 of "server" also appears in line 1`},
		{goVector + "server {\"server\":3}\nx\n", "line 9: clock: includes the event in line 3, but is not greater"},
		{goVector + "server {\"client\":3}\nx\n", `at least 1 for its own host "server"`},
		{goVector + "client {\"client\":5}\nx\n", `line 9: the clock counts 4 events of "client" and the file has 2`},
		{goVector + `client {"cli`, `line 9: "client {\"cli" does not belong`},
		{"(?<host>(?=a))(?<clock>.*)\n", "without lookahead"},
		{`[{"name":"x","ph":"B","ts":1},`, "written by another program"},
		{`{"traceEvents":[]}`, "written by another program"},
		{chrome[:len(chrome)/2], "the JSON ends too early"},
		{strings.ReplaceAll(chrome, `"seq":3,`, `"seq":4,`), "event #3 is missing"},
	} {
		l, err := export.Read([]byte(c[0]))
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(l.Header.Remarks)
		}
		if !export.Recognises([]byte(c[0])) || !strings.Contains(got, c[1]) {
			t.Errorf("got %s, want %s", got, c[1])
		}
	}
	for _, write := range []func(io.Writer, *trace.Log) error{trace.Write, trace.WriteNDJSON} {
		if text := written(t, write, read(t, "run.log")); export.Recognises([]byte(text)) {
			t.Errorf("a log is taken for an export:\n%s", text)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(goVector)
	f.Add("(?<host>\\w+) (?<clock>{.*})\n\n" + goVector)
	f.Add(written(f, export.ShiViz, read(f, "run.log")))
	f.Add(written(f, export.Chrome, read(f, "lease.log")))
	f.Fuzz(func(t *testing.T, text string) {
		if l, err := export.Read([]byte(text)); err == nil {
			written(t, trace.Write, &trace.Log{Events: l.Events})
		}
	})
}
