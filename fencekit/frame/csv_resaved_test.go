package frame_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestFilesThatOtherProgramsSavedAgain(t *testing.T) {
	doubt := frame.Note{Kind: "warning", Text: "Few trials", Effect: frame.NoteDoubts}
	plain := frame.Must(frame.New(frame.Strings("name", []string{"a", "b"}), frame.Floats("x", []float64{0.25, 1.5}),
		frame.Floats("y", []float64{2.5, 0.003})))
	saved := plain.WithNotes(func(int) []frame.Note { return []frame.Note{doubt} })
	for content, remarks := range map[string]int{
		",name,x,y\n0,a,0.25,2.5\n1,b,1.5,0.003\n":                                 1, // pandas
		"\"\",\"name\",\"x\",\"y\"\n\"1\",\"a\",0.25,2.5\n\"2\",\"b\",1.5,0.003\n": 1, // R
		"name;x;y\na;0,25;2,5\nb;1,5;0,003\n":                                      2,
		";name;x;y\n7;a;0,25;2,5\n3;b;1,5;0,003\n":                                 3,
	} {
		dir := t.TempDir()
		alone, err := frame.ReadFile(put(t, dir, "t.csv", content))
		if err != nil || !frame.Equal(alone, plain) || len(alone.Remarks()) != remarks {
			t.Errorf("%q: got %v with the remarks %q, %v", content, alone, alone.Remarks(), err)
		}
		if err := saved.WriteFile(filepath.Join(dir, "t.csv")); err != nil {
			t.Fatal(err)
		}
		got, err := frame.ReadFile(put(t, dir, "t.csv", content))
		if err != nil || !slices.Equal(got.Columns(), saved.Columns()) || !slices.Equal(got.Notes(), saved.Notes()) {
			t.Errorf("%q beside its sidecar file: got %v with the notes %v, %v", content, got, got.Notes(), err)
		}
	}
}

func TestTheSidecarFileIsNotBlamedForADamagedFile(t *testing.T) {
	dir := t.TempDir()
	f := frame.Must(frame.New(frame.Ints("a", []int64{1}), frame.Ints("b", []int64{2})))
	if err := f.WriteFile(filepath.Join(dir, "t.csv")); err != nil {
		t.Fatal(err)
	}
	_, err := frame.ReadFile(put(t, dir, "t.csv", "a,b\n1,2\n3,\"4\n"))
	if err == nil || strings.Contains(err.Error(), ".meta.json") {
		t.Errorf("got %v", err)
	}
}
