package main

import (
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/go-zeromq/zmq4"
)

func TestAListenerAdmitsOnlyItsUsers(t *testing.T) {
	addresses := [][2]string{{"tcp4", "127.0.0.1:0"}, {"tcp", "127.0.0.2:0"}, {"unix", t.TempDir() + "/s"}}
	if hasIPv6() {
		addresses = append(addresses, [2]string{"tcp", "[::1]:0"})
	}
	for _, at := range addresses {
		for user, want := range map[int]string{os.Geteuid(): "text", os.Geteuid() + 1: ""} {
			l := guard(must(net.Listen(at[0], at[1])), []int{user})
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

func hasIPv6() bool {
	l, err := net.Listen("tcp", "[::1]:0")
	return err == nil && l.Close() == nil
}

// unlisted is a connection on loopback that no table has. No packet is sent.
type unlisted struct {
	net.Conn
	ip net.IP
}

func (u unlisted) LocalAddr() net.Addr  { return &net.TCPAddr{IP: u.ip, Port: 1} }
func (u unlisted) RemoteAddr() net.Addr { return &net.TCPAddr{IP: u.ip, Port: 2} }

func TestAnUnknownPeerOnLoopbackIsRefusedIfSocketsAreListed(t *testing.T) {
	listed := guard(must(net.Listen("tcp", "127.0.0.1:0")), []int{os.Geteuid()})
	defer listed.Close()
	withoutTable := listed
	withoutTable.seesLoopback = false
	for _, ip := range []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback} {
		if listed.refusedPeer(unlisted{ip: ip}) == "" {
			t.Errorf("an unknown peer at %v is admitted", ip)
		}
		if peer := withoutTable.refusedPeer(unlisted{ip: ip}); peer != "" {
			t.Errorf("without a table, %s is refused", peer)
		}
	}
	if peer := listed.refusedPeer(elsewhere{}); peer != "" {
		t.Errorf("on another machine, %s is refused", peer)
	}
}

func TestClosedSocketsAndUnmappedUsersHaveNoOwner(t *testing.T) {
	for _, c := range []struct {
		socket   tcpSocket
		unmapped string
		want     int
	}{
		{tcpSocket{user: "0", inode: "7"}, "65534", 0},
		{tcpSocket{user: "0", inode: "0"}, "", unidentified},
		{tcpSocket{user: "65534", inode: "7"}, "", 65534},
		{tcpSocket{user: "65534", inode: "7"}, "65534", unidentified},
	} {
		if got := c.socket.owner(c.unmapped); got != c.want {
			t.Errorf("%+v: the owner is %d", c, got)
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

func TestTheKernelListensOnTheAddressOfItsConnectionFile(t *testing.T) {
	file := must(os.Open(t.TempDir()))
	defer file.Close()
	must(0, registerGuardedTransports(file))
	ips := []string{"127.0.0.1"}
	if hasIPv6() {
		ips = append(ips, "::1", "[::1]")
	}
	for _, ip := range ips {
		c := connection{Transport: "tcp", IP: ip}
		kernel := zmq4.NewRep(t.Context())
		client := zmq4.NewReq(t.Context())
		must(0, kernel.Listen(guardedPrefix+c.address(0)))
		must(0, client.Dial(c.address(kernel.Addr().(*net.TCPAddr).Port)))
		must(0, client.Send(zmq4.NewMsgString("ping")))
		if got := string(must(kernel.Recv()).Bytes()); got != "ping" {
			t.Errorf("%s: got %q", ip, got)
		}
		client.Close()
		kernel.Close()
	}
}
