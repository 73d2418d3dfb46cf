package audit_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/internal/applog"
	"fence/fencekit/trace"
)

// The answers in this file follow from the rules in docs/contributing/audit-methods.md. The times of a timeline are
// exact. Those of workers are in doubt by their last digit, so two stamps 300 ms apart prove a distance of more than
// 299 ms.

const (
	exclusion = "mutual exclusion"
	leased    = "no unlocked write applied"
	workKept  = "no work destroyed"
	newerKept = "no newer grant's work overwritten"
	monotone  = "tokens monotone"
)

// A proof is a log, the doubt in its times, and what it proves of one property.
type proof struct {
	name     string
	log      string      // a timeline, or the CSV of workers
	doubt    trace.Doubt // of CSV only the skew is taken, since the reader finds the rest
	want     audit.Outcome
	counters string // some counters, as name=value
	says     string // numbers and names in the verdict's sentence, with | between them
}

func skewOf(ms time.Duration) trace.Doubt { return trace.Doubt{Skew: ms * time.Millisecond} }

// coarse is the doubt of a log in ms in which one host writes whole seconds.
func coarse(host string) trace.Doubt {
	return trace.Doubt{Resolution: time.Millisecond, Coarser: map[string]time.Duration{host: time.Second}}
}

var exact trace.Doubt

// doubted reads a timeline or CSV whose lines are indented, and gives it the doubt.
func doubted(t *testing.T, text string, doubt trace.Doubt) *trace.Log {
	t.Helper()
	text = strings.TrimSpace(strings.ReplaceAll(text, "\t", "")) + "\n"
	read := applog.Options{}.Read
	if strings.Contains(text, "|") {
		read = trace.Read
	}
	l, err := read(strings.NewReader(text))
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	if strings.Contains(text, "|") {
		l.Header.Doubt = doubt
	}
	l.Header.Doubt.Skew = doubt.Skew
	return l
}

func leaseReport(t *testing.T, l *trace.Log) audit.Report {
	t.Helper()
	r, err := audit.Lease(l)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func checkProofs(t *testing.T, property string, proofs []proof) {
	var lines []string
	for _, p := range proofs {
		r := leaseReport(t, doubted(t, p.log, p.doubt))
		v := r.Verdicts[slices.IndexFunc(r.Verdicts, func(v audit.Verdict) bool { return v.Property == property })]
		lines = append(lines, "# "+p.name, v.String())
		t.Run(p.name, func(t *testing.T) {
			if v.Outcome != p.want {
				t.Errorf("got %v\nwant %v", v, p.want)
			}
			if (len(v.Witness) > 0) != (v.Outcome == audit.Violated) {
				t.Errorf("%v has the witness %v", v, v.Witness)
			}
			audit.WantFacts(t, v.Sentence, p.says)
			for want := range strings.FieldsSeq(p.counters) {
				name, _, _ := strings.Cut(want, "=")
				i := slices.IndexFunc(r.Counters, func(c audit.Counter) bool { return c.Name == name })
				if got := r.Counters[i].String(); got != want {
					t.Errorf("got %s, want %s", got, want)
				}
			}
		})
	}
	audit.CheckSentences(t, lines...)
}

const (
	overlapOf300 = `
		0    | A | begin | lock=L
		700  | B | begin | lock=L
		1000 | A | end   | lock=L
		2000 | B | end   | lock=L`
	gapOf300 = `
		0    | A | begin | lock=L
		1000 | A | end   | lock=L
		1300 | B | begin | lock=L
		2000 | B | end   | lock=L`
	shortWithinLong = `
		0    | A | begin | lock=L
		2000 | B | begin | lock=L
		2010 | B | end   | lock=L
		9000 | A | end   | lock=L`
)

var timelinesOfHolds = []proof{
	{"an overlap just beyond the skew", overlapOf300, skewOf(299),
		audit.Violated, "both_held=1 max_holders=2", "300 ms"},
	{"an overlap just within the skew", overlapOf300, skewOf(301),
		audit.Unknown, "both_held=0 both_held_ms=0 max_holders=1",
		"301 ms"},
	{"a gap just beyond the skew", gapOf300, skewOf(299), audit.OK, "both_held=0", ""},
	{"a short hold must be shifted out of a long one", shortWithinLong, skewOf(2009),
		audit.Violated, "both_held=1", "2.01 s"},
	{"and the nearer side will do", shortWithinLong, skewOf(2011), audit.Unknown, "both_held=0", ""},
	{"one actor has one clock", strings.ReplaceAll(gapOf300, "B", "A"), skewOf(5000), audit.OK, "both_held=0", ""},
	{"holds of two locks are no rivals", `
		0    | A | begin | lock=L
		700  | B | begin | lock=M
		1000 | A | end   | lock=L
		2000 | B | end   | lock=M`, skewOf(5000), audit.OK, "both_held=0 max_holders=1", ""},
	{"an overlap within the resolution of one coarse host", overlapOf300, coarse("B"), audit.Unknown, "both_held=0",
		"1 s"},
	{"a coarse host that takes no part", overlapOf300, coarse("C"), audit.Violated, "both_held=1", "299 ms"},
	{"three at once", `
		0    | A | begin | lock=L
		1000 | B | begin | lock=L
		2000 | C | begin | lock=L
		5000 | A | end   | lock=L
		6000 | B | end   | lock=L
		7000 | C | end   | lock=L`, skewOf(10), audit.Violated, "both_held=2 max_holders=3", "B"},
}

// handover is a log in which B gets the lock at second 5 and the given ms, and A logs its last word at 5.501.
func handover(ms int, word string) string {
	return fmt.Sprintf(`time,actor,event
		12:00:01.001,A,grant
		12:00:05.501,A,%s
		12:00:05.%03d,B,grant
		12:00:09.001,B,release`, word, ms)
}

// secondsApart is a log in whole seconds in which A is lost at second 5 and B gets the lock at the given one.
func secondsApart(second int) string {
	return fmt.Sprintf(`time,actor,event
		12:00:01,A,grant
		12:00:05,A,lost
		12:00:%02d,B,grant
		12:00:09,B,release`, second)
}

const fromStart = `time,actor,event
	1,A,grant
	5,A,lost
	5,B,grant
	7,B,lost
	7,A,grant
	9,A,lost`

// If tokens rise, B came first, and no skew of 5 s takes all of its hold before A's.
const lowerToken = `time,actor,event,token
	12:00:01.001,A,grant,2
	12:00:05.301,A,release,2
	12:00:05.451,B,grant,1
	12:00:19.001,B,release,1`

var workersHolds = []proof{
	{"a release just within a handover", handover(403, "release"), exact, audit.OK, "both_held=0", ""},
	{"a release just beyond a handover", handover(399, "release"), exact, audit.Violated, "both_held=1", "B"},
	{"a loss is no handover", handover(499, "lost"), exact, audit.Violated, "both_held=1", "B"},
	{"skew and handover add up", handover(203, "release"), skewOf(200), audit.OK, "both_held=0", ""},
	{"but to no more than their sum", handover(199, "release"), skewOf(200), audit.Violated, "both_held=1", ""},
	{"there is no handover to a lower token", lowerToken, skewOf(5000), audit.Unknown, "both_held=0", ""},
	{"a gap after a loss, beyond the skew", handover(801, "lost"), skewOf(298), audit.OK, "both_held=0", ""},
	{"a gap after a loss, within the skew", handover(801, "lost"), skewOf(302), audit.Unknown, "both_held=0",
		"line 3|A|line 4|B"},
	{"a sorted log that counts from a start keeps its order", fromStart, exact, audit.OK, "both_held=0", ""},
	{"but not under skew", fromStart, skewOf(1), audit.Unknown, "both_held=0", ""},
	{"granted a second before the loss", secondsApart(4), exact, audit.Violated, "both_held=1", ""},
	{"granted in the second of the loss", secondsApart(5), exact, audit.Unknown, "both_held=0", "1 s"},
	{"granted a second after the loss", secondsApart(6), exact, audit.OK, "both_held=0", ""},
	{"work in the last 100 ms is no handover", `time,actor,event
		12:00:01.001,A,grant
		12:00:05.451,B,grant
		12:00:05.491,A,working
		12:00:05.501,A,release
		12:00:09.001,B,release`, exact, audit.Violated, "both_held=1", ""},
	{"a hold without an end may have gone on", `time,actor,event
		12:00:01.001,A,grant
		12:00:02.001,A,working
		12:00:05.001,B,grant
		12:00:09.001,B,release`, exact, audit.Unknown, "both_held=0", "A|line 3|line 4"},
	{"a request extends no hold", `time,actor,event
		12:00:01.001,A,grant
		12:00:05.001,B,grant
		12:00:06.001,A,request
		12:00:09.001,B,release`, exact, audit.Unknown, "both_held=0", ""},
	{"work does", `time,actor,event
		12:00:01.001,A,grant
		12:00:05.001,B,grant
		12:00:06.001,A,working
		12:00:09.001,B,release`, exact, audit.Violated, "both_held=1 both_held_ms=1000", ""},
	{"a crash ends what may have been", `time,actor,event
		12:00:01.001,A,grant
		12:00:03.001,A,crash
		12:00:05.001,B,grant
		12:00:09.001,B,release`, exact, audit.OK, "both_held=0", ""},
	{"writes and a release without a grant held from the start", `time,actor,event,token
		12:00:01.001,B,grant,8
		12:00:02.001,B,release,8
		12:00:05.001,A,applied,7
		12:00:06.001,A,release,7`, exact, audit.Violated, "both_held=1", ""},
	{"but not with a newer token", `time,actor,event,token
		12:00:01.001,B,grant,8
		12:00:02.001,B,release,8
		12:00:05.001,A,applied,9
		12:00:06.001,A,release,9`, exact, audit.Unknown, "both_held=0", "A"},
	{"a release alone is perhaps a hold", `time,actor,event
		12:00:01.001,B,grant
		12:00:05.001,A,release
		12:00:09.001,B,release`, exact, audit.Unknown, "both_held=0", "A"},
	{"a re-entry lasts until its last release", `time,actor,event
		12:00:01.001,A,grant
		12:00:02.001,A,grant
		12:00:03.001,A,release
		12:00:04.001,B,grant
		12:00:05.001,B,release
		12:00:06.001,A,release`, exact, audit.Violated, "both_held=1", ""},
	{"threads share a clock", `time,actor,thread,event
		12:00:01.001,A,t1,grant
		12:00:02.001,A,t2,grant
		12:00:03.001,A,t1,release
		12:00:04.001,A,t2,release`, skewOf(60000), audit.Violated, "both_held=1", "A/t1|A/t2"},
	{"renewals alone, of two tokens at once", `time,actor,event,token
		12:00:01.001,A,renew,1
		12:00:03.001,B,renew,2
		12:00:05.001,A,renew,1
		12:00:07.001,B,renew,2`, exact, audit.Violated, "both_held=1", ""},
	{"an overlap that wrong clocks explain, as the tokens show", clockBehind, exact, audit.Unknown, "both_held=0",
		"A|3 s|B"},
	{"no OK where tokens and times disagree", tokensFall, exact, audit.Unknown, "both_held=0", "token 1|token 2"},
	{"a stale write casts no doubt", staleWrite, exact, audit.Violated, "both_held=1", ""},
}

func TestDoubtOnMutualExclusion(t *testing.T) {
	checkProofs(t, exclusion, slices.Concat(timelinesOfHolds, workersHolds))
}

// writeAt is a timeline in which A has a lease from 1000 to 2000, and the store applies its write at the given time.
func writeAt(ms int) string {
	grant := "1000 | svc | grant | lock=L to=A token=1 until=2000\n"
	write := fmt.Sprintf("%d | S | applied | id=a by=A obj=x token=1\n", ms)
	if ms < 1000 {
		return write + grant
	}
	return grant + write
}

const (
	writeAfterRelease = `
		0    | svc | grant   | lock=L to=A token=1 until=9000
		2000 | svc | release | lock=L of=A
		2300 | S   | applied | id=a by=A obj=x token=1`
	writeBeforeRelease = `
		0    | svc | grant   | lock=L to=A token=1 until=9000
		1700 | S   | applied | id=a by=A obj=x token=1
		2000 | svc | release | lock=L of=A`
	writeBetweenLeases = `
		0    | svc | grant   | lock=L to=A token=1 until=1000
		2700 | S   | applied | id=a by=A obj=x
		3000 | svc | grant   | lock=L to=A token=2 until=4000`
	// A writes 2 s after B's grant, and 1 s after B's write.
	staleWrite = `time,actor,event,token
		12:00:01.001,A,grant,1
		12:00:05.001,B,grant,2
		12:00:06.001,B,applied,2
		12:00:07.001,A,applied,1
		12:00:09.001,B,release,2`
	// A writes 1 s before B does.
	writesInTurn = `time,actor,event,token
		12:00:01.001,A,grant,1
		12:00:05.001,A,applied,1
		12:00:05.301,A,release,1
		12:00:05.701,B,grant,2
		12:00:06.001,B,applied,2
		12:00:09.001,B,release,2`
	// B's clock is at least 3 s behind A's, if the tokens are right.
	clockBehind = `time,actor,event,token
		12:00:01.001,B,grant,2
		12:00:02.001,A,grant,1
		12:00:02.501,B,applied,2
		12:00:03.001,A,applied,1
		12:00:04.001,A,release,1
		12:00:05.001,B,release,2`
	tokensFall = `time,actor,event,token
		12:00:01.001,B,grant,2
		12:00:02.001,B,release,2
		12:00:03.001,A,grant,1
		12:00:04.001,A,release,1`
)

func TestDoubtOnUnlockedWrites(t *testing.T) {
	const proved, none = "unlocked_arrived=1 unlocked_applied=1", "unlocked_arrived=0 unlocked_applied=0"
	tokenless := strings.Replace(writeAt(1300), "obj=x token=1", "obj=x", 1)
	checkProofs(t, leased, []proof{
		{"after the expiry, beyond the skew", writeAt(2300), skewOf(299), audit.Violated, proved, "300 ms"},
		{"after the expiry, within the skew", writeAt(2300), skewOf(301), audit.Unknown, none, "301 ms"},
		{"before the expiry, beyond the skew", writeAt(1700), skewOf(299), audit.OK, none, ""},
		{"before the expiry, within the skew", writeAt(1700), skewOf(301), audit.Unknown, none, "301 ms"},
		{"before the grant, beyond the skew", writeAt(700), skewOf(299), audit.Violated, proved, "300 ms"},
		{"before the grant, within the skew", writeAt(700), skewOf(301), audit.Unknown, none, "301 ms"},
		{"after the grant, beyond the skew", tokenless, skewOf(299), audit.OK, none, ""},
		{"after the grant, within the skew", tokenless, skewOf(301), audit.Unknown, none, "301 ms"},
		{"a write cannot have its token before the grant", writeAt(1300), skewOf(301), audit.OK, none, ""},
		{"after the release, beyond the skew", writeAfterRelease, skewOf(299), audit.Violated, proved, "300 ms"},
		{"after the release, within the skew", writeAfterRelease, skewOf(301), audit.Unknown, none, "301 ms"},
		{"before the release, beyond the skew", writeBeforeRelease, skewOf(299), audit.OK, none, ""},
		{"before the next lease, beyond the skew", writeBetweenLeases, skewOf(299),
			audit.Violated, proved, "300 ms"},
		{"before the next lease, within the skew", writeBetweenLeases, skewOf(301),
			audit.Unknown, none, "301 ms"},
		{"after a rival's grant, beyond the skew", staleWrite, skewOf(1998), audit.Violated, proved, "1.999 s"},
		{"after a rival's grant, within the skew", staleWrite, skewOf(2002), audit.Unknown, none, ""},
		{"where tokens and times disagree", clockBehind, exact, audit.Unknown, none, ""},
	})
}

func TestDoubtOnWritesOfIncompleteLogs(t *testing.T) {
	const proved, none = "unlocked_arrived=1 unlocked_applied=1", "unlocked_arrived=0 unlocked_applied=0"
	checkProofs(t, leased, []proof{
		{"the store logs a write after the holder's last row", `time,actor,event,token,ttl,by
			12:00:01.001,A,grant,1,30s,
			12:00:03.001,db,applied,1,,A
			12:00:09.001,db,read,1,,A`, exact, audit.Unknown, none, "A|release"},
		{"and before its release", `time,actor,event,token,ttl,by
			12:00:01.001,A,grant,1,30s,
			12:00:03.001,db,applied,1,,A
			12:00:04.001,A,release,1,,`, exact, audit.OK, none, ""},
		{"a write whose grant may be missing", `time,actor,event,ttl
			12:00:01.001,A,applied,
			12:00:04.001,B,grant,9s`, exact, audit.Unknown, none, "grant"},
		{"a client that was never granted the lock", `
			0   | svc | grant   | lock=L to=A token=1 until=9000
			500 | S   | applied | id=b by=B obj=x`, skewOf(5000), audit.Violated, proved, "B"},
		{"no skew moves a worker's write before its own release", `time,actor,event,token,ttl
			12:00:01.001,A,grant,1,30s
			12:00:02.001,A,release,1,
			12:00:03.001,A,applied,1,`, skewOf(5000), audit.Violated, proved, ""},
		{"beyond a ttl, with no renewal and no rival", `time,actor,event,token,ttl
			12:00:01.001,A,grant,1,2s
			12:00:05.001,A,applied,1,
			12:00:06.001,A,release,1,`, exact, audit.Unknown, "outlived=1", ""},
		{"beyond a ttl, with a rival", `time,actor,event,token,ttl
			12:00:01.001,A,grant,1,2s
			12:00:04.001,B,grant,2,2s
			12:00:05.001,A,applied,1,`, exact, audit.Violated, proved, ""},
		{"beyond a renewed ttl", `time,actor,event,token,ttl
			12:00:01.001,A,grant,1,2s
			12:00:02.001,A,renew,1,2s
			12:00:05.001,A,applied,1,`, exact, audit.Violated, proved, ""},
		{"within a renewed ttl", `time,actor,event,token,ttl
			12:00:01.001,A,grant,1,2s
			12:00:02.001,A,renew,1,2s
			12:00:03.501,A,applied,1,`, exact, audit.OK, none, ""},
		{"a log that starts in mid-hold", `time,actor,event,token,ttl
			12:00:01.001,A,applied,1,
			12:00:02.001,A,release,1,
			12:00:04.001,B,grant,2,9s
			12:00:05.001,B,applied,2,`, exact, audit.Unknown, none, "grant"},
	})
}

// withoutTokens renames the column of tokens, so that only the order of grants says what is newer.
func withoutTokens(csv string) string { return strings.Replace(csv, ",token", ",job", 1) }

func TestDoubtOnOverwrites(t *testing.T) {
	const proved, none = "work_destroyed=1 newer_overwritten=1", "work_destroyed=0 newer_overwritten=0"
	const oneStore = `
		0    | svc | grant   | lock=L to=A token=1 until=1000
		1000 | svc | grant   | lock=L to=B token=2 until=9000
		2000 | S   | applied | id=b by=B obj=x token=2
		2001 | S   | applied | id=a by=A obj=x token=1`
	const closeGrants = `time,actor,event
		12:00:01.001,A,grant
		12:00:01.301,B,grant
		12:00:03.001,B,applied
		12:00:07.001,A,applied`
	proofs := []proof{
		{"a stale write beyond the skew", staleWrite, skewOf(998), audit.Violated, proved, "999 ms"},
		{"a stale write within the skew", staleWrite, skewOf(1002), audit.Unknown, none + " stale_token_applied=0", ""},
		{"writes in turn beyond the skew", writesInTurn, skewOf(998), audit.OK, none, ""},
		{"writes in turn within the skew", writesInTurn, skewOf(1002), audit.Unknown, none, ""},
		{"without tokens, stale beyond the skew", withoutTokens(staleWrite), skewOf(998), audit.Violated, proved, ""},
		{"without tokens, stale within the skew", withoutTokens(staleWrite), skewOf(1002), audit.Unknown, none, ""},
		{"without tokens, in turn beyond the skew", withoutTokens(writesInTurn), skewOf(998), audit.OK, none, ""},
		{"without tokens, in turn within the skew", withoutTokens(writesInTurn), skewOf(1002), audit.Unknown, none, ""},
		{"grants in an order beyond the skew", closeGrants, skewOf(298), audit.Violated, proved, "299 ms"},
		{"grants in an order within the skew", closeGrants, skewOf(302), audit.Unknown, none, ""},
		{"a stale writer whose grant is before the log", `time,actor,event,token
			12:00:01.001,B,grant,2
			12:00:02.001,B,applied,2
			12:00:03.001,A,applied,1`, exact, audit.Violated, proved, "A|token 1|B"},
		{"a later write proves what one stamp leaves open", `time,actor,event,token
			12:00:01,A,grant,1
			12:00:03,B,grant,2
			12:00:05,B,applied,2
			12:00:05,A,applied,1
			12:00:07,A,applied,1`, exact, audit.Violated, proved, "12:00:07"},
		{"one store knows the order of its writes", oneStore, skewOf(5000), audit.Violated, proved, ""},
		{"tokens and times disagree", clockBehind, exact, audit.Unknown, none, ""},
	}
	for _, property := range []string{workKept, newerKept} {
		t.Run(property, func(t *testing.T) { checkProofs(t, property, proofs) })
	}
}

func TestDoubtOnTokens(t *testing.T) {
	checkProofs(t, monotone, []proof{
		{"rising tokens", writesInTurn, exact, audit.OK, "token_regress=0", ""},
		{"tokens fall from host to host", tokensFall, exact, audit.Unknown, "token_regress=0", "lines 2, 4"},
		{"one host sees them fall", strings.ReplaceAll(tokensFall, "B", "A"), skewOf(5000),
			audit.Violated, "token_regress=1", "token 1"},
		{"one is granted twice", strings.ReplaceAll(tokensFall, ",2", ",1"), skewOf(5000),
			audit.Violated, "token_regress=1", "token 1"},
		{"the service sees them fall", `
			0   | svc | grant | lock=L to=A token=2 until=100
			200 | svc | grant | lock=L to=B token=1 until=300`, skewOf(5000), audit.Violated, "token_regress=1", "token 1"},
		{"each lock has its own", `time,actor,event,lock,token
			12:00:01.001,A,grant,L,2
			12:00:02.001,B,grant,M,1`, exact, audit.OK, "token_regress=0", ""},
	})
}

// Leases that end early or are outlived have counters and no verdict, and these too count only what is proved.
func TestDoubtOnLeases(t *testing.T) {
	const outlives = `
		0    | svc | grant | lock=L to=A token=1 until=2000
		1000 | A   | begin | lock=L token=1
		2300 | A   | end   | lock=L token=1`
	const beginsEarly = `
		700  | A   | begin | lock=L token=1
		1000 | svc | grant | lock=L to=A token=1 until=9000
		2000 | A   | end   | lock=L token=1`
	const revoked = `
		0    | svc   | grant  | lock=L to=A token=1 until=2000
		1700 | admin | revoke | lock=L of=A`
	const takenOver = `time,actor,event,token,ttl
		12:00:01.001,A,grant,1,5s
		12:00:02.001,A,renew,1,5s
		12:00:06.701,B,grant,2,5s
		12:00:06.901,B,release,2,
		12:00:09.001,A,lost,1,`
	for _, c := range []struct{ name, log, counter string }{
		{"acts 300 ms beyond its lease", outlives, "outlived"},
		{"acts 300 ms before its grant", beginsEarly, "outlived"},
		{"is revoked 300 ms early", revoked, "early_revoke"},
		{"is taken over 300 ms early", takenOver, "early_takeover"},
	} {
		for skew, want := range map[time.Duration]int64{298: 1, 302: 0} {
			if got, _ := leaseReport(t, doubted(t, c.log, skewOf(skew))).Get(c.counter); got != want {
				t.Errorf("%s, with a skew of %d ms: %s=%d, want %d", c.name, skew, c.counter, got, want)
			}
		}
	}
}

func TestSkewOutOfRangeIsRefused(t *testing.T) {
	for _, skew := range []time.Duration{-1, math.MaxInt64} {
		_, err := audit.Lease(doubted(t, gapOf300, trace.Doubt{Skew: skew}))
		if err == nil || !strings.Contains(err.Error(), "skew") {
			t.Errorf("a skew of %v: got the error %v", skew, err)
		}
	}
}

// The summary of a story is no surer than the verdicts.
func TestDoubtInTheSummary(t *testing.T) {
	var lines []string
	for _, c := range []struct {
		log       string
		skew      time.Duration
		doubts    string
		hasGuards bool
	}{
		{overlapOf300, 299, "300 ms", false},
		{overlapOf300, 301, "301 ms", false},
		{staleWrite, 0, "999 ms", true},
		{staleWrite, 5000, "line 5|line 3", false}, // the order of the writes is unknown
	} {
		s, err := audit.Tell(doubted(t, c.log, skewOf(c.skew)), 0)
		if err != nil {
			t.Fatal(err)
		}
		audit.WantFacts(t, strings.Join(s.Doubts, " "), c.doubts)
		audit.WantFacts(t, strings.Join(s.Summary, " "), strings.Join(s.Doubts, "|"))
		if (s.Guards != nil) != c.hasGuards {
			t.Errorf("with a skew of %d ms: got the guards %v", c.skew, s.Guards)
		}
		lines = append(lines, fmt.Sprintf("# skew %d ms", c.skew))
		lines = append(lines, s.Summary...)
	}
	audit.CheckSentences(t, lines...)
}
