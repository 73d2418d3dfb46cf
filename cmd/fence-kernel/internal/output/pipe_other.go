//go:build unix && !linux

package output

const atomicWrite = 512

// limitPipe does nothing. A pipe of macOS or BSD holds 16 kB, unless a larger write makes it grow.
func limitPipe(int) {}
