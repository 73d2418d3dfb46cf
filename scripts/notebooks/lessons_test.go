package notebooks

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// A notebook that serves two families shows a lesson of each, and opens with one of them.
func TestAFamilysNotebookOpensWithItsLesson(t *testing.T) {
	testenv.Slow(t)
	firstLesson := map[string][]int{} // by notebook, which picture it is for each family
	for _, f := range families.All {
		if f.Notebook == "" {
			continue
		}
		n, err := Read(pathOf(f.Notebook))
		if err != nil {
			t.Fatal(err)
		}
		titles := titlesOf(t, f)
		at := slices.IndexFunc(picturesOf(n), func(text string) bool {
			return slices.ContainsFunc(titles, func(title string) bool { return strings.Contains(text, title) })
		})
		if at < 0 {
			t.Errorf("%s: shows no lesson of %s as it is now; picker.Lesson draws one", f.Notebook, f.Name)
		}
		firstLesson[f.Notebook] = append(firstLesson[f.Notebook], at)
	}
	for name, places := range firstLesson {
		if !slices.Contains(places, 0) {
			t.Errorf("%s: the first picture must be a lesson of its family", name)
		}
	}
}

// picturesOf returns the plain text of each stored picture.
func picturesOf(n *Notebook) (texts []string) {
	for _, c := range n.Cells {
		for _, o := range sliceutil.Where(c.Outputs, func(o Output) bool { return o.Data[pngImage] != "" }) {
			texts = append(texts, o.Data[plainText])
		}
	}
	return texts
}

// titlesOf returns the titles of a family's lessons, without those of twins.
func titlesOf(t *testing.T, f *protocol.Family) (titles []string) {
	for _, a := range f.Algorithms {
		if a.Twin {
			continue
		}
		l, err := lesson.Load(f, a.Name)
		if err != nil {
			t.Fatal(err)
		}
		solution, err := l.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		titles = append(titles, solution.Diagram.Title)
	}
	return titles
}
