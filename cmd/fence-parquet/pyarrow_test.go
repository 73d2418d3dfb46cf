package main

import (
	"path/filepath"
	"slices"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
)

// pyarrow 24 made the samples from files that this program converted from warning.csv, with
// parquet.write_table(feather.read_table(…), …) and the reverse.
func TestFilesThatPyarrowConverted(t *testing.T) {
	want := frame.Must(frame.ReadFile("../../fencekit/study/testdata/released/0.6.0/warning.csv"))
	for _, file := range []string{"from-arrow.parquet", "from-parquet.arrow"} {
		out := filepath.Join(t.TempDir(), "out.csv")
		fine(t, "testdata/pyarrow/"+file, out)
		got := frame.Must(frame.ReadFile(out))
		if !frame.Equal(got, want) || got.Caption() != want.Caption() || !slices.Equal(got.Notes(), want.Notes()) {
			t.Fatalf("%s: got\n%v%v\nwant\n%v%v", file, got, got.Notes(), want, want.Notes())
		}
		for _, c := range evidence.Columns(got) {
			if role := frame.Must(want.Column(c.Name)).Role(); c.Role() != role {
				t.Errorf("%s: %s has the role %v, want %v", file, c.Name, c.Role(), role)
			}
		}
	}
}
