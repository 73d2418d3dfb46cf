package papertable

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestChosenAndAutomaticDecimalsRoundAlike(t *testing.T) {
	for n := 5; n < 9000; n += 10 {
		x := float64(n) / 1e4
		if automatic, chosen := formatFixed(x, 3), withDecimals(x, 3, math.Round); automatic != chosen {
			t.Fatalf("%v is %s, but %s with chosen decimals", x, automatic, chosen)
		}
	}
}

// In a right-aligned column, the units digits line up if the same characters follow each.
func TestEstimatesLineUp(t *testing.T) {
	cells := []string{"0", "4.524 [4.462, 4.585]", "12,350 [12,000, 12,690]", "**-0.01 [-0.2, 0.1]**", "< 0.002",
		"25.3 ± 1.3", "5.3 [1.5, ∞]"}
	r := rand.New(rand.NewPCG(1, 2))
	for range 50 {
		table := &Table{Head: []string{"y"}, Right: []bool{true}}
		for _, i := range r.Perm(len(cells))[:3] {
			table.Rows = append(table.Rows, []string{cells[i]})
		}
		var tails []string
		for row, pad := range table.padding(0) {
			tail := []rune(strings.TrimLeft(strings.TrimPrefix(table.typeset(0)[1+row], "< "), "−0123456789,") + pad)
			tail = []rune(digit.ReplaceAllString(string(tail), "0"))
			slices.Sort(tail)
			tails = append(tails, string(tail))
		}
		if len(slices.Compact(tails)) != 1 {
			t.Errorf("%q: the units digits are followed by %q", table.Rows, tails)
		}
	}
}

func TestDashesAndWordsLineUpWithTheEstimates(t *testing.T) {
	table := &Table{Head: []string{"y"}, Right: []bool{true}}
	for _, cell := range []string{"12.5 [10.1, 14.9]", "0", missing, "baseline", "not reached in any trial"} {
		table.Rows = append(table.Rows, []string{cell})
	}
	want := []string{"", ".0 [00.0, 00.0]", ".0 [00.0, 00.0]", ".0, 00.0]", ""}
	if got := table.padding(0); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
