//go:build browser

package notebooks

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// marginCells show a figure of Margin from an earlier cell, save it, and type the same sweep.
var marginCells = []string{`
base := study.With(study.Set("work=uniform(650ms,4750ms)", "think=exp(10s)", "pause=lognormal(300ms,0.8)",
	"pause-rate=0.02", "trials=12000"))
m := base.Margin("lease=4800ms,5s,6s", "margin=0s..2s/250ms")`, `
m`, `
t := base.Sweep("lease=4800ms,5s,6s", "margin=0s..2s/250ms", "postures=check", "sampling=rare")
row := t.Where("lease", "5s").Where("margin", "1s")
fmt.Println("typed", row.Floats("abort_pct")[0], row.Floats("work_destroyed_per_year")[0])`, `
m.Save("margin.html")
m.At("1s", "5s").Save("dragged.png")
m.At("1250ms", "5s").Save("neighbour.png")`}

// TestBrowserMargin drags both sliders of study.Margin, in JupyterLab and in the saved page.
func TestBrowserMargin(t *testing.T) {
	t.Parallel()
	const shown, typed = 1, 2
	s := newServer(t, lab, "/")
	s.put(t, "margin", marginCells...)
	p := s.open(t, "margin")
	p.runAll()
	p.stored()

	var aborts, losses float64
	p.await(`show(%d)`, typed)
	p.says(typed, "typed")
	_, numbers, _ := strings.Cut(ask[string](p, fmt.Sprintf(`said(%d)`, typed)), "typed")
	if _, err := fmt.Sscan(numbers, &aborts, &losses); err != nil {
		t.Fatal(err)
	}
	p.await(`show(%d)`, shown)
	p.dragsToTheMiddle(shown, aborts, losses)
	p.photograph("margin")

	p.do(`window.onbeforeunload = null`)
	p.await(`shutDown()`)
	if err := chromedp.Do(p.ctx, chromedp.Navigate("file://"+filepath.Join(s.dir, "margin.html"))); err != nil {
		t.Fatal(err)
	}
	p.do(`area = () => document.body`)
	p.dragsToTheMiddle(shown, aborts, losses)
	p.photograph("margin-page")
}

// dragsToTheMiddle drags both sliders to their middle, and expects two numbers in the picture and in its PNG.
func (p *page) dragsToTheMiddle(cell int, aborts, losses float64) {
	p.Helper()
	p.until(`area(%d).querySelectorAll(".swap input").length === 2`, cell)
	for n := range 2 {
		p.do(`slider = i => area(i).querySelectorAll(".swap input")[%d]`, n)
		p.drag(cell, 0.01, 0.5)
	}
	p.until(`area(%d).querySelector(".swap svg").ariaLabel.includes("margin of 1 s and a lease of 5 s")`, cell)
	const texts = `[...area(%d).querySelectorAll(".swap svg text")].map(e => e.textContent).join(" ")`
	p.hasNumbers("the picture", ask[string](p, fmt.Sprintf(texts, cell)), aborts, losses)

	p.await(`new Promise(go => {
		URL.createObjectURL = blob => {
			const reader = new FileReader();
			reader.onload = () => go(window.exported = reader.result.split(",")[1]);
			reader.readAsDataURL(blob);
			return "";
		};
		HTMLAnchorElement.prototype.click = () => {};
		[...area(%d).querySelectorAll("button")].find(b => b.textContent === "Download PNG").click();
	})`, cell)
	file, err := base64.StdEncoding.DecodeString(ask[string](p, `exported`))
	if err != nil {
		p.Fatal(err)
	}
	p.hasNumbers("the description of the PNG", string(file), aborts, losses)
	exported := p.decoded(file)
	same, other := distance(exported, p.saved("dragged.png")), distance(exported, p.saved("neighbour.png"))
	if same >= other {
		p.Errorf("the PNG differs by %.0f from its state as Save draws it, and by %.0f from the next one", same, other)
	}
}

var (
	abortsHeading = regexp.MustCompile(`([\d.]+) % of writes aborted`)
	lossesHeading = regexp.MustCompile(`([\d.]+) losses of work a year`)
)

// hasNumbers compares the headings in a text with two numbers, to the two digits that they show.
func (p *page) hasNumbers(what, text string, aborts, losses float64) {
	p.Helper()
	for heading, want := range map[*regexp.Regexp]float64{abortsHeading: aborts, lossesHeading: losses} {
		match := heading.FindStringSubmatch(text)
		if match == nil {
			p.Fatalf("%s lacks %v: %.600q", what, heading, text)
		}
		got, _ := strconv.ParseFloat(match[1], 64)
		if rounded, _ := strconv.ParseFloat(fmt.Sprintf("%.2g", want), 64); got != rounded {
			p.Errorf("%s has %q, and the sweep %v", what, match[0], want)
		}
	}
}

func (p *page) saved(name string) image.Image {
	p.Helper()
	file, err := os.ReadFile(filepath.Join(p.dir, name))
	if err != nil {
		p.Fatal(err)
	}
	return p.decoded(file)
}

func (p *page) decoded(file []byte) image.Image {
	p.Helper()
	picture, err := png.Decode(bytes.NewReader(file))
	if err != nil {
		p.Fatal(err)
	}
	return picture
}

// distance returns the sum of the differences in brightness, over the area that two pictures share.
func distance(a, b image.Image) (sum float64) {
	brightness := func(c color.Color) float64 { return float64(color.GrayModel.Convert(c).(color.Gray).Y) }
	shared := a.Bounds().Intersect(b.Bounds())
	for y := range shared.Dy() {
		for x := range shared.Dx() {
			sum += math.Abs(brightness(a.At(x, y)) - brightness(b.At(x, y)))
		}
	}
	return sum
}
