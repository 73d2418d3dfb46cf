package papertable

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

func tableOf(parameters []string, columns ...frame.Column) *Table {
	f := frame.Must(frame.New(columns...))
	return FromFrame(f, Options{Parameters: parameters, Columns: f.Columns()})
}

func TestColumns(t *testing.T) {
	for _, c := range []struct {
		column frame.Column
		want   string
	}{
		{frame.Floats("p99_ms", []float64{2.125, 40}), "p99 (ms)|2.125|40.000"},
		{frame.Floats("share", []float64{1. / 3, math.NaN()}), "share|0.333|-"},
		{frame.Floats("up_pct", []float64{99.95123, 99.99456}), "up (%)|99.951|99.995"},
		{frame.Floats("ops_per_s", []float64{1234567.8, 3.14159e-9}), "ops per s|1.23 × 10⁶|3.14 × 10⁻⁹"},
		{frame.Ints("year", []int64{2024, math.MaxInt64}), "year|2024|9223372036854775807"},
		{frame.Ints("size", []int64{2024, 1}).WithMeta(frame.Meta{Unit: "bytes"}), "size (bytes)|2,024|1"},
		{frame.Durations("took", []time.Duration{time.Second, 1500 * time.Microsecond}), "took (ms)|1,000|1.5"},
		{frame.Bools("precise", []bool{true, false}), "precise|yes|no"},
		{frame.Strings("my_tag (s)", []string{"-1", "a [b]"}), "my_tag (s)|-1|a [b]"},
	} {
		table := tableOf(nil, c.column)
		if got := table.Head[0] + "|" + table.Rows[0][0] + "|" + table.Rows[1][0]; got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestLimitsNeverLookLikeMeasurements(t *testing.T) {
	nan, rate := math.NaN(), frame.Role{Kind: frame.RoleRate, Level: 0.95}
	table := tableOf(nil, frame.Floats("x", []float64{nan, 0, 0, 0, 0.1, 1.3055}).WithRole(rate),
		frame.Floats("x_low", []float64{0, 0, 0, 0, 0.088, 1.01}).WithRole(rate),
		frame.Floats("x_high", []float64{9.96e-7, 161, nan, 0, 0.12, 64.2}).WithRole(rate))
	want := []string{"< 1.0 × 10⁻⁶", "< 1.7 × 10²", "none seen", "0",
		"1.0 [0.9, 1.2] × 10⁻¹", "1.3 [1.0, 64]"}
	if got := slices.Concat(table.Rows...); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestParametersComeFirstAndAreExact(t *testing.T) {
	table := tableOf([]string{"loss"}, frame.Ints("a_b", []int64{1}), frame.Ints("a b", []int64{2}),
		frame.Floats("loss", []float64{0.1 + 0.023456}))
	got := fmt.Sprintf("%q", append(table.Head, table.Rows[0]...))
	if got != `["loss" "a b" "a b (2)" "0.123456" "1" "2"]` {
		t.Errorf("got %s", got)
	}
}

func TestOnlyLimitsWithALevelAreCalledConfidenceIntervals(t *testing.T) {
	for level, want := range map[float64]string{
		0:    "In brackets: lower and upper limits.",
		0.99: "In brackets: 99 % confidence intervals.",
	} {
		table := tableOf(nil, frame.Floats("x_low", []float64{1}).WithRole(frame.Role{Level: level}),
			frame.Floats("x", []float64{2}), frame.Floats("x_high", []float64{4}))
		if table.Caption != want || !slices.Equal(table.Rows[0], []string{"2 [1, 4]"}) {
			t.Errorf("got %q and %q, want %q", table.Rows, table.Caption, want)
		}
	}
}

// filled returns a table with one label, in which every number is different.
func filled(rows, measures int) *Table {
	t := &Table{Caption: "Results.", Label: "tab:t", Labels: 1, Head: []string{"system"}, Right: []bool{false}}
	for m := range measures {
		t.Head = append(t.Head, fmt.Sprint("m", m))
		t.Right = append(t.Right, true)
	}
	t.Rows = sliceutil.Map(sliceutil.UpTo(rows), func(row int) []string {
		return append([]string{fmt.Sprint("row", row)}, sliceutil.Map(sliceutil.UpTo(measures), func(m int) string {
			return fmt.Sprintf("%03d.%02d [10.00, 99.00]", row, m)
		})...)
	})
	return t
}

func TestFittingKeepsEveryCell(t *testing.T) {
	for _, c := range []struct {
		rows, measures int
		environment    string
		count          int
		advice         string
	}{
		{0, 2, "table", 1, ""},
		{40, 2, "table", 1, ""},
		{41, 2, "table", 2, ""},
		{5, 4, "table", 1, ""}, // with the intervals below the estimates
		{5, 5, "table*", 1, ""},
		{5, 14, "table*", 3, "split into 3 parts"},
		{999, 1, "table", 25, "25 LaTeX floats"},
	} {
		table := filled(c.rows, c.measures)
		latex, advice, err := table.FittedLaTeX()
		if err != nil || strings.Count(latex, `\begin{`+c.environment+`}`) != c.count ||
			!strings.Contains(advice, c.advice) || (advice == "") != (c.advice == "") {
			t.Errorf("%v: got %v, %q and\n%.900s", c, err, advice, latex)
		}
		if n := strings.Count(latex, `\label{tab:t}`); n != 1 {
			t.Errorf("%v: %d labels", c, n)
		}
		for _, row := range table.Rows {
			for _, cell := range row[1:] {
				if value, _, _ := strings.Cut(cell, " "); strings.Count(latex, value+" ") != 1 {
					t.Fatalf("%v: %s must appear once", c, value)
				}
			}
		}
	}
}

func TestHeadingsMayRepeat(t *testing.T) {
	table := filled(2, 3)
	table.Head = []string{"", "formula", "", "formula"}
	if latex, _, err := table.FittedLaTeX(); err != nil || strings.Count(latex, "formula") != 2 {
		t.Errorf("got %v and\n%s", err, latex)
	}
}

func TestWideLabelsAreSplitToo(t *testing.T) {
	table := filled(2, 20)
	table.Labels = len(table.Head)
	_, blocks := table.fitWidth()
	for _, block := range blocks {
		if width := block.width(); width > pageWidth {
			t.Errorf("a part is %.0f pt wide", width)
		}
	}
}

func TestManyFloatsAreFlushed(t *testing.T) {
	latex, _, _ := filled(3000, 1).FittedLaTeX()
	for _, text := range []string{latex, Verbatim(strings.Repeat(strings.Repeat("x", 80)+"\n", 3000))} {
		for part := range strings.SplitSeq(text, `\clearpage`) {
			if n := strings.Count(part, `\begin{table`); n == 0 || n > maxFloats {
				t.Errorf("%d floats between two page breaks", n)
			}
		}
	}
}

func TestVerbatimFloatsOnlyIfItIsWiderThanAColumn(t *testing.T) {
	for characters, floats := range map[int]int{1: 0, 54: 0, 55: 1, 300: 1} {
		latex := Verbatim(strings.Repeat("@", characters) + "\n")
		if strings.Count(latex, `\begin{table*}`) != floats || strings.Count(latex, "@") != characters ||
			strings.Contains(latex, strings.Repeat("@", pageCharacters+1)) {
			t.Errorf("%d characters:\n%s", characters, latex)
		}
	}
}

func TestParametersBreakOnlyBetweenValues(t *testing.T) {
	object := `{"a":[` + strings.Repeat(`"mix(1, \"2\",3)",`, 30) + `1],"b":"` + strings.Repeat("f", 200) + `"}`
	lines := strings.Split(strings.TrimPrefix(strings.TrimSpace(Parameters(object)), "% Parameters: "), "\n% ")
	if strings.Join(lines, "") != object || len(lines) < 5 {
		t.Errorf("got %q", lines)
	}
	for _, line := range lines[1:] {
		if !strings.HasPrefix(line, `"mix`) && !strings.HasPrefix(line, `"b"`) && !strings.HasPrefix(line, "1]") {
			t.Errorf("a line starts within a value: %s", line)
		}
	}
}

func TestAConstantLabelMovesToTheCaptionOnlyToSaveSpace(t *testing.T) {
	for label, moved := range map[string]bool{"raft": false, "raft with a leader lease and a pre-vote": true} {
		table := filled(3, 2)
		for _, row := range table.Rows {
			row[0] = label
		}
		latex, _, _ := table.FittedLaTeX()
		if strings.Contains(latex, "In all rows: system "+label) != moved || !strings.Contains(latex, label) {
			t.Errorf("%s:\n%s", label, latex)
		}
	}
}

func TestThreeParametersAndARareEventFitAColumnOnOneLine(t *testing.T) {
	table := &Table{
		Head:   []string{"lease (ms)", "margin (ms)", "posture", "aborted (%)", "work destroyed per trial"},
		Rows:   [][]string{{"10,000", "1,750", "unprotected", "38.4 [37.9, 38.8]", "0.0035 [0.00091, 0.0061]"}},
		Right:  []bool{true, true, false, true, true},
		Labels: 3,
	}
	latex, _, err := table.FittedLaTeX()
	if err != nil || !strings.Contains(latex, `\begin{table}`) || !strings.Contains(latex, "0.0035 {[}0.00091") {
		t.Errorf("got %v and\n%s", err, latex)
	}
}
