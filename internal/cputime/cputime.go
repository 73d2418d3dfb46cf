// Package cputime measures CPU time, for benchmarks and the comparisons with other tools.
package cputime

import "time"

// Measure calls run and returns the CPU time that the process used meanwhile, which other programs on the machine
// hardly change. On systems without getrusage it returns the elapsed time.
func Measure(run func()) time.Duration {
	start := used()
	run()
	return used() - start
}
