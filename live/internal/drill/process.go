package drill

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"fence/internal/janitor"
)

// badge is the prefix of the environment variable that identifies the processes of a copy, even outside its group.
const badge = "LOCK_STOP="

// A process is a command with all that it starts. It ends with this program, however that ends.
type process struct {
	janitor *janitor.Janitor
	badge   []byte
	command *os.Process
	pipes   []io.Closer
	ended   chan struct{} // closed when the command has ended, and nothing writes to its output
	status  string        // how, once it has
}

// startProcess starts the command of a copy, which gets its two outputs and the words for its end.
func startProcess(c *contender, command []string) (*process, error) {
	j, err := janitor.Start(c.folder)
	if err != nil {
		return nil, err
	}
	p := &process{janitor: j, badge: []byte(badge + c.stopFile() + "\x00"), ended: make(chan struct{})}
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env = append(slices.DeleteFunc(os.Environ(), bypassesProxy), c.variables()...)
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
		readers.Go(func() { c.read(r, output == &cmd.Stdout) })
	}
	if err := cmd.Start(); err != nil {
		p.close()
		return nil, fmt.Errorf("cannot start the program: %w", err)
	}
	p.command = cmd.Process
	go func() {
		_ = cmd.Wait()                                                      // its state says the same
		silent := time.AfterFunc(tie/4, func() { c.note(commandEnds, "") }) // its last lines come first
		readers.Wait()
		silent.Stop()
		c.note(exited, "")
		p.status = cmd.ProcessState.String()
		close(p.ended)
	}()
	return p, nil
}

// bypassesProxy reports whether a variable of the user's would overrule PGHOST.
func bypassesProxy(variable string) bool {
	return strings.HasPrefix(variable, "PGHOSTADDR=") || strings.HasPrefix(variable, "PGSERVICE=")
}

// signal sends a signal to the process group, and to the processes that have left it, as those of timeout and setsid
// do.
func (p *process) signal(s syscall.Signal) {
	_ = syscall.Kill(-p.janitor.Group, s) // the janitor is not waited for before close, so the number is still ours
	if s == syscall.SIGSTOP {
		_ = syscall.Kill(p.janitor.Group, syscall.SIGCONT) // it must be able to clean up after us
	}
	signalled := map[int]bool{}
	for before := -1; len(signalled) > before; { // one may have started another in the meantime
		before = len(signalled)
		for _, pid := range p.strays() {
			if !signalled[pid] {
				signalled[pid] = true
				_ = syscall.Kill(pid, s) // fails only if it has ended
			}
		}
		if s != syscall.SIGKILL && s != syscall.SIGSTOP { // those that live on may start others for ever
			return
		}
	}
}

// strays returns the processes that have left the group.
func (p *process) strays() (pids []int) {
	entries, _ := os.ReadDir("/proc")
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		if group, err := syscall.Getpgid(pid); err != nil || group == p.janitor.Group {
			continue
		}
		variables, _ := os.ReadFile(filepath.Join("/proc", entry.Name(), "environ"))
		if bytes.Contains(variables, p.badge) {
			pids = append(pids, pid)
		}
	}
	return pids
}

func (p *process) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

// close kills all processes of the command, including stopped ones.
func (p *process) close() {
	p.signal(syscall.SIGKILL)
	p.janitor.Lifeline.Close()
	_, _ = syscall.Wait4(p.janitor.Group, nil, 0, nil)
	for _, pipe := range p.pipes {
		pipe.Close()
	}
	if p.command != nil && p.command.Kill() != syscall.EPERM {
		<-p.ended
	}
}

// killScript is a shell script that waits for the end of its input, and then kills every process with $0 in its
// environment.
const killScript = `read -r _
for _ in 1 2 3 4 5; do
	files=$(command -p grep -lsF -e "$0" /proc/[0-9]*/environ)
	[ "$files" ] || break
	for file in $files; do file=${file#/proc/}; kill -s KILL "${file%/environ}"; done
done`

// guardStrays starts a shell that ends the strays of all copies in a folder, even if this program is killed. A janitor
// reaches only its group.
func guardStrays(folder string) (end func(), err error) {
	sh := exec.Command("/bin/sh", "-c", killScript, badge+folder+"/")
	sh.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // out of the reach of Ctrl-C
	lifeline, err := sh.StdinPipe()
	if err == nil {
		err = sh.Start()
	}
	return func() {
		lifeline.Close()
		_ = sh.Wait() // a process may end before it is killed
	}, err
}
