//go:build browser

package main

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/study"
	"fence/internal/notebook/sweepcache"
)

// leaveAndReturn opens another page and goes back, which makes the browser restore the controls of the first.
func (b *tab) leaveAndReturn(t *testing.T) {
	t.Helper()
	other := filepath.Join(t.TempDir(), "other.html")
	WriteFile(t, other, `<!doctype html><title>other</title>`)
	if err := chromedp.Do(b.ctx, chromedp.Navigate("file://"+filepath.ToSlash(other))); err != nil {
		t.Fatal(err)
	}
	evaluated[bool](t, b, `setTimeout(() => history.back()), true`)
	const isBack = `document.title !== "other" && document.readyState === "complete" &&
		document.querySelector("input") !== null`
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		// An evaluation fails while the page changes.
		if ok, err := chromedp.Run(b.ctx, chromedp.Evaluate[bool](isBack)); err == nil && ok {
			awaited[bool](t, b, `new Promise(go => requestAnimationFrame(() => setTimeout(go, 100, true)))`)
			return
		}
	}
	t.Fatal("the browser has not gone back")
}

// checkAfterBack moves the first slider of a page to its end, leaves the page and returns. The page must then show
// what belongs to the slider's position, so that announcing that position again changes nothing.
func checkAfterBack(t *testing.T, b *tab) {
	t.Helper()
	const shown = `document.body.innerText`
	before := evaluated[string](t, b, `document.querySelector("input").focus(), `+shown)
	b.types(t, kb.End)
	if evaluated[string](t, b, shown) == before {
		t.Fatal("the slider changes nothing")
	}
	b.leaveAndReturn(t)
	got := evaluated[[]string](t, b, `[`+shown+`,
		(document.querySelector("input").dispatchEvent(new Event("input")), `+shown+`)]`)
	if got[0] != got[1] {
		t.Errorf("after Back the page shows\n%.2000s\nbut its slider stands for\n%.2000s", got[0], got[1])
	}
}

func checkSlidersAfterBack(t *testing.T, b *tab, file string) {
	t.Helper()
	b.openSliders(t, file, 1280, "light")
	checkAfterBack(t, b)
}

// The report and a figure with sliders are checked in their own tests, which have already made those pages.
func TestBrowserGoesBack(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv(sweepcache.Env, "off")
	b := newTab(t)
	t.Run("margin", func(t *testing.T) {
		study.Margin("trials=200").Save("margin.html")
		checkSlidersAfterBack(t, b, "margin.html")
	})
	t.Run("player", func(t *testing.T) {
		MustRun(t, "player", "--seed", "707", "--trials", "1", "-o", "race.html")
		b.open(t, "race.html", 1280, "light")
		evaluated[bool](t, b, `pause(), true`)
		checkAfterBack(t, b)
	})
	t.Run("steps", func(t *testing.T) {
		MustRun(t, "explain", "mutex/ricart-agrawala", "-o", "steps.html")
		b.open(t, "steps.html", 1280, "light")
		b.types(t, kb.ArrowRight+kb.ArrowRight)
		b.leaveAndReturn(t)
		const agrees = `document.querySelector("input:checked + label + figure").checkVisibility() &&
			[...document.querySelectorAll("figure")].filter(e => e.checkVisibility()).length === 1`
		if !evaluated[bool](t, b, agrees) {
			t.Error("after Back the picture is not that of the chosen step")
		}
	})
}
