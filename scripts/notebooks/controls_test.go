//go:build browser

package notebooks

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// The controls of our own notebooks.

// runMargin runs all of 03-margin, and returns the place of the cell with the slider, which is then in view.
func (s *server) runMargin(t *testing.T) (*page, int) {
	t.Helper()
	cell := slices.IndexFunc(s.copy(t, "03-margin").Cells, hasControls)
	p := s.open(t, "03-margin")
	p.runAll()
	p.await(`show(%d)`, cell)
	p.until(`area(%d).querySelector("[data-view] img")`, cell) // the live figure has replaced the stored states
	return p, cell
}

// inView is a script that says whether the slider and the picture of a cell can be seen whole, and are not made smaller.
const inView = `[slider(%d), pictures(%[1]d)[0]].every(e => {
	const r = e.getBoundingClientRect();
	return [[r.left + 2, r.top + 2], [r.right - 2, r.bottom - 2]].every(([x, y]) => document.elementFromPoint(x, y) === e) &&
		r.width >= e.getAttribute("width");
})`

// centred is a script that puts a cell's outputs in the middle of the window until they have stayed there for half a second.
// Lab goes on laying out cells after it has scrolled, and the mouse would miss the slider.
const centred = `(async () => {
	for (let still = 0; still < 10; ) {
		const before = slider(%d).getBoundingClientRect().y;
		area(%[1]d).scrollIntoView({block: "center"});
		await new Promise(go => setTimeout(go, 50));
		still = Math.abs(slider(%[1]d).getBoundingClientRect().y - before) < 2 ? still + 1 : 0;
	}
})()`

// marginFollowsTheMouse drags the slider of 03-margin to three places.
func (s *server) marginFollowsTheMouse(t *testing.T) {
	t.Parallel()
	p, cell := s.runMargin(t)
	p.await(centred, cell)
	var seen []time.Duration
	from := 0.02
	for i, to := range []float64{0.1, 0.5, 0.92} {
		p.drag(cell, from, to)
		margin, err := time.ParseDuration(ask[string](p, fmt.Sprintf(`slider(%d).value`, cell)) + "s")
		if err != nil {
			t.Fatal(err)
		}
		p.until(`(p => p.alt.includes("margin %v") && p.naturalWidth === 2 * p.getAttribute("width"))(pictures(%d)[0])`, margin, cell)
		p.photograph(fmt.Sprintf("margin-%d", i+1))
		if !ask[bool](p, fmt.Sprintf(inView, cell)) {
			t.Errorf("margin %v: slider and figure are not both in view", margin)
		}
		seen, from = append(seen, margin), to
	}
	if !slices.IsSorted(seen) || len(slices.Compact(seen)) != 3 {
		t.Errorf("the mouse dragged the slider to %v, want three margins that rise", seen)
	}
	p.pressesKeys(cell, seen[2])
	p.stored()
}

// pressesKeys tries an arrow, which is the slider's, and Ctrl-S, which is the page's.
func (p *page) pressesKeys(cell int, margin time.Duration) {
	p.Helper()
	p.do(`slider(%d).focus()`, cell)
	if err := chromedp.Do(p.ctx, chromedp.KeyEvent(kb.ArrowLeft), chromedp.KeyEvent("s", chromedp.KeyModifiers(2))); err != nil {
		p.Fatal(err)
	}
	p.until(`pictures(%d)[0].alt.includes("margin %v")`, cell, margin-50*time.Millisecond)
	if p.front.name == classic.name {
		return // it has no shortcuts within any output
	}
	p.until(`saves > 0`) // the file is there sooner, but a second save would then find it changed, and ask
}

// tried is a script that gives every control of a cell up to four other values, each time with the others reset. It notes the
// controls that do not answer, and the drawings that fail.
const tried = `window.faults = null, window.count = 0, (async () => {
	const faults = [];
	for (const c of area(%d).querySelectorAll("[data-fence]")) {
		const box = c.closest("[data-taken]"), view = box.querySelector("[data-view]"), name = c.parentNode.firstChild.textContent;
		const drawn = act => new Promise(go => {
			new MutationObserver((_, watch) => { watch.disconnect(); setTimeout(go, 400, true) }).observe(view, {childList: true});
			setTimeout(go, 30000, false);
			act();
		});
		const values = c.options ? [...c.options].slice(1, 5).map(o => o.value) :
			c.type === "checkbox" ? [!c.checked] : [c.min, (+c.min + +c.max) / 2, c.max];
		for (const value of values) {
			const answered = await drawn(() => {
				c[c.type === "checkbox" ? "checked" : "value"] = value;
				c.dispatchEvent(new Event("input"));
			});
			const fault = view.innerText.match(/^(panic|[a-z]+): .*/)?.[0];
			if (!answered || fault && view.children.length === 1) faults.push(name + " = " + value + ": " + (fault ?? "no answer"));
		}
		await drawn(() => box.querySelector("[data-reset]").click());
		count++;
	}
	window.faults = faults;
})()`

// TestLongEveryControl runs every notebook to its end, and then works all its controls. It is for make long.
func TestLongEveryControl(t *testing.T) {
	s := newServer(t, lab, "/user/ann/")
	for _, name := range essays {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s.tryControls(t, name)
		})
	}
}

func (s *server) tryControls(t *testing.T, name string) {
	n := s.copy(t, name)
	p := s.open(t, name)
	p.runAll()
	for i, c := range p.stored().Cells {
		offered := slices.ContainsFunc(c.Outputs, func(o Output) bool { return strings.Contains(o.Data[htmlText], "fenceTweak(") })
		if !offered && !hasControls(n.Cells[i]) {
			if slices.ContainsFunc(c.Outputs, hasStoredSliders) {
				p.movesStoredSliders(i)
			}
			continue
		}
		p.await(`show(%d)`, i)
		p.until(`area(%d).querySelector("[data-fence]")`, i)
		p.do(tried, i)
		p.until(`window.faults`)
		for _, fault := range ask[[]string](p, `window.faults`) {
			if !strings.Contains(fault, ": gps: ") { // 22-gps lets the reader find skies without a position
				t.Errorf("cell %d: %s", i, fault)
			}
		}
		t.Logf("cell %d: %d controls", i, ask[int](p, `count`))
		p.do(`area(%d).scrollIntoView({block: "start"})`, i)
		p.photograph(fmt.Sprintf("%s-cell-%d", name, i))
	}
}

func hasStoredSliders(o Output) bool {
	return strings.Contains(o.page(), `class="swap-controls"`)
}

// movesStoredSliders moves each slider that needs no kernel to its other end, and waits for a new picture.
func (p *page) movesStoredSliders(cell int) {
	p.await(`show(%d)`, cell)
	p.until(`area(%d).querySelector(".swap input")?.checkVisibility()`, cell)
	sliders := fmt.Sprintf(`area(%d).querySelectorAll(".swap input[type=range]")`, cell)
	picture := fmt.Sprintf(`area(%d).querySelector(".swap svg")?.outerHTML`, cell)
	count := ask[int](p, sliders+".length")
	for i := range count {
		p.do(`window.before = %s, (c => {
			c.value = c.value === c.max ? c.min : c.max;
			c.dispatchEvent(new Event("input", {bubbles: true}));
		})(%s[%d])`, picture, sliders, i)
		p.until(`%s !== window.before`, picture)
	}
	p.Logf("cell %d: %d stored sliders", cell, count)
}
