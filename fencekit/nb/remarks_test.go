package nb

import (
	"io"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/internal/notebook/slider"
)

func TestAFrameShowsWhatItsReaderAssumed(t *testing.T) {
	b, err := bundleOf(frame.Must(frame.ReadCSV(strings.NewReader("a;b\n1;2\n"))), resting)
	if _, small, _ := strings.Cut(b.html(), "<small>"); !strings.Contains(small, "semicolons") {
		t.Errorf("the remark is not in small type: %s", b.html())
	}
	for _, form := range []string{plainText, htmlText} {
		if text, _ := b.data[form].(string); !strings.Contains(text, "semicolons") {
			t.Errorf("%s: got %q, %v, want the remark on semicolons", form, text, err)
		}
	}
}

// flawed is a picture whose layout has a flaw.
type flawed struct{ picture }

func (f flawed) EncodeScreen(w io.Writer, scale int) error {
	w.(*slider.Screenshot).Flaws = []string{"a label is cut; shorten it"}
	return f.picture.EncodeScreen(w, scale)
}

func TestAFlawAppearsOnceBelowItsFigure(t *testing.T) {
	page := new(fake)
	at(t, page)
	Show(flawed{}, picture{})
	drawn := Must(bundlesOf([]any{flawed{}, picture{}}, moving))
	const want = "A label is cut; shorten it."
	if len(page.shown) != 3 || page.shown[1].data[plainText] != want {
		t.Errorf("Show displays %v", page.shown)
	}
	if len(drawn) != 3 || drawn[2].data[plainText] != want {
		t.Errorf("a drawing displays %v", drawn)
	}
}
