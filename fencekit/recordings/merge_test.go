package recordings

import (
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

const twoHosts = `# recorded: 1h
start,host,duration_ms
2026-03-02T10:20:00.000Z,b,700
2026-03-02T10:00:00.000Z,a,1000
2026-03-02T10:00:01.020Z,a,2000
2026-03-02T10:00:01.500Z,b,300
2026-03-02T10:30:00.000Z,a,500
`

func TestEachHostIsARecording(t *testing.T) {
	const ms = time.Millisecond
	s, err := Load("a.csv", holding(twoHosts), 0)
	if err != nil {
		t.Fatal(err)
	}
	ten := time.Duration(time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC).UnixNano())
	got := []any{s.Durations, s.Hosts, s.Starts, s.Recorded, s.Merged.Durations, s.Merged.Starts, s.Merged.Recorded}
	want := []any{[]time.Duration{300 * ms, 700 * ms, 1000 * ms, 2000 * ms, 500 * ms}, []string{"b", "b", "a", "a", "a"},
		[]time.Duration{ten + 1500*ms, ten + 20*time.Minute, ten, ten + 1020*ms, ten + 30*time.Minute}, 2 * time.Hour,
		[]time.Duration{300 * ms, 700 * ms, 3020 * ms, 500 * ms},
		[]time.Duration{ten + 1500*ms, ten + 20*time.Minute, ten, ten + 30*time.Minute}, 2*time.Hour - 20*ms}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestOnlyPausesAreMerged(t *testing.T) {
	for parameter, want := range map[string]int{"pause": 4, "P1.pause": 4, "wire": 5, "work": 5} {
		d, err := ParserFor(parameter, holding(twoHosts)).Parse("file(a.csv)")
		if err != nil || len(d.Merged().Recordings()[0].Durations) != want {
			t.Errorf("%s: got %v, %v; want %d durations", parameter, d.Recordings(), err, want)
		}
	}
	jobs, err := LoadSections("a.csv", holding(twoHosts), 0)
	if err != nil || jobs.Rate() != 5.0/3600 {
		t.Errorf("jobs share the recorded time: got a rate of %v, %v", jobs.Rate(), err)
	}
}

// The table is written from known bursts, so the right answer does not depend on how they are found.
func TestASimulationAndAdviseSeeTheSameBursts(t *testing.T) {
	for seed := range uint64(20) {
		r := rand.New(rand.NewPCG(seed, 1))
		var rows []string
		var want []time.Duration
		for host := range 3 {
			at := 0
			for range 20 {
				at += 100 + r.IntN(5000)
				begin, gap := at, 0
				for range 1 + r.IntN(3) {
					length := 60 + r.IntN(900)
					start := time.UnixMilli(1772445600000 + int64(at+gap)).UTC()
					rows = append(rows, fmt.Sprintf("%s,h%d,%d", start.Format(time.RFC3339Nano), host, length))
					at, gap = at+gap+length, r.IntN(50)
				}
				want = append(want, time.Duration(at-begin)*time.Millisecond)
			}
		}
		r.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		open := holding("# recorded: 3m\nstart,host,pause_ms\n" + strings.Join(rows, "\n"))
		drawn, err := Load("a.csv", open, 0)
		stops, stopsErr := LoadPauses("a.csv", open, 0)
		if err != nil || stopsErr != nil {
			t.Fatal(err, stopsErr)
		}
		var advised []time.Duration
		elapsed := drawn.Merged.Recorded
		for _, p := range stops.Processes {
			for s := range p.Stretches(func(s *Stop) time.Duration { return s.Most }) {
				advised, elapsed = append(advised, s.Length), elapsed+s.Length
			}
		}
		for _, got := range [][]time.Duration{drawn.Merged.Durations, advised} {
			if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
				t.Errorf("seed %d: got %v, want %v", seed, got, want)
			}
		}
		if elapsed != stops.Over {
			t.Errorf("seed %d: a simulation has %v, and advise %v", seed, elapsed, stops.Over)
		}
	}
}

func TestRotatedLogsAreOneDistributionWithTheirDates(t *testing.T) {
	t.Chdir(t.TempDir())
	const line = "[2026-03-02T10:0%d:00.000+0100][%d.000s][info][gc] GC(%d) Pause Young (Normal) 9M->3M(20M) %d.000ms\n"
	for i, name := range []string{"gc.log.1", "gc.log"} {
		if err := os.WriteFile(name, fmt.Appendf(nil, line, i, 30+60*i, i, 250*(i+1)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s, err := Load("gc.log*", Open, 0)
	if err != nil {
		t.Fatal(err)
	}
	second := time.Unix(0, int64(s.Starts[1])).UTC().Format(time.RFC3339Nano)
	if fmt.Sprint(s.Durations) != "[250ms 500ms]" || second != "2026-03-02T09:00:59.5Z" {
		t.Errorf("got %v, the second from %s", s.Durations, second)
	}
}

func TestAClassHistogramDoesNotHideItsCollection(t *testing.T) {
	const histogram = "[Class Histogram (before full gc):\n num     #instances         #bytes  class name\n" +
		"   1:        900000       72000000  [B\n   2:        400000        9600000  [[I\n" +
		"Total       1300000       81600000\n, 3.0000000 secs]\n"
	const sizes = "[PSYoungGen: 6000K->0K(60000K)] 136000K->80000K(200000K), 31.0000000 secs]\n"
	for text, want := range map[string]string{
		"20.000: [Full GC (Ergonomics) 20.000: " + histogram + sizes:      "[31s]",
		"20.000: " + histogram + "23.000: [Full GC (Ergonomics) " + sizes: "[3s 31s]",
	} {
		s, err := Load("gc.log", holding(text), 0)
		if err != nil || fmt.Sprint(s.Durations) != want || s.Omitted != nil {
			t.Errorf("got %v, %v, %v; want %s", s.Durations, s.Omitted, err, want)
		}
	}
}
