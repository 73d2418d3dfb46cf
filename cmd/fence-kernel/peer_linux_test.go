package main

import (
	"io"
	"net"
	"os"
	"testing"
	"time"
)

func TestAListenerAdmitsOnlyItsUsers(t *testing.T) {
	for _, at := range [][2]string{{"tcp4", "127.0.0.1:0"}, {"tcp", "127.0.0.2:0"}, {"unix", t.TempDir() + "/s"}} {
		for user, want := range map[int]string{os.Geteuid(): "text", os.Geteuid() + 1: ""} {
			l := guardedListener{must(net.Listen(at[0], at[1])), []int{user}}
			go func() {
				if conn, err := l.Accept(); err == nil {
					_, _ = io.WriteString(conn, "text")
					conn.Close()
				}
			}()
			conn := must(net.Dial(at[0], l.Addr().String()))
			must(0, conn.SetDeadline(time.Now().Add(time.Minute)))
			if got := string(must(io.ReadAll(conn))); got != want {
				t.Errorf("%s admits user %d, and user %d has read %q", at, user, os.Geteuid(), got)
			}
			conn.Close()
			l.Close()
		}
	}
}

// elsewhere is a connection from another machine. No packet is sent.
type elsewhere struct{ net.Conn }

func (elsewhere) LocalAddr() net.Addr  { return &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 1} }
func (elsewhere) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.IPv4(192, 0, 2, 2), Port: 2} }

func TestAPeerOnAnotherMachineHasNoUser(t *testing.T) {
	if user, isKnown := peerUser(elsewhere{}); isKnown {
		t.Errorf("got user %d", user)
	}
}

func TestAnIPv4AddressIsFoundInBothTables(t *testing.T) {
	got := tableForms(&net.TCPAddr{IP: net.IPv4(1, 2, 2, 1), Port: 8888})
	if got[0] != "01020201:22B8" || got[1] != "0000000000000000FFFF000001020201:22B8" {
		t.Errorf("got %q", got)
	}
}
