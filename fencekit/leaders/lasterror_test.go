package leaders_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/leaders"
	"fence/internal/testenv"
)

func TestAnUnexplainedLossQuotesTheLastError(t *testing.T) {
	const (
		renewal   = "2026-03-09 02:15:31,208 INFO: no action. I am (a), the leader with the lock\n"
		owner     = "2026-03-09 02:15:41,190 INFO: Lock owner: a; I am a\n"
		failure   = "2026-03-09 02:15:42,611 ERROR: odd trouble\n"
		traceback = "Traceback (most recent call last):\n" +
			"patroni.dcs.etcd3.Unknown: <Unknown error: 'not a primary lessor', code: 2>\n"
		frame = "\tat Client.throwException(Client.java:1)\n"
		loss  = "2026-03-09 02:15:42,615 ERROR: failed to update leader lock\n"
		early = "2026-03-09 02:15:30,000 ERROR: odd trouble\n"
		late  = "2026-03-09 02:15:43,000 ERROR: odd trouble\n"
	)
	noise := strings.Repeat(strings.Repeat("x", 99)+"\n", 10000)
	texts := goldenSentences(t)
	for name, c := range map[string]struct{ log, quoted string }{
		"line":         {renewal + owner + failure + loss + late, "a.log:3"},
		"traceback":    {renewal + owner + failure + traceback + frame + loss, "a.log:5"},
		"large file":   {noise + renewal + owner + failure + traceback + loss + noise, "a.log:10005"},
		"newest first": {late + loss + failure + owner + renewal, "a.log:3"},
		"unrelated":    {early + renewal + owner + loss + late, ""},
	} {
		s := files{"a": c.log}.tell(t, leaders.Reader{})
		texts[name] = explanation(s)
		if finding(s) != "unknown" || dataIn(s.Worst(1)[0].Because) != c.quoted ||
			c.quoted != "" && !slices.Contains(cited(s), c.quoted) {
			t.Errorf("%s: got %s with %q, want a quote of %q: %s", name, finding(s), cited(s), c.quoted, texts[name])
		}
	}
}

func TestTheLevelDecidesWhatIsAnError(t *testing.T) {
	filler := strings.Repeat(strings.Repeat("x", 999)+"\n", 400) // more than the ends that are always read
	for line, want := range map[string]bool{
		"E0309 10:06:29.000000 1 a.go:1] x509: certificate has expired":             true,
		"I0309 10:06:29.000000 1 a.go:1] finished with no error at all":             false,
		`{"level":"error","ts":"2026-03-09T10:06:29Z","msg":"token expired"}`:       true,
		`{"level":"info","ts":"2026-03-09T10:06:29Z","msg":"ERROR count is low"}`:   false,
		"2026-03-09T10:06:29Z\terror\ttoken expired":                                true,
		"2026-03-09T10:06:29Z INFO last error: none":                                false,
		"2026-03-09T10:06:29Z no error at all":                                      false,
		"F0309 10:06:29.000000 1 a.go:1] too many open files":                       true,
		`{"severity":"CRITICAL","ts":"2026-03-09T10:06:29Z","msg":"token expired"}`: true,
		`time="2026-03-09T10:06:29Z" level=fatal msg="token expired"`:               true,
		"2026-03-09T10:06:29Z [SEVERE] token expired":                               true,
		"2026-03-09T10:06:29Z panic: token expired":                                 true,
		"2026-03-09T10:06:29Z TypeError: token expired":                             true,
	} {
		log := "I0309 10:00:00.000000" + acquires + line + "\nI0309 10:06:30.001000" + loses
		if s := (files{"a": log}).tell(t, leaders.Reader{}); slices.Contains(cited(s), "a.log:2") != want {
			t.Errorf("%s: want a quote: %v, got %s", line, want, explanation(s))
		}
		s := files{"a": filler + log + filler}.tell(t, leaders.Reader{})
		if slices.Contains(cited(s), "a.log:402") != want {
			t.Errorf("%s in a large file: want a quote: %v, got %s", line, want, explanation(s))
		}
	}
}

func TestALateFailureIsCitedBesideTheSilence(t *testing.T) {
	texts := goldenSentences(t)
	for pause, logs := range map[string]files{
		"25s": {"a": "I0309 10:00:00.000000" + acquires +
			"E0309 10:06:30.000000 1 l.go:1] error retrieving resource lock n/l: dial tcp\n" +
			"I0309 10:06:30.000000" + loses, "b": "I0309 10:06:20.000000" + acquires},
		"10m11s": {"a": "2026-03-09 02:15:31,208 INFO: no action. I am (a), the leader with the lock\n" +
			"2026-03-09 02:25:42,208 ERROR: Error communicating with DCS\n" +
			"2026-03-09 02:25:42,615 INFO: Demoting self (offline)\n",
			"b": "2026-03-09 02:16:02,000 INFO: promoted self to leader by acquiring session lock\n"},
	} {
		s := logs.tell(t, leaders.Reader{})
		texts[pause] = explanation(s)
		if c := s.Worst(1)[0]; c.Cause != leaders.Unreachable || !slices.Contains(cited(s), "a.log:2") ||
			!strings.HasSuffix(c.Advise, "--pauses "+pause) {
			t.Errorf("%s: got %s with %q and %q", pause, c.Cause, cited(s), c.Advise)
		}
	}
}

// drawOutage returns the logs of a holder whose requests fail, and of a rival that takes over before or after that.
func drawOutage(rng *rand.Rand) (logs files, r leaders.Reader) {
	fails := 21 + rng.IntN(90)
	stops, takeover := fails+rng.IntN(2)*rng.IntN(12), 25+rng.IntN(120)
	if rng.IntN(2) == 0 {
		r.Lease = time.Duration(30+rng.IntN(120)) * time.Second
	}
	clock := func(seconds int) string { return fmt.Sprintf("12:%02d:%02d", seconds/60, seconds%60) }
	if rng.IntN(2) == 0 {
		at := func(seconds int) string { return "I0302 " + clock(seconds) + ".123456" }
		const failure = " 1 l.go:1] error retrieving resource lock n/l: dial tcp\n"
		return files{"a": at(0) + asks + at(1) + acquires + at(fails) + failure + at(stops) + loses,
			"b": at(2) + asks + at(takeover) + acquires + at(200) + releases}, r
	}
	line := func(seconds int, text string) string { return "2026-03-02 " + clock(seconds) + ",123 " + text + "\n" }
	logs = files{}
	for at := 0; at <= 20; at += 10 {
		logs["a"] += line(at, "INFO: no action. I am (a), the leader with the lock")
		logs["b"] += line(at, "INFO: no action. I am (b), a secondary, and following a leader (a)")
	}
	logs["a"] += line(fails, "ERROR: Error communicating with DCS") + line(stops, "INFO: Demoting self (offline)")
	logs["b"] += line(takeover, "INFO: promoted self to leader by acquiring session lock") +
		line(takeover+10, "INFO: no action. I am (b), the leader with the lock")
	return logs, r
}

// checkMoreLogs compares each cause that one host has logged with the cause that all logs give to the same loss. It
// returns the number of comparisons.
func checkMoreLogs(t *testing.T, logs files, r leaders.Reader) (n int) {
	all := logs.tell(t, r)
	end := func(s *leaders.Story, c *leaders.Change) string { return s.Audit.Log().Events[c.From.Last].Place() }
	for host, text := range logs {
		alone := files{host: text}.tell(t, r)
		for _, before := range alone.Changes {
			if !before.Proven && before.Cause != leaders.Unreachable {
				continue
			}
			for _, after := range all.Changes {
				if after.From == nil || end(all, after) != end(alone, before) {
					continue
				}
				n++
				if !after.Proven && (before.Proven || after.Cause != before.Cause) {
					t.Errorf("lease %v\nalone: %s\nwith all logs: %s\n%.900s",
						r.Lease, before.Because, after.Because, logs)
				}
			}
		}
	}
	return n
}

func TestMoreLogsNeverTurnALoggedCauseIntoAGuess(t *testing.T) {
	draws, compared := 400, 0
	if testenv.Short() {
		draws = 40
	}
	rng := rand.New(rand.NewPCG(1, 0))
	for range draws {
		logs, r := drawOutage(rng)
		compared += checkMoreLogs(t, logs, r)
	}
	for _, program := range []string{"k8s", "k8sjson", "patroni"} {
		for _, fault := range []string{"clean", "etcd-long", "sigkill", "sigstop"} {
			compared += checkMoreLogs(t, recording(t, program+"-"+fault), leaders.Reader{})
		}
	}
	for _, name := range []string{"keepalived-sigstop", "etcd-json-sigstop"} {
		compared += checkMoreLogs(t, recordedLoss(t, name, ""), leaders.Reader{})
	}
	if compared < draws/2 { // in some draws, the holder logs no cause
		t.Errorf("only %d causes were compared", compared)
	}
}
