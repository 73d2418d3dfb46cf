package applog_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/internal/applog"
)

var byMessage = applog.Options{
	Map:   []string{"actor=worker", "event=msg"},
	Words: []string{"acquired=grant", "saved=applied", "released=release"},
}

func TestOneIncidentInEveryEnvelope(t *testing.T) {
	const object = `{"time":"TIME","msg":"WORD","worker":"WHO","token":TOKEN}`
	docker := `{"log":` + strconv.Quote(object+"\n") + `,"stream":"stdout","time":"TIME"}`
	for _, c := range []struct{ first, line, entries string }{
		{"Picked up JAVA_TOOL_OPTIONS: -Da=1 -Db=2", object, ""},
		{`{"time":"2026-12-24T12:00:00Z","msg":"served","worker":"a","time":"12ms"}`, object, ""},
		{`{"time":"2026-12-24T12:00:00Z","msg":"served","worker":"a","clock":"fast"}`, object, ""},
		{"", "TIME stdout P " + object[:30] + "\nTIME stdout F " + object[30:], ""},
		{"", `TIME {pod="WHO"} ` + object, ""},
		{"", `2026-12-24 12:00:00,100 "main" {x} ` + object, ""},
		{"", "2026-12-24 CLOCK\tmsg=WORD worker=WHO token=TOKEN", ""},
		{`{"log":"panic: a, b, msg\n","stream":"stderr"}`, docker, ""},
		{"", docker, "actor=log.worker event=log.msg token=log.token"},
		{"", `I1224 CLOCK       1 lock.go:41] "WORD" worker="WHO" token=TOKEN`, ""},
		{"", "2026/12/24 CLOCK INFO WORD worker=WHO token=TOKEN", ""},
		{"", "Dec 24 CLOCK WHO app[1]: msg=WORD token=TOKEN", "event=msg"},
		{"", `[pod/WHO/app] TIME {"msg":"WORD","token":TOKEN}`, "event=msg"},
		{"", `{"MESSAGE":"WORD","_HOSTNAME":"WHO","T":"TIME","TOK":1}`, "event=MESSAGE actor=_HOSTNAME time=T"},
		{"@timestamp,@logStream,@message", "2026-12-24 CLOCK,WHO,msg=WORD token=TOKEN", "event=msg"},
		{"@timestamp,@logStream,@message", "TIME,WHO,WORD", "event=@message actor=@logStream time=@timestamp"},
	} {
		text, o := c.first+"\n", byMessage
		for i, row := range [][3]string{{"acquired", "a", "1"}, {"acquired", "b", "2"}, {"saved", "b", "2"}, {"saved",
			"a", "1"}} {
			clock := fmt.Sprintf("12:00:0%d.100", 2*i)
			text += strings.NewReplacer("TIME", "2026-12-24T"+clock+"Z", "CLOCK", clock, "WORD", row[0], "WHO", row[1],
				"TOKEN", row[2]).Replace(c.line) + "\n"
		}
		if c.entries != "" {
			o.Map = strings.Fields(c.entries)
		}
		if got := judged(o, text); !strings.Contains(got, "work_destroyed at 6") {
			t.Errorf("%s\ngot %s", text, got)
		}
	}
}

func TestWhatEnvelopesLend(t *testing.T) {
	const unmapped = "[pod/p/c] time=0 event=grant worker=a\n[pod/p/c] time=1 event=grant worker=b"
	if got := judged(applog.Options{}, unmapped); !strings.Contains(got, "as in --map actor=worker") {
		t.Errorf("two workers are taken for their pod: %s", got)
	}
	const row = `{"time":"2026-12-24T12:00:00Z","msg":"acquired","worker":"a","ttl":10000000000}`
	for _, c := range [][2]string{
		{row, "ttl=ttl:ns"},
		{"[pod/p/c] " + `{"msg":"starting"}` + "\n[pod/p/c] " + row, "line 1: skipped"},
		{`{"time":"soon","msg":"served","worker":"a"}`, `line 1: column "time" is "soon"`},
		{"Dec 31 23:59:59 h app: msg=acquired worker=a ttl=1s\nJan  1 00:00:02 h app: msg=saved worker=a",
			"applied at 3s"},
		{"Dec 31 23:59:59 h app: msg=acquired worker=a\n" + row, "some times have a year and others do not"},
	} {
		if got := judged(byMessage, c[0]); !strings.Contains(got, c[1]) {
			t.Errorf("%s\ngot %s\nwant %s", c[0], got, c[1])
		}
	}
}

// ofFiles reads the files of the hosts a, b and so on in both orders, and returns findings, places and remarks.
func ofFiles(t *testing.T, o applog.Options, texts ...string) string {
	var said [2]string
	for turn := range said {
		var files []applog.File
		for i, text := range texts {
			host := string(rune('a' + i))
			files = append(files, applog.File{Name: host + ".log", Host: host, Reader: strings.NewReader(text)})
		}
		if turn == 1 {
			slices.Reverse(files)
		}
		l, err := o.ReadAll(files...)
		if err != nil {
			return err.Error()
		}
		r, err := audit.Of(l)
		if err != nil {
			t.Fatal(err)
		}
		said[turn] = fmt.Sprintf("%d found; ", r.Found)
		for _, f := range r.Findings {
			e := l.Events[f.Events[len(f.Events)-1]]
			said[turn] += fmt.Sprintf("%s at %v, %s:%d; ", f.Counter, f.At, e.File, e.Line)
		}
		said[turn] += strings.Join(l.Header.Remarks, "; ")
	}
	if said[0] != said[1] {
		t.Errorf("the order of the files matters:\n%s\n%s", said[0], said[1])
	}
	return said[0]
}

func TestSeveralFiles(t *testing.T) {
	const a = "time,event\n08:00:00,grant\n08:10:00,release\n19:00:00,note\n23:00:00,note\n"
	const b = "time=08:05:00 event=grant\ntime=08:15:00 event=release\n"
	late := func(host string) applog.Options {
		return applog.Options{Offsets: map[string]time.Duration{host: time.Hour}}
	}
	for _, c := range []struct {
		o       applog.Options
		b, want string
	}{
		{applog.Options{}, b, "both_held at 5m0s, b.log:1"},
		{applog.Options{Map: []string{"event=msg"}}, strings.ReplaceAll(b, "event", "msg"), "both_held at 5m0s"},
		{applog.Options{}, "time,event\n08:15:00,release\n08:05:00,grant", "b.log: the newest rows come first"},
		{applog.Options{}, b + "at main()\n", "b.log: line 3: skipped"},
		{applog.Options{}, b + "time=x event=grant\n", `b.log: line 3: column "time"`},
		{applog.Options{}, "", "b.log: no row has"},
		{late("b"), b, "0 found"},
		{late("b"), b, `1h0m0s is added to the times of "b"`},
		{late("c"), b, `no row comes from the host "c"; the hosts are "a", "b"`},
	} {
		if got := ofFiles(t, c.o, a, c.b); !strings.Contains(got, c.want) {
			t.Errorf("%s\ngot %s\nwant %s", c.b, got, c.want)
		}
	}
}

func TestARandomOwnerIsNotSuggestedAsTheActor(t *testing.T) {
	var text string
	for i := range 10 {
		text += fmt.Sprintf("time=%d event=grant owner=id%d\ntime=%d event=release lock=k\n", 2*i, i, 2*i+1)
	}
	if got := judged(applog.Options{}, text); strings.Contains(got, "actor=owner") ||
		!strings.Contains(got, "give all the files") {
		t.Errorf("got %s", got)
	}
}

func TestAnEpochIsSuggestedAsTheTokenUnlessItIsATime(t *testing.T) {
	for column, want := range map[string]bool{"epoch": true, "Term": true, "epoch_ms": false, "terminal": false} {
		got := judged(applog.Options{}, "time,node,msg,"+column+"\n0,a,acquired,7\n")
		if !strings.Contains(got, "--map actor=node") || strings.Contains(got, "token="+column) != want {
			t.Errorf("%s: got %s; want it suggested as the token: %v", column, got, want)
		}
	}
	for _, text := range []string{"epoch,node,msg\n1700000000,a,acquired\n", "time=0 epoch=1700000000 node=a msg=x\n"} {
		if got := judged(applog.Options{}, text); !strings.Contains(got, "--map") || strings.Contains(got, "token=") {
			t.Errorf("a Unix time: got %s, want a map without a token", got)
		}
	}
}

func TestALossIsSuggestedAndNeedsNoRemarkOnceMapped(t *testing.T) {
	const text = "time,actor,msg\n0,a,took the ledger lease\n1,a,connection lost\n" +
		"2,a,\"lease is no longer ours, stopping\"\n"
	const want = `--words 'took the ledger lease=grant,"lease is no longer ours, stopping=lost"'`
	if got := judged(applog.Options{}, text); !strings.HasSuffix(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
	o := applog.Options{
		Map:   []string{"event=msg"},
		Words: []string{"took the ledger lease=grant", "lease is no longer ours, stopping=lost"},
	}
	if got := judged(o, text); !strings.HasPrefix(got, "0 found") || strings.Contains(got, `the word "lost"`) {
		t.Errorf("got %s, want no finding and no remark on the word", got)
	}
}

func TestUnknownWordRemarkListsMappings(t *testing.T) {
	got := judged(applog.Options{}, "time,actor,event,token\n0,a,grant,1\n5,a,lease is gone,1\n")
	want := "--words with WORD=applied for a write, or one of WORD=lost, WORD=release or WORD=note"
	if !strings.Contains(got, want) {
		t.Errorf("got %s, want %q", got, want)
	}
}
