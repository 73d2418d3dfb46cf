//go:build browser

package main

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// drawnMark is a visible element of the picture. Its position is converted back into seconds of the run.
type drawnMark struct {
	From, To, Y float64
	Text, Class string
}

// drawnRace is what the page shows of a race.
type drawnRace struct {
	ID                                             string
	From, Begin, To                                float64
	Margin                                         string
	Carets, Pauses, Washes, Leases, Writes, Stairs []drawnMark
	Outcomes                                       map[string]string
}

// readRace reads the page. Of the forms of a label, it takes the one that is seen.
const readRace = `(() => {
	const [from, to] = span(), picture = scene.querySelector(".past").getBoundingClientRect();
	const time = x => from + (x - picture.left) / picture.width * (to - from);
	const seen = e => e.checkVisibility() && !e.closest(".gone, .later") &&
		getComputedStyle(e.closest("[data-fence]") ?? e).display != "none";
	const all = (selector, part) => [...scene.querySelectorAll(selector)].filter(seen).map(e => {
		const box = (part ? e.querySelector(part) : e).getBoundingClientRect();
		const label = e.matches("foreignObject") ? [...e.querySelectorAll("b")].find(seen) : e;
		return {From: time(box.left), To: time(box.right), Y: (box.top + box.bottom) / 2,
			Text: label?.textContent ?? "", Class: e.getAttribute("class") ?? ""};
	});
	return {ID: data.races[chosen.race].id, From: from, Begin: steps[0].at + 0.002, To: to,
		Margin: chosen.margin < 0 ? "" : data.board.margins[chosen.margin],
		Carets: all(".caret", "path"), Pauses: all(".pause"), Washes: all(".wash"),
		Leases: all("foreignObject[y='19'], .tag"), Writes: all(".write", "circle, path"),
		Stairs: all(".stair", "line"),
		Outcomes: Object.fromEntries([...document.querySelectorAll("[data-posture]")]
			.map(row => [row.dataset.posture, row.querySelector(".outcome").textContent]))};
})()`

// beyondThePlayhead lists the marks of which a part can be hit right of the playhead, at 21 positions.
const beyondThePlayhead = `[...Array(21).keys()].flatMap(i => {
	const [from, to] = span();
	seek(from + (to - from) * i / 20);
	const head = scene.querySelector(".head").getBoundingClientRect().right;
	return [...scene.querySelectorAll(".past > *")].filter(e => {
		const box = e.getBoundingClientRect(), x = (Math.max(box.left, head) + box.right) / 2;
		return box.right > head + 2 &&
			document.elementsFromPoint(x, (box.top + box.bottom) / 2).some(hit => e.contains(hit));
	}).map(e => e.outerHTML);
})`

// overprinted lists the pairs of visible texts in the picture that overlap.
const overprinted = `(() => {
	const all = [...scene.querySelectorAll("text")].filter(e => e.textContent && e.getBoundingClientRect().width > 0);
	return all.flatMap((a, i) => all.slice(0, i).filter(b => {
		const [p, q] = [a, b].map(e => e.getBoundingClientRect());
		return p.left < q.right && q.left < p.right && p.top < q.bottom && q.top < p.bottom;
	}).map(b => a.textContent + " over " + b.textContent));
})()`

// In all five stories, the marks that the page shows are those of the run.
func TestBrowserDrawsTheMarksOfTheRun(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "player", "-o", "race.html")
	b := newTab(t)
	seen := map[string]int{}
	for _, width := range []int64{360, 1280} {
		b.open(t, "race.html", width, "light")
		kinds := evaluated[[]string](t, b, `[...document.querySelectorAll("[data-find]")].map(e => e.dataset.find)`)
		if len(kinds) != 5 {
			t.Fatalf("the page has the stories %q, want five", kinds)
		}
		for _, kind := range kinds {
			evaluated[bool](t, b, `chosen.margin = OFF, findRace("`+kind+`"), pause(), scrollTo(0, 0), true`)
			if early := evaluated[[]string](t, b, beyondThePlayhead); len(early) > 0 {
				t.Errorf("%s: right of the playhead: %q", kind, early)
			}
			for _, fence := range []bool{true, false} {
				evaluated[bool](t, b, fmt.Sprintf(`chosen.fence = %t, choose(), seek(Infinity), true`, fence))
				page := evaluated[drawnRace](t, b, readRace)
				t.Run(fmt.Sprint(kind, " ", width, " ", fence), func(t *testing.T) { page.compare(t, fence) })
				if both := evaluated[[]string](t, b, overprinted); len(both) > 0 {
					t.Errorf("%s, %d pixels: %q", kind, width, both)
				}
				seen["carets"] += len(page.Carets)
				seen["pauses"] += len(page.Pauses)
				seen["washes"] += len(page.Washes)
				seen["writes"] += len(page.Writes)
			}
			if wide := evaluated[int64](t, b, `document.documentElement.scrollWidth`); wide > width {
				t.Errorf("%s is %d pixels wide on a screen of %d", kind, wide, width)
			}
			b.photograph(t, fmt.Sprintf("player-%s-%d.png", kind, width))
		}
	}
	for name, n := range seen {
		if n == 0 {
			t.Errorf("no story has %s", name)
		}
	}
}

// story runs the race again, up to the end of the picture.
func (p drawnRace) story(t *testing.T, posture lease.Posture) *trace.Story {
	t.Helper()
	e := fencekit.New()
	if err := e.ChooseEnd(t.Context()); err != nil {
		t.Fatal(err)
	}
	parts := strings.Split(p.ID, "/")
	seed, _ := strconv.ParseUint(parts[0], 10, 64)
	e.Params.Margin, _ = time.ParseDuration(p.Margin) // 0 while the check is off
	if len(parts) > 2 {
		e.Params.Failover = lease.Lossy
	}
	l, err := e.Log(seed, posture)
	if err != nil {
		t.Fatal(err)
	}
	story := trace.ReadStoryUntil(l, time.Duration(p.To*1e9))
	story.EndAtFailedChecks()
	return story
}

// covering returns the marks that cover an instant, or come within 1 % of the picture's width of it.
func (p drawnRace) covering(marks []drawnMark, at time.Duration) []drawnMark {
	slack := (p.To - p.From) / 100
	return slices.DeleteFunc(slices.Clone(marks), func(m drawnMark) bool {
		return at.Seconds() < m.From-slack || at.Seconds() > m.To+slack
	})
}

func hasWord(marks []drawnMark, word string) bool {
	return slices.ContainsFunc(marks, func(m drawnMark) bool {
		return strings.Contains(" "+strings.ReplaceAll(m.Text, ",", "")+" ", " "+word+" ")
	})
}

func (p drawnRace) compare(t *testing.T, fence bool) {
	postures := []lease.Posture{lease.Unprotected, lease.Fencing}
	if p.Margin != "" {
		postures = []lease.Posture{lease.Check, lease.CheckFencing}
	}
	story := p.story(t, postures[0])
	p.compareFaults(t, story)
	p.compareWashes(t, story)
	for _, x := range story.Leases {
		start := max(x.From, time.Duration(p.From*1e9))
		if x.To.Seconds() > p.Begin && !hasWord(p.covering(p.Leases, start), x.Token) {
			t.Errorf("the lease from %v lacks its token %s: %v", x.From, x.Token, p.Leases)
		}
	}
	if fence {
		story = p.story(t, postures[1])
	}
	p.compareWrites(t, story)
	for _, posture := range lease.Postures() {
		if want := p.outcome(p.story(t, posture)); !strings.Contains(p.Outcomes[posture.Name], want) {
			t.Errorf("%s: the outcome is %q, want %q", posture.Name, p.Outcomes[posture.Name], want)
		}
	}
}

// compareFaults checks the clock steps and pauses of the client that the race is about.
func (p drawnRace) compareFaults(t *testing.T, story *trace.Story) {
	client, _, _ := strings.Cut(strings.Split(p.ID, "/")[1], ".")
	steps := 0
	for _, s := range story.Steps {
		size := strings.Replace(fmt.Sprintf("%+d", s.By)[:1], "-", "−", 1) + timetext.Short(s.By.Abs())
		if hasWord(p.covering(p.Carets, s.At), size) {
			steps++
		} else if s.Actor == client && s.At.Seconds() > p.Begin {
			t.Errorf("no caret at %v says %s: %v", s.At, size, p.Carets)
		}
	}
	for _, f := range story.Failovers {
		if hasWord(p.covering(p.Carets, f.At), "failover") {
			steps++
		} else if f.At.Seconds() > p.Begin {
			t.Errorf("no caret at %v marks the failover: %v", f.At, p.Carets)
		}
	}
	if steps != len(p.Carets) {
		t.Errorf("only %d of the carets %v are steps or failovers of the run", steps, p.Carets)
	}
	for _, pause := range story.Pauses {
		isDrawn := pause.Actor == client && pause.From.Seconds() > p.Begin
		if isDrawn && !hasWord(p.Pauses, timetext.Short(pause.For)) {
			t.Errorf("no label says that the pause lasts %v: %v", pause.For, p.Pauses)
		}
	}
}

// compareWashes counts the believers at 200 instants.
func (p drawnRace) compareWashes(t *testing.T, story *trace.Story) {
	for i := range 200 {
		at := p.Begin + (p.To-p.Begin)*float64(i)/200
		believers := 0
		for _, b := range story.Beliefs {
			if b.From.Seconds() <= at && at < b.To.Seconds() {
				believers++
			}
		}
		isWashed := slices.ContainsFunc(p.Washes, func(m drawnMark) bool { return m.From <= at && at < m.To })
		isAtEdge := slices.ContainsFunc(p.Washes, func(m drawnMark) bool {
			return min(math.Abs(at-m.From), math.Abs(at-m.To)) < (p.To-p.From)/500
		})
		if isWashed != (believers > 1) && !isAtEdge {
			t.Fatalf("at %.3f s, %d clients believe that they hold the lock; the washes are %v",
				at, believers, p.Washes)
		}
	}
}

// compareWrites checks each write, and that it lies below the staircase if and only if a higher token came before it.
func (p drawnRace) compareWrites(t *testing.T, story *trace.Story) {
	var highest int64
	n := 0
	for _, a := range story.Arrivals {
		highest = max(highest, a.TokenNumber)
		if a.At.Seconds() <= p.Begin {
			continue
		}
		look := "write applied"
		if a.Fate == trace.Refused {
			look = "write refused"
		} else if !a.Live {
			look = "write unlocked"
		}
		if n >= len(p.Writes) {
			t.Fatalf("the write at %v is missing: %v", a.At, p.Writes)
		}
		point := p.Writes[n]
		n++
		if point.Text != a.Token || point.Class != look || len(p.covering([]drawnMark{point}, a.At)) == 0 {
			t.Errorf("got %v, want a %s with token %s at %v", point, look, a.Token, a.At)
		}
		isAtItsLevel := func(stair drawnMark) bool { return math.Abs(stair.Y-point.Y) < 1 }
		isHigher := func(stair drawnMark) bool { return stair.Y < point.Y-1 }
		stairs := p.covering(p.Stairs, a.At)
		if a.TokenNumber == highest && !slices.ContainsFunc(stairs, isAtItsLevel) ||
			a.TokenNumber < highest && !slices.ContainsFunc(stairs, isHigher) {
			t.Errorf("token %s is drawn at %v while the highest is %d; the stairs are %v",
				a.Token, point, highest, stairs)
		}
	}
	if n != len(p.Writes) {
		t.Errorf("got the writes %v, want %d", p.Writes, n)
	}
}

// outcome returns a word that the outcome of the race's write must have.
func (p drawnRace) outcome(story *trace.Story) string {
	id := strings.Split(p.ID, "/")[1] + ".0"
	var held trace.Arrival
	for _, a := range story.Arrivals {
		switch {
		case a.ID != id && a.Fate != trace.Refused:
			held = a
		case a.ID != id:
		case a.Fate == trace.Refused:
			return "refused"
		case held.By != a.By && held.TokenNumber > a.TokenNumber:
			return "destroyed"
		case held.By != a.By && held.TokenNumber == a.TokenNumber:
			return "both have token " + a.Token
		case !a.Live:
			return "without the lock"
		default:
			return "in time"
		}
	}
	return "aborted"
}

// The player of an algorithm gives each role of a message its colour, and no label covers another.
func TestBrowserKeepsLabelsApart(t *testing.T) {
	t.Chdir(t.TempDir())
	b := newTab(t)
	for _, algorithm := range []string{"mutex/ricart-agrawala", "election/bully", "commit/two-phase"} {
		MustRun(t, "player", algorithm, "-o", "run.html")
		for _, width := range []int64{360, 1280} {
			b.open(t, "run.html", width, "light")
			evaluated[bool](t, b, `pause(), seek(Infinity), document.getElementById("race").scrollLeft = 0, true`)
			if both := evaluated[[]string](t, b, overprinted); len(both) > 0 {
				t.Errorf("%s, %d pixels: %q", algorithm, width, both)
			}
			got := evaluated[[]int](t, b, `(arrows => [new Set(arrows.map(e => getComputedStyle(e).stroke)).size,
				arrows.length, scene.querySelectorAll(".label").length])([...scene.querySelectorAll(".past line")])`)
			if got[0] < 2 || 10*got[2] < 9*got[1] {
				t.Errorf("%s: %d arrows have %d colours and %d labels", algorithm, got[1], got[0], got[2])
			}
			b.photograph(t, fmt.Sprintf("player-%s-%d.png", strings.ReplaceAll(algorithm, "/", "-"), width))
		}
	}
}
