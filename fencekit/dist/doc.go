// Package dist provides repeatable random durations, such as think times, pauses and network delays.
//
// A [Dist] is an immutable distribution. Create one with [Parse], or with a constructor such as [Uniform]. A [Stream],
// created by [NewStream] from a seed and a label, supplies the random numbers.
//
// # Syntax
//
//	5ms                         always 5 ms
//	uniform(1s,17s)             uniform from 1 s to 17 s in nanoseconds, both ends included
//	exp(18s)                    exponential with mean 18 s; also written exponential(18s)
//	lognormal(20ms,1.2)         median 20 ms, standard deviation of the logarithm 1.2
//	pareto(20ms,2.5)            at least 20 ms; above x with probability (20ms/x)^2.5
//	weibull(20ms,0.7)           above x with probability exp(−(x/20ms)^0.7)
//	mix(0.15:A,0.85:B)          A with probability 0.15, otherwise B; the weights sum to 1
//	file(pauses.csv)            one of the durations in the file, all equally likely; see ReadRecording
//	file(pauses.csv,pause_ms)   the same, from a named column
//	fit(pauses.csv)             like file, with a fitted tail in place of the longest durations; see Dist.Fitted
//	forward(A)                  forward clock steps of size A; see Parser
//	file(pauses.csv)*2          any of the forms with brackets, twice as long; / divides
//
// A distribution with unitless numbers, such as uniform(0.13,0.95), gives shares instead of durations. [Dist.Of]
// converts it to durations once the unit, such as the lease, is known.
//
// In this package a file must be a table. Package recordings also reads the logs of language runtimes, ping and time
// daemons. [Dist.Draw] takes recorded durations independently of each other. If the recording has times, [Dist.Replay]
// gives them at their recorded distances, so that bursts stay together.
//
// # Repeatability
//
// An experiment compares several rules on the same random events, so the draws must not depend on the rule, the machine
// or the number of processors. Each use of randomness therefore has its own labelled stream, derived from the trial's
// seed, and adding a draw in one place changes no other.
//
// The same seed and label give the same bits on amd64, arm64 and wasm. Draws use only integer operations and + − × ÷ √
// on float64, which IEEE 754 defines exactly. Every product is rounded before it is added, because Go may otherwise
// fuse the two operations. The package has its own [Exp] and [Log], because those of package math differ between
// architectures.
//
// Streams are not suitable for cryptography. Streams with different labels or seeds are independent enough for
// simulation, but this is not proved.
package dist
