// Package atomicity makes a transaction at one site happen wholly or not at all, on real files and across crashes.
//
// # The problem
//
// A transaction changes several items, and a disk writes one thing at a time. A crash can come between any two writes, or in the middle of one,
// and loses whatever was not flushed.
//
// # Methods
//
//	method     a write                               commit             abort
//	Workspace  a new block, in a private index       writes the index   drops the private index
//	Log        a record, flushed; then in place      writes one record  writes the old values back
//
// Transactions nest. Only the outermost commit is durable: a committed child is undone with its parent, as [Nested] shows.
// [Crashes] crashes the textbook's
// transaction at every step, and [Costs] counts bytes against the share of aborts.
//
// # What is not promised
//
// This is for teaching. A store runs one transaction at a time in one process, never shortens its journal, and does not flush its folder.
// After an error of the disk it must be opened again.
package atomicity
