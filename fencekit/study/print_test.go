package study

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"io"
	"math"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/fencekit/nb"
	"fence/fencekit/trace"
	"fence/internal/notebook/slider"
	"fence/internal/sliceutil"
	"fence/plots"
)

// systemsTable has a row for each of n systems and for x from 1 to 4.
func systemsTable(n int, y func(system, x int) float64) Table {
	type row struct {
		System string
		X      int
		Y      float64
	}
	var rows []row
	for i, name := range lawSystems[:n] {
		for x := 1; x <= 4; x++ {
			rows = append(rows, row{name, x, y(i, x)})
		}
	}
	return FromStructs(rows, "system", "x")
}

func TestAFlawIsNamedOnceAndNotInTheCaption(t *testing.T) {
	const flaw = "lie on one another"
	equal := systemsTable(8, func(_, x int) float64 { return float64(x) }).Plot("x", "y").By("system")
	for f, want := range map[*Figure]int{new(equal.Points()): 1, &equal: 0} {
		file := filepath.Join(t.TempDir(), "f")
		for name, save := range map[string]func(){
			"Save":   func() { f.Save(file+".pdf", file+".svg", file+".html") },
			"HTML":   func() { f.Save(file + ".html") },
			"Export": func() { nb.Check(f.Title(file).Figure().Export(plots.SingleColumn, file+".pdf", file+".png")) },
		} {
			if said := logged(save); strings.Count(said, flaw) != want || strings.Count(said, "warning") != want {
				t.Errorf("%s printed %q, want %d warnings", name, said, want)
			}
		}
		var shot slider.Screenshot
		nb.Check(f.EncodeScreen(&shot, 2))
		if len(shot.Flaws) != want {
			t.Errorf("the picture of a notebook has the flaws %q, want %d", shot.Flaws, want)
		}
		if bytes.Contains(append(nb.Must(f.Bytes("svg")), nb.Must(f.Bytes("txt"))...), []byte(flaw)) {
			t.Error("the figure itself names the flaw")
		}
	}
}

func TestLinesAreNamedOnceAlthoughAPanelHasAGap(t *testing.T) {
	whole := systemsTable(3, func(s, x int) float64 { return float64(s + x) })
	gap := systemsTable(3, func(s, x int) float64 { return math.Sqrt(float64(s + x - 2)) })
	gap.f = evidence.Add(gap.f, frame.Note{Kind: evidence.Trials, Value: 10}) // only a sweep marks its gaps
	row := Row(whole.Plot("x", "y"), gap.Plot("x", "y")).Legend("lines")
	if timesIn(row, "Raft") != 1 || timesIn(row, "no value") != 1 {
		t.Errorf("got the texts %q", textsIn(row))
	}
}

func TestHeatMapNumbersLoseDigitsBeforeTheyShrink(t *testing.T) {
	type cell struct{ X, Y, Z int }
	var cells []cell
	for i := range 32 {
		cells = append(cells, cell{i % 8, i / 8, 10123 + 100*i})
	}
	wantTexts(t, FromStructs(cells, "x", "y").Heatmap("x", "y", "z").For("ieee").Size("3.2in", ""), "10.1k", "13.2k")
}

func TestTheYLabelsOfAStackOnASlideStayApart(t *testing.T) {
	panel := systemsTable(3, func(s, x int) float64 { return float64(s + x) }).Plot("x", "y").YLabel("Writes aborted")
	texts := nb.Must(Stack(panel, panel, panel).TypeSize(18).Size("9in", "5in").Figure().Texts())
	labels := sliceutil.Where(texts, func(b plots.TextBox) bool { return strings.HasPrefix(b.Text, "Writes") })
	if len(labels) != 3 || labels[0].Min.Y-labels[1].Max.Y < 9 || labels[1].Min.Y-labels[2].Max.Y < 9 {
		t.Errorf("the labels are at %v", labels)
	}
}

func TestTheKeyOfARaceAvoidsTheLabelOfItsAxis(t *testing.T) {
	table := Sweep("postures=unprotected,check,fencing", "lease=5s", "margin=500ms", "trials=200")
	slide := table.Race("work_destroyed").TypeSize(18).Size("9in", "5in")
	checkLegible(t, slide)
	texts := nb.Must(slide.Figure().Texts())
	label := sliceutil.Where(texts, func(b plots.TextBox) bool { return b.Text == "Time (s)" })[0]
	lastRow := sliceutil.Where(texts, func(b plots.TextBox) bool { return b.Min.Y < label.Max.Y })
	left := sliceutil.Count(lastRow, func(b plots.TextBox) bool { return b.Max.X < label.Min.X })
	right := sliceutil.Count(lastRow, func(b plots.TextBox) bool { return b.Min.X > label.Max.X })
	if left == 0 || right == 0 {
		t.Errorf("the key has %d entries to the left of the label and %d to its right, want some of each", left, right)
	}
}

var mainLabel = regexp.MustCompile(`^(\w+ \(token \d+\)) (is refused|overwrites|loses|writes without)`)

func TestTheCaptionOfARaceNamesTheWritesInBold(t *testing.T) {
	lossy := Sweep("failover=lossy", "postures=fencing,strict", "trials=150")
	plain := Sweep("postures=unprotected,fencing", "trials=150")
	for _, race := range []Figure{lossy.Race("refused_live"), lossy.Race("refused"), lossy.Race("same_token"),
		plain.Race("work_destroyed"), plain.Race("refused")} {
		caption, labels := race.Figure().Caption, 0
		for _, text := range textsIn(race) {
			m := mainLabel.FindStringSubmatch(text)
			if m == nil {
				continue
			}
			labels++
			if m[2] == "is refused" && !strings.Contains(caption, m[0]) || !strings.Contains(caption, m[1]) {
				t.Errorf("the picture says %q, but the caption is %q", text, caption)
			}
		}
		if labels == 0 {
			t.Errorf("no write is named among %q", textsIn(race))
		}
	}
}

func TestRacePrefersWritesThatAreApart(t *testing.T) {
	table := Sweep("seed=first:38001", "trials=200", "lease=10s", "work=uniform(400ms,2s)", "postures=unprotected,fencing")
	rows := table.raceRows()
	found := clearestRace(rows, lease.BothHeld)
	var times []time.Duration
	for _, x := range trace.ReadStory(rows[0].log(found.Seed)).Arrivals {
		if found.From <= x.At && x.At <= found.To {
			times = append(times, x.At)
		}
	}
	if len(times) != 2 || times[1]-times[0] < (found.To-found.From)*3/100 {
		t.Errorf("from %v to %v, writes arrive at %v", found.From, found.To, times)
	}
}

func TestASliderNamesTheFlawOfALaterState(t *testing.T) {
	const flaw = "lie on one another"
	apart := systemsTable(8, func(s, x int) float64 { return float64(x + s) })
	equal := systemsTable(8, func(_, x int) float64 { return float64(x) })
	for later, want := range map[*Table]bool{&equal: true, &apart: false} {
		f := Concat("state=a,b", apart, *later).Plot("x", "y").By("system").Points().Slider("state")
		packed := regexp.MustCompile(`H4sI[\w+/=]+`).Find(nb.Must(f.Bytes("html"))) // gzip in base64
		states := nb.Must(gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(packed))))
		if got := bytes.Contains(nb.Must(io.ReadAll(states)), []byte(flaw)); got != want {
			t.Errorf("the fragment names the flaw: %v, want %v", got, want)
		}
	}
}

func TestANestedPanelKeepsItsHeight(t *testing.T) {
	low := systemsTable(2, func(s, x int) float64 { return float64(x + s) }).Plot("x", "y").Size("", "0.3in")
	if _, err := Row(Stack(low, low), Stack(low, low)).Bytes("svg"); err == nil {
		t.Error("panels that are too low were drawn, so they have grown")
	}
}
