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

// prose returns the sentences of a story, without its steps and findings.
func prose(s *Story) string {
	lines := slices.Clone(s.Summary)
	for _, c := range s.Cases {
		lines = slices.Concat(lines, c.Account, c.Prevention)
	}
	for _, m := range s.Margins {
		lines = append(lines, m.Sentence)
	}
	for _, g := range s.Guards {
		if g.Note != "" {
			lines = append(lines, g.Name+": "+g.Note)
		}
	}
	return strings.Join(lines, "\n") + "\n"
}

// values returns all of a story as JSON, with its holds, writes and counters.
func values(s *Story) string {
	all := []any{s, slices.Collect(s.Holds()), slices.Collect(s.Writes()), nonzero(s.Report)}
	return string(frame.Must(json.Marshal(all)))
}

// shortStory returns the story of a timeline whose lines are separated by semicolons.
func shortStory(t *testing.T, log string) *Story {
	t.Helper()
	return storyOf(t, timeline(t, strings.ReplaceAll(log, ";", "\n")+"\n"), 0)
}

// The figures of both fences (refused, let through) are those of an independent checker.
func TestStoriesOfFieldReports(t *testing.T) {
	var lines []string
	for _, c := range []struct{ name, fences, prose, values string }{
		{"01", "1 0 1 0", "150000 ms|30 s|150 s|180000 ms|300000 ms",
			`"how":"expired"|"noticed_ns":300000000000|starved`},
		{"02", "1 0 1 0", "2.51 s", `"never granted"|"margin 0 ms","note"`},
		{"05", "1 0 1 0", "10000 ms|20 s|15 s|15000 ms", `"how":"was taken over by Q"|"helps":false`},
		{"09", "0 1 1 0", "119 s|n1", `both_held=1|["fence raised at the grant","validated at the service"]`},
		{"12", "0 1 0 1", Remedy("token_regress"), "same_token=1"},
		{"15", "0 2 2 0", "3|150 min", "max_holders=3|both_held=2"},
		{"17", "0 1 0 1", "13000 ms|" + Remedy("opened"), `"verdict":"refused despite its lease"`},
		{"24", "1 0 1 0", "105|100|meant=", `"helps":false`},
	} {
		files := sliceutil.Where(reportFiles(t),
			func(file string) bool { return strings.HasPrefix(file, reports+c.name) })
		s := storyOf(t, readReport(t, files[0]), 0)
		writes, grant := s.Guards[2], s.Guards[3]
		got := fmt.Sprint(writes.Refused, writes.UnlockedApplied, grant.Refused, grant.UnlockedApplied)
		if got != c.fences || len(s.Cases) != 1 {
			t.Errorf("%s: got fences %s and %d cases, want %s and 1", c.name, got, len(s.Cases), c.fences)
		}
		WantFacts(t, prose(s), c.prose)
		WantFacts(t, values(s), c.values)
		lines = append(lines, "# "+c.name, prose(s))
	}
	CheckSentences(t, lines...)
}

func TestStoriesOfSmallHistories(t *testing.T) {
	const held = "0|svc|grant|lock=L to=A token=5 until=100;0|A|begin|lock=L;"
	const late = "120|S|applied|id=a by=A obj=x token=5"
	const helps = `"helps":true|"against":"unlocked writes","margin_ns":`
	var lines []string
	for _, c := range []struct{ log, prose, values string }{
		{held + "10|svc|release|lock=L of=A token=4;20|svc|grant|lock=L to=B token=6;30|A|end|lock=L",
			"token 4|" + Remedy("released_stranger"), ""},
		{held + "70|A|send|id=a;80|A|end|lock=L;" + late, "30 ms", helps + `30000000|"late write"`},
		{held + "50|A|clock-step|by=-40;110|A|send|id=a;" + late, "30 ms", helps + "30000000"},
		{held + "60|A|check|id=a remaining=45;110|A|send|id=a;" + late, "45 ms", helps + "45000000"},
		{held + "60|A|check;" + late, "40 ms", helps + "40000000"},
		{held + "50|svc|extend|lock=L of=A until=200;" + late, "", `"margin 0 ms","refused":1,"refused_good":1`},
		{held + "130|svc|renew|lock=L by=A until=230;150|A|end|lock=L", "30 ms|130 ms", `"needed_ns":130000000`},
		{held + "90|svc|grant|lock=L to=A token=6 until=190;200|A|end|lock=L", "190 ms|110 ms",
			`"ended_ns":190000000,"how":"expired"|"needed_ns":110000000`},
		{held + "9|A|end|lock=L;200|A|begin|lock=L;300|A|end|lock=L", "", `"never granted"`},
		{held + "5|A|send|id=a;110|A|abort|id=b;150|A|end|lock=L", "10 ms",
			`"verdict":"sent, and not seen to arrive"|"verdict":"given up by its client"|"noticed_ns":110000000`},
		{held + "93|svc|renew|lock=L by=A until=200;" + late, "7 ms|93 ms", `"cases":[]`},
		{"0|svc|grant|lock=L to=A until=10;15|A|begin|lock=L;20|A|end|lock=L", "5 ms", `"began after its lease"`},
		{"0|A|begin|lock=L;5|svc|grant|lock=L to=A until=90;20|A|end|lock=L", "5 ms|1", `"began before its grant"`},
		{"0|svc|grant|to=A;1|svc|grant|to=B;2|S|applied|by=B;3|S|applied|by=A", "fence on writes:",
			`"fence on writes","refused":1`},
		{held + "10|svc|revoke|lock=L meant=4;25|A|notices-loss;30|A|end|lock=L", "token 4|15 ms",
			`"noticed_ns":25000000`},
		{late, "", `"validated at the service","note"`},
	} {
		s := shortStory(t, c.log)
		WantFacts(t, prose(s), c.prose)
		WantFacts(t, values(s), c.values)
		if s.Closest != nil {
			t.Errorf("%s: got the close call %+v, want none", c.log, s.Closest)
		}
		lines = append(lines, "# "+c.log, prose(s))
	}
	CheckSentences(t, lines...)
}

// Scripts look a guard up by its name.
func TestMarginGuardKeepsItsReleasedName(t *testing.T) {
	for margin, want := range map[time.Duration]string{
		0:                       "margin 0 ms",
		500 * time.Microsecond:  "margin 0.5 ms",
		1500 * time.Millisecond: "margin 1.5 s",
		3 * time.Hour:           "margin 180 min",
	} {
		if got := storyOf(t, timeline(t, sound), margin).Guards[1].Name; got != want {
			t.Errorf("%v: got %q, want %q", margin, got, want)
		}
	}
}

// Each log invites a false statement. Where no value would reveal it, the sentence is compared with that of a similar
// log for which the statement is true. So the checks hold in any wording, and -update cannot accept a false story.
func TestStoriesSayOnlyWhatIsTrue(t *testing.T) {
	const held, ends = "0|svc|grant|lock=L to=A token=5 until=100;0|A|begin|lock=L;", "30|A|end|lock=L;"
	const byA, byB = "S|applied|id=a by=A obj=x token=5;", "S|applied|id=b by=B obj=x token=1;"
	var s *Story
	var lines []string
	tell := func(log string) {
		s = shortStory(t, log)
		lines = append(lines, "# "+log, prose(s))
	}
	deny := func(claim string, isMade bool) {
		t.Helper()
		if isMade {
			t.Errorf("the story claims that %s:\n%s", claim, prose(s))
		}
	}
	finding := func(s *Story, counter string) string {
		t.Helper()
		i := slices.IndexFunc(s.Report.Findings, func(f Finding) bool { return f.Counter == counter })
		if i < 0 {
			t.Fatalf("no %s in %v", counter, s.Report.Findings)
		}
		return s.Report.Findings[i].Sentence
	}
	helps := func(m Margin) bool { return m.Helps }

	const refusal = "120|S|refused|by=A obj=x token=5"
	tell(held + "110|svc|grant|lock=L to=A token=6 until=200;" + refusal)
	valid := shortStory(t, "0|svc|grant|lock=L to=A token=5;"+refusal)
	deny("the first lease was valid", strings.HasPrefix(finding(s, "refused_live"), finding(valid, "refused_live")))

	const restarted = held + "1|" + byA + ends + "100|svc|grant|lock=L to=B token=1 until=150;110|" + byB
	tell(restarted)
	rising := shortStory(t, strings.ReplaceAll(restarted, "token=1", "token=6"))
	deny("newer work was overwritten", !slices.Contains(s.Summary, rising.history.sayWrites(false)))
	deny("a margin helps against reused tokens", slices.ContainsFunc(s.Margins, helps))

	tell(held + "1|svc|grant|lock=M to=B token=1 until=900;2|" + byB + "3|" + byA)
	WantFacts(t, prose(s), "L|M|"+Remedy("two locks"))
	deny("a margin helps against two locks", slices.ContainsFunc(s.Margins, helps))

	tell(held + "10|svc|revoke|lock=L of=A by=operator;" + ends)
	WantFacts(t, values(s), `"how":"was revoked"`)
	deny("a release ended the lease", !slices.Equal(s.Cases[0].Prevention, []string{Remedy("early_revoke")}))

	const extended = held + "50|svc|extend|lock=L of=A until=200"
	tell(extended)
	WantFacts(t, finding(s, "overstay_ms"), "200 ms")
	lasted := shortStory(t, extended+";300|B|note")
	deny("the lease lasted beyond the end of the log", finding(s, "overstay_ms") == finding(lasted, "overstay_ms"))

	const ungranted = "200|A|begin|lock=L;300|A|end|lock=L"
	tell(held + ends + ungranted)
	never := shortStory(t, "0|svc|grant|lock=L to=B until=100;"+ungranted)
	deny("A never held the lock", strings.Contains(prose(s), never.Cases[0].Account[0]))

	tell(held + ends + "30|svc|release|lock=L of=A;50|" + byA)
	WantFacts(t, s.Margins[0].Sentence, "70 ms|30 ms")
	revoked := shortStory(t, held+ends+"30|svc|revoke|lock=L of=A;50|"+byA)
	deny("A could not know of its own release", s.Margins[0].Sentence == revoked.Margins[0].Sentence)

	tell(held + "1|" + byA + "2|S2|applied|id=a obj=x replica=1")
	single := shortStory(t, held+"1|"+byA)
	deny("a copy is a second write", !slices.Contains(s.Summary, single.history.sayWrites(false)))

	tell("0|svc|grant|lock=L to=A until=never;0|A|begin|lock=L;9|svc|revoke|lock=L;" + ends)
	hold := slices.Collect(s.Holds())[0]
	WantFacts(t, s.Cases[0].Account[0], "was revoked|9 ms")
	deny("the lease had an expiry time", hold.How != "was revoked" || hold.Early != nil || hold.Needed != nil)

	CheckSentences(t, lines...)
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
		if s.Guards != nil {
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
	fmt.Println(frame.Must(frame.Col[string](story.HoldTable(), "how")))
	// Output:
	// 0 cases; 180ms more for write 18
	// [0 1 0 0 0]
	// [expired was still live]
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
	got := s.Worst(1)[0].Headline
	WantFacts(t, got, "C|c|B|b|token 3|2 updates")
	if strings.Contains(got, "D's") || strings.Contains(got, "elsewhere") || strings.Contains(got, "refused") {
		t.Errorf("%q names a write that was not lost", got)
	}
	CheckSentences(t, got)
}
