// Package janitor ends a group of processes when the program that started them has ended, even if that was killed.
//
// The problem: a killed program cleans nothing up, and only Linux can tell a child of its parent's death. So a shell waits for
// the end of a pipe. What is not promised: anything for processes that leave the group, or on systems other than Unix.
package janitor
