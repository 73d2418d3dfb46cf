package leasecmd_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/testenv"
	"fence/plots"
	"fence/report"
)

// section is a table of the report, and how many trials it was published with.
type section struct {
	name, title string
	trials      int
}

func sections() []section {
	return []section{
		{"compare", "The postures side by side", 150}, {"postures", "All postures", 150},
		{"sources", "Each source of failure on its own", 150}, {"pauses", "Pauses alone: the window between check and send", 150},
		{"steps", "Clock steps alone: a step can fool the check", 150},
		{"delay", "Delay alone: a write in flight", 150},
		{"drift", "A margin absorbs drift, but not steps", fencekit.DriftTrials},
		{"margin", "The expiry check by margin", 80},
		{"lease-margin", "Lease and margin together", 40}, {"failover", "A lock service that fails over", 150},
		{"failover-two-writes", "The cost of strict fencing with two writes per lease", 150},
		{"control", "The control", fencekit.ControlTrials},
		{"read-modify-write", "Sections that read, modify and write", 150},
		{"published", "Gaps and errors in the essay", 20_000},
	}
}

//testenv:race
func TestReportIsWhole(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	r := Fence("report", "-o", "deep/out")
	if r.Code != cli.ExitFine || r.Errors != "" {
		t.Fatalf("got %d: %s", r.Code, r.Errors)
	}
	if !regexp.MustCompile(`\nclaims: 1[0-9][0-9] hold, 0 fail\n$`).MatchString(r.Out) {
		t.Errorf("last line: got %q", r.Out[max(0, len(r.Out)-100):])
	}
	var want []string
	for _, s := range append(sections(), section{name: "claims"}) {
		for _, form := range []string{"csv", "csv.meta.json", "json", "json.meta.json", "md"} {
			want = append(want, filepath.Join("deep/out", s.name+"."+form))
		}
	}
	for _, name := range ReportFigures {
		for _, form := range plots.Formats()[:2] {
			want = append(want, filepath.Join("deep/out/figures", name+"."+form))
		}
		want = append(want, filepath.Join("deep/out/figures", name+".txt"))
	}
	want = append(want, "deep/", "deep/out/", "deep/out/figures/", "deep/out/index.html", "deep/out/report.md",
		"deep/out/report.meta.json")
	slices.Sort(want)
	if got := FileNames(t); !slices.Equal(got, want) {
		t.Errorf("files:\ngot  %v\nwant %v", got, want)
	}
	page := Files(t)["deep/out/report.md"]
	if !testenv.Short() { // the figures are those of all trials
		golden.Check(t, "testdata/report.md", page)
	}
	var origins []struct {
		Table, Figure, Command string
		Trials                 int
		Params                 map[string]any
	}
	if err := json.Unmarshal([]byte(Files(t)["deep/out/report.meta.json"]), &origins); err != nil {
		t.Fatal(err)
	}
	var drawn []string
	for _, o := range origins {
		if o.Figure != "" {
			drawn = append(drawn, o.Figure)
		}
		if len(o.Params) == 0 && o.Table != "claims" {
			t.Errorf("%s%s: has no parameters", o.Table, o.Figure)
		}
	}
	if !slices.Equal(drawn, ReportFigures) {
		t.Errorf("figures: got %v, want %v", drawn, ReportFigures)
	}
	origins = slices.DeleteFunc(origins, func(o struct {
		Table, Figure, Command string
		Trials                 int
		Params                 map[string]any
	}) bool {
		return o.Figure != ""
	})
	if len(origins) != len(sections())+1 {
		t.Fatalf("origins: got %d", len(origins))
	}
	for i, s := range sections() {
		o := origins[i]
		if o.Table != s.name || o.Trials != min(s.trials, cmp.Or(FewTrials(), s.trials)) ||
			o.Command != "fence report -o deep/out" ||
			(o.Params["writes"] == 2.0) != (s.name == "failover-two-writes") {
			t.Errorf("%s: origin: got %+v", s.name, o)
		}
		if !strings.Contains(page, "## "+s.title) || !strings.Contains(r.Out, s.title) {
			t.Errorf("%s: not on the page, or not printed", s.title)
		}
	}
}

// The tables of a report read back with their kinds, units and captions, the same from both forms.
func TestTablesOfAReportReadBack(t *testing.T) {
	testenv.Slow(t)
	first := ReportFiles(t)
	t.Chdir(t.TempDir())
	for name, text := range first {
		if name != "" && !strings.HasSuffix(name, "/") {
			WriteFile(t, name, text)
		}
	}
	units := map[string]string{"compare": "abort_pct %", "margin": "margin_ms ms", "drift": "drift_ppm ppm", "control": "seeds_differing seeds"}
	for _, s := range append(sections(), section{name: "claims"}) {
		f, err := frame.ReadFile(s.name + ".csv")
		g, bad := frame.ReadFile(s.name + ".json")
		if err != nil || bad != nil || !frame.Equal(f, g) || !strings.Contains(f.Caption(),
			trace.Program) || f.Rows() == 0 {
			t.Errorf("%s: got %v, %v and the caption %q", s.name, err, bad, f.Caption())
		}
		if name, unit, ok := strings.Cut(units[s.name], " "); ok {
			if c, err := f.Column(name); err != nil || c.Meta.Unit != unit || c.Meta.Meaning == "" {
				t.Errorf("%s: column %s: got %+v, %v, want the unit %s", s.name, name, c.Meta, err, unit)
			}
		}
		var made struct {
			Program, Command string
			Seed             uint64
			Params           map[string]any
		}
		if err := json.Unmarshal([]byte(first[s.name+".json.meta.json"]),
			&made); err != nil || made.Program != trace.Program ||
			made.Command != "fence report -o out" || made.Seed != 1 || (made.Params == nil) != (s.name == "claims") {
			t.Errorf("%s: what made it: got %+v, %v", s.name, made, err)
		}
	}
}

func TestReportOverAnEarlierOne(t *testing.T) {
	testenv.Slow(t)
	first := ReportFiles(t)
	t.Chdir(t.TempDir())
	if err := os.Mkdir("out", 0o777); err != nil {
		t.Fatal(err)
	}
	for name, text := range first {
		if name != "" && !strings.HasSuffix(name, "/") {
			WriteFile(t, filepath.Join("out", name), text)
		}
	}
	WriteFile(t, "out/notes.txt", "mine")
	WriteFile(t, "out/report.md", "old")
	MustRun(t, "report", "-o", "out")
	after := Files(t)
	if after["out/notes.txt"] != "mine" {
		t.Error("a file of the user's was touched")
	}
	for name, text := range first {
		if got := after["out/"+name]; got != text {
			t.Errorf("%s is not what the first report has", name)
		}
	}
	MustRun(t, "report", "-o", "out", "--lease", "4s")
	after = Files(t)
	for name := range after {
		if strings.HasPrefix(name, "out/claims.") || strings.HasPrefix(name, "out/published.") {
			t.Errorf("a custom report has left %s", name)
		}
	}
	if after["out/notes.txt"] != "mine" || after["out/compare.csv"] == "" {
		t.Error("a custom report has removed the user's file, or its own")
	}
}

func TestParagraphsFollowTheFigures(t *testing.T) {
	testenv.Slow(t)
	if testenv.Short() {
		t.Skip("needs the default number of trials; set FENCE_TESTS=normal")
	}
	first := ReportFiles(t)
	t.Chdir(t.TempDir())
	// At another seed a sampled claim may fail now and then: that is an exit code of 1 and no reason not to report.
	if r := Fence("report", "-o", "two", "--seed", "5000"); r.Code > cli.ExitFound {
		t.Fatalf("got %d: %s", r.Code, r.Errors)
	}
	a, b := first["report.md"], Files(t)["two/report.md"]
	for _, page := range []struct{ text, csv string }{{a, first["compare.csv"]}, {b, Files(t)["two/compare.csv"]}} {
		check := strings.Split(strings.Split(page.csv, "\n")[2], ",")
		if want := fmt.Sprintf("and %s of them destroyed",
			check[11]); !strings.Contains(strings.ReplaceAll(page.text, "\n", " "), want) {
			t.Errorf("the page does not say %q", want)
		}
	}
	if a == b {
		t.Error("two seeds, one page")
	}
}

// What the page says about margins and about the published text is counted here again, from the rows of the JSON.
func TestParagraphsAboutMargins(t *testing.T) {
	testenv.Slow(t)
	if testenv.Short() {
		t.Skip("needs the default number of trials; set FENCE_TESTS=normal")
	}
	written := ReportFiles(t)
	page := strings.ReplaceAll(written["report.md"], "\n", " ")
	rows := map[string][]map[string]any{}
	for _, name := range []string{"drift", "steps", "delay", "sources", "published"} {
		var table []map[string]any
		if err := json.Unmarshal([]byte(written[name+".json"]), &table); err != nil {
			t.Fatal(err)
		}
		rows[name] = table
	}
	for _, want := range []string{
		fmt.Sprintf("%v writes at 10,000 ppm, %v writes at 1,000 ppm and %v writes at 200 ppm",
			cell(t, rows["drift"], "drift_ppm=-10000 margin_ms=0", "sent_over"),
			cell(t, rows["drift"], "drift_ppm=-1000 margin_ms=0", "sent_over"),
			cell(t, rows["drift"], "drift_ppm=-200 margin_ms=0", "sent_over")),
		"With such a margin, no write passed", "With a monotonic clock, no write passed the check",
		fmt.Sprintf("margin of 500 ms, %v writes passed although",
			cell(t, rows["steps"], "clock=wall margin_ms=500", "margins_cancelled")),
		fmt.Sprintf("counted %v races, and %v trials with", cell(t, rows["delay"], "posture=check", "both_held"),
			cell(t, rows["delay"], "posture=check", "trials_unlocked_applied")),
		"clock steps alone led to no unlocked write",
		fmt.Sprintf("at that margin, newer work was destroyed %v times",
			cell(t, rows["published"], "posture=check", "work_destroyed")),
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page does not say %q", want)
		}
	}
	for _, row := range rows["drift"] { // what the words sum up
		absorbed := row["sources"] == "pauses,drift" && (row["margin_ms"] != 0.0 || row["drift_ppm"].(float64) > 0)
		if n := row["sent_over"].(float64); (n == 0) != absorbed {
			t.Errorf("got %v", row)
		}
	}
}

func TestThePageOfColumnsIsCurrent(t *testing.T) {
	golden.Check(t, "testdata/columns.md", MustRun(t, "columns", "-f", "md"))
	for _, form := range []string{"table", "csv", "json"} {
		if out := MustRun(t, "columns", "-f", form); !strings.Contains(out, "work_destroyed_diff_low") {
			t.Errorf("%s: got\n%s", form, out)
		}
	}
}

// cell returns a number of the one row whose cells are as said.
func cell(t *testing.T, rows []map[string]any, where, column string) float64 {
	t.Helper()
	found := []map[string]any{}
	for _, row := range rows {
		same := true
		for _, is := range strings.Fields(where) {
			name, value, _ := strings.Cut(is, "=")
			same = same && fmt.Sprint(row[name]) == value
		}
		if same {
			found = append(found, row)
		}
	}
	if len(found) != 1 {
		t.Fatalf("%s: %d rows, want one", where, len(found))
	}
	x, ok := found[0][column].(float64)
	if !ok {
		t.Fatalf("%s, %s: got %v, want a number", where, column, found[0][column])
	}
	return x
}

// A program gets the tables and figures that the command writes.
func TestTheLibraryWritesTheSameReport(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	e := fencekit.New()
	e.Params.Horizon = 10 * time.Second
	r := frame.Must(report.Experiment(t.Context(), e))
	if err := r.Save("go"); err != nil {
		t.Fatal(err)
	}
	if code := (&cli.App{Ctx: t.Context(), Args: Words("report -o cmd --horizon 10s"), Stdout: io.Discard,
		Stderr: os.Stderr, DPI: 20}).Run(rootcmd.NewRoot); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	all, compared := Files(t), 0
	for name, want := range all {
		name, ofCommand := strings.CutPrefix(name, "cmd/")
		got, there := all["go/"+name]
		if ofCommand && !strings.HasSuffix(name, ".png") && !strings.Contains(want, "fence report -o cmd") {
			compared++
			there = got == want
		} else if strings.HasSuffix(name, ".txt") { // what a figure shows stands before the command that made it
			want, _, _ = strings.Cut(want, "\nChecksum: ") // it covers the command too
			there = strings.HasPrefix(got, want[:strings.LastIndex(strings.TrimSpace(want), "\n\n")])
		}
		if ofCommand && !there {
			t.Errorf("%s is missing or differs", name)
		}
	}
	if compared < 20 {
		t.Errorf("only %d files were compared", compared)
	}
}
