package arith

import (
	"math"
	"math/rand/v2"
	"testing"
)

func TestRoundAgreesWithText(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	values := []float64{0, math.Copysign(0, -1), math.Inf(1), math.Inf(-1), 0.5, 2.5, 0.125, math.MaxFloat64, 5e-324}
	for e := -25; e <= 25; e++ {
		x := math.Pow10(e)
		values = append(values, x, math.Nextafter(x, 0), math.Nextafter(x, 2*x), 9.5*x, 9.9995*x)
	}
	for range 20_000 {
		values = append(values, r.NormFloat64()*math.Pow10(r.IntN(40)-20), float64(r.IntN(1e7))/1000*0.001)
	}
	for _, x := range values {
		for digits := 1; digits <= 17; digits++ {
			if got, want := Round(x, digits), roundAsText(x, digits); math.Float64bits(got) != math.Float64bits(want) {
				t.Fatalf("Round(%v, %d) = %v, want %v", x, digits, got, want)
			}
		}
	}
}
