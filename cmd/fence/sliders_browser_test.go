//go:build browser

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image/png"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	pointer "github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/frame"
	"fence/fencekit/study"
	"fence/internal/notebook/sweepcache"
	"fence/internal/sliceutil"
	"fence/internal/sliderhtml"
)

// sliderWords waits for the sliders of a page, and defines what the tests ask of it.
var sliderWords = comesTrue(`document.querySelector(".swap svg")`) + `.then(ready => Object.assign(window, {
	all: selector => [...document.querySelectorAll(selector)],
	slide: (...values) => values.forEach((value, i) => {
		all("input")[i].value = value;
		all("input")[i].dispatchEvent(new Event("input"));
	}),
	press: text => all("button").find(b => b.textContent === text).click(),
	tip: () => all(".swap-tip").filter(e => e.offsetParent).map(e => e.textContent).join(),
	marks: svg => [...svg.querySelectorAll("path, text")].map(e => e.getAttribute("d") ?? e.textContent),
	downloaded: () => new Promise(go => {
		URL.createObjectURL = blob => (go(blob.text()), "");
		HTMLAnchorElement.prototype.click = () => {};
		press("Download SVG");
	}),
	locate: (x, y) => (p => [p.x, p.y])(new DOMPoint(x, y).matrixTransform(all("svg > g")[0].getScreenCTM())),
}) && ready)`

// showsTheDownload compares the marks in the page, which are updated in place, with those of the whole SVG.
const showsTheDownload = `downloaded().then(svg =>
	String(marks(new DOMParser().parseFromString(svg, "image/svg+xml"))) === String(marks(all("svg")[0])))`

func sliderSweep(t *testing.T, args ...string) study.Table {
	t.Chdir(t.TempDir())
	t.Setenv(sweepcache.Env, "off")
	return study.Sweep(args...)
}

func pictureAt(f study.Figure, first any, more ...any) sliderhtml.Picture {
	made := f.At(first, more...).Figure()
	made.Width, made.Height, _ = made.Size()
	return frame.Must(made.SliderPicture())
}

func (b *tab) openSliders(t *testing.T, file string, width int64, scheme string) {
	t.Helper()
	if found := b.open(t, file, width, scheme); len(found) > 0 || !awaited[bool](t, b, sliderWords) {
		t.Fatalf("%s has no sliders, or these faults: %v", file, found)
	}
}

func TestBrowserSliders(t *testing.T) {
	table := sliderSweep(t, "lease=3s,5s,10s", "clients=2,4", "margin=0s..2s/250ms", "trials=200")
	f := table.Plot("margin", "unlocked_applied_per_trial").By("posture").Slider("lease", "clients")
	f.Save("plot.html")
	b := newTab(t)
	b.openSliders(t, "plot.html", 900, "light")
	t.Run("states", func(t *testing.T) {
		fox := newFirefox(t)
		fox.open(t, "plot.html")
		if !inFirefox[bool](t, fox, sliderWords) {
			t.Fatal("Firefox shows no sliders")
		}
		for _, i := range []int{5, 0, 3, 2, 4, 1} {
			want := string(pictureAt(f, []string{"3s", "5s", "10s"}[i/2], 2+i%2*2).SVG)
			moved := fmt.Sprintf("(slide(%d, %d), downloaded())", i/2, i%2)
			if awaited[string](t, b, moved) != want || !awaited[bool](t, b, showsTheDownload) {
				t.Errorf("Chromium: state %d differs from the figure that At gives", i)
			}
			if inFirefox[string](t, fox, moved) != want || !inFirefox[bool](t, fox, showsTheDownload) {
				t.Errorf("Firefox: state %d differs from the figure that At gives", i)
			}
		}
		point := pictureAt(f, "3s", 4).Tips[12]
		pointed := fmt.Sprintf(`(([clientX, clientY]) => (all("svg")[0].dispatchEvent(
			new PointerEvent("pointermove", {clientX, clientY, bubbles: true})), tip()))(locate(%g, %g))`,
			point.X, point.Y)
		if got := inFirefox[string](t, fox, pointed); got != point.Text {
			t.Errorf("Firefox: the tip is %q, want %q", got, point.Text)
		}
	})
	t.Run("PNG", func(t *testing.T) {
		const saved = `new Promise(go => {
			URL.createObjectURL = blob => (go(blob.arrayBuffer().then(bytes => [...new Uint8Array(bytes)])), "");
			HTMLAnchorElement.prototype.click = () => {};
			slide(1, 0);
			press("Download PNG");
		})`
		file := sliceutil.Map(awaited[[]int](t, b, saved), func(n int) byte { return byte(n) })
		size := frame.Must(png.Decode(bytes.NewReader(file))).Bounds() // it checks the sum of every chunk
		if size.Dx() < 988 || size.Dx() > 992 {
			t.Errorf("the PNG is %d pixels wide, want 3.3 in at 300 dpi", size.Dx())
		}
		if _, height, _ := f.At("5s", 2).Figure().Size(); float64(size.Dy()) < (height.Points()+10)*300/72 {
			t.Errorf("the PNG is %d pixels high, which leaves no line for the sliders' values", size.Dy())
		}
		Mentions(t, string(file), "pHYs\x00\x00\x2e\x23", "Command\x00", "study.Sweep(", "lease 5s")
	})
	t.Run("keyboard and pin", func(t *testing.T) { b.pinsByKeyboard(t, f) })
	t.Run("mouse and touch", func(t *testing.T) { b.pointsAtCells(t, table) })
	t.Run("pin beside cells", func(t *testing.T) { b.pinsBesideCells(t, table) })
	t.Run("text stays text", b.showsMarkupAsText)
	t.Run("long values", b.fitsLongValues)
	t.Run("back", func(t *testing.T) { checkSlidersAfterBack(t, b, "plot.html") })
	t.Run("no scripts", func(t *testing.T) {
		off := emulation.SetScriptExecutionDisabledParams{Value: true}
		frame.Must(chromedp.Call(b.ctx, emulation.SetScriptExecutionDisabled, off))
		found := b.open(t, "plot.html", 390, "light")
		b.photograph(t, "sliders-no-scripts.png")
		shown := evaluated[string](t, b, `document.images.length + " " + document.body.innerText`)
		if len(found) > 0 || !strings.HasPrefix(shown, "1 lease 3s, clients 2") {
			t.Errorf("the page shows %q, and has the faults %v", shown, found)
		}
	})
}

func (b *tab) types(t *testing.T, keys string) {
	t.Helper()
	if err := chromedp.Do(b.ctx, chromedp.KeyEvent(keys)); err != nil {
		t.Fatal(err)
	}
}

func (b *tab) pinsByKeyboard(t *testing.T, f study.Figure) {
	b.openSliders(t, "plot.html", 900, "light")
	before := evaluated[[]string](t, b, `marks(all("svg")[0])`)
	b.types(t, kb.Tab+kb.Tab+kb.Tab+kb.Enter) // past both sliders to Pin
	evaluated[bool](t, b, `all("input")[0].focus(), true`)
	b.types(t, kb.End+kb.Tab+kb.ArrowRight)
	b.types(t, kb.Tab+kb.Tab+kb.Tab+kb.Tab+kb.ArrowRight+kb.ArrowRight) // past Pin and both downloads to the picture
	b.photograph(t, "sliders-pinned.png")
	want := pictureAt(f, "10s", 4).Tips[1].Text
	if got := evaluated[string](t, b, `tip()`); !strings.Contains(got, want) {
		t.Errorf("the tip is %q, want %q", got, want)
	}
	grey := evaluated[[]string](t, b, `marks(all(".swap-pinned")[0])`)
	if len(grey) < 9 || slices.ContainsFunc(grey, func(mark string) bool { return !slices.Contains(before, mark) }) {
		t.Errorf("the grey marks are not those of the pinned state: %q", grey)
	}
	if left := evaluated[int](t, b, `press("Unpin"), marks(all(".swap-pinned")[0]).length`); left > 0 {
		t.Errorf("Unpin leaves %d marks", left)
	}
}

// pinsBesideCells checks that a pinned state covers neither the current bars nor the cells of a heat map.
func (b *tab) pinsBesideCells(t *testing.T, table study.Table) {
	check := table.Where("posture", "check")
	bars := check.Where("margin", "0s").Bars("lease", "abort_pct")
	study.Stack(bars, check.Heatmap("margin", "lease", "abort_pct")).Slider("clients").Save("mixed.html")
	b.openSliders(t, "mixed.html", 1280, "light")
	fills := evaluated[[]string](t, b, `press("Pin"), slide(1), all(".swap-pinned path").map(e => e.style.fill)`)
	if len(fills) == 0 || slices.ContainsFunc(fills, func(fill string) bool { return strings.Contains(fill, "119") }) {
		t.Errorf("the pinned marks have the fills %q, want outlines and no grey area", fills)
	}
}

func (b *tab) pointsAtCells(t *testing.T, table study.Table) {
	f := table.Where("posture", "check").Heatmap("margin", "lease", "abort_pct").Slider("clients")
	f.Save("heat.html")
	b.openSliders(t, "heat.html", 390, "dark")
	cells := pictureAt(f, 2).Tips
	// A corner is nearer to other centres than a careless search would allow.
	corner := func(c sliderhtml.Tip) []float64 {
		return evaluated[[]float64](t, b, fmt.Sprintf(`locate(%g, %g)`, c.X+0.9*c.Width, c.Y+0.1*c.Height))
	}
	at := corner(cells[4])
	move := chromedp.MouseEvent(pointer.DispatchMouseEventTypeMouseMoved, at[0], at[1])
	if err := chromedp.Do(b.ctx, move); err != nil {
		t.Fatal(err)
	}
	if got := evaluated[string](t, b, `tip()`); got != cells[4].Text || !strings.Contains(got, "95 % interval") {
		t.Errorf("under the mouse is %q, want %q", got, cells[4].Text)
	}
	at = corner(cells[17])
	for _, touch := range []pointer.DispatchTouchEventParams{
		{Type: "touchStart", TouchPoints: []*pointer.TouchPoint{{X: at[0], Y: at[1]}}},
		{Type: "touchEnd", TouchPoints: []*pointer.TouchPoint{}},
	} {
		frame.Must(chromedp.Call(b.ctx, pointer.DispatchTouchEvent, touch))
	}
	if !awaited[bool](t, b, comesTrue(`tip() === `+string(frame.Must(json.Marshal(cells[17].Text))))) {
		t.Errorf("after a tap the tip is %q, want %q", evaluated[string](t, b, `tip()`), cells[17].Text)
	}
	b.photograph(t, "sliders-heat-map.png")
	if wide := evaluated[int](t, b, `document.documentElement.scrollWidth`); wide > 390 {
		t.Errorf("the page is %d pixels wide", wide)
	}
}

func (b *tab) showsMarkupAsText(t *testing.T) {
	const markup = `</script><u style="">007 & 1.50`
	table := study.From(frame.Must(frame.New(frame.Strings(markup, []string{"a", markup}),
		frame.Strings("name", []string{markup, markup}), frame.Floats("y", []float64{1, 2}))))
	table.Bars("name", "y").By("name").Title(markup).YLabel(markup).Size("6in", "").Slider(markup).Save("markup.html")
	b.openSliders(t, "markup.html", 900, "light")
	evaluated[bool](t, b, `slide(1), all(".swap-picture")[0].focus(), true`)
	b.types(t, kb.Home)
	b.photograph(t, "sliders-markup.png")
	for _, selector := range []string{"head title", "label span", "output", "svg text", ".swap-tip", "p"} {
		texts := evaluated[string](t, b, fmt.Sprintf(`all(%q).map(e => e.textContent).join()`, selector))
		if !strings.Contains(texts, markup) {
			t.Errorf("%s: got %q", selector, texts)
		}
	}
	if page := frame.Must(os.ReadFile("markup.html")); strings.Contains(string(page), "<u ") ||
		evaluated[int](t, b, `all("u").length`) > 0 {
		t.Error("a label has become an element")
	}
}

func (b *tab) fitsLongValues(t *testing.T) {
	const name = "recording_of_the_pauses_of_the_checkout_service"
	values := []string{"short", "file(recordings/checkout_service_eu_west_1_pauses.csv)"}
	table := study.From(frame.Must(frame.New(frame.Strings(name, values),
		frame.Strings("name", []string{"a", "a"}), frame.Floats("y", []float64{1, 2}))))
	table.Bars("name", "y").Slider(name).Save("long.html")
	b.openSliders(t, "long.html", 360, "light")
	for i, value := range values {
		wide := evaluated[int](t, b, fmt.Sprintf(`slide(%d), document.documentElement.scrollWidth`, i))
		if wide > 360 {
			t.Errorf("at the value %s, the page is %d pixels wide", value, wide)
		}
	}
	b.photograph(t, "sliders-long-value.png")
}

// swapTimes moves both sliders once in each frame, and returns how many milliseconds each swap and its layout took.
const swapTimes = `(async () => {
	const times = [], [first, second] = all("input").map(input => Number(input.max) + 1);
	for (let i = 0; i < 150; i++) {
		await new Promise(requestAnimationFrame);
		const begun = performance.now();
		all("input")[1].value = i % second;
		slide(i * 11 % first);
		all("svg")[0].getBBox();
		times.push(performance.now() - begun);
	}
	return times.sort((a, b) => a - b);
})()`

// TestLatencyOfSliders is for make latency, on a quiet machine.
func TestLatencyOfSliders(t *testing.T) {
	table := sliderSweep(t, "lease=3s..17s/1s", "clients=2..11/1", "margin=0s..2.5s/100ms", "trials=10")
	table.Plot("margin", "unlocked_applied_per_trial").By("posture").Slider("lease", "clients").Save("plot.html")
	checkSwapTimes(t, "plot.html")
}

// TestLatencyOfMargin is for make latency too. Each step changes the margin and the lease, and so all of the picture.
func TestLatencyOfMargin(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv(sweepcache.Env, "off")
	study.Margin("lease=6s..14s/2s", "think=exp(30s)", "work=uniform(1s,4s)", "gap=250ms", "pause=pareto(400ms,2.2)",
		"pause-rate=0.001", "trials=10000").Save("margin.html")
	checkSwapTimes(t, "margin.html")
}

func checkSwapTimes(t *testing.T, file string) {
	check := func(browser string, times []float64) {
		t.Logf("%s: median %.1f ms, 95th percentile %.1f ms", browser, times[75], times[142])
		if times[75] > 17 {
			t.Error("must be at most 17 ms at the median")
		}
	}
	b := newTab(t)
	b.openSliders(t, file, 1280, "light")
	check("Chromium", awaited[[]float64](t, b, swapTimes))
	fox := newFirefox(t)
	fox.open(t, file)
	inFirefox[bool](t, fox, sliderWords)
	check("Firefox", inFirefox[[]float64](t, fox, swapTimes))
}
