package applog_test

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/applog"
	"fence/fencekit/audit"
	"fence/fencekit/trace"
)

var options = applog.Options{
	Map:   []string{"time=ts", "actor=worker", "event=action", "token=fence"},
	Words: []string{"got lock=grant", "saved=applied"},
}

func Example() {
	o := applog.Options{Map: []string{"time=ts", "actor=worker", "ttl=lease:s"}, Words: []string{"acquired=grant"}}
	l, err := o.Read(strings.NewReader("ts,worker,event,lease\n12:00:00,w1,acquired,30\n"))
	if err != nil {
		panic(err)
	}
	fmt.Println(l.When(0), l.Events[0])
	// Output: 12:00:00 0 | "lock service" | grant | until=30000 to=w1
}

// judged returns the findings of a text with their lines and then the remarks, or the error.
func judged(o applog.Options, text string) string {
	l, err := o.Read(strings.NewReader(text))
	if err != nil {
		return err.Error()
	}
	r, err := audit.Of(l)
	if err != nil {
		return err.Error()
	}
	said := fmt.Sprintf("%d found; ", r.Found)
	for _, f := range r.Findings {
		said += fmt.Sprintf("%s at %v, %s; ", f.Counter, f.At, l.Places(f.Events...))
	}
	return said + strings.Join(l.Header.Remarks, "; ")
}

func TestOneIncidentInEveryForm(t *testing.T) {
	for _, form := range [][2]string{
		{"ts,worker,action,fence", "%s,%s,%s,%d"},
		{"TS;Worker;Action;Fence;Note", "%s;%s;%s;%d.0;a=1 b=2"},
		{"\tat a.B.c(B.java:7) \"main", "ts=%q worker=%s action=%q fence=%d msg=hello"},
		{"starting", `{"ts":%q,"worker":%q,"action":%q,"fence":%d,"ctx":{"a":null}}`},
	} {
		for _, clock := range []string{"2026-12-24 12:00:0%d", "12:00:0%d.5", "170000000%d.25", "170000000%d000", "170000000%d000000001", "%ds"} {
			row := func(second int, worker, word string, token int) string {
				return fmt.Sprintf(form[1], fmt.Sprintf(clock, second), worker, word, token)
			}
			rows := []string{row(0, "a", "Got Lock", 1), row(1, "a", "saved", 1), row(1, "b", "got lock", 2), row(3, "b", "saved", 2)}
			check := func(want string, rows ...string) {
				text := form[0] + "\n" + strings.Join(rows, "\n")
				if got := judged(options, text); !strings.Contains(got, want) {
					t.Errorf("%s\ngot %s\nwant %s", text, got, want)
				}
			}
			stale := row(4, "a", "saved", 1)
			check("0 found", rows...)
			check("stale_token_applied at 4s, lines 5, 6", append(rows, stale)...)
			check("stale_token_applied at 4s, lines 6, 4", rows[0], rows[1], stale, rows[2], rows[3])
			slices.Reverse(rows)
			check("0 found", rows...)
		}
	}
}

var cases = [][2]string{
	{"time,actor,event\n0,a,grant\n1,a,release\n1,b,grant\n2,b,applied\n2,b,release", "0 found"},
	{"time,actor,event\n0,a,grant\n1,b,grant\n2,a,release\n3,b,release", "both_held at 1ms, lines 2, 3"},
	{"time,actor,event,lock,token\n0,a,grant,x,9\n1,b,grant,y,1\n2,a,applied,,9\n3,b,applied,,1", "0 found"},
	{"time,actor,event,token\n0,a,grant,9\n2,db,applied,9", "0 found"},
	{"time,actor,event,ttl_s\n23:59:59,a,grant,2\n00:00:02,a,applied,", "unlocked_applied at 3s"},
	{"time,actor,event,ttl\n23:59:59,a,grant,2s\n00:00:00.5,a,renew,\n00:00:02,a,applied,", "0 found"},
	{"time,actor,event,until\n2023-11-14T22:13:20Z,a,grant,1700000001\n2023-11-14T23:13:22+01:00,a,applied,", "unlocked_applied at 2s"},
	{"2026-12-24 12:00:00,5 INFO actor=a event=grant ttl=1s\n2026-12-24 12:00:02,5 INFO actor=a event=applied", "unlocked_applied at 2s"},
	{"time,actor,event,ttl\n0,a,grant,2", "ttl has no unit and is not used"},
	{"time,actor,event,until\n12:00:00,a,grant,30", `line 2: column "until" is "30": must be of the same kind`},
	{"time,actor,event\n01/02/2026 10:00,a,grant", "must be a time such as"},
	{"time,actor,event\n1.76658E+12,a,grant", "a spreadsheet has rounded it"},
	{"time,actor,event\n0,,grant", "line 2: this grant lacks"},
	{"time=0 actor=a event=grant\ntime=1 event=applied actor=\"a\n", "line 2: \"time=1"},
	{`{"time":0,"actor":"a","event":"grant"}` + "\n{\"ti", "line 2: skipped, since it is cut short"},
	{"ts,worker,action,fence\n0,a,b,1", "--map time=ts,actor=worker,event=action,token=fence "},
	{`[{"time":0,"actor":"a","event":"grant"}]`, "one object a line"},
	{"Some prose.", "not a log"},
}

func TestCases(t *testing.T) {
	for _, c := range cases {
		if got := judged(applog.Options{}, c[0]); !strings.Contains(got, c[1]) {
			t.Errorf("%s\ngot %s\nwant %s", c[0], got, c[1])
		}
	}
}

// FuzzRead wants whatever is read to be a log that can be written.
func FuzzRead(f *testing.F) {
	for _, c := range cases {
		f.Add(c[0])
	}
	f.Fuzz(func(t *testing.T, text string) {
		if l, err := (applog.Options{}).Read(strings.NewReader(text)); err == nil && len(text) < trace.MaxLine/16 {
			if err := trace.Write(io.Discard, l); err != nil {
				t.Error(err)
			}
		}
	})
}
