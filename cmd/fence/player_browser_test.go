//go:build browser

package main

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit"
	"fence/player"
)

// toEnd goes to the end of the story, where all of the picture is to be seen.
const toEnd = `document.getElementById("back").click();
	document.querySelector(".scene").dispatchEvent(new KeyboardEvent("keydown", {key: "End", bubbles: true}))`

// The page can be read on every screen: nothing is said on the console, nothing asked for, nothing wider than the screen.
func TestBrowserPlays(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "-o", "race.html")
	MustRun(t, "player", "checkout", "-o", "checkout.html")
	MustRun(t, "player", "mutex/ricart-agrawala", "-o", "mutex.html")
	b := newTab(t)
	for _, page := range []string{"race", "checkout", "mutex"} {
		for _, width := range []int64{360, 1280} {
			for _, scheme := range []string{"light", "dark"} {
				for _, finding := range b.open(t, page+".html", width, scheme) {
					t.Errorf("%s, %d pixels, %s: %s", page, width, scheme, finding)
				}
				evaluated[bool](t, b, toEnd)
				if wide := evaluated[int64](t, b, `document.documentElement.scrollWidth`); wide > width {
					t.Errorf("%s is %d pixels wide on a screen of %d", page, wide, width)
				}
				if low := evaluated[[]string](t, b, contrasts); len(low) > 0 {
					t.Errorf("%s, %s: too little contrast: %v", page, scheme, low)
				}
				b.photograph(t, fmt.Sprintf("player-%s-%d-%s.png", page, width, scheme))
			}
		}
	}
}

// boardRows reads the table at every tenth margin of the dial.
const boardRows = `JSON.stringify([0, 10, 20, 30].map(k => {
	const dial = document.getElementById("margin");
	dial.value = k;
	dial.dispatchEvent(new Event("input"));
	return [...document.querySelectorAll("[data-posture]")].map(row =>
		[row.dataset.posture, ...[...row.querySelectorAll("td:not(.outcome)")]
			.map(cell => parseInt(cell.textContent.replaceAll(",", "")))].join(" "));
}))`

// The counts of the page are those of the command line, whatever the parameters, in both browsers.
func TestBrowserCountsAsTheCommandLine(t *testing.T) {
	t.Chdir(t.TempDir())
	b, f := newTab(t), newFirefox(t)
	for _, c := range []struct {
		lease int // in milliseconds
		flags string
	}{
		{3000, ""}, {8000, "--lease 8s --clients 5"}, {3000, "--failover lossy --seed 40"}, {3000, "--early-release"}, {3000, "--rmw --writes 2"},
		{3000, "--sources pauses --pause-p 0.6" + EssayPause},
	} {
		args := append(strings.Fields(c.flags), "--trials", "200")
		MustRun(t, append([]string{"player", "-o", "race.html"}, args...)...)
		var want [][]string
		for k := 0; k < 40; k += 10 {
			var rows []map[string]any
			out := MustRun(t, append([]string{"compare", "--postures", "all", "--margin",
				fmt.Sprintf("%dms", c.lease*k/40), "-f", "json"}, args...)...)
			if err := json.Unmarshal([]byte(out), &rows); err != nil {
				t.Fatal(err)
			}
			var lines []string
			for _, r := range rows {
				stopped := r["aborted"].(float64) + r["refused"].(float64)
				lines = append(lines, fmt.Sprint(r["posture"], " ", r["newer_overwritten"], " ", stopped))
			}
			want = append(want, lines)
		}
		b.open(t, "race.html", 1280, "light")
		f.open(t, "race.html")
		for name, text := range map[string]string{"Chromium": evaluated[string](t, b, boardRows), "Firefox": inFirefox[string](t, f, boardRows)} {
			var got [][]string
			if err := json.Unmarshal([]byte(text), &got); err != nil {
				t.Fatal(err)
			}
			for i := range got {
				slices.Sort(got[i])
				slices.Sort(want[i])
				if !slices.Equal(got[i], want[i]) {
					t.Errorf("%s, %q, margin %d/40: got %q, want %q", name, c.flags, 10*i, got[i], want[i])
				}
			}
		}
	}
}

// awaited is the value that a promise comes to.
func awaited[T any](t *testing.T, b *tab, script string) T {
	t.Helper()
	v, err := chromedp.Run(b.ctx, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise))
	if err != nil {
		t.Fatalf("%s: %v", script, err)
	}
	return v
}

// sliderStep is how long a step of the slider takes at the 95th percentile of 40, tried again while that is too long, since what else
// the machine does only adds to it; frameTimes are the times between frames while playing, the shortest first.
const (
	sliderStep = `(() => {
		const dial = document.getElementById("margin");
		const round = () => [...Array(40).keys()].map(k => {
			const begun = performance.now();
			dial.value = k;
			dial.dispatchEvent(new Event("input"));
			document.body.getBoundingClientRect();
			return performance.now() - begun;
		}).sort((a, b) => a - b)[38];
		let least = round();
		for (let i = 0; i < 30 && least > 33; i++) least = Math.min(least, round());
		return least;
	})()`
	frameTimes = `new Promise(done => {
		const all = [];
		const next = last => requestAnimationFrame(now => all.push(now - last) < 300 ? next(now) : done(all.sort((a, b) => a - b)));
		seek(0);
		play();
		next(performance.now());
	})`
)

// answers says how fast a browser answers, and fails where a step of the slider takes more than two frames.
func answers(t *testing.T, browser string, step float64, frames []float64) {
	t.Helper()
	t.Logf("%s: a step of the slider: %.1f ms at the 95th percentile; between frames while playing: %.1f ms, %.1f at the 95th percentile",
		browser, step, frames[150], frames[285])
	if step > 33 {
		t.Errorf("%s: a step of the slider takes %.1f ms at the 95th percentile, want 33 at most", browser, step)
	}
}

// The slider answers within two frames. This is for make latency, on a quiet machine.
func TestLatencyOfThePlayer(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "--trials", "200", "-o", "race.html")
	b, f := newTab(t), newFirefox(t)
	b.open(t, "race.html", 1280, "light")
	answers(t, "Chromium", evaluated[float64](t, b, sliderStep), awaited[[]float64](t, b, frameTimes))
	f.open(t, "race.html")
	answers(t, "Firefox", inFirefox[float64](t, f, sliderStep), inFirefox[[]float64](t, f, frameTimes))
}

// comesTrue is a script that gives an expression half a minute to become true, and says whether it did.
func comesTrue(expression string) string {
	return `(async holds => {
		for (let i = 0; i < 1500 && !holds(); i++) await new Promise(go => setTimeout(go, 20));
		return holds();
	})(() => Boolean(` + expression + `))`
}

// Nothing outruns the playhead, it moves while playing, and an address that asks for what is not there is told.
func TestBrowserFollowsTheReader(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "--trials", "200", "-o", "race.html")
	WriteFile(t, "bad.log", "0 | A | local | id=<img/src=x/onerror=alert(1)>\n")
	MustRun(t, "player", "bad.log", "-o", "bad.html")
	b := newTab(t)
	b.open(t, "race.html", 1280, "light")
	if early := evaluated[[]string](t, b, `[...Array(40).keys()].flatMap(i => {
		const [from, to] = span();
		seek(from + (to - from) * i / 40);
		return [...document.querySelectorAll(".past [data-at]")].filter(e => e.checkVisibility() && +e.dataset.at > now).map(e => e.textContent);
	})`); len(early) > 0 {
		t.Errorf("shown before they happen: %q", early)
	}
	if went := evaluated[bool](t, b, `["ArrowRight", "ArrowLeft", "PageDown", "PageUp"].every(key => {
		const begun = now;
		document.getElementById("next").dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true}));
		return now !== begun;
	})`); !went {
		t.Error("a presenter's clicker does nothing after a click on Next")
	}
	if evaluated[bool](t, b, `seek(0), window.begun = now, play(), true`); !awaited[bool](t, b, comesTrue(`now > begun`)) {
		t.Error("it does not play")
	}
	evaluated[string](t, b, `location.hash = "race=9/C9.9&margin=0s&x=1"`)
	const note = `document.getElementById("note").textContent`
	if !awaited[bool](t, b, comesTrue(note+`.includes("race=9/C9.9, x=1")`)) {
		t.Errorf("an address that is not there: %q", evaluated[string](t, b, note))
	}
	if left := evaluated[string](t, b, `the("fence").click(), `+note); left != "" {
		t.Errorf("after a valid choice the note is still %q", left)
	}
	if found := b.open(t, "bad.html", 400, "light"); len(found) > 0 || evaluated[int](t, b, `document.images.length`) > 0 {
		t.Errorf("a label is not text: %v", found)
	}
}

// The band of a lease is as wide as the margin, and the points on the curves are the counts of the table.
func TestBrowserShowsTheMargin(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "-o", "race.html")
	b := newTab(t)
	for _, width := range []int64{360, 1280} {
		b.open(t, "race.html", width, "light")
		evaluated[bool](t, b, `document.querySelector("[data-find=window]").click(), true`)
		evaluated[bool](t, b, toEnd)
		for _, k := range []int{4, 16, 32} {
			got := evaluated[[]float64](t, b, fmt.Sprintf(`(() => {
				const dial = document.getElementById("margin");
				dial.value = %d;
				dial.dispatchEvent(new Event("input"));
				const box = e => e.getBoundingClientRect(), [from, to] = span();
				const band = document.querySelector("g:not(.gone) .band"), dot = document.querySelector("figure.cost i");
				const stopped = +document.querySelector("[aria-current=true] td + td").textContent.replaceAll(",", "");
				return [box(band).width / box(scene).width * (to - from),
					(box(dot.parentNode).bottom - box(dot).bottom + 7) / box(dot.parentNode).height, stopped / data.board.writes];
			})()`, k))
			if want := 3 * float64(k) / 40; math.Abs(got[0]-want) > 0.02 || math.Abs(got[1]-got[2]) > 0.02 {
				t.Errorf("margin %g s: the band is %.2f s wide; the point is at %.2f, the table at %.2f", want, got[0], got[1], got[2])
			}
			b.photograph(t, fmt.Sprintf("player-margin-%d-%d.png", width, k))
		}
	}
}

// In a notebook the page is seen whole, however narrow it is.
func TestBrowserShowsAllOfThePageInANotebook(t *testing.T) {
	t.Chdir(t.TempDir())
	e := fencekit.New()
	e.Seed, e.Trials = 707, 1
	page, err := player.Lease(t.Context(), e)
	if err != nil {
		t.Fatal(err)
	}
	frame, err := page.Bytes("html")
	if err != nil {
		t.Fatal(err)
	}
	WriteFile(t, "cell.html", "<!doctype html>"+string(frame))
	b := newTab(t)
	for _, width := range []int64{360, 1000} {
		b.open(t, "cell.html", width, "light")
		const hidden = `(f => f.contentDocument.documentElement.scrollHeight - f.clientHeight)(document.querySelector("iframe"))`
		if !awaited[bool](t, b, comesTrue(hidden+` <= 0`)) {
			t.Errorf("%v pixels are cut off at a width of %d", evaluated[float64](t, b, hidden), width)
		}
		if seen := evaluated[string](t, b, `const seen = () => document.images[0].checkVisibility() && document.images[0].naturalWidth > 0;
			[seen(), (document.querySelector("iframe").remove(), seen())].join()`); seen != "false,true" {
			t.Errorf("the still picture is seen with the frame and without it: %s, want false,true", seen)
		}
	}
}

// Without scripts the page shows the whole picture, the story in sentences and the counts, and no dead controls.
func TestBrowserPlaysWithoutScripts(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "--trials", "200", "-o", "race.html")
	b := newTab(t)
	if _, err := chromedp.Call(b.ctx, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true}); err != nil {
		t.Fatal(err)
	}
	b.open(t, "race.html", 800, "light")
	b.photograph(t, "player-without-scripts.png")
	if seen := evaluated[string](t, b, `[...document.querySelectorAll("button, input, .story, .flag")].filter(e => e.checkVisibility())
		.map(e => e.tagName).join(" ")`); seen != "DIV DIV OL" {
		t.Errorf("seen: %s, want two flags and the story", seen)
	}
}
