//go:build !linux

package memlimit

// Supervise does nothing on this system.
func Supervise() (supervised bool) { return false }
