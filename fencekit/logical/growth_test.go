package logical_test

import (
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/internal/testenv"
)

// What a message has to carry. Only who speaks with few has small stamps.
func ExampleGrowth() {
	f, err := logical.Growth(logical.GrowthConfig{Participants: []int{4, 16, 64, 256}, Messages: 20, Seed: 1})
	if err != nil {
		fmt.Println(err)
		return
	}
	f = frame.Must(f.Select("workload", "participants", "dense_bytes", "sparse_components", "sparse_bytes", "sparse_full_pct"))
	fmt.Println(f)
	// Output:
	// workload  participants  dense_bytes  sparse_components  sparse_bytes  sparse_full_pct
	// ring                 4           32              3.925         62.80            96.25
	// ring                16          128             15.625        250.00            95.31
	// ring                64          512             62.425        998.80            95.08
	// ring               256         2048            249.625       3994.00            95.02
	// pairs                4           32              3.825         61.20            92.50
	// pairs               16          128             13.831        221.30            72.19
	// pairs               64          512             48.855        781.69            55.47
	// pairs              256         2048            176.236       2819.78            40.88
	// teams                4           32              3.675         58.80            83.75
	// teams               16          128              7.112        113.80             0.00
	// teams               64          512              7.206        115.30             0.00
	// teams              256         2048              7.099        113.59             0.00
}

// A ring by hand: in its first round participant i sends with i+1 components, and then always with all.
func TestGrowthOfARing(t *testing.T) {
	const n, rounds = 10, 3
	f, err := logical.Growth(logical.GrowthConfig{Participants: []int{n}, Messages: rounds})
	if err != nil {
		t.Fatal(err)
	}
	first := 0
	for i := range n {
		first += i + 1
	}
	mean := float64(first+(rounds-1)*n*n) / (rounds * n)
	full := 100 * float64(1+(rounds-1)*n) / (rounds * n)
	for column, want := range map[string]float64{
		"dense_bytes": 80, "lamport_bytes": 8, "sparse_components": mean, "sparse_bytes": 16 * mean, "sparse_full_pct": full,
	} {
		if got := frame.Must(frame.Cell[float64](f, column, 0)); got != want {
			t.Errorf("%s: got %v, want %v", column, got, want)
		}
	}
}

// Teams bound what their stamps hold, whatever the number of participants, also where the last team is a team of one.
func TestGrowthOfTeams(t *testing.T) {
	testenv.Slow(t)
	var numbers []int
	for n := 2; n <= 40; n++ {
		numbers = append(numbers, n)
	}
	f, err := logical.Growth(logical.GrowthConfig{Participants: numbers, Messages: 100, Seed: 3})
	if err != nil {
		t.Fatal(err)
	}
	f = frame.Must(frame.Where(f, "workload", func(w string) bool { return w == "teams" }))
	for i, mean := range frame.Must(frame.Col[float64](f, "sparse_components")) {
		if most := float64(min(numbers[i], 9)); mean > most || mean < 1 {
			t.Errorf("%d participants: %v components, want at most %v", numbers[i], mean, most)
		}
	}
}

func TestGrowthErrors(t *testing.T) {
	_, err := logical.Growth(logical.GrowthConfig{Participants: []int{1, 2000}})
	if err == nil || strings.Count(err.Error(), "must be") != 3 {
		t.Errorf("got %v, want three fields", err)
	}
	if _, err := logical.Growth(logical.GrowthConfig{Messages: 1}); err == nil {
		t.Error("no participants: no error")
	}
}
