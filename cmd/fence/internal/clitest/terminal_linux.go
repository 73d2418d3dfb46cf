package clitest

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

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/rootcmd"
	"fence/internal/testenv"
)

// What the viewer tells a terminal.
const (
	EnterScreen, LeaveScreen      = "\x1b[?1049h\x1b[?25l", "\x1b[?25h\x1b[?1049l"
	ToTop, EndOfLine, EndOfScreen = "\x1b[H", "\x1b[K", "\x1b[J"
)

// PTY is a terminal whose other side the test holds.
type PTY struct {
	t            *testing.T
	master, Term *os.File
	mu           sync.Mutex
	seen         bytes.Buffer
}

// OpenPTY opens a pseudo-terminal of 80 columns and 24 rows, and collects what is written to it.
func OpenPTY(t *testing.T) *PTY {
	t.Helper()
	master, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	p := &PTY{t: t, master: master}
	var unlock, number int32
	p.ioctl(syscall.TIOCSPTLCK, unsafe.Pointer(&unlock))
	p.ioctl(syscall.TIOCGPTN, unsafe.Pointer(&number))
	p.Term, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	p.Resize(80, 24)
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
	t.Cleanup(func() { p.Term.Close(); p.master.Close() })
	return p
}

func (p *PTY) ioctl(request uintptr, arg unsafe.Pointer) {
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

func (p *PTY) Resize(columns, rows uint16) {
	size := [4]uint16{rows, columns}
	p.ioctl(syscall.TIOCSWINSZ, unsafe.Pointer(&size))
}

// Mode is how the terminal is set: echo, line by line and so on.
func (p *PTY) Mode() syscall.Termios {
	var m syscall.Termios
	p.ioctl(syscall.TCGETS, unsafe.Pointer(&m))
	return m
}

// Press sends keys.
func (p *PTY) Press(keys string) {
	if _, err := p.master.WriteString(keys); err != nil {
		p.t.Fatal(err)
	}
}

// Waits until the terminal was sent a text since it was asked last, and the rest of its screen, and then returns all
// that was sent.
func (p *PTY) Waits(text string) string {
	p.t.Helper()
	deadline := time.Now().Add(20 * time.Second)
	for {
		p.mu.Lock()
		seen := p.seen.String()
		if _, rest, ok := strings.Cut(seen, text); ok && (text == LeaveScreen || strings.Contains(rest, EndOfScreen)) {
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

// Start runs the program on the terminal.
func (p *PTY) Start(args ...string) *exec.Cmd {
	p.t.Helper()
	testenv.DependOnModule()
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), "FENCE_TEST_MAIN=1")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = p.Term, p.Term, p.Term
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := cmd.Start(); err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(func() { cmd.Process.Kill() })
	return cmd
}

// Shows runs a command with both streams on the terminal, and returns its text, its exit code and the lines it takes.
func (p *PTY) Shows(columns int, args ...string) (out string, code, lines int) {
	p.t.Helper()
	p.Resize(uint16(columns), 24)
	code = (&cli.App{Ctx: context.Background(), Args: args, Stdout: p.Term, Stderr: p.Term}).Run(rootcmd.NewRoot)
	if _, err := p.Term.WriteString(LeaveScreen); err != nil {
		p.t.Fatal(err)
	}
	out = strings.ReplaceAll(strings.TrimSuffix(p.Waits(LeaveScreen), LeaveScreen), "\r\n", "\n")
	for line := range strings.Lines(out) {
		lines += max(1, (utf8.RuneCountInString(line)-1+columns-1)/columns)
	}
	return out, code, lines
}

// Screen returns what a terminal of 80 columns shows of a command, and checks that it fits.
func (p *PTY) Screen(args ...string) (out string, code int) {
	p.t.Helper()
	out, code, lines := p.Shows(80, args...)
	tooWide := strings.Count(out, "\n") != lines
	if code == cli.ExitBadInput || lines > 23 || tooWide {
		p.t.Errorf("%v: exit code %d and %d lines:\n%s", args, code, lines, out)
	}
	return out, code
}
