package study

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/recordings"
)

// replayed returns all that a sweep uses of a recording.
func replayed(t *testing.T, path string) []any {
	t.Helper()
	d, err := recordings.ParserFor("pause", recordings.Open).Parse("file(" + path + ")")
	if err != nil {
		t.Fatal(err)
	}
	var all []any
	for _, d := range []dist.Dist{d, d.Merged()} {
		s := d.Sources()[0]
		all = append(all, s.Durations, s.Starts, s.Recorded, s.ByHost)
	}
	return all
}

// hostLines returns a line for each pause of a host. Hosts with later names have more pauses, and so run for longer.
func hostLines(host string, line func(host string, number int, end, length time.Duration) string) string {
	r := rand.New(rand.NewPCG(uint64(host[0]), 4))
	var b strings.Builder
	end := time.Second
	for number := range 20 * int(1+host[0]-'a') {
		length := time.Duration(1+r.IntN(900_000)) * time.Microsecond
		end += length + time.Duration(2000+r.IntN(5_000_000>>r.IntN(12)))*time.Microsecond
		b.WriteString(line(host, number, end, length))
	}
	return b.String()
}

func TestASavedRecordingEqualsAFileThatNeverHadTheHost(t *testing.T) {
	origin := time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC)
	ms := func(d time.Duration) float64 { return float64(d) / 1e6 }
	jvm := func(host string, number int, end, length time.Duration) string {
		const format = "%s %s java[1]: [%.3fs][info][gc] GC(%d) Pause Full (System.gc()) 9M->2M(9M) %.3fms\n"
		return fmt.Sprintf(format, origin.Add(end).Format(time.RFC3339), host, end.Seconds(), number, ms(length))
	}
	gctrace := func(host string, number int, end, length time.Duration) string {
		const format = "%s-1  | gc %d @%.3fs 0%%: 0.031+0.52+%.3f ms clock\n"
		return fmt.Sprintf(format, host, number+1, (end - length).Seconds(), ms(length))
	}
	row := func(host string, _ int, end, length time.Duration) string {
		return fmt.Sprintf("%s,%s,%.3f\n", origin.Add(end).Format(time.RFC3339Nano), host, ms(length))
	}
	const header = "# recorded: 7m\n# host column: worker\nend,worker,pause_ms\n"
	for _, c := range []struct {
		file, read, column, header string
		line                       func(string, int, time.Duration, time.Duration) string
	}{
		{"gc.log", "gc.log", "host", "", jvm},
		{"gc.log", "gc.log", "host", "", gctrace},
		{"a.csv", "file(a.csv)", "host", header, row},
		{"a.csv", "a.csv", "worker", header, row},
	} {
		a, b, last := hostLines("a", c.line), hostLines("b", c.line), hostLines("c", c.line)
		inFolderWith(t, map[string]string{c.file: c.header + a + b + last, "ac": c.header + a + last,
			"b": c.header + b})
		all := Read(c.read)
		names := all.column(c.column).TypedValues()
		check := func(what string, table Table, original string) {
			t.Helper()
			for _, path := range []string{what + ".csv", what + ".tsv"} {
				table.Save(path)
				if got, want := replayed(t, path), replayed(t, original); !reflect.DeepEqual(got, want) {
					t.Errorf("%s, %s:\ngot  %v\nwant %v", c.read, path, got, want)
				}
			}
		}
		check("whole", all, c.file)
		check("sorted", all.Sort("pause_ms"), c.file)
		check("without", all.Where(c.column, "!="+names[1]), "ac")
		check("listed", all.Where(c.column, names[0], names[2]), "ac")
		check("filtered", all.Filter(func(r Record) bool { return r.String(c.column) != names[1] }), "ac")
		check("one", all.Where(c.column, "!="+names[0], "!="+names[2]), "b")

		again := Read("whole.csv")
		if !again.f.IsAsSaved() {
			t.Errorf("%s: the saved file does not fit its schema", c.read)
		}
		data, err := again.GobEncode()
		var decoded Table
		if err != nil || decoded.GobDecode(data) != nil {
			t.Fatal("the table cannot be stored")
		}
		check("again", decoded.Where(c.column, "!="+names[1]), "ac")
	}
}

func TestOnlyAFilterByHostKeepsALength(t *testing.T) {
	const quiet = "# recorded for host idle: 5s\n"
	longerOnB := strings.NewReplacer("a,2000", "a,200", "b,100", "b,3000").Replace(hostsTable)
	inFolderWith(t, map[string]string{"hosts.csv": longerOnB, "quiet.csv": quiet + hostsTable})
	hosts, withQuiet := Read("file(hosts.csv)"), Read("file(quiet.csv)")
	isLong := func(r Record) bool { return r.Float("pause_ms") > 1000 }
	for i, c := range []struct {
		table   Table
		seconds time.Duration
	}{
		{hosts, 40},
		{hosts.Where("pause_ms", ">1000"), 0}, // these are the rows of host b
		{hosts.Filter(isLong), 0},
		{hosts.Head(2), 0},
		{hosts.Where("time", ">2026-03-02T10:00:10Z").Where("host", "a"), 0},
		{hosts.Select("pause_ms"), 0},
		{Concat("", hosts, hosts), 0},
		{hosts.Select("pause_ms", "host"), 40},
		{hosts.Where("host", "a").Select("pause_ms"), 20},
		{withQuiet, 45},
		{withQuiet.Where("host", "!=a"), 25},
		{withQuiet.Where("host", "b"), 20},
		{withQuiet.Filter(func(r Record) bool { return r.String("host") == "b" }), 0},
	} {
		c.table.Save("saved.csv")
		if got := replayed(t, "saved.csv")[2]; got != c.seconds*time.Second {
			t.Errorf("table %d: got a length of %v, want %d s", i, got, c.seconds)
		}
	}
}

func TestWhereExcludesValues(t *testing.T) {
	inFolderWith(t, map[string]string{"a.csv": "op,n\n<,1\n!=,2\n,3\n=,4\n"})
	table := Read("a.csv")
	for _, c := range []struct {
		got  Table
		want []float64
	}{
		{table.Where("n", "!=2"), []float64{1, 3, 4}},
		{table.Where("n", "!= 1", "!=4"), []float64{2, 3}},
		{table.Where("op", "!=<"), []float64{2, 3, 4}},
		{table.Where("op", "!="), []float64{2}},
	} {
		if got := c.got.Floats("n"); !slices.Equal(got, c.want) {
			t.Errorf("got %v, want %v", got, c.want)
		}
	}
	wantAll(t, "a slip", mistake(func() { table.Where("n", "!=5") }), "no row has")
	wantAll(t, "both kinds", mistake(func() { table.Where("n", "!=1", "2") }), "lacks !=")
}
