package leaders_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/leaders"
	"fence/internal/testenv"
)

// finding returns the cause of the gravest change, with a question mark if the lines only suggest it, or "none".
func finding(s *leaders.Story) string {
	worst := s.Worst(1)
	switch {
	case len(worst) == 0:
		return "none"
	case !worst[0].Proven && worst[0].Cause != leaders.Unknown:
		return string(worst[0].Cause) + "?"
	}
	return string(worst[0].Cause)
}

// recordedLoss returns the files of a recording whose names begin with a prefix.
func recordedLoss(t *testing.T, name, prefix string) files {
	paths, _ := filepath.Glob("testdata/losses/" + name + "/" + prefix + "*.log")
	shipped, _ := filepath.Glob("../../data/losses/" + name + "/" + prefix + "*.log")
	all := files{}
	for _, path := range append(paths, shipped...) {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		all[strings.TrimSuffix(filepath.Base(path), ".log")] = string(text)
	}
	return all
}

// The causes are the faults that were injected, as far as the files of the loser can show them.
func TestRecordedLosses(t *testing.T) {
	texts := goldenSentences(t)
	for _, c := range []struct{ name, host, want, says string }{
		{"consul-handover", "consul-1", "clean handover", "17:49:13"},
		{"consul-partition", "consul-2", "lock service unreachable", "17:47:25"},
		{"etcd-json-sigstop", "cp-1", "holder silent", "17:49:22"},
		{"etcd-text-partition", "etcd-2", "lock service unreachable", "17:47:23"},
		{"etcd-text-slow-disk", "etcd-3", "slow disk", "etcd-3.log:82"},
		{"keepalived-handover", "lb-1", "clean handover", "17:48:44"},
		{"keepalived-healthy", "lb-1", "none", "17:49:00"},
		{"keepalived-kill", "lb-1", "killed", "17:49:13"},
		{"keepalived-link-down", "lb-1", "lock service unreachable", "17:47:17"},
		{"keepalived-partition", "lb-1", "outvoted?", "17:47:27"},
		{"keepalived-script-weight", "lb-1", "health check failed", "17:48:03"},
		{"keepalived-sigstop", "lb-1", "holder silent", "8.1 s"},
		{"redis-handover", "redis-1", "clean handover", "redis-1.sentinel.log:17"},
		{"redis-kill", "redis-1", "killed?", "17:50:46"},
		{"redis-partition", "redis-1", "lock service unreachable", "17:50:09"},
		{"redis-sigstop", "redis-1", "holder silent?", "17:46:49"},
		{"vault-healthy", "vault-0", "none", "17:50:11"},
		{"vault-sigstop", "vault-0", "unknown", "vault-0.log:"},
		{"zookeeper-gc", "billing-1", "holder silent", "74.7 s"},
		{"zookeeper-handover", "billing-1", "clean handover", "17:53:05"},
		{"zookeeper-kill", "billing-1", "killed?", "17:54:04"},
		{"zookeeper-partition", "billing-1", "lock service unreachable", "17:51:03"},
		{"zookeeper-server-down", "billing-1", "lock service unreachable", "billing-1.log:"},
		{"zookeeper-sigstop", "billing-1", "holder silent", "10.2 s"},
	} {
		s := recordedLoss(t, c.name, c.host).tell(t, leaders.Reader{})
		text := explanation(s)
		texts[c.name] = text
		if finding(s) != c.want || !strings.Contains(text, c.says) || len(s.Hosts) != 1 {
			t.Errorf("%s: got %s for %q, want %s with %q: %s", c.name, finding(s), s.Hosts, c.want, c.says, text)
		}
	}
}

// No log of a recording, audited alone, gives another cause than the fault that was injected.
func TestNoHostAloneGivesAFalseCause(t *testing.T) {
	truths := map[string][]leaders.Cause{"clean": {leaders.Clean}, "handover": {leaders.Clean}, "healthy": nil,
		"kill": {leaders.Killed}, "sigstop": {leaders.Silent}, "-gc": {leaders.Silent}, "etcd-brief": nil,
		"etcd-long": {leaders.Unreachable}, "down": {leaders.Unreachable}, "slow-disk": {leaders.SlowDisk},
		"partition": {leaders.Unreachable, leaders.Outvoted}, "script": {leaders.Unhealthy}}
	shipped, _ := filepath.Glob("../../data/*/*/*.log")
	kept, _ := filepath.Glob("testdata/losses/*/*.log")
	var judged int
	for _, path := range append(shipped, kept...) {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		l, err := files{"a": string(text)}.read(new(leaders.Reader))
		if errors.Is(err, leaders.ErrNone) {
			continue
		}
		s, err := leaders.Tell(l)
		if err != nil {
			t.Fatal(err)
		}
		var truth []leaders.Cause
		for fault, causes := range truths {
			if strings.Contains(filepath.Base(filepath.Dir(path)), fault) {
				truth = append(truth, causes...)
			}
		}
		for _, c := range s.Changes {
			if c.Cause != leaders.Unknown && !slices.Contains(truth, c.Cause) {
				t.Errorf("%s: %s. %s", path, c.Cause, c.Because)
			}
		}
		judged++
	}
	if judged < 60 {
		t.Errorf("only %d logs were judged", judged)
	}
}

// Whatever part of a recording is pasted into a bug report, the answer is the true cause or none.
func TestNoExcerptGivesAFalseCause(t *testing.T) {
	testenv.Slow(t)
	for name, truth := range map[string][]leaders.Cause{
		"consul-partition/consul-2":       {leaders.Unreachable},
		"etcd-json-sigstop/cp-1":          {leaders.Silent},
		"etcd-text-slow-disk/etcd-3":      {leaders.SlowDisk},
		"keepalived-script-weight/lb-1":   {leaders.Unhealthy},
		"vault-sigstop/vault-0":           {leaders.Silent},
		"zookeeper-partition/billing-1":   {leaders.Unreachable},
		"zookeeper-server-down/billing-1": {leaders.Unreachable},
		"zookeeper-sigstop/billing-1":     {leaders.Silent},
	} {
		folder, host := filepath.Split(name)
		lines := slices.Collect(strings.Lines(recordedLoss(t, filepath.Clean(folder), host)[host]))
		for first := range lines {
			if testenv.Short() && first%4 != 0 {
				continue
			}
			for _, length := range []int{3, 12} {
				excerpt := strings.Join(lines[first:min(first+length, len(lines))], "")
				l, err := files{host: excerpt}.read(new(leaders.Reader))
				if err != nil {
					continue // it has no election
				}
				s, err := leaders.Tell(l)
				if err != nil {
					t.Fatal(err)
				}
				for _, c := range s.Changes {
					if c.Cause != leaders.Unknown && !slices.Contains(truth, c.Cause) {
						t.Errorf("%s, %d lines from line %d: %s. %s", name, length, first+1, c.Cause, c.Because)
					}
				}
			}
		}
	}
}

func TestOverlapIsAViolationUnlessTheOldLeaderCannotCommit(t *testing.T) {
	for name, w := range map[string]want{
		"etcd-json-sigstop":  {leaders.Overlap, 3.9, leaders.Silent, audit.OK},
		"keepalived-sigstop": {leaders.Overlap, 6, leaders.Silent, audit.Violated},
		"redis-kill":         {leaders.Overlap, 10.6, leaders.Killed, audit.Violated},
	} {
		w.check(t, name, recordedLoss(t, name, "").tell(t, leaders.Reader{}))
	}
}

// dated puts a date before each line that begins with a time of day.
func dated(lines ...string) string {
	return "2026-03-02 " + strings.Join(lines, "\n2026-03-02 ") + "\n"
}

const (
	connected = "10:00:00,000 INFO Session establishment complete on server zk/10.0.0.5, negotiated timeout = 30000"
	suspended = "10:30:00,100 INFO State change: SUSPENDED"
	expired   = " WARN Unable to reconnect to ZooKeeper service, session 0x1 has expired"
	opening   = " INFO Opening socket connection to server zk"
	noVote    = " I | raft: a1 [logterm: 2] ignored MsgVote from c3 [logterm: 2] at term 2: lease is not expired"
	newerTerm = " I | raft: a1 [term: 2] received a MsgAppResp message with higher term from c3 [term: 4]"
	deposed   = " I | raft: raft.node: a1 lost leader a1 at term 4"
	refused   = " error retrieving resource lock n/l: client rate limiter Wait returned an error: rate: Wait(n=1) " +
		"would exceed context deadline"
	noAnswer  = " error retrieving resource lock n/l: Get x: context deadline exceeded"
	noQuorum  = "10:30:00.001 [WARN] raft: failed to contact quorum of nodes, stepping down"
	master    = "10:00:00 (VI_1) Entering MASTER STATE"
	outranked = "10:30:00 (VI_1) Master received advert from 10.0.0.2 with higher priority 110, ours 100"
	ready     = "7:M 02 Mar 2026 10:00:00.000 * Ready to accept connections tcp\n"
	replica   = "7:S 02 Mar 2026 10:30:00.000 * Before turning into a replica, using my own master parameters\n"
	renewal   = " INFO: no action. I am (a), the leader with the lock"
)

func unheard(ms int) string {
	return fmt.Sprintf("10:30:00,000 WARN Client session timed out, have not heard from server in %dms", ms)
}

func slept(ms, planned int) string {
	return fmt.Sprintf(" WARN We slept %dms instead of %dms, this is likely due to a long pause", ms, planned)
}

func noContact(peer, silence string) string {
	return "10:30:00.000 [WARN] raft: failed to contact: server-id=" + peer + " time=" + silence
}

func sentinel(clock, text string) string { return "9:X 02 Mar 2026 " + clock + ".000 # " + text + "\n" }

func fullCollection(end string, ms int) string {
	return fmt.Sprintf("[2026-03-02T%s][info][gc] GC(3) Pause Full (System.gc()) 9M->3M(40M) %d.000ms\n", end, ms)
}

// excerpts are logs of other versions and settings, and logs that resemble a cause which they do not show.
var excerpts = []struct{ name, want, log, beside string }{
	{"ZooKeeper on time", "lock service unreachable", dated(connected, unheard(20012), suspended), ""},
	{"ZooKeeper a little late", "unknown", dated(connected, unheard(21500), suspended), ""},
	{"ZooKeeper late", "holder silent", dated(connected, unheard(26668), suspended), ""},
	{"ZooKeeper, a usual lease", "lock service unreachable?", dated(unheard(26668), suspended), ""},
	{"ZooKeeper, no usual lease", "unknown", dated(unheard(31234), suspended), ""},
	{"ZooKeeper, far above every usual lease", "holder silent?", dated(unheard(420000)), ""},
	{"ZooKeeper, 4/3 of the longest usual lease", "unknown", dated(unheard(240001)), ""},
	{"ZooKeeper may wake up to a dead server", "lock service unreachable?", dated(unheard(31234), suspended,
		"10:30:01,000 INFO Socket error occurred: zk:2181: Connection refused"), ""},
	{"ZooKeeper, only the timeout", "holder silent", dated(connected, unheard(50000)), ""},
	{"ZooKeeper expires at once", "holder silent?", dated(connected, suspended, "10:30:01,500"+expired), ""},
	{"ZooKeeper, only the expiry", "unknown", dated(connected, "10:30:01,500"+expired), ""},
	{"ZooKeeper survives", "none", dated(connected, unheard(20001), "10:30:01"+connected[8:]), ""},
	{"ZooKeeper 3.9 gives up after 4/3 of its lease", "lock service unreachable", dated(connected,
		"10:29:50,000 INFO Opening socket connection to server zk", unheard(40500), suspended), ""},
	{"ZooKeeper after 4/3, with no line meanwhile", "lock service unreachable?", dated(connected, unheard(40001)), ""},
	{"ZooKeeper, only the expiry, twice", "unknown",
		dated(connected, "10:30:01,500"+expired, "10:30:01,501"+expired), ""},
	{"ZooKeeper wakes up without Curator", "unknown", dated(unheard(31234), "10:30:01,400"+opening,
		"10:30:01,500"+expired), ""},
	{"ZooKeeper keeps trying", "lock service unreachable?", dated(unheard(31234), "10:30:02,000"+opening,
		"10:30:05,000"+opening, "10:30:08,000"+expired, "10:30:08,001"+expired), ""},
	{"Curator states the lease after the loss", "lock service unreachable", dated(unheard(22004), suspended,
		"10:30:33,100 WARN Elapsed ms: 33001. Adjusted session timeout ms: 33000"), ""},
	{"a collection as long as the deadline", "holder silent", dated(connected, unheard(20012), suspended),
		fullCollection("10:29:59.990+0000", 19000)},
	{"a collection in a zone that the log lacks", "holder silent", dated(unheard(31234), suspended),
		fullCollection("10:29:59.990+0530", 30000)},
	{"an earlier collection", "lock service unreachable", dated(connected, unheard(20012), suspended),
		fullCollection("10:20:00.000+0000", 40000)},
	{"a pause of another process", "lock service unreachable", dated(connected, unheard(20012), suspended),
		fullCollection("10:30:30.000+0000", 60000)},
	{"HBase oversleeps", "holder silent", dated("10:29:59,990"+slept(34000, 3000), unheard(31234)), ""},
	{"HBase sleeps long by plan", "unknown", dated("10:29:59,990"+slept(71000, 60000), unheard(31234)), ""},
	{"a usual lease, and a stall close by", "unknown",
		dated(unheard(6668), "10:30:15,000"+slept(14000, 3000)), ""},
	{"a collection of JDK 8", "holder silent", dated(unheard(31234), suspended),
		"2026-03-02T10:29:29.900+0000: 9.1: [Full GC (Ergonomics) 9K->5K(9K), 30.05 secs]\n"},

	{"Raft before 1.1", "lock service unreachable?", "2017/07/26 04:31:37 [WARN] raft: Failed to contact a:8300 in " +
		"500.173ms\n2017/07/26 04:31:37 [WARN] raft: Failed to contact quorum of nodes, stepping down\n", ""},
	{"Raft as JSON", "lock service unreachable", `{"@message":"failed to contact","@module":"raft","@timestamp":` +
		`"2026-03-02T10:30:00.000123Z","server-id":"b","time":2500556635}` + "\n" + `{"@message":"cluster leadership ` +
		`lost","@module":"agent.server","@timestamp":"2026-03-02T10:30:00.100123Z"}` + "\n", ""},
	{"Raft with a peer that is long dead", "lock service unreachable",
		dated(noContact("b", "9m3s"), noContact("c", "2.501s"), noQuorum), ""},
	{"Raft late", "holder silent?", dated(noContact("b", "6.4s"), noContact("c", "6.5s"), noQuorum), ""},
	{"Raft between two usual leases", "unknown", dated(noContact("b", "3.277s"), noQuorum), ""},
	{"Raft shuts down", "clean handover", dated("10:30:00.000 [INFO] nomad: shutting down server",
		"10:30:00.002 [INFO] nomad: cluster leadership lost"), ""},

	{"etcd 3.3, a sync just before the loss", "slow disk?", dated(
		"10:00:00.100000 W | wal: sync duration of 3.2s, expected less than 1s",
		"10:00:00.100100 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 3.1s)",
		"10:00:00.102100 I | raft: a1 became follower at term 3"), ""},
	{"etcd, a sync after the loss", "lock service unreachable", dated(
		"10:00:00.100000 W | raft: a1 stepped down to follower since quorum is not active",
		"10:00:03.400000 W | wal: sync duration of 3.2s, expected less than 1s"), ""},
	{"etcd with a long election timeout", "lock service unreachable", dated(
		"09:00:00.000000 I | embed: election = 5000ms",
		"10:00:00.000000 W | etcdserver: failed to send out heartbeat on time (exceeded the 500ms timeout for 1.1s)",
		"10:00:00.100000 W | raft: a1 stepped down to follower since quorum is not active"), ""},
	{"etcd, a stall that an unlogged sync explains", "holder silent?", dated(
		"10:00:00.100 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 810ms)",
		"10:00:00.900"+deposed), ""},
	{"etcd, a peer comes back", "outvoted?", dated("10:00:00.100"+noVote, "10:00:00.900"+newerTerm,
		"10:00:00.900"+deposed), ""},
	{"etcd wakes up to a vote", "unknown", dated("10:00:00.899"+noVote, "10:00:00.900"+newerTerm,
		"10:00:00.900"+deposed), ""},
	{"etcd turns down another peer", "unknown", dated("10:00:00.100"+strings.ReplaceAll(noVote, "c3", "b2"),
		"10:00:00.900"+newerTerm, "10:00:00.900"+deposed), ""},
	{"Raft, a peer comes back soon", "outvoted?", dated(noContact("p:1", "2.501s"),
		"10:30:01.000 [WARN] raft: Rejecting vote request from p:1 since we have a leader: a",
		"10:30:01.500 [ERROR] raft: peer {Voter p:1} has newer term, stopping replication",
		"10:30:01.501 [INFO] raft: entering follower state"), ""},
	{"Vault's setup fails", "health check failed", dated("10:00:00 core: acquired lock, enabling active operation",
		"10:00:01 core: leader advertisement setup failed: error=x"), ""},
	{"Vault is deposed during its setup", "unknown", dated("10:00:00 core: acquired lock, enabling active operation",
		`10:00:01 core: leader advertisement setup failed: error="node is not the leader"`), ""},
	{"a follower of etcd", "none", dated("10:00:00.100000 I | raft: a1 became follower at term 3",
		"10:00:00.100100 I | raft: raft.node: a1 changed leader from ba1 to c3 at term 3"), ""},

	{"keepalived 1.2", "health check failed", dated("10:00:00 VRRP_Instance(VI_1) Entering MASTER STATE",
		"10:30:00 VRRP_Script(chk) timed out", "10:30:01 VRRP_Instance(VI_1) Entering FAULT STATE"), ""},
	{"a tracked file", "health check failed", dated(master, "10:30:00 (VI_1): tracked file f now FAULT state",
		"10:30:00 (VI_1) Entering FAULT STATE"), ""},
	{"a tracked file of another instance", "outvoted?", dated(master, "10:29:59 (VI_2): tracked file f now FAULT state",
		outranked), ""},
	{"keepalived 1.2 stops", "clean handover", dated(master, "10:30:00 Stopping Keepalived v1.2.13 (05/25,2017)",
		"10:30:00 VRRP_Instance(VI_1) sending 0 priority"), ""},
	{"a backup takes over for a moment", "leader unheard?",
		dated("10:29:58 (VI_1) Entering MASTER STATE", outranked), ""},
	{"a backup that announces its takeover", "leader unheard?",
		dated("10:29:51 (VI_1) Receive advertisement timeout", "10:29:51 (VI_1) Entering MASTER STATE", outranked), ""},
	{"a backup that preempts the master", "outvoted?", dated(
		"10:29:50 (VI_1) received lower priority (70) advert from 10.0.0.2 - discarding",
		"10:29:51 (VI_1) Entering MASTER STATE", outranked), ""},
	{"a backup that may have preempted it", "unknown", dated("10:29:51 (VI_1) Entering MASTER STATE", outranked), ""},
	{"only a higher priority", "unknown", dated(outranked), ""},
	{"a higher priority after quiet minutes", "outvoted?", dated("10:20:00 Reloading", outranked), ""},
	{"a backup that has just started", "outvoted?", dated("10:29:54 Starting VRRP child process",
		"10:29:58 (VI_1) Entering MASTER STATE", outranked), ""},
	{"a script that has recovered", "outvoted?", dated(master, "10:29:58 VRRP_Script(a) failed",
		"10:29:59 VRRP_Script(a) succeeded", outranked), ""},
	{"another script has recovered", "health check failed", dated(master, "10:29:40 VRRP_Script(a) failed",
		"10:29:59 VRRP_Script(b) succeeded", outranked), ""},
	{"a script that fails after the loss", "outvoted?", dated(master, outranked,
		"10:30:00 VRRP_Script(a) failed"), ""},
	{"a script of another instance", "outvoted?", dated(master, "10:29:00 VRRP_Script(a) failed",
		"10:29:00 (VI_2) Changing effective priority from 100 to 90", outranked), ""},
	{"a script of both instances", "health check failed", dated(master, "10:29:57 VRRP_Script(a) failed",
		"10:29:57 (VI_2) Changing effective priority from 100 to 90",
		"10:29:57 (VI_1) Changing effective priority from 120 to 100", outranked), ""},
	{"an interface of another instance", "outvoted?", dated(master, "10:29:59 Netlink reports eth1 down",
		"10:29:59 (VI_2) Entering FAULT STATE", outranked), ""},
	{"another program stops", "none", "Mar  2 10:00:00 a Keepalived_vrrp[7]: (VI_1) Entering MASTER STATE\n" +
		"Mar  2 10:30:00 a cron[9]: Stopping\n", ""},

	{"Redis alone", "unknown", ready + replica, ""},
	{"one Sentinel is down", "unknown", ready + replica, sentinel("10:29:45", "+sdown sentinel s1 b 1 @ m a 2")},
	{"two Sentinels are down, and a tilt", "lock service unreachable?", ready + replica,
		sentinel("10:29:20", "+sdown sentinel s1 b 1 @ m a 2") +
			sentinel("10:29:20", "+sdown sentinel s2 c 1 @ m a 2") + sentinel("10:29:50", "+tilt #tilt mode entered")},
	{"two Sentinels are long down", "unknown", ready + replica,
		sentinel("10:05:00", "+sdown sentinel s1 b 1 @ m a 2") +
			sentinel("10:05:00", "+sdown sentinel s2 c 1 @ m a 2")},
	{"a Redis replica loads its data", "none", "7:S 02 Mar 2026 10:29:59.000 * Server initialized\n" + replica, ""},

	{"Patroni reads another owner", "lock taken away", dated("10:00:00,100"+renewal, "10:00:10,100"+renewal,
		"10:00:12,400 INFO: Lock owner: b; I am a", "10:00:12,401 INFO: Demoting self (immediate-nolock)"), ""},
	{"Patroni waits for its update", "lock service unreachable?", dated("10:00:00,100"+renewal,
		"10:00:10,100 INFO: Lock owner: a; I am a", "10:00:20,100 ERROR: failed to update leader lock"), ""},
	{"Patroni's update is refused at once", "unknown", dated("10:00:00,100"+renewal,
		"10:00:10,100 INFO: Lock owner: a; I am a", "10:00:10,120 ERROR: failed to update leader lock"), ""},
	{"Patroni's request fails after a long silence", "lock service unreachable?", dated("10:00:00,100"+renewal,
		"10:00:50,100 ERROR: Error communicating with DCS", "10:00:55,100 INFO: Demoting self (offline)"), ""},
	{"Patroni gives its reason", "lock service unreachable", dated("10:00:00,100"+renewal,
		"10:00:20,300 INFO: demoting self because DCS is not accessible and I was a leader"), ""},
	{"Patroni gives that reason after a pause", "holder silent?", dated("10:00:00,100"+renewal,
		"10:00:10,100"+renewal,
		"10:01:20,300 INFO: demoting self because DCS is not accessible and I was a leader"), ""},
	{"Patroni alone, after a crash", "health check failed", dated("10:00:00,100"+renewal,
		"10:00:10,100 INFO: Demoting self (immediate)"), ""},
	{"Patroni alone, in a switchover", "clean handover", dated("10:00:00,100"+renewal,
		"10:00:05,100 INFO: Demoting self (graceful)", "10:00:07,100 INFO: Leader key released"), ""},
	{"an old Vault is sealed", "clean handover", dated("10:00:00 [WARN] core: stopping active operation"), ""},
	{"client-go's request fails just after the loss", "lock service unreachable?", dated("10:00:00.000"+acquires,
		"10:30:00.000"+loses, "10:30:00.001 error retrieving resource lock n/l: (Client.Timeout exceeded)"), ""},
	{"client-go's timeout, then a conflict", "lock service unreachable?", dated("10:00:00"+acquires,
		"10:29:57 Failed to update lock: etcdserver: request timed out",
		"10:29:59 Failed to update lock: the object has been modified", "10:30:00"+loses), ""},
	{"client-go is cancelled", "clean handover?", dated("10:00:00"+acquires,
		"10:30:00 failed to renew lease n/l: context canceled"), ""},
	{"client-go's limiter refuses", "unknown", dated("10:00:00"+acquires, "10:30:00"+refused, "10:30:08"+loses), ""},
	{"it refuses after a wait", "client throttled?", dated("10:00:00"+acquires,
		"10:29:58 Waited for 3.2s due to client-side throttling", "10:30:00"+refused, "10:30:08"+loses), ""},
	{"a short wait alone", "unknown", dated("10:00:00"+acquires,
		"10:29:58 Waited for 1.2s due to client-side throttling", "10:30:08"+loses), ""},
	{"a long wait up to v0.20", "client throttled?", dated("10:00:00"+acquires,
		"10:30:07 Throttling request took 12.1s, request: PUT:x", "10:30:08"+loses), ""},
	{"a long wait from v0.33", "client throttled?", dated("10:00:00"+acquires,
		`10:30:07 "Waited before sending request" delay="12.1s" reason="client-side throttling"`,
		"10:30:08"+loses), ""},
	{"the same from zap", "client throttled?", dated("10:00:00"+acquires) + `{"ts":"2026-03-02 10:30:07","msg":` +
		`"Waited before sending request","delay":12.1,"reason":"client-side throttling"}` + "\n" +
		dated("10:30:08"+loses), ""},
	{"client-go's only timeout comes with the loss", "lock service unreachable?", dated("10:00:00"+acquires,
		"10:30:00"+noAnswer, "10:30:00"+loses), ""},
	{"client-go's requests fail for seconds", "lock service unreachable", dated("10:00:00"+acquires,
		"10:29:55"+noAnswer, "10:30:00"+noAnswer, "10:30:00"+loses), ""},
	{"client-go's only timeout comes seconds before the loss", "lock service unreachable?",
		dated("10:29:58"+noAnswer, "10:30:00"+loses), ""},
	{"JSON behind a viewer's time", "lock service unreachable?",
		"2026-03-02 10:30:00\t" + `{"ts":1772447400.5,"msg":"` + noAnswer + `\n"}` + "\n" +
			"2026-03-02 10:30:00\t" + `{"ts":1772447400.6,"msg":"failed to renew lease n/l: timed out\n"}` + "\n", ""},
	{"only the last line", "unknown", dated("10:30:00 ERROR problem running manager: leader election lost"), ""},
	{"etcd's log beside client-go's", "slow disk", dated("10:00:00.000"+acquires,
		"10:30:07.000 Failed to update lock: etcdserver: request timed out", "10:30:12.000"+loses),
		dated("09:59:00.000000 I | raft: a1 became leader at term 2",
			"10:30:11.900000 W | wal: sync duration of 11.4s, expected less than 1s")},
	{"keepalived's log beside client-go's", "unknown", dated("10:00:00"+acquires, "10:30:00"+loses),
		dated(master, "10:30:00 VRRP_Script(a) failed", outranked)},
}

func TestExcerpts(t *testing.T) {
	for _, c := range excerpts {
		s := files{"a": c.log, "a.other": c.beside}.tell(t, leaders.Reader{})
		if got := finding(s); got != c.want || len(s.Hosts) != 1 {
			t.Errorf("%s: got %s for %q, want %s: %s", c.name, got, s.Hosts, c.want, s.Answer)
		}
	}
}

func TestAnswersClaimNoMoreThanTheLinesShow(t *testing.T) {
	texts := goldenSentences(t)
	for name, c := range map[string]struct {
		log            string
		terms, changes int
		data           string
	}{
		"a late expiry": {dated(connected, suspended, "10:30:09,500"+expired), 1, 1, "10:30:00 10:30:09"},
		"a Sentinel sees a switch": {sentinel("10:00:00", "+sdown master m h1 6379") +
			sentinel("10:00:02", "+switch-master m h1 6379 h2 6379"), 0, 0, "10:00:00 10:00:02 a.log:1 a.log:2"},
		"a Sentinel is asked": {sentinel("10:00:00", "Executing user requested FAILOVER of 'm'"), 0, 0,
			"10:00:00 a.log:1"},
		"a follower of etcd": {dated("10:00:02 I | raft: raft.node: b2 elected leader c3 at term 4"), 0, 0,
			"10:00:02 a.log:1"},
		"a follower of Patroni": {patroni("10:00:00", follows("a", "b"), "10:00:10", follows("a", "b"), "10:00:20",
			follows("a", "c")), 0, 0, "10:00:00 10:00:20 a.log:1 a.log:3"},
		"no loss": {dated(master), 1, 0, "10:00:00"},
		"a requested demotion": {dated("10:00:00,100"+renewal, "10:00:05,000 INFO: Demoting self (demote-cluster)",
			"10:00:10,100"+renewal), 1, 0, "10:00:00 10:00:05 a.log:2"},
	} {
		s := files{"a": c.log}.tell(t, leaders.Reader{})
		texts[name] = s.Answer
		if len(s.Terms) != c.terms || len(s.Changes) != c.changes || dataIn(s.Answer) != c.data {
			t.Errorf("%s: got %d terms and %d changes: %s", name, len(s.Terms), len(s.Changes), s.Answer)
		}
	}
}

func TestASuspensionIsNoExpiry(t *testing.T) {
	texts := goldenSentences(t)
	for line, kept := range map[string]bool{opening: true, expired: false} {
		log := dated(connected, unheard(20001), suspended, "10:30:01,500"+line, "10:30:02"+connected[8:])
		s := files{"a": log}.tell(t, leaders.Reader{})
		texts[line] = s.Answer
		if s.MayHaveKeptSession(s.Changes[0]) != kept {
			t.Errorf("%s: got %s", line, s.Answer)
		}
	}
}

func TestEvidenceAloneAsksForTheMastersLog(t *testing.T) {
	var r leaders.Reader
	_, err := files{"a": sentinel("10:00:00", "+tilt #tilt mode entered")}.read(&r)
	goldenSentences(t)["a tilt"] = r.Missing()
	if err == nil || r.Missing() == "" {
		t.Errorf("got %v and %q", err, r.Missing())
	}
}

func TestPausesBelongToOneHost(t *testing.T) {
	log, pause := dated(unheard(31234), suspended), fullCollection("10:29:59.990+0000", 30000)
	for name, want := range map[string]string{"web-1.gc": "holder silent", "gc": "holder silent",
		"web-2.gc": "unknown", "web-10.gc": "unknown"} {
		if got := finding(files{"web-1": log, name: pause}.tell(t, leaders.Reader{})); got != want {
			t.Errorf("%s beside web-1: got %s, want %s", name, got, want)
		}
	}
	s := files{"web-1": log, "web-2": dated(connected), "gc": pause}.tell(t, leaders.Reader{})
	if got := finding(s); got != "unknown" {
		t.Errorf("gc beside two hosts: got %s, want unknown", got)
	}
}

func TestPauseAmongManyIsKept(t *testing.T) {
	gc := fullCollection("10:29:59.990+0000", 30000) + strings.Repeat(fullCollection("10:40:00.000+0000", 150), 5000)
	s := files{"a": dated(unheard(31234), suspended), "a.gc": gc}.tell(t, leaders.Reader{})
	if got := finding(s); got != "holder silent" {
		t.Errorf("got %s, want holder silent", got)
	}
}

func TestStallWithoutALossIsMentioned(t *testing.T) {
	s := files{"a": dated(master, "10:30:00 A thread timer expired 4.400000 seconds ago")}.tell(t, leaders.Reader{})
	goldenSentences(t)["keepalived"] = s.Answer
	if finding(s) != "none" || !strings.Contains(s.Answer, "4.4 s") || dataIn(s.Answer) != "10:00:00 10:30:00 a.log:2" {
		t.Errorf("got %s: %s", finding(s), s.Answer)
	}
}

func TestPauseExplainsAnOverrun(t *testing.T) {
	s := files{"job": locked("2026-03-02T09:00:00.010Z", "09:00:30.005") +
		"2026-03-02T09:00:47.300Z DEBUG Task finished, lock 'my job' released\n",
		"job-gc": fullCollection("09:00:45.100+0000", 43100)}.tell(t, leaders.Reader{})
	goldenSentences(t)["a collection"] = explanation(s)
	const want = "43.1 s"
	if c := s.Changes[0]; c.Cause != leaders.Outlasted || !strings.Contains(c.Because, want) ||
		!slices.Contains(cited(s), "job-gc.log:1") {
		t.Errorf("got %s: %s\nwant %s", c.Cause, c.Because, want)
	}
}

func TestEvidenceInOwnPatterns(t *testing.T) {
	p, err := leaders.ReadPatterns(strings.NewReader("lease: 20s\nloses: lost leadership of {lock}\nstalls:\n" +
		"  holder silent: blocked for {took:ms} millis\nremedies:\n  holder silent: Unblock it.\n"))
	if err != nil {
		t.Fatal(err)
	}
	const lost = "10:30:00,200 lost leadership of billing"
	for log, want := range map[string]string{
		dated("10:30:00,000 blocked for 25000 millis", lost): "holder silent",
		dated("10:30:00,000 blocked for 11000 millis", lost): "holder silent?",
		dated("10:30:00,000 blocked for 2000 millis", lost):  "unknown",
		dated(connected, unheard(50000), suspended, lost):    "holder silent",
	} {
		s := files{"a": log}.tell(t, leaders.Reader{Patterns: []*leaders.Patterns{p}})
		c := s.Changes[0]
		isAdvised := c.Remedy[0] == "Unblock it." && strings.HasPrefix(c.Advise, "fence advise --lease 20s --pauses ")
		if finding(s) != want || c.From.Lock != "billing" || isAdvised != (c.Cause == leaders.Silent) {
			t.Errorf("%sgot %s, %q, %q; want %s", log, finding(s), c.Remedy, c.Advise, want)
		}
	}
}

func TestAStallIsNotIgnoredWithoutALease(t *testing.T) {
	texts := goldenSentences(t)
	const patterns, asksForLease = "acquires: got the lock\nloses: lost the lock\nfails: request failed\n", "--lease"
	for _, c := range []struct {
		name, lease, stall string
		isCited, asks      bool
	}{
		{"a takeover during it", "", fullCollection("10:00:15.000+0000", 14200), true, true},
		{"before the takeover", "", fullCollection("10:00:09.000+0000", 8000), true, true},
		{"too short", "", fullCollection("10:00:10.100+0000", 200), false, false},
		{"with a lease", "lease: 10s", fullCollection("10:00:15.000+0000", 14200), true, false},
	} {
		s := files{
			"a":    dated("10:00:00,000 got the lock", "10:00:15,300 lost the lock"),
			"b":    dated("10:00:10,050 got the lock", "10:00:20,000 lost the lock"),
			"a-gc": c.stall,
		}.tell(t, withPatterns(t, patterns+c.lease))
		got := s.Worst(1)[0]
		texts[c.name] = got.Because
		if got.Cause != leaders.Silent || strings.Contains(got.Because, leaders.NoLineSaysWhy) == c.isCited ||
			strings.Contains(got.Because, "a-gc.log:1") != c.isCited ||
			strings.Contains(got.Because, asksForLease) != c.asks || got.Proven != (c.lease != "") {
			t.Errorf("%s: got %s: %s", c.name, finding(s), got.Because)
		}
	}
}

func TestAnOverlapThatOneLineShowsHasNoLength(t *testing.T) {
	s := files{
		"a": dated("10:00:03,000 lease extended", "10:00:22,500 lost the lock"),
		"b": dated("10:00:19,000 lease extended"),
	}.tell(t, withPatterns(t, "leads: lease extended\nloses: lost the lock\n"))
	goldenSentences(t)["one line"] = s.Answer
	if outline(s) != "a>b overlap 0s" || dataIn(s.Answer) != "10:00:19" || strings.Contains(s.Answer, " 0 s") {
		t.Errorf("got %s: %s", outline(s), s.Answer)
	}
}

func TestALogWithoutADateGetsNone(t *testing.T) {
	for log, want := range map[string]string{
		unheard(50000): "",
		"23:59:00" + acquires + "00:01:00" + loses: "day 1",
		"Mar  2 10:00:00" + loses:                  "Mar 2",
	} {
		if got := (files{"a": log}).tell(t, leaders.Reader{}).Day(0); got != want {
			t.Errorf("%s: got the day %q, want %q", log, got, want)
		}
	}
}

func TestARejectedAdvertExplainsATakeover(t *testing.T) {
	texts := goldenSentences(t)
	const rejected, takeover = "10:29:57 (VI_1) received an invalid passwd!", "10:29:58 (VI_1) Entering MASTER STATE"
	const resignation = "10:29:58 (VI_1) Backup received priority 0 advertisement"
	const damaged = "10:29:50 (VI_1) Invalid VRRPv2 checksum"
	gaveWay := strings.TrimPrefix(outranked, "10:30:00")
	for name, c := range map[string]struct {
		files
		cited bool
	}{
		"a brief term": {files{"a": dated(rejected, takeover, outranked)}, true},
		"version 1.3":  {files{"a": dated(strings.Replace(rejected, ")", "):", 1), takeover, outranked)}, true},
		"no loss":      {files{"a": dated(rejected, takeover)}, true},
		"two masters": {files{"a": dated("10:00:00 (VI_1) Entering BACKUP STATE", rejected, takeover, "10:40:00 x"),
			"b": dated("09:59:00 (VI_1) Entering BACKUP STATE", master, "10:40:00 x")}, true},
		"a long term":      {files{"a": dated(rejected, takeover, "10:35:00"+gaveWay)}, true},
		"no end logged":    {files{"a": dated(rejected, takeover), "b": dated(master, "10:40:00 x")}, true},
		"a term of hours":  {files{"a": dated(rejected, takeover, "15:00:00"+gaveWay)}, false},
		"a resignation":    {files{"a": dated(rejected, resignation, takeover, outranked)}, false},
		"two reasons":      {files{"a": dated(damaged, rejected, takeover)}, true},
		"another instance": {files{"a": dated(strings.Replace(rejected, "_1", "_2", 1), takeover, outranked)}, false},
		"an old master":    {files{"a": dated(master, rejected, outranked)}, false},
	} {
		s := c.tell(t, leaders.Reader{})
		text := s.Answer
		for _, worst := range s.Worst(1) {
			text += fmt.Sprint(worst.Because, worst.Remedy)
		}
		texts[name] = explanation(s)
		before, _, _ := strings.Cut(c.files["a"], "invalid passwd")
		place := fmt.Sprintf("a.log:%d", 1+strings.Count(before, "\n"))
		if strings.Contains(text, place) != c.cited || c.cited && strings.Contains(text, "advert_int") {
			t.Errorf("%s: got %s", name, text)
		}
	}
}

func TestYourOwnPatternsCanCiteARejection(t *testing.T) {
	reader := withPatterns(t, "lease: 6s\nacquires: took the crown\nloses: bowed to {rival}\nrivals: bowed to {rival}\n"+
		"hints: {leader unheard: [{line: bad seal, means: The seal was wrong.}]}")
	log := dated("10:00:00 bad seal", "10:00:01 took the crown", "10:01:00 bowed to b")
	got := files{"a": log}.tell(t, reader).Worst(1)[0]
	goldenSentences(t)["a seal"] = got.Because
	if got.Cause != leaders.Unheard || !strings.Contains(got.Because, "The seal was wrong") {
		t.Errorf("got %q", got.Because)
	}
}

func TestEveryKindOfRejectedAdvertIsCited(t *testing.T) {
	texts := goldenSentences(t)
	const ignored = "10:29:57 VRRP_Instance(VI_1) ignoring received advertisment..."
	for line, want := range map[string]string{
		"(VI_1) ip address associated with VRID 51 not present in MASTER advert : 192.0.2.10": "a.log:1",
		"(VI_1): received an invalid ip number count 1, expected 2!":                          "a.log:1",
		"(VI_1) received an unexpected ip number count 1, expected 2!":                        "a.log:1",
		"(VI_1) IPSEC-AH : invalid IPSEC HMAC-MD5 value. Due to fields mutation":              "a.log:1",
		"(VI_1) Expected unicast packet but received multicast packet from 192.0.2.1":         "a.log:1",
		"(VI_1) TTL/HL 254 not in range 255 - 255":                                            "a.log:1",
		"bogus VRRP packet received on eth0 !!!":                                              "a.log:2",
	} {
		log := dated("10:29:57 "+line, ignored, "10:29:58 (VI_1) Entering MASTER STATE", outranked)
		got := files{"a": log}.tell(t, leaders.Reader{}).Worst(1)[0]
		texts[line] = got.Because
		if dataIn(got.Because) != want {
			t.Errorf("%s: got %q, want %q", line, got.Because, want)
		}
	}
}

func TestTheReasonInTheLineOfALossIsQuoted(t *testing.T) {
	for line, want := range map[string]string{
		"INFO: demoting self because I do not have the lock": `because I do not have the lock"`,
		"failed to renew lease n/l: leases is forbidden":     `leases is forbidden"`,
		"consul: cluster leadership lost: reason=evicted":    `reason=evicted"`,
		"lost the crown due to a full disk":                  `"lost the crown due to a full disk"`,
		"lost the crown: session was revoked":                `"lost the crown: session was revoked"`,
		"lost the crown (session revoked by operator)":       `(session revoked by operator)"`,
		"lost the crown - disk full":                         `disk full"`,
		"lost the crown: ECONNRESET":                         `ECONNRESET"`,
		"session expired: lost the crown":                    `"session expired: lost the crown"`,
		`lost the crown reason="" node=a`:                    "",
		"lost the crown (lease expired).":                    "(lease expired)",
		"lost the crown error=None":                          "",
		"lost the crown (term 5)":                            "",
		"lost the crown err=<nil>":                           "",
		"Before turning into a replica: I may be able to":    "",
		"INFO State change: LOST":                            "",
		deposed:                                              "",
		loses:                                                "",
	} {
		got := files{"a": dated("10:00:00 " + line)}.tell(t, withPatterns(t, "loses: lost the crown")).Changes[0]
		if !strings.Contains(got.Because, want) || strings.Contains(got.Because, `"`) != (want != "") {
			t.Errorf("%s: got %q, want %s", line, got.Because, want)
		}
	}
}

func TestATakeoverAfterAResignationIsNoLossOfContact(t *testing.T) {
	for lock, want := range map[string]leaders.Cause{"VI_1": leaders.Outvoted, "VI_2": leaders.Unheard} {
		log := dated("10:29:58 ("+lock+") Backup received priority 0 advertisement",
			"10:29:58 (VI_1) Entering MASTER STATE", outranked)
		if got := (files{"a": log}).tell(t, leaders.Reader{}).Worst(1)[0].Cause; got != want {
			t.Errorf("a resignation from %s: got %s, want %s", lock, got, want)
		}
	}
}

func TestAnOutageIncludesTheTimeInFailsafeMode(t *testing.T) {
	const fails = " Error communicating with DCS"
	const stays = " continue to run as a leader because failsafe mode is enabled"
	log := logOf("0"+fails, "1"+aLeads, "10"+aLeads, "20"+fails, "21"+stays, "30"+fails, "31"+stays, "40"+fails,
		"42 Demoting self (offline)")
	if got := (files{"a": log}).tell(t, leaders.Reader{}).Changes[0].Because; dataIn(got) != "10:00:20 10:00:40" {
		t.Errorf("got %s", got)
	}
}

func TestBothMastersAreFoundWithOrWithoutTheirAcquisitions(t *testing.T) {
	for name, logs := range unheardMasters() {
		_, trimmed, _ := strings.Cut(logs["a"], "\n")
		for seconds, text := range map[float64]string{9: logs["a"], 7: trimmed} {
			s := files{"a": text, "b": logs["b"]}.tell(t, leaders.Reader{})
			want{leaders.Overlap, seconds, leaders.Unheard, audit.Violated}.check(t, name, s)
		}
	}
}
