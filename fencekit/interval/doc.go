// Package interval computes confidence intervals over independent trials: for proportions, means, ratios of sums,
// paired differences and quantiles.
//
// Each [Interval] describes its method in words, for the table that shows it.
//
// # Choosing an interval
//
// These functions take sums, which parallel trials can accumulate:
//
//   - [Wilson] is for trials with a yes or no outcome.
//   - [Mean] is for one number per trial.
//   - [Ratio] is for one sum divided by another.
//   - [Difference] is for two treatments of the same seeds.
//
// The sampling unit is always the trial. Events in one trial share a schedule and come in clusters, so an interval over
// events would be too narrow; see Ratio.
//
// If nothing happened in any trial, these intervals have zero width or are misleading. [Share], [Rate] and [RateOver]
// return the 3/n bound in that case. It bounds the proportion of trials with an event. As a bound on the number of
// events, it assumes about one event per such trial, and is too low if events come in clusters.
//
// [MeanOf] and [Quantile] are for data that is all in memory, such as a column. MeanOf uses the standard deviation.
// Quantile uses the sorted values, with the order statistics from [QuantileRanks] as its limits.
//
// # Critical values
//
// [Normal] and [Student] return the number of standard deviations or standard errors on each side of an estimate. Their
// relative error is at most 1e-13 for levels from 0.01 up and any degrees of freedom. They are then rounded to ten
// digits, so that differences between platforms in the last bit do not reach a table.
//
// The package uses only the standard library, because package frame depends on it and every user of frames would
// otherwise have to download gonum. Also, gonum's inverse incomplete beta function has only nine correct digits. Only
// the tests compare with gonum.
//
// # Assumptions
//
// Trials must be independent and identically distributed. Mean, MeanOf, Ratio and Difference rely on the central limit
// theorem. With few trials, or when a handful of trials dominates the result, their coverage is below the stated level.
// Quantile assumes no distribution. With few values its coverage is above the stated level, and far out in a tail its
// interval is unbounded.
package interval
