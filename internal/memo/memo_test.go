package memo

import (
	"slices"
	"testing"
)

func TestValuesAreComputedOnlyWhenUnknown(t *testing.T) {
	var all Map[int, int]
	var latest Latest[int, int]
	var one Value[int]
	var computed [3][]int
	for _, key := range []int{0, 0, 2, 0} {
		square := func(kind int) func() int {
			return func() int {
				computed[kind] = append(computed[kind], key)
				return key*key + 1
			}
		}
		got := []int{all.Get(key, square(0)), latest.Get(key, square(1)), one.Get(square(2))}
		if want := []int{key*key + 1, key*key + 1, 1}; !slices.Equal(got, want) {
			t.Errorf("key %d: got %v, want %v", key, got, want)
		}
	}
	for kind, want := range [][]int{{0, 2}, {0, 2, 0}, {0}} {
		if !slices.Equal(computed[kind], want) {
			t.Errorf("kind %d computed the keys %v, want %v", kind, computed[kind], want)
		}
	}
}
