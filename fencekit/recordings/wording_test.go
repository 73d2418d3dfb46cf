package recordings

import (
	"strings"
	"testing"
	"time"
)

// longestOmitted returns the longest stop that a file's reader passed over.
func longestOmitted(t *testing.T, as role, file, text string) (longest time.Duration) {
	t.Helper()
	s, err := request{role: as, recorded: time.Hour}.stops(file, holding(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range s.Omitted {
		longest = max(longest, o.Longest)
	}
	return longest
}

// checkOmitted adds each text to a calm file. The file must then have an omission of the given length, and none once
// the user has confirmed what is counted.
func checkOmitted(t *testing.T, as role, calm, choice string, want time.Duration, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if got := longestOmitted(t, as, "a", calm+text+"\n"); got != want {
			t.Errorf("%s\nomits %v, want %v", text, got, want)
		}
		if got := longestOmitted(t, as, "file(a,"+choice+")", calm+text+"\n"); got != 0 {
			t.Errorf("%s\nomits %v despite the choice of %s", text, got, choice)
		}
	}
}

func TestStopsInOtherLinesOfAJVM(t *testing.T) {
	const calm = "[5.000s][info][gc] GC(0) Pause Young (Normal) 9M->2M(9M) 4.000ms\n"
	checkOmitted(t, pauses, calm, "jvm", 48*time.Second,
		"WARN GCInspector.java:282 - G1 Old Generation GC in 48000ms.  G1 Old Gen: 7 -> 3",
		"WARN GCInspector.java:282 - ConcurrentMarkSweep GC in 48000ms.",
		"WARN GCInspector.java:282 - ParNew GC in 48,000 ms.",
		"[gc][7] overhead, spent [48s] collecting in the last [48.2s]",
		"[gc][old][7][2] duration [48s], collections [1]/[48.2s], total [48s]/[2m]",
		"timer thread slept for [48s/48000ms] on absolute clock which is above the warn threshold of [5000ms]",
		"Possible too long JVM pause: 48000 milliseconds.",
		"Not marking nodes down due to local pause of 48000000000 > 5000000000",
		"Detected VM stop-the-world pause: {pauseTime=48000, gcTime=0, gcCount=0}",
		"Thread starvation or clock leap detected (housekeeper delta=48s).",
		"the event loop has been blocked for 0.8 min, time limit is 2000 ms",
		"Process was frozen for 48,0 s",
		`{"msg":"watchdog","stallDuration":"48s"}`,
		"[53.000s][info][gc,cpu] GC(0) User=0.01s Sys=0.00s Real=48.00s",
		"6.0: [GC (Allocation Failure) 9K->2K(9K), 0.0040 secs] [Times: user=0.01 sys=0.00, real=48.00 secs]",
		" [Times: user=0,01 sys=0,00, real=48,00 secs]")
	checkOmitted(t, pauses, calm, "jvm", 0,
		"[90.000s][info][gc] GC(1) Concurrent Mark Cycle 48000.000ms",
		"[90.000s][gc] GC(1) Concurrent Sweep 48001.200ms\n[90.000s][gc,cpu] GC(1) User=9.00s Sys=0.10s Real=48.00s",
		"90.0: [CMS-concurrent-mark: 40.1/48.0 secs] [Times: user=9.00 sys=0.10, real=48.00 secs]",
		"[90.000s][gc] GC(1) Pause Full 9M->2M(9M) 47990.000ms\n"+
			"[90.000s][gc,cpu] GC(1) User=9.00s Sys=0.10s Real=48.00s",
		"[90.000s][gc] GC(1) Pause Full 9M->2M(9M) 47990.000ms\nG1 Old Generation GC in 48000ms.",
		"[90.000s][info][safepoint] Application time: 48.0000000 seconds",
		"[90.000s][info][gc] Trigger: Time since last GC (300004 ms) is larger than guaranteed interval (300000 ms)",
		"[90.000s][info][gc,stats] Total Pauses (G) = 48.000 s",
		"predicted pause time: 48000.00 ms, target pause time: 48000.00 ms",
		"GCInspector.java:294 - ZGC Major Cycles GC in 48000ms.",
		"export took 48000ms, pause consumer for 48s",
		"consumer paused for 48s",
		"value log GC took 48s",
		"GCInspector.java:294 - G1 Concurrent GC GC in 48000ms.",
		"Application stopped in 48 s",
		"the thread will be suspended for 48s",
		"acceptable-heartbeat-pause = 48s, maxPause=48s, pause threshold 48s",
		"time since last pause: 48s; uptime 48h",
		"GC pause of 48 segments")
}

func TestDelaysInOtherLinesOfEtcd(t *testing.T) {
	line := func(level, rest string) string {
		return `{"level":"` + level + `","ts":"2026-03-02T03:00:00.000Z","caller":"wal/a.go:1","msg":` + rest + "}"
	}
	calm := line("info", `"ready"`) + "\n"
	heartbeat := line("warn", `"leader failed to send out heartbeat on time; took too long, leader is overloaded",`+
		`"expected-duration":"200ms","exceeded-duration":"1m2s"`)
	checkOmitted(t, outages, calm, "etcd", 62*time.Second, heartbeat,
		line("warn", `"request stats","time spent":"1m2s"`),
		line("info", `"trace[7] linearizableReadLoop","duration":"1m2s"`),
		line("info", `"finished defragmenting directory","took":"1m2s"`),
		"2026-03-02T03:00:00.000Z\twarn\tv3rpc/a.go:1\trequest stats\t{\"time spent\": \"1m2s\"}",
		"2026-03-02 03:00:00.0 W | etcdserver: failed to send out heartbeat on time "+
			"(exceeded the 100ms timeout for 1m2s)")
	checkOmitted(t, outages, calm, "etcd", 0,
		heartbeat+"\n"+line("warn", `"slow fdatasync","took":"1m1s","expected-duration":"1s"`),
		line("info", `"finished scheduled compaction","took":"1m2s"`),
		line("info", `"sent merged snapshot","took":"1m2s"`),
		line("warn", `"prober found high clock drift","clock-drift":"1m2s"`),
		line("warn", `"failed to publish local member","publish-timeout":"1m2s","expected-duration":"1m2s"`))
}

func TestLongerTimesInOtherMetrics(t *testing.T) {
	// histogram has one time above the edge, and up to top.
	histogram := func(name, edge, top string) string {
		text := `N_bucket{le="` + edge + "\"} 0\n" + `N_bucket{le="` + top + "\"} 1\n" + `N_bucket{le="+Inf"} 1` + "\n"
		return strings.ReplaceAll(text, "N", name)
	}
	summary := func(name, gc, count, sum string) string {
		return name + `_count{gc="` + gc + `"} ` + count + "\n" + name + `_sum{gc="` + gc + `"} ` + sum
	}
	const used = "jvm_gc_pause_seconds"
	calm := histogram(used, "0.001", "0.01")
	checkOmitted(t, pauses, calm, used, 40*time.Second,
		histogram("go_sched_latencies_seconds", "20", "40"),
		summary("jvm_gc_collection_seconds", "G1 Old Generation", "2", "40"),
		summary(used, "old", "1", "40"))
	checkOmitted(t, pauses, calm, used, 0,
		histogram("go_sched_latencies_seconds", "0.117", "+Inf"),
		histogram("http_request_duration_seconds", "20", "40"),
		summary("jvm_gc_collection_seconds", "G1 Young Generation", "2000", "40"),
		summary("jvm_gc_collection_seconds", "ZGC Cycles", "2", "40"))
	calm = histogram(walSync, "0.001", "0.01")
	checkOmitted(t, outages, calm, walSync, Unbounded,
		histogram("etcd_disk_backend_commit_duration_seconds", "8.192", "+Inf"),
		histogram("etcd_disk_backend_defrag_duration_seconds", "409.6", "+Inf"))
	checkOmitted(t, outages, calm, walSync, 0, histogram("etcd_disk_backend_snapshot_duration_seconds", "20", "40"))
}
