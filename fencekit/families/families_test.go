package families_test

import (
	"fmt"
	"runtime/debug"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/internal/unmodified"
)

func Example() {
	fmt.Println(families.Named("mutex").Title)
	// Output:
	// mutual exclusion
}

// TestFamilies holds every algorithm to what it promises, and sees it break what it does not.
func TestFamilies(t *testing.T) {
	testenv.Slow(t)
	for _, f := range families.All {
		t.Run(f.Name, func(t *testing.T) {
			seeds := 30
			if f.Name == "locks" { // its twenty algorithms are presets of one, which its own tests run with many seeds
				seeds = 1
			}
			if err := f.Check(t.Context(), seeds); err != nil {
				t.Error(err)
			}
		})
	}
}

// Costs are counted on all cores, so no algorithm may share state between its runs. This is for the race detector too.
//
//testenv:race
func TestRunsSideBySide(t *testing.T) {
	testenv.Slow(t)
	for _, f := range families.All {
		options := protocol.CostOptions{Algorithms: f.AlgorithmNames(), Settings: protocol.Sizes(3), Runs: 4, Judged: true}
		first, err := f.Costs(t.Context(), options)
		if again, _ := f.Costs(t.Context(), options); err != nil || !frame.Equal(first, again) {
			t.Errorf("%s: costs differ from one count to the next: %v", f.Name, err)
		}
		twin := frame.Must(frame.Col[bool](first, "twin"))
		for i, pct := range frame.Must(frame.Col[float64](first, "violated_pct")) {
			if pct > 0 && !twin[i] {
				t.Errorf("%s/%s breaks a promise where nothing goes wrong", f.Name, f.Algorithms[i].Name)
			}
		}
		if !unmodified.Is(f.Name, f) {
			t.Errorf("%s: its sweeps are never kept: it must call unmodified.Note, and not change", f.Name)
		}
	}
}

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // the heap is small, and collecting it took a fifth of the time
	m.Run()
}

// A common word alone does not make a log one of these families.
func TestFamiliesOfLogsThatNameNone(t *testing.T) {
	for text, want := range map[string]string{
		"0 | A | announce\n1 | A | snapshot\n2 | db | applied | by=A token=2":        "[lease]",
		"0 | A | begin | span=active\n1 | B | begin | span=active\n2 | M | announce": "[termination]",
		"0 | A | send | msg=m\n1 | A | snapshot":                                     "[cut]",
	} {
		if got := audit.FamiliesOf(frame.Must(trace.Read(strings.NewReader(text)))); fmt.Sprint(got) != want {
			t.Errorf("%q: got %v, want %s", text, got, want)
		}
	}
}

// TestFamilies throws 30 combinations of faults at each algorithm. This throws a thousand, in make long.
func TestManyFaults(t *testing.T) {
	if !testenv.Long() {
		t.Skip("takes minutes; set FENCE_TESTS=long")
	}
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			t.Run(f.Name+"/"+a.Name, func(t *testing.T) {
				t.Parallel()
				if found := frame.Must(f.Strain(t.Context(), a.Name, 1000)); found != nil {
					t.Errorf("fence run %s/%s %s: %v", f.Name, a.Name, found.Setting.Flags(), found.Verdict)
				}
			})
		}
	}
}
