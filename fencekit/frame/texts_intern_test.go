package frame

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
)

func TestInterningAgreesWithAMap(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, size := range []struct{ cells, words int }{{0, 1}, {1, 1}, {33, 33}, {5000, 3}, {5000, 900}, {5000, 1e9}} {
		cells := make([]string, size.cells)
		for i := range cells {
			if k := r.IntN(size.words); k > 0 {
				cells[i] = "host-" + strconv.Itoa(k)
			}
		}
		numbers := map[string]int32{"": 0}
		want := make([]int32, len(cells))
		for i, cell := range cells {
			if _, ok := numbers[cell]; !ok {
				numbers[cell] = int32(len(numbers))
			}
			want[i] = numbers[cell]
		}
		for _, mayStop := range []bool{true, false} {
			got := internCells(len(cells), func(i int) string { return cells[i] }, mayStop)
			if !slices.Equal(got.strings(), cells) || !slices.Equal(got.numbers(), want) {
				t.Errorf("%+v, mayStop %v: the cells or their numbers differ", size, mayStop)
			}
		}
	}
}

func TestRememberedDurationsAreThoseOfTheirTexts(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	parse := newDurationParser()
	for range 5000 {
		text := strconv.Itoa(r.IntN(200)) + []string{"ms", "ns", "s", "x"}[r.IntN(4)]
		got, err := parse(text)
		want, wantErr := parseDuration(text)
		if got != want || (err == nil) != (wantErr == nil) {
			t.Fatalf("%s: got %v, %v; want %v, %v", text, got, err, want, wantErr)
		}
	}
}
