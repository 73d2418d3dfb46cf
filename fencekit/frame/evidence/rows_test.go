package evidence

import (
	"reflect"
	"testing"

	"fence/fencekit/frame"
)

func TestInRowsNamesExactlyTheMarkedRows(t *testing.T) {
	parameter := frame.Role{Kind: frame.RoleParameter}
	f := frame.Must(frame.New(
		frame.Strings("algorithm", []string{"a", "a", "a", "a", "b", "b", "b", "b"}).WithRole(parameter),
		frame.Floats("lease_ms", []float64{9000, 500, 2000, 3000, 9000, 500, 2000, 3000}).WithRole(parameter)))
	runs := frame.Must(frame.Must(f.Drop("lease_ms")).With(frame.Ints("seed", []int64{1, 2, 3, 4, 1, 2, 3, 4})))
	frameOf := func(c frame.Column) frame.Frame { return frame.Must(frame.New(c.WithRole(parameter))) }
	for _, c := range []struct {
		f           frame.Frame
		marks, want string
	}{
		{f, "xxxxxxxx", ""},
		{f, "....xxxx", " (b)"},
		{f, ".xxx.xxx", " (lease 500 ms to 3 s)"},
		{f, "xxx.xxx.", " (lease 500 ms, 2 s and 9 s)"}, // a range would include 3 s
		{f, "xxxx..x.", " (a; b with lease 2 s)"},
		{frame.Must(f.Drop("lease_ms")), "x.......", " (1 of 8 rows)"},
		{runs, "......x.", " (b)"},
		{runs, ".x....x.", ""},
		{frameOf(frame.Ints("size", []int64{4, 8}).WithLabel("size (KiB)")), "x.", " (size 4 KiB)"},
		{frameOf(frame.Ints("size", []int64{4, 8}).WithMeta(frame.Meta{Unit: "KiB"})), ".x", " (size 8 KiB)"},
	} {
		if got := InRows(c.f, "", func(row int) bool { return c.marks[row] == 'x' }); got != c.want {
			t.Errorf("%s: got %q, want %q", c.marks, got, c.want)
		}
	}
}

func TestGroupRowsKeepsCellsApart(t *testing.T) {
	first := frame.Strings("first", []string{"ab", "a", "ab", `a""b`, "a"})
	second := frame.Strings("second", []string{"c", "bc", "c", "c", `b""c`})
	want := [][]int{{0, 2}, {1}, {3}, {4}}
	if got := GroupRows([]int{0, 1, 2, 3, 4}, first, second); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
