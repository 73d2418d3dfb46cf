package notebooks

import (
	"maps"
	"testing"
)

func TestKeepPicturesUnlessTheyChanged(t *testing.T) {
	const text = "946 aborted\nVersion: fence 0.7.0. First seed: 1."
	old, similar, other := drawn(t, 100), drawn(t, 101), drawn(t, 110)
	data := func(picture, text string) map[string]string {
		return map[string]string{pngImage: picture, plainText: text, htmlText: `<img src="` + picture + `">`}
	}
	stored := &Notebook{Cells: []Cell{{ID: "a", Outputs: []Output{{Data: data(old, text)}}}}}
	for name, c := range map[string]struct{ id, picture, text, want string }{
		"one pixel":       {"a", similar, text, old},
		"another version": {"a", similar, "946 aborted\nVersion: fence 0.10.0. First seed: 1.", old},
		"another digit":   {"a", similar, "947 aborted\nVersion: fence 0.7.0. First seed: 1.", similar},
		"another seed":    {"a", similar, "946 aborted\nVersion: fence 0.7.0. First seed: 2.", similar},
		"a mark moved":    {"a", other, text, other},
		"a new cell":      {"b", similar, text, similar},
	} {
		progress := Output{Data: map[string]string{htmlText: `<progress value="1">`}}
		fresh := &Notebook{Cells: []Cell{{ID: c.id, Outputs: []Output{progress, {Data: data(c.picture, c.text)}}}}}
		fresh.KeepPictures(stored)
		if got, want := fresh.Cells[0].Outputs[1].Data, data(c.want, c.text); !maps.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
