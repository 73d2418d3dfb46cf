package table

import (
	"encoding/csv"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"time"
)

// read returns names and rows with their numbers respelled, or the error, and the remarks.
func read(r io.Reader, o Options) (cells, remarks string) {
	t, err := Open(r, o)
	if err != nil {
		return err.Error(), ""
	}
	lines := []string{strings.Join(t.Names, "|")}
	for row, err := range t.Rows() {
		texts := row.texts()
		for i := 0; i < len(t.Names) && err == nil; i++ {
			texts[i], err = t.Number(i, texts[i])
		}
		if err != nil {
			return err.Error(), ""
		}
		lines = append(lines, strings.Join(texts, "|"))
	}
	return strings.Join(lines, " / "), strings.Join(t.Remarks(), "; ")
}

const plain = "n|d_ms / 1|12 / 2|13"

const codeFence = "``` is a Markdown code fence; keep only the table between the fences"

func ambiguous(line int, text string) string {
	return fmt.Sprintf("line %d, column 1: %q is labelled as a total, but its numbers do not show that it sums the "+
		"rows above; if it is a total, delete the line, and if it is data, move it up to just below the header",
		line, text)
}

func unitRow(text, example string) string {
	return fmt.Sprintf("line 2, column 1: %q is a row of units; delete it, and write each unit in the name of its "+
		"column, as in %q", text, example)
}

// layouts have what is read, a part of the remarks, and what is read with KeepRows if that differs.
var layouts = []struct{ text, want, remark, kept string }{
	{"n,d_ms\n1,12\n2,13\n", plain, "", ""},
	{"n,d_ms\r1,12\r2,13", plain, "", ""},
	{"n;d_ms\n1;12\n2;13\n", plain, "semicolons", ""},
	{"n\td_ms\n1\t12\n2\t13\n", plain, "tabs", ""},
	{"sep=;\r\nn;d_ms\r\n1;12\r\n2;13\r\n", plain, "", ""},
	{" n , d_ms\n 1 , \"12\" \n2,13\n", plain, "", ""},
	{"Zeit;Pause, ms\n1;12,5\n", "Zeit|Pause, ms / 1|12.5", "semicolons", ""},
	{"a,b;c\n1,x;y\n", "a|b;c / 1|x;y", "", ""},
	{"note\na;b\nc;d\n", "note / a;b / c;d", "", ""},
	{" n | d_ms\n---+-----\n 1 |   12\n 2 |   13\n(2 rows)\n", plain, "dashes", ""},
	{"| n | d_ms |\n|---|---:|\n| 1 | 12 |\n| 2 | 13 |\n", plain, "dashes", ""},
	{"+---+------+\n| n | d_ms |\n+---+------+\n| 1 | 12 |\n| 2 | 13 |\n+---+------+\n", plain, "dashes", ""},
	// Above the table.
	{"# by me, today\nn,d_ms\n1,12\n# a \"b\n2,13\n", plain, "", ""},
	{strings.Repeat("# a long licence\n", 5000) + "n;d_ms\n1;12\n2;13\n", plain, "semicolons", ""},
	{"#,d_ms\n1,12\n", "#|d_ms / 1|12", "", ""},
	{"id,c\n#1,2\nb,3\n", "id|c / b|3", "as a comment", "id|c / #1|2 / b|3"},
	{"The \"old\" pauses\nn,d_ms\n1,12\n2,13\n", plain, "as a title", ""},
	{"Pauses, May;\n;\nn;d_ms\n1;12\n2;13\n", plain, "as a title", ""},
	{"Host,a\nDate,2026-01-02\n\nn,d_ms\n1,12\n2,13\n", plain, "as a title (and 1 more)", ""},
	{"Pauses\nHost,a\nCores,4\n\nn,x,d_ms\n1,a,12\n", "n|x|d_ms / 1|a|12", "as a title (and 2 more)", ""},
	{"Pauses\nHost,a\nn,x,d_ms\n1,a,12\n", "n|x|d_ms / 1|a|12", "as a title", ""},
	{"Pauses\nd_ms\n12\n", "d_ms / 12", "as a title", "Pauses / d_ms / 12"},
	{"pause,uptime\ns,ms\n1,2\n", unitRow("s,ms", "pause (s)"), "", "pause|uptime / s|ms / 1|2"},
	{"a,b\nx,NA\ny,2\n", "a|b / x|NA / y|2", "", ""},
	{"a,b\n1,2,3\n4,5,6\n", "line 2, column 1: 3 fields, the header has 2", "", ""},
	{"a,\" \"\nx,y\nz,1\n", "a|  / x|y / z|1", "", ""},
	{"\"a,b\"\n\nd_ms\n12\n", "d_ms / 12", "as a title", "a,b / d_ms / 12"},
	// Empty rows and columns.
	{",,,\n,n,,d_ms\n,1,,12\n,,,\n,2,,13\n", plain, "2 empty columns", ""},
	{"n,d_ms\n1,12\n2,13\n,\n", plain, "is empty", plain + " / |"},
	{"n,d_ms\n1,12\nn,d_ms\n2,13\n", plain, "repeats the header", ""},
	// Below the table.
	{"n,d_ms\n1,12\n2,13\nTotal,25\n", plain, "left out as a row of totals", ""},
	{"n,d_ms\r\n1,12\r\n2,13\r\nTotal,25\r\nMax,13\r\n", plain, "totals (and 1 more)", ""},
	{"s;d\nShell;2\nTotal;2\nBP;5\n", "s|d / Shell|2 / Total|2 / BP|5", "is kept", ""},
	{"s;d\na;0\nb;0\ntotal;0\n", ambiguous(4, "total;0"), "", "s|d / a|0 / b|0 / total|0"},
	{"n,d_ms\n1,12\n2,13\n,25\n", plain + " / |25", "may be a row of totals", ""},
	{"s,d\na,1\nb,3\nSum:,4\nMax,3\n", "s|d / a|1 / b|3", "totals (and 1 more)", ""},
	{"s;d\na;1,250\nb;1,500\nSumme;2,750\n", "s|d / a|1.250 / b|1.500", "left out as a row of totals", ""},
	{"s,n,d\na,1,5\nb,2,6\ntotal,3,7\n", ambiguous(4, "total,3,7"), "", "s|n|d / a|1|5 / b|2|6 / total|3|7"},
	{"s,n,d\na,3,4\nb,3,8\ntotal,3,12\n", ambiguous(4, "total,3,12"), "", "s|n|d / a|3|4 / b|3|8 / total|3|12"},
	{"s,n,d\na,2,4\nb,4,8\ntotal,3,12\n", "s|n|d / a|2|4 / b|4|8", "left out as a row of totals", ""},
	{"s,d\na,1\nb,2\nGrand Total,9\nMax,2\n", ambiguous(4, "Grand Total,9"), "",
		"s|d / a|1 / b|2 / Grand Total|9 / Max|2"},
	{"s,d\na,1\nb,2\nGrand Rapids,3\n", "s|d / a|1 / b|2 / Grand Rapids|3", "", ""},
	{"s,d\ntotal,5\na,1\ntotal,9\n", "s|d / total|5 / a|1 / total|9", "is kept", ""},
	{"s,t,d\na,12:00,1\ntotal,12:01,9\n", "s|t|d / a|12:00|1 / total|12:01|9", "is kept", ""},
	// Lines that do not belong in a table.
	{"```csv\nn,d_ms\n1,12\n```\n", "line 4, column 1: " + codeFence, "", ""},
	{"s,d\na,\"x\n```\n\"\n", "s|d / a|x\n```\n", "", ""},
	{"s,d\n,(ms)\na,1\n", unitRow(",(ms)", "d (ms)"), "", "s|d / |(ms) / a|1"},
	{"s,d\nb,ms\na,1\n", "s|d / b|ms / a|1", "", ""},
	{"s,d\nEva,1\nMax,1\n", "s|d / Eva|1 / Max|1", "is kept", ""},
	{"# n  d_ms\n1 12 \n  2\t13\n", plain, "separated by blanks", "# n  d_ms / 1 12  /   2\t13"},
	{"s,d\na,1\nSource: lab,\n", "s|d / a|1", "as a footer", "s|d / a|1 / Source: lab|"},
	{"s,d\na,1\nNew York,\n", "s|d / a|1 / New York|", "", ""},
	{"n,d_ms\n1,12\n2,13\n(2 rows)\n", plain, "as a footer", ""},
	{"n;d_ms\n1;12\n2;13\n;\nMade by me;\n", plain, "as a footer", ""},
	{"n,d_ms\n1,12\nno value\n2,13\n", "line 3, column 1: 1 field, the header has 2", "", ""},
	{"s,d\na,1\nb", "line 3, column 1: 1 field, the header has 2", "", ""},
	// Numbers.
	{"a;b\n10.100.200.123;1.250\n", "a|b / 10.100.200.123|1.250", "as 1.250, not as 1250", ""},
	{"a;b\n10.100.200.123;1\n1.500.000.000;2\n", "a|b / 10100200123|1 / 1500000000|2", "is read as", ""},
	{"d\n12,5\n13\n", "d / 12.5 / 13", "is read as 12.5", ""},
	{"a;b\n1.024;0,5\n", "a|b / 1024|0.5", "as 1024, not as 1.024", ""},
	{"a;b\n1.024;5\n", "a|b / 1.024|5", "as 1.024, not as 1024", ""},
	{"a\tb\n1.024\t0,5\n", "a|b / 1.024|0.5", "as 1.024, not as 1024", ""},
	{"a,b\n1.024,007\n", "a|b / 1.024|007", "", ""},
	{"a,b\n\"1,024\",1 000\n2.5,−1'000.5\n", "a|b / 1024|1000 / 2.5|-1000.5", "is read as 1024", ""},
	{"a,b\n\"1,024\",5\n", `"1,024" is ambiguous: it could mean 1024 or 1.024; write one of these instead`, "", ""},
	{"a;b\n1,5;1\n2.5;1\n",
		`"2.5" uses a different decimal mark from the other cells, which use ','; use the same mark throughout`, "",
		""},
	// Our apostrophes, and those of the text as earlier versions wrote them.
	{"a,b,c\n\"'=1\",'=1,\"'=1,2\"\n", "a|b|c / =1|'=1|'=1,2", "", ""},
	{"\"a\"\n\"'=1,2\"\n", "a / =1,2", "", ""},
	{"\"a,b\"\n\"'=1,2\"\n", "a,b / '=1,2", "", ""},
	{HeaderLine([]string{"a,b"}, ',', true) + Field("=1,2", ','), "a,b / =1,2", "", ""},
}

func TestLayouts(t *testing.T) {
	for _, c := range layouts {
		got, remarks := read(strings.NewReader(c.text), Options{})
		if got != c.want || !strings.Contains(remarks, c.remark) || c.remark == "" && remarks != "" {
			t.Errorf("%.80q: got %.80s (%s), want %s (%s)", c.text, got, remarks, c.want, c.remark)
		}
		if c.kept == "" {
			c.kept = c.want
		}
		if got, _ := read(strings.NewReader(c.text),
			Options{KeepRows: true, KeepMarked: true, KeepBlanks: true}); got != c.kept {
			t.Errorf("%.80q, rows kept: got %.80s, want %s", c.text, got, c.kept)
		}
	}
}

func TestUnit(t *testing.T) {
	for want, names := range map[time.Duration]string{
		time.Millisecond: "pause_ms,Pause (ms),pause [ms],Pause_MS,pauseMs,pauseMS,GCPauseMillis,pause in ms,pause/ms,p99ms,ms",
		time.Second:      "pause (sec),Pause(s),_s,pause_seconds,pauseSec",
		time.Microsecond: "Duration (µs),d_us",
		time.Minute:      "wait (min),wait_minutes",
		0:                "items,status,ITEMS,DNS,IDs,s,min,pause_min,ops/s,ops_per_sec,opsPerSec,",
	} {
		for name := range strings.SplitSeq(names, ",") {
			if got := Unit(name); got != want {
				t.Errorf("%q: got %v, want %v", name, got, want)
			}
		}
	}
}

func TestCellsLongerThanTheWindow(t *testing.T) {
	for pad := range 4 {
		cell := strings.Repeat("x", pad) + strings.Repeat("\"\r\n", window)
		got, _ := read(strings.NewReader("a,b\r\n"+quote(cell)+",1\r\ny,2"), Options{})
		if got != "a|b / "+cell+"|1 / y|2" {
			t.Errorf("%d: got %.80q", pad, got)
		}
	}
}

// A table reads the same with any line ending, whatever quotes are above it and whatever line breaks are in its cells.
func TestLineEndings(t *testing.T) {
	above := []string{"", `5" disks`, `#5" disks`, `# 5" disks`, `# schema: ["5\" disks"]`, `# schema: ["m,"]`}
	long := strings.Repeat("y", window) // the window ends inside this cell
	cells := []string{"x", "x\ny", "x\ry", "x\"\r\ny", "x\n" + long, "x\r" + long}
	for _, end := range []string{"\n", "\r\n", "\r"} {
		for _, first := range above {
			for _, cell := range cells {
				text := strings.Join([]string{first, "a,b", "y,1", "z,2", quote(cell) + ",3", ""}, end)
				got, _ := read(strings.NewReader(text), Options{Mark: "# schema: "})
				if got != "a|b / y|1 / z|2 / "+cell+"|3" {
					t.Errorf("%.60q: got %.80q", text, got)
				}
			}
		}
	}
}

func TestCRLineEndings(t *testing.T) {
	for _, c := range []struct {
		text, want string
		options    Options
	}{
		{"n,note\r# 1,\"x\ny\"\r2,z\r", "n|note / # 1|x\ny / 2|z", Options{KeepRows: true, KeepMarked: true}},
		{"n:note\r1:\"x\ny\"\r2:z\r", "n|note / 1|x\ny / 2|z", Options{Comma: ':'}},
		{"# disks, \"old\rn,note\r1,x\r", "n|note / 1|x", Options{}},
		{"# schema: [\"m,\"]\rn,note\r1,\"x\ny\"\r", "n|note / 1|x\ny", Options{Mark: "# schema: "}},
	} {
		if got, _ := read(strings.NewReader(c.text), c.options); got != c.want {
			t.Errorf("%q: got %q, want %q", c.text, got, c.want)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range layouts {
		f.Add(c.text[:min(len(c.text), 200)], c.kept != "")
	}
	f.Fuzz(func(t *testing.T, text string, keep bool) {
		o := Options{KeepRows: keep, KeepBlanks: keep}
		got, remarks := read(strings.NewReader(text), o)
		if again, _ := read(iotest.OneByteReader(strings.NewReader(text)), o); again != got || strings.Contains(remarks, "\x1b") {
			t.Errorf("got %q (%q), and byte by byte %q", got, remarks, again)
		}
	})
}

// BenchmarkParse compares the scanner with encoding/csv, which is asked for the places that tell a quoted empty field.
func BenchmarkParse(b *testing.B) {
	text := "f,i,s,b,d\n" + strings.Repeat("0.8371623487123,83712,\"fencing\",true,1.234567s\n", 100_000)
	for _, exact := range []bool{true, false} {
		b.Run(fmt.Sprint("exact=", exact), func(b *testing.B) {
			b.SetBytes(int64(len(text)))
			for b.Loop() {
				t, _ := Open(strings.NewReader(text), Options{Exact: exact, KeepBlanks: true})
				for range t.Rows() {
				}
			}
		})
	}
	b.Run("encoding-csv", func(b *testing.B) {
		b.SetBytes(int64(len(text)))
		for b.Loop() {
			r := csv.NewReader(strings.NewReader(text))
			r.ReuseRecord = true
			for row, err := r.Read(); err == nil; row, err = r.Read() {
				for i := range row {
					r.FieldPos(i)
				}
			}
		}
	})
}
