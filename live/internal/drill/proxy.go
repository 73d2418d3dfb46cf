package drill

import (
	"bytes"
	"net"
	"sync"
	"time"
)

// A proxy is one copy's only way to the lock service.
type proxy struct {
	listener net.Listener
	service  string
	mark     []byte // requests for the lock have it

	mu       sync.Mutex
	changed  *sync.Cond
	conns    map[net.Conn]bool
	holding  bool // bytes wait, and so does the end of a connection
	refusing bool
	trap     int // so many marked requests pass, and then it holds; 0 is none
	seen     traffic
}

// traffic is what a proxy has seen of its copy.
type traffic struct {
	requests, marked int
	asked            time.Time // the first that was marked
	sprung           time.Time // when the trap did
	lacksPassword    bool      // Redis has refused a request for want of one
}

func newProxy(service, mark string) (*proxy, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	p := &proxy{listener: listener, service: service, mark: []byte(mark), conns: map[net.Conn]bool{}}
	p.changed = sync.NewCond(&p.mu)
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go p.serve(client)
		}
	}()
	return p, nil
}

func (p *proxy) address() string { return p.listener.Addr().String() }

func (p *proxy) serve(client net.Conn) {
	if !p.admit(client) {
		return
	}
	defer p.drop(client)
	server, err := net.DialTimeout("tcp", p.service, 5*time.Second)
	if err != nil || !p.admit(server) {
		return
	}
	defer p.drop(server)
	var both sync.WaitGroup
	both.Go(func() { p.pump(server, client, false) })
	p.pump(client, server, true)
	both.Wait()
}

// admit registers a connection or resets it, and reports whether it was registered.
func (p *proxy) admit(c net.Conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refusing {
		abort(c)
		return false
	}
	p.conns[c] = true
	return true
}

func (p *proxy) drop(c net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conns, c)
	c.Close()
}

// abort ends a connection with a reset.
func abort(c net.Conn) {
	_ = c.(*net.TCPConn).SetLinger(0) // fails only if it is closed
	c.Close()
}

// pump copies one direction of a connection. The end waits like the bytes, or else the exit of a client that is cut off
// would free its session's lock.
func (p *proxy) pump(from, to net.Conn, requests bool) {
	defer to.(*net.TCPConn).CloseWrite()
	for buffer := make([]byte, 64<<10); ; {
		n, readErr := from.Read(buffer)
		p.pass(buffer[:n], requests)
		if _, err := to.Write(buffer[:n]); err != nil || readErr != nil {
			return
		}
	}
}

// pass waits until some bytes may go on.
func (p *proxy) pass(chunk []byte, isRequest bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for p.holding {
		p.changed.Wait()
	}
	if !isRequest && bytes.Contains(chunk, []byte("-NOAUTH ")) {
		p.seen.lacksPassword = true
	}
	if !isRequest || len(chunk) == 0 {
		return
	}
	if p.seen.requests++; bytes.Contains(chunk, p.mark) {
		if p.seen.marked++; p.seen.marked == 1 {
			p.seen.asked = time.Now()
		}
		if p.seen.marked == p.trap {
			p.holding, p.seen.sprung = true, time.Now() // renewals wait too, or else the lease would not end
		}
	}
}

func (p *proxy) traffic() traffic {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.seen
}

// holdAfter lets n requests for the lock pass, and holds everything after them.
func (p *proxy) holdAfter(n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.trap = n
}

func (p *proxy) hold(on bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.holding = on
	p.changed.Broadcast()
}

// reset resets every connection, also those to come.
func (p *proxy) reset() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refusing = true
	for c := range p.conns {
		abort(c)
	}
}

func (p *proxy) close() {
	p.listener.Close()
	p.reset()
	p.hold(false)
}
