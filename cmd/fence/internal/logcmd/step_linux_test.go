package logcmd_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

// The viewer on a real terminal, left in each of its ways: the terminal is then as it was.
//
//testenv:race
func TestStepOnATerminal(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ring.log")
	WriteFile(t, file, ring)
	for _, c := range []struct {
		name  string
		leave func(*PTY, *exec.Cmd)
		code  int
	}{
		{"q", func(p *PTY, _ *exec.Cmd) { p.Press("q") }, cli.ExitFine},
		{"Ctrl-C", func(p *PTY, _ *exec.Cmd) { p.Press("\x03") }, cli.ExitInterrupted},
		{"a signal", func(_ *PTY, cmd *exec.Cmd) { cmd.Process.Signal(syscall.SIGTERM) }, cli.ExitInterrupted},
	} {
		p := OpenPTY(t)
		before := p.Mode()
		cmd := p.Start("step", file)
		if first := p.Waits("q quit"); !strings.HasPrefix(first, EnterScreen+ToTop+"event #0, the 1st of 13") {
			t.Errorf("%s: the first screen is %q", c.name, first)
		}
		if raw := p.Mode(); raw.Lflag&(syscall.ECHO|syscall.ICANON|syscall.ISIG) != 0 {
			t.Errorf("%s: keys are echoed, kept until a line ends, or signals: %#x", c.name, raw.Lflag)
		}
		p.Press("\x1b[C")
		p.Waits("event #1, the 2nd of 13")
		p.Press("g11")
		p.Waits("go to event (number, id, message): 11")
		p.Press("\r")
		if screen := p.Waits("q quit"); !strings.Contains(screen, "event #11, the 12th of 13") ||
			!strings.Contains(screen, `P3/w: \x1b[31mred\a.`) {
			t.Errorf("%s: event 12 is shown as %q", c.name, screen)
		}
		p.Resize(44, 24) // of which the kernel tells by SIGWINCH
		screen := p.Waits("event #11, the 12th of 13")
		for line := range strings.SplitSeq(screen, "\r\n") {
			line = strings.TrimSuffix(strings.TrimPrefix(line, ToTop), EndOfLine)
			if len(line) > 44+len("…") && !strings.Contains(line, EndOfScreen) {
				t.Errorf("%s: after it was made narrower: %q", c.name, line)
			}
		}
		c.leave(p, cmd)
		err := cmd.Wait()
		if code := cmd.ProcessState.ExitCode(); code != c.code {
			t.Errorf("%s: got exit code %d, want %d: %v", c.name, code, c.code, err)
		}
		if last := p.Waits(LeaveScreen); !strings.HasSuffix(strings.TrimRight(last, "\r\n"), LeaveScreen) {
			t.Errorf("%s: the last that it wrote is %q", c.name, last)
		}
		if after := p.Mode(); after != before {
			t.Errorf("%s: the terminal was %+v, is %+v", c.name, before, after)
		}
	}
}

// A log that comes through a pipe is stepped through with the keys of the terminal.
//
//testenv:race
func TestStepThroughAPipe(t *testing.T) {
	p := OpenPTY(t)
	cmd := exec.Command(os.Args[0], "step", "-")
	cmd.Env = append(os.Environ(), "FENCE_TEST_MAIN=1")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(ring), p.Term, p.Term
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true, Ctty: 1}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Process.Kill() })
	p.Waits("q quit")
	p.Press("\x1b[F")
	p.Waits("event #12, the 13th of 13")
	p.Press("q")
	if err := cmd.Wait(); err != nil {
		t.Error(err)
	}
}
