package plots_test

import (
	"bytes"
	"testing"

	"fence/fencekit/frame"
	"fence/internal/testenv"
)

// The structure of the file is tested in package canvas, and against other readers in pdf_interop_test.go.
func TestPDFEmbedsSubsetsAndStaysSmall(t *testing.T) {
	testenv.Slow(t)
	if !bytes.Contains(bytesOf(t, annotated(t), "pdf"), []byte("/Title <FEFF0043006F00730074002022640020")) {
		t.Error("the document information lacks the title")
	}
	for _, d := range gallery {
		pdf := bytesOf(t, frame.Must(d.make()), "pdf")
		if !bytes.Contains(pdf, []byte("/FontFile2")) || bytes.Contains(pdf, []byte("/Type3")) {
			t.Errorf("%s: want embedded TrueType fonts only", d.name)
		}
		if len(pdf) > 60_000 { // one whole font takes 200,000
			t.Errorf("%s: %d bytes, want 60,000 at most", d.name, len(pdf))
		}
	}
}
