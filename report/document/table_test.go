package document

import (
	"strings"
	"testing"
	"unicode/utf8"

	"fence/internal/display"
)

func TestTableIsCutWhereItDoesNotFit(t *testing.T) {
	s := &Table{Caption: "about it", Head: []string{"name", "first figure", "second", "third"}, Labels: 1,
		Rows: [][]string{{"a", "1", "20", "300"}, {"long name", "1,000", "2", "3"}}, Notes: []string{"a note"}}
	for _, c := range []struct {
		width int
		want  string
	}{
		{40, `
about it

            first
name       figure  second  third
a               1      20    300
long name   1,000       2      3

a note
`}, {26, `
about it

            first
name       figure  second
a               1      20
long name   1,000       2

name       third
a            300
long name      3

a note
`}, {5, `
about
it

            first
name       figure
a               1
long name   1,000

name       second
a              20
long name       2

name       third
a            300
long name      3

a
note
`},
	} {
		var b strings.Builder
		if err := Of(s).Write(&b, "txt", Screen{Width: c.width}); err != nil {
			t.Fatal(err)
		}
		if got := "\n" + b.String(); got != c.want {
			t.Errorf("width %d:\ngot\n%s\nwant\n%s", c.width, got, c.want)
		}
	}
	var b strings.Builder
	if err := Of(s).Write(&b, "md", Screen{}); err != nil {
		t.Fatal(err)
	}
	want := "about it\n\n| name | first figure | second | third |\n| :--- | ---: | ---: | ---: |\n| a | 1 | 20 | 300 |\n| long name | 1,000 | 2 | 3 |\n\na note\n"
	if b.String() != want {
		t.Errorf("markdown:\ngot\n%s\nwant\n%s", b.String(), want)
	}
}

// Labels that are numbers, such as margins, stand below one another by their last digits, in every form.
func TestLabelsThatAreNumbersAreAlignedToTheRight(t *testing.T) {
	s := &Table{Command: "fence margin", Head: []string{"margin ms", "posture", "sent"}, Labels: 2,
		Rows: [][]string{{"0", "check", "1"}, {"-1,500", "check", "2"}, {"-", "x", "3"}}}
	var text, md, html, tex strings.Builder
	for _, err := range []error{Of(s).Write(&text, "txt", Screen{Width: Wide}), Of(s).Write(&md, "md", Screen{}), Of(s).Write(&html, "html", Screen{}), Of(s).Write(&tex, "tex", Screen{})} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if want := "\nmargin\n    ms  posture  sent\n     0  check       1\n-1,500  check       2\n     -  x           3\n"; !strings.Contains(text.String(), want) {
		t.Errorf("text: got\n%s\nwant\n%s", text.String(), want)
	}
	for form, c := range map[string][2]string{"md": {md.String(), "| ---: | :--- | ---: |"}, "tex": {tex.String(), "}rlr@"},
		"html": {html.String(), `<td align="right">0</td><td align="left">check</td>`}} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("%s: got\n%s\nwant %s", form, c[0], c[1])
		}
	}
	if want := `$-$1,500 & check & 2 \\`; !strings.Contains(tex.String(), want) {
		t.Errorf("tex: got\n%s\nwant %s", tex.String(), want)
	}
	for want, cells := range map[bool][][]string{true: {{"1"}, {"1,000", "-"}, {"<0.0001", "2.5e-9"}, {"", "3"}, {"−2", "–"}},
		false: {{}, {"-"}, {"1s"}, {"1", "all"}, {"C1.2"}, {"99.9 %"}, {"1-2"}}} {
		for _, c := range cells {
			if got := areNumbers(c...); got != want {
				t.Errorf("%q: numeric: got %v, want %v", c, got, want)
			}
		}
	}
}

// Rows that say much give way where it hurts least, take a second line if that is not enough, and are cut at last.
func TestRowsFitATerminal(t *testing.T) {
	long := strings.Repeat("much ", 8)
	s := &Table{Fit: true, Head: []string{"at", "about", "vector"}, Labels: 2,
		Shrink: &ShrinkOrder{First: []int{1}, Below: 1},
		Rows:   [][]string{{"1", long, "[1,0,0,0,0]"}, {"2", "b", "[1,1,0,0,0]"}}}
	for width, want := range map[int]string{
		60: "at  about                                          vector\n 1  " + long + "  [1,0,0,0,0]\n",
		30: "at  about               vector\n 1  much much mu…  [1,0,0,0,0]\n",
		24: "at\n      about       vector\n 1\n      much mu…  [1,0,0,…\n",
	} {
		var b strings.Builder
		if err := Of(s).Write(&b, "txt", Screen{Width: width, Terminal: true}); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(b.String(), want) {
			t.Errorf("width %d: got\n%s\nwant it to have\n%s", width, b.String(), want)
		}
	}
	list := &Table{Fit: true, Head: []string{"name", "title"}, Labels: 2, Rows: [][]string{{"a", long}, {"b", "short"}}}
	var b strings.Builder
	if err := Of(list).Write(&b, "txt", Screen{Width: 30, Terminal: true}); err != nil {
		t.Fatal(err)
	}
	if want := "a     much much much much much\n      much much much\nb     short\n"; !strings.Contains(b.String(), want) {
		t.Errorf("a text at the end: got\n%s\nwant it to have\n%s", b.String(), want)
	}
}

// A table that was fitted to a width has no wider line, also where cells are written as escapes.
func TestFittedTablesAreNoWiderWithEscapes(t *testing.T) {
	s := &Table{Fit: true, Head: []string{"event", "about"}, Labels: 2, Shrink: &ShrinkOrder{First: []int{1}, Below: 2},
		Rows: [][]string{{"send", strings.Repeat("\x1b", 60)}}}
	var b strings.Builder
	if err := Of(s).Write(&b, "txt", Screen{Width: 70, Terminal: true}); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(b.String()) {
		if utf8.RuneCountInString(line) > 71 {
			t.Errorf("a line of %d on a terminal of 70", len(line))
		}
	}
}

func TestColumnsLineUpAndCutNamesDiffer(t *testing.T) {
	s, long := &Table{Head: []string{"name", "n"}, Labels: 1, Clip: 12}, strings.Repeat("x", 20)
	for _, name := range []string{"注文係", "e\u0301", "👨\u200d🔬", long + "1", long + "2", long + "a" + long, long + "b" + long} {
		s.Rows = append(s.Rows, []string{name, "1"})
	}
	var b strings.Builder
	if err := Of(s).Write(&b, "txt", Screen{Width: Wide}); err != nil {
		t.Fatal(err)
	}
	table, notes, _ := strings.Cut(strings.TrimSpace(b.String()), "\n\n")
	for line := range strings.SplitSeq(table, "\n") {
		if display.Width(line) != 15 || strings.Count(table, line) > 1 || !strings.Contains(notes, "[2] "+long+"b") {
			t.Fatalf("%q is not 15 wide, comes twice or lacks its note:\n%s", line, &b)
		}
	}
}

func TestAnchors(t *testing.T) {
	for _, c := range [][2]string{{"The control", "the-control"}, {"What a margin absorbs: drift, and not a step",
		"what-a-margin-absorbs-drift-and-not-a-step"}, {"µ 1", "-1"}} {
		if got := anchor(Section(c[0])); got != c[1] {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
}
