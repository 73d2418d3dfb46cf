package document

import (
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/internal/display"
	"fence/internal/testenv"
)

func briefText(t *testing.T, b *Brief, screen Screen) string {
	t.Helper()
	var out strings.Builder
	if err := b.Write(&out, screen); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestBriefHasBarsOnlyOnATerminal(t *testing.T) {
	table := &Listing{Columns: []Column{{Head: "name", Left: true}, {Head: "a", Group: "sums"},
		{Head: "long b", Group: "sums"}, {Bar: 4}}}
	for i, x := range []float64{1000, 1, 0, math.NaN()} {
		table.Rows = append(table.Rows, []Cell{{Text: "wxyz"[i:]}, {Text: "10"}, {Text: "2"}, Bar(x, 1000, 0)})
	}
	b := &Brief{Answer: "Yes.", Body: []Block{table, Prose{Doubt("Assumed:", "")}}, Ran: "1 run", Command: "fence x"}
	const want = "Yes.\n\n      ── sums ──\nname   a  long b\nwxyz  10       2  ━━━━\nxyz   10       2  ╸\n" +
		"yz    10       2\nz     10       2\n\n1 run\n"
	if got := briefText(t, b, Screen{Terminal: true}); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	piped := strings.NewReplacer("  ━━━━", "", "  ╸", "").Replace(want) + "Made by: fence x\n"
	if got := briefText(t, b, Screen{}); got != piped {
		t.Errorf("got\n%swant\n%s", got, piped)
	}
}

func TestLongBriefKeepsItsDoubtsAndCountsWhatIsCut(t *testing.T) {
	table := &Listing{Columns: []Column{{Head: "n"}}}
	for range 100 {
		table.Rows = append(table.Rows, []Cell{{Text: "row"}})
	}
	b := &Brief{Answer: "Yes.", Body: []Block{table, Glossary("A word."), Prose{Doubt("Assumed:", "this")}}, Ran: "ran"}
	got := briefText(t, b, Screen{Terminal: true})
	if !strings.HasSuffix(got, "row\n… and 84 more rows\n\nAssumed: this\nran\n") || strings.Count(got, "row\n") != 16 {
		t.Errorf("got\n%s", got)
	}
	if len(table.Rows) != 100 {
		t.Error("writing changed the table")
	}
}

func randomBrief(r *rand.Rand) *Brief {
	words := []string{"a", "word", "3 s", "\x1b[31m", "\u009b2J", "\u202e", "\n", "日本語", "\xff", " ",
		strings.Repeat("x", 90)}
	text := func(most int) string {
		var b strings.Builder
		for range r.IntN(most) {
			b.WriteString(words[r.IntN(len(words))] + " ")
		}
		return b.String()
	}
	table := &Listing{Indent: r.IntN(3)}
	for range 1 + r.IntN(8) {
		table.Columns = append(table.Columns, Column{Head: text(3), Group: text(2), Left: r.IntN(2) == 0,
			Optional: r.IntN(4) == 0, Bar: 20 * (r.IntN(5) / 4)})
	}
	for range r.IntN(30) {
		var row []Cell
		for range table.Columns {
			row = append(row, Cell{Text: text(3), Style: display.Red, From: r.Float64(), To: 2 * r.Float64()})
		}
		table.Rows = append(table.Rows, row)
	}
	prose := Prose{Doubt(text(2), text(30)), {Prefix: Styled(text(3), display.Cyan), Text: Styled(text(20), 0)},
		{Text: Styled(text(9), display.Green), Drawing: true}}
	return &Brief{Answer: text(20), Detail: text(40), Body: []Block{table, prose}, Ran: text(40), More: text(9),
		Command: text(40)}
}

func TestEveryBriefFitsTheWidthAndLetsNoEscapeCodeThrough(t *testing.T) {
	testenv.Slow(t)
	ours := regexp.MustCompile("\x1b\\[[0-9;]+m")
	r := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		b, screen := randomBrief(r), Screen{Width: 80 + r.IntN(60), Terminal: r.IntN(2) == 0}
		plain := briefText(t, b, screen)
		if display.Lines(plain) != plain {
			t.Fatalf("not escaped:\n%s", plain)
		}
		for line := range strings.SplitSeq(plain, "\n") {
			if display.Width(line) > BriefWidth {
				t.Fatalf("too wide: %q", line)
			}
		}
		screen.Color = true
		stripped := ours.ReplaceAllString(briefText(t, b, screen), "")
		if got := regexp.MustCompile(" +\n").ReplaceAllString(stripped, "\n"); got != plain {
			t.Fatalf("colour changes the text:\n%s\nwant\n%s", got, plain)
		}
	}
}

func TestFitsRequiredAgreesWithWhatIsWritten(t *testing.T) {
	for _, command := range []string{"", "fence x", strings.Repeat("argument ", 12)} {
		for n := 15; n <= BriefHeight; n++ {
			b := &Brief{Answer: "Yes.", Ran: "ran", More: "more", Command: command,
				Body: []Block{Sentences(slices.Repeat([]string{"needed"}, n)...), Glossary("a", "b")}}
			onTerminal, inPipe := briefText(t, b, Screen{Terminal: true}), briefText(t, b, Screen{})
			want := strings.Count(onTerminal, "\n") < BriefHeight && strings.Count(inPipe, "\n") <= BriefHeight
			if got := b.FitsRequired(); got != want {
				t.Errorf("%d lines: got %v for\n%s", n, got, inPipe)
			}
		}
	}
}

func TestNoSentenceIsCut(t *testing.T) {
	long := strings.Repeat("word ", 500)
	table := &Listing{Columns: []Column{{Left: true}}, Rows: [][]Cell{{{Text: long}}}}
	b := &Brief{Answer: long, Detail: long, Body: []Block{table, Sentences(long)}, Ran: long, More: long,
		Command: long}
	if got := strings.Count(briefText(t, b, Screen{}), "word"); got != 7*500 {
		t.Errorf("got %d words, want %d", got, 7*500)
	}
}

func TestRequestedRowsOutlastProseAndGapsAreInPlace(t *testing.T) {
	rowOrGap := regexp.MustCompile(`(?m)^(?:row (\d+)|… (?:and )?(\d+) more rows?)$`)
	for n := 1; n <= 60; n++ {
		table := &Listing{Columns: []Column{{Left: true}}, Requested: true, Keep: []int{n * 3 / 4, n - 1 - n%2*n/8}}
		for i := range n {
			table.Rows = append(table.Rows, []Cell{{Text: "row " + strconv.Itoa(i)}})
		}
		explanation := append(Glossary("Explained:"), Line{Text: Styled("attached", 0), Attached: true})
		b := &Brief{Answer: "Yes.", Body: []Block{table, explanation}, Caveats: slices.Repeat([]string{"x"}, 10)}
		text := briefText(t, b, Screen{})
		next, shown := 0, 0
		for _, m := range rowOrGap.FindAllStringSubmatch(text, -1) {
			if gap, err := strconv.Atoi(m[2]); err == nil {
				next += gap
				continue
			}
			if m[1] != strconv.Itoa(next) {
				t.Fatalf("row %s is in the place of row %d:\n%s", m[1], next, text)
			}
			next++
			shown++
		}
		if next != n || shown < n && (n <= BriefHeight || shown < BriefHeight/2) {
			t.Errorf("%d rows: %d are shown and %d accounted for:\n%s", n, shown, next, text)
		}
		if want := n <= 8; strings.Contains(text, "Explained") != want || strings.Contains(text, "attached") != want {
			t.Errorf("%d rows: want the explanation to be shown: %v\n%s", n, want, text)
		}
	}
}
