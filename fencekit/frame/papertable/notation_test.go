package papertable

import (
	"math"
	"slices"
	"testing"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

func TestAColumnHasOneNotation(t *testing.T) {
	nan, inf := math.NaN(), math.Inf(1)
	for _, c := range []struct {
		rows []estimate
		want []string
	}{
		{[]estimate{{1.3e-4, 1e-4, 1.6e-4}, {7.8e-5, 5.6e-5, 1.04e-4}, {0, 0, 2.01e-4}, {2e-3, nan, nan}},
			[]string{"1.3 [1.0, 1.6] × 10⁻⁴", "7.8 [5.6, 10.4] × 10⁻⁵", "< 2.1 × 10⁻⁴", "2 × 10⁻³"}},
		{[]estimate{{1.9e-8, 1.8e-8, 7.8e-4}, {3.4e-11, 3.1e-11, 3.8e-11}},
			[]string{"1.9 × 10⁻⁸ [1.8 × 10⁻⁸, 7.8 × 10⁻⁴]", "3.4 [3.1, 3.8] × 10⁻¹¹"}},
		{[]estimate{{25.3, 24, 26.6}, {0, 0, 6e-5}}, []string{"25.3 [24.0, 26.6]", "< 0.000060"}},
		{[]estimate{{47, 43, 52}, {1.5, 1.2, 1.8}, {3.4e-11, 3.1e-11, 3.8e-11}},
			[]string{"4.7 [4.3, 5.2] × 10¹", "1.5 [1.2, 1.8]", "3.4 [3.1, 3.8] × 10⁻¹¹"}},
		{[]estimate{{inf, 1.79, nan}, {inf, 1.79, inf}, {nan, 250, nan}, {-inf, nan, -1.79}, {inf, nan, nan}},
			[]string{"> 1.7", "> 1.7", "> 250", "< -1.7", "∞"}},
	} {
		column := func(name string, cell func(estimate) float64) frame.Column {
			return frame.ColumnOf(name, c.rows, cell).WithRole(frame.Role{Kind: frame.RoleRate, Level: 0.95})
		}
		table := tableOf(nil, column("x", func(e estimate) float64 { return e.value }),
			column("x_low", func(e estimate) float64 { return e.low }),
			column("x_high", func(e estimate) float64 { return e.high }))
		if got := sliceutil.Map(table.Rows, func(row []string) string { return row[0] }); !slices.Equal(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
