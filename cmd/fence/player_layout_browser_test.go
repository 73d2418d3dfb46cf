//go:build browser

package main

import (
	"fmt"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// flawsAtEachStop steps through a page. It lists the texts that are cut or overprinted, and the labels of the current
// event that are not seen.
const flawsAtEachStop = `(async () => {
	const flaws = new Set(), box = e => e.getBoundingClientRect();
	const frame = () => new Promise(go => requestAnimationFrame(() => setTimeout(go)));
	const isSeen = e => e.checkVisibility({visibilityProperty: true}) && box(e).width > 0;
	let current = 0;
	for (pause(), seek(0); now < span()[1]; ) {
		step(1);
		await frame();
		await frame();
		const view = box(the("race")), head = box(scene.querySelector(".head"));
		const inView = e => box(e).right > view.left && box(e).left < view.right;
		const texts = [...scene.querySelectorAll("text")].filter(e => isSeen(e) && inView(e));
		for (const e of texts) {
			const isClipped = e.closest(".past") && box(e).right > head.right;
			if (box(e).left < view.left - 1 || box(e).right > view.right + 1 || isClipped) {
				flaws.add("cut: " + e.textContent);
			}
		}
		const all = [...texts, ...document.querySelectorAll(".gutter p")];
		all.forEach((a, i) => all.slice(0, i).forEach(b => {
			const [p, q] = [box(a), box(b)];
			if (p.left < q.right && q.left < p.right && p.top < q.bottom && q.top < p.bottom) {
				flaws.add(a.textContent + " over " + b.textContent);
			}
		}));
		for (const e of scene.querySelectorAll(".event")) {
			if (Math.abs(e.dataset.at - now) < 1e-6 && ++current && !texts.includes(e)) {
				flaws.add("hidden: " + e.textContent);
			}
		}
		if (scene.offsetWidth > view.width && the("race").scrollLeft > 0 && head.left < view.left + view.width / 2) {
			flaws.add("most of the view is empty");
		}
	}
	return current > 0 ? [...flaws] : ["no stop has a label"];
})()`

func TestBrowserStepsThroughAlgorithmsOnAPhone(t *testing.T) {
	t.Chdir(t.TempDir())
	b := newTab(t)
	for _, algorithm := range []string{"consensus/raft", "commit/two-phase", "ordering/arrival-order"} {
		MustRun(t, "player", algorithm, "-o", "run.html")
		for _, width := range []int64{1280, 390, 360} {
			b.open(t, "run.html", width, "light")
			evaluated[bool](t, b, `pause(), seek(+(scene.querySelector(".event.bad")?.dataset.at ?? steps[7].at)), true`)
			b.photograph(t, fmt.Sprintf("player-stop-%s-%d.png", strings.ReplaceAll(algorithm, "/", "-"), width))
		}
		if flaws := awaited[[]string](t, b, flawsAtEachStop); len(flaws) > 0 {
			t.Errorf("%s: %q", algorithm, flaws)
		}
	}
}

// outOfSight is a function that lists those of some elements that are not wholly on the screen.
const outOfSight = `(selector => [...document.querySelectorAll(selector)].filter(e => {
	const box = e.getBoundingClientRect();
	return box.top < -1 || box.bottom > innerHeight + 1;
}).map(e => data.races[chosen.race].id + ": " + (e.id || e.className)))`

func TestBrowserKeepsTheRaceInSight(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "-o", "race.html")
	b := newTab(t)
	b.open(t, "race.html", 1280, "light")
	if hidden := evaluated[[]string](t, b, `data.races.flatMap((_, i) => {
		chosen.race = i, pause(), choose(), seek(Infinity);
		return `+outOfSight+`("#title, #race, .keys, #margin, #fence, .finds, .outcome");
	})`); len(hidden) > 0 {
		t.Errorf("not on a screen of 1280 by 800: %q", hidden)
	}
	b.open(t, "race.html", 390, "light")
	if hidden := evaluated[[]string](t, b, `[...document.querySelectorAll("[data-find]")].flatMap(button => {
		button.scrollIntoView(), button.click();
		return `+outOfSight+`("#say, #race");
	})`); len(hidden) > 0 {
		t.Errorf("a race plays out of sight on a phone: %q", hidden)
	}
}

func TestBrowserFollowsTheAddress(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "--trials", "200", "-o", "race.html")
	b := newTab(t)
	b.open(t, "race.html", 1280, "light")
	for _, c := range []struct{ action, want string }{
		{`location.hash = "race=" + data.races[2].id + "&margin=1500ms&fence=on"`, `2,20,true`},
		{`history.back()`, `0,-1,false`},
		{`location.hash = "margin=1.5s"`, `0,20,false`},
	} {
		evaluated[bool](t, b, c.action+`, true`)
		const state = `Object.values(chosen).join() + the("note").textContent`
		if !awaited[bool](t, b, comesTrue(state+` === "`+c.want+`"`)) {
			t.Errorf("after %s: got %q, want %q", c.action, evaluated[string](t, b, state), c.want)
		}
	}
	if !evaluated[bool](t, b, `start(), scene.dispatchEvent(new KeyboardEvent("keydown", {key: "End", bubbles: true})),
		playing === undefined && now === span()[1]`) {
		t.Error("End does not stop the race at its end")
	}
}
