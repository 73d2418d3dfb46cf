package chart

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

func randomPositions(r *rand.Rand) (positions []float64) {
	scale, distinct := math.Pow10(r.IntN(5)-2), 1+r.IntN(60)
	odd := []float64{0, -scale, math.NaN(), math.Inf(1), scale / 1000}[:r.IntN(6)]
	for range r.IntN(200) {
		if len(odd) > 0 && r.IntN(20) == 0 {
			positions = append(positions, odd[r.IntN(len(odd))])
		} else {
			positions = append(positions, scale*float64(1+r.IntN(distinct)))
		}
	}
	return positions
}

func TestCondensedAxisHasTheSameRangeAndTicks(t *testing.T) {
	for seed := range uint64(3000) {
		r := rand.New(rand.NewPCG(seed, 0))
		settings := Axis{Log: r.IntN(2) == 0, Percent: r.IntN(2) == 0, Baseline: r.IntN(2) == 0, TicksAtValues: true}
		if r.IntN(2) == 0 {
			settings.From = r.Float64()
			settings.To = settings.From + math.Pow10(r.IntN(4)-1)
		}
		draw := func() Axis {
			a := settings
			a.Values = Finite(randomPositions(r))
			a.Lows = randomPositions(r)
			a.Include = randomPositions(r)
			a.Auxiliary = randomPositions(r)
			return a
		}
		whole := draw()
		condensed := whole
		condensed.condense()
		if r.IntN(2) == 0 {
			other := draw()
			whole.Share(other)
			other.condense()
			condensed.Share(other)
		}
		low, high := condensed.Range(true)
		if wantLow, wantHigh := whole.Range(true); low != wantLow || high != wantHigh {
			t.Fatalf("seed %d: the range is [%v, %v], want [%v, %v]", seed, low, high, wantLow, wantHigh)
		}
		if got, want := condensed.tickValues(false), whole.tickValues(false); !slices.Equal(got, want) {
			t.Fatalf("seed %d: the ticks are at %v, want %v", seed, got, want)
		}
	}
}

func TestCondensedAxisHasFewPositions(t *testing.T) {
	var a Axis
	for i := range 10_000 {
		a.Values = append(a.Values, float64(1+i))
	}
	a.Lows, a.Include, a.Auxiliary = a.Values, a.Values, a.Values
	a.condense()
	if n := len(a.covered()); n > 100 {
		t.Errorf("the axis covers %d positions", n)
	}
}
