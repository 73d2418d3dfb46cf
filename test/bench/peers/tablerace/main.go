// Tablerace times the steps of a study.Table, as pandas_table.py does in pandas.
//
//	tablerace data DIR ROWS     writes the files that both read
//	tablerace times DIR [STEP]  prints "step NAME MILLISECONDS" for each step that matches a regular expression
//
// A time is the least processor time of several turns, with the collection of garbage that falls into it.
package main

import (
	"fmt"
	"log"
	"math"
	"math/rand/v2"
	"os"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/fencekit/study"
	"fence/internal/cputime"
)

func main() {
	args := append(os.Args[1:], "", "", "")
	switch args[0] {
	case "data":
		nb.Check(os.MkdirAll(args[1], 0o777))
		nb.Check(os.Chdir(args[1]))
		writeData(nb.Must(strconv.Atoi(args[2])))
	case "times":
		nb.Check(os.Chdir(args[1]))
		only := nb.Must(regexp.Compile(args[2]))
		for _, s := range steps() {
			if only.MatchString(s.name) {
				fmt.Printf("step %s %.3f\n", s.name, leastTime(s.run).Seconds()*1000)
			}
		}
	default:
		log.Fatal("usage: tablerace data DIR ROWS | tablerace times DIR [STEP]")
	}
}

const hosts = 10_000

// writeData writes a log of waits as CSV and in two shapes of JSON, and a table of its hosts.
func writeData(rows int) {
	r, start := rand.New(rand.NewPCG(1, 2)), time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	names := []string{"date", "site", "host", "Wait (ms)", "lease", "load", "writes", "note"}
	lines, objects := []string{strings.Join(names, ",")}, []string{}
	columns := make([][]string, len(names))
	for row := range rows {
		cells := []string{
			start.Add(time.Duration(r.IntN(300*86400)) * time.Second).Format(time.DateTime),
			fmt.Sprint("site-", r.IntN(10)),
			fmt.Sprint("host-", r.IntN(hosts)),
			fmt.Sprintf("%.3f", math.Exp(5+r.NormFloat64())),
			[]string{"500ms", "1s", "3s", "15s"}[r.IntN(4)],
			fmt.Sprintf("%.2f%%", 100*r.Float64()),
			fmt.Sprint(r.IntN(5000)),
			[]string{"ok", "slow disk", "retry", "gc pause"}[r.IntN(4)],
		}
		lines = append(lines, strings.Join(cells, ","))
		for j, cell := range cells {
			if names[j] != "Wait (ms)" && names[j] != "writes" {
				cell = strconv.Quote(cell)
			}
			cells[j] = fmt.Sprintf("%q:%s", names[j], cell)
			columns[j] = append(columns[j], fmt.Sprintf(`"%d":%s`, row, cell))
		}
		objects = append(objects, "{"+strings.Join(cells, ",")+"}")
	}
	for j, cells := range columns {
		names[j] = fmt.Sprintf("%q:{%s}", names[j], strings.Join(cells, ","))
	}
	racks := []string{"host,rack,cores"}
	for i := range hosts {
		racks = append(racks, fmt.Sprintf("host-%d,rack-%d,%d", i, i%40, 2<<(i%5)))
	}
	for name, text := range map[string]string{
		"waits.csv":    strings.Join(lines, "\n"),
		"waits.json":   "[" + strings.Join(objects, ",\n") + "]",
		"columns.json": "{" + strings.Join(names, ",") + "}",
		"hosts.csv":    strings.Join(racks, "\n"),
	} {
		nb.Check(os.WriteFile(name, []byte(text+"\n"), 0o666))
	}
	study.Read("waits.csv").Save("saved.csv")
}

type step struct {
	name string
	run  func()
}

func steps() []step {
	t, racks := study.Read("waits.csv"), study.Read("hosts.csv")
	joined := t.Join(racks, "host")
	summaries := []frame.Summary{frame.Median("wait"), frame.Max("load"), frame.Count()}
	return []step{
		{"read-csv", func() { study.Read("waits.csv") }},
		{"read-json", func() { study.Read("waits.json") }},
		{"read-columns", func() { study.Read("columns.json") }},
		{"read-saved", func() { study.Read("saved.csv") }},
		{"save-csv", func() { t.Save("ours.csv") }},
		{"sort-number", func() { t.Sort("-wait") }},
		{"sort-text", func() { t.Sort("host", "wait") }},
		{"sort-date", func() { t.Sort("date") }},
		{"where-text", func() { t.Where("site", "site-3") }},
		{"where-number", func() { t.Where("load", "<50%") }},
		{"where-date", func() { t.Where("date", ">=2026-06-01") }},
		{"filter", func() { t.Filter(func(r study.Record) bool { return r.Duration("wait") > r.Duration("lease") }) }},
		{"filter-date", func() {
			t.Filter(func(r study.Record) bool { return r.Time("date").Weekday() == time.Monday })
		}},
		{"join", func() { t.Join(racks, "host") }},
		{"rows", func() {
			for _, r := range t.Rows() {
				_ = r.Time("date").Day() + len(r.String("site")) + r.Int("writes")
			}
		}},
		{"floats", func() { t.Floats("wait_s") }},
		{"derive", func() {
			t.Derive("share", func(r study.Record) float64 { return r.Float("wait_s") / r.Float("lease_s") })
		}},
		{"describe", func() { t.Describe() }},
		{"mean-10", func() { t.GroupBy("site").Mean("wait") }},
		{"mean-10000", func() { t.GroupBy("host").Mean("wait") }},
		{"mean-joined", func() { joined.GroupBy("rack").Mean("wait") }},
		{"summarise-10", func() { t.GroupBy("site").Summarise(summaries...) }},
		{"summarise-10000", func() { t.GroupBy("host").Summarise(summaries...) }},
		{"print", func() { _ = t.String() }},
		{"histogram", func() { t.Histogram("wait").Save("ours.png") }},
		{"histogram-by", func() { t.Histogram("wait").By("note").Save("ours.png") }},
		{"cdf", func() { t.CDF("wait").Save("ours.png") }},
		{"points", func() { t.Plot("load", "wait").Points().Save("ours.png") }},
		{"line", func() { t.Plot("date", "wait").Save("ours.png") }},
	}
}

func leastTime(run func()) time.Duration {
	const mostTurns, enough = 9, 700 * time.Millisecond
	least, total := time.Duration(math.MaxInt64), time.Duration(0)
	for turn := 0; turn < mostTurns && total < enough; turn++ {
		runtime.GC()
		took := cputime.Measure(run)
		least, total = min(least, took), total+took
	}
	return least
}
