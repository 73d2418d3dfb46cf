//go:build browser

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
)

// Expressions that work in both browsers.
const (
	// sliderIsReady waits until the script has unpacked the states.
	sliderIsReady = `new Promise(done => { const look = () => document.querySelector(".swap svg") ? done(true) :
		setTimeout(look, 20); look() })`
	// visibleMarginText is the text of the margin's section that the reader sees, including that of the picture.
	visibleMarginText = `[...document.querySelectorAll("#margin :is(output, .result, svg text)")]
		.filter(e => e.getBoundingClientRect().width > 0).map(e => e.textContent).join(" | ")`
	// smallInPictures are the texts of inline pictures that are less than 11 pixels high as they are scaled.
	smallInPictures = `[...document.querySelectorAll("svg text")].filter(e => e.getBoundingClientRect().width > 0 &&
		parseFloat(e.style.fontSize) * Math.abs(e.getScreenCTM().a) < 11).map(e => e.textContent)`
	openFolds = `document.querySelectorAll("details").forEach(e => e.open = true) ?? true`
)

// readAt returns an expression that moves the slider to a step and yields the visible text.
func readAt(step int) string {
	const set = `(e => (e.value = %d, e.dispatchEvent(new Event("input"))))(document.querySelector("input"))`
	return fmt.Sprintf(set, step) + " && " + visibleMarginText
}

// checkDragging moves the slider and reads the picture.
// A margin first costs two good writes, and then stops the bad one.
func checkDragging(t *testing.T, read func(step int) string) {
	t.Helper()
	var stages []string
	for step := range 51 {
		text := read(step)
		if want := fmt.Sprintf("%.2f s | ", float64(step)/20); !strings.HasPrefix(text, want) {
			t.Fatalf("step %d: got %q, want it to begin with %q", step, text, want)
		}
		stage := fmt.Sprintf("%d lost, %d harmful", strings.Count(text, "| good write aborted"),
			strings.Count(text, "| destroys newer work"))
		if len(stages) == 0 || stages[len(stages)-1] != stage {
			stages = append(stages, stage)
		}
	}
	const want = "0 lost, 1 harmful; 1 lost, 1 harmful; 2 lost, 1 harmful; 2 lost, 0 harmful"
	if got := strings.Join(stages, "; "); !strings.HasPrefix(got, want) {
		t.Errorf("the stages are %s, want %s", got, want)
	}
}

func TestBrowserShowsTheReport(t *testing.T) {
	if shots := os.Getenv("FENCE_SCREENSHOTS"); shots != "" && !filepath.IsAbs(shots) {
		t.Setenv("FENCE_SCREENSHOTS", filepath.Join(Getwd(t), "..", "..", shots))
	}
	t.Chdir(t.TempDir())
	if code := (&cli.App{Ctx: t.Context(), Args: Words("report -o out"), Stdout: new(strings.Builder),
		Stderr: os.Stderr,
		DPI:    20}).Run(rootcmd.NewRoot); code != cli.ExitFine {
		t.Fatalf("exit code %d", code)
	}
	b := newTab(t)
	for _, c := range []struct {
		width  int64
		scheme string
	}{{1280, "light"}, {1280, "dark"}, {980, "light"}, {768, "light"}, {390, "light"}, {360, "dark"}} {
		t.Run(fmt.Sprint(c.width, "-", c.scheme), func(t *testing.T) { checkReportLayout(t, b, c.width, c.scheme) })
	}
	t.Run("slider", func(t *testing.T) { checkReportSlider(t, b) })
	t.Run("back", func(t *testing.T) { checkSlidersAfterBack(t, b, "out/index.html") })
	t.Run("print", func(t *testing.T) {
		pdf, err := chromedp.Run(b.ctx, chromedp.PrintToPDF())
		if err != nil || CheckPicture("pdf", string(pdf)) != nil {
			t.Errorf("got %v, %d bytes", err, len(pdf))
		}
	})
	t.Run("no scripts", func(t *testing.T) { checkReportWithoutScripts(t, b) })
	t.Run("firefox", func(t *testing.T) {
		f := newFirefox(t)
		f.open(t, "out/index.html")
		inFirefox[bool](t, f, sliderIsReady)
		checkDragging(t, func(step int) string { return inFirefox[string](t, f, readAt(step)) })
	})
}

func openReport(t *testing.T, b *tab, width int64, scheme string) {
	t.Helper()
	for _, finding := range b.open(t, "out/index.html", width, scheme) {
		t.Error(finding)
	}
	for deadline := time.Now().Add(time.Minute); !evaluated[bool](t, b, `!!document.querySelector(".swap svg")`); {
		if time.Now().After(deadline) {
			t.Fatal("the script has not drawn the slider's picture")
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func checkReportLayout(t *testing.T, b *tab, width int64, scheme string) {
	openReport(t, b, width, scheme)
	b.photograph(t, fmt.Sprintf("report-%d-%s.png", width, scheme))
	bottom := evaluated[float64](t, b, `document.querySelector(".score").getBoundingClientRect().bottom`)
	if width == 1280 && bottom > 800 {
		t.Errorf("the scoreboard ends at %v pixels, below the first screen", bottom)
	}
	evaluated[bool](t, b, openFolds)
	if n := evaluated[int](t, b, `document.querySelectorAll("figure img").length`); n != len(ReportFigures) {
		t.Errorf("got %d figures in the folds, want %d", n, len(ReportFigures))
	}
	if wide := evaluated[int64](t, b, `document.documentElement.scrollWidth`); wide > width {
		t.Errorf("the page is %d pixels wide", wide)
	}
	for problem, script := range map[string]string{
		"tables are cut off beside free space, or lose their first column": cutOff,
		"too small to read": smallest + ".concat(" + smallInPictures + ")", "too little contrast": contrasts,
	} {
		if found := evaluated[[]string](t, b, script); len(found) > 0 {
			t.Errorf("%s: %v", problem, found)
		}
	}
}

func checkReportSlider(t *testing.T, b *tab) {
	for _, width := range []int64{390, 1280} {
		openReport(t, b, width, "light")
		evaluated[bool](t, b, `document.querySelector("input").focus() ?? true`)
		if err := chromedp.Do(b.ctx, chromedp.KeyEvent(kb.ArrowRight)); err != nil {
			t.Fatal(err)
		}
		if got := evaluated[string](t, b, visibleMarginText); !strings.HasPrefix(got, "1.05 s") {
			t.Errorf("after an arrow key: got %q, want a margin of 1.05 s", got)
		}
		checkDragging(t, func(step int) string { return evaluated[string](t, b, readAt(step)) })
	}
}

func checkReportWithoutScripts(t *testing.T, b *tab) {
	off := emulation.SetScriptExecutionDisabledParams{Value: true}
	if _, err := chromedp.Call(b.ctx, emulation.SetScriptExecutionDisabled, off); err != nil {
		t.Fatal(err)
	}
	for _, width := range []int64{1280, 390} {
		for _, finding := range b.open(t, "out/index.html", width, "light") {
			t.Error(finding)
		}
		b.photograph(t, fmt.Sprintf("report-%d-no-scripts.png", width))
		text := evaluated[string](t, b, `document.querySelector("#margin").innerText`)
		if !strings.Contains(text, "Margin 1.00 s") || !strings.Contains(text, "The margin aborts") ||
			strings.Contains(text, "Drag") {
			t.Errorf("%d pixels: got %q, want the margin and its cost, and no call to drag", width, text)
		}
		const visible = `[...document.querySelectorAll(".swap img")].filter(i => i.clientWidth).length`
		if n := evaluated[int](t, b, visible); n != 1 {
			t.Errorf("%d pixels: got %d pictures of the margin, want 1", width, n)
		}
	}
}
