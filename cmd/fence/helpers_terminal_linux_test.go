package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
	"unicode/utf8"
	"unsafe"
)

// What the viewer tells a terminal.
const (
	enterScreen, leaveScreen      = "\x1b[?1049h\x1b[?25l", "\x1b[?25h\x1b[?1049l"
	toTop, endOfLine, endOfScreen = "\x1b[H", "\x1b[K", "\x1b[J"
)

// pty is a terminal whose other side the test holds.
type pty struct {
	t            *testing.T
	master, term *os.File
	mu           sync.Mutex
	seen         bytes.Buffer
}

// openPTY opens a pseudo-terminal of 80 columns and 24 rows, and collects what is written to it.
func openPTY(t *testing.T) *pty {
	t.Helper()
	master, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	p := &pty{t: t, master: master}
	var unlock, number int32
	p.ioctl(syscall.TIOCSPTLCK, unsafe.Pointer(&unlock))
	p.ioctl(syscall.TIOCGPTN, unsafe.Pointer(&number))
	p.term, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	p.resize(80, 24)
	go func() {
		b := make([]byte, 4096)
		for {
			n, err := p.master.Read(b)
			p.mu.Lock()
			p.seen.Write(b[:n])
			p.mu.Unlock()
			if err != nil {
				return
			}
		}
	}()
	t.Cleanup(func() { p.term.Close(); p.master.Close() })
	return p
}

func (p *pty) ioctl(request uintptr, arg unsafe.Pointer) {
	p.t.Helper()
	conn, err := p.master.SyscallConn()
	if err != nil {
		p.t.Fatal(err)
	}
	var errno syscall.Errno
	err = conn.Control(func(fd uintptr) {
		_, _, errno = syscall.Syscall(syscall.SYS_IOCTL, fd, request, uintptr(arg))
	})
	if err != nil || errno != 0 {
		p.t.Fatalf("ioctl %#x: %v %v", request, err, errno)
	}
}

func (p *pty) resize(columns, rows uint16) {
	size := [4]uint16{rows, columns}
	p.ioctl(syscall.TIOCSWINSZ, unsafe.Pointer(&size))
}

// mode is how the terminal is set: echo, line by line and so on.
func (p *pty) mode() syscall.Termios {
	var m syscall.Termios
	p.ioctl(syscall.TCGETS, unsafe.Pointer(&m))
	return m
}

// press sends keys.
func (p *pty) press(keys string) {
	if _, err := p.master.WriteString(keys); err != nil {
		p.t.Fatal(err)
	}
}

// waits until the terminal was sent a text since it was asked last, and the rest of its screen, and then returns all
// that was sent.
func (p *pty) waits(text string) string {
	p.t.Helper()
	deadline := time.Now().Add(20 * time.Second)
	for {
		p.mu.Lock()
		seen := p.seen.String()
		if _, rest, ok := strings.Cut(seen, text); ok && (text == leaveScreen || strings.Contains(rest, endOfScreen)) {
			p.seen.Reset()
			p.mu.Unlock()
			return seen
		}
		p.mu.Unlock()
		if time.Now().After(deadline) {
			p.t.Fatalf("%q did not come, but %q", text, seen)
		}
		time.Sleep(5 * time.Millisecond)
	}
}

// start runs the program on the terminal.
func (p *pty) start(args ...string) *exec.Cmd {
	p.t.Helper()
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), "FENCE_TEST_MAIN=1")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = p.term, p.term, p.term
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := cmd.Start(); err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(func() { cmd.Process.Kill() })
	return cmd
}

// shows runs a command with both streams on the terminal, and returns its text, its exit code and the lines it takes.
func (p *pty) shows(columns int, args ...string) (out string, code, lines int) {
	p.t.Helper()
	p.resize(uint16(columns), 24)
	code = (&app{ctx: context.Background(), args: args, stdout: p.term, stderr: p.term}).run()
	if _, err := p.term.WriteString(leaveScreen); err != nil {
		p.t.Fatal(err)
	}
	out = strings.ReplaceAll(strings.TrimSuffix(p.waits(leaveScreen), leaveScreen), "\r\n", "\n")
	for line := range strings.Lines(out) {
		lines += max(1, (utf8.RuneCountInString(line)-1+columns-1)/columns)
	}
	return out, code, lines
}

// screen returns what a terminal of 80 columns shows of a command, and checks that it fits.
func (p *pty) screen(args ...string) (out string, code int) {
	p.t.Helper()
	out, code, lines := p.shows(80, args...)
	tooWide := strings.Count(out, "\n") != lines
	if code == exitBadInput || lines > 23 || tooWide {
		p.t.Errorf("%v: exit code %d and %d lines:\n%s", args, code, lines, out)
	}
	return out, code
}
