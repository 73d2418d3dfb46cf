package memlimit

import (
	"fmt"
	"math"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"syscall"

	"fence/internal/tempfiles"
)

// stderrVariable marks the child. Its value is the file descriptor of the real standard error, which may be a terminal.
const stderrVariable = "FENCE_SUPERVISED_STDERR"

// Supervise must be the first call of a program. If memory is limited, it runs the program again as a child and exits
// with it. It returns true in that child, and false if there is no limit or no child could be started.
//
// The parent passes the first interrupt on as SIGTERM. A terminal sends Ctrl-C to both, so the child must keep catching
// SIGTERM after an interrupt. A second interrupt ends both at once.
func Supervise() (supervised bool) {
	limit, available := limits()
	if limit == math.MaxInt64 {
		return false
	}
	fd, err := strconv.Atoi(os.Getenv(stderrVariable))
	if err != nil {
		runChild(limit)
		return false
	}
	os.Unsetenv(stderrVariable)
	syscall.CloseOnExec(fd)
	tempfiles.Supervisor = os.Stderr // file descriptor 2, where the runtime writes too
	os.Stderr = os.NewFile(uintptr(fd), "/dev/stderr")
	// Address space is never returned, and a heap has gaps, so the collector aims well below the limit.
	debug.SetMemoryLimit(min(debug.SetMemoryLimit(-1), max(available*3/4, 64<<20)))
	return true
}

// limits returns the lower of the limits on address space and on data, and how much is left under both.
func limits() (limit, available int64) {
	limit, available = math.MaxInt64, math.MaxInt64
	for _, resource := range []int{syscall.RLIMIT_AS, syscall.RLIMIT_DATA} {
		var r syscall.Rlimit
		if syscall.Getrlimit(resource, &r) != nil || r.Cur >= math.MaxInt64 {
			continue
		}
		left := int64(r.Cur)
		if resource == syscall.RLIMIT_AS {
			left -= addressSpace()
		}
		limit = min(limit, int64(r.Cur))
		available = min(available, left)
	}
	return limit, available
}

// addressSpace returns how much the process has mapped. The runtime reserves more than 1 GiB when it starts.
func addressSpace() int64 {
	text, _ := os.ReadFile("/proc/self/statm")
	var pages int64
	fmt.Sscan(string(text), &pages)
	return pages * int64(os.Getpagesize())
}

// runChild runs the program as a child and exits. It returns only if the child cannot be started.
func runChild(limit int64) {
	self, err := os.Executable()
	if err != nil {
		return
	}
	stderr, err := syscall.Dup(2) // unlike ExtraFiles, this keeps inherited descriptors such as /dev/fd/3
	if err != nil {
		return
	}
	defer syscall.Close(stderr)
	child := &exec.Cmd{Path: self, Args: os.Args, Stdin: os.Stdin, Stdout: os.Stdout,
		Env:         append(os.Environ(), stderrVariable+"="+strconv.Itoa(stderr)),
		SysProcAttr: &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}}
	runtime.LockOSThread() // Pdeathsig is sent when the thread ends that started the child
	defer runtime.UnlockOSThread()
	messages, err := child.StderrPipe()
	if err != nil || child.Start() != nil {
		return
	}
	forwardInterrupt(child.Process)
	exhausted, temporary := relay(os.Stderr, messages)
	child.Wait() // the status says all that matters
	status := child.ProcessState.Sys().(syscall.WaitStatus)
	switch {
	case exhausted:
		for _, path := range temporary {
			os.RemoveAll(path)
		}
		fmt.Fprintf(os.Stderr, "%s: this needs more memory than the limit of %d MiB (ulimit) allows; "+
			"give a smaller input or size, or raise the limit\n", filepath.Base(os.Args[0]), limit>>20)
		os.Exit(2)
	case status.Signaled():
		os.Exit(128 + int(status.Signal())) // as a shell reports it
	}
	os.Exit(status.ExitStatus())
}

func forwardInterrupt(child *os.Process) {
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt, syscall.SIGTERM)
	if !signal.Ignored(syscall.SIGHUP) { // as it is under nohup
		signal.Notify(interrupts, syscall.SIGHUP)
	}
	go func() {
		<-interrupts
		signal.Reset(os.Interrupt, syscall.SIGTERM)
		child.Signal(syscall.SIGTERM)
	}()
}
