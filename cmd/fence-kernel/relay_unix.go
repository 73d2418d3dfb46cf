//go:build unix

package main

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/go-zeromq/zmq4"
)

// connection is Jupyter's connection file.
type connection struct {
	Transport string `json:"transport"`
	IP        string `json:"ip"`
	Shell     int    `json:"shell_port"`
	Stdin     int    `json:"stdin_port"`
	Control   int    `json:"control_port"`
	IOPub     int    `json:"iopub_port"`
	Heartbeat int    `json:"hb_port"`
	Key       string `json:"key"`
	Scheme    string `json:"signature_scheme"`
}

func (c *connection) address(port int) string {
	if c.Transport == "ipc" {
		return fmt.Sprintf("ipc://%s-%d", c.IP, port)
	}
	return fmt.Sprintf("tcp://%s:%d", c.IP, port)
}

// behind returns the connection with two other ports for shell and stdin.
func (c connection) behind() (connection, error) {
	taken := []int{c.Shell, c.Stdin, c.Control, c.IOPub, c.Heartbeat}
	for len(taken) < 7 {
		port := slices.Max(taken) + 1 // of ipc it is part of a file's name
		if c.Transport == "ipc" {
			os.Remove(strings.TrimPrefix(c.address(port), "ipc://")) // which a killed kernel leaves, and Jupyter does not know of
		} else {
			l, err := net.Listen("tcp", net.JoinHostPort(c.IP, "0"))
			if err != nil {
				return c, err
			}
			defer l.Close()
			port = l.Addr().(*net.TCPAddr).Port
		}
		if !slices.Contains(taken, port) {
			taken = append(taken, port)
		}
	}
	c.Shell, c.Stdin = taken[5], taken[6]
	return c, nil
}

// A message on the wire is its route, this delimiter, a signature, and four parts in JSON: header, the header of the message
// that it answers, metadata, and content.
const delimiter = "<IDS|MSG>"

func (c *connection) sign(parts [][]byte) []byte {
	if c.Key == "" {
		return nil
	}
	mac := hmac.New(sha256.New, []byte(c.Key))
	for _, part := range parts {
		mac.Write(part)
	}
	return hex.AppendEncode(nil, mac.Sum(nil))
}

func (c *connection) message(route [][]byte, kind string, parent []byte, content any) zmq4.Msg {
	header, _ := json.Marshal(map[string]any{"msg_id": rand.Text(), "msg_type": kind, "version": "5.3", "session": "fence",
		"username": "fence", "date": time.Now().UTC().Format("2006-01-02T15:04:05.000000Z")})
	body, _ := json.Marshal(content) // texts and truth values cannot fail
	parts := [][]byte{header, parent, []byte("{}"), body}
	return zmq4.NewMsgFrom(slices.Concat(route, [][]byte{[]byte(delimiter), c.sign(parts)}, parts)...)
}

// startRelay listens where Jupyter expects the kernel, and writes the connection file for GoNB.
func startRelay(outerFile, innerFile string, cells *programs) error {
	var outer connection
	text, err := os.ReadFile(outerFile)
	if err == nil {
		err = json.Unmarshal(text, &outer)
	}
	if err != nil {
		return fmt.Errorf("connection file: %w", err)
	}
	shell, stdin := zmq4.NewRouter(context.Background()), zmq4.NewRouter(context.Background())
	if err := shell.Listen(outer.address(outer.Shell)); err != nil {
		return err
	}
	if err := stdin.Listen(outer.address(outer.Stdin)); err != nil {
		return err
	}
	inner, err := outer.behind()
	if err != nil {
		return err
	}
	go func() { outer.relayShell(shell, join(shell, inner.address(inner.Shell)), cells) }()
	go func() { forward(stdin, join(stdin, inner.address(inner.Stdin)), nil) }()
	text, _ = json.Marshal(inner)
	return os.WriteFile(innerFile, text, 0o600)
}

// relayShell passes requests on to GoNB, but for those of controls, which it answers.
func (c *connection) relayShell(shell, gonb zmq4.Socket, cells *programs) {
	runQuietly := func(code string) {
		_ = gonb.Send(c.message([][]byte{[]byte("nobody")}, "execute_request", []byte("{}"),
			map[string]any{"code": code, "silent": true, "store_history": false}))
	}
	runQuietly("%noautoget") // go get before each cell would ask the network about modules that are here already
	forward(shell, gonb, func(frames [][]byte) bool {
		route, parts, kind := c.read(frames)
		switch kind {
		case "kernel_info_request": // JupyterLab calls a kernel "Unknown" until it has seen it run something
			runQuietly("")
		case "fence_request":
			go func() {
				var r request
				_ = json.Unmarshal(parts[3], &r) // what is no request names no program
				_ = shell.Send(c.message(route, "fence_reply", parts[0], cells.answer(r)))
			}()
		}
		return kind == "fence_request" || kind == "" // GoNB would stop over a message that is not signed
	})
}

// join connects to a socket of GoNB as soon as that listens, and hands what comes from there to the clients. Both connections
// have one identity, by which GoNB finds on stdin whoever asked on shell.
func join(clients zmq4.Socket, address string) zmq4.Socket {
	gonb := zmq4.NewDealer(context.Background(), zmq4.WithID(zmq4.SocketIdentity("fence")),
		zmq4.WithDialerRetry(10*time.Millisecond), zmq4.WithDialerMaxRetries(-1))
	if err := gonb.Dial(address); err != nil {
		fmt.Fprintln(os.Stderr, "fence-kernel: connecting to GoNB:", err)
		os.Exit(1)
	}
	go forward(gonb, clients, nil)
	return gonb
}

// forward passes on all messages that take does not take.
func forward(from, to zmq4.Socket, take func(frames [][]byte) bool) {
	for m, err := from.Recv(); err == nil; m, err = from.Recv() {
		if take == nil || !take(m.Frames) {
			_ = to.Send(zmq4.NewMsgFrom(m.Frames...)) // a client may have left
		}
	}
}

// read takes a message apart. Its kind is "" unless it is whole and signed with Jupyter's key.
func (c *connection) read(frames [][]byte) (route, parts [][]byte, kind string) {
	at := slices.IndexFunc(frames, func(f []byte) bool { return string(f) == delimiter })
	if at < 0 || len(frames) < at+6 {
		return nil, nil, ""
	}
	route, parts = frames[:at], frames[at+2:at+6]
	var header struct {
		Type string `json:"msg_type"`
	}
	if c.Key != "" && !hmac.Equal(frames[at+1], c.sign(parts)) || json.Unmarshal(parts[0], &header) != nil {
		return nil, nil, ""
	}
	return route, parts, header.Type
}
