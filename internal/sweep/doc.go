// Package sweep runs many independent trials in parallel, with results that do not depend on the number of cores.
//
// Measuring the rate of a rare event takes many seeds. [Run] runs the trials and merges their accumulators. [Each]
// passes the result of each trial to a function, in index order. Package interval computes confidence intervals from
// the results.
//
// A floating-point sum depends on the order of addition. Trials 0 to n-1 are therefore split into chunks of a fixed
// size, whatever the number of workers. Each chunk is summed from zero, and the chunks are merged in index order, so
// the result is identical on one core and on many. Only a few chunks per worker are in memory at a time, however many
// trials there are.
//
// A cancelled run returns the result of trials 0 to m-1, those that it finished without a gap. That result equals a run
// of m trials. A trial that never returns cannot be cancelled.
//
// A trial must depend only on its index. A worker may reuse scratch memory, but must keep nothing that affects a later
// trial. The package reads no clock, so estimating the remaining time is up to the progress callback.
package sweep
