package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/live/replay"
)

const trialOnRedis = "trial --service redis --store redis --lease 10ms "

// changedClient returns the end of a command line that runs the Python example with some of its text replaced.
func changedClient(t *testing.T, oldNew ...string) string {
	path, text := filepath.Join(t.TempDir(), "client.py"), frame.Must(os.ReadFile("../../examples/python/client.py"))
	if err := os.WriteFile(path, []byte(strings.NewReplacer(oldNew...).Replace(string(text))), 0o600); err != nil {
		t.Fatal(err)
	}
	return " -- python3 -S " + path // it starts faster without site packages
}

func TestProbesCatchLeasesThatEndEarly(t *testing.T) {
	t.Parallel()
	for rule, client := range map[string]string{
		replay.Lasts:   changedClient(t, "'PX', ARGV[2]", "'PX', ARGV[2] / 2"),
		replay.Extends: changedClient(t, "redis.call('PEXPIRE', KEYS[1], ARGV[2])", "1"),
	} {
		out, _ := exits(t, exitFinding, trialOnRedis+"-f json"+staleWriteSchedule+client)
		var got verdict
		err := json.Unmarshal([]byte(out), &got)
		if err != nil || got.Passed || got.Rule != rule || got.Untried != nil {
			t.Errorf("got %s (%v), want %q", out, err, rule)
		}
	}
}

func TestClientThatNeverWritesIsTold(t *testing.T) {
	t.Parallel()
	out, _ := exits(t, exitFine, trialOnRedis+staleWriteSchedule+changedClient(t, "send {self.token}", "abort"))
	shows(t, out, replay.OwnToken+`" was not tested`, "kept the other rules")
	shows(t, out, "Not tried: network faults, .* fence-live drill")
}

func TestErrorWhileShrinkingKeepsTheFinding(t *testing.T) {
	t.Parallel()
	logs := t.TempDir()
	// It writes with a wrong token once, and dies at the next write.
	client := changedClient(t, `return f"send {self.token}"`, `os.mkdir(__file__ + ".once"); return "send 99"`)
	out, errs := exits(t, exitFinding, trialOnRedis+"--logs "+logs+staleWriteSchedule+client)
	shows(t, out+errs, "stopped early at 2 attempts", "failed only once", `client C\d ended .*exit status 1`)
	frame.Must(os.Stat(filepath.Join(logs, "shrunk.json")))
}

func TestLockWithoutTokensPassesTheOtherRules(t *testing.T) {
	t.Parallel()
	logs := t.TempDir()
	client := changedClient(t, "granted {self.token} ", "granted ", "send {self.token}", "send")
	out, errs := exits(t, exitFine, trialOnRedis+"-f json --logs "+logs+staleWriteSchedule+client)
	var got verdict
	if err := json.Unmarshal([]byte(out), &got); err != nil || !got.Passed || !slices.Equal(got.Untried, untried) ||
		!slices.Equal(got.Untested, []string{replay.TokensRise, replay.OwnToken}) {
		t.Errorf("got %s (%v)", out, err)
	}
	shows(t, errs, "The lock has no tokens, so", "writes applied 2, refused 0")
	text := string(frame.Must(os.ReadFile(filepath.Join(logs, "stale-write.unprotected.redis-redis.ndjson"))))
	report := frame.Must(audit.Of(frame.Must(trace.Read(strings.NewReader(text)))))
	if n, _ := report.Get("work_destroyed"); n != 1 || strings.Contains(text, "token") {
		t.Errorf("want one destroyed write and no token in\n%s", text)
	}
}

func TestConstantTokenGetsAHint(t *testing.T) {
	t.Parallel()
	client := changedClient(t, "granted {self.token}", "granted 1", "send {self.token}", "send 1")
	out, _ := exits(t, exitFinding, trialOnRedis+staleWriteSchedule+client)
	shows(t, out, replay.TokensRise, `leave them out: answer "granted MS"`, "again in a second run\\.")
}

func TestClientThatATrialCannotJudgeIsTold(t *testing.T) {
	t.Parallel()
	const acquire = "self.token = self.run(ACQUIRE)"
	// The thread has a connection of its own. Its lease is long enough for a busy machine.
	const renewer = `def renew() -> None:
        other = Client(Redis(os.environ["FENCE_ADDRESS"]), client.space, False)
        while True:
            other.token, other.ms = client.token, client.ms
            other.run(IF_OURS + PROLONG)
            __import__("time").sleep(0.02)
    __import__("threading").Thread(target=renew).start()
    for line in`
	for want, line := range map[string]string{
		"uses its own key": changedClient(t, "{self.space}", "mine"),
		"acquire is blocking": changedClient(t, acquire, acquire+"\n            while not self.token: "+
			`__import__("time").sleep(0.05); `+acquire),
		"in the background":       "--lease 500ms" + changedClient(t, "for line in", renewer),
		"an earlier run left":     "--patience 3s" + changedClient(t, acquire, "pass"),
		"may refuse short leases": "--patience 3s" + changedClient(t, acquire, acquire+" if self.ms > 99 else 0"),
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			refuses(t, trialOnRedis+staleWriteSchedule+" "+line, want)
		})
	}
}

// A lease that only ends late is not renewed in the background, and one slow answer is not a blocking acquire.
func TestSlowClientWithLateExpiryPasses(t *testing.T) {
	t.Parallel()
	const count = `f = open(__file__ + ".requests", "ab", 0); f.write(b"."); ` +
		`__import__("time").sleep(1.2 * (f.tell() == 2))`
	client := changedClient(t, "'PX', ARGV[2]", "'PX', ARGV[2] + 300", "self.ms = int(ms)", "self.ms = int(ms); "+count)
	exits(t, exitFine, trialOnRedis+staleWriteSchedule+client)
}

// The schedule has no lease that expires, so only the screening can see it.
func TestKeyThatNeverExpiresIsCaught(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "one.json")
	const one = `{"format": "fence-schedule", "version": 1, "params": {"lease": "3s"},
		"clients": [{"attempts": [{"think": "0s", "work": "1s", "wires": ["10ms"]}]}]}`
	if err := os.WriteFile(path, []byte(one), 0o600); err != nil {
		t.Fatal(err)
	}
	client := changedClient(t, ", 'PX', ARGV[2]", "")
	out, _ := exits(t, exitFinding, trialOnRedis+"--patience 3s --schedule "+path+client)
	shows(t, out, `breaks the rule "`+replay.GetsFree)
}

// The client counts its writes in a file, and gives some a wrong token. They are in: 1 the whole schedule, 2 one
// attempt of it, 3 that attempt without its pause, and from 4 on the second runs.
func TestOnlyACounterexampleThatReproducesIsKept(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		wrong, want string
		attempts    int
	}{
		{"n > 0", `Shrunk to 1 attempt: .*\n.* again in a second run\.\n\nschedule: 1 client, `, 1},
		{"n not in (3, 4)", `Kept 2 attempts: .*\n.* a smaller schedule of 1 attempt did not`, 2},
		{"n < 3", `Kept all 2 attempts: .*\nNo schedule broke the rule a second time`, 2},
	} {
		t.Run(c.wrong, func(t *testing.T) {
			t.Parallel()
			logs := t.TempDir()
			client := changedClient(t, `return f"send {self.token}"`,
				`f = open(__file__ + ".writes", "ab", 0); f.write(b"."); n = f.tell(); `+
					`return f"send {99 if `+c.wrong+` else self.token}"`)
			out, _ := exits(t, exitFinding, trialOnRedis+"--logs "+logs+staleWriteSchedule+client)
			shows(t, out, c.want)
			kept := frame.Must(lease.ReadSchedule(bytes.NewReader(frame.Must(os.ReadFile(logs + "/shrunk.json")))))
			if got := replay.Attempts(kept); got != c.attempts {
				t.Errorf("shrunk.json has %d attempts, want %d", got, c.attempts)
			}
		})
	}
}
