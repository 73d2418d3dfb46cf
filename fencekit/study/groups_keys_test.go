package study

import (
	"math"
	"math/rand/v2"
	"testing"

	"fence/fencekit/frame"
)

func TestHostsOfOneRunAreNoRepetitions(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var runs, hosts []int64
	var latencies []float64
	for i := range int64(5 * 10 * 20) {
		runs = append(runs, i%5)
		hosts = append(hosts, i/5%10)
		latencies = append(latencies, 8+float64(i%5)+r.NormFloat64()/10)
	}
	rows := From(frame.Must(frame.New(frame.Ints("run", runs), frame.Ints("host", hosts),
		frame.Floats("latency", latencies))))
	got := rows.GroupBy("run", "host").Mean("latency").GroupBy().Mean("latency").Frame().Limits("latency", 0)
	// Student's interval for the means 8, 9, 10, 11 and 12 is 10 ± 1.96.
	if math.Abs(got.Low-8.04) > 0.05 || math.Abs(got.High-11.96) > 0.05 {
		t.Errorf("got %v, want the interval over the five runs", got)
	}
}

func TestDurationsAreNoClocks(t *testing.T) {
	for _, name := range []string{"backend_time_ms", "send_time_ms", "update_time_ms", "response_time_ms"} {
		r := rand.New(rand.NewPCG(1, 2))
		var parts, totals []float64
		for range 300 {
			part := r.ExpFloat64()
			parts = append(parts, part)
			totals = append(totals, part+r.Float64())
		}
		rows := From(frame.Must(frame.New(frame.Floats(name, parts), frame.Floats("total_ms", totals))))
		alone := From(frame.Must(frame.New(frame.Floats("total_ms", totals))))
		got := rows.Sort(name).GroupBy().Mean("total_ms").Frame().Limits("total_ms", 0)
		want := alone.GroupBy().Mean("total_ms").Frame().Limits("total_ms", 0)
		if math.Abs(got.High-want.High) > 1e-9 {
			t.Errorf("beside %s, the interval is %v, want %v", name, got, want)
		}
	}
}
