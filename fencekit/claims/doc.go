// Package claims checks the published results of the lease experiment against the engine.
//
// Each published figure is a claim with a name, a relation and code that measures it. A change to the engine that makes
// a published sentence false therefore makes a claim fail. [Check] runs the claims, [Frame] turns the results into a
// table, and [Rows] lists the claims without running them.
//
// # Kinds of claim
//
// A structural claim follows from the rules of the model and holds for every seed: a count is 0, two runs are
// identical, or a count is not 0 over many trials. It is compared exactly, event by event or write by write where the
// claim says so. If a claim says that something is the same under every posture or at every margin, each of these is
// drawn, simulated and audited in a separate run.
//
// A count of zero proves nothing if nothing could have happened, so each such claim also names a count that must not be
// zero. For example, a fence that lets no work be destroyed must have had writes to refuse, clocks that cause no aborts
// must have stepped, and a margin must have had something to absorb. Otherwise the claim fails.
//
// An exact claim is checked by arithmetic, or by sending a few writes to the resource alone.
//
// A sampled claim is a figure from one block of trials, so another block gives another value. It holds if both of these
// conditions do:
//
//   - The published value lies in the model's stored prediction interval. This is a statement about the model, not
//     about a lucky seed.
//   - The current engine agrees with the stored data. Its mean over 12 blocks, starting at the requested seed, must be
//     within six standard errors of the stored mean. For the two long-tailed figures, the median must lie in the
//     interval instead.
//
// The first condition alone compares stored numbers, so no engine could fail it.
//
// The value of the block at the requested seed is printed too, but need not lie in the interval. Such a test would fail
// some claim by chance at one seed in forty, and would often pass an engine that shifts a figure by two standard
// deviations.
//
// # Prediction intervals
//
// [Intervals] runs n blocks of the published size on separate seeds. For each figure it takes the k-th smallest and the
// k-th largest value. A further block falls between them with a probability of at least (n+1-2k)/(n+1), because all
// orders of the n+1 blocks are equally likely, and k is the largest number for which this is at least 99.9 %. For 4,000
// blocks, k is 2 and the probability is 99.900025 %. The interval includes both ends, so ties between integer values
// only raise it. The result is stored in data/intervals.csv.
//
// # Limits
//
// The claims come from one text, and the note on each says how it was interpreted. The claims named screen.* describe a
// drawing. They are checked on the story from which the drawing is made, and a test in package plots checks the drawing
// against that story. A claim that holds shows that the engine behaves as published, not that a real lock service does.
package claims
