package frame

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

var (
	doubt     = Note{Kind: "doubt", Effect: NoteDoubts}
	guarantee = Note{Kind: "guarantee", Effect: NoteVouches}
)

func sentence(text string) Note { return Note{Text: text, InCaption: true} }

// noted returns a frame with the parameter k and the estimate x, whose cells have the given notes.
func noted(notes ...[]Note) Frame {
	k, x := make([]int64, len(notes)), make([]float64, len(notes))
	for i := range k {
		k[i], x[i] = int64(i), float64(i)
	}
	f := Must(New(Ints("k", k).WithRole(Role{Kind: RoleParameter}), Floats("x", x).WithRole(Role{Kind: RoleRate})))
	return f.WithNotes(func(row int) []Note { return notes[row] }, "x")
}

func notesIn(f Frame, name string) [][]Note {
	return tabulated(f.Rows(), Must(f.Column(name)).Notes)
}

func sameNotes(a, b [][]Note) bool { return slices.EqualFunc(a, b, slices.Equal) }

func TestComputedCellsGetNotesByTheirEffect(t *testing.T) {
	bound := Note{Kind: "bound", Value: 7, Effect: NoteBounds}
	unknown := Note{Kind: "bound", Effect: NoteDoubts}
	f := noted([]Note{guarantee}, []Note{guarantee}, []Note{bound})
	double := func(x float64) float64 { return 2 * x }
	for name, c := range map[string]struct {
		result Frame
		want   [][]Note
	}{
		"all vouch":   {Must(f.Head(2).Summarise(Mean("x").As("y"))), [][]Note{{guarantee}}},
		"one doubts":  {Must(f.Summarise(Min("x").As("y"))), [][]Note{{bound}}},
		"a sum":       {Must(f.Summarise(Sum("x").As("y"))), [][]Note{{unknown}}},
		"a function":  {Must(Map(f, "x", "y", double)), [][]Note{nil, nil, {unknown}}},
		"not read":    {Must(Derive(f, "y", func(r Row) int64 { return r.Int("k") })), [][]Note{nil, nil, nil}},
		"a new cell":  {Must(f.Head(2).Shift("x", "y", 1)), [][]Note{nil, {guarantee}}},
		"a cumulated": {Must(f.Cumulate(Max("x").As("y"))), [][]Note{{bound}, {bound}, {bound}}},
	} {
		if got := notesIn(c.result, "y"); !sameNotes(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
	if got := Must(Must(Map(f, "x", "y", double)).Column("y")).Role().Kind; got != RoleEstimate {
		t.Errorf("a function of a rate has the role %q", got)
	}
	for name, view := range map[string]Frame{"All": f.All(), "Describe": Must(f.Describe())} {
		if got := view.Notes(); !slices.Equal(got, []Note{unknown}) {
			t.Errorf("%s has the notes %v", name, got)
		}
	}
}

func TestCaptionFollowsTheCells(t *testing.T) {
	worst := func(n float64) Note {
		return Note{Kind: "worst", Text: fmt.Sprint("up to ", n), Value: n, InCaption: true}
	}
	all := sentence("all")
	f := noted([]Note{all, worst(1)}, []Note{all, worst(5)}, []Note{all}, []Note{all}, []Note{all})
	for want, got := range map[string]Frame{
		"all. Up to 5 (k 0, k 1)":    f,
		"all. Up to 1":               f.Head(1),
		"all":                        f.Tail(1),
		"all. Up to 5 (2 of 5 rows)": Must(f.Drop("k")),
		"":                           Must(f.Drop("x")),
		"mine":                       f.WithCaption("mine"),
		"mine (k 0). All (k 4)":      Must(Concat(f.Head(1).WithCaption("mine"), f.Tail(1))),
	} {
		if got.Caption() != want {
			t.Errorf("got %q, want %q", got.Caption(), want)
		}
	}
}

func throughSchema(f Frame, edit func(Frame) Frame) Frame {
	var schema Schema
	if err := json.Unmarshal(Must(json.Marshal(f.Schema())), &schema); err != nil {
		panic(err)
	}
	return edit(f.WithCaption("").WithoutNotes(func(Note) bool { return true })).WithNotesOf(schema)
}

func unedited(f Frame) Frame { return f }

func TestStoredNotesReturnToTheirCells(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	sets := [][]Note{nil, {doubt}, {guarantee, sentence("a")}, {doubt, sentence("b")}}
	for range 300 {
		pattern := tabulated(1+r.IntN(6), func(int) []Note { return sets[r.IntN(len(sets))] })
		want := slices.Repeat(pattern, 8)[:1+r.IntN(8*len(pattern))]
		f := noted(want...)
		var decoded Frame
		if err := decoded.GobDecode(Must(f.GobEncode())); err != nil {
			t.Fatal(err)
		}
		for _, got := range []Frame{throughSchema(f, unedited), decoded} {
			if !sameNotes(notesIn(got, "x"), want) || !Equal(got, f) {
				t.Fatalf("got %v, want %v", notesIn(got, "x"), want)
			}
		}
	}
}

func TestChangedCellsKeepOnlyDoubts(t *testing.T) {
	f := noted([]Note{guarantee, sentence("a")}, []Note{guarantee, doubt}, []Note{guarantee})
	for name, edit := range map[string]func(Frame) Frame{
		"sorted":  func(f Frame) Frame { return Must(f.Sort(Desc("k"))) },
		"cut":     func(f Frame) Frame { return f.Head(2) },
		"a value": func(f Frame) Frame { return Must(f.With(Floats("x", []float64{0, 1, 2.0000001}))) },
		"a gap": func(f Frame) Frame {
			return Must(f.With(Floats("x", []float64{0, 1, 2}).WithMissing([]bool{true, false, false})))
		},
	} {
		got := throughSchema(f, edit)
		if notes := notesIn(got, "x")[0]; !slices.Equal(notes, []Note{doubt, changedNote}) || got.Remarks() == nil {
			t.Errorf("%s: got %v and the remarks %q", name, notes, got.Remarks())
		}
	}
	reordered := throughSchema(f, func(f Frame) Frame { return Must(f.Select("x", "k")) })
	if !sameNotes(notesIn(reordered, "x"), notesIn(f, "x")) {
		t.Errorf("the order of the columns changes the notes: %v", notesIn(reordered, "x"))
	}
}

func TestASchemaAsAnOptionDescribesOtherData(t *testing.T) {
	schema := noted([]Note{guarantee, sentence("a")}).Schema()
	got := Must(CSV{Schema: &schema}.Read(strings.NewReader("k,x\n5,0\n")))
	if got.Caption() != "a" || got.Notes() != nil || got.Remarks() != nil {
		t.Errorf("got the caption %q, the notes %v and the remarks %q", got.Caption(), got.Notes(), got.Remarks())
	}
}

func TestTheNotesOfASchemaHaveALimit(t *testing.T) {
	const rows = 30_000
	regular := noted(tabulated(rows, func(i int) []Note { return [][]Note{{doubt}, {guarantee}}[i%2] })...)
	if size := len(Must(json.Marshal(regular.Schema()))); size > 1000 {
		t.Errorf("alternating notes take %d bytes", size)
	}
	distinct := noted(tabulated(rows, func(i int) []Note {
		return []Note{{Value: float64(i), Effect: NoteBounds}, {Value: float64(i), Effect: NoteVouches}}
	})...)
	want := []Note{{Effect: NoteBounds}, {Value: rows - 1, Effect: NoteBounds}}
	if got := notesIn(throughSchema(distinct, unedited), "x")[5]; !slices.Equal(got, want) {
		t.Errorf("got %d notes, want %v", len(got), want)
	}
}

func TestRenamedLimitsStayLinked(t *testing.T) {
	f := Must(New(Ints("k", []int64{1}), Floats("x", []float64{2}), Floats("x_low", []float64{1}),
		Floats("x_high", []float64{3})))
	once := Must(f.Rename("x", "y"))
	joined := Must(f.Join(f, Join{On: []string{"k"}}))
	wide := Must(f.Pivot(Pivot{Columns: "k", Values: f.Columns()[1:]}))
	all := Must(Must(once.Rename("x_low", "y_low")).Rename("x_high", "y_high"))
	for want, c := range map[[2]string]Column{
		{"x_low_right", "x_high_right"}: Must(joined.Column("x_right")),
		{"x_low_1", "x_high_1"}:         Must(wide.Column("x_1")),
		{"x_low", "x_high"}:             Must(once.Column("y")),
		{}:                              Must(all.Column("y")),
	} {
		if got := [2]string{c.Role().Low, c.Role().High}; got != want {
			t.Errorf("%s: got %q, want %q", c.Name, got, want)
		}
	}
}

// Whatever a file says about its notes, the frame must be usable, and must survive being written again.
func FuzzStoredNotes(f *testing.F) {
	var b bytes.Buffer
	if err := noted([]Note{doubt}, []Note{guarantee, sentence("a")}, []Note{doubt}).WriteTypedCSV(&b); err != nil {
		f.Fatal(err)
	}
	f.Add(b.String())
	for _, runs := range []string{"0*99999999999", "7*1", "-1*1", "0*0", "x", ""} {
		f.Add(strings.Replace(b.String(), "0*1 1*1", runs, 1))
	}
	f.Add(strings.Replace(b.String(), `"0,1 2"`, `"9,-1"`, 1))
	f.Fuzz(func(t *testing.T, text string) {
		read, err := ReadCSV(strings.NewReader(text))
		if err != nil {
			return
		}
		if again := throughSchema(read, unedited); again.Caption() != read.Caption() {
			t.Errorf("got the caption %q, want %q", again.Caption(), read.Caption())
		}
	})
}

func TestManyNotesInFewCellsArePooledInFiles(t *testing.T) {
	const rows, kinds = 2000, 12
	f := Must(New(Floats("x", make([]float64, rows)))).WithNotes(func(row int) (notes []Note) {
		for k := range kinds {
			notes = append(notes, Note{Kind: fmt.Sprint(k), Value: float64(row)})
		}
		return notes
	})
	if got := len(f.storedNotes().Notes); got != 2*kinds {
		t.Errorf("%d notes are stored, want the least and the greatest of %d kinds", got, kinds)
	}
}
