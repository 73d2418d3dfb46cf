//go:build unix

package cellserver

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
	"sync/atomic"
	"syscall"
	"time"
)

// mostPrinted is how many bytes of what a drawing prints are shown.
const mostPrinted = 64 << 10

var (
	offered  *offer
	released atomic.Bool // the cell has ended, and the program goes on
)

// offer is the connection of a program that has shown controls.
type offer struct {
	name   string
	kernel *os.File
	steps  chan step
	draw   Drawer
}

// Offer makes the program stay when its main has returned, and answer steps by draw. It returns the name by which a page
// finds the program. Only the first call's function counts.
func Offer(draw Drawer) (name string, err error) {
	if offered != nil {
		return offered.name, nil
	}
	if !Detached() {
		return "", errCannotStay
	}
	kernel, err := dial(os.Getenv(KernelEnv))
	if err != nil {
		return "", fmt.Errorf("the kernel does not answer: %w", err)
	}
	var welcome Order
	orders := json.NewDecoder(kernel)
	if err := orders.Decode(&welcome); err != nil {
		return "", fmt.Errorf("the kernel does not answer: %w", err)
	}
	o := &offer{welcome.Name, kernel, make(chan step, 1), draw}
	go func() {
		listen(orders, o.steps)
		if released.Load() { // a cell that still runs is left to finish
			end()
		}
	}()
	offered = o
	return o.name, nil
}

// dial is net.Dial for a Unix socket. Package net would add to the time that every cell takes to link.
func dial(path string) (*os.File, error) {
	fd, err := syscall.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	if err != nil {
		return nil, err
	}
	syscall.CloseOnExec(fd)
	if err := syscall.Connect(fd, &syscall.SockaddrUnix{Name: path}); err != nil {
		syscall.Close(fd)
		return nil, err
	}
	return os.NewFile(uintptr(fd), path), nil
}

// Run runs a cell's main and then, if that has made an offer, answers steps. It returns at once where the program cannot stay,
// and otherwise never.
func Run(main func()) {
	if !Detached() {
		return
	}
	go func() { // an init is bound to one thread
		main()
		if offered == nil {
			os.Exit(0)
		}
		if err := release(); err != nil {
			fmt.Fprintln(os.Stderr, "cannot keep the controls active:", err)
			os.Exit(1)
		}
		offered.serve()
		end()
	}()
	select {}
}

// HasCellEnded reports whether the program has outlived its cell.
func HasCellEnded() bool { return released.Load() }

// release ends the cell. GoNB waits for the stand-in, and for the end of standard output and error.
func release() error {
	nowhere, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer nowhere.Close()
	// In GoNB's process group it would get the interrupts of all later cells.
	if err := cmp.Or(syscall.Setpgid(0, 0), dup2(int(nowhere.Fd()), 1), dup2(int(nowhere.Fd()), 2)); err != nil {
		return err
	}
	released.Store(true)
	_, err = standIn.Write([]byte{1})
	return err
}

func (o *offer) serve() {
	debug.SetGCPercent(400) // a drawing leaves megabytes behind: collecting them less often spares a fifth of the work
	idle := time.AfterFunc(time.Second, debug.FreeOSMemory)
	for s := range o.steps {
		idle.Stop()
		if s.answer(o.kernel, o.draw) != nil {
			return
		}
		idle.Reset(5 * time.Second)
	}
}

// end ends a program that was released, and what it has started since.
func end() {
	_ = syscall.Kill(0, syscall.SIGKILL)
	os.Exit(1)
}

// Printed calls a function, and returns what it prints. While the cell runs, standard error stays the cell's, since a crash
// is told there. Where nothing can be caught, the function prints as usual.
func Printed(do func()) string {
	var caught *os.File
	if Detached() {
		caught, _ = os.CreateTemp("", "fence-printed")
	}
	if caught == nil {
		do()
		return ""
	}
	os.Remove(caught.Name())
	defer caught.Close()
	defer redirect(1, caught)()
	if released.Load() {
		defer redirect(2, caught)()
	}
	do()
	text := make([]byte, mostPrinted)
	n, _ := caught.ReadAt(text, 0) // it is short at the end of the file
	return string(text[:n])
}

func redirect(fd int, to *os.File) (undo func()) {
	before, err := dup(fd)
	if err != nil {
		return func() {}
	}
	_ = dup2(int(to.Fd()), fd)
	return func() {
		_ = dup2(before, fd)
		syscall.Close(before)
	}
}

// dup returns a copy of a descriptor that no child inherits.
func dup(fd int) (int, error) {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	copied, err := syscall.Dup(fd)
	if err == nil {
		syscall.CloseOnExec(copied)
	}
	return copied, err
}
