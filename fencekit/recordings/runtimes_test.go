package dist

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestLogsOfRuntimes(t *testing.T) {
	const us = time.Microsecond
	for _, c := range []struct {
		name, text string
		want       []time.Duration
		recorded   time.Duration
		remark     string
	}{
		{"JDK 8", "2026-10-29T17:00:02.000+0000: 2.100: Total time for which application threads were stopped: 0.1000000 seconds, Stopping threads took: 0.0001 seconds\n" +
			"2026-10-29T17:00:40.000+0000: 40.000: Total time for which application threads were stopped: 17.9000000 seconds, Stopping threads took: 17.8 seconds\n",
			[]time.Duration{100 * time.Millisecond, 17900 * time.Millisecond}, 22 * time.Second, ""},
		{"JDK 8, rotated", "834.402: Total time for which application threads were stopped: 0.5 seconds\n", []time.Duration{500 * time.Millisecond},
			833902 * time.Millisecond, "its first line is of 13m54s after the start"},
		{"safepoints", "[2026-08-12T22:13:00.542+0000][1][gc           ] Periodic GC disabled\n" +
			"[2026-08-12T22:13:01.612+0000][1][safepoint    ] Safepoint \"Cleanup\", Time since last: 1900000000 ns, Reaching safepoint: 9000 ns, At safepoint: 1000 ns, Total: 10000 ns\n" +
			"[2026-08-12T22:13:01.613+0000][1][gc] GC(3) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 0.009ms\n" +
			"[2026-08-12T22:13:03.612+0000][1][safepoint    ] Safepoint \"G1\", Time since last: 2100000000 ns, Reaching safepoint: 9000 ns, At safepoint: 1000 ns, Total:      20000 ns\n",
			[]time.Duration{10 * us, 20 * us}, 4 * time.Second, ""},
		{"gc, times of day", "[2026-08-12T22:13:00.000+0000][info][gc] Using G1\n[2026-08-12T22:13:10.004+0000][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 4.000ms\r\n",
			[]time.Duration{4000 * us}, 10 * time.Second, ""},
		{"gc, uptime, two processes", "[0.006s][info][gc] Using G1\n[10.002s][info][gc] GC(0) Pause Full (System.gc()) 24M->4M(256M) 2.000ms\n[0.005s][info][gc] Using G1\n[5.000s][info][gc] GC(0) Pause Remark 2M->2M(9M) 1.000ms\n",
			[]time.Duration{2000 * us, 1000 * us}, 14999 * time.Millisecond, ""},
		{"Go", "listening\ngc 1 @0.100s 0%: 0.20+39+0.30 ms clock, 1.9+12/17/0+1.9 ms cpu, 126->182->174 MB, 135 MB goal, 8 P\n" +
			"gc 2 @10.001s 0%: 0.10+39+0.40 ms clock, 1.9+12/17/0+1.9 ms cpu, 126->182->174 MB, 135 MB goal, 8 P\n",
			[]time.Duration{200 * us, 300 * us, 100 * us, 400 * us}, 10 * time.Second, ""},
		{"Go, between lines of the program", "GET /orders 200 in 0.01s ok\ngc 1 @50.000s 0%: 0.20+39+0.30 ms clock, 1.9 ms cpu\nGET /orders 200 in 0.01s ok\n" +
			"took: 0.5: ok\ngc 2 @100.001s 0%: 0.20+39+0.30 ms clock, 1.9 ms cpu\n", []time.Duration{200 * us, 300 * us, 200 * us, 300 * us}, 100 * time.Second, "its first line"},
		{"gc, lines out of order", "[0.006s][info][gc] Using G1\n[2026-08-12T22:13:10.004+0000][10.002s][info][gc] GC(0) Pause Full (System.gc()) 24M->4M(256M) 2.000ms\n" +
			"[10.001s][info][gc] Late\n", []time.Duration{2000 * us}, 10 * time.Second, ""},
		{"jHiccup", "#[Histogram log format version 1.2]\n\"StartTimestamp\",\"Interval_Length\",\"Interval_Max\",\"Interval_Compressed_Histogram\"\n" +
			"0.127,1.007,2.769,HISTFAAAAEV42pNpmSzMw\n1.134,0.993,1500.5,HISTFAAAAEJ42pNpm\n", []time.Duration{2769 * us, 1500500 * us}, 2 * time.Second, ""},
		{"recorded is given", "# recorded: 24h\n834.402: Total time for which application threads were stopped: 0.5 seconds\n",
			[]time.Duration{500 * time.Millisecond}, 24 * time.Hour, ""},
	} {
		r, err := readRecording(strings.NewReader(c.text), "a.log", "")
		if err != nil || !slices.Equal(r.Durations, c.want) || r.Recorded != c.recorded || c.remark == "" && r.remark != "" || !strings.Contains(r.remark, c.remark) {
			t.Errorf("%s: got %+v, %v, remark %q; want %v in %v", c.name, r, err, r.remark, c.want, c.recorded)
		}
	}
	const stopped = "834.402: Total time for which application threads were stopped: 0.5 seconds\n"
	for text, want := range map[string]string{
		"# recorded: soon\n" + stopped:                                                          `a.log:1: recorded: "soon" is not a duration`,
		stopped + strings.Repeat("x", 2<<20) + "\n":                                             "a.log: bufio.Scanner: token too long",
		stopped + "1.0: Total time for which application threads were stopped: 1.2.3 seconds\n": `a.log:2: "1.2.3" is not a number`,
	} {
		if _, err := ReadRecording(strings.NewReader(text), "a.log", ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want it to say %q", err, want)
		}
	}
	if _, err := ReadRecording(strings.NewReader(stopped), "a.log", "pause_ms"); err == nil || !strings.Contains(err.Error(), "leave the column out") {
		t.Errorf("a column of a log: got %v", err)
	}
}
