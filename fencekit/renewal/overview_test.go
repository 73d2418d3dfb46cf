package renewal

import (
	"strings"
	"testing"

	"fence/fencekit/recordings"
	"fence/internal/testenv"
)

func TestOverview(t *testing.T) {
	testenv.Slow(t)
	defaults := func(*Lease) {}
	for _, c := range []struct {
		name   string
		change func(*Lease)
		want   string
	}{
		{"kubernetes", defaults, "typically takes 16.5 s, and 23.8 s at worst. The lease survives pauses below 10 s"},
		{"kubernetes", func(l *Lease) { l.Timeout = 2 * second }, "12 s if requests wait, and outages below 8 s"},
		{"kubernetes", func(l *Lease) { l.Deadline = 0 }, "outages below 13 s if requests wait"},
		{"openshift", defaults, "107 s if requests wait, and outages below 104 s"},
		{"consul", defaults, "22.5 s if requests wait, and no outage"},
		{"consul", func(l *Lease) { l.ClientOption = "monitor-retries" }, "and outages below 8 s"},
		{"zookeeper", func(l *Lease) { l.Deadline = 35 * second }, "pauses below 26.6 s"},
		{"kafka", func(l *Lease) { l.MaxSection = 20 * second }, "pauses below 10 s"},
		{"shedlock", defaults, "pauses below 8 min"},
	} {
		l := preset(t, c.name)
		c.change(&l)
		overview := l.takeoverTimes(l.typicalTakeover()) + ". " + strings.Join(l.survivedFaults(), " ")
		says(t, overview, c.want)
	}
}

func TestAdviceNamesTheKindOfOutage(t *testing.T) {
	testenv.Slow(t)
	a := advise(t, Question{Lease: preset(t, "consul"), Outages: year(0, 4*second), Target: 3, OutageKind: "hold"})
	says(t, strings.Join(append(a.Answer(), a.Proposed.Settings()...), " "), "depends on the kind of outage",
		"(--outage-kind lose), the lease is lost about once a year", "MonitorRetries: 8")
}

// Consul's client survives a stall of 4 s, but no failed request.
func TestOutagesAreOfTheWorstKindUnlessKnown(t *testing.T) {
	load := func(text string) recordings.Stops {
		s, err := recordings.LoadOutages("a", holding(text), Year)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	table := load("outage_s\n4\n")
	fsyncs := load(`{"level":"warn","ts":"2026-03-01T10:00:00.000Z","caller":"wal/wal.go:805",` +
		`"msg":"slow fdatasync","took":"5s","expected-duration":"1s"}` + "\n")
	histogram := load(`etcd_disk_wal_fsync_duration_seconds_bucket{le="4"} 1` + "\n" +
		`etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 1` + "\n")
	collections := load("[100.000s][info][gc] GC(0) Pause Full 4000.000ms\n")
	for name, c := range map[string]struct {
		outages []recordings.Stops
		kind    string
		want    float64
	}{
		"a table":             {[]recordings.Stops{table}, "", 1},
		"a table of stalls":   {[]recordings.Stops{table}, "hold", 0},
		"slow fsyncs":         {[]recordings.Stops{fsyncs}, "", 0},
		"their histogram":     {[]recordings.Stops{histogram}, "", 0},
		"a server's pauses":   {[]recordings.Stops{collections}, "", 0},
		"fsyncs, with a kind": {[]recordings.Stops{fsyncs}, "lose", 1},
		"fsyncs and a table":  {[]recordings.Stops{fsyncs, table}, "", 1},
	} {
		a := roughAdvice(t, "consul", Question{Outages: c.outages, OutageKind: c.kind})
		checkAbout(t, name, a.Options[0].Lost.Estimate, c.want)
		if got, want := a.AssumesFailingRequests(), c.kind == "" && c.want > 0; got != want {
			t.Errorf("%s: AssumesFailingRequests() = %v, want %v", name, got, want)
		}
	}
}
