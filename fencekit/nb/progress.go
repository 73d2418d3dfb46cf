package nb

import (
	"fmt"
	"html"
	"sync"
	"time"

	"github.com/janpfeifer/gonb/gonbui"

	"fence/internal/notebook/cellserver"
)

// every is the shortest time between two updates of a progress.
const every = 100 * time.Millisecond

// progressDelay is how long work must last before it gets a progress bar.
const progressDelay = time.Second

// expiringBar wraps a bar, and turns it into a note unless the next update comes within ten seconds. A page that was
// reloaded gets no further outputs of the running cell, so the program cannot remove the bar there. The note must also
// be true of a cell that has ended before its work reached the total.
const expiringBar = `<style>
@keyframes fence-hide { to { visibility: hidden } }
@keyframes fence-show { to { visibility: visible } }
.fence-progress { position: relative; animation: fence-hide 0s 10s forwards }
.fence-progress::after { content: "This bar is no longer updated. If the result is missing, run the cell again.";
position: absolute; left: 0; visibility: hidden; animation: fence-show 0s 10s forwards }
</style><div class="fence-progress">%s</div>`

// Progress returns a function that displays a progress bar with the given label. Assign it to the Progress field of an
// experiment. The function may be called from any goroutine.
//
// The bar appears one second after the first call, and is removed when done reaches total. So quick work shows no bar,
// and interrupted work keeps it. In a page that was reloaded meanwhile, it turns into a note.
//
// The bar is updated in place at most ten times a second. A pending update is displayed at the latest by the next call
// to Show or Say, or when Must or Check stops the cell. Nothing is displayed outside a notebook, or inside the draw
// function of [Tweak] or [Interact], which may run many times a second.
func Progress(label string) func(done, total int) {
	if _, ok := out.(*folder); ok || drawing.Load() {
		return func(int, int) {}
	}
	p := &progress{label: label, id: "progress_" + gonbui.UniqueId(), now: time.Now, after: time.AfterFunc}
	running.Lock()
	running.all = append(running.all, p)
	running.Unlock()
	return p.tell
}

// running are the progresses of this program, for flush.
var running struct {
	sync.Mutex
	all []*progress
}

// flush shows the last state of every progress.
func flush() {
	running.Lock()
	defer running.Unlock()
	for _, p := range running.all {
		p.flush()
	}
}

// stopProgress takes the time that is left from every bar, after an interrupt.
func stopProgress() {
	running.Lock()
	defer running.Unlock()
	for _, p := range running.all {
		p.mu.Lock()
		p.stopped, p.pending = true, !p.begun.IsZero()
		p.mu.Unlock()
	}
}

// progress is one line that is updated in place.
type progress struct {
	label, id   string
	now         func() time.Time
	after       func(time.Duration, func()) *time.Timer
	mu          sync.Mutex
	begun, last time.Time // the first call and the latest display; zero if there was none
	done, total int
	pending     bool // told and not shown
	stopped     bool // by an interrupt
	isTicking   bool // a call of tick is scheduled
}

func (p *progress) tell(done, total int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if done >= total {
		p.remove()
		return
	}
	now := p.now()
	if p.begun.IsZero() {
		p.begun = now
	}
	if !p.isTicking {
		p.isTicking = true
		p.after(progressDelay, p.tick)
	}
	p.done, p.total, p.pending = done, total, true
	if now.Sub(p.last) >= every {
		p.show(now)
	}
}

// tick shows the bar every second while the work lasts, so that it does not expire during a long step.
func (p *progress) tick() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isTicking = !p.begun.IsZero() && !p.stopped && !cellserver.HasCellEnded()
	if !p.isTicking {
		return
	}
	if !drawing.Load() { // the bar would become part of the drawing
		p.show(p.now())
	}
	p.after(progressDelay, p.tick)
}

func (p *progress) flush() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.pending {
		p.show(p.now())
	}
}

// remove empties the bar, since Jupyter cannot delete a single output, and resets p for further work.
func (p *progress) remove() {
	if !p.last.IsZero() {
		p.display("", "")
	}
	p.begun, p.last = time.Time{}, time.Time{}
	p.pending = false
}

// show displays the state, unless the work has only just begun.
func (p *progress) show(now time.Time) {
	elapsed := now.Sub(p.begun)
	if elapsed < progressDelay {
		return
	}
	p.last, p.pending = now, false
	text := fmt.Sprintf("%s: %d of %d", p.label, p.done, p.total)
	if p.done > 0 && !p.stopped {
		left := time.Duration(float64(elapsed) / float64(p.done) * float64(p.total-p.done))
		text += fmt.Sprintf(", %v left", left.Round(100*time.Millisecond))
	}
	page := fmt.Sprintf("<progress value=\"%d\" max=\"%d\"></progress> %s", p.done, p.total, html.EscapeString(text))
	if !p.stopped {
		page = fmt.Sprintf(expiringBar, page)
	}
	p.display(text, page)
}

func (p *progress) display(text, page string) {
	// An update that fails is not worth a cell: what follows it fails too, and says so.
	_ = out.display(bundle{data: map[string]any{plainText: text, htmlText: page}}, p.id)
}
