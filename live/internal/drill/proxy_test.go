package drill

import (
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"fence/fencekit/frame"
)

// connected returns a proxy with the mark "lock", and the two ends of a connection through it.
func connected(t *testing.T) (p *proxy, client, server net.Conn) {
	service := frame.Must(net.Listen("tcp", "127.0.0.1:0"))
	p = frame.Must(newProxy(service.Addr().String(), "lock"))
	client = frame.Must(net.Dial("tcp", p.address()))
	server = frame.Must(service.Accept())
	t.Cleanup(func() {
		p.close()
		service.Close()
		client.Close()
		server.Close()
	})
	send(client, "hello")
	gets(t, server, "hello", nil)
	return p, client, server
}

func send(c net.Conn, text string) { frame.Must(io.WriteString(c, text)) }

// gets wants a text, or else an error. Silence is os.ErrDeadlineExceeded.
func gets(t *testing.T, c net.Conn, want string, wantErr error) {
	t.Helper()
	patience := time.Minute
	if wantErr == os.ErrDeadlineExceeded {
		patience = 100 * time.Millisecond
	}
	_ = c.SetReadDeadline(time.Now().Add(patience))
	got := make([]byte, max(len(want), 1))
	if n, err := io.ReadFull(c, got); string(got[:n]) != want || !errors.Is(err, wantErr) {
		t.Fatalf("got %q and %v, want %q and %v", got[:n], err, want, wantErr)
	}
}

func TestProxyHoldsBytesAndTheEnd(t *testing.T) {
	p, client, server := connected(t)
	p.hold(true)
	send(server, "reply")
	gets(t, client, "", os.ErrDeadlineExceeded)
	send(client, "renew")
	_ = client.(*net.TCPConn).CloseWrite()
	gets(t, server, "", os.ErrDeadlineExceeded)
	p.hold(false)
	gets(t, client, "reply", nil)
	gets(t, server, "renew", nil)
	gets(t, server, "", io.EOF)
}

func TestProxyHoldsTheReplyToAMarkedRequest(t *testing.T) {
	p, client, server := connected(t)
	p.holdAfter(2)
	for _, request := range []string{"lock 1", "other"} {
		send(client, request)
		gets(t, server, request, nil)
		send(server, "lock busy")
		gets(t, client, "lock busy", nil)
	}
	send(client, "lock 2")
	gets(t, server, "lock 2", nil)
	send(server, "granted")
	gets(t, client, "", os.ErrDeadlineExceeded)
	if seen := p.traffic(); seen.marked != 2 || seen.sprung.IsZero() {
		t.Errorf("got %+v", seen)
	}
	p.hold(false)
	gets(t, client, "granted", nil)
}

func TestProxyResetsOldAndNewConnections(t *testing.T) {
	p, client, server := connected(t)
	p.reset()
	gets(t, client, "", syscall.ECONNRESET)
	gets(t, server, "", syscall.ECONNRESET)
	if next, err := net.Dial("tcp", p.address()); err == nil {
		defer next.Close()
		gets(t, next, "", syscall.ECONNRESET)
	} else if !errors.Is(err, syscall.ECONNRESET) {
		t.Error(err)
	}
}
