package drill

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"

	"fence/internal/janitor"
)

// A process is a command with all that it starts. It ends with this program, however that ends.
type process struct {
	janitor *janitor.Janitor
	badge   []byte // is in the environment of each of them
	pipes   []io.Closer
	ended   chan struct{} // closed when the command has ended, and nothing writes to its output
	status  string        // how, once it has
}

// startProcess starts a command, and has its two outputs read. The last variable must be one that only it has.
func startProcess(command, variables []string, folder string, read func(output io.Reader, isStdout bool)) (*process, error) {
	j, err := janitor.Start(folder)
	if err != nil {
		return nil, err
	}
	p := &process{janitor: j, badge: []byte(variables[len(variables)-1] + "\x00"), ended: make(chan struct{})}
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env = append(os.Environ(), variables...)
	j.Adopt(cmd)
	var readers sync.WaitGroup
	for _, output := range []*io.Writer{&cmd.Stdout, &cmd.Stderr} {
		r, w, err := os.Pipe()
		if err != nil {
			p.close()
			return nil, err
		}
		defer w.Close()
		*output, p.pipes = w, append(p.pipes, r)
		readers.Go(func() { read(r, output == &cmd.Stdout) })
	}
	if err := cmd.Start(); err != nil {
		p.close()
		return nil, fmt.Errorf("cannot start the program: %w", err)
	}
	go func() {
		_ = cmd.Wait() // its state says the same
		readers.Wait()
		p.status = cmd.ProcessState.String()
		close(p.ended)
	}()
	return p, nil
}

// signal goes to the group, and to those that have left it, as timeout and setsid do.
func (p *process) signal(s syscall.Signal) {
	_ = syscall.Kill(-p.janitor.Group, s) // the janitor is not waited for before close, so the number is still ours
	if s == syscall.SIGSTOP {
		_ = syscall.Kill(p.janitor.Group, syscall.SIGCONT) // it must be able to clean up after us
	}
	files, _ := filepath.Glob("/proc/[0-9]*/environ")
	for _, file := range files {
		pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
		if variables, _ := os.ReadFile(file); bytes.Contains(variables, p.badge) {
			if group, err := syscall.Getpgid(pid); err == nil && group != p.janitor.Group {
				_ = syscall.Kill(pid, s)
			}
		}
	}
}

func (p *process) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

// close kills all of it, stopped or not.
func (p *process) close() {
	p.signal(syscall.SIGKILL)
	p.janitor.Lifeline.Close()
	_, _ = syscall.Wait4(p.janitor.Group, nil, 0, nil)
	for _, pipe := range p.pipes {
		pipe.Close()
	}
}
