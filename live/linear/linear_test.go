package linear_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"fence/data"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/live/linear"
)

func Example() {
	schedule := frame.Must(lease.ReadSchedule(frame.Must(data.Schedules.Open("schedules/stale-write.json"))))
	for _, posture := range []lease.Posture{lease.Unprotected, lease.Fencing} {
		for _, h := range linear.OfLog(frame.Must(lease.Log(schedule, posture))) {
			r := h.Check(context.Background())
			fmt.Println(posture.Name, r.Property, r.Outcome == audit.OK)
		}
	}
	// Output:
	// unprotected mutex false
	// unprotected lease true
	// unprotected fenced-register false
	// fencing mutex false
	// fencing lease true
	// fencing fenced-register true
}

// edn expands entries of the form "process type f value", with semicolons between them.
func edn(short string) (text []byte) {
	for entry := range strings.SplitSeq(short, "; ") {
		w := append(strings.SplitN(entry, " ", 4), "nil")
		text = fmt.Appendf(text, "{:process %s, :type :%s, :f :%s, :value %s}\n", w[0], w[1], w[2], w[3])
	}
	return text
}

const (
	held  = "0 invoke acquire; 0 ok acquire; "
	taken = "1 invoke acquire; 1 ok acquire"
	reads = "1 invoke read; 1 ok read "
	fine  = "linearisable"
)

var histories = []struct{ short, want string }{
	{held + taken, "line 4: no order allows process 1: acquire"},
	{held + "1 invoke try_acquire; 1 ok try_acquire false", fine},
	{held + "0 invoke release; 0 info release; " + taken, fine},
	{held + "0 invoke release; 0 fail release; " + taken, "line 6: no order"},
	{held + "1 invoke acquire; :nemesis info start", fine},
	{"0 invoke lock a; 0 ok lock; 1 invoke lock a; 1 fail lock; 1 invoke lock b; 1 ok lock", fine},
	{"0 invoke lock ann; 0 ok lock; 1 invoke lock bob; 1 ok lock", "no two processes"},
	{held + "0 invoke release 7; 0 ok release", `line 4: nobody acquires "7"`},
	{"0 invoke write 1; 0 info write :timeout; " + reads + "nil; " + reads + "1", fine},
	{"0 invoke write 1; 0 info write; " + reads + "1; " + reads + "nil", "line 6: no order allows process 1: read nil"},
	{reads + "1; 0 invoke write 1", "line 2: no order"},
	{"0 invoke write 1; 0 fail write; " + reads + "1", "line 4: no order"},
	{"0 invoke cas [nil 2]; 0 ok cas; " + reads + "2", fine},
	{"0 invoke cas [1 2]; 0 info cas; " + reads + "2", "line 4: no order"},
	{"0 invoke write [a 1]; 0 ok write; 1 invoke read [b nil]; 1 ok read [b nil]", fine},
	{"0 invoke write [a 1]; 0 ok write; 1 invoke read [b nil]; 1 ok read [b 1]", "line 4: no order"},
	{"0 invoke read; 0 info read", "no operation succeeded"},
	{"0 ok read", "line 1: process 0 completes an operation that it has not invoked"},
	{"0 invoke read; 0 invoke read", "line 2: process 0 invokes a second"},
	{"0 invoke cas 1", "line 1: the value of a cas is 1"},
	{"0 invoke txn", `line 1: f is "txn"`},
	{"0 done read", `line 1: the type is "done"`},
}

func judged(ctx context.Context, text []byte) string {
	all, err := linear.OfJepsen(text, "nil")
	if err != nil {
		return err.Error()
	}
	return all[0].Check(ctx).Sentence
}

func TestJepsen(t *testing.T) {
	for _, h := range histories {
		if got := judged(t.Context(), edn(h.short)); !strings.HasPrefix(got, h.want) {
			t.Errorf("%s:\n got %s\nwant %s", h.short, got, h.want)
		}
	}
}

func ended() context.Context {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	return ctx
}

func FuzzJepsen(f *testing.F) {
	for _, h := range histories {
		f.Add(edn(h.short))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		if judged(ended(), text) == "" {
			t.Error("neither a verdict nor an error")
		}
	})
}

func TestLimitsGiveUnknown(t *testing.T) {
	hard := ""
	for p := 2; p < 60; p++ {
		hard += fmt.Sprintf("%d invoke write %d; ", p, p)
	}
	for want, short := range map[string]string{"time limit": hard, "too many": strings.Repeat(reads+"nil; ", linear.MaxOperations)} {
		r := frame.Must(linear.OfJepsen(edn(short+reads+"0"), "nil"))[0].Check(ended())
		if r.Outcome != audit.Unknown || !strings.Contains(r.Sentence, want) {
			t.Errorf("got %v, want Unknown: %s", r.Verdict, want)
		}
	}
}

func TestPictureHasNoTagOfTheHistory(t *testing.T) {
	var page strings.Builder
	err := frame.Must(linear.OfJepsen(edn(reads+`"<b>"`), "nil"))[0].Check(t.Context()).Picture(&page)
	if err != nil || !strings.Contains(page.String(), "process 1: read ‹b›") {
		t.Errorf("the page lacks the read; error %v", err)
	}
}

func TestLeaseKeepsItsPromise(t *testing.T) {
	for between, want := range map[string]audit.Outcome{
		"until=20": audit.OK,
		"until=21": audit.Violated,
		"until=30\n5 | svc | release | lock=L of=A":        audit.OK,
		"until=30\n5 | svc | release | lock=L of=A by=C":   audit.Violated,
		"until=30\n5 | svc | expire | lock=L of=A":         audit.Violated,
		"until=10\n5 | svc | renew | lock=L by=A until=25": audit.Violated,
		"\n5 | svc | expire | lock=L of=A":                 audit.OK,
	} {
		l := frame.Must(trace.Read(strings.NewReader("0 | svc | grant | lock=L to=A " + between + "\n20 | svc | grant | lock=L to=B\n")))
		if r := linear.OfLog(l)[1].Check(t.Context()); r.Outcome != want {
			t.Errorf("%q: got %v, want %v", between, r.Verdict, want)
		}
	}
}

// plainly says by one pass over a simulated log which of the three models it violates.
func plainly(l *trace.Log) (violated [3]bool) {
	holders, highest := 0, int64(0)
	for _, e := range l.Events {
		switch e.Kind {
		case trace.KindBegin:
			holders++
			violated[0] = violated[0] || holders > 1
		case trace.KindEnd:
			holders--
		case trace.KindApplied:
			token := frame.Must(e.Int("token"))
			violated[2], highest = violated[2] || token < highest, token
		}
	}
	return violated
}

func TestSimulatedRunsAgreeWithOnePass(t *testing.T) {
	p, kinds := lease.Default(), map[[3]bool]bool{}
	p.ReadModifyWrite, p.End = true, lease.EndCut // a warm-up would make every run long
	for seed := range uint64(40) {
		p.Horizon = time.Duration(10+seed*seed/4) * time.Second // short runs have no overlap, long ones a stale write
		for _, posture := range lease.Published() {
			l := frame.Must(lease.Log(lease.Draw(&p, seed), posture))
			want := plainly(l)
			kinds[want] = true
			for i, h := range linear.OfLog(l) {
				if r := h.Check(t.Context()); r.Outcome == audit.Unknown || (r.Outcome == audit.Violated) != want[i] {
					t.Errorf("seed %d, %s: %v", seed, posture.Name, r.Verdict)
				}
			}
		}
	}
	if len(kinds) < 3 {
		t.Errorf("the seeds show only %v", kinds)
	}
}
