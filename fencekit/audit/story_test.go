package audit

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/arith"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

func storyOf(t testing.TB, l *trace.Log, margin time.Duration) *Story {
	t.Helper()
	s, err := Tell(l, margin)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// wantTold looks for texts in all that a story has.
func wantTold(t *testing.T, s *Story, wants ...string) {
	t.Helper()
	text := frame.Must(json.Marshal([]any{s, slices.Collect(s.Holds()), slices.Collect(s.Writes())}))
	for _, want := range wants {
		if !strings.Contains(string(text), want) {
			t.Errorf("want %q in %s", want, text)
		}
	}
}

// The figures of both fences (refused, let through) are those of an independent checker.
func TestStoriesOfFieldReports(t *testing.T) {
	for name, wants := range map[string][]string{
		"01": {"1 0 1 0", "expired at 150000 ms; B got the lock 30 s later", "noticed 150 s after", "from 180000 ms to 300000 ms", "starved"},
		"02": {"1 0 1 0", "B was never a holder", "expired 2.51 s before", "cannot be computed, because"},
		"05": {"1 0 1 0", "taken over by Q at 10000 ms, 20 s early", "No margin", "P still saw 15 s left at 15000 ms"},
		"09": {"0 1 1 0", "119 s early", "1 duplicate run", "n1 (token 1): fence raised at the grant, validated"},
		"12": {"0 1 0 1", "issued twice", "which has the same token"},
		"15": {"0 2 2 0", "Up to 3 clients", "2 duplicate runs", "A lease longer than 150 min"},
		"17": {"0 1 0 1", "raised the fence itself at 13000 ms", "refused despite its lease"},
		"24": {"1 0 1 0", "ended token 105 and may have been meant for its earlier token 100; to find out, log the token", "No margin"},
	} {
		files := sliceutil.Where(reportFiles(t), func(file string) bool { return strings.HasPrefix(file, reports+name) })
		s := storyOf(t, readReport(t, files[0]), 0)
		writes, grant := s.Guards[2], s.Guards[3]
		if got := fmt.Sprint(writes.Refused, writes.UnlockedApplied, grant.Refused, grant.UnlockedApplied); got != wants[0] || len(s.Cases) != 1 {
			t.Errorf("%s: got fences %s and %d cases, want %s and 1", name, got, len(s.Cases), wants[0])
		}
		wantTold(t, s, wants[1:]...)
	}
}

func TestStoriesOfSmallHistories(t *testing.T) {
	const held = "0|svc|grant|lock=L to=A token=5 until=100;0|A|begin|lock=L;"
	const late = "120|S|applied|id=a by=A obj=x token=5"
	for log, wants := range map[string][]string{
		held + "10|svc|release|lock=L of=A token=4;20|svc|grant|lock=L to=B token=6;30|A|end|lock=L": {"a release meant for token 4"},

		held + "70|A|send|id=a;80|A|end|lock=L;" + late:                         {`"late write"`, "unlocked writes is 30 ms"},
		held + "50|A|clock-step|by=-40;110|A|send|id=a;" + late:                 {"unlocked writes is 30 ms"},
		held + "60|A|check|id=a remaining=45;110|A|send|id=a;" + late:           {"unlocked writes is 45 ms"},
		held + "60|A|check;" + late:                                             {"unlocked writes is 40 ms"},
		held + "50|svc|extend|lock=L of=A until=200;" + late:                    {`"margin 0 ms","refused":1,"refused_good":1`},
		held + "130|svc|renew|lock=L by=A until=230;150|A|end|lock=L":           {"for 30 ms, until it had one again", "longer than 130 ms"},
		held + "90|svc|grant|lock=L to=A token=6 until=190;200|A|end|lock=L":    {"expired at 190 ms", "longer than 110 ms"},
		held + "9|A|end|lock=L;200|A|begin|lock=L;300|A|end|lock=L":             {`"never granted"`},
		held + "5|A|send|id=a;110|A|abort|id=b;150|A|end|lock=L":                {"not seen to arrive", "given up", "noticed 10 ms after"},
		held + "93|svc|renew|lock=L by=A until=200;" + late:                     {"was 7 ms, at 93 ms", "No delay of one write", `"cases":[]`},
		"0|svc|grant|lock=L to=A until=10;15|A|begin|lock=L;20|A|end|lock=L":    {"only began to act 5 ms after"},
		"0|A|begin|lock=L;5|svc|grant|lock=L to=A until=90;20|A|end|lock=L":     {"5 ms before it was granted", "1 of 1 hold"},
		"0|svc|grant|to=A;1|svc|grant|to=B;2|S|applied|by=B;3|S|applied|by=A":   {"order of grants stands in", `writes","refused":1`},
		held + "10|svc|revoke|lock=L meant=4;25|A|notices-loss;30|A|end|lock=L": {"by a release meant for token 4", "noticed 15 ms after"},
		late: {`service","note":"cannot be computed, because the log has no grant`},
	} {
		wantTold(t, storyOf(t, timeline(t, strings.ReplaceAll(log, ";", "\n")+"\n"), 0), wants...)
	}
}

func TestStoriesSayOnlyWhatIsTrue(t *testing.T) {
	const held, ends = "0|svc|grant|lock=L to=A token=5 until=100;0|A|begin|lock=L;", "30|A|end|lock=L;"
	const byA, byB = "S|applied|id=a by=A obj=x token=5;", "S|applied|id=b by=B obj=x token=1;"
	for _, c := range []struct{ log, says, never string }{
		{held + "110|svc|grant|lock=L to=A token=6 until=200;120|S|refused|by=A obj=x token=5", "from another grant", "still valid"},
		{held + "1|" + byA + ends + "100|svc|grant|lock=L to=B token=1 until=150;110|" + byB, "0 over newer work", "smallest margin"},
		{held + "1|svc|grant|lock=M to=B token=1 until=900;2|" + byB + "3|" + byA, "under the lock L and B under M", "smallest margin"},
		{held + "10|svc|revoke|lock=L of=A by=operator;" + ends, "when the promised time is over", "release"},
		{held + "50|svc|extend|lock=L of=A until=200", "was to last until 200 ms", "lasted"},
		{held + ends + "200|A|begin|lock=L;300|A|end|lock=L", "not the holder this time", "never a holder"},
		{held + ends + "30|svc|release|lock=L of=A;50|" + byA, "saw 70 ms left at 30 ms", "could not see"},
		{held + "1|" + byA + "2|S2|applied|id=a obj=x replica=1", "Of 1 write,", "2 writes"},
		{"0|svc|grant|lock=L to=A until=never;0|A|begin|lock=L;9|svc|revoke|lock=L;" + ends, "revoked at 9 ms.", "expired"},
	} {
		s := storyOf(t, timeline(t, strings.ReplaceAll(c.log, ";", "\n")), 0)
		if text := string(frame.Must(json.Marshal(s))); !strings.Contains(text, c.says) || strings.Contains(text, c.never) {
			t.Errorf("want %q and not %q in %s", c.says, c.never, text)
		}
	}
}

func TestARenewalByAFormerHolderIsRemarkedOn(t *testing.T) {
	r := storyOf(t, timeline(t, "0|svc|grant|lock=L to=A until=5\n5|svc|grant|lock=L to=B until=9\n6|svc|renew|lock=L by=A until=20"), 0).Report
	if len(r.Remarks) != 1 || r.Remarks[0].Sentence != leaseAssumed[notTheHolder] {
		t.Errorf("got %v", r.Remarks)
	}
}

func seeds(n uint64) uint64 {
	if testenv.Long() {
		return 50 * n
	}
	return n
}

// What a guard would have done with an unprotected run is what the engine does with that schedule under the guard.
func TestGuardsEqualTheEngine(t *testing.T) {
	testenv.Slow(t)
	helped := 0
	for seed := range seeds(200) {
		p := randomParams(seed)
		if seed%10 == 0 {
			p = lease.Default()
		}
		p.EarlyRelease, p.Fence = false, lease.OnWrites // the one changes the grants, and the other is another guard
		if p.Lease < time.Millisecond {
			p.Drift = 0 // a log rounds clocks to nanoseconds, which would decide here
		}
		schedule := lease.Draw(&p, seed)
		log, _ := run(t, schedule, lease.Unprotected)
		s, served := storyOf(t, log, p.Margin), lease.Serve(schedule, false)
		if s.Guards == nil {
			continue
		}
		all := lease.Judge(served, lease.Unprotected, 0)
		for i, posture := range map[int]lease.Posture{0: lease.Unprotected, 1: lease.Check, 2: lease.Fencing, 4: lease.Validated} {
			c := lease.Judge(served, posture, p.Margin)
			stopped := c[lease.Refused] + c[lease.Aborted]
			good := stopped - (all[lease.UnlockedApplied] - c[lease.UnlockedApplied])
			want := Effect{stopped, good, c[lease.UnlockedApplied], c[lease.WorkDestroyed], c[lease.NewerOverwritten]}
			if *s.Guards[i].Effect != want {
				t.Fatalf("seed %d, %s: got %+v, want %+v; %s", seed, posture.Name, *s.Guards[i].Effect, want, show(&p))
			}
		}
		for _, m := range s.Margins {
			damage := func(margin time.Duration) int64 {
				c := lease.Judge(served, lease.Check, margin)
				if m.Against == "overwritten work" {
					return c[lease.WorkDestroyed] + c[lease.NewerOverwritten]
				}
				return c[lease.UnlockedApplied]
			}
			rounding := time.Duration(2 * arith.One[int64](p.Drift != 0))
			if helped += int(arith.One[int64](m.Helps)); m.Helps && (damage(m.Margin+rounding) > 0 || m.Margin > rounding && damage(m.Margin-1-rounding) == 0) {
				t.Fatalf("seed %d: %+v is not the smallest margin", seed, m)
			}
		}
	}
	if helped == 0 {
		t.Error("no smallest margin was compared")
	}
}

// healthy is a log in which clients take turns, and write to two objects.
func healthy(r *rand.Rand) *trace.Log {
	l, at := trace.New(trace.Header{Family: "lease"}), time.Duration(0)
	for turn := range int64(1 + r.IntN(5)) {
		who, token := fmt.Sprint("C", r.IntN(3)), trace.N("token", turn)
		l.Add(at, "svc", trace.KindGrant, trace.S("to", who), token, trace.D("until", at+time.Second))
		for range r.IntN(4) {
			at += time.Duration(1+r.IntN(50)) * time.Millisecond
			l.Add(at, "S", trace.KindApplied, trace.S("by", who), trace.N("obj", r.Int64N(2)), token)
		}
		l.Add(at, "svc", trace.KindRelease, trace.S("of", who))
	}
	return l
}

// destroysIfDelayed really moves an event, to the end of its new instant, and audits again.
func destroysIfDelayed(l *trace.Log, seq int, by time.Duration) bool {
	late := l.Events[seq]
	late.At += by
	events := append(slices.Delete(slices.Clone(l.Events), seq, seq+1), late)
	slices.SortStableFunc(events, func(e, f trace.Event) int { return int((e.At - f.At).Microseconds()) })
	for i := range events {
		events[i].Seq = i
	}
	n, _ := frame.Must(Lease(&trace.Log{Header: l.Header, Events: events})).Get("work_destroyed")
	return n > 0
}

func TestClosestCallByDelayingEveryWrite(t *testing.T) {
	calls := 0
	for seed := range seeds(100) {
		l := healthy(rand.New(rand.NewPCG(seed, 2)))
		s, less := storyOf(t, l, 0), time.Hour
		if s.Report.Found+len(s.Cases) > 0 {
			t.Fatalf("seed %d: a healthy log has findings: %v", seed, s.Report.Findings)
		}
		if c := s.Closest; c != nil {
			if calls, less = calls+1, c.Delay-time.Microsecond; !destroysIfDelayed(l, c.Event, c.Delay) {
				t.Fatalf("seed %d: %+v destroys nothing", seed, c)
			}
		}
		for w := range s.Writes() {
			for later := range s.Writes() {
				if by := min(less, later.At-w.At); by > 0 && destroysIfDelayed(l, w.Event, by) {
					t.Fatalf("seed %d: got %+v, but %v is enough for event %d", seed, s.Closest, by, w.Event)
				}
			}
		}
	}
	if calls == 0 {
		t.Error("no log had a close call")
	}
}

// Events in any order, with any fields left out: the story agrees with the counters, and loses no finding.
func TestStoryAgreesWithTheReport(t *testing.T) {
	testenv.Slow(t)
	kinds := strings.Fields("grant grant begin begin end renew extend expire release revoke failover release-refused check send abort " +
		"applied applied refused read discard fence-raised crash lease-expired")
	for seed := range seeds(500) {
		r, l, at := rand.New(rand.NewPCG(seed, 3)), trace.New(trace.Header{Family: "lease"}), time.Duration(0)
		pick := func(from string) string { return string(from[r.IntN(len(from))]) }
		for range 25 {
			at += time.Duration(r.IntN(3))
			fields := sliceutil.Where([]trace.Field{trace.S("lock", pick("LLLM")), trace.S("token", pick("123")), trace.S("id", pick("abc")),
				trace.S("counter", pick("012")), trace.S("hold", pick("hijklm"))}, func(trace.Field) bool { return r.IntN(4) > 0 })
			l.Add(at, pick("AB"), trace.Kind(kinds[r.IntN(len(kinds))]), append(fields, trace.S("to", pick("AB")), trace.S("by", pick("AB")),
				trace.S("of", pick("AB")), trace.D("until", at+time.Duration(r.IntN(9))))...)
		}
		s, findings := storyOf(t, l, 0), 0
		count := func(name string) int64 { n, _ := s.Report.Get(name); return n }
		for _, c := range s.Cases {
			findings += len(c.Findings)
		}
		outlived := sliceutil.Count(slices.Collect(s.Holds()), func(x Hold) bool { return x.Failed && x.Began != nil && x.Verdict != holdLateWrite })
		if findings != s.Report.Found || int64(outlived) != count("outlived") || fmt.Sprint(s.Report) != fmt.Sprint(frame.Must(Of(l))) {
			t.Fatalf("seed %d: %d findings and %d holds that outlived; the report is %v", seed, findings, outlived, s.Report)
		}
		if s.WriteTable(); s.Guards != nil {
			g := *s.Guards[0].Effect
			if g != (Effect{count("refused"), g.RefusedGood, count("unlocked_applied"), count("work_destroyed"), count("newer_overwritten")}) {
				t.Fatalf("seed %d: as it happened %+v, but %s", seed, g, nonzero(s.Report))
			}
		}
	}
}

func TestEveryFindingOfOtherFamiliesIsInACase(t *testing.T) {
	for _, file := range ownFiles(t) {
		s, findings := storyOf(t, readReport(t, file), 0), 0
		for _, c := range s.Cases {
			if findings += len(c.Findings); len(c.Steps) == 0 || len(c.Account) == 0 || len(c.Prevention) == 0 {
				t.Errorf("%s: a case is incomplete: %+v", file, c)
			}
		}
		if findings != len(s.Report.Findings) {
			t.Errorf("%s: got %d findings in cases, want %d", file, findings, len(s.Report.Findings))
		}
	}
}

func ExampleTell() {
	log := frame.Must(trace.Read(strings.NewReader(`
0    | svc | grant   | lock=L to=A token=1 until=1000
900  | S   | applied | id=18 by=A obj=x token=1
1000 | svc | grant   | lock=L to=B token=2 until=2000
1080 | S   | applied | id=19 by=B obj=x token=2
`)))
	story := frame.Must(Tell(log, 200*time.Millisecond))
	fmt.Println(len(story.Cases), "cases;", story.Closest.Delay, "more for write", story.Closest.Write)
	fmt.Println(frame.Must(frame.Col[int64](story.GuardTable(), "refused_good")))
	fmt.Println(frame.Must(frame.Col[time.Duration](story.WriteTable(), "believed_left")))
	fmt.Println(frame.Must(frame.Col[string](story.HoldTable(), "how")))
	fmt.Println(frame.Must(frame.Col[string](story.StepTable(), "sentence")))
	// Output:
	// 0 cases; 180ms more for write 18
	// [0 1 0 0 0]
	// [100ms 920ms]
	// [expired was still live]
	// []
}

func TestTheHeadlineNamesEveryLostUpdate(t *testing.T) {
	s := storyOf(t, timeline(t, `
0    | svc | grant   | lock=L to=D token=1 until=50
10   | S   | applied | id=seen by=D obj=x token=1
100  | svc | grant   | lock=L to=A token=2 until=1000
110  | S   | read    | by=A obj=x token=2
1100 | svc | grant   | lock=L to=B token=3 until=2000
1200 | S   | applied | id=b by=B obj=x token=3
1300 | S   | applied | id=elsewhere by=B obj=y token=3
1400 | S   | refused | id=refused by=B obj=x token=3
2100 | svc | grant   | lock=L to=C token=4 until=3000
2200 | S   | applied | id=c by=C obj=x token=4
4000 | S   | applied | id=a by=A obj=x token=2`), 0)
	const want = "destroyed C's write c. It also undid B's write b (token 3), so 2 updates since A's read are lost."
	if got := s.Worst(1)[0].Headline; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end with %q", got, want)
	}
}
