//go:build browser

package notebooks

import (
	"cmp"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// startInstalled builds the command, and runs fence lab in an empty folder outside the checkout, with an empty cache
// folder. So the kernel is built from the sources in the command. Only Go's build cache is shared. It finds programs in
// path.
func startInstalled(t *testing.T, path string, flags ...string) *server {
	home := t.TempDir()
	fence := filepath.Join(home, "fence")
	if said, err := exec.Command("go", "build", "-o", fence, checkout+"/cmd/fence").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	goCache, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	log, err := os.Create(filepath.Join(home, "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	port := freePort(t)
	s := &server{front: lab, dir: t.TempDir(), url: "http://127.0.0.1:" + port + "/",
		shots: os.Getenv("FENCE_SCREENSHOTS")}
	cmd := exec.Command(fence, append([]string{"lab", "--port", port}, flags...)...)
	cmd.Env = append(os.Environ(), "PATH="+path, "JUPYTER_TOKEN="+token,
		"XDG_CACHE_HOME="+filepath.Join(home, "cache"), "GOCACHE="+strings.TrimSpace(string(goCache)),
		"FENCE_CACHE=", "DISPLAY=", "WAYLAND_DISPLAY=", "BROWSER=")
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = s.dir, log, log, &syscall.SysProcAttr{Setsid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { end(cmd) })
	for range 5 { // without a build cache, the first start takes minutes
		if answers(s.url + "api") {
			s.browser = newBrowser(t)
			return s
		}
	}
	said, _ := os.ReadFile(log.Name())
	t.Fatalf("fence lab does not answer; it says:\n%s", said)
	return nil
}

func (p *page) press(keys string, options ...chromedp.KeyOption) {
	p.Helper()
	if err := chromedp.Do(p.ctx, chromedp.KeyEvent(keys, options...)); err != nil {
		p.Fatal(err)
	}
}

// tabUntil presses Tab until an expression is true. JupyterLab drops a completion that takes more than a second, as it
// may on a busy machine.
func (p *page) tabUntil(script string) {
	p.Helper()
	for range 10 {
		p.press(kb.Tab)
		poll := chromedp.Poll[chromedp.Void](script, chromedp.WithPollingTimeout(3*time.Second))
		if _, err := chromedp.Run(p.ctx, poll); err == nil {
			return
		}
		p.Log("Tab is pressed again for", script)
	}
	p.photograph("failed")
	p.Fatal("Tab has no effect")
}

// openEmpty opens a new notebook in a JupyterLab that does not expose its application.
func (s *server) openEmpty(t *testing.T) *page {
	s.put(t, "first", "")
	ctx, cancel := context.WithTimeout(s.browser, 10*time.Minute)
	t.Cleanup(cancel)
	p := &page{T: t, server: s, ctx: ctx, name: "first"}
	p.loaded = `document.querySelector(".jp-Notebook-ExecutionIndicator[data-status=idle]") &&
		!document.querySelector("#jupyterlab-splash, .jp-Spinner")`
	p.words = `editor = i => document.querySelectorAll(".jp-Notebook .cm-content")[i];
		shown = (selector, text) => [...document.querySelectorAll(selector)].some(e => e.innerText.includes(text));`
	p.load()
	return p
}

// awaitKernel waits until the page has connected to its kernel. JupyterLab's toolbar says idle before that, but a cell
// that is run so early is skipped.
func (p *page) awaitKernel() {
	p.await(`(async () => {
		const kernels = async () => (await fetch("/api/kernels?token=%s")).json();
		while (!(await kernels()).some(k => k.connections > 0)) await new Promise(wake => setTimeout(wake, 100));
	})()`, token)
}

// On a machine with only Go and micromamba, one command leads to a figure. It downloads JupyterLab from conda-forge.
func TestLongFromNoJupyterToAFigure(t *testing.T) {
	bin := t.TempDir()
	for _, name := range []string{"go", "micromamba"} {
		path, err := exec.LookPath(name)
		if err := cmp.Or(err, os.Symlink(path, filepath.Join(bin, name))); err != nil {
			t.Fatal(err)
		}
	}
	p := startInstalled(t, bin, "--install-jupyter").openEmpty(t)
	p.awaitKernel()
	const picture = `document.querySelector(".jp-OutputArea-output img")`
	run := func(count int, keys string) {
		p.do(`editor(0).focus()`)
		p.press(kb.End + keys)
		p.press(kb.Enter, chromedp.KeyModifiers(8))
		p.until(picture+`?.naturalWidth > 0 && shown(".jp-InputPrompt", "[%d]")`, count)
	}
	run(1, `study.Sweep("margin=0s..2s/250ms").Plot("margin", "abort_pct").Title("Before")`)
	before := ask[string](p, picture+".src")
	run(2, kb.ArrowLeft+kb.ArrowLeft+" and after")
	p.photograph("edited-title")
	if ask[string](p, picture+".src") == before {
		t.Error("the figure has not changed with its title")
	}
}

// A newcomer types the first two cells of the manual in JupyterLab, with Tab and Shift-Tab. The test uses only the
// keyboard, and reads only the page.
func TestBrowserFirstTwoCells(t *testing.T) {
	t.Parallel()
	p := startInstalled(t, os.Getenv("PATH")+":"+filepath.Dir(lab.path(t)), "--jupyter", lab.name).openEmpty(t)
	shift := chromedp.KeyModifiers(8)

	p.do(`editor(0).focus()`)
	p.press("t := study.")
	p.tabUntil(`shown(".jp-Completer-item", "Faults")`)
	p.press(kb.Escape)
	p.do(`editor(0).focus()`)
	p.press(`Sweep("marg`)
	p.tabUntil(`shown(".jp-Completer-item", "margin=")`)
	const completed = `editor(0).innerText.endsWith("margin=")`
	if !ask[bool](p, completed) { // Tab itself accepts the only item if a late reply has opened the list
		p.press(kb.Enter)
	}
	p.until(`editor(0).innerText.includes("margin=")`)
	if !ask[bool](p, completed) { // Tab did so just before Enter, which has begun a new line
		p.press(kb.Backspace)
	}
	p.until(completed)
	p.press(kb.Tab, shift)
	p.until(`shown(".jp-Tooltip", "Sweep runs the lease model")`)
	p.photograph("first-help")
	p.press(`0s..2s/250ms")`)
	p.press(kb.Enter, shift)
	p.until(`editor(1) && shown(".jp-InputPrompt", "[1]")`)

	p.do(`editor(1).focus()`)
	p.press(`t.Plot("margin", "abort_pct")`)
	p.press(kb.Enter, shift)
	p.until(`document.querySelector(".jp-OutputArea-output img")?.naturalWidth > 0 && shown(".jp-InputPrompt", "[2]")`)
	p.photograph("first-figure")
	if n := ask[int](p, `document.querySelectorAll(".jp-OutputArea-output").length`); n != 1 {
		t.Errorf("the cells have %d outputs, want only the figure", n)
	}
	p.editAndSweepAgain()
}

// editAndSweepAgain goes on in the third cell. It changes a parameter of a posture, and runs only that cell and the
// sweep again.
func (p *page) editAndSweepAgain() {
	count := 2
	run := func(cell int, keys string) {
		p.do(`editor(%d).focus()`, cell)
		p.press(kb.End + keys)
		p.press(kb.Enter, chromedp.KeyModifiers(8))
		count++
		p.until(`editor(%d) && shown(".jp-InputPrompt", "[%d]")`, cell+1, count)
	}
	run(2, `slack := -time.Hour`)
	run(3, `wary := study.Posture("wary", func(c study.Client) bool { return c.Left > slack })`)
	run(4, `fmt.Println(frame.Col[float64](study.With(wary).Sweep("postures=wary").Frame(), "abort_pct"))`)
	p.until(`shown(".jp-OutputArea-output", "[0] <nil>")`)
	run(2, ` * -1`)
	run(4, ``)
	p.until(`shown(".jp-OutputArea-output", "[100] <nil>")`)
	p.photograph("edited-parameter")
}
