//go:build unix

package main

import (
	"net"
	"path/filepath"
	"syscall"

	"fence/cmd/fence-kernel/internal/output"
)

// listenForOutput serves the processes that call [output.Divert].
func listenForOutput(folder string) error {
	l, err := net.ListenUnix("unix", &net.UnixAddr{Name: filepath.Join(folder, output.Socket)})
	if err != nil {
		return err
	}
	go func() {
		for conn, err := l.AcceptUnix(); err == nil; conn, err = l.AcceptUnix() {
			go serveOutput(conn)
		}
	}()
	return nil
}

func serveOutput(conn *net.UnixConn) {
	defer conn.Close()
	control := make([]byte, syscall.CmsgSpace(4*4))
	_, n, _, _, _ := conn.ReadMsgUnix([]byte{0}, control) // after an error there is no message
	messages, _ := syscall.ParseSocketControlMessage(control[:n])
	raw, _ := conn.SyscallConn() // it fails only for a nil connection
	for _, m := range messages {
		if files, _ := syscall.ParseUnixRights(&m); len(files) == 4 {
			_ = raw.Control(func(socket uintptr) { output.Serve(int(socket), [4]int(files)) })
		}
	}
}
