package logcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// writeWordingInputs writes small logs into the current folder.
func writeWordingInputs(t *testing.T) {
	const header = "time,actor,event,lock,token\n"
	twoHolds := func(worker, lock string) string {
		return header + "10:00:00," + worker + ",grant,jobs,1\n10:00:10,b,grant," + lock + ",2\n" +
			"10:00:15,b,applied," + lock + ",2\n10:00:20," + worker + ",applied,jobs,1\n"
	}
	klog := func(at, text string) string { return "I0412 " + at + ".100000 7 leaderelection.go:1] " + text + "\n" }
	patroni := func(at, text string) string { return "2026-04-12 " + at + ",100 INFO: no action. I am " + text + "\n" }
	const (
		acquired = "successfully acquired lease ops/jobs"
		lost     = "failed to renew lease ops/jobs: context deadline exceeded"
		long     = " caller=leaderelection/leaderelection.go:1"
		leads    = "(db-2), the leader with the lock"
		follows  = "(db-1), a secondary, and following a leader (db-2)"
	)
	for name, text := range map[string]string{
		"doe.csv":   twoHolds("J. Doe", "jobs"),
		"blank.csv": twoHolds("a", ""),
		"case.csv":  twoHolds("a", "Jobs"),
		"app.csv":   "timestamp,pod,msg\n2026-04-12T10:00:01Z,a,lock_acquired\n",
		"ctl-a.log": klog("10:00:00", acquired+long) + klog("10:01:30", lost+long),
		"ctl-b.log": klog("10:00:01", "attempting to acquire leader lease ops/jobs...") +
			klog("10:01:10", acquired+long),
		"frozen.log": klog("10:00:00", acquired) + klog("10:01:00", "error retrieving resource lock ops/jobs: client "+
			"rate limiter Wait returned an error: rate: Wait(n=1) would exceed context deadline") +
			klog("10:01:00", lost),
		"db-1.log":     patroni("08:00:10", follows) + patroni("08:00:20", follows),
		"db-2.log":     patroni("08:00:00", leads) + patroni("08:00:10", leads) + patroni("08:00:20", leads),
		"sentinel.log": "41:X 02 Mar 2026 15:06:46.700 # +switch-master cache 192.0.2.41 6379 192.0.2.42 6379\n",
		"consul.log": "Mar  2 04:50:10 c consul[2]: raft: Failed to contact 192.0.2.51:8300 in 740.1ms\n" +
			"Mar  2 04:50:10 c consul[2]: raft: Failed to contact quorum of nodes, stepping down\n",
		"old.log": strings.ReplaceAll(patroni("08:00:20", leads), ",100", "") +
			"2026-04-12 08:00:30 INFO: Demoting self (graceful)\n2026-04-12 08:00:30 INFO: Leader key released\n",
		"new.log": strings.ReplaceAll(patroni("08:00:20", follows), ",100", "") +
			"2026-04-12 08:00:30 INFO: promoted self to leader by acquiring session lock\n",
		"txn.edn": "{:type :invoke, :process 0, :f :txn, :value [[:append :x 5]]}\n" +
			"{:type :ok, :process 0, :f :txn, :value [[:append :x 5]]}\n",
	} {
		WriteFile(t, name, text)
	}
}

func TestAuditsSayWhatTheLogsShowAndNoMore(t *testing.T) {
	t.Chdir(t.TempDir())
	writeWordingInputs(t)
	const pair, apart = "audit ctl-a.log ctl-b.log ", "a table cannot be audited together with election logs"
	for _, c := range []struct{ line, once, never string }{
		{"audit txn.edn --brief", "fence history", "no violation"},
		{pair + "app.csv --brief", apart, "since no line"},
		{pair + "app.csv --format json", `"` + apart, "since no line"},
		{pair + "app.csv --map time=timestamp,actor=pod,event=msg", apart, ""},
		{"explain locks/redlock", "applied” is violated at step 10: at 12.015 s", "A.0.0"},
	} {
		r := Fence(Words(c.line)...)
		out := r.Out + r.Errors
		if strings.Count(Unwrapped(out), c.once) != 1 || c.never != "" && strings.Contains(out, c.never) {
			t.Errorf("%s: want %q once and no %q, got\n%s", c.line, c.once, c.never, out)
		}
	}
}

func TestBriefAuditsOfOddNames(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	writeWordingInputs(t)
	for _, c := range []struct{ file, fact, never string }{
		{"doe.csv", " 10 s", "J.\n"},
		{"blank.csv", "one lock", "one lock and"},
		{"case.csv", `"Jobs"`, "Delaying"},
	} {
		out := Fence("audit", c.file, "--brief").Out
		Mentions(t, out, c.fact)
		if strings.Contains(out, c.never) {
			t.Errorf("%s: want no %q, got\n%s", c.file, c.never, out)
		}
		quoted.add(c.file, out, wholeOutput)
	}
}
