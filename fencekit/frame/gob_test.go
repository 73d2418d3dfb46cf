package frame

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"
	"time"
)

// framesForGob have something in every field.
func framesForGob() []Frame {
	gap := []bool{false, true, false}
	f := Must(New(Floats("f", []float64{math.Inf(-1), math.NaN(), math.Copysign(0, -1)}).WithMeta(Meta{"ms", "a wait", "a mean"}),
		Ints("i", []int64{math.MinInt64, 1, math.MaxInt64}).WithMissing(gap), Strings("s", []string{"", "x", "\xff"}).WithMissing(gap),
		Bools("b", []bool{true, true, false}), Durations("d", []time.Duration{-1, 0, time.Hour}))).WithCaption("all kinds")
	marked := Must(f.Front("s", "f"))
	marked.remarks, marked.whole = []string{"assumed"}, true
	marked.cols = append(marked.cols, Column{Name: "m", data: []float64{1, 2, 3}, right: true, mixed: true})
	return []Frame{{}, f, marked, Must(New(Floats("none", nil), Strings("empty", []string{})))}
}

func TestGobKeepsAllOfAFrame(t *testing.T) {
	n := reflect.TypeFor[Frame]().NumField() + reflect.TypeFor[Column]().NumField() +
		reflect.TypeFor[Meta]().NumField() + reflect.TypeFor[Role]().NumField()
	if n != 29 { // positions follows from the columns, and isAsSaved is only for the caller of a reader
		t.Errorf("got %d fields, want 29: a new one must be coded in gob.go, with another gobForm", n)
	}
	for _, f := range framesForGob() {
		var b bytes.Buffer
		var got Frame
		if err := gob.NewEncoder(&b).Encode(f); err != nil {
			t.Fatal(err)
		}
		if err := gob.NewDecoder(&b).Decode(&got); err != nil || dump(got) != dump(f) {
			t.Errorf("got %#v, %v, want %#v", got, err, f)
		}
		whole := Must(f.GobEncode())
		for n := range whole {
			if got.GobDecode(whole[:n]) == nil {
				t.Errorf("%d of %d bytes are taken for a frame", n, len(whole))
			}
		}
	}
}

// FuzzGob reads any bytes. What is accepted is a frame that can be shown and written again.
func FuzzGob(f *testing.F) {
	for _, one := range framesForGob() {
		f.Add(Must(one.GobEncode()))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var first, second Frame
		if first.GobDecode(data) != nil {
			return
		}
		if err := second.GobDecode(Must(first.GobEncode())); err != nil || first.String() != second.String() {
			t.Errorf("got %v, %v, want %v", second, err, first)
		}
	})
}

// dump writes all fields of a frame, and its texts in place of their numbers.
func dump(f Frame) string {
	f.cols = slices.Clone(f.cols)
	for i, c := range f.cols {
		if t, ok := c.data.(texts); ok {
			f.cols[i].data = t.strings()
		}
	}
	return fmt.Sprintf("%#v", f)
}
