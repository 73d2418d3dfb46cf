package locks

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/internal/testenv"
)

// randomKnobs returns a setting in which about a fifth of the knobs differ from their defaults.
func randomKnobs(seed uint64) string {
	random := dist.NewStream(seed, "knobs")
	pick := func(values ...string) string { return values[random.Uint64n(uint64(len(values)))] }
	knobs := "lease=3s renew=1s holds=2 work=8s writes=9 until=3m loss=" + pick("0", "0.1")
	var o options
	for _, x := range append(o.ofClient(), o.ofServers()...) {
		value := pick(strings.Split(x.values, "|")...)
		switch x.field.(type) {
		case *int:
			value = pick("1", "2", "3")
		case *float64:
			value = "0.3"
		case *time.Duration, *dist.Dist, *signed, *timing, *timeout:
			value = pick("300ms", "3s", "12s")
		}
		if random.Uint64n(6) == 0 {
			knobs += " " + x.name + "=" + value
		}
	}
	knobs += pick(" lead=0s", " lead=1m",
		" lead=1m crash-every=exp(30s) downtime=4s pause-every=exp(15s) pause=exp(3s)")
	return knobs + pick("", "|at 9s crash P1; at 12s restart P1", " servers=1|at 9s crash svc; at 12s restart svc")
}

// runsAsCSV returns the measures and verdicts of a few runs.
func runsAsCSV(t *testing.T, f *protocol.Family, algorithm string, s protocol.Setting) (string, error) {
	runs, err := f.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{algorithm},
		Settings: []protocol.Setting{s}, Runs: 3, EachRun: true})
	if err != nil {
		return "", err
	}
	var b bytes.Buffer
	err = runs.WriteCSV(&b)
	return b.String(), err
}

func TestAbridgedLogsGiveTheSameTables(t *testing.T) {
	testenv.Slow(t)
	logged := Family
	logged.Title = "a modified family, which gets no shortcuts"
	compared := 0
	compare := func(algorithm, knobs string) {
		got, err := runsAsCSV(t, &Family, algorithm, setting(3, 0, knobs))
		if err != nil { // the knobs conflict
			return
		}
		compared++
		if want := frame.Must(runsAsCSV(t, &logged, algorithm, setting(3, 0, knobs))); got != want {
			t.Errorf("%s with %s:\nabridged\n%s\nlogged\n%s", algorithm, knobs, got, want)
		}
	}
	for _, a := range Family.Algorithms {
		compare(a.Name, "")
		compare(a.Name, "lead=10m crash-every=exp(5m) pause-every=exp(2m) pause=exp(20s) loss=0.02")
	}
	for seed := range seeds(200) {
		compare("plain", randomKnobs(seed))
	}
	if compared < 100 {
		t.Errorf("only %d settings were valid", compared)
	}
}

// Without this, the test above could compare two full logs.
func TestSweepsAbridgeTheirLogs(t *testing.T) {
	testenv.Slow(t)
	allocations := func(f *protocol.Family) float64 {
		return testing.AllocsPerRun(1, func() { frame.Must(runsAsCSV(t, f, "kubernetes", setting(3, 0, "lead=20m"))) })
	}
	logged := Family
	logged.Title = "a modified family, which gets no shortcuts"
	if abridged, full := allocations(&Family), allocations(&logged); abridged > full/2 {
		t.Errorf("%v allocations with abridged logs, and %v with full ones", abridged, full)
	}
}
