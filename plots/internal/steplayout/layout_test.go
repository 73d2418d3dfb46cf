package steplayout

import (
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/steps"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// pageWidth is the width of a lesson's picture without its margins.
const pageWidth = 496

func paper() *canvas.Renderer { return &canvas.Renderer{Theme: canvas.Paper()} }

func lessonDiagram(t *testing.T, family, algorithm string) *steps.Diagram {
	t.Helper()
	l, err := lesson.Load(families.Named(family), algorithm)
	if err != nil {
		t.Fatal(err)
	}
	s, err := l.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return s.Diagram
}

func (p *part) text() string { return strings.Join(p.shapes[p.spot.shape].lines, " ") }

// flaws describes what makes a layout hard to read. It does not use the costs of the search, but the chart's placer.
func flaws(l *layout) (found []string) {
	everywhere := vg.Rectangle{Min: l.rowBox(0).Min, Max: l.rowBox(len(l.starts)).Max}
	texts := sliceutil.Where(l.parts, func(p part) bool { return p.isText() })
	for i, text := range texts {
		placer := chart.NewPlacer(everywhere)
		for _, p := range l.parts {
			isOwn := p.kind == arrowLine && slices.Contains(text.copies, p.owner)
			if p.kind >= arrowLine && !isOwn {
				placer.CoverLine(p.line.from, p.line.to, chart.MarkCost)
			}
		}
		for _, earlier := range texts[:i] {
			placer.Take(chart.Spot{Rectangle: earlier.box})
		}
		if placer.Hides(text.box, chart.MarkCost, chart.MarkCost) {
			found = append(found, "a line crosses "+text.text())
		}
		if placer.HidesLabel(text.box) {
			found = append(found, "another text is covered by "+text.text())
		}
		if !canvas.Within(text.box, l.rowBox(text.row)) {
			found = append(found, "the row does not contain "+text.text())
		}
		if len(text.shapes[text.spot.shape].lines) > mostLabelLines+1 {
			found = append(found, "too many lines in "+text.text())
		}
	}
	for k, m := range l.d.Messages {
		if !slices.ContainsFunc(texts, func(p part) bool { return slices.Contains(p.copies, k) }) {
			found = append(found, "no label for "+m.Words)
		}
	}
	return found
}

func TestNoLineCrossesATextOfAnyLesson(t *testing.T) {
	for _, f := range families.All {
		for i, name := range f.AlgorithmNames() {
			if testenv.Short() && i%3 > 0 {
				continue
			}
			d := lessonDiagram(t, f.Name, name)
			if d.Leases != nil { // package scene draws it
				continue
			}
			for _, flaw := range flaws(layOut(paper(), d, pageWidth)) {
				t.Errorf("%s/%s: %s", f.Name, name, flaw)
			}
		}
	}
}

// Without the search the same lesson has flaws, so the test above can fail.
func TestFlawsAreFoundBeforeTheSearch(t *testing.T) {
	l := layOut(paper(), lessonDiagram(t, "multicast", "acknowledged"), pageWidth)
	l.spread()
	l.listParts()
	if flaws(l) == nil {
		t.Error("no flaw is found")
	}
}

func TestStepsKeepTheirOrder(t *testing.T) {
	l := layOut(paper(), lessonDiagram(t, "deadlock", "chandy-misra-haas"), pageWidth)
	if !slices.IsSorted(l.x) {
		t.Errorf("columns %v", l.x)
	}
}

// The 20 is sent and received before the cut, on both sides of the process that saves first.
const threeBranches = `algorithm: snapshot/chandy-lamport
processes: {P1: {balance: 100}, P2: {balance: 80}, P3: {balance: 50}}
steps: [P3 sends 20 to P1, P2 starts a snapshot, P1 sends 10 to P2, P3 sends 5 to P2]
`

func TestOnlyMessagesInTransitCrossTheCut(t *testing.T) {
	testenv.Slow(t)
	exercise, err := lesson.Read(strings.NewReader(threeBranches), "exercise", families.All...)
	if err != nil {
		t.Fatal(err)
	}
	s, err := exercise.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	shipped := lessonDiagram(t, "snapshot", "chandy-lamport")
	for want, d := range map[string]*steps.Diagram{"10": shipped, "10 5": s.Diagram} {
		l := layOut(paper(), d, pageWidth)
		var crossing []string
		for k, m := range d.Messages {
			for _, p := range l.parts {
				if p.kind == cutLine && p.line.crosses(l.parts[k].line) {
					crossing = append(crossing, m.Words)
				}
			}
		}
		if got := strings.Join(crossing, " "); got != want {
			t.Errorf("the cut is crossed by %q, want %q", got, want)
		}
	}
}

func TestACutDoesNotCrossALaneThatHasNotSaved(t *testing.T) {
	d := &steps.Diagram{Lanes: make([]steps.Lane, 3)}
	d.Steps = []steps.Step{{Lane: 0, Snapshot: 1}, {Lane: 2, Snapshot: 1}}
	style := paper().TextStyle(8, canvas.RGB(0))
	if cuts := cutsOf(d, style); cuts != nil {
		t.Errorf("got %v", cuts)
	}
	d.Steps = append(d.Steps, steps.Step{Lane: 1, Snapshot: 1})
	if cuts := cutsOf(d, style); len(cuts) != 1 || !slices.Equal(cuts[0].saves, []int{0, 2, 1}) {
		t.Errorf("got %v, want the saves in the order of the lanes", cuts)
	}
}

func TestALongLabelKeepsEachCalculationWithItsText(t *testing.T) {
	shapes := labelShapes(paper().TextStyle(8, canvas.RGB(0)), 16,
		"2 of 2 acks", "delivers a", "10 + 1 = 11", "delivers b", "11 + 2 = 13")
	want := []string{"2 of 2 acks", "delivers a; 10 + 1 = 11", "delivers b; 11 + 2 = 13"}
	if got := sliceutil.Map(shapes[0].lines, canvas.PlainText); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestBlockedStatesShareAColour(t *testing.T) {
	blocked := stateFill(paper(), steps.State{Words: "waits for x"})
	for words, want := range map[string]bool{"waiting": true, "in doubt": true, "holds x": false} {
		if got := stateFill(paper(), steps.State{Words: words}) == blocked; got != want {
			t.Errorf("%q has the colour of a blocked process: got %v, want %v", words, got, want)
		}
	}
}
