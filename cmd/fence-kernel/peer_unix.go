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
	return guardedListener{l, t.users}, err
}

type guardedListener struct {
	net.Listener
	users []int
}

// refusedUsers holds the users that have been logged. ZeroMQ connects again ten times a second.
var refusedUsers sync.Map

// Accept returns the next connection whose peer is not known to be another user of this machine.
func (l guardedListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		user, isKnown := peerUser(conn)
		if !isKnown || slices.Contains(l.users, user) {
			return conn, nil
		}
		if _, isLogged := refusedUsers.LoadOrStore(user, true); !isLogged {
			fmt.Fprintf(os.Stderr, "fence-kernel: closing the connections of user %d: only the kernel's user, root "+
				"and the owner of the connection file may connect\n", user)
		}
		conn.Close()
	}
}
