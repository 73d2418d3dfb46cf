package leasecmd_test

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

// marginsInCSV returns the margins of a table, in milliseconds.
func marginsInCSV(t *testing.T, text string) string {
	t.Helper()
	column, err := frame.Must(frame.ReadCSV(strings.NewReader(text))).Column("margin_ms")
	if err != nil {
		t.Fatal(err)
	}
	var margins []string
	for i := range column.Len() {
		margins = append(margins, column.Text(i))
	}
	return strings.Join(margins, " ")
}

// marginsInMarkdown returns the numbers that begin the rows of a table.
func marginsInMarkdown(text string) string {
	var margins []string
	for _, m := range regexp.MustCompile(`(?m)^\| ([\d,.]+) \| check \|`).FindAllStringSubmatch(text, -1) {
		margins = append(margins, strings.ReplaceAll(m[1], ",", ""))
	}
	return strings.Join(margins, " ")
}

const (
	publishedMargins = "0 250 500 1000 1500 2000 2250 2500"
	shownFor1s       = "0 100 200 300 400 500 600 700 800"
)

func TestDefaultMarginsScaleWithTheLease(t *testing.T) {
	for _, c := range []struct{ flags, shown string }{
		{"--lease 3s", publishedMargins},
		{"--lease 1s", shownFor1s},
		{"--lease 30s", "0 2500 5000 7500 10000 12500 15000 17500 20000 22500 25000"},
		{"--lease 1s --margins 0s,2s", "0 2000"},
	} {
		run := func(format string) string { return MustRun(t, Words("margin --trials 5 -f "+format+" "+c.flags)...) }
		if got := marginsInMarkdown(run("md")); got != c.shown {
			t.Errorf("%s: the table has the margins %s, want %s", c.flags, got, c.shown)
		}
		if got := marginsInCSV(t, run("csv")); got != c.shown {
			t.Errorf("%s: the data have the margins %s, want %s", c.flags, got, c.shown)
		}
	}
}

func TestMarginRunsTheSameTrialsInEveryFormat(t *testing.T) {
	var totals []int
	for _, format := range []string{"md", "csv", "json"} {
		most := 0
		a := &cli.App{Ctx: t.Context(), Args: Words("margin --margins 0s -f " + format), Stdout: io.Discard,
			Stderr: io.Discard, MaxTrials: 300, OnProgress: func(_, total int) { most = total }}
		if code := a.Run(rootcmd.NewRoot); code != cli.ExitFine {
			t.Fatalf("%s: exit code %d", format, code)
		}
		totals = append(totals, most)
	}
	if !slices.Equal(totals, []int{300, 300, 300}) {
		t.Errorf("got %v trials, want the limit of 300 in each format", totals)
	}
}

func TestAReportOnAnotherLease(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	var out, errs strings.Builder
	var counts [][2]int
	a := &cli.App{Ctx: t.Context(), Args: Words("report -o out --lease 1s --brief"), Stdout: &out, Stderr: &errs,
		DPI: CoarseDPI(), OnProgress: func(done, total int) { counts = append(counts, [2]int{done, total}) }}
	if code := a.Run(rootcmd.NewRoot); code != cli.ExitFine {
		t.Fatalf("exit code %d: %s", code, &errs)
	}
	for i, c := range counts {
		if c[1] != counts[0][1] || i > 0 && c[0] < counts[i-1][0] {
			t.Fatalf("the progress goes from %v to %v", counts[i-1], c)
		}
	}
	table := ReadFile(t, "out/margin.md")
	if got := marginsInMarkdown(table); got != shownFor1s || strings.Contains(table, "not below the lease") {
		t.Errorf("want only the margins %s, got\n%s", shownFor1s, table)
	}
	if got := marginsInCSV(t, ReadFile(t, "out/margin.csv")); got != shownFor1s {
		t.Errorf("the data have the margins %s, want %s", got, shownFor1s)
	}
	if grid := ReadFile(t, "out/lease-margin.md"); !strings.Contains(grid, "667") || strings.Contains(grid, "1,750") {
		t.Errorf("want only scaled leases and margins, got\n%s", grid)
	}
	top, _, _ := strings.Cut(ReadFile(t, "out/index.html"), "<details")
	for _, posture := range []string{"unprotected", "check"} {
		row := regexp.MustCompile(`(?m)^` + posture + ` .*`).FindString(out.String())
		if destroyed := strings.Fields(row)[4]; !strings.Contains(top, ">"+destroyed+"<") {
			t.Errorf("%s: the screen counts %s destroyed writes, but the top of the page does not", posture, destroyed)
		}
	}
}

func TestTheStoryIsTheRaceThatExplainDescribes(t *testing.T) {
	t.Chdir(t.TempDir())
	arrival := regexp.MustCompile(`([\d.]+) s +The store applies token`)
	for seed := 1; seed <= 10; seed++ {
		m := arrival.FindStringSubmatch(MustRun(t, "explain", "--brief", "--seed", fmt.Sprint(seed)))
		MustRun(t, "lanes", "--story", "-o", "story.svg", "--seed", fmt.Sprint(seed))
		if m == nil {
			t.Fatalf("seed %d: explain names no overwrite", seed)
		}
		at := "At " + strings.TrimRight(m[1], "0") + " s, it says"
		if text := ReadFile(t, "story.svg.txt"); !strings.Contains(text, at) {
			t.Errorf("seed %d: explain has the write at %s s, but the picture has\n%s", seed, m[1], text)
		}
	}
}
