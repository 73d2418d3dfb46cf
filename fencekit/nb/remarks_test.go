package nb

import (
	"strings"
	"testing"

	"fence/fencekit/frame"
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
