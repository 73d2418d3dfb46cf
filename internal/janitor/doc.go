// Package janitor terminates a process group when the program that started it exits, even if that program was killed.
//
// A killed program cannot clean up, and only Linux can notify a child of its parent's death. [Start] therefore runs a
// shell that waits for a pipe from the program to close. This works only on Unix, and not for processes that leave the
// group.
package janitor
