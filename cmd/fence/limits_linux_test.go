//go:build !race

package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

// limited returns the program as a process with 4 GiB of address space, in a folder of its own.
// The race detector needs more than that to start.
func limited(t *testing.T, args string) (*exec.Cmd, *bytes.Buffer) {
	script := `ulimit -v 4194304 && exec "$0" ` + args
	cmd := exec.CommandContext(t.Context(), "sh", "-c", script, frame.Must(os.Executable()))
	said := new(bytes.Buffer)
	cmd.Env = append(os.Environ(), "FENCE_TEST_MAIN=1")
	cmd.Dir = t.TempDir()
	cmd.Stdout = said
	cmd.Stderr = said
	return cmd, said
}

func TestRunningOutOfMemoryIsARefusal(t *testing.T) {
	// One allocation of 4.8 GB.
	cmd, said := limited(t, "run ordering/arrival-order --set entities=100000000 -o run.log")
	cmd.Run()
	const want = "needs more memory than the limit of 4096 MiB"
	if code := cmd.ProcessState.ExitCode(); code != cli.ExitBadInput || !strings.Contains(said.String(), want) ||
		strings.Count(said.String(), "\n") != 1 {
		t.Errorf("exit code %d, want 2 and one line with %q\n%s", code, want, said)
	}
	if left := frame.Must(os.ReadDir(cmd.Dir)); len(left) > 0 {
		t.Errorf("files left: %v", left)
	}
}

func TestAMemoryLimitChangesNoResult(t *testing.T) {
	log := filepath.Join(Getwd(t), "testdata/released/lease.log")
	cmd, said := limited(t, "audit /dev/fd/3 -f json --quiet 3<"+log)
	cmd.Run()
	want := Fence("audit", log, "-f", "json", "--quiet")
	if code := cmd.ProcessState.ExitCode(); code != want.Code || said.String() != want.Out {
		t.Errorf("exit code %d, want %d\n%s", code, want.Code, said)
	}
}

// TestAnInterruptUnderAMemoryLimit signals the process alone, as kill does, and its group, as a terminal does.
//
//testenv:race
func TestAnInterruptUnderAMemoryLimit(t *testing.T) {
	for _, sign := range []int{1, -1} {
		cmd, said := limited(t, "compare --trials 1000000000 -o x.csv")
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		for tries := 0; tries < 3000 && len(frame.Must(os.ReadDir(cmd.Dir))) == 0; tries++ {
			time.Sleep(10 * time.Millisecond)
		}
		syscall.Kill(sign*cmd.Process.Pid, syscall.SIGINT)
		cmd.Wait()
		left := frame.Must(os.ReadDir(cmd.Dir))
		if code := cmd.ProcessState.ExitCode(); code != cli.ExitInterrupted || len(left) > 0 {
			t.Errorf("exit code %d, want 130; files left: %v\n%s", code, left, said)
		}
	}
}

// TestMeasuringUnderAMemoryLimit stops the process for a while, and then ends it as timeout does: with two signals.
//
//testenv:race
func TestMeasuringUnderAMemoryLimit(t *testing.T) {
	testenv.Slow(t)
	cmd, said := limited(t, "measure pauses -d 60s --threshold 250ms -o mine.csv")
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	for tries := 0; tries < 3000 && len(frame.Must(os.ReadDir(cmd.Dir))) == 0; tries++ {
		time.Sleep(10 * time.Millisecond)
	}
	for _, signal := range []syscall.Signal{syscall.SIGSTOP, syscall.SIGCONT, syscall.SIGTERM} {
		time.Sleep(400 * time.Millisecond)
		cmd.Process.Signal(signal)
	}
	time.Sleep(time.Millisecond)
	cmd.Process.Signal(syscall.SIGTERM)
	cmd.Wait()
	pauses, err := frame.ReadFile(filepath.Join(cmd.Dir, "mine.csv"))
	if err != nil || pauses.Rows() == 0 {
		t.Errorf("the stop was not recorded: %v\n%s", err, said)
	}
}
