package locks

import (
	"testing"
	"time"

	"fence/fencekit/protocol"
)

// BenchmarkLeader measures the preset kubernetes as a sweep runs it, with all measures and verdicts. One operation is a
// run with lead=1h, which simulates 1.1 hours. scripts/race.sh compares it with SimPy.
func BenchmarkLeader(b *testing.B) {
	for _, c := range []struct{ name, knobs string }{{"idle", "write-every=0s"}, {"writing", "write-every=1s"}} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			_, err := Family.Costs(b.Context(), protocol.CostOptions{Algorithms: []string{"kubernetes"},
				Settings: []protocol.Setting{setting(3, 0, "lead=1h "+c.knobs)}, Runs: b.N, Judged: true})
			if err != nil {
				b.Fatal(err)
			}
			b.ReportMetric(leadTimes{lead: time.Hour}.leadEnd().Hours()*float64(b.N)/b.Elapsed().Seconds(), "hours/s")
		})
	}
}
