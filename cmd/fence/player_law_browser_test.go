//go:build browser

package main

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/families"
)

// flawsOfSteps is a function that presses Next from the start to the end, and then Back. It lists the sentences,
// events and labels that were never wholly in view, and says whether the buttons moved.
const flawsOfSteps = `(() => {
	const box = e => e.getBoundingClientRect(), flaws = new Set();
	const isPartOfRace = e => !e.closest(".gone, [data-fence=" + (chosen.fence ? "off" : "on") + "]");
	const all = selector => [...the("race").querySelectorAll(selector)].filter(isPartOfRace);
	const buttons = () => [box(the("next")).x, box(the("next")).y + scrollY].join();
	pause();
	seek(-Infinity);
	let sentences = all("li.step").map(li => li.textContent.trim());
	let marks = all(".past circle, .event, .label, .pause, .caret text, .tag");
	if (sentences.length === 0 || marks.length === 0) return ["there is nothing to see"];
	const start = buttons(), visited = [];
	for (; now !== visited.at(-1); the("next").click()) {
		visited.push(now);
		const view = box(the("race")), head = box(scene.querySelector(".head")).right;
		marks = marks.filter(e => {
			const {left, right, width, bottom} = box(e);
			const overhang = data.board && e.matches("circle") ? width : 0; // a race may end just after a dot
			const limit = (e.closest(".past") ? Math.min(head, view.right) : view.right) + overhang;
			return width === 0 || left < view.left - 0.5 || right > limit + 0.5 || bottom > view.bottom;
		});
		sentences = sentences.filter(text => !the("say").textContent.includes(text));
		if (buttons() !== start) flaws.add("the buttons move");
		if (document.documentElement.scrollWidth > innerWidth) flaws.add("the page is too wide");
	}
	const flags = all(".flag").flatMap(e => [...e.children].find(form => form.checkVisibility()) ?? []);
	for (const pause of all(".pause")) {
		for (const other of [...flags, ...all("text")].filter(e => e !== pause && e.textContent)) {
			const [p, q] = [box(pause), box(other)];
			if (p.left < q.right && q.left < p.right && p.top + 2 < q.bottom && q.top + 2 < p.bottom) {
				flaws.add(other.textContent + " covers " + pause.textContent);
			}
		}
	}
	for (const at of visited.slice(-20, -1).reverse()) {
		the("back").click();
		if (now !== at) flaws.add("Back does not undo Next");
	}
	return [...flaws, ...sentences.map(text => "never said: " + text),
		...marks.map(e => "never in view: " + (e.textContent || e.parentNode.outerHTML))];
})`

// flawsOfRaces is a function that applies flawsOfSteps to every race, with and without the fence. It tries the check
// off and a quarter of the lease, or else every margin at which the race changes.
const flawsOfRaces = `(everyMargin => data.races.flatMap((race, i) => {
	chosen.race = i;
	choose();
	const changes = [...the("race").querySelectorAll("[data-low]")].map(e => Number(e.dataset.low));
	return [...new Set([OFF, 10, ...(everyMargin ? changes : [])])].flatMap(margin => [false, true].flatMap(fenced => {
		Object.assign(chosen, {margin, fence: fenced});
		choose();
		return ` + flawsOfSteps + `().map(flaw => [race.id, margin, fenced, flaw].join(" "));
	}));
}))`

// checkAllIsSeen writes a page of the player, and reports the flaws that a script finds at each width.
func checkAllIsSeen(t *testing.T, b *tab, args, script string, widths ...int64) {
	t.Helper()
	MustRun(t, append([]string{"player", "-o", "page.html"}, strings.Fields(args)...)...)
	for _, width := range widths {
		flaws := b.open(t, "page.html", width, "light")
		flaws = append(flaws, evaluated[[]string](t, b, script)...)
		if len(flaws) > 0 {
			t.Errorf("player %s, %d pixels: %d flaws: %q", args, width, len(flaws), flaws[:min(len(flaws), 8)])
		}
	}
}

// Every sentence and every event of a run is in view at some step, and the buttons stay under the finger.
func TestBrowserShowsEverySentenceAndEvent(t *testing.T) {
	t.Chdir(t.TempDir())
	b := newTab(t)
	for _, run := range []string{
		"snapshot/chandy-lamport", "ordering/arrival-order", "deadlock/central-bystander", "deadlock/chandy-misra-haas",
		"locks/redisson-watchdog-starved", "checkout",
	} {
		checkAllIsSeen(t, b, run, flawsOfSteps+"()", 360)
	}
	for _, run := range []string{"consensus/raft", "clocksync/cristian"} {
		checkAllIsSeen(t, b, run, flawsOfSteps+"()", 390)
	}
	checkAllIsSeen(t, b, "", flawsOfRaces+"(false)", 360)
}

func TestLongPlayerShowsEverySentenceAndEvent(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, f := range families.All {
		t.Run(f.Name, func(t *testing.T) {
			b := newTab(t)
			for _, a := range f.Algorithms {
				checkAllIsSeen(t, b, f.Name+"/"+a.Name, flawsOfSteps+"()", 360, 1280)
			}
		})
	}
	for _, flags := range []string{
		"", "--trials 200 --failover lossy", "--trials 200 --early-release", "--trials 200 --rmw --writes 3",
	} {
		t.Run("races "+flags, func(t *testing.T) {
			checkAllIsSeen(t, newTab(t), flags, flawsOfRaces+"(true)", 360, 1280)
		})
	}
}
