//go:build unix

package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"slices"
	"sync"
	"syscall"

	"github.com/go-zeromq/zmq4"
	"github.com/go-zeromq/zmq4/transport"
)

// Jupyter's key signs messages but does not hide them, so whoever can subscribe reads each cell and its output.

// guardedPrefix begins the names of the transports that refuse other users of this machine.
const guardedPrefix = "guarded-"

// unidentified is the user of a local socket whose owner the system does not reveal.
const unidentified = -1

// registerGuardedTransports admits this user, root, and the owner of the connection file, who may be a hub's user.
func registerGuardedTransports(connectionFile *os.File) error {
	info, err := connectionFile.Stat()
	if err != nil {
		return err
	}
	users := []int{os.Geteuid(), 0, int(info.Sys().(*syscall.Stat_t).Uid)}
	for name, network := range map[string]string{"tcp": "tcp", "ipc": "unix"} {
		// the first stays
		_ = zmq4.RegisterTransport(guardedPrefix+name, guardedTransport{transport.New(network), users})
	}
	return nil
}

type guardedTransport struct {
	transport.Transport
	users []int
}

func (t guardedTransport) Listen(ctx context.Context, address string) (net.Listener, error) {
	l, err := t.Transport.Listen(ctx, address)
	if err != nil {
		return nil, err
	}
	return guard(l, t.users), nil
}

type guardedListener struct {
	net.Listener
	users []int
	// seesLoopback is true if the system lists its sockets. Then an honest peer on loopback can be identified.
	seesLoopback bool
}

// guard returns a listener that admits only the given users of this machine.
func guard(l net.Listener, users []int) guardedListener {
	return guardedListener{Listener: l, users: users, seesLoopback: isListed(l)}
}

// loggedRefusals holds the peers that have been logged. ZeroMQ connects again ten times a second.
var loggedRefusals sync.Map

// Accept returns the next connection that is not refused.
func (l guardedListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		peer := l.refusedPeer(conn)
		if peer == "" {
			return conn, nil
		}
		if _, isLogged := loggedRefusals.LoadOrStore(peer, true); !isLogged {
			fmt.Fprintf(os.Stderr, "fence-kernel: closing the connections of %s: only the kernel's user, root "+
				"and the owner of the connection file may connect\n", peer)
		}
		conn.Close()
	}
}

// refusedPeer describes the peer of a connection that must be closed, or returns "".
func (l guardedListener) refusedPeer(conn net.Conn) string {
	user, isFound := peerUser(conn)
	address, isTCP := conn.RemoteAddr().(*net.TCPAddr)
	isOnLoopback := isTCP && address.IP.IsLoopback()
	isHidden := !isFound && isOnLoopback && l.seesLoopback
	switch {
	case isHidden || user == unidentified:
		return "a local peer whose user cannot be identified (the transport ipc avoids this)"
	case isFound && !slices.Contains(l.users, user):
		return fmt.Sprint("user ", user)
	}
	return ""
}
