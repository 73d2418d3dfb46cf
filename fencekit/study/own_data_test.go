package study

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/fencekit/nb"
	"fence/fencekit/recordings"
	"fence/internal/sliceutil"
)

func writeFile(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	nb.Check(os.WriteFile(path, []byte(text), 0o666))
	return path
}

func TestReadAndRecordingsFindTheSameRows(t *testing.T) {
	const header, rows = "host,pause_ms\n", "a,120\nb,340\nc,560\n"
	for name, text := range map[string]string{
		"plain.csv":    header + rows,
		"title.csv":    "Pauses of March\n" + header + rows,
		"lone.csv":     "Pauses of March\npause_ms\n120\n340\n560\n",
		"total.csv":    header + rows + "Total,1020\n",
		"header.csv":   header + "a,120\n" + header + "b,340\nc,560\n",
		"footnote.csv": header + rows + "Source: staging cluster,\n",
		"commas.tsv":   header + rows,
		"blanks.dat":   "# n  pause_ms\n1 120\n2   340\n3\t560\n",
		"index.csv":    ",pause_ms\n" + rows,
		"words.csv":    "host,pause\na,120 ms\nb,PT0.34S\nc,0 days 00:00:00.560000\n",
	} {
		for _, end := range []string{"\n", "\r\n", "\r"} {
			path := writeFile(t, name, strings.ReplaceAll(text, "\n", end))
			recorded := nb.Must(recordings.Load(path, recordings.Open, time.Hour))
			got := [][]float64{Read(path).Floats("pause_ms"), From(fencekit.PauseTable(recorded)).Floats("pause_ms")}
			if fmt.Sprint(got) != "[[120 340 560] [120 340 560]]" {
				t.Errorf("%s with %q: got %v", name, end, got)
			}
		}
	}
}

func TestATotalOfManyRowsIsSkipped(t *testing.T) {
	text := "site,n,load\n" + strings.Repeat("lab,2,1.5%\ncloud,n/a,2%\n", 10_000)
	if got := readText(t, text+"Total,20000,1.75%\n").GroupBy().Sum("n").Floats("n"); got[0] != 20_000 {
		t.Errorf("got the sum %v", got)
	}
}

func TestASweepWithoutItsSchemaKeepsAllItsRows(t *testing.T) {
	for _, s := range []Table{small(), small().Describe(), small().Parameters(), small().GroupBy("posture").Count()} {
		if got := readText(t, string(nb.Must(s.Bytes("csv")))); got.Len() != s.Len() {
			t.Errorf("got %d of %d rows of\n%v", got.Len(), s.Len(), s)
		}
	}
}

func TestReadRefusesAFirstRowOfData(t *testing.T) {
	for _, text := range []string{"950\n12\n14\n", "2026-01-01,5\n2026-01-02,6\n", "lab,410\nfar,3\nlab,385\n"} {
		refuses(t, "looks like data", func() { readText(t, text) })
	}
	wantColumn(t, readText(t, "0,1\n5,6\n", "0"), "1", "6")
	wantColumn(t, readText(t, "site,2025\nlab,6\n"), "2025", "6")
	refuses(t, "save the sheet as CSV", func() { Read(writeFile(t, "book.xlsx", "PK\x03\x04 and so on")) })
}

func TestReadTidiesText(t *testing.T) {
	m := readText(t, "Zu\u0308rich,at\nZu\u0308rich,n/a\n\"Zürich \",2026-01-02\nNA,\"\"\n")
	wantColumn(t, m.GroupBy("Zürich").Count(), "count", "2", "1")
	wantColumn(t, m.Sort("at"), "at", "2026-01-02", "", "")
}

func TestAStrayWordAmongNumbersIsNamed(t *testing.T) {
	m := readText(t, "site,wait_ms,size\na,95,512MB\nb,1000,2GB\nc,timeout,1GB\nd,200,3GB\n")
	refuses(t, `"timeout"`, func() { m.Sort("wait_ms") }, func() { m.Where("wait_ms", ">100") },
		func() { m.GroupBy().Summarise(frame.Min("wait_ms")) }, func() { m.GroupBy().Summarise(frame.Max("wait_ms")) },
		func() { m.GroupBy().Mean("wait_ms") }, func() { m.Floats("wait_ms") }, func() { m.Histogram("wait_ms") })
	refuses(t, `"512MB"`, func() { m.Floats("size") })
	rest := m.Filter(func(r Record) bool { return r.String("wait_ms") != "timeout" })
	wantColumn(t, rest.Sort("wait"), "site", "a", "d", "b")
	wantColumn(t, rest.Where("wait", ">=200ms"), "site", "b", "d")
	wantColumn(t, rest.GroupBy().Median("wait"), "wait", "200ms")
	wantColumn(t, readText(t, "zone\n1b\n2a\n1a\n1d\n").Sort("zone"), "zone", "1a", "1b", "1d", "2a")
}

func TestSummariesCountTheirGaps(t *testing.T) {
	sites := readText(t, "site,errors,wait_ms\nlab,3,410\nlab,4,385\ncloud,,900\ncloud,,\n").GroupBy("site")
	wantColumn(t, sites.Sum("errors"), "errors", "7", "")
	wantColumn(t, sites.Sum("errors"), "errors_missing", "0", "2")
	wantColumn(t, sites.Median("wait"), "wait", "397.5ms", "900ms")
	wantColumn(t, sites.Summarise(frame.Mean("wait"), frame.Count()), "wait_ms_missing", "0", "1")
	wantColumn(t, sites.Count(), "count", "2", "2")
}

// Comparisons of floats treat NaN as pandas does, so they are the oracle.
func TestFilterKeepsTheRowsThatPandasKeeps(t *testing.T) {
	r, text := rand.New(rand.NewPCG(1, 2)), "a_s,b_s\n"
	for range 200 {
		cell := func() string { return []string{"n/a", "1", "2", "3", "3", "3", "4", "6", "9"}[r.IntN(9)] }
		text += cell() + "," + cell() + "\n"
	}
	m := readText(t, text)
	type read = func(column string) float64
	for name, holds := range map[string]func(x read) bool{
		"above":   func(x read) bool { return x("a") > 3 },
		"below":   func(x read) bool { return x("a") <= 9 },
		"equal":   func(x read) bool { return x("a") == 3 },
		"unequal": func(x read) bool { return x("a") != 3 },
		"or":      func(x read) bool { return x("a") > 5 || x("b") > 2 },
		"swapped": func(x read) bool { return x("b") > 2 || x("a") > 5 },
		"and":     func(x read) bool { return x("a") < 5 && x("b") > 2 },
		"outside": func(x read) bool { return x("a") < 2 || x("a") > 4 },
		"beyond":  func(x read) bool { return x("a") < 100 || x("a") > 200 },
		"inside":  func(x read) bool { return x("a") > 1 && x("a") < 6 },
		"two":     func(x read) bool { return x("a") >= x("b") },
		"sum":     func(x read) bool { return x("a")-x("b") < 2 },
	} {
		want := m.Filter(func(r Record) bool { return holds(r.Float) }).Frame()
		for method, as := range map[string]func(Record, string) float64{
			"Int":      func(r Record, column string) float64 { return float64(r.Int(column)) },
			"Duration": func(r Record, column string) float64 { return r.Duration(column).Seconds() },
		} {
			got := m.Filter(func(r Record) bool { return holds(func(c string) float64 { return as(r, c) }) })
			if csvOf(got, "a_s", "b_s") != csvOf(From(want), "a_s", "b_s") {
				t.Errorf("%s with %s: got %d rows, want %d", name, method, got.Len(), want.Rows())
			}
		}
	}
	dated := readText(t, "at,n\n2026-01-05,1\n,2\n,3\n")
	wantColumn(t, dated.Filter(func(r Record) bool { return r.Time("at").Year() >= 2000 || r.Int("n") == 3 }), "n",
		"1", "3")
}

func TestADateWithoutAZoneMeansEachRowsOwnClock(t *testing.T) {
	m := readText(t, "time,n\n2026-03-28T12:00:00+01:00,1\n2026-03-29T23:30:00+02:00,2\n2026-03-30T00:10:00+02:00,3\n")
	for _, order := range []string{"n", "-n"} {
		wantColumn(t, m.Sort(order).Where("time", ">=2026-03-30"), "n", "3")
		refuses(t, "needs a date", func() { m.Sort(order).Where("time", ">12:00") })
	}
}

func TestUnixTimes(t *testing.T) {
	m := readJSONText(t, `{"start_time": {"1772323200000": 1772359200000, "1772409600000": 1772449200000}, `+
		`"old": {"1772323200000": 900000000, "1772409600000": 900086400}}`)
	wantColumn(t, m.Where("index", ">2026-03-01"), "old", "900086400")
	wantColumn(t, m.Where("index", "2026-03-01"), "old", "900000000")
	if !m.Plot("index", "old").x.isClock || !m.Plot("start_time", "old").x.isClock {
		t.Error("the dates of pandas get no time axis")
	}
	refuses(t, "unit", func() { m.Rows()[0].Time("old") })
	if got := m.Unit("old", "s").Rows()[0].Time("old"); got.Year() != 1998 {
		t.Errorf("got %v", got)
	}
}

func TestSaveKeepsTheFileThatATableWasMadeFrom(t *testing.T) {
	const text = "site,pause_ms\nlab,410\nlab,410\ncloud,900\n"
	path := writeFile(t, "m.csv", text)
	m := Read(path)
	var stored Table
	nb.Check(stored.GobDecode(nb.Must(m.Head(2).GobEncode())))
	for _, lossy := range []Table{m.GroupBy("site").Mean("pause"), m.Select("site"), m.Describe(), stored,
		m.Sort("site").Head(2), Concat("", m.Head(1), m.Head(2)), readText(t, "site\nlab\n").Join(m, "site"),
		Sweep("pause=file("+path+")", "pause-p=0.1", "trials=5")} {
		refuses(t, "choose another name", func() { lossy.Save(path) })
	}
	if got := string(nb.Must(os.ReadFile(path))); got != text {
		t.Fatalf("the file has become %q", got)
	}
	for factor := range 2 { // as when a cell runs again
		m.Sort("site").Derive("x", func(r Record) float64 { return float64(factor) }).Save(path)
	}
	refuses(t, "choose another name", func() { m.Head(1).Save(path) }, func() { Read(path).Head(1).Save(path) })
}

func TestASchemaThatNoLongerFitsGivesNoUnit(t *testing.T) {
	path := filepath.Join(t.TempDir(), "v.csv")
	type row struct{ Load float64 }
	for _, saved := range []Table{readText(t, "load\n10%\n"), FromStructs([]row{{10}}).Unit("load", "%")} {
		saved.Save(path)
		for text, want := range map[string]string{"load\n10\n": "%", "load\r\n10\r\n": "%", "load\n0.1\n": ""} {
			nb.Check(os.WriteFile(path, []byte(text), 0o666))
			if got := Read(path).column("load").Unit(); got != want {
				t.Errorf("%q: got the unit %q, want %q", text, got, want)
			}
		}
	}
	readText(t, "lease_ms\n3\n").Unit("lease", "s").Save(path)
	wantAll(t, "the remarks", printedBy(t, func() { Read(path) }), "lease_ms")
	nb.Check(os.WriteFile(path+metaSuffix, []byte("{}"), 0o666))
	wantAll(t, "the remarks", printedBy(t, func() { Read(path) }), metaSuffix)
}

func TestJoinMatchesTheConstantSettingsOfASweep(t *testing.T) {
	s := Sweep("lease=3s", "margin=0s,1s", "postures=check", "trials=20")
	two := readText(t, "lease_s,margin_ms,writes,abort_pct\n3,0,100,26\n3,1000,100,49\n5,0,100,22\n5,1000,100,27\n")
	for _, joined := range []Table{s.Join(two), two.Join(s)} {
		if got := joined.Floats("lease_s"); !slices.Equal(got, []float64{3, 3}) {
			t.Errorf("got the leases %v", got)
		}
	}
	var named Table
	refuses(t, "ambiguous", func() { s.Join(two.Where("lease", "5s"), "margin") })
	said := printedBy(t, func() { named = s.Select("lease", "abort_pct").Join(two.Where("lease", "5s"), "margin") })
	wantAll(t, "the notice", said, "abort_pct_right")
	if got := slices.Concat(named.Floats("lease_s"),
		named.Floats("abort_pct_right")); fmt.Sprint(got) != "[3 3 22 27]" {
		t.Errorf("got %v in\n%v", got, named.Columns())
	}
	refuses(t, "no rows match", func() { s.Join(two.Where("lease", "5s")) })
}

func TestADefaultLeavesItsNameToAJoinedColumn(t *testing.T) {
	s := Sweep("margin=0s,1s", "postures=check", "trials=20")
	const text = "margin_s,writes,lease_ms\n0,1000,7000\n1,2000,7000\n"
	refuses(t, "ambiguous", func() { s.Join(readText(t, text, "lease", "margin"), "margin") })
	joined := s.Join(readText(t, text), "margin")
	wantColumn(t, joined, "writes", "1000", "2000")
	wantColumn(t, joined.Select("writes"), "writes", "1000", "2000")
	// A picture repeats the trial as it was counted, whatever the joined columns are called.
	caption := func(t Table) string { return t.Where("margin", "0s").Race("aborted").Figure().Caption }
	if got, want := caption(joined), caption(s); got != want {
		t.Errorf("got the race %q, want %q", got, want)
	}
}

func TestAnAmbiguousTotalIsRefused(t *testing.T) {
	const orders = "order,n,messages\nfifo,3,4\ncausal,3,8\ntotal,3,12\n"
	pauses := writeFile(t, "p.csv", "host,pause_ms\na,3\nb,5\nTotal,12\n")
	refuses(t, "labelled as a total",
		func() { readText(t, orders) },
		func() { readText(t, "site,errors\na,3\nb,\nc,5\nTotal,12\n") },
		func() { Sweep("pause=file(" + pauses + ")") })
	moved := readText(t, "order,n,messages\ntotal,3,12\nfifo,3,4\ncausal,3,8\n")
	wantColumn(t, moved, "messages", "12", "4", "8")

	path := filepath.Join(t.TempDir(), "orders.csv")
	moved.Sort("messages").Save(path)
	wantColumn(t, Read(path), "messages", "4", "8", "12")
	nb.Check(os.WriteFile(path, []byte(strings.ReplaceAll(orders, ",", ";")), 0o666)) // as a spreadsheet saves it
	wantColumn(t, Read(path), "messages", "4", "8", "12")
}

func TestSizesAndIdentifiersHaveAnOrder(t *testing.T) {
	for _, c := range []struct{ name, sorted string }{
		{"value", "0 512B 4KB 4KiB 1MB 2GB"},
		{"value", "512 4K 1M"},
		{"value", "900kB/s 9.5MB/s"},
		{"build", "3f2a91c 4417e02 9012345"},
		{"commit", "10 3f2 9"},
		{"room id", "101 102 A7"},
		{"code", "1234-11-2 5120-77-3 7732-18-5"},
	} {
		want := strings.Fields(c.sorted)
		text := c.name + ",n\n"
		for _, cell := range slices.Backward(want) {
			text += cell + ",1\n"
		}
		m := readText(t, text)
		wantColumn(t, m.Sort(c.name), c.name, want...)
	}
	sizes := readText(t, "value,n\n4KB,1\n1MB,2\nn/a,3\n512B,4\n")
	wantColumn(t, sizes.Where("value", ">=4KB"), "n", "1", "2")
	wantColumn(t, sizes.Sort("-value"), "n", "2", "1", "4", "3")
	refuses(t, "holds text",
		func() { sizes.GroupBy().Mean("value") }, // 4KB has two meanings
		func() { readText(t, "value\n4MB\n8\n1KB\n").Sort("value") },
		func() { readText(t, "value\n4MB\n8MHz\n").Sort("value") },
		func() { readText(t, "value\n999999\n1000000\n12345a7\n").Sort("value") },
		func() { readText(t, "messages_per_commit\n9\n10\n1O\n").Sort("messages_per_commit") })
}

func TestARateIsOfferedUnderItsWholeName(t *testing.T) {
	refuses(t, "kops_per_s", func() { readText(t, "n,kops_per_s\n1,2\n").Select("throughput") })
}

func TestShortSettingsAreInMicroseconds(t *testing.T) {
	m := FromStructs([]struct {
		Lease time.Duration
		X     int
	}{{18 * time.Microsecond, 1}, {2 * time.Millisecond, 2}}, "lease")
	wantAll(t, "the table", m.String(), "18 µs", "2 ms")
	wantAll(t, "the parameters", m.Parameters().String(), "18 µs, 2 ms")
}

func TestDeriveSaysWhyItHasNoLimits(t *testing.T) {
	m := readText(t, "a,b,c,d,e,f\n1,1,1,1,1,1\n3,3,3,3,3,3\n").GroupBy().Mean("a", "b", "c", "d", "e", "f")
	sum := func(names ...string) func(Record) float64 {
		return func(r Record) float64 { return sliceutil.SumOf(names, r.Float) }
	}
	six := m.Derive("all", sum("a", "b", "c", "d", "e", "f"))
	if six.f.Has("all_high") || six.Select("all").notes(evidence.NoLimits) == nil {
		t.Errorf("got\n%v", six)
	}
	steps := m.Derive("five", sum("a", "b", "c", "d", "e")).Derive("all", sum("five", "f"))
	wantInterval(t, steps, "all", 6*m.Floats("a_low")[0], 6*m.Floats("a_high")[0])
}

func TestACaptionDescribesOnlyTheColumnsThatItShows(t *testing.T) {
	s := Sweep("margin=0s,1s", "postures=check", "trials=20").Select("abort_pct")
	joined := s.Join(readText(t, "margin,run,aborts\n0s,1,12\n0s,2,14\n1s,1,51\n1s,2,55\n"), "margin")
	means := joined.GroupBy("margin").Mean("aborts")
	if math.IsNaN(means.Floats("aborts_low")[0]) {
		t.Error("the measurements have no interval")
	}
	for _, text := range []string{means.String(), joined.Select("aborts").String(),
		joined.Plot("margin", "aborts").Figure().Caption, means.Bars("margin", "aborts").Figure().Caption} {
		wantNone(t, "the caption", text, "seeds", "trials", "expiry")
	}
	wantAll(t, "the caption", joined.Plot("margin", "abort_pct").Figure().Caption, "20 trials")
}

func TestOversizeRequestsAreRefused(t *testing.T) {
	type row struct{ Host, X int }
	rows := make([]row, 400)
	for i := range rows {
		rows[i] = row{i, i * i % 17}
	}
	m := FromStructs(rows, "host")
	refuses(t, "at most", func() { m.Across("host") }, func() { m.Plot("host", "x").LabelPoints().Figure() })
}

func TestASweepRefusesARecordingWithASkippedRow(t *testing.T) {
	path := writeFile(t, "s.csv", "# recorded: 600s\nid,pause_ms\n1,12\n2,140\n#3,9000\n4,35\n")
	refuses(t, "#3,9000", func() { Sweep("pause=file("+path+")", "trials=5") },
		func() { SweepFamily(&locks.Family, "algorithm=plain", "pause=file("+path+")", "runs=1") })
	refuses(t, "is JSON", func() { Sweep("pause=file(" + writeFile(t, "p.json", `[{"pause_ms": 1}]`) + ")") })
}

func TestTextThatOnlyLooksLikeValues(t *testing.T) {
	for text, want := range map[string]string{
		"x\n3pc\npaxos\n2pc\n":              "2pc,3pc,paxos",
		"x\n2nd\n1st\n3rd\n":                "1st,2nd,3rd",
		"x\n1.3.6.1.2.0\n1.3.6.1.2\n":       "1.3.6.1.2,1.3.6.1.2.0",
		"x y\n17 %\n5 %\n":                  "5%,17%",
		"x y\nnode 2\nnode 1\n":             "node 1,node 2",
		"x\n01/02/2026\npending\n":          "01/02/2026,pending",
		"x,y\nmin,1\nmax,3\nmean,2\n":       "max,mean,min",
		"x,y\na,$1.50\nb,$2\nTotal,$3.50\n": "a,b",
		"x,y\na,9 MB\nb,10 MB\nAll,19 MB\n": "a,b",
		"x,y\na,9\nb,10\nall,7\n":           "a,all,b",
	} {
		m := readText(t, text)
		name := m.Columns()[0]
		sorted := m.GroupBy(name).Count().Sort(name)
		got := strings.Join(sliceutil.Map(sorted.Rows(), func(r Record) string { return r.String(name) }), ",")
		if strings.ReplaceAll(got, " %", "%") != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
	for cell, text := range map[string]string{"main": "x\n1.10.2\nmain\n1.9.0\n", "max": "x,y\n1,5\n2,9\nmax,7\n",
		"pending": "x\npending\n13/02/2026\n14/01/2026\n", "01.02.26": "x\n01.02.26\n02.01.26\n"} {
		m := readText(t, text)
		refuses(t, cell, func() { m.Sort("x") }, func() { m.Where("x", ">=1.9.0") })
	}
	pods := readText(t, "cpu,lease\n250m,1m\n1500m,5m\n1m,\n")
	wantColumn(t, pods.GroupBy().Sum("cpu"), "cpu", "1751")
	wantColumn(t, pods.Where("lease", ">90s"), "cpu", "1500m")
	wantColumn(t, pods.Where("lease", ""), "cpu", "1m")
	mixed := Sweep("pause=10s,exp(1s),2s", "pause-p=0.29", "postures=check", "trials=2")
	wantColumn(t, mixed.Sort("pause"), "pause", "2s", "10s", "exp(1s)")
}

func TestALimitStopsAtZeroOnlyIfNoCellIsNegative(t *testing.T) {
	for other, stops := range map[string]bool{"12": true, "-12": false} {
		lows := readText(t, "g,x\na,3\na,40\nb,"+other+"\n").GroupBy("g").Mean("x").Floats("x_low")
		if (lows[0] == 0) != stops {
			t.Errorf("beside %s, got the limit %v", other, lows[0])
		}
	}
}
