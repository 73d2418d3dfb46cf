package study

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"fence/fencekit/frame"
)

// BenchmarkMeanWithDates measures the test for a time series, which must put independent rows in the order of their
// dates. The table without dates shows what the mean alone costs.
func BenchmarkMeanWithDates(b *testing.B) {
	const rows = 200_000
	r := rand.New(rand.NewPCG(3, 4))
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	var dates, sites []string
	var waits []float64
	for range rows {
		dates = append(dates, start.Add(time.Duration(r.IntN(300*86400))*time.Second).Format(time.DateTime))
		sites = append(sites, fmt.Sprint("site-", r.IntN(10)))
		waits = append(waits, r.ExpFloat64())
	}
	site := frame.Strings("site", sites)
	wait := frame.Floats("wait", waits)
	for name, table := range map[string]Table{
		"with":    From(frame.Must(frame.New(frame.Strings("date", dates), site, wait))),
		"without": From(frame.Must(frame.New(site, wait))),
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				table.GroupBy("site").Mean("wait")
			}
		})
	}
}
