//go:build unix && !linux

package main

import "net"

// peerUser identifies no peer, since only Linux lists the users of TCP sockets in a file.
func peerUser(net.Conn) (user int, isFound bool) { return 0, false }

// isListed reports false, for the same reason.
func isListed(net.Listener) bool { return false }
