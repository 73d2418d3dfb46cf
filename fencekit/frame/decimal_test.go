package frame

import (
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/internal/sliceutil"
)

func TestTheFastPathOfFloatsAgreesWithStrconv(t *testing.T) {
	r, fast := rand.New(rand.NewPCG(1, 2)), 0
	for i := range 200_000 {
		digits := strconv.FormatUint(r.Uint64()>>r.IntN(20), 10)
		if i%4 == 0 { // halfway between two floats
			digits = strconv.FormatUint((1<<53|r.Uint64()>>11|1)<<r.IntN(10), 10)
		}
		point := r.IntN(len(digits) + 1)
		text := strings.Repeat("0", r.IntN(2)) + digits[:point] + "." + digits[point:]
		if got, ok := parseDecimal(text); ok {
			fast++
			if want, _ := strconv.ParseFloat(text, 64); got != want {
				t.Fatalf("%s: got %v, want %v", text, got, want)
			}
		}
	}
	if fast < 100_000 {
		t.Errorf("only %d texts took the fast path", fast)
	}
}

func TestManyValuesSortAndGroupAsInTheStandardLibrary(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	texts, floats := make([]string, 40_000), make([]float64, 40_000)
	for i := range texts {
		texts[i] = strings.Repeat("long prefix ", r.IntN(8)) + "x" + strconv.Itoa(r.IntN(1<<(5+i%15))) +
			"\x00"[:r.IntN(2)]
		floats[i] = math.Round(r.NormFloat64()*1e6) * math.Pow10(r.IntN(9)-6)
	}
	f := Must(New(Strings("text", texts), Floats("x", floats)))
	if got := Must(Col[string](Must(f.Sort(Asc("text"))), "text")); !slices.Equal(got,
		slices.Sorted(slices.Values(texts))) {
		t.Error("the texts are not in order")
	}
	if got := Must(Col[string](Must(f.Distinct("text")), "text")); !slices.Equal(got, sliceutil.Distinct(texts)) {
		t.Error("the distinct texts differ")
	}
	if got := Must(Col[float64](Must(f.Distinct("x")), "x")); !slices.Equal(got, sliceutil.Distinct(floats)) {
		t.Error("the distinct floats differ")
	}
	want := slices.Sorted(slices.Values(floats))
	if sliceutil.SortFloats(floats); !slices.Equal(floats, want) {
		t.Error("the floats are not in order")
	}
}
