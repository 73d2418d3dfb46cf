package study

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/testenv"
)

// The second half of the law of rows: whatever moves the rows of a sweep, each keeps its interval, and the table states
// the caveats of exactly the rows that are left.

// rowEvidence is what a row of the sweep must keep.
type rowEvidence struct {
	cells  [3]float64 // abort_pct and its limits
	caveat string
}

func settingOf(r Record) string { return fmt.Sprint(r.Duration("lease"), r.Duration("margin")) }

func cellsOf(r Record) [3]float64 {
	return [3]float64{r.Float("abort_pct"), r.Float("abort_pct_low"), r.Float("abort_pct_high")}
}

// doubtedSweep returns a sweep in which some random rows have a caveat of their own.
func doubtedSweep(r *rand.Rand) (Table, map[string]rowEvidence) {
	s := small().Where("posture", "check").Select("abort_pct")
	want, notes := map[string]rowEvidence{}, make([][]frame.Note, s.Len())
	for i, row := range s.Rows() {
		e := rowEvidence{cells: cellsOf(row)}
		if r.IntN(2) == 0 {
			e.caveat = fmt.Sprintf("doubt-%d", i)
			notes[i] = evidence.CaveatNotes(evidence.Caveat{Fact: "there is " + e.caveat})
		}
		want[settingOf(row)] = e
	}
	s.f = s.f.WithNotes(func(row int) []frame.Note { return notes[row] }, "abort_pct", "abort_pct_low",
		"abort_pct_high")
	return s, want
}

// moveRows makes a random call that keeps at least one row.
func moveRows(t *testing.T, r *rand.Rand, table Table) (method string, next Table) {
	first := table.Rows()[0]
	switch method = oneOf(r, "Sort", "Head", "Filter", "Join", "joined", "Unit", "Save"); {
	case method == "Head":
		return method, table.Head(1 + r.IntN(6))
	case method == "Filter":
		return method, table.Filter(func(row Record) bool {
			return row.Duration("margin") <= first.Duration("margin") || r.IntN(2) == 0
		})
	case (method == "Join" || method == "joined") && !table.f.Has("cost"):
		text := "Lease (s),Margin (s),cost\n"
		for _, row := range table.Rows() {
			line := fmt.Sprintf("%v,%v,1\n", row.Float("lease_s"), row.Float("margin_s"))
			text += strings.Repeat(line, max(r.IntN(3), 2-strings.Count(text, "\n")))
		}
		if method == "Join" {
			return method, table.Join(readText(t, text))
		}
		return method, readText(t, text).Join(table)
	case method == "Unit" && table.f.Has("cost"):
		return method, table.Unit("cost", "ms")
	case method == "Save":
		return method, savedAndRead(t, table)
	}
	return "Sort", table.Sort(oneOf(r, "", "-") + oneOf(r, "lease", "margin", "abort_pct"))
}

func TestIntervalsAndCaveatsFollowTheirRows(t *testing.T) {
	seeds := uint64(150)
	if testenv.Short() {
		seeds = 20
	}
	for seed := range seeds {
		r := rand.New(rand.NewPCG(seed, 3))
		table, want := doubtedSweep(r)
		what := fmt.Sprint("seed ", seed)
		for range 1 + r.IntN(5) {
			var method string
			method, table = moveRows(t, r, table)
			what += ", " + method
			checkEvidence(t, what, table, want)
		}
	}
}

func checkEvidence(t *testing.T, what string, table Table, want map[string]rowEvidence) {
	var left []string
	for _, row := range table.Rows() {
		left = append(left, settingOf(row))
		if got := cellsOf(row); got != want[settingOf(row)].cells {
			t.Fatalf("%s: got %v for %s, want %v", what, got, settingOf(row), want[settingOf(row)].cells)
		}
	}
	shown := table.Select("abort_pct")
	if _, _, ok := shown.limitsOf(shown.column("abort_pct")); !ok || !strings.Contains(shown.String(), "[") {
		t.Fatalf("%s: the table shows no intervals:\n%v", what, shown)
	}
	for form, text := range map[string]string{
		"table":     shown.String(),
		"Describe":  table.Describe("abort_pct").String(),
		"Summarise": table.GroupBy().Summarise(frame.Max("abort_pct")).String(),
		"Histogram": fmt.Sprint(table.Histogram("abort_pct").Remarks()),
	} {
		for setting, e := range want {
			if e.caveat != "" && strings.Contains(text, e.caveat) != slices.Contains(left, setting) {
				t.Fatalf("%s: the %s of %q is wrong about %s:\n%s", what, form, left, e.caveat, text)
			}
		}
	}
}
