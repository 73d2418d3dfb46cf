package recordings

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
)

// described writes stops as 3s@10s or 1s-2s*30, with the time observed and the remarks, or the error.
func described(s Stops, err error) string {
	if err != nil {
		return err.Error()
	}
	var all []string
	for _, stop := range s.Stops {
		text := stop.Least.String()
		if stop.Most != stop.Least {
			text += "-" + strings.Replace(stop.Most.String(), Unbounded.String(), "inf", 1)
		}
		if stop.Count != 1 {
			text += fmt.Sprint("*", stop.Count)
		}
		if s.Timed {
			text += "@" + stop.At.String()
		}
		all = append(all, text)
	}
	return fmt.Sprintf("%v over %v: %s", all, s.Over, s.Remarks)
}

// A stopCase is a file, how its description begins, and a part of its remarks.
type stopCase struct{ name, text, want, remark string }

func check(t *testing.T, load func(string, Opener, time.Duration) (Stops, error), cases []stopCase) {
	t.Helper()
	for _, c := range cases {
		for _, text := range []string{c.text, "\ufeff" + strings.ReplaceAll(c.text, "\n", "\r\n")} {
			if got := described(load("a", holding(text), 0)); !strings.HasPrefix(got, c.want) || !strings.Contains(got, c.remark) {
				t.Errorf("%s: got %s, want %s and %q", c.name, got, c.want, c.remark)
				break
			}
		}
	}
}

func stopLine(stamp string, since, total time.Duration) string {
	return fmt.Sprintf("%s Safepoint \"A\", Time since last: %d ns, Total: %d ns\n", stamp, since, total)
}

func fullLine(stamp string, number, ms int) string {
	return fmt.Sprintf("%s GC(%d) Pause Full (System.gc()) 9M->2M(9M) %d.000ms\n", stamp, number, ms)
}

const (
	sec     = time.Second
	hour    = "# recorded: 1h\n"
	paused  = " WARN util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately "
	unheard = " WARN zookeeper.ClientCnxn: Client session timed out, have not heard from server in 58100ms for sessionid 0x1\n"
)

var logsOfPauses = []stopCase{
	{"a storm, with exact gaps", stopLine("[26.000s]", 20*sec, 6*sec) + stopLine("[32.100s]", 400_000, 6*sec),
		"[6s@0s 6s@6.0004s] over 32.0004s", ""},
	{"safepoints without stamps", stopLine("", sec, 6*sec) + stopLine("", sec, 2*sec), "[6s@0s 2s@7s] over 10s", ""},
	{"filtered safepoints", stopLine("[10.000s]", 1e6, 6*sec) + stopLine("[16.500s]", 1e6, 6*sec) + stopLine("[100.000s]", 1e6, 6*sec),
		"[6s@0s 6s@6.5s 6s@1m30s] over 1m36s", "filtered"},
	{"collections are stamped at the end", fullLine("[10.000s]", 0, 1000) + fullLine("[15.001s]", 1, 5000),
		"[1s@0s 5s@1.001s] over 15.001s", ""},
	{"and in JDK 8 at the start", "10.000: [Full GC 9K, 1.0 secs]\n11.001: [Full GC 9K, 5.0 secs]\n",
		"[1s@0s 5s@1.001s] over 16.001s", ""},
	{"but not its stops", "11.000: " + stoppedFor + "1.0 seconds\n16.001: " + stoppedFor + "5.0 seconds\n",
		"[1s@0s 5s@1.001s] over 16.001s", ""},
	{"rounded stamps leave no running time", fullLine("[900.000s]", 7, 1000) + fullLine("[904.999s]", 8, 5000),
		"[1s@0s 5s@999ms] over 6s", ""},
	{"whole seconds", fullLine("2026-03-02 10:00:06", 0, 6200) + fullLine("2026-03-02 10:00:13", 1, 6200),
		"[6.2s@0s 6.2s@6.2s]", "resolution of 1s"},
	{"two processes without names",
		fullLine("[10.000s]", 0, 1000) + fullLine("[15.000s]", 0, 2000) + fullLine("[30.000s]", 1, 1000) +
			fullLine("[20.000s]", 1, 2000) + fullLine("[50.000s]", 2, 1000) + fullLine("[40.000s]", 2, 2000),
		"", "over 1m30s"},
	{"two process ids", fullLine("Mar  2 10:00:10 db java[1]: [10.000s]", 0, 1000) +
		fullLine("Mar  2 10:00:20 db java[2]: [12.000s]", 0, 1000) +
		fullLine("Mar  2 10:00:30 db java[1]: [30.000s]", 1, 1000), "", "2 processes"},
	{"a new process id", fullLine("Mar  2 10:00:10 db java[1]: [10.000s]", 0, 1000) +
		fullLine("Mar  2 10:00:40 db java[2]: [12.000s]", 0, 1000), "[1s@0s 1s@1m1s] over 22s: [a (db/1) is", ""},
	{"a restart", fullLine("[10.000s]", 0, 1000) + fullLine("[3.000s]", 0, 1000), "[1s@0s 1s@3s] over 13s", "restart"},
	{"rotated", fullLine("[9001.000s]", 88, 1000) + fullLine("[12600.000s]", 89, 1000), "[1s@0s 1s@59m59s] over 1h0m0s", "such as 'a*'"},
	{"a late first collection", fullLine("[9001.000s]", 0, 1000), "[1s@0s] over 2h30m1s", ""},
	{"no stamps", hour + fullLine("", 0, 1000), "[1s] over 1h0m1s", ""},
	{"no time", fullLine("", 0, 1000), "does not say how long the recording lasted", ""},
	{"gctrace, rotated", "gc 70 @900.000s 0%: 1+30+2 ms clock\ngc 71 @910.000s 0%: 1+5+1 ms clock\n",
		"[1ms@0s 2ms@31ms 1ms@10s 1ms@10.006s] over 10s", "rotated"},
	{"GCViewer", exported + "9.0,9,20,1,GC\n10.0,1,20,0,NONE\n10.01,9,20,5,GC\n", "[1s@0s 5s@1.01s]", "ends of the pauses"},
	{"a stall", fullLine("[10.000s]", 0, 1) + "[50.000s] Allocation Stall (elector (1)) 24000.000ms\n" + fullLine("[60.000s]", 1, 1),
		"[1ms@0s 24s@16.001s 1ms@50s] over 1m0s", "up to 24s"},
	{"a stall among safepoints", stopLine("[2.000s]", sec, sec) + "[9.000s] Allocation Stall (main) 3000.000ms\n",
		"[1s@0s 3s@5s] over 9s", ""},
	{"only stalls", "[0.010s] Using The Z Garbage Collector\n[50.000s] Allocation Stall (main) 24000.000ms\n",
		"[24s@0s] over 50s", ""},
	{"a pause monitor", hour + "2026-03-02 10:00:52,400" + paused + "52300ms\nNo GCs detected\n2026-03-02 10:00:52,401" + unheard,
		"[52.3s@0s] over 1h0m52.3s", "are not counted"},
	{"a monitor sleeps through the gaps of a storm", "2026-03-02 10:00:00,000 INFO up\nCompiled by x on 2017-08-01T01:00:00Z\n" +
		"2026-03-02 10:01:00,000" + paused + "6000 ms, total pause: info level: 1\n2026-03-02 10:01:06,502" + paused + "6000 ms, total pause\n",
		"[6s@0s 6.5s@6.002s] over 1m6.502s", "monitor's sleep"},
	{"two monitors", hour + "26/03/02 10:01:00" + paused + "6000ms\n26/03/02 10:01:00" + paused + "6300ms\n",
		"[6.3s@0s]", "(1) are left out"},
	{"Elasticsearch", hour + "[2026-03-02T10:00:52,400] [gc][old][21][3] duration [36.2s], collections [1]/[36.9s]\n",
		"[36.2s@0s] over 1h0m36.2s", "above its own threshold"},
	{"a monitor that saw none", "2026-03-02 10:00:00,000 Starting JVM pause monitor\n2026-03-02 11:00:00,000 x\n", "[] over 1h0m0s", ""},
	{"a client alone", "2026-03-02 10:00:52,401" + unheard, "recording: a: the log of a pause monitor without a pause", ""},
	{"etcd", slowJSON, "recording: a: etcd's log records stalls of the lock service, not pauses of the holder",
		"--outages"},
}

var tablesOfPauses = []stopCase{
	{"ordinary", hour + "pause_s\n3\n3\n3\n", "[3s 3s 3s] over 1h0m9s: []", ""},
	{"our own", hour + "pause_ms,start_ms\n5000,1000\n20,7000\n", "[5s@0s 20ms@6s] over 1h0m5.02s: []", ""},
	{"equal pauses at even steps", hour + "pause_s,start_s\n3,100\n3,200\n3,300\n", "[3s@0s 3s@1m40s 3s@3m20s] over 1h0m9s: []", ""},
	{"ends by name, newest first", hour + "end,pause_s\n2026-03-02T11:00:09.5+01:00,2\n2026-03-02T10:00:05.0Z,5\n",
		"[5s@0s 2s@7.5s] over 1h0m7s: []", ""},
	{"starts, or they would overlap", hour + "timestamp,pause_s\n1800000000000,1\n1800000001001,9\n", "[1s@0s 9s@1.001s]", "the starts"},
	{"ends, or they would overlap", hour + "time_s,pause_s\n10.000,9\n11.001,1\n", "[9s@0s 1s@9.001s]", "the ends"},
	{"whole seconds in a storm", hour + "start_s,pause_s\n0,6.2\n7,6.2\n13,6.2\n22,1\n",
		"[6.2s@0s 6.2s@6.2s 6.2s@12.4s 1s@22s]", "too coarse"},
	{"short pauses do not add up", hour + "start_s,pause_ms\n0,1\n1,2\n2,3\n3,4\n", "[1ms@0s 2ms@1ms 3ms@2s 4ms@2.003s]", ""},
	{"uptimes begin again", hour + "uptime_s,pause_s\n100.00,1\n5.00,1\n", "[1s@0s 1s@5s]", ""},
	{"stamps without a unit", hour + "time,pause_s\n1,1\n5,2\n", "[1s 2s]", "not used for the times"},
	{"other durations are no stamps", hour + "pause_s,wait_time_s\n1,5\n2,3\n", "[1s 2s]", ""},
	{"thousands in a single column", hour + "pause_ms\n18,000\n250\n",
		`recording: a:3:1: column pause_ms: "18,000" is ambiguous`, ""},
	{"another unit", "# recorded: 10s\npause_s\n20\n30\n",
		"the pauses add up to 50s, too much for a recorded running time of 10s", ""},
	{"no time", "pause_s\n20\n", "does not say how long the recording lasted", ""},
	{"counts", hour + "pause_s,count\n0.05,9e4\n2,0\n25,30\n", "", "too much for a recorded"},
	{"fewer counts", hour + "pause_s,count\n0.05,900\n2,0\n25,30\n", "[50ms*900 25s*30] over 1h13m15s",
		"number of times"},
	{"one row of counts", hour + "pause_s,count\n25,30\n", "[25s*30]", ""},
	{"a running number", hour + "count,pause_s\n7,1\n8,2\n9,3\n10,4\n", "[1s 2s 3s 4s] over 1h0m10s: []", ""},
	{"a filtered running number", hour + "count,pause_s\n7,3\n80,1\n900,2\n950,5\n990,4\n", "[3s 1s 2s 5s 4s]",
		"sequence number"},
	{"few counts that rise by chance", hour + "pause_s,gc_count\n25,30\n1,40\n2,900\n", "[25s*30 1s*40 2s*900]",
		"number of times"},
	{"a tail of counts", hour + "pause_s,count\n30,1\n25,2\n20,3\n1,90\n", "[30s 25s*2 20s*3 1s*90]",
		"number of times"},
	{"counts of other things", hour + "pause_s,thread_count\n1,30\n2,7\n", "[1s 2s] over 1h0m3s: []", ""},
	{"shares", hour + "pause_s,frequency\n1,0.9\n", `recording: a:3: column frequency: "0.9" is not a count`, ""},
	{"grouped counts", hour + "pause_s,count\n1,9.000\n", `recording: a:3: column count: "9.000" is not a count`, ""},
	{"cumulative buckets", hour + "le,count\n10ms,90\n1s,99\n10s,99\n+Inf,100\n",
		"[0s-10ms*90 10ms-1s*9 10s-inf] over 1h0m10.09s: [a: the rows", "never fall"},
	{"plain buckets", hour + "upper_ms,count\n10,90\n1000,9\n", "[0s-10ms*90 10ms-1s*9]", "not read as cumulative"},
	{"buckets of a query", hour + "le,Value\n+Inf,7\n0.1,5\n", "[0s-100ms*5 100ms-inf*2]", "read as seconds"},
	{"a bucket of a store", hour + "bucket,pause_s\nlogs,1\n", "[1s] over 1h0m1s: []", ""},
	{"a gauge", sampled("gc_seconds_max", "35 ms", "35 ms", "2 s", "2 s", "0 s"), "[35ms 2s] over 1m15s", "sampled gauge"},
	{"pauses that cannot fit", sampled("Value", "35 ms", "21.4 s", "21.4 s", "35 ms"), "[35ms 21.4s 35ms] over 1m0s", "sampled gauge"},
	{"a gauge without times", hour + "max_ms\n1\n1\n9\n9\n", "[1ms 9ms]", "sampled gauge"},
	{"perhaps a gauge", hour + sampled("Value", "1 s", "1 s", "2 s", "2 s"), "[1s@0s 1s@15s 2s@29s 2s@44s]", "if they are samples"},
}

// sampled is an export with a row every 15 s.
func sampled(name string, values ...string) string {
	text := "Time," + name + "\n"
	for i, value := range values {
		text += fmt.Sprintf("2026-03-02 10:%02d:%02d,%s\n", i/4, i%4*15, value)
	}
	return text
}

const (
	gcBuckets = `# TYPE jvm_gc_pause_seconds histogram
jvm_gc_pause_seconds_bucket{cause="a \"b\", {c}",le="0.1",} 1.2e+06
jvm_gc_pause_seconds_bucket{cause="a \"b\", {c}",le="+Inf",} 1200002.0 1800000000000
jvm_gc_pause_seconds_bucket{le="0.1",cause="d"} 3 # {trace="x"} 0.05
jvm_gc_pause_seconds_bucket{le="+Inf",cause="d"} 3
jvm_gc_pause_seconds_sum 700
jvm_gc_pause_seconds_max 7
`
	requestBuckets = `apiserver_request_duration_seconds_bucket{verb="PUT",le="5"} 7
apiserver_request_duration_seconds_bucket{verb="PUT",le="+Inf"} 8
apiserver_request_duration_seconds_bucket{verb="WATCH",le="+Inf"} 99
`
	syncBuckets = "wal_fsync_ms_bucket{le=\"8\"} 4\nwal_fsync_ms_bucket{le=\"+Inf\"} 4\n"
	summary     = "go_gc_duration_seconds{quantile=\"1\"} 0.01\ngo_gc_duration_seconds_count 20\n"
	slowJSON    = `{"level":"warn","ts":"2026-03-02T03:00:12.500Z","caller":"wal/wal.go:802","msg":"slow fdatasync","took":"12.5s","expected-duration":"1s"}` + "\n"
	calmJSON    = `{"level":"info","ts":"2026-03-02T04:00:00.000Z","caller":"mvcc/index.go:214","msg":"compact tree index","took":"9s"}` + "\n"
)

var scrapes = []stopCase{
	{"labels are summed", hour + gcBuckets + requestBuckets + summary, "[0s-100ms*1200003 100ms-inf*2] over 1h0m0.2s",
		"from process start"},
	{"concurrent cycles", hour + gcBuckets + `jvm_gc_pause_seconds_bucket{gc="ZGC Cycles",le="+Inf"} 9` + "\n",
		"[0s-100ms*1200003 100ms-inf*2]", "concurrent cycles"},
	{"a summary", summary, "recording: a: a Prometheus scrape in which go_gc_duration_seconds is a summary",
		"want a histogram"},
	{"a gauge", "jvm_gc_pause_seconds_max 7\n", "recording: a:", "jvm_gc_pause_seconds_max is a gauge"},
	{"none fits", requestBuckets, "recording: a:", "file(a,apiserver_request_duration_seconds)"},
	{"two scrapes", gcBuckets + strings.Replace(gcBuckets, "1.2e+06", "1.3e+06", 1), "recording: a:9:",
		"want only one scrape"},
	{"one scrape twice", hour + gcBuckets + gcBuckets, "[0s-100ms*1200003 100ms-inf*2]", ""},
	{"cut short", "gc_pause_seconds_bucket{le=\"1\"} 5\n", "recording: a:", "lacks the bucket"},
	{"falling", "gc_pause_seconds_bucket{le=\"1\"} 5\ngc_pause_seconds_bucket{le=\"+Inf\"} 4\n", "recording: a:",
		"decreases from 5 to 4"},
	{"rates", "gc_pause_seconds_bucket{le=\"+Inf\"} 0.4\n", "recording: a:1:", "not rates"},
	{"no unit", "gc_pause_bucket{le=\"+Inf\"} 4\n", "recording: a:", "no unit"},
}

var filesOfOutages = []stopCase{
	{"etcd 3.5", slowJSON + calmJSON, "[12.5s@0s] over 1h0m0s", "first line to its last"},
	{"in Docker's file", hour + fmt.Sprintf(`{"log":%q,"time":"2026-03-02T03:00:12.6Z"}`, slowJSON), "[12.5s@0s] over 1h0m0s", ""},
	{"for the console", hour + "2026-03-02T03:00:12.500Z\twarn\twal/wal.go:802\tslow fdatasync\t{\"took\": \"1m2.5s\"}\n",
		"[1m2.5s@0s]", ""},
	{"etcd 3.3, overlapping", "2026-03-02 03:00:10.000000 W | wal: sync duration of 10s, expected less than 1s\n" +
		"2026-03-02 03:00:11.000000 W | wal: sync duration of 9s, expected less than 1s\n" +
		"2026-03-02 03:00:11.000000 W | etcdserver: read-only range request \"a\" took too long (8.5s) to execute\n",
		"[10s@0s 9s@2s] over 11s", "up to 8.5s"},
	{"a journal at the turn of the year", "-- Logs begin at Mon 2020-01-06 10:00:00 UTC. --\nDec 31 23:30:00 db systemd[1]: Started\n" +
		"Jan  1 00:30:00 db etcd[7]: " + slowJSON, "[12.5s@0s] over 1h0m0s", ""},
	{"etcd without a stall", strings.Replace(calmJSON, "T04", "T02", 1) + calmJSON, "[] over 2h0m0s", ""},
	{"a header alone", hour + "max_outage_s\n", "[] over 1h0m0s: []", ""},
	{"a wider header alone", hour + "outage_s,wait_s\n", "[] over 1h0m0s", ""},
	{"minutes", hour + "job,duration_min,wait_s\na,25,5\n", "[25m0s]", "as minutes"},
	{"recorded is the whole time", hour + "outage_s\n12\n", "[12s] over 1h0m0s: []", ""},
	{"another unit", "# recorded: 10s\noutage_s\n12\n",
		"the outages add up to 12s, too much for a recorded time of 10s", ""},
	{"requests overlap", hour + sampled("latency", "20 s", "20 s", "20 s"), "[20s@0s 20s@15s 20s@30s]", "clients time out"},
	{"a histogram of requests", hour + gcBuckets + requestBuckets, "[0s-5s*7 5s-inf] over 1h0m0s", "clients time out"},
	{"etcd's histograms", hour + strings.ReplaceAll(syncBuckets, "wal_fsync_ms", walSync) + syncBuckets, "[0s-8s*4]",
		walSync},
	{"start and end", hour + "start,end,timeout_s\n2026-03-02 10:00:00,2026-03-02 10:05:00,5\n", "[5m0s@0s]",
		"end-start"},
	{"two histograms", requestBuckets + syncBuckets, "recording: a:", "apiserver_request_duration_seconds, wal_fsync_ms"},
	{"a JVM", fullLine("[10.000s]", 0, 1000) + "[20.000s] Allocation Stall (main) 2.000ms\n",
		"[1s@0s 2ms@10.998s] over 20s", "ZooKeeper's"},
}

func TestLoadPauses(t *testing.T) {
	check(t, LoadPauses, slices.Concat(logsOfPauses, tablesOfPauses, scrapes))
}
func TestLoadOutages(t *testing.T) { check(t, LoadOutages, filesOfOutages) }

func TestANameChoosesTheHistogram(t *testing.T) {
	if got := described(LoadOutages("file(a,wal_fsync_ms)", holding(requestBuckets+syncBuckets),
		time.Hour)); !strings.HasPrefix(got, "[0s-8ms*4]") {
		t.Error(got)
	}
}

func TestNoDistributionTakesRowsSingly(t *testing.T) {
	for text, want := range map[string]string{
		"pause_s,count\n2,3\n25,1\n":                    "[2s 2s 2s 25s]",
		"pause_s,count\n2,1e9\n":                        "more than ten million",
		"pause_s,count\n2,0\n3,0\n":                     "every count is 0",
		"n,latency_s\n3,2\n5,1\n3,4\n":                  "[2s 1s 4s]",
		"le,count\n10ms,9\n1s,10\n":                     `"fence advise" can read them`,
		sampled("pause", "1 s", "21 s", "21 s", "21 s"): "[1s 21s]",
		sampled("job", "21 s", "21 s", "21 s"):          "[21s 21s 21s]",
	} {
		r, err := dist.ReadRecording(strings.NewReader(text), "a", "")
		d, parseErr := ParseWith("file(a)", holding(text))
		for _, got := range []string{fmt.Sprint(r.Durations, err), fmt.Sprint(d.Recordings(), parseErr)} {
			if !strings.Contains(got, want) {
				t.Errorf("%q: got %s, want %s", text, got, want)
			}
		}
	}
	for text, want := range map[string]string{gcBuckets: `"fence advise" can read them`, slowJSON: "--outages"} {
		if got := outcome(text, ""); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAPatternReadsTheFilesOfOneProcess(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"gc.log":   "",
		"gc.log.0": fullLine("[1006.001s]", 9, 6000) + "[1007.000s] GC(10) Pause Full 9M->\n",
		"gc.log.4": packed(fullLine("[901.000s]", 7, 1000) + fullLine("[1000.000s]", 8, 5000)),
		"a.csv":    hour + "pause_s\n1\n", "b.csv": hour + "pause_s\n2\n",
		"x.1": fullLine("[9.000s]", 0, 1000), "x.2": "gc 1 @1.000s 0%: 1+30+2 ms clock\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range [][3]string{
		{"gc.log*", "[1s@0s 5s@1m35s 6s@1m40.001s] over 1m46.001s", "line 2 of " + filepath.Join(dir, "gc.log.0")},
		{"x.1", "[1s@0s] over 9s", "x*'"},
		{"a.*", "[1s] over 1h0m1s", ""},
		{"*.csv", "recording:", "or a single table"},
		{"x.*", "recording:", "must belong to the same log"},
		{"none*", "open ", ""},
	} {
		if got := described(LoadPauses(filepath.Join(dir, c[0]), Open, 0)); !strings.HasPrefix(got, c[1]) ||
			!strings.Contains(got, c[2]) {
			t.Errorf("%s: got %s, want %s and %q", c[0], got, c[1], c[2])
		}
	}
}

func FuzzStops(f *testing.F) {
	for _, c := range slices.Concat(logsOfPauses, tablesOfPauses, scrapes, filesOfOutages) {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, load := range []func(string, Opener, time.Duration) (Stops, error){LoadPauses, LoadOutages} {
			s, err := load("a", holding(text), 0)
			wrong := func(s Stop) bool { return s.Least < 0 || s.Most < s.Least || s.Count < 1 || s.At < 0 }
			sorted := slices.IsSortedFunc(s.Stops, func(a, b Stop) int { return cmp.Compare(a.At, b.At) })
			if err == nil && (s.Over <= 0 || !sorted || slices.ContainsFunc(s.Stops, wrong)) {
				t.Error(described(s, err))
			}
		}
	})
}
