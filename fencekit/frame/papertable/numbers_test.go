package papertable

import (
	"math"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

func TestIntervals(t *testing.T) {
	for _, c := range []struct {
		e                   estimate
		brackets, plusMinus string // plusMinus is empty if the interval is asymmetric
	}{
		{estimate{25.31, 24.02, 26.6}, "25.3 [24.0, 26.6]", "25.3 ± 1.3"},
		{estimate{0.0321049, 0.0271, 0.0371}, "0.032 [0.027, 0.037]", "0.0321 ± 0.0050"},
		{estimate{99.951, 99.931, 99.971}, "99.95 [99.93, 99.97]", "99.951 ± 0.020"},
		{estimate{12345.6, 12000.2, 12691}, "12,350 [12,000, 12,690]", "12,346 ± 345"},
		{estimate{-0.008, -0.012, -0.004}, "-0.0080 [-0.012, -0.0040]", "-0.0080 ± 0.0040"},
		{estimate{0.00025, 0.0000063, 0.00139}, "0.00025 [0.000006, 0.0014]", ""}, // one event
		{estimate{0, 0, 0.00075}, "0 [0, 0.00075]", ""},                           // none
		{estimate{2.5e-7, 1.1e-7, 3.9e-7}, "2.5 [1.1, 3.9] × 10⁻⁷", "(2.5 ± 1.4) × 10⁻⁷"},
		{estimate{2.8e-10, 0, 0.006}, "2.8 × 10⁻¹⁰ [0, 0.0060]", ""},
		{estimate{1e-18, 2e-19, 3e-9}, "1 × 10⁻¹⁸ [2 × 10⁻¹⁹, 3 × 10⁻⁹]", ""},
		{estimate{1, 0.01, 2.05}, "1.0 [0.01, 2.1]", ""}, // 1 ± 1.05 would include zero
		{estimate{2.762, 1.771, 249.207}, "2.8 [1.8, 250]", ""},
		{estimate{1234.5, 61.7, 18765}, "1,200 [60, 19,000]", ""},
		{estimate{1e-18, -0.01, 0.02}, "0 [-0.010, 0.020]", ""},
		{estimate{5.25, 1.5, math.Inf(1)}, "5.3 [1.5, ∞]", ""},
	} {
		n := notationOf([]float64{c.e.size()})
		if got := c.e.inBrackets(n, uneven); got != c.brackets {
			t.Errorf("%v: got %q, want %q", c.e, got, c.brackets)
		}
		got := ""
		if c.e.isSymmetric() {
			got = c.e.plusMinus(n, uneven)
		}
		if got != c.plusMinus {
			t.Errorf("%v: got %q, want %q", c.e, got, c.plusMinus)
		}
	}
}

// readBack returns the numbers of a cell. A power of ten after a bracket applies to all of them.
func readBack(t *testing.T, cell string) (numbers []float64) {
	body := strings.NewReplacer(",", "", " × 10", "e", "⁻", "-", "⁰", "0", "¹", "1", "²", "2", "³", "3", "⁴", "4",
		"⁵", "5", "⁶", "6", "⁷", "7", "⁸", "8", "⁹", "9").Replace(cell)
	power := ""
	if end := strings.LastIndexAny(body, ")]"); end >= 0 {
		body, power = body[:end], body[end+1:]
	}
	for _, text := range regexp.MustCompile(`-?[0-9.]+(e-?[0-9]+)?`).FindAllString(body, -1) {
		x, err := strconv.ParseFloat(text+power, 64)
		if err != nil {
			t.Fatalf("%q: %v", cell, err)
		}
		numbers = append(numbers, x)
	}
	return numbers
}

func TestRoundingNeverHidesAnInterval(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		value := random.NormFloat64() * math.Pow10(random.IntN(40)-20)
		half := math.Abs(value) * math.Pow(10, 1-6*random.Float64())
		e := estimate{value, value - half, value + half}
		n := notation(random.IntN(3))
		got := readBack(t, e.inBrackets(n, uneven))
		for i, want := range []float64{e.value, e.low, e.high} {
			if math.Abs(got[i]-want) > 0.51*half || got[1] >= got[2] {
				t.Fatalf("%v is written as %s", e, e.inBrackets(n, uneven))
			}
		}
		got = readBack(t, e.plusMinus(n, uneven))
		if math.Abs(got[0]-value) > 0.051*half || math.Abs(got[1]-half) > 0.051*half {
			t.Fatalf("%v is written as %s", e, e.plusMinus(n, uneven))
		}
	}
}

func TestRoundingErrorIsNoInterval(t *testing.T) {
	for e, want := range map[estimate]bool{
		{1.87179487, 1.87179486, 1.87179488}: false,
		{1.87179, 1.87178, 1.87180}:          true,
		{99.999995, 99.999994, 99.999996}:    true,
		{1e9, 1e9 - 1, 1e9 + 1}:              true,
	} {
		if got := e.hasInterval(); got != want {
			t.Errorf("%v: got %v, want %v", e, got, want)
		}
	}
}
