package main

import (
	"encoding/binary"
	"fmt"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// peerUser returns the user of a connection's other end, if that is a socket of this machine.
func peerUser(conn net.Conn) (user int, isKnown bool) {
	if unix, ok := conn.(*net.UnixConn); ok {
		raw, _ := unix.SyscallConn() // it fails only for a nil connection
		_ = raw.Control(func(fd uintptr) {
			if peer, err := syscall.GetsockoptUcred(int(fd), syscall.SOL_SOCKET, syscall.SO_PEERCRED); err == nil {
				user, isKnown = int(peer.Uid), true
			}
		})
		return user, isKnown
	}
	peer, own := tableForms(conn.RemoteAddr().(*net.TCPAddr)), tableForms(conn.LocalAddr().(*net.TCPAddr))
	// A table may skip a socket while others open and close, so each is read up to three times.
	for _, table := range slices.Repeat([]string{"/proc/net/tcp", "/proc/net/tcp6"}, 3) {
		text, _ := os.ReadFile(table) // there may be no IPv6
		for line := range strings.Lines(string(text)) {
			if f := strings.Fields(line); len(f) > 7 && slices.Contains(peer, f[1]) && slices.Contains(own, f[2]) {
				user, err := strconv.Atoi(f[7])
				return user, err == nil
			}
		}
	}
	return 0, false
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
