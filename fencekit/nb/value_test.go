package nb

import (
	"math"
	"strings"
	"testing"
	"time"
)

func TestAnyValueIsText(t *testing.T) {
	type row struct {
		Lease time.Duration
		Next  *row
		seeds map[int]bool
	}
	long := strings.Repeat("x", 60)
	for want, v := range map[string]any{
		"42": 42, "nil": nil, "nil (*nb.picture)": (*picture)(nil), "[]": []int(nil), "func() int": func() int { return 0 },
		`["a b", "c"]`:       []string{"a b", "c"},
		`{2: "b", 10: nil}`:  map[int]any{10: nil, 2: "b"},
		`{"a": 0.5, "b": 1}`: map[string]float64{"b": 1, "a": 0.5},
		"{NaN: 1}":           map[float64]int{math.NaN(): 1},
		"{Lease: 3s, Next: {Lease: 0s, Next: nil, seeds: {}}, seeds: {7: true}}": &row{3 * time.Second, &row{}, map[int]bool{7: true}},
		"[\n  \"" + long + "\"\n  \"" + long + "\"\n]":                           []string{long, long},
		"[" + strings.Repeat("0, ", 100) + "… 900 more]":                         make([]int, 1000),
	} {
		if b, err := bundleOf(v, resting); err != nil || !b.spoken || b.data[plainText] != want {
			t.Errorf("%T: got %q, %v; want %q", v, b.data[plainText], err, want)
		}
	}
}

func TestTheTextOfAValueIsBounded(t *testing.T) {
	list, table := make([]any, 50), map[string]any{}
	for i := range list {
		list[i] = list
	}
	table["self"] = table
	var pointer any
	pointer = &pointer
	for _, v := range []any{list, table, pointer, new([100][100][100]struct{}), []string{strings.Repeat("long", 1e5)}} {
		if text := textOf(v); len(text) > 2*mostBytes || !strings.Contains(text, "…") {
			t.Errorf("%T: %d bytes: %.300s", v, len(text), text)
		}
	}
}
