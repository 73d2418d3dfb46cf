package main

import (
	"flag"
	"path/filepath"
	"slices"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/lint/released"
)

var update = flag.Bool("update", false, "add what is new to the released lists; nothing is taken out of them")

func TestReleasedFlagsStay(t *testing.T) {
	released.Check(t, "testdata/released/commands.txt", released.Commands(newRoot(new(app))), *update)
}

// TestReleasedFilesOpenWhole reads files of the first release, with every flag of that day. They are never written anew.
func TestReleasedFilesOpenWhole(t *testing.T) {
	want, err := frame.ReadFile("../fence/testdata/released/compare.csv") // which they were made from
	if err != nil {
		t.Fatal(err)
	}
	for _, form := range []string{"parquet", "arrow"} {
		out := filepath.Join(t.TempDir(), "out.csv")
		if said := fine(t, "--quiet", "--from", form, "--to", "csv", "testdata/released/compare."+form, out); said != "" {
			t.Errorf("%s, --quiet: got %q, want silence", form, said)
		}
		same(t, form, want, func() (frame.Frame, error) { return frame.ReadFile(out) })
	}
	fine(t, "--version")
}

// TestReleasedRolesOpenWhole reads files of 0.4.0, the first release that stores the roles of columns, and of 0.5.0,
// which adds their labels.
func TestReleasedRolesOpenWhole(t *testing.T) {
	for name, source := range map[string]string{"roles": "0.4.0/versus.csv", "labels": "0.5.0/labels.csv"} {
		want := frame.Must(frame.ReadFile("../../fencekit/study/testdata/released/" + source))
		for _, file := range []string{name + ".parquet", name + ".arrow"} {
			out := filepath.Join(t.TempDir(), "out.csv")
			fine(t, "testdata/released/"+file, out)
			got := frame.Must(frame.ReadFile(out))
			if !frame.Equal(got, want) || !slices.Equal(labelled(got), labelled(want)) {
				t.Errorf("%s: got\n%v%v\nwant\n%v%v", file, got, got.Schema(), want, want.Schema())
			}
		}
	}
}

// TestReleasedNotesOpenWhole reads files of 0.6.0, the first release with the key fence.notes.
func TestReleasedNotesOpenWhole(t *testing.T) {
	want := frame.Must(frame.ReadFile("../../fencekit/study/testdata/released/0.6.0/exact.csv"))
	for _, file := range []string{"notes.parquet", "notes.arrow"} {
		out := filepath.Join(t.TempDir(), "out.csv")
		fine(t, "testdata/released/"+file, out)
		got := frame.Must(frame.ReadFile(out))
		if !frame.Equal(got, want) || !slices.Equal(got.Notes(), want.Notes()) {
			t.Errorf("%s: got\n%v%v\nwant\n%v%v", file, got, got.Notes(), want, want.Notes())
		}
		if !evidence.IsExact(frame.Must(got.Column("work_destroyed")), 1) {
			t.Errorf("%s: the zero of fencing is no longer exact", file)
		}
	}
}

// TestReleasedDoubtsOpenWhole compares the notes of each cell with those of the table that a file was made from.
func TestReleasedDoubtsOpenWhole(t *testing.T) {
	const study, commands = "../../fencekit/study/testdata/released/0.6.0/", "../fence/testdata/released/0.6.0/"
	for _, c := range []struct{ name, source, kind string }{
		{"horizon", study + "horizon.csv", evidence.Horizon},
		{"imprecise", study + "imprecise.json", evidence.Imprecise},
		{"tails", study + "tails.csv", evidence.Tails},
		{"violated", study + "violated.csv", evidence.Violated},
		{"warning", study + "warning.csv", evidence.Warning},
		{"takeovers", commands + "takeovers.csv", evidence.Waited},
		{"faults", study + "../0.7.0/faults.csv", evidence.Faults},
	} {
		want := frame.Must(frame.ReadFile(c.source))
		for _, file := range []string{c.name + ".parquet", c.name + ".arrow"} {
			out := filepath.Join(t.TempDir(), "out.csv")
			fine(t, "testdata/released/"+file, out)
			got := frame.Must(frame.ReadFile(out))
			if !frame.Equal(got, want) || evidence.OfKind(got.Notes(), c.kind) == nil {
				t.Fatalf("%s: got\n%v%v\nwant\n%v%v", file, got, got.Notes(), want, want.Notes())
			}
			for _, name := range want.Columns() {
				a, b := frame.Must(got.Column(name)), frame.Must(want.Column(name))
				for row := range want.Rows() {
					if a.Role() != b.Role() || !slices.Equal(a.Notes(row), b.Notes(row)) {
						t.Errorf("%s, %s, row %d: got %v, want %v", file, name, row, a.Notes(row), b.Notes(row))
					}
				}
			}
		}
	}
}

// labelled returns the schema's columns with the labels that they show. An Arrow file also stores the default ones.
func labelled(f frame.Frame) []frame.ColumnSchema {
	columns := f.Schema().Columns
	for i := range columns {
		columns[i].Label = frame.Must(f.Column(columns[i].Name)).Label()
	}
	return columns
}
