//go:build browser

package notebooks

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// page is a notebook in a tab of the browser, with a kernel of its own.
type page struct {
	*testing.T
	*server
	ctx    context.Context
	name   string
	number int64
}

// open opens a notebook and waits for its kernel.
func (s *server) open(t *testing.T, name string) *page {
	t.Helper()
	ctx, cancel := chromedp.NewContext(s.browser)
	t.Cleanup(cancel)
	ctx, stop := context.WithTimeout(ctx, 10*time.Minute)
	t.Cleanup(stop)
	p := &page{T: t, server: s, ctx: ctx, name: name, number: pages.Add(1)}
	if err := chromedp.Do(ctx, chromedp.EmulateViewport(1440, 900)); err != nil {
		t.Fatal(err)
	}
	p.load()
	p.until(`ready()`)
	t.Cleanup(func() { // no kernel stays for longer than its test
		_, _ = chromedp.Run(ctx, chromedp.Evaluate[bool](`shutDown(), true`))
	})
	return p
}

// pages counts those that were opened. Each has a workspace of its own in Lab.
var pages atomic.Int64

// load loads the page, for the first time or anew. A kernel that is busy is connected too.
func (p *page) load() {
	p.Helper()
	p.do(`window.onbeforeunload = null`) // which asks the reader whether to leave
	address := p.url + fmt.Sprintf(p.front.page, p.name, p.number) + "?token=" + token
	if err := chromedp.Do(p.ctx, chromedp.Navigate(address)); err != nil {
		p.Fatal(err)
	}
	for range 1200 { // Lab may go to another address first, which would end the wait of until
		if loaded, _ := chromedp.Run(p.ctx, chromedp.Evaluate[bool]("!!("+p.loaded+")")); loaded {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	p.until("%s", p.loaded)
	ask[bool](p, p.words+controlWords)
}

// await does something in the page that gives a promise, and waits for that.
func (p *page) await(script string, args ...any) {
	p.Helper()
	p.do(`window.isKept = false, Promise.resolve(%s).then(() => { window.isKept = true })`, fmt.Sprintf(script, args...))
	p.until(`window.isKept`)
}

// ask evaluates an expression in a page.
func ask[T any](p *page, script string) T {
	p.Helper()
	v, err := chromedp.Run(p.ctx, chromedp.Evaluate[T](script))
	if err != nil {
		p.Fatalf("%s: %v", script, err)
	}
	return v
}

// do does something in the page that has no value.
func (p *page) do(script string, args ...any) {
	p.Helper()
	ask[bool](p, "("+fmt.Sprintf(script, args...)+", true)")
}

// until waits for an expression to become true, and returns how long that took.
func (p *page) until(script string, args ...any) time.Duration {
	p.Helper()
	begun := time.Now()
	script = fmt.Sprintf(script, args...)
	poll := chromedp.Poll[chromedp.Void](script, chromedp.WithPollingInterval(20*time.Millisecond),
		chromedp.WithPollingTimeout(2*time.Minute))
	if _, err := chromedp.Run(p.ctx, poll); err != nil {
		p.photograph("failed")
		text, _ := chromedp.Run(p.ctx, chromedp.Evaluate[string](`document.body.innerText.slice(-600)`))
		p.Fatalf("%s: %v; the page says:\n%s", script, err, text)
	}
	return time.Since(begun)
}

// eventually waits for something outside the page, and reports whether it came. A busy machine may take its time.
func eventually(holds func() bool) bool {
	for range 1200 {
		if holds() {
			return true
		}
		time.Sleep(50 * time.Millisecond)
	}
	return false
}

// says waits until a cell shows a text.
func (p *page) says(cell int, text string) {
	p.Helper()
	quoted, err := json.Marshal(text)
	if err != nil {
		p.Fatal(err)
	}
	p.until(`said(%d).includes(%s)`, cell, quoted)
}

// run runs cells, each queued behind the one before.
func (p *page) run(cells ...int) {
	p.Helper()
	list, err := json.Marshal(cells)
	if err != nil {
		p.Fatal(err)
	}
	p.do(`runCells(%s)`, list)
}

// ends waits until all cells have been run and the kernel has nothing to do.
func (p *page) ends() {
	p.Helper()
	p.until(`allRan() && idle()`)
}

// stored saves the notebook, and returns it. A cell that failed is an error, and so are the controls and scripts of
// Interact, if they are stored.
func (p *page) stored() *Notebook {
	p.Helper()
	p.await(`save()`)
	n, err := Read(filepath.Join(p.dir, p.name+".ipynb"))
	if err != nil {
		p.Fatal(err)
	}
	for _, found := range Failures(n) {
		p.Error(found)
	}
	for i, c := range n.Cells {
		for _, o := range c.Outputs {
			page := o.Data[htmlText]
			// GoNB takes its own script away only when the page answers.
			script := strings.Contains(page, "<script") && !strings.Contains(page, "gonb_comm = {")
			meant := strings.Contains(page, "fenceTweak(") || strings.HasPrefix(page, "<iframe") || o.isLive()
			if (script || strings.Contains(page, "data-fence")) && !meant {
				p.Errorf("cell %d: a script or a control is stored: %.200s", i, page)
			}
		}
	}
	return n
}

// at returns where a place of a cell's slider is in the window, by its share of the width.
func (p *page) at(cell int, share float64) (x, y float64) {
	p.Helper()
	where := ask[[]float64](p, fmt.Sprintf(`(() => {
		slider(%d).scrollIntoView({block: "nearest"});
		const r = slider(%[1]d).getBoundingClientRect();
		return [r.x + r.width * %g, r.y + r.height / 2];
	})()`, cell, share))
	return where[0], where[1]
}

// drag takes the slider with the mouse at one share of its width and lets go at another.
func (p *page) drag(cell int, from, to float64) {
	p.Helper()
	x, y := p.at(cell, from)
	mouse := func(what input.DispatchMouseEventType) {
		p.Helper()
		if err := chromedp.Do(p.ctx, chromedp.MouseEvent(what, x, y, chromedp.ButtonLeft)); err != nil {
			p.Fatal(err)
		}
	}
	mouse(input.DispatchMouseEventTypeMousePressed)
	end, _ := p.at(cell, to)
	for step, begin := 1, x; step <= 20; step++ {
		x = begin + (end-begin)*float64(step)/20
		mouse(input.DispatchMouseEventTypeMouseMoved)
	}
	mouse(input.DispatchMouseEventTypeMouseReleased)
}

// photographAll keeps pictures of a whole notebook, a windowful each.
func (p *page) photographAll(name string) {
	p.Helper()
	for i := range ask[int](p, `site = document.querySelector("#site"), Math.ceil(site.scrollHeight / site.clientHeight)`) {
		p.do(`site.scrollTop = %d * site.clientHeight`, i)
		p.photograph(fmt.Sprintf("%s-%d", name, i+1))
	}
}

// photograph keeps a picture of the window, if pictures are asked for.
func (p *page) photograph(name string) {
	p.Helper()
	if p.shots == "" {
		return
	}
	picture, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.MkdirAll(p.shots, 0o777)
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(p.shots, p.front.name+"-"+name+".png"), picture, 0o666)
	}
	if err != nil {
		p.Error(err)
	}
}
