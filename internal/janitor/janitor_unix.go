//go:build unix

package janitor

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
)

// Janitor leads a process group.
type Janitor struct {
	Group int
	// Lifeline must stay open, and so in use. When it closes, the janitor removes its folder and kills the group.
	Lifeline *os.File
}

// Start starts a janitor for a folder that the group's processes work in.
func Start(folder string) (*Janitor, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	const script = `trap "" HUP INT TERM; echo; while IFS= read -r line; do set -- "$@" "$line"; done
		command -p rm -rf -- "$@"; kill -s KILL 0`
	sh := exec.Command("/bin/sh", "-c", script, "fence-janitor", folder)
	sh.Stdin, sh.SysProcAttr = r, &syscall.SysProcAttr{Setpgid: true}
	ready, err := sh.StdoutPipe()
	if err == nil {
		err = sh.Start()
	}
	if err == nil {
		_, err = ready.Read([]byte{0}) // until then an interrupt of the group would end it
		ready.Close()
	}
	if err != nil {
		w.Close()
		return nil, fmt.Errorf("starting a shell: %w", err)
	}
	return &Janitor{sh.Process.Pid, w}, nil
}

// AddFolder names a further folder to remove. It ignores a name with a line break, which the shell would read as two.
func (j *Janitor) AddFolder(folder string) {
	if folder != "" && !strings.Contains(folder, "\n") {
		fmt.Fprintln(j.Lifeline, folder)
	}
}

// Adopt makes a command, which has not started yet, one of the group.
func (j *Janitor) Adopt(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: j.Group}
}
