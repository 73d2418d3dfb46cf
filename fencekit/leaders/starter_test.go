package leaders_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/leaders"
)

// withStarter returns a reader with the starter file for some logs, as it is printed.
func withStarter(t *testing.T, f files) leaders.Reader {
	t.Helper()
	var all string
	for _, host := range slices.Sorted(maps.Keys(f)) {
		all += f[host]
	}
	starter, err := leaders.Starter(strings.NewReader(all))
	if err != nil {
		t.Fatal(err)
	}
	return withPatterns(t, starter)
}

func TestTheStartersGuesses(t *testing.T) {
	for message, key := range map[string]string{
		"n1 became leader in epoch 4":                 "acquires",
		"Elected as leader":                           "acquires",
		"I was elected leader":                        "acquires",
		"This node is now the leader":                 "acquires",
		"Became the new leader":                       "acquires",
		"Entering leader role":                        "acquires",
		"so at last, a day or so on, we got the lock": "undecided",
		"we got the lock":                             "acquires",
		"Successfully acquired lock 'billing'":        "acquires",
		"renewed the lease ttl=15s err=<nil>":         "leads",
		"Trying to acquire the lock for billing":      "asks",
		"could not extend the leader lease within the deadline of its term; abdicating lease=jobs": "loses",
		"n1 elected leader n2 in epoch 4":            "undecided",
		"Elected leader":                             "undecided",
		"New leader elected: n2":                     "undecided",
		"got new master 10.0.0.2":                    "undecided",
		"n2 is now the leader":                       "undecided",
		"The leader is still n2":                     "undecided",
		"n1 lost leader n2 in epoch 4":               "undecided",
		"lost the leader lock":                       "loses",
		"cluster leadership lost":                    "loses",
		"could not reach a quorum, stepping down":    "loses",
		"stepping down for a graceful shutdown":      "releases",
		"Lost connection to the master":              "unreachable",
		"event=lease_acquired node=a":                "acquires",
		"election event=leadership_lost node=a":      "loses",
		"event=leader_elected node=a":                "undecided",
		"lock not acquired":                          "follows",
		"n1 became follower in epoch 5":              "follows",
		"Promoting from standby, became the primary": "acquires",
	} {
		line := logOf("0 " + message)
		r := withStarter(t, files{"a": line})
		if got := r.Shows(line); got != key {
			t.Errorf("%q is under %q, want %s", message, got, key)
		}
	}
}

func TestALineThatAllHostsLogIsNews(t *testing.T) {
	f := files{
		"a": logOf("0 won the election of round 7", "0.001 now leading", "0.002 n1 gained leadership",
			"600.2 n1 became follower in round 8", "600.9 n2 gained leadership"),
		"b": logOf("0.003 n1 gained leadership", "600.89 won the election of round 8", "600.891 now leading",
			"600.892 n2 gained leadership"),
		"c": logOf("0.004 n1 gained leadership", "600.16 n3 became follower in round 8",
			"600.901 n2 gained leadership"),
	}
	s := f.tell(t, withStarter(t, f))
	want{leaders.Gap, 0.69, leaders.Unknown, audit.OK}.check(t, "three hosts", s)
	if len(s.Terms) != 2 {
		t.Errorf("%d terms, want 2", len(s.Terms))
	}
}

func TestTheStarterDoesNotTakeARestartForALateLoss(t *testing.T) {
	f := files{
		"a": logOf("0 n1 became leader in round 7", "620 n1 became follower in round 8"),
		"b": logOf("599 n2 became follower in round 8", "600 n2 became leader in round 8"),
	}
	want{leaders.Unsure, 0, leaders.Unknown, audit.Unknown}.check(t, "restart", f.tell(t, withStarter(t, f)))
}

func TestTheStepsOfATakeoverAreOneTerm(t *testing.T) {
	for second, terms := range map[string]int{"0.005 won round 7": 1, "8 now serving": 1, "8 won round 8": 2} {
		f := files{"a": logOf("0 won round 7", second)}
		if s := f.tell(t, withPatterns(t, "acquires: [won round, now serving]")); len(s.Terms) != terms {
			t.Errorf("%s: %d terms, want %d", second, len(s.Terms), terms)
		}
	}
}

func TestAcquisitionsAtOneMomentAreNotAlwaysNews(t *testing.T) {
	first := logOf("0 Became leader of shard-1")
	for name, second := range map[string]string{
		"another lock": logOf("0.1 Became leader of shard-2"),
		"a copy":       first,
	} {
		if r := withStarter(t, files{"a": first, "b": second}); r.Shows(first) != "acquires" {
			t.Errorf("%s: the line is under %q", name, r.Shows(first))
		}
	}
}

func TestAStarterNeedsNoAcquisition(t *testing.T) {
	texts := goldenSentences(t)
	for want, log := range map[string]string{
		"10:00:05": logOf("0 started", "5 giving way, leadership lost"),
		"a.log:1":  logOf("0 the current leader is n2"),
	} {
		f := files{"a": log}
		s := f.tell(t, withStarter(t, f))
		texts[log] = s.Answer
		if dataIn(s.Answer) != want || (len(s.Terms) == 0) != (len(s.Changes) == 0) {
			t.Errorf("got %d terms and %q, want an answer that names %q", len(s.Terms), s.Answer, want)
		}
	}
}

// inFormats returns a message with some fields as a line of text, of logfmt and of JSON.
func inFormats(message string, fields ...string) []string {
	const at = "2026-03-02T10:00:30.000Z"
	var text, object string
	for pair := range slices.Chunk(fields, 2) {
		text += fmt.Sprintf(" %s=%q", pair[0], pair[1])
		object += fmt.Sprintf(",%q:%q", pair[0], pair[1])
	}
	return []string{
		fmt.Sprintf("%s WARN app.Elector - %s%s\n", at, message, text),
		fmt.Sprintf("time=%s level=warn msg=%q%s\n", at, message, text),
		fmt.Sprintf(`{"time":%q,"level":"warn","msg":%q%s}`+"\n", at, message, object),
	}
}

func TestALineThatSaysNoIsLeftUndecided(t *testing.T) {
	for _, c := range [][]string{
		{"could not renew the lease"}, {"unable to extend the lock"}, {"didn't renew the lease"},
		{"didn’t get the lock"}, {"lease not renewed"}, {"lease renewal denied"}, {"gave up renewing the lease"},
		{"failed - acquired lease"}, {"lock acquired elsewhere"}, {"got lock conflict"}, {"renewed the lease too late"},
		{"not becoming primary, too few votes"}, {"never became leader"}, {"won't step down as leader"},
		{"lease not lost"}, {"expiration: revoked lease"},
		{"almost lost the lease"}, {"if the lease is not renewed, stepping down"},
		{"lease expired, acquired lease"}, {"released the lock after the heartbeat stalled"},
		{"failed to renew the lease for job billing in namespace shop of cluster west", "lock", "jobs"},
		{"renewed lease", "err", "context deadline exceeded"}, {"lease renewed", "success", "false"},
		{"lease renewed", "attempt", "3", "status", "409"}, {"state changed", "leader", "false"},
		{"heartbeat", "is_leader", "false"}, {"sync stopped", "err", "could not renew the lease"},
	} {
		good := inFormats("renewed lease")
		for i, line := range inFormats(c[0], c[1:]...) {
			r := withStarter(t, files{"a": good[i] + line})
			if got := r.Shows(line); got != "undecided" {
				t.Errorf("%s is under %q", line, got)
			}
			if got := r.Shows(good[i]); got != "leads" {
				t.Errorf("beside %s, a renewal is under %q", line, got)
			}
		}
	}
}

// checkBeside checks the keys of a good line and of a doubtful one in the starter file for both.
func checkBeside(t *testing.T, good, key, doubtful string) {
	t.Helper()
	r := withStarter(t, files{"a": good + doubtful})
	if got := r.Shows(doubtful); got != "undecided" {
		t.Errorf("%s is under %q", doubtful, got)
	}
	if got := r.Shows(good); got != key {
		t.Errorf("beside %s, %s is under %q, want %s", doubtful, good, got, key)
	}
}

func TestDoubtfulWordsAreToldFromTheGoodLine(t *testing.T) {
	for _, c := range []struct {
		good, key string
		doubtful  []string
	}{
		{"node=a still holds the lease", "leads", []string{
			"could not confirm node=a still holds the lease", "checking that node=a still holds the lease",
			"node=a still holds the lease ttl=0 or so it thinks"}},
		{"releasing lock key=jobs", "releases", []string{
			"releasing lock key=jobs failed: connection refused", "releasing lock key=jobs went wrong",
			"releasing lock key=jobs took=5s was put off"}},
		{"renewed lease", "leads", []string{
			`renewed lease detail="request failed"`, `renewed lease detail='the request timed out'`,
			`renewed lease note="the answer from the store came too late"`, "renewed lease expired=true",
			`renewed lease err="none of the servers answered"`, `renewed lease status="ok for some"`,
			"renewed lease lease_expired", "gave up - renewed lease", "[dry-run] renewed lease",
			"renewed lease of n2", "renewed lease for peer", `sync text="we renewed lease"`}},
		{"lost the lease", "loses", []string{"unsure that node=a lost the lease", "lost the lease of another"}},
		{"released lock", "releases", []string{
			"released lock on error", "released lock on 'error'", "released lock for inactivity",
			"released lock on lease_expiry", "onLeadershipLost - released lock"}},
		{"releasing lease", "releases", []string{"releasing lease on expiry"}},
		{"acquired lock", "acquires", []string{
			"acquired lock on behalf of n2", "acquired lock for n2", "acquired lock for node 2",
			"acquired lock for somebody", "elected n2 as leader"}},
		{"lock granted", "acquires", []string{
			"lock granted to n2", "lock granted to 'b'", "lock granted to the leader", "lock granted to 10.0.0.2"}},
		{"event=lease_acquired", "acquires", []string{"waiting for event=lease_acquired"}},
		{"acquired the leader lease", "acquires", []string{
			"lease_lost", "lease_expired", "onLeadershipLost", "LeaseExpiredException", "LEASE_LOST", "HALeaseLost",
			"lease_lost_42", "node=a lease_lost", "lease_lost - exiting", "steppedDown", "session_expired",
			"com.example.coordination.store.LeaseExpiredException: 17", "exiting reason=lease_expired",
			"heartbeat lease_held=false", "the worker has to stop all of its jobs at once for lockLost"}},
	} {
		good := inFormats(c.good)
		for _, message := range c.doubtful {
			for i, line := range inFormats(message) {
				checkBeside(t, good[i], c.key, line)
			}
		}
	}
	for i, line := range inFormats("renewed lease", "detail", "request failed") {
		checkBeside(t, inFormats("renewed lease", "detail", "request sent")[i], "leads", line)
	}
}

func TestDoubtfulWordsRightAfterTheLevel(t *testing.T) {
	const at = "2026-03-02 10:00:30,000 "
	for _, c := range [][3]string{
		{"INFO node=a still holds the lease", "leads", "WARN could not confirm node=a still holds the lease"},
		{"INFO releasing lock key=jobs", "releases", "ERROR releasing lock key=jobs failed: connection refused"},
		{"INFO releasing lock key=jobs", "releases", "ERROR releasing lock key=jobs"},
		{"INFO acquired the leader lease", "acquires", "ERROR lease_lost"},
		{"INFO LeaderElector - became leader", "acquires", "WARN LeaderElector - onLeadershipLost"},
	} {
		checkBeside(t, at+c[0]+"\n", c[1], at+c[2]+"\n")
	}
}

func TestHarmlessSurroundingsKeepALinesKey(t *testing.T) {
	const at = "2026-03-02 10:00:30,000 "
	for message, key := range map[string]string{
		"INFO [main] c.s.LeaderElector - renewed lease":                "leads",
		"ERROR [retry-pool-1] c.s.ErrorHandler - renewed lease":        "leads",
		"INFO shop trace=ab [main] Elector - renewed lease":            "leads",
		"INFO LeaderElector node=a renewed lease":                      "leads",
		"web shop[12]: node=a renewed lease":                           "leads",
		`INFO job="nightly billing run" renewed lease`:                 "leads",
		`INFO renewed lease job="nightly billing run" lease_id=7`:      "leads",
		`INFO renewed lease detail="expires in 15 s" key=/errors/a`:    "leads",
		`level=error thread="error reporter" msg="renewed lease"`:      "leads",
		"INFO renewed lease until=2026-03-02 10:00:45 +0000 UTC":       "leads",
		"INFO lease extended to 10:00:45":                              "leads",
		"INFO acquired lock key=jobs in 5 ms":                          "acquires",
		"INFO elector event=lease_acquired":                            "acquires",
		"INFO became leader of billing":                                "acquires",
		"INFO acquired lock on 'orders' for 30s":                       "acquires",
		"INFO lock granted to this node":                               "acquires",
		"INFO released lock on shutdown":                               "releases",
		"ERROR lost the lease key=jobs: connection refused":            "loses",
		`ERROR lost leadership to n2 detail="request failed"`:          "loses",
		"ERROR lost the lease for billing cause=LeaseExpiredException": "loses",
	} {
		line := at + message + "\n"
		r := withStarter(t, files{"a": line})
		if got := r.Shows(line); got != key {
			t.Errorf("%q is under %q, want %s", message, got, key)
		}
	}
}

func TestNamesThatAreNotAboutTheLeaseGetNoPattern(t *testing.T) {
	good := logOf("0 LeaderElector - became leader")
	for _, message := range []string{
		"blocked", "release notes", "clock", "thread_blocked", "ReleaseNotes", "onClockSkew", "duplicate primary_key",
		"LeaderElector", "LeaderElector - started", "LeaderElector tick=5", "[lease_pool] RedisLock - connected",
		"started logger=RedisLock lock_timeout=5s",
	} {
		line := logOf("1 " + message)
		r := withStarter(t, files{"a": good + line})
		if r.Shows(line) != "" || r.Shows(good) != "acquires" {
			t.Errorf("%q is under %q, and the acquisition under %q", message, r.Shows(line), r.Shows(good))
		}
	}
}

func TestAStarterCoversMoreNamesThanItCanList(t *testing.T) {
	for _, count := range []int{80, 26 * 26} {
		log := logOf("0 became leader")
		for i := range count {
			log += logOf(fmt.Sprintf("1 onLeaseLostX%c%c", 'a'+i/26, 'a'+i%26))
		}
		r := withStarter(t, files{"a": log})
		for line := range strings.Lines(log) {
			if r.Shows(line) == "" {
				t.Fatalf("of %d names, no pattern matches %s", count, line)
			}
		}
	}
}

func TestAStarterKeepsNegationsAndFieldsThatDecide(t *testing.T) {
	log := logOf("0 became leader", "5 renewed lease", "10 renewed lease err=timeout", "11 state changed leader=true",
		"12 state changed leader=false", "13 after all its attempts the elector could not renew the lease lease=jobs",
		"14 renewal failed", "15 new leader elected: n2", "16 acquired lock billing", "17 sold 3 tickets")
	starter, err := leaders.Starter(strings.NewReader(log))
	if err != nil {
		t.Fatal(err)
	}
	goldenSentences(t)["starter"] = starter
}

func TestAPatternThatMatchesTwoMeaningsIsUndecided(t *testing.T) {
	const beginning = "renewed the lease for job 7 on node 3 in term 4 of epoch 5"
	log := logOf("0 "+beginning, "5 "+beginning+" too late")
	r := withStarter(t, files{"a": log})
	for line := range strings.Lines(log) {
		if got := r.Shows(line); got != "undecided" {
			t.Errorf("%s is under %q", line, got)
		}
	}
}

func TestNoLineAboutTheLeaseIsLeftOutOfAStarter(t *testing.T) {
	log := logOf("0 became leader")
	for i := range 26 * 26 {
		log += logOf(fmt.Sprintf("1 lease check %c%c done", 'a'+i/26, 'a'+i%26))
	}
	log += logOf("9 zapped our leadership", "9 the session has expired", "9 event=lease_gone")
	r := withStarter(t, files{"a": log})
	for line := range strings.Lines(log) {
		if r.Shows(line) == "" {
			t.Errorf("no pattern matches %s", line)
		}
	}
}

func TestRenewalsOfOtherThingsNeedNoStarter(t *testing.T) {
	if starter, err := leaders.Starter(strings.NewReader(logOf("0 renewed the certificate"))); starter != "" {
		t.Errorf("got %v and\n%s", err, starter)
	}
}

func TestAnUndecidedLineAllowsNoAllClear(t *testing.T) {
	const known = "acquires: became leader\nreleases: released the lease\nasks: waiting for\n"
	quiet := logOf("0 became leader", "30 could not renew the lease", "90 sold a ticket")
	texts := goldenSentences(t)
	for name, c := range map[string]struct {
		files
		undecided, decided audit.Outcome
	}{
		"one host": {files{"a": quiet}, audit.Unknown, audit.Unknown},
		"a standby": {files{"a": quiet, "b": logOf("1 waiting for the lease", "91 sold a ticket")},
			audit.Unknown, audit.OK},
		"a handover": {files{"a": quiet + logOf("95 released the lease"), "b": logOf("96 became leader")},
			audit.Unknown, audit.OK},
		"an overlap": {files{"a": quiet + logOf("95 released the lease"), "b": logOf("60 became leader")},
			audit.Violated, audit.Violated},
	} {
		s := c.tell(t, withPatterns(t, known+"undecided: could not renew"))
		texts[name] = s.Answer + "\n" + s.Digest.Answer
		isDoubted := len(s.Doubts) > 0 && s.Doubts[0].Check == "patterns"
		if got := s.Audit.Report.Verdicts[0].Outcome; got != c.undecided || isDoubted != (got == audit.Unknown) {
			t.Errorf("%s: got %v and the doubts %v, want %v", name, got, s.Doubts, c.undecided)
		}
		s = c.tell(t, withPatterns(t, known+"other: could not renew"))
		if got := s.Audit.Report.Verdicts[0].Outcome; got != c.decided {
			t.Errorf("%s, decided: got %v, want %v", name, got, c.decided)
		}
	}
}
