package renewal

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/testenv"
)

func holding(text string) recordings.Opener {
	return func(string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }
}

// collections is a log with a short collection every so many seconds, in which the fourth line is replaced.
func collections(step int, fourth string) string {
	var b strings.Builder
	for i := range 12 {
		if i == 3 {
			b.WriteString(fourth)
		} else {
			fmt.Fprintf(&b, "[%d.000s][info][gc] GC(%d) Pause Young 9M->2M(9M) 4.000ms\n", (i+1)*step, i)
		}
	}
	return b.String()
}

// Each kind of omission has a case that could change the answer, and one that could not.
func TestDoubtsAreRaisedOnlyWhereTheyMatter(t *testing.T) {
	testenv.Slow(t)
	const (
		years   = "# recorded: 35040h\n"
		monitor = "2026-03-02 10:00:00,000" + monitorText
		buckets = "gc_pause_seconds_bucket{le=\"1\"} 5\ngc_pause_seconds_bucket{le=\"+Inf\"} 5\n"
	)
	fourth := func(step int, rest string) string {
		return collections(step, fmt.Sprintf("[%d.000s][info][gc] GC(3) Pause Full %s\n", 4*step, rest))
	}
	full := func(date string) string {
		return "[" + date + ".000+0000][90.000s][info][gc] GC(0) Pause Full 9M->2M(9M) 12700.000ms\n"
	}
	for _, c := range []struct{ name, file, text, doubt string }{
		{"a longer column", "a", years + "young_ms,full_ms\n20,0\n30,25000\n", "file(a,full_ms)"},
		{"through file", "file(a)", years + "young_ms,full_ms\n20,0\n30,25000\n", "up to 25 s"},
		{"a chosen column", "file(a,young_ms)", years + "young_ms,full_ms\n20,0\n30,25000\n", ""},
		{"a harmless column", "a", years + "young_ms,full_ms\n20,0\n30,250\n", ""},
		{"too long for the proposal only", "a", years + "young_ms,full_ms\n20,0\n30,9000\n", "up to 9 s"},
		{"a shorter column", "a", years + "max_pause_ms,avg_pause_ms\n20,9\n25000,20000\n", ""},
		{"the same in seconds", "a", years + "pause_ms,pause_s\n20,0\n24960,25\n", ""},
		{"a column with gaps", "a", years + "pod_a,pod_b\n20 ms,\n30 ms,25 s\n", "pod_b"},
		{"a column without a unit", "a", years + "young_gc_ms,full_gc_duration\n20,0\n30,25\n", "full_gc_duration"},
		{"minutes, perhaps", "a", years + "pause_ms,stall_min\n20,0\n30,3\n", "up to 3 min"},
		{"a minimum", "a", years + "pause_max_ms,pause_min\n20,1\n30,3\n", ""},
		{"a setting", "a", years + "pause_ms,timeout_s\n20,30\n30,30\n", ""},
		{"a setting's name", "a", years + "pause_ms,limit_ms\n20,3\n30,25000\n9,2\n", "file(a,limit_ms)"},
		{"a setting that never repeats", "a", years + "pause_ms,limit_s\n20,24\n30,25\n9,26\n", "file(a,limit_s)"},
		{"a stamp's name", "a", years + "pause_ms,exit_ms\n20,300\n30,25000\n9,70\n", "file(a,exit_ms)"},
		{"stamps that would overlap", "a", years + "pause_ms,exit_ms\n20,3\n30,7\n9,25000\n", "file(a,exit_ms)"},
		{"stamps in no order", "a", years + "pause_ms,end_s\n20,300\n30,900\n9,70\n5,500\n", ""},
		{"an order that changes a length", "a",
			years + "start,end\n05/06/2026 23:59:59,06/06/2026 00:00:01\n", "ambiguous order"},
		{"times of day", "a", years + "time,pause_s\n08:00:00,8\n08:00:08,8\n", "up to 16 s"},
		{"times of day, far apart", "a", years + "time,pause_s\n08:00:00,2\n09:00:00,2\n10:00:00,2\n", ""},
		{"lengths like clocks", "a", years + "gc_ms,elapsed\n20,00:00:01\n30,00:00:25\n9,00:00:01\n", "up to 25 s"},
		{"a gap between heartbeats", "a", years + "gc_ms,heartbeat_gap_s\n20,1\n30,25\n9,1\n", "heartbeat_gap_s"},
		{"a gap between collections", "a", years + "pause_ms,since_last_gc_s\n20,600\n30,250\n9,700\n", ""},
		{"a column of units", "a", years + "pause_ms,unit\n20,ms\n25,s\n", "up to 25 s"},
		{"a damaged last row", "a", years + "kind,pause_ms\nyoung,20\nfull 25000\n", "damaged row"},
		{"stray quotes", "a", years + "pause_ms,note\n20,\"slow\n25000,ok\n9,disk\"\n", "line 4"},
		{"stray quotes around short pauses", "a", years + "pause_ms,note\n20,\"slow\n25,ok\n9,disk\"\n", ""},
		{"a quote that hides its own pause", "a", years + "note,pause_ms\n\"slow,25000\ndisk\",9\n", "line 3"},
		{"a note of two lines", "a", years + "pause_ms,note\n20,\"slow for\n25000 rows\"\n", ""},
		{"a ticket", "a", years + "ticket,pause_ms\nnone,20\n#812,25000\n", "as a comment"},
		{"a ticket in a table of counts", "a", years + "id,pause_ms,count\na,20,7\n#8,25000,2\n", "as a comment"},
		{"a ticket with two dates", "a", years + "id,start,end\na,2026-03-02 10:00:00,2026-03-02 10:00:01\n" +
			"#8,2026-03-02 11:00:00,2026-03-02 11:00:25\n", "up to 25 s"},
		{"averages", "a", years + "avg_pause_ms\n20\n30\n", "do not bound"},
		{"chosen averages", "file(a,mean_ms)", years + "mean_ms,max_ms\n20,90\n30,70\n", "file(a,max_ms)"},
		{"averages beside maxima", "a", years + "avg_pause_ms,max_pause_ms\n20,90\n30,70\n", ""},
		{"averages beside other maxima", "a", years + "avg_pause_ms,max_rtt_ms\n20,90\n30,70\n", "do not bound"},
		{"other maxima first", "a", years + "max_rtt_ms,avg_pause_ms\n90,20\n70,30\n", "do not bound"},
		{"maxima below the averages", "a", years + "avg_pause_ms,max_ms\n20,5\n30,7\n", "do not bound"},
		{"averages beside single pauses", "a", years + "pause_ms,avg_pause_ms\n20,20\n30,25\n", ""},
		{"averages in one word", "a", years + "avgpause_ms\n20\n30\n", "do not bound"},
		{"and maxima in one word", "a", years + "avg_pause_ms,maxpause_ms\n20,90\n30,70\n", ""},
		{"averages behind the unit", "a", years + "pause_ms_avg\n20\n30\n", "do not bound"},
		{"an unusual percentile", "a", years + "p97_ms\n20\n30\n", "do not bound"},
		{"a percentile of StatsD", "a", years + "upper_90_ms\n20\n30\n", "do not bound"},
		{"a row for each statistic", "a", years + "stat,pause_ms\nmean,12\nmedian,10\np99,90\n", "do not bound"},
		{"statistics with the maximum", "a", years + "stat,pause_ms\nmean,12\np99,90\nmax,95\n", ""},
		{"a metric of averages", "a", years + "metric,value_ms\ngc_avg,12\ngc_avg,9\nrtt_max,3\n", "do not bound"},
		{"a note about an average", "a", years + "pause_ms,note\n12,average load\n9,ok\n3,ok\n", ""},
		{"a title of averages", "a", years + "Average pause per hour\nn,pause_ms\n1,20\n2,9\n", "do not bound"},
		{"a thousands separator", "a", years + "pause_ms,note\n20,\n25,000\n", "up to 25 s"},
		{"a status", "a", years + "pause_ms,status\n20,\n25,200\n", ""},
		{"a ticket with a cell too few", "a", years + "id,kind,pause_ms\na,x,20\n#8,25000\n", "up to 25 s"},
		{"a ticket with a cell too many", "a", years + "id,pause_ms\na,20\n#8,x,25000\n", "up to 25 s"},
		{"a # in the only column", "a", years + "pause_ms\n20\n#25000\n", "up to 25 s"},
		{"a short row in quotes", "a", years + "pause_ms,note\n20,\"slow\n25000\n9,disk\"\n", "up to 25 s"},
		{"a comment with numbers", "a", years + "id,pause_ms\na,20\n# limits: 9, 25000, 7\n", ""},
		{"medians in short", "a", years + "pause_med_ms\n20\n30\n", "do not bound"},
		{"medians", "a", years + "p50_pause_ms\n20\n30\n", "do not bound"},
		{"percentiles", "a", years + "Pause 99th (ms)\n20\n30\n", "do not bound"},
		{"a row for each quantile", "a", years + "quantile,pause_ms\n0.5,20\n0.99,30\n", "do not bound"},
		{"quantiles up to the maximum", "a", years + "quantile,pause_ms\n0.5,20\n1,30\n", ""},
		{"a process called p1", "a", years + "p1_pause_ms\n20\n30\n", ""},
		{"a footer", "a", years + "kind,pause_s\nyoung,1\nold,1\n(20 rows)\n", ""},
		{"a row without its end", "a", years + "start,end,wait_s\n2026-03-02 10:00:00,2026-03-02 10:05:00,1\n" +
			"2026-03-02 11:00:00,,1\n", "up to 5 min"},
		{"a line cut in its stamps", "a", years + collections(1, "") + "[99.000s][in", "damaged at line 13"},
		{"a monitor's cut line", "a", years + fourth(1, "9M->2M(9M) 5.000ms") + monitor, "Restore the damaged line"},
		{"a spreadsheet's dates", "a", years + "time,pause_s\n46083.50000,8\n46083.50009,8\n", "up to 16 s"},
		{"a running total", "a", years + "pause_s,total_pause_s\n2,102\n1,103\n2,105\n", ""},
		{"a total that jumps", "a", years + "pause_s,total_pause_s\n2,102\n1,103\n2,130\n", "up to 27 s"},
		{"durations that rise", "a", years + "a_ms,b_ms\n1,20\n2,25\n1,30\n3,35\n2,25000\n", "file(a,b_ms)"},
		{"HBase's warning", "a", years + collections(1, "") + "We slept 45000ms instead of 3000ms\n", "line 13"},
		{"a warning that is explained", "a", years + monitor + "52300ms\nhave not heard from server in 58100ms\n", ""},
		{"a storm in the other column", "a",
			years + "start_s,young_ms,full_ms\n10.00,1,2000\n12.01,1,2000\n14.02,1,2000\n", "up to 6 s"},
		{"start and end", "a", years + "start,end,wait_s\n2026-03-02 10:00:00,2026-03-02 10:05:00,1\n",
			"file(a,end-start)"},
		{"windows", "a", years + "start,end,pause_ms\n" +
			"2026-03-02 10:00,2026-03-02 10:05,1\n2026-03-02 10:05,2026-03-02 10:10,2\n", ""},
		{"thousands", "a", years + "id;pause_ms\n1;18,000\n2;250\n", `"18,000"`},
		{"thousands in the other column", "a", years + "young_ms;full_ms\n20;0\n30;25.000\n", "up to 25 s"},
		{"only a setting", "a", years + "start,end,timeout_s\n2026-03-02 10:00:00,,1\n", "looks like a setting"},
		{"decimals", "a", years + "id;pause_ms\n1;18,000\n2;0,250\n", ""},
		{"points for thousands", "a", years + "pause_ms\n18.000\n250\n", `"18.000"`},
		{"plain decimals", "a", years + "pause_ms\n18.000\n250.000\n", ""},
		{"a cut line", "a", years + fourth(100, "9M->"), "damaged at line 5"},
		{"a cut line soon after another", "a", years + fourth(1, "9M->"), ""},
		{"a collection that never ended", "a", years + collections(1, "") + "[13.000s][gc,start] GC(12) Pause Full\n",
			"any length"},
		{"a wrapped line", "a", years + fourth(100, "(System.gc())\n9M->2M(9M) 5.000ms"), ""},
		{"two lines in one", "a", years + fourth(100,
			"9M->2M(9M) 5.000ms[401.000s] GC(4) Pause Full 9M->2M(9M) 9.0ms"), "line 5"},
		{"a missing line", "a", collections(100, ""), "lacks 1 numbered collection before line 4"},
		{"a filtered log", "a", years + collections(100, ""), ""},
		{"a monitor", "a", years + fourth(1, "9M->2M(9M) 5.000ms") + monitor + "45000ms\n", "file(a,monitor)"},
		{"a monitor that agrees", "a", years + fourth(100, "9M->2M(9M) 44800.000ms") + monitor + "45000ms\n", ""},
		{"a collection in another zone", "a", years + full("2026-03-02T04:30:00") + monitor + "12800ms\n", ""},
		{"a collection hours before", "a",
			years + full("2026-03-02T04:37:00") + monitor + "13100ms\n", "file(a,monitor)"},
		{"a collection days before", "a",
			years + full("2026-02-20T10:00:00") + monitor + "13100ms\n", "file(a,monitor)"},
		{"the monitor alone", "file(a,monitor)", years + fourth(1, "9M->2M(9M) 5.000ms") + monitor + "45000ms\n", ""},
		{"another runtime", "a", years + fourth(1, "9M->2M(9M) 5.000ms") + "gc 1 @1.000s 0%: 25000+1+1 ms clock\n",
			"file(a,gctrace)"},
		{"a longer maximum", "a", years + buckets + "gc_pause_seconds_max 25\n", "gc_pause_seconds_max"},
		{"a maximum that fits", "a", years + buckets + "gc_pause_seconds_max 0.7\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := recordings.LoadPauses(c.file, holding(c.text), 0)
			if err != nil {
				t.Fatal(err)
			}
			q := Question{Lease: exactly(t, "kubernetes"), WriteEvery: time.Second, Target: 2,
				Stops: []recordings.Stops{s}}
			a, err := q.answer(500)
			if err != nil {
				t.Fatal(err)
			}
			inDoubt := c.doubt != ""
			if a.Doubts != nil != inDoubt || a.Proposed == nil != inDoubt {
				t.Fatalf("got the doubts %q and the proposal %v", a.Doubts, a.Proposed)
			}
			if inDoubt {
				says(t, a.Answer()[0], "cannot say")
				says(t, a.Answer()[1], c.doubt)
			}
		})
	}
}

func TestCopiesCountOnce(t *testing.T) {
	load := func(name, text string) recordings.Stops {
		if !strings.HasPrefix(text, "#") {
			text = "# recorded: 1h\n" + text
		}
		s, err := recordings.LoadPauses(name, holding(text), 0)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	const calm = " INFO Starting JVM pause monitor\n"
	for _, c := range []struct {
		name, a, b string
		want       int
	}{
		{"a table, sorted", "pause_ms\n2\n1\n", "pause_ms\n1\n2\n", 1},
		{"another table", "pause_ms\n2\n1\n", "pause_ms\n1\n3\n", 2},
		{"the same pauses at other times", collections(100, ""), collections(200, ""), 2},
		{"logs that differ in one line", collections(100, ""), collections(100,
			"[400.000s] GC(3) Pause Full 1.0ms\n"), 1},
		{"a dated row is missing", "end_s,pause_ms\n10,5\n20,6\n30,7\n", "end_s,pause_ms\n10,5\n30,7\n", 1},
		{"one stop in common", "end_s,pause_ms\n10,5\n20,6\n30,7\n", "end_s,pause_ms\n10,5\n21,9\n33,4\n", 2},
		{"a row is missing", "pause_ms\n5\n6\n7\n8\n", "pause_ms\n5\n7\n8\n", 1},
		{"another time recorded", "# recorded: 2h\npause_ms\n5\n6\n", "# recorded: 3h\npause_ms\n5\n6\n", 1},
		{"equal pauses", "pause_ms\n5\n5\n5\n5\n", "pause_ms\n5\n5\n5\n", 2},
		{"a calm log", "2026-03-02 10:00:00" + calm, "2026-03-02 10:00:00" + calm, 1},
		{"another calm log", "2026-03-02 10:00:00" + calm, "2026-03-02 10:00:07" + calm, 2},
	} {
		if all, _ := distinct([]recordings.Stops{load("a", c.a), load("b", c.b)}); len(all) != c.want {
			t.Errorf("%s: got %d recordings, want %d", c.name, len(all), c.want)
		}
	}
}

func TestSettingsAreWithinWhatTheSystemTakes(t *testing.T) {
	for _, p := range Presets() {
		if !p.canPaste() || p.destination() == "" {
			t.Errorf("%s has no settings to paste, or does not say where they go", p.Name)
		}
	}
	for _, c := range []struct {
		preset string
		change func(*Lease)
		want   string
	}{
		{"consul", func(l *Lease) { l.Delay = 0 }, "LockDelay:  1 * time.Millisecond"},
		{"consul", func(l *Lease) { l.Lasts = 50 * time.Hour }, "lease 50 h"},
		{"redisson", func(l *Lease) { l.Lasts = 700 * time.Hour }, "(2520000000L)"},
		{"zookeeper", func(l *Lease) { l.Lasts = 300 * time.Hour }, "lease 300 h"},
		{"kafka", func(l *Lease) { l.MaxSection = longestIntSetting }, "max.poll.interval.ms=2147483647"},
		{"kafka", func(l *Lease) { l.MaxSection = longestIntSetting + time.Millisecond }, "lease 45 s"},
		{"kubernetes", func(l *Lease) { l.Deadline = 0 }, "lease 15 s"},
		{"dynamodb", func(l *Lease) { l.Retry = 0 }, "lease 20 s"},
	} {
		l := preset(t, c.preset)
		c.change(&l)
		says(t, strings.Join(l.Settings(), "\n"), c.want)
	}
	l := preset(t, "kafka")
	l.Work = every("lognormal(40h,1.2)")
	if a, err := (Question{Lease: l, WriteEvery: time.Second, Target: 1}).answer(500); err != nil || a.Proposed != nil {
		t.Errorf("got %v, %v; want no settings", a.Proposed, err)
	}
}
