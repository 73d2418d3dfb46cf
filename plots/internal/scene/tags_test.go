package scene

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"

	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/plots/internal/canvas"
)

// crowdOf returns a log of two processes that talk now and then, several events at a time.
func crowdOf(seed int) string {
	var b strings.Builder
	for i := range 14 {
		at := 100*(i/5) + (i*i*seed+7*i)%23
		who, other := "A", "B"
		if (i*seed)%3 == 0 {
			who, other = "B", "A"
		}
		switch i % 3 {
		case 0:
			fmt.Fprintf(&b, "%04d | %s | local | id=decides-%d\n", at, who, i)
		default:
			fmt.Fprintf(&b, "%04d | %s | send | id=asks-%d msg=m%d to=%s\n", at, who, i, i, other)
			fmt.Fprintf(&b, "%04d | %s | recv | id=hears-%d msg=m%d from=%s\n", at+9, other, i, i, who)
		}
	}
	return b.String()
}

// inTime returns a log of lines, in the order of their times.
func inTime(t *testing.T, text string) *trace.Log {
	t.Helper()
	lines := strings.Split(strings.TrimSpace(text), "\n")
	slices.Sort(lines)
	log, err := trace.Read(strings.NewReader(strings.Join(lines, "\n") + "\n"))
	if err != nil {
		t.Fatal(err)
	}
	log.Header.Family = "test"
	return log
}

// drawnLabels draws a log at a width and returns what drew it.
func drawnLabels(t *testing.T, log *trace.Log, width vg.Length) *sceneDrawer {
	t.Helper()
	lanes, err := NewOptions(log)
	if err != nil {
		t.Fatal(err)
	}
	w, err := lanes.Window()
	if err != nil {
		t.Fatal(err)
	}
	p := &canvas.Renderer{Theme: canvas.Paper()}
	c := NewChart(p, lanes, w)
	pl, _ := c.Build(canvas.DoubleColumn)
	d := c.drawer(draw.NewCanvas(new(recorder.Canvas), width, c.LanesHeight(p)), pl)
	d.drawMarks()
	d.drawTexts()
	return d
}

// A label that stands beside the mark of another event says something wrong of it: it is nearest to its own, or a line
// leads to it, which meets no other label and no other line.
func TestLabelsBelongToTheirMarks(t *testing.T) {
	testenv.Slow(t)
	written, led := 0, 0
	for seed := range 30 {
		for _, width := range []vg.Length{canvas.SingleColumn, canvas.DoubleColumn} {
			d := drawnLabels(t, inTime(t, crowdOf(seed)), width)
			for _, a := range d.tagged {
				if a.chosen < 0 {
					continue
				}
				written++
				s := a.spots[a.chosen]
				if s.leader != nil {
					led++
				}
				for _, e := range d.marks() {
					if s.leader == nil && e.seq != a.at.seq && e.at != a.point &&
						s.distance(e.at) <= s.distance(a.point) {
						t.Errorf("seed %d, %.1f in: %s of event #%d is nearer to event #%d", seed,
							float64(width/vg.Inch), a.label, a.at.seq, e.seq)
					}
				}
				for _, b := range d.tagged {
					if b != a && b.chosen >= 0 && s.meets(&b.spots[b.chosen], 0) {
						t.Errorf("seed %d, %.1f in: %s and %s, or their lines, meet", seed, float64(width/vg.Inch),
							a.label, b.label)
					}
				}
			}
		}
	}
	if written < 1000 || led < 100 {
		t.Errorf("%d labels were looked at, %d of them with lines: too few", written, led)
	}
}
