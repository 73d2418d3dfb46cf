package families_test

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"testing"

	"fence/fencekit/dist"
	"fence/fencekit/families"
	"fence/fencekit/internal/simlog"
	"fence/fencekit/mutex"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// drawFaults returns knobs with a random selection of faults.
func drawFaults(s *dist.Stream) map[string]string {
	knobs := map[string]string{"until": "2s"}
	faults := []string{
		"at %[2]dms crash P1",
		"at %dms partition P1 <-> P2; at %dms heal",
		"at %dms hold P2 -> P1; at %dms release",
		"at %dms pause P1 for %dms",
		"at %dms lose 0.2 for %dms",
		"at %dms crash P2; at %dms restart P2",
		"at %dms duplicate 0.3 for %dms",
	}
	for _, fault := range faults {
		if s.Uint64n(4) == 0 {
			start := s.Uint64n(60)
			knobs["fault"] += fmt.Sprintf(fault+";", start, start+1+s.Uint64n(60))
		}
	}
	if s.Uint64n(4) == 0 {
		knobs["delay"] = "2ms"
	}
	return knobs
}

// judgement returns the verdicts, with their sentences and witnesses, and the measures of a log.
func judgement(f *protocol.Family, l *trace.Log) string {
	text := fmt.Sprintf("%#v", f.Judge(l, true))
	for _, m := range f.Measures {
		text += fmt.Sprintf("\n%s = %v", m.Name, m.Of(l))
	}
	return text
}

// A log in reused memory equals one in new memory, and the shortcuts judge it as the general path does.
func TestShortcutsAgreeWithTheGeneralPath(t *testing.T) {
	testenv.Slow(t)
	seeds := uint64(60)
	if testenv.Short() {
		seeds = 8
	}
	var buffer simlog.Buffer
	reusing := simlog.NewContext(t.Context(), &buffer)
	for _, name := range []string{"mutex", "multicast", "txn", "commit"} {
		f := families.Named(name)
		for _, a := range f.Algorithms {
			for seed := range seeds {
				random := dist.NewStream(seed, a.Name)
				knobs := drawFaults(&random)
				s := protocol.Setting{N: 2 + int(random.Uint64n(5)), Seed: seed, Knobs: knobs}
				if f == &mutex.Family {
					s.Knobs["load"] = []string{"1.0", "0.5", "0.1"}[random.Uint64n(3)]
				}
				c, err := f.Config(a.Name, s)
				if err != nil {
					t.Fatal(err)
				}
				c.MaxEvents = 2000 // duplicates multiply a token without end
				fresh, err := f.RunConfig(t.Context(), c)
				if err != nil {
					t.Fatal(err)
				}
				reused, err := f.RunConfig(reusing, c)
				if err != nil {
					t.Fatal(err)
				}
				if !reflect.DeepEqual(reused.Log.Events, fresh.Log.Events) {
					t.Fatalf("%s/%s %s: the log in reused memory differs", name, a.Name, s.Flags())
				}
				attached := buffer.Attach(reused.Log)
				if len(simlog.Links(attached)) != len(attached.Events) || simlog.Links(fresh.Log.Frozen()) != nil {
					t.Fatalf("%s/%s %s: only the attached log must have links", name, a.Name, s.Flags())
				}
				if got, want := judgement(f, attached), judgement(f, fresh.Log); got != want {
					t.Fatalf("%s/%s %s:\ngot  %s\nwant %s", name, a.Name, s.Flags(), got, want)
				}
			}
		}
	}
}

// Every built-in family has the same costs as a modified copy, which gets neither reused memory nor shortcuts.
func TestCostsAreTheSameWithoutReuse(t *testing.T) {
	for _, f := range families.All {
		modified := *f
		modified.Notebook = "another"
		var tables [2]bytes.Buffer
		for i, family := range []*protocol.Family{f, &modified} {
			options := protocol.CostOptions{Settings: protocol.Sizes(3), Runs: 3, EachRun: true}
			costs, err := family.Costs(t.Context(), options)
			if err != nil {
				t.Fatal(err)
			}
			if err := costs.WriteCSV(&tables[i]); err != nil {
				t.Fatal(err)
			}
		}
		if got, want := tables[0].String(), tables[1].String(); got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", f.Name, got, want)
		}
	}
}

func TestAMeasureMayKeepItsLog(t *testing.T) {
	var mu sync.Mutex
	var kept []*trace.Log
	keep := func(r *sim.Result) float64 {
		mu.Lock()
		defer mu.Unlock()
		kept = append(kept, r.Log)
		return 0
	}
	f := mutex.Family
	f.Measures = append(slices.Clone(f.Measures), protocol.Measure{Name: "kept", OfRun: keep})
	const algorithm, runs = "lamport-queue", 20
	options := protocol.CostOptions{Algorithms: []string{algorithm}, Settings: protocol.Sizes(3), Runs: runs}
	if _, err := f.Costs(t.Context(), options); err != nil || len(kept) != runs {
		t.Fatalf("kept %d logs, want %d; error %v", len(kept), runs, err)
	}
	for _, l := range kept {
		again, err := f.Run(t.Context(), algorithm, protocol.Setting{N: 3, Seed: l.Header.Seed})
		if err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(l.Events, again.Log.Events) {
			t.Errorf("the log of seed %d was overwritten", l.Header.Seed)
		}
	}
}
