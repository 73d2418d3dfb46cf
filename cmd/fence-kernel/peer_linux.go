package main

import (
	"encoding/binary"
	"fmt"
	"iter"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// peerUser returns the user of a connection's other end, if that is a socket of this machine. The user is unidentified
// if the system lists the socket, but does not say whose it is.
func peerUser(conn net.Conn) (user int, isFound bool) {
	if unix, ok := conn.(*net.UnixConn); ok {
		return unixPeerUser(unix)
	}
	peer := tableForms(conn.RemoteAddr().(*net.TCPAddr))
	own := tableForms(conn.LocalAddr().(*net.TCPAddr))
	for s := range tcpSockets() {
		if slices.Contains(peer, s.local) && slices.Contains(own, s.remote) {
			return s.owner(unmappedUser()), true
		}
	}
	return 0, false
}

func unixPeerUser(conn *net.UnixConn) (user int, isFound bool) {
	raw, _ := conn.SyscallConn() // it fails only for a nil connection
	_ = raw.Control(func(fd uintptr) {
		peer, err := syscall.GetsockoptUcred(int(fd), syscall.SOL_SOCKET, syscall.SO_PEERCRED)
		if err == nil {
			user = int(peer.Uid)
			isFound = true
		}
	})
	return user, isFound
}

// isListed reports whether the system's table of sockets has a TCP listener. The table of WSL 1 is empty.
func isListed(l net.Listener) bool {
	address, ok := l.Addr().(*net.TCPAddr)
	if !ok {
		return false
	}
	own := tableForms(address)
	for s := range tcpSockets() {
		if slices.Contains(own, s.local) {
			return true
		}
	}
	return false
}

// tcpSocket is a line of /proc/net/tcp or tcp6.
type tcpSocket struct{ local, remote, user, inode string }

// owner returns the user of a socket. The table names root for a socket that has been closed, and gives all users
// that this process's user namespace does not map the same number, which is unmapped.
func (s tcpSocket) owner(unmapped string) int {
	isClosed := s.inode == "0"
	user, err := strconv.Atoi(s.user)
	if isClosed || s.user == unmapped || err != nil {
		return unidentified
	}
	return user
}

// tcpSockets yields the sockets of this network namespace. A table may skip a socket while others open and close, so
// each is read up to three times.
func tcpSockets() iter.Seq[tcpSocket] {
	return func(yield func(tcpSocket) bool) {
		for _, table := range slices.Repeat([]string{"/proc/net/tcp", "/proc/net/tcp6"}, 3) {
			text, _ := os.ReadFile(table) // there may be no IPv6
			for line := range strings.Lines(string(text)) {
				f := strings.Fields(line)
				if len(f) > 9 && !yield(tcpSocket{local: f[1], remote: f[2], user: f[7], inode: f[9]}) {
					return
				}
			}
		}
	}
}

// unmappedUser returns the number that replaces every user whom this process's user namespace does not map, or "" if
// it maps them all. See user_namespaces(7).
func unmappedUser() string {
	mapping, err := os.ReadFile("/proc/self/uid_map")
	mapsAll := slices.Equal(strings.Fields(string(mapping)), []string{"0", "0", "4294967295"})
	if err != nil || mapsAll { // a system without user namespaces has no such file
		return ""
	}
	number, err := os.ReadFile("/proc/sys/kernel/overflowuid")
	if err != nil {
		return "65534"
	}
	return strings.TrimSpace(string(number))
}

// tableForms returns an address as /proc/net/tcp and tcp6 write it. An IPv6 socket can connect to an IPv4 address.
func tableForms(address *net.TCPAddr) (forms []string) {
	for _, ip := range []net.IP{address.IP.To4(), address.IP.To16()} {
		text := ""
		for word := range slices.Chunk(ip, 4) {
			text += fmt.Sprintf("%08X", binary.NativeEndian.Uint32(word))
		}
		forms = append(forms, fmt.Sprintf("%s:%04X", text, address.Port))
	}
	return forms
}
