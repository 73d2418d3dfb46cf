package study

import (
	"strings"
	"testing"

	"fence/fencekit/locks"
)

func TestLeastEvaluatesExpressions(t *testing.T) {
	const common = "sources=none work=1900ms postures=check trials=5 "
	for _, c := range []struct {
		words, condition string
		want             []float64
	}{
		{"margin=lease/2,lease/10", "abort_pct>50", []float64{1500}},
		{"margin=lease/2,lease/10", "abort_pct=min", []float64{300}},
		{"lease=2s,3s margin=lease/2,lease/10", "abort_pct>50", []float64{200, 1500}},
		{"lease=2s,3s,5s margin=300ms,lease/10", "abort_pct>=0", []float64{200, 300, 300}},
		{"lease=2s,3s gap=lease/10 margin=2*gap,gap/2", "abort_pct>=0", []float64{100, 150}},
		{"lease=3s,5s margin=lease/2,lease/10 versus=margin:lease/10", "abort_pct_diff<=0", []float64{300, 500}},
	} {
		table := sweepWith(common + c.words)
		for _, table := range []Table{table, savedAndRead(t, table)} {
			checkClose(t, c.words, table.Least("margin", c.condition).column("margin").Floats(), c.want)
		}
	}
	found := SweepFamily(&locks.Family, "algorithm=plain", "lease=2s,4s", "renew=lease/2,lease/4", "lead=5s", "runs=2").
		Least("renew", "runs>0")
	checkClose(t, "in a family", found.Plot("lease", "renew").y.column.Floats(), []float64{500, 1000})
	if got := found.column("remark").Text(0); got != "renew = lease/4" {
		t.Errorf("the remark is %q", got)
	}
	pooled := sweepWith(common + "lease=2s,3s margin=lease/2,lease/10").GroupBy("margin").Mean("abort_pct")
	if got := mistake(func() { pooled.Least("margin", "abort_pct>50") }); !strings.Contains(got, "no smallest value") {
		t.Errorf("without the lease: %q", got)
	}
}
