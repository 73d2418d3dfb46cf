package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"fence/fencekit/frame"
)

func TestDrillLeavesNothing(t *testing.T) {
	t.Parallel()
	tests := map[string]func(*testing.T){}
	add := func(name, kind string, codes []int, signals ...syscall.Signal) {
		tests[name] = func(t *testing.T) { endDrill(t, kind, codes, signals) }
	}
	const bySignal = -1
	add("success", "correct", []int{exitFine})
	add("finding", "no-exclusion", []int{exitFinding})
	add("failure", "correct | yes", []int{exitBadInput})
	add("Ctrl-C", "correct", []int{exitInterrupted}, syscall.SIGINT)
	add("Ctrl-C twice", "correct", []int{exitInterrupted, bySignal}, syscall.SIGINT, syscall.SIGINT)
	add("kill -9", "correct", []int{bySignal}, syscall.SIGKILL)
	sideBySide(t, tests)
}

// endDrill sends its signals during a freeze, and sees processes and folders go. Each copy has a child that has left its
// group, and one that has dropped its environment.
func endDrill(t *testing.T, kind string, codes []int, signals []syscall.Signal) {
	folder := t.TempDir()
	script := fileOf(t, `setsid sleep 600 >/dev/null 2>&1 &
env -i "TMPDIR=$TMPDIR" sleep 600 >/dev/null 2>&1 &
`+holderOfKind(kind))
	cmd := exec.CommandContext(t.Context(), frame.Must(os.Executable()),
		strings.Fields("drill --service redis --faults freeze --runs 1 -- sh "+script)...)
	var out strings.Builder
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), "TMPDIR="+folder), &out, &out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	var children []string // the servers are among them, which have an environment of their own
	if signals != nil {
		waitUntil(t, "a child outside the group is stopped", func() bool {
			time.Sleep(150 * time.Millisecond)
			return slices.ContainsFunc(processesIn(folder), func(status string) bool {
				return statusField(status, "State") == "T" && statusField(status, "NSsid") == statusField(status, "Pid")
			})
		})
		children = slices.DeleteFunc(frame.Must(filepath.Glob("/proc/[0-9]*/status")), func(status string) bool {
			return statusField(status, "PPid") != fmt.Sprint(cmd.Process.Pid)
		})
	}
	for _, s := range signals {
		_ = cmd.Process.Signal(s) // the first may have been enough
		time.Sleep(2 * time.Millisecond)
	}
	if err := cmd.Wait(); !slices.Contains(codes, cmd.ProcessState.ExitCode()) {
		t.Errorf("got %v, want an exit code of %v\n%s", err, codes, &out)
	}
	waitUntil(t, "its processes have ended", func() bool {
		return !slices.ContainsFunc(append(processesIn(folder), children...), func(status string) bool {
			return !slices.Contains([]string{"", "Z"}, statusField(status, "State"))
		})
	})
	waitUntil(t, "the folders are gone", func() bool { return len(frame.Must(os.ReadDir(folder))) == 0 })
}

// processesIn returns the status files of the processes that have a certain temporary folder.
func processesIn(folder string) []string {
	return slices.DeleteFunc(frame.Must(filepath.Glob("/proc/[0-9]*/status")), func(status string) bool {
		variables, _ := os.ReadFile(filepath.Join(filepath.Dir(status), "environ"))
		return !bytes.Contains(variables, []byte("TMPDIR="+folder+"\x00"))
	})
}
