package study

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
)

// printedBy returns what a call writes to standard output.
func printedBy(t *testing.T, call func()) string {
	file := nb.Must(os.Create(filepath.Join(t.TempDir(), "stdout")))
	defer file.Close()
	stdout := os.Stdout
	defer func() { os.Stdout = stdout }()
	os.Stdout = file
	call()
	return string(nb.Must(os.ReadFile(file.Name())))
}

// padded adds blanks around some cells of a CSV text without quotes.
func padded(r *rand.Rand, text string) string {
	var b strings.Builder
	rarity := oneOf(r, 2, 20)
	blank := func() string {
		if r.IntN(rarity) > 0 {
			return ""
		}
		return oneOf(r, " ", "\u00a0", " \u00a0\t")
	}
	for line := range strings.Lines(text) {
		cells := strings.Split(strings.TrimSpace(line), ",")
		for i := range cells {
			cells[i] = blank() + cells[i] + blank()
		}
		b.WriteString(strings.Join(cells, ",") + "\n")
	}
	return b.String()
}

func TestStrayBlanksChangeNothing(t *testing.T) {
	const clean = "design,run,takeover_ms,ok\nfixed,1,1200,true\nfixed,2,1300.5,false\nfixed,3,n/a,true\nlong wait,1,15,true\n"
	want := readText(t, clean, "design", "run")
	saved := filepath.Join(t.TempDir(), "saved.csv")
	small().Select("abort_pct").Save(saved)
	wantSaved, savedText := Read(saved), string(nb.Must(os.ReadFile(saved)))
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 0))
		text := padded(r, clean)
		if got := readText(t, text, "design", "run"); got.String() != want.String() {
			t.Fatalf("%q gives\n%v", text, got)
		}
		text = padded(r, savedText)
		nb.Check(os.WriteFile(saved, []byte(text), 0o666))
		if got := Read(saved); got.String() != wantSaved.String() {
			t.Fatalf("%q gives\n%v\nwant\n%v", text, got, wantSaved)
		}
	}
	quoted := readText(t, "\"design \",y\n\"a \",1\n\"a\",2\n", "design")
	if got := quoted.Where("design", "a").f.Rows(); got != 2 {
		t.Errorf("with blanks in quotes, got %d rows, want 2", got)
	}
}

func TestSavedBlanksAreKept(t *testing.T) {
	want := []string{"a", "a ", "\u00a0a"}
	f := nb.Must(frame.New(frame.Strings("design ", want), frame.Ints("y", []int64{1, 2, 3})))
	dir := t.TempDir()
	From(f).Save(dir+"/table.csv", dir+"/table.json")
	nb.Check(f.WriteFile(dir + "/frame.csv"))
	var typed strings.Builder
	nb.Check(f.WriteTypedCSV(&typed))
	nb.Check(os.WriteFile(dir+"/typed.csv", []byte(typed.String()), 0o666))
	for _, name := range []string{"table.csv", "table.json", "frame.csv", "typed.csv"} {
		if got, _ := frame.Col[string](Read(dir+"/"+name).f, "design "); !slices.Equal(got, want) {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestReadRemarksOnLikelySlips(t *testing.T) {
	for text, want := range map[string]string{
		"x,y\nFixed,1\nfixed,2\n":               `"Fixed" and "fixed"`,
		"x,y\n01/02/2026,1\n03/02/2026,2\n":     "1 February 2026 or 2 January 2026",
		"x,y\n01/02/2026,1\n13/02/2026,2\n":     "",
		"x,1,2\n10-12,1,2\n2026-01-05,2,3\n":    "",
		"x,y\n1.2.10,1\n1.2.11,2\n20260105,3\n": "",
	} {
		got := printedBy(t, func() { readText(t, text) })
		if want == "" && strings.Contains(got, "may be") || !strings.Contains(got, want) {
			t.Errorf("%q: got the remark %q, want %q", text, got, want)
		}
	}
}

func TestDatesGetATimeAxis(t *testing.T) {
	for _, dates := range [][]string{{"2026-01-05", "2026-03-20"}, {"2026/01/05", "2026/3/20"},
		{"05/01/2026", "20/03/2026"}, {"1/5/2026", "3/20/2026"}, {"5.1.2026", "20.3.2026"},
		{"5 Jan 2026", "20 March 2026"}, {"05/01/2026 00:00:00", "20/03/2026 00:00:00"}} {
		times, ok := frame.Strings("day", dates).TimeAxis()
		if !ok || times.Seconds[1]-times.Seconds[0] != 74*24*3600 {
			t.Errorf("%q: got %v, want two times that are 74 days apart", dates, times.Seconds)
		}
	}
	for _, cells := range [][]string{{"01/02/2026", "03/02/2026"}, {"13/01/2026", "01/14/2026"}, {"10-12", "11-13"}} {
		if times, ok := frame.Strings("day", cells).TimeAxis(); ok {
			t.Errorf("%q: got the times %v", cells, times.Seconds)
		}
	}
}
