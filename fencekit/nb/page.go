package nb

import (
	_ "embed" // the page's side of the controls
	"encoding/json"
	"fmt"
	"html"
	"strings"
	"sync"
	"time"

	"github.com/janpfeifer/gonb/gonbui"
	"github.com/janpfeifer/gonb/gonbui/comms"
)

//go:embed controls.js
var controlsScript string

// The times of a page.
const (
	tries    = 4                       // to connect, since one in twenty fails
	perTry   = 1500 * time.Millisecond // for the page to answer
	patience = 3 * time.Minute         // without a sign of life; a page in the background gives one a minute
)

// page is the controls as a browser shows them, and what it says of them.
// gonb has controls too, but they wait for a browser that may never come and lose one connection in twenty.
type page struct {
	id, address string
	controls    []Control
	look        time.Duration // how often it is asked whether the page has gone

	mu     sync.Mutex
	seq    int       // of the latest message
	texts  []string  // the latest values
	moving bool      // a control is on its way
	done   bool      // the reader has pressed Done
	heard  time.Time // when the page last gave a sign of life
	wake   chan struct{}
}

func newPage(controls []Control) *page {
	id := "fence-" + gonbui.UniqueId()
	return &page{id: id, address: "/fence/" + id, controls: controls, look: 10 * time.Second, wake: make(chan struct{}, 1)}
}

// show shows the controls, to which nothing listens yet.
func (p *page) show() error {
	return out.display(bundle{data: map[string]any{plainText: "", htmlText: p.html()}}, p.id)
}

// connect returns whether a page listens to the controls and the program to the page. It subscribes once and never takes
// that back: gonb locks up when a value arrives for an address that has just been given up.
func (p *page) connect() bool {
	comms.Subscribe(p.address, func(_ string, text string) { p.receive(text) })
	for try := range tries {
		if try > 0 {
			comms.Start() // gonb's page waits half a second for the kernel, and does not ask again
		}
		p.runScript()
		select {
		case <-p.wake:
			return true
		case <-Context().Done():
			return false
		case <-time.After(perTry):
		}
	}
	return false
}

// runScript has the page run the script of the controls, and takes it away again so that it is not stored. gonb's package dom
// does the same, but links text/template into every cell.
func (p *page) runScript() {
	id := p.id + "-script"
	gonbui.UpdateHTML(id, fmt.Sprintf("<script>%s(%q, %q);</script>\n", strings.TrimSpace(controlsScript), p.id, p.address))
	gonbui.Sync()
	gonbui.UpdateHTML(id, "")
}

// close takes the controls away, so that a stored notebook has no dead ones.
func (p *page) close(why string) {
	_ = out.display(bundle{data: map[string]any{plainText: why, htmlText: html.EscapeString(why)}}, p.id)
}

// message is what a page sends, as JSON in a string: gonb passes on neither lists nor objects.
type message struct {
	Seq    int      `json:"seq"`
	What   string   `json:"what"` // here, move, rest or done
	Values []string `json:"values"`
}

// receive takes a message. They may come out of order, each from a goroutine of its own: an older one counts only as a
// sign of life. One that does not suit the controls is not of this page.
func (p *page) receive(text string) {
	var m message
	if json.Unmarshal([]byte(text), &m) != nil || len(m.Values) != len(p.controls) {
		return
	}
	if (Values{p.controls, m.Values}).check() != nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.heard = time.Now()
	if m.What == "done" {
		p.done = true
	}
	if m.Seq > p.seq {
		p.seq, p.texts = m.Seq, m.Values
		if m.What != "here" {
			p.moving = m.What == "move"
		}
	}
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// latest returns the values of the latest message, and whether they are on the move, or the last ones.
func (p *page) latest() (texts []string, moving, done bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.texts, p.moving, p.done
}

// gone says whether the page has given no sign of life for long.
func (p *page) gone() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Since(p.heard) > patience
}

// html is the controls as HTML that needs nothing from elsewhere. JupyterLab leaves the keys alone where it is told to;
// otherwise an arrow would go to the next cell.
func (p *page) html() string {
	var b strings.Builder
	fmt.Fprintf(&b, `<div id="%s" data-lm-suppress-shortcuts="true" style="display:flex;flex-wrap:wrap;gap:0.4em 1.5em;align-items:center;padding:0.4em 0">`, p.id)
	b.WriteString(formOf(p.controls))
	b.WriteString(`<span><button type="button" data-reset>Reset</button> <button type="button" data-done>Done</button></span>`)
	b.WriteString(`<small data-note style="flex-basis:100%">Connecting …</small></div>`)
	return b.String()
}
