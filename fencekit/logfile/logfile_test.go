package logfile_test

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"

	"fence/fencekit/logfile"
	"fence/internal/testenv"
)

func ExampleRead() {
	l, err := logfile.Read("../../data/traces/checkout.otlp.json")
	fmt.Println(l.Header.Family, err)
	_, err = logfile.Read("../../data/scenarios/checkout.yaml")
	fmt.Println(err)
	// Output:
	// spans <nil>
	// ../../data/scenarios/checkout.yaml: this file is a scenario. Use `fence run FILE` instead
}

func ExampleOptions_Open() {
	names := logfile.Options{Map: []string{"time=ts", "actor=who", "event=did"}, Words: []string{"sent=send"}}
	logs, err := names.Open(strings.NewReader("ts,who,did,msg\n5,A,sent,m\n"), "a.csv").Logs()
	fmt.Println(logs[0].Events[0].Kind, err)
	// Output: send <nil>
}

func TestALongLineIsNotReadToItsEnd(t *testing.T) {
	testenv.Slow(t)
	for _, before := range []string{"", "0 | A | note\n", "time,actor,event\n1,A,note\n", strings.Repeat("words\n", 300_000)} {
		line := strings.NewReader(strings.Repeat("x", 40<<20))
		_, err := logfile.Options{}.Open(io.MultiReader(strings.NewReader(before), line), "long").Logs()
		if read := line.Size() - int64(line.Len()); err == nil || read > 20<<20 {
			t.Errorf("after %.20q: read %d bytes, and got %v", before, read, err)
		}
	}
}

func TestWhatStandsFarDownIsFound(t *testing.T) {
	noise := strings.Repeat("Nothing happened here, and this line says so.\n", 40_000)
	blocks := strings.Repeat("```timeline\n0 | A | note\n```\n", 2)
	quoted := "[1.2s][info][gc] GC(0) Pause Young 24M->4M(256M) 4.000ms\n"
	if logs, err := (logfile.Options{}).Open(strings.NewReader(quoted+noise+blocks), "a.md").Logs(); len(logs) != 2 {
		t.Errorf("got %d timelines and %v, want 2", len(logs), err)
	}
	step := "12:00:00 db chronyd[1]: System clock wrong by 1.9 seconds\n"
	f := logfile.Options{}.Open(strings.NewReader(quoted+noise+step), "syslog")
	if text, err := f.Text(); f.Kind != logfile.ClockLog || string(text) != quoted+noise+step {
		t.Errorf("got kind %d, %d bytes and %v", f.Kind, len(text), err)
	}
}

// Any text gives logs or an error that names the file.
func FuzzOpen(f *testing.F) {
	for _, text := range []string{"", "0|A|note", "nodes: [A]", "{}", "T1:R(x)", "0\t:ok\t:read\t1", "a {\"a\":1}\nb", "ms\n1\n",
		"time=1 actor=A event=\x1b[1mx", `{"data":{}}`} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		logs, err := logfile.Options{}.Open(bytes.NewReader(text), "fuzz").Logs()
		if err == nil && (len(logs) == 0 || logs[0] == nil) || err != nil && !strings.HasPrefix(err.Error(), "fuzz: ") {
			t.Errorf("%q: got %v and %v", text, logs, err)
		}
	})
}

func TestReadSaysThatThereAreMoreTimelines(t *testing.T) {
	l, err := logfile.Read("../../docs/reference/audits.md")
	if err != nil || len(l.Header.Remarks) != 1 || !strings.Contains(l.Header.Remarks[0], "first of 2 timelines") {
		t.Errorf("got %+v, %v", l, err)
	}
}
