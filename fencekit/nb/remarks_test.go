package nb

import (
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestAFrameShowsWhatItsReaderAssumed(t *testing.T) {
	b, err := bundleOf(frame.Must(frame.ReadCSV(strings.NewReader("a;b\n1;2\n"))), resting)
	for _, form := range []string{plainText, htmlText} {
		if text, _ := b.data[form].(string); !strings.Contains(text, "semicolons") {
			t.Errorf("%s: got %q, %v, want the remark on semicolons", form, text, err)
		}
	}
}
