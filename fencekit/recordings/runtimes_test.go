package recordings

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"
)

func holding(text string) Opener {
	return func(string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }
}

// outcome is all that a user learns of a file: durations, running time and remarks, or the error.
func outcome(text, column string) string {
	r, err := Load("file("+strings.TrimSuffix("a.log,"+column, ",")+")", holding(text), 0)
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("%v in %v: [%s]", r.Durations, r.Recorded, r.Remark)
}

const (
	stoppedFor = "Total time for which application threads were stopped: "
	rotated    = "834.402: " + stoppedFor + "0.5000000 seconds\n"
	young      = " GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 4.000ms\n"
	fullStop   = ` Safepoint "G1CollectFull", Time since last: 2000000000 ns, Total: 1000000000 ns` + "\n"
	reply      = "64 bytes from 192.0.2.1: "
	exported   = "Timestamp(sec/#),Used(K),Total(K),Pause(sec),GC-Type\n"
)

var samples = []struct{ name, text, want, remark string }{
	{"JVM 8, stops", "2026-10-29T17:00:02.000+0000: 2.000: [GC (Allocation Failure)  9K->1K(99K), 0.0900000 secs]\n" +
		"2026-10-29T17:00:02.100+0000: 2.100: " + stoppedFor + "0.1000000 seconds, Stopping threads took: 0.0001 seconds\n" +
		"2026-10-29T17:00:40.000+0000: 40.000: " + stoppedFor + "17.9000000 seconds, Stopping threads took: 17.8 seconds\n",
		"[100ms 17.9s] in 22s", "to reach it]"},
	{"JVM 8, rotated", rotated, "[500ms] in 0s", "begins at an uptime of 833.9 s"},
	{"JVM 8, CMS", `1.000: [GC (Allocation Failure) 1.000: [ParNew
Desired survivor size 1114112 bytes, new threshold 1 (max 6)
: 9K->9K(19K), 0.1000000 secs]1.100: [CMS1.200: [CMS-concurrent-mark: 0.1/7.0 secs] [Times: user=0.01 sys=0.00, real=7.00 secs]
 (concurrent mode failure): 30K->24K(43K), 1.8000000 secs] 50K->24K(63K), [Metaspace: 2K->2K(10K)], 2.0000000 secs] [Times: real=2.00 secs]
20.000: [GC (CMS Final Remark) [YG occupancy: 12 K (19 K)]{Heap before GC invocations=2 (full 1):
 par new generation   total 19K, used 12K [0x00fc, 0x00fd, 0x00fd)
20.000: [GC (CMS Final Remark) 20.000: [ParNew: 12K->1K(19K), 0.1000000 secs] 50K->40K(63K), 0.2000000 secs]
20.200: [Rescan (parallel) , 0.1000000 secs][1 CMS-remark: 39K(43K)] 40K(63K), 0.4000000 secs]
21.000: [Full GC (System.gc()) 21.000: [CMS
`, "[2s 400ms] in 18s", "damaged: line 9"},
	{"JVM 8, G1", `1.000: #0: [GC pause (G1 Evacuation Pause) (young)1.001: [GC concurrent-root-region-scan-end, 0.5000000 secs]
, 0.0300000 secs]
      [GC Worker Start (ms): Min: 1.0, Avg: 1.0, Max: 1.0, Diff: 0.0]
9.000: [GC concurrent-mark-end, 7.9000000 secs]
9.000: [GC remark 9.000: [GC ref-proc, 0.0010000 secs], 0.0200000 secs]
10.050: [GC cleanup 49K->36K(65K), 0.0010000 secs]
`, "[30ms 20ms 1ms] in 10s", "only the collector's"},
	{"JVM 8, Shenandoah", "1.000: [Pause Init Mark, start]\n1.000: [Pause Init Mark, 0.500 ms]\n1.001: [Concurrent marking, 9.000 ms]\n",
		"[500µs] in 1s", ""},
	{"JVM 7", "1.000: [GCAdaptiveSizeStart: 1.010 collection: 1\n 16K->15K(62K), 0.0100000 secs]\n", "[10ms] in 1s", ""},
	{"JVM 11", "[1.004s][info][gc]" + young + "[1.005s][info][safepoint] " + stoppedFor + "0.0050000 seconds\n", "[5ms] in 1s", ""},
	{"JVM 11, full inside young", "[1.009s][gc] GC(4) Pause Full (Allocation Failure) 9M->2M(9M) 9.000ms\n" +
		"[1.010s][gc] GC(3) Pause Young (Allocation Failure) 9M->2M(9M) 10.000ms\n", "[10ms] in 1s", ""},
	{"JVM 17 and 25", "[gc]" + young +
		`Safepoint "A", Time since last: 1900000000 ns, Reaching safepoint: 1 ns, Cleanup: 2 ns, At safepoint: 7 ns, Total: 10 ns
Safepoint "B", Time since last: 2100000000 ns, Reaching safepoint: 9 ns, Leaving safepoint: 1 ns, Total: 20 ns, Threads: 0 runnable
`, "[10ns 20ns] in 4s", "a collection of 4ms has no safepoint"},
	{"JVM, ZGC", `[0.900s][gc,phases,start] GC(0) Y: Pause Mark Start (Major)
[0.900s][gc,phases] GC(0) Y: Pause Mark Start (Major) 0.400ms
[0.900s][gc,phases] GC(0) Pause Roots (ZWorker#0) 0.200ms
[0.950s][gc,phases] GC(0) Y: Concurrent Mark 50.000ms
[0.960s][gc] Allocation Stall (main) 11.000ms
[0.970s][gc,phases] GC(0) O: Pause Mark End 0.600ms
[9.001s][gc,heap,exit] Heap
`, "[400µs 11ms 600µs] in 8.989s", "1, up to 11ms"},
	{"JVM, end of summer time", "[2026-10-25T02:59:55.000+0200] Using G1\n[2026-10-25T02:00:05.004+0100]" + young, "[4ms] in 10s", ""},
	{"JVM, uptimemillis", "[1798179413776ms][2004ms][77]" + young, "[4ms] in 2s", ""},
	{"JVM, timenanos", "[70000000000ns] Using G1\n[73004000000ns]" + young, "[4ms] in 3s", ""},
	{"JVM, no decorators", young[1:], "[4ms] in 0s", ""},
	{"JVM, restart", "[10.004s]" + young + "[0.005s] Using G1\n[5.009s]" + young, "[4ms 4ms] in 15.005s",
		"decreases at line 2"},
	{"JVM, out of order", "[10.008s]" + young + "[10.007s]" + young, "[5ms] in 10.003s", "leaves 1 of 2"},
	{"Go", "took: 0.500: ok\ngc 1 @0.100s 0%: 0.20+59+0.30 ms clock, 1.9+12/17/0+1.9 ms cpu\ngc 2 @5.0s 0%: 0.1GET /\n" +
		"gc 3 @10.001s 0% (checking for goroutine leaks): 0.10+59+0.40 ms clock, 1.9+12/17/0+1.9 ms cpu (forced)\n",
		"[200µs 300µs 100µs 400µs] in 10s", "damaged: line 3"},
	{"GCViewer, CSV", exported + "0.5,9,20,0.25,GC; ParNew\n0.75,1,20,0,NONE\n10.25,9,20,5.0E-4,GC\n10.2505,1,20,0,NONE\n",
		"[250ms 500µs] in 10s", ""},
	{"GCViewer, CSV_TS saved again", "Timestamp(unix/#);Used(K);Total(K);Pause(sec);GC-Type\n1800000000;9;20;1,5;\"GC; ParNew\"\n" +
		"1800000062;9;20;0,5;GC\nSum;18;40;2;\n", "[1.5s 500ms] in 1m0s", "line 4"},
	{"GCViewer, rearranged", "gc-type,pause(sec)\nGC,0.25\nNONE,0\n", "[250ms] in 0s", ""},
	{"ping, iputils", "PING db (192.0.2.1) 56(84) bytes of data.\n[1800000000.1] " + reply + "icmp_seq=65535 ttl=64 time=0.045 ms\n" +
		reply + "icmp_seq=65535 ttl=64 time=9.00 ms (DUP!)\nFrom 192.0.2.9 icmp_seq=0 Destination Host Unreachable\n" +
		"64 Bytes von 192.0.2.1: icmp_seq=1 ttl=64 Zeit=12,5 ms\n", "[45µs 12.5ms] in 0s", "1 of 3; duplicates are left out: 1"},
	{"ping, macOS", "Request timeout for icmp_seq 0\n" + reply + "icmp_seq=1 ttl=55 time=2.000 ms\n" + reply +
		"icmp_seq=0 ttl=55 time=1500.000 ms\n4 packets transmitted, 2 packets received, 50.0% packet loss\n" +
		"round-trip min/avg/max/stddev = 2.000/751.000/1500.000/749.000 ms\n", "[2ms 1.5s] in 0s", "2 of 4"},
	{"ping, BusyBox", reply + "seq=0 ttl=64 time=0.100 ms\n", "[100µs] in 0s", "file(a.log,one_way_ms) halves them]"},
	{"ping, Windows", "Reply from 192.0.2.1: bytes=32 time<1ms TTL=128\nRequest timed out.\nReply from 2001:db8::1: time=7ms \n" +
		"R\x82ponse de 192.0.2.1\xff: octets=32 temps=14 ms TTL=57\n    Minimum = 0ms, Maximum = 14ms, Average = 7ms\n",
		"[1ms 7ms 14ms] in 0s", "1 of 4; round trips such as <1ms count as their upper limit: 1"},
	{"time recorded", "# recorded: 24h\n" + rotated, "[500ms] in 24h0m0s", "to reach it]"},
	{"long preamble", strings.Repeat("loading a class, and another one\n", 3000) + rotated + "835.000: " + stoppedFor + "0.",
		"[500ms] in", "line 3002"},
	{"JVM, filtered safepoints", "[100.000s]" + fullStop + "[3702.000s]" + fullStop, "[1s 1s] in 1h0m1s", "cover only 4.0 s"},
	{"JVM, rotated safepoints in any order", "[903.000s]" + fullStop + "[900.000s]" + fullStop, "[1s 1s] in 4s", "to reach it]"},
	{"JVM 8, from grep", "gc.log.0:" + rotated, "[500ms] in 0s", "833.9 s"},
	{"JVM 8, in colours", "\x1b[36mapp |\x1b[0m 1.000: [GC 1.000: [ParNew\n\x1b[36mapp |\x1b[0m : 9K, 0.1 secs] 9K, 0.2 secs]\n",
		"[200ms] in 1s", ""},
	{"JVM, native image", "[Incremental GC (CollectOnAllocation) 9K->1K, 0.0120000 secs]\n", "[12ms] in 0s", ""},
	{"emptied by logrotate", strings.Repeat("\x00", maxLine+9) + rotated, "[500ms] in 0s", ""},
	{"below a line of JSON", `{"level":"info","latency_ms":3}` + "\n" + rotated, "[500ms] in", ""},
	{"time recorded, with a blank", "#recorded: 24 h\n" + rotated, "[500ms] in 24h0m0s", ""},
	{"ping, Japanese", "64 バイト応答 送信元 192.0.2.1: icmp_seq=1 ttl=64 時間=0.5ミリ秒\n", "[500µs]", ""},
	{"ping, German Windows", "Antwort von 192.0.2.1: Bytes=32 Zeit=3ms TTL=57\n    Pakete: Gesendet = 2, Empfangen = 1, Verloren = 1\n",
		"[3ms]", "1 of 2"},
	{"padded table that quotes a log", "id, pause_ms , cause\n1, 7 , [Full GC]\n", "[7ms] in 0s", ""},
	{"titled table that quotes a log", "Report\npause (sec);cause\n7,5;[Full GC]\n", "[7.5s] in 0s", ""},
	{"units in cells beside a log", "took,line\n7ms," + rotated, "[7ms] in 0s", ""},
	{"table that quotes a log", "pause_ms,line\n7," + rotated, "[7ms] in 0s", ""},
}

func packed(text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	io.WriteString(w, text)
	w.Close()
	return b.String()
}

func TestSamples(t *testing.T) {
	lines, points := regexp.MustCompile(`.+`), regexp.MustCompile(`(\d)\.(\d)`)
	for _, c := range samples {
		texts := []string{c.text, packed(c.text), "\ufeff" + strings.ReplaceAll(c.text, "\n", "\r\n")}
		if strings.HasPrefix(c.name, "JVM") {
			texts = append(texts, strings.ReplaceAll(c.text, " ", "\u00a0"))
			texts = append(texts, points.ReplaceAllString(c.text, "$1,$2"), lines.ReplaceAllString(c.text, "Mar 01 10:00:00 db java[7]: $0"))
		}
		for i, text := range texts {
			if got := outcome(text, ""); !strings.HasPrefix(got, c.want) || !strings.Contains(got, c.remark) {
				t.Errorf("%s, variant %d: got %s, want %s and %q", c.name, i, got, c.want, c.remark)
			}
		}
	}
}

func TestColumnsAndRefusals(t *testing.T) {
	for _, c := range []struct{ text, column, want string }{
		{reply + "seq=0 ttl=64 time=3 ms\n", oneWay, "[1.5ms]"},
		{"took,line\n7ms," + rotated, "took", "[7ms]"},
		{rotated, "pause_ms", "leave the column out"},
		{"\n# recorded: soon\n" + rotated, "", `a.log:2: recorded: "soon" is not a duration`},
		{"# recorded: 1s\n# recorded: 2s\n" + rotated, "", "a second time"},
		{rotated + strings.Repeat("x", 2<<20), "", "a.log: line 2: the line is longer"},
		{rotated + stoppedFor + "99999999999 seconds\n", "", `a.log:2: "99999999999"`},
		{exported + "1,9,20,-1,GC\n", "", `a.log:2: "-1"`},
		{exported + "1,5,9,20,0,25,GC\n", "", "a.log:2: the row has 7 fields but the header has 5"},
		{"PING db (192.0.2.1) 56(84) bytes of data.\n", "", "without a reply"},
		{exported, "", "without a pause"},
		{"[0.109s][info][gc] Using The Z Garbage Collector\n", "", "record it with -Xlog:gc*,safepoint"},
		{"CommandLine flags: -XX:+PrintGC\n", "", "without a complete pause"},
		{"3 packets transmitted, 0 received, 100% packet loss, time 2003ms\n", "", "without a reply"},
	} {
		if got := outcome(c.text, c.column); !strings.Contains(got, c.want) {
			t.Errorf("%.60q: got %s, want %q", c.text, got, c.want)
		}
	}
}

func TestAHugeLineIsNotReadToItsEnd(t *testing.T) {
	r := strings.NewReader(strings.Repeat("x", 8*maxLine))
	open := func(string) (io.ReadCloser, error) { return io.NopCloser(r), nil }
	if _, err := ParseSteps("file(a.log)", open); err == nil || r.Len() == 0 {
		t.Errorf("got %v with %d bytes left", err, r.Len())
	}
}

func TestGivenTimeOverrulesTheFile(t *testing.T) {
	for _, text := range []string{rotated, "# recorded: 1s\n" + rotated, "# recorded: 1s\npause_ms\n1\n"} {
		r, err := Load("a.log", holding(text), time.Hour)
		if err != nil || r.Recorded != time.Hour || strings.Contains(r.Remark, "rotated") {
			t.Errorf("%q: got %v, %v, %v", text, r, r.Remark, err)
		}
	}
}

func FuzzLoad(f *testing.F) {
	for _, c := range samples {
		f.Add(c.text[:min(len(c.text), 1000)])
	}
	f.Add(hiccupLog(f, time.Millisecond, 40*time.Millisecond))
	f.Fuzz(func(t *testing.T, text string) {
		r, err := Load("a.log", holding(text), 0)
		if err == nil && (len(r.Durations) == 0 || r.Recorded < 0) || formatOf(formats, text, len(text)) != nil &&
			strings.Contains(fmt.Sprint(r.Remark, err), "\x1b") {
			t.Errorf("got %v, %q, %q", r, r.Remark, err)
		}
	})
}

func BenchmarkLoad(b *testing.B) {
	text := strings.Repeat("[1.004s][info][gc,heap] GC(0) Eden regions: 24->0(30)\n[1.004s][info][gc]"+young, 10_000)
	b.SetBytes(int64(len(text)))
	for b.Loop() {
		if _, err := Load("a.log", holding(text), 0); err != nil {
			b.Fatal(err)
		}
	}
}
