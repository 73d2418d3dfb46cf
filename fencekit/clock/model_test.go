package clock_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/internal/testenv"
)

func ExampleReading_Sub() {
	a, b := &clock.Model{Name: "A"}, &clock.Model{Name: "B"}
	a.Step(time.Second, -5*time.Second)
	fmt.Println(a.Read(2 * time.Second).Sub(a.Read(0)))
	fmt.Println(a.ReadMonotonic(2 * time.Second).Sub(a.ReadMonotonic(0)))
	fmt.Println(b.Read(time.Second).Sub(a.Read(0)))
	fmt.Println(a.Read(0).Sub(a.ReadMonotonic(0)))
	// Output:
	// -3s <nil>
	// 2s <nil>
	// 0s clock: 1s on the wall clock of "B" minus 0s on the wall clock of "A": must be readings of one clock
	// 0s clock: 0s on the wall clock of "A" minus 0s on the monotonic clock of "A": must be readings of one clock
}

// At 500 ppm a correction of 50 ms takes 100 s. The clock is also frozen for a second, and shows whole milliseconds.
func ExampleModel() {
	m := clock.Model{Clock: clock.Clock{Offset: 50 * time.Millisecond}, Tick: time.Millisecond,
		Freezes: []clock.Freeze{{At: 200 * time.Second, For: time.Second}}}
	m.Slew(0, -50*time.Millisecond, 500_000)
	for _, s := range []time.Duration{0, 1, 50, 100, 150, 300} {
		fmt.Print(m.Wall(s*time.Second).Sub(0)-s*time.Second, " ")
	}
	// Output: 50ms 49ms 25ms 0s 0s -1s
}

// Nanosecond by nanosecond, with rates so large that every rounding matters.
func TestOnlyAStepTakesAModelBack(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(300) {
		s := dist.NewStream(seed, "model")
		below := func(n uint64) time.Duration { return time.Duration(s.Uint64n(n)) }
		rate := func() clock.Rate { return clock.Rate(below(2e9+1) - 1e9) }
		walk, err := clock.RandomWalk(s.Uint64, 3e8, 9e8, 1+below(40), 20)
		m := clock.Model{Clock: clock.Clock{Offset: below(99) - 50, Drift: rate()}, Walk: walk, Tick: below(4),
			Triangle: clock.Triangle{Amplitude: rate(), Period: 4 + below(200)}, Freezes: []clock.Freeze{{At: below(300), For: below(50)}}}
		if err != nil || m.Validate() != nil {
			t.Fatal(err, m.Validate())
		}
		for at := time.Duration(1); at < 600; at++ {
			before := m.Wall(at - 1)
			if below(50) == 0 {
				m.Slew(at, below(99)-70, rate())
			}
			first, _ := m.WhenMonotonic(m.Monotonic(at))
			if m.Wall(at) < before || m.Monotonic(at) < m.Monotonic(at-1) || first > at || m.Monotonic(first) != m.Monotonic(at) {
				t.Fatalf("seed %d at %d: %d after %d; first shown at %d", seed, at, m.Wall(at), before, first)
			}
		}
	}
}

func TestWanderIsTheSumOfItsRates(t *testing.T) {
	up := func() uint64 { return math.MaxUint64 }
	walk, _ := clock.RandomWalk(up, 1000, 5000, 10*time.Second, 100)
	for _, c := range []struct {
		model clock.Model
		ppb   func(s float64) float64
	}{
		{clock.Model{Walk: walk}, func(s float64) float64 { return min(5000, 1000*math.Floor(s/10)) }},
		{clock.Model{Triangle: clock.Triangle{Amplitude: 8000, Period: 40 * time.Second}},
			func(s float64) float64 { return 8000 * math.Asin(math.Sin(s*math.Pi/20)) / (math.Pi / 2) }},
	} {
		sum := 0.0
		for s := range time.Duration(100) {
			if got := c.model.Wall(s*time.Second).Sub(0) - s*time.Second; math.Abs(float64(got)-sum) > 1.5 {
				t.Fatalf("after %d s: gained %v, want %.0f ns", s, got, sum)
			}
			sum += c.ppb(float64(s) + 0.5)
		}
	}
}
