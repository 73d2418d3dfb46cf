//go:build browser

package notebooks

import (
	"path/filepath"
	"strings"
	"testing"
)

// Stored notebooks, long cells and Interact: a real Notebook server, the real kernel, a real browser. Pictures go to the
// folder that FENCE_SCREENSHOTS names, for eyes.
func TestBrowserNotebooks(t *testing.T) {
	t.Parallel()
	s := newServer(t, classic, "/")
	t.Run("newcomer sees what is stored", s.newcomerSees)
	t.Run("sweep is interrupted", s.sweepIsInterrupted)
	t.Run("kernel restarts in a sweep", s.kernelRestarts)
	t.Run("next cell waits for Done", s.nextWaitsForDone)
	t.Run("next cell waits for an interrupt", s.nextWaitsForInterrupt)
	t.Run("page is loaded anew", s.pageIsLoadedAnew)
	t.Run("page is loaded anew in a sweep", s.progressEndsAfterReload)
	t.Run("one slider after another", s.oneAfterAnother)
	t.Run("page that does not answer", s.pageDoesNotAnswer)
	t.Run("drawing fails", s.drawingFails)
}

// newcomerSees opens the first and the last notebook as they are stored, without running anything. Every output is
// shown, and none runs over the edge of the page.
func (s *server) newcomerSees(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"00-start", "99-published-vs-ours"} {
		n, err := Read(pathOf(name))
		if err == nil {
			err = n.Write(filepath.Join(s.dir, name+".ipynb"))
		}
		if err != nil {
			t.Fatal(err)
		}
		p := s.open(t, name)
		pictures, tables := 0, 0
		for _, c := range n.Cells {
			for _, o := range c.Outputs {
				if _, ok := o.Data[pngImage]; ok {
					pictures++
				} else if strings.Contains(o.Data[htmlText], "<table") {
					tables++
				}
			}
		}
		// A slider has a picture in each of its two outputs, and only one of them may be visible.
		p.until(`[...document.querySelectorAll(".output img")].filter(i => i.naturalWidth && i.checkVisibility())
			.length === %d`, pictures)
		if got := ask[int](p, `document.querySelectorAll(".output table").length`); got != tables {
			t.Errorf("%s: the page shows %d tables, want %d", name, got, tables)
		}
		if wide := ask[[]string](p, tooWide); len(wide) > 0 {
			t.Errorf("%s: wider than the page: %q", name, wide)
		}
		p.photographAll(name)
	}
}

// tooWide are the outputs of which a part is hidden at the right, by how they begin.
const tooWide = `[...document.querySelectorAll(".output_subarea")].filter(e => e.scrollWidth > e.clientWidth + 1)
	.map(e => e.scrollWidth + " of " + e.clientWidth + " pixels: " + e.innerText.trim().slice(0, 60))`
