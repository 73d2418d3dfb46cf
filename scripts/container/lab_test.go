//go:build container

// Package container_test opens the notebooks in the container image's JupyterLab with a real browser, and operates
// their controls with mouse and keyboard. scripts/container-test.sh starts the server and passes its address to the
// tests.
package container_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// The server, from the environment.
var (
	address = os.Getenv("FENCE_LAB_URL")
	token   = os.Getenv("FENCE_LAB_TOKEN")
	shots   = os.Getenv("FENCE_SCREENSHOTS")
)

// page is a page of the browser.
type page struct {
	*testing.T
	ctx context.Context
}

func newPage(t *testing.T) page {
	t.Helper()
	if address == "" || token == "" {
		t.Fatal("FENCE_LAB_URL and FENCE_LAB_TOKEN name the server; scripts/container-test.sh starts one and sets them")
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath("chromium"), chromedp.NoSandbox,
		chromedp.DisableGPU, chromedp.NoFirstRun, chromedp.UserDataDir(t.TempDir()), chromedp.WindowSize(1440, 1000),
		chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-sync", true))
	ctx, cancel := chromedp.NewExecAllocator(context.Background(), options...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	ctx, cancel = context.WithTimeout(ctx, 4*time.Minute)
	t.Cleanup(cancel)
	err := chromedp.Listen(ctx, func(event any) {
		if e, ok := event.(*runtime.EventExceptionThrown); ok {
			t.Errorf("the page's script failed: %s", e.ExceptionDetails.Text)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return page{t, ctx}
}

// do does things to the page.
func (p page) do(actions ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	if err := chromedp.Do(p.ctx, actions...); err != nil {
		p.Fatal(err)
	}
}

// ask evaluates an expression in the page.
func ask[T any](p page, script string) T {
	p.Helper()
	v, err := chromedp.Run(p.ctx, chromedp.Evaluate[T](script))
	if err != nil {
		p.Fatalf("%s: %v", script, err)
	}
	return v
}

// until waits for an expression to become true, and returns how long that took.
func (p page) until(what, script string, most time.Duration) time.Duration {
	p.Helper()
	begun := time.Now()
	poll := chromedp.Poll[chromedp.Void](script, chromedp.WithPollingInterval(20*time.Millisecond), chromedp.WithPollingTimeout(most))
	if _, err := chromedp.Run(p.ctx, poll); err != nil {
		p.photograph("container-failed.png")
		p.Fatalf("%s: %s: %v; the page says %q", what, script, err, ask[string](p, `document.body.innerText.slice(0, 2000)`))
	}
	return time.Since(begun)
}

// at clicks an element with the mouse, at a share of its width.
func (p page) at(element string, share float64) {
	p.Helper()
	where := ask[[]float64](p, fmt.Sprintf(`(() => {
		const e = %s;
		if (!e.closest(".lm-Menu, .lm-MenuBar")) e.scrollIntoView({block: "center"});
		const r = e.getBoundingClientRect();
		return [r.x + r.width * %g, r.y + r.height / 2];
	})()`, element, share))
	p.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, where[0], where[1]), chromedp.MouseClickXY(where[0], where[1]))
}

// photograph keeps a picture of what the window shows, if pictures are asked for.
func (p page) photograph(name string) {
	p.Helper()
	if shots == "" {
		return
	}
	picture, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.MkdirAll(shots, 0o777)
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(shots, name), picture, 0o666)
	}
	if err != nil {
		p.Error(err)
	}
}

// runAll opens a notebook in Lab, runs all its cells by the menu, and waits for the last.
func (p page) runAll(notebook string) time.Duration {
	p.Helper()
	p.do(chromedp.Navigate(address + "/lab/tree/notebooks/" + notebook + "?token=" + token))
	p.until("notebook in Lab", `!!document.querySelector('.jp-Notebook .jp-CodeCell')`, time.Minute)
	p.until("the page", `!document.querySelector("#jupyterlab-splash, .jp-Spinner")`, time.Minute)
	p.at(`document.querySelector('.jp-Notebook .jp-Cell')`, 0.5) // the status bar tells of what has the focus
	p.until("kernel", `document.body.innerText.includes('Go (Fence) | Idle')`, time.Minute)
	time.Sleep(2 * time.Second) // Lab connects to a new kernel more than once, and drops what it was asked meanwhile
	p.photograph("container-opened.png")
	p.at(`[...document.querySelectorAll('.lm-MenuBar-item')].find(e => e.textContent.trim() === 'Run')`, 0.5)
	item := `document.querySelector('.lm-Menu-item[data-command="runmenu:run-all"]:not(.lm-mod-disabled)')`
	p.until("Run All", `!!`+item, 10*time.Second)
	time.Sleep(300 * time.Millisecond) // the menu is laid out anew when it knows what can be run
	p.at(item, 0.3)
	p.until("the start", status+` === 'busy'`, time.Minute)
	return p.until("the end", status+` === 'idle' && [...`+prompts+`].every(e => /^\[\d+\]:$/.test(e.textContent))`, 3*time.Minute)
}

const (
	status  = `document.querySelector('.jp-Notebook-ExecutionIndicator')?.dataset.status`
	prompts = `document.querySelectorAll('.jp-CodeCell .jp-InputPrompt')`
	slider  = `document.querySelector('.jp-OutputArea input[type=range]')`
	box     = slider + `.closest('[data-taken]')`
)

// followed waits until the picture is that of the margin at which the slider stands, which it returns.
func (p page) followed() time.Duration {
	p.Helper()
	at := time.Duration(ask[float64](p, `Number(`+slider+`.value)`)*1000+0.5) * time.Millisecond
	p.until(fmt.Sprintf("the picture for a margin of %v", at),
		fmt.Sprintf(`%s.querySelector("img")?.alt.includes("margin %v")`, box, at), 10*time.Second)
	return at
}

func TestLabFollowsTheControls(t *testing.T) {
	p := newPage(t)
	t.Logf("Run All ended after %v", p.runAll("03-margin.ipynb"))
	p.until("controls", `document.querySelector('.jp-WindowedPanel-outer, .jp-WindowedPanel').scrollTop = 0, !!`+slider, time.Minute)
	initial := ask[string](p, slider+`.value`)
	var seen []time.Duration
	for i, share := range []float64{0.1, 0.5, 0.9} {
		p.at(slider, share)
		seen = append(seen, p.followed())
		p.photograph(fmt.Sprintf("container-margin-%d.png", i+1))
	}
	if !slices.IsSorted(seen) || seen[0] == seen[1] || seen[1] == seen[2] {
		t.Errorf("the mouse moved the slider to %v, want three margins that rise", seen)
	}
	p.do(chromedp.KeyEvent(kb.ArrowLeft))
	if after := p.followed(); after != seen[2]-50*time.Millisecond {
		t.Errorf("after the left arrow the margin is %v, want one step below %v", after, seen[2])
	}
	p.at(box+`.querySelector("[data-reset]")`, 0.5)
	if at, value := p.followed(), ask[string](p, slider+`.value`); value != initial {
		t.Errorf("after Reset the margin is %v, want %s s", at, initial)
	}
	complaints := `[...document.querySelectorAll('[data-mime-type="application/vnd.jupyter.stderr"]')].map(e => e.innerText)`
	if said := ask[[]string](p, complaints); len(said) > 0 {
		t.Errorf("the cells complain: %q", said)
	}
	p.at(`document.querySelector('.lm-TabBar-tab[data-id="jp-running-sessions"]')`, 0.5) // where a reader can end the kernel
	p.until("the list of kernels", `document.querySelector('#jp-running-sessions').innerText.includes('Go (Fence)')`, 10*time.Second)
}

// Notebooks link to ../docs.
func TestTheManualIsServed(t *testing.T) {
	r, err := http.Get(address + "/api/contents/docs/reference/file-formats.md?token=" + token)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	if r.StatusCode != http.StatusOK {
		t.Errorf("docs/reference/file-formats.md: %s", r.Status)
	}
}
