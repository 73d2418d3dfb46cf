//go:build unix

package main

import (
	"crypto/rand"
	"encoding/json"
	"net"
	"slices"
	"sync"
	"sync/atomic"

	"fence/internal/notebook/cellserver"
)

// mostPrograms is how many programs may stay, at 7 to 25 MB each. A page ends those of cells that it runs again, so only cells
// that no page watches come near it.
const mostPrograms = 50

// programs are those that have shown controls.
type programs struct {
	mu  sync.Mutex
	all []*program // the one that was used longest ago comes first
	// newest is the name of the program that has connected during the running cell, if any.
	newest atomic.Pointer[string]
}

// program is the program of one cell. Closing its connection ends it.
type program struct {
	name    string
	conn    net.Conn
	turn    sync.Mutex  // it draws for one step at a time
	answers chan string // closed when it has ended
}

// request is what a page asks of a program. Without a step or an end, it asks whether the program is there.
type request struct {
	Program string          `json:"program"`
	Step    json.RawMessage `json:"step"`
	End     bool            `json:"end"`
}

// reply is the answer to a request.
type reply struct {
	Alive    bool   `json:"alive"`
	HTML     string `json:"html"`
	Outdated string `json:"outdated,omitempty"` // why a program that has not ended does not draw
}

func listenForPrograms(socket string) (*programs, error) {
	l, err := net.Listen("unix", socket)
	if err != nil {
		return nil, err
	}
	ps := new(programs)
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			go ps.keep(conn)
		}
	}()
	return ps, nil
}

// keep names a program, and hands on its answers until it ends.
func (ps *programs) keep(conn net.Conn) {
	p := &program{name: rand.Text(), conn: conn, answers: make(chan string, 1)}
	ps.mu.Lock()
	if ps.all = append(ps.all, p); len(ps.all) > mostPrograms {
		ps.all[0].conn.Close()
		ps.all = ps.all[1:]
	}
	ps.mu.Unlock()
	ps.newest.Store(&p.name)
	p.order(cellserver.Order{Name: p.name})
	var html string
	for answers := json.NewDecoder(conn); answers.Decode(&html) == nil; {
		p.answers <- html
	}
	conn.Close()
	ps.mu.Lock()
	ps.all = slices.DeleteFunc(ps.all, func(other *program) bool { return other == p })
	ps.mu.Unlock()
	close(p.answers)
}

func (p *program) order(o cellserver.Order) {
	if json.NewEncoder(p.conn).Encode(o) != nil {
		p.conn.Close()
	}
}

// use returns the program of a name, or nil.
func (ps *programs) use(name string) *program {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	i := slices.IndexFunc(ps.all, func(p *program) bool { return p.name == name })
	if i < 0 {
		return nil
	}
	p := ps.all[i]
	ps.all = append(slices.Delete(ps.all, i, i+1), p)
	return p
}

// answer does what a page asks. A step waits until the program's cell has ended.
func (ps *programs) answer(r request) reply {
	p := ps.use(r.Program)
	switch {
	case p == nil:
		return reply{}
	case r.End:
		p.conn.Close()
		return reply{}
	case r.Step == nil:
		return reply{Alive: true}
	}
	p.turn.Lock()
	defer p.turn.Unlock()
	p.order(cellserver.Order{Step: r.Step})
	html, alive := <-p.answers
	return reply{Alive: alive, HTML: html}
}

// interrupt stops the drawings that are under way.
func (ps *programs) interrupt() {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	for _, p := range ps.all {
		go p.order(cellserver.Order{Stop: true}) // a program that is stopped reads nothing
	}
}
