package applog_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/internal/applog"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/testenv"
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
		{"ts|worker|action|fence", "%s|%s|%s|%d"},
		{"TS;Worker;Action;Fence;Note", "%s;%s;%s;%d.0;a=1 b=2"},
		{"\tat a.B.c(B.java:7) \"main", "ts=%q worker=%s action=%q fence=%d msg=hello"},
		{"starting", `{"ts":%q,"worker":%q,"action":%q,"fence":%d,"ctx":{"a":null}}`},
	} {
		for _, clock := range []string{"2026-12-24 12:00:0%d", "12:00:0%d.5", "170000000%d.25", "170000000%d000", "170000000%d000000001", "%ds"} {
			row := func(second int, worker, word string, token int) string {
				return fmt.Sprintf(form[1], fmt.Sprintf(clock, second), worker, word, token)
			}
			rows := []string{row(0, "a", "Got Lock.", 1), row(1, "a", "saved", 1), row(1, "b", "got lock", 2), row(3, "b", "saved", 2)}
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
	{"time,actor,event,until\n12:00:00,a,grant,30", `line 2: column "until" is "30": must be the same kind of time`},
	{"time,actor,event\n01/02/2026 10:00,a,grant", "may be on 1 February 2026 or 2 January 2026"},
	{"time,actor,event\n1.76658E+12,a,grant", "a spreadsheet has rounded this"},
	{"time,actor,event\n0,,grant", "line 2: this grant row lacks"},
	{"time=0 actor=a event=grant\ntime=1 event=applied actor=\"a\n", "line 2: \"time=1"},
	{`{"time":0,"actor":"a","event":"grant"}` + "\n{\"ti", "line 2: skipped, since it is cut short"},
	{"ts,worker,action,fence\n0,a,b,1", "--map time=ts,actor=worker,event=action,token=fence "},
	{`[{"time":0,"actor":"a","event":"grant"}]`, "one object per line"},
	{"time,actor,event,token\n0,a,grant,1\n1,b,grant,2\n2,pod1,applied,2\n3,pod2,applied,1", "work_destroyed at 3ms"},
	{"time,actor,event,by\n0,h1,grant,a\n1,h2,grant,b\n2,h2,applied,b\n3,h1,applied,a", "work_destroyed at 3ms"},
	{"time,actor,event,token,store\n0,a,grant,1,\n1,b,grant,2,\n2,x,applied,2,x\n3,y,applied,1,y", "diverged at 3ms"},
	{"time,actor,event,token\n0,a,applied,1\n1,a,release,1\n2,b,grant,2\n3,b,applied,2", "0 found"},
	{"time,actor,event,token\n0,a,applied,1\n2,b,grant,2\n3,a,applied,1", "unlocked_applied at 3ms"},
	{"time,actor,event,token\n0,a,grant,1\n1,a,grant,1\n2,a,applied,1", "0 found"},
	{"time,actor,event,token\n0,a,grant,1\n1,b,grant,1", "token_regress at 1ms"},
	{"time,actor,event,ttl\n12:00:00,a,grant,9s\n12:00:01,b,grant,9s\n12:00:01.1,a,release,\n12:00:02,b,release,", "0 found"},
	{"time,actor,event\n12:00:00,a,grant\n12:00:01,b,grant\n12:00:01.101,a,release\n12:00:02,b,release", "both_held at 1s"},
	{"time,actor,event\n12:00:00,a,grant\n12:00:01,b,grant\n12:00:01.01,a,applied\n12:00:01.02,a,release", "outlived at 1.02s"},
	{"time,actor,event\n2,b,grant\n2,b,applied\n5,b,release\n0,a,grant\n2,a,applied\n2,a,release", "0 found"},
	{"time,actor,event,token\n0,a,grant,1\n2,b,grant,2\n2,b,applied,2\n2,a,applied,1", "work_destroyed at 2ms"},
	{"time,actor,event,ttl_s\n0,a,grant,-1\n1,a,applied,", "0 found"},
	{"date,time,actor,event,ttl\n2026-12-24,12:00:00,a,grant,PT1M\n2026-12-25,12:00:01,a,applied,", "unlocked_applied at 24h0m1s"},
	{"pod-1  | time=0 actor=a event=grant ttl=1s\npod-1  | time=2s actor=a event=applied", "unlocked_applied at 2s"},
	{`2026-12-24T12:00:00Z stdout F {"time":0,"actor":"a","event":"grant"}`, "0 found"},
	{"time,actor,event\n0,a,grant\ntime,actor,event\n1,a,applied", "0 found"},
	{"time,actor,event,obj\n0,a,grant,x\n1,a,grant,y\n2,a,release,y\n3,a,applied,x", "0 found"},
	{"2026-12-24T12:00:00.123Z time=12:00:00 actor=a event=grant\n\"\nx\npod | 12:00:01 actor=b event=applied", "unlocked_applied at 1s"},
	{"Some prose.", "not a log"},
}

func TestCases(t *testing.T) {
	for _, c := range cases {
		if got := judged(applog.Options{}, c[0]); !strings.Contains(got, c[1]) {
			t.Errorf("%s\ngot %s\nwant %s", c[0], got, c[1])
		}
	}
}

func TestTheStorySaysWhatIsAssumed(t *testing.T) {
	l, err := options.Read(strings.NewReader("ts,worker,action,fence,replica\n0,a,got lock,1,1\n5,b,got lock,2,2\n9,a,saved,1,1"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := audit.Tell(l, 0)
	if err != nil {
		t.Fatal(err)
	}
	hold := slices.Collect(s.Holds())[0]
	if hold.How != "is assumed to have ended" || *hold.Ended != 5*time.Millisecond || hold.Verdict != "ran over" {
		t.Errorf("got %+v, want a hold that ran over an assumed end at 5 ms", hold)
	}
	if n, _ := s.Report.Get("unlocked_applied"); n != 1 {
		t.Errorf("unlocked_applied = %d, want 1", n)
	}
	lines := slices.Clone(s.Cases[0].Account)
	for _, step := range s.Cases[0].Steps {
		lines = append(lines, step.Sentence)
	}
	for _, f := range s.Report.Findings {
		if f.Counter == "unlocked_applied" && !strings.Contains(f.Sentence, hold.How) {
			t.Errorf("%q does not say that the lease %s", f.Sentence, hold.How)
		}
		lines = append(lines, f.Sentence)
	}
	golden.Check(t, "testdata/assumed.txt", strings.Join(lines, "\n")+"\n")
}

// TestWorkersThatTakeTurns cuts a healthy log at any row, and joins the workers' own files, whose times have only seconds.
func TestWorkersThatTakeTurns(t *testing.T) {
	testenv.Slow(t)
	o := applog.Options{Map: options.Map}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		files, second, skip := make([]string, 3), 0, random.IntN(8)
		for token := 1; token < 12; token++ {
			worker := token % 3
			for _, word := range []string{"grant", "applied", "renew", "applied", "release"}[:2+random.IntN(4)] {
				if second, skip = second+random.IntN(2), skip-1; skip < 0 {
					files[worker] += fmt.Sprintf("12:00:%02d,w%d,%s,%d\n", second, worker, word, token)
				}
			}
		}
		text := "ts,worker,action,fence\n" + strings.Join(files, "")
		if got := judged(o, text); !strings.HasPrefix(got, "0 found") {
			t.Fatalf("seed %d:\n%s%s", seed, text, got)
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

func BenchmarkRead(b *testing.B) {
	var text strings.Builder
	for i := range 100_000 {
		fmt.Fprintf(&text, "ts=%d level=info worker=w%d action=%s fence=%d\n", i, i/3%7, []string{"grant", "saved", "release"}[i%3], i/3)
	}
	for b.Loop() {
		if _, err := options.Read(strings.NewReader(text.String())); err != nil {
			b.Fatal(err)
		}
	}
}

func TestALoggedLossShowsThatTheHolderNoticed(t *testing.T) {
	o := applog.Options{Words: []string{"demoted=lost"}}
	for row, want := range map[string]bool{
		"a,lease lost": true,
		"a,demoted":    true,
		"a,working":    false,
		"b,lease lost": false,
	} {
		l, err := o.Read(strings.NewReader("time,actor,event,ttl\n12:00:00,a,grant,10s\n12:00:11,b,grant,10s\n" +
			"12:00:13,a,applied,\n12:00:14," + row + ",\n"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := audit.Tell(l, 0)
		if err != nil {
			t.Fatal(err)
		}
		hold := slices.Collect(s.Holds())[0]
		if got := hold.Noticed != nil; got != want || !hold.Failed {
			t.Errorf("%s: got %+v, want a failed hold, noticed: %v", row, hold, want)
		} else if want && *hold.Noticed-*hold.Ended != 4*time.Second {
			t.Errorf("%s: noticed after %v, want 4s", row, *hold.Noticed-*hold.Ended)
		}
	}
}
