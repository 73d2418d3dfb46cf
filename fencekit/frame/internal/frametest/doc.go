// Package frametest provides frames and helpers for testing code that reads and writes frames.
//
// File formats tend to fail on the same cases: negative zero, the largest and smallest int64, NaN next to a missing
// cell, NUL in a string, columns that are not in alphabetical order, and a full disk. This package collects them, so
// that every format is tested on the same ones.
//
//   - [Everything] is a small frame with difficult cells, names, Meta and caption.
//   - [NotUTF8] is a frame with invalid UTF-8, which a text format must refuse.
//   - [FromBytes] builds frames for fuzz tests, and [Results] builds a large one for benchmarks.
//   - [Room] is a writer that runs out of space.
//   - [Allocated] measures allocation, such as that of reading a damaged file. It counts the whole process, so nothing
//     else should run at the same time.
//
// Passing these cases does not prove a format correct. The frames may change in any version, so do not put their cells
// in a golden file.
package frametest
