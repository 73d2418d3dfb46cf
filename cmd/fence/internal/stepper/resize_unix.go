//go:build unix

package stepper

import (
	"os"
	"os/signal"
	"syscall"
)

// resizes returns a channel that tells when the window of the terminal has another size, and what ends it.
func resizes() (<-chan os.Signal, func()) {
	c := make(chan os.Signal, 1)
	signal.Notify(c, syscall.SIGWINCH)
	return c, func() { signal.Stop(c) }
}
