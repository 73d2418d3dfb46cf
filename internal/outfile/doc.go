// Package outfile writes files atomically: it writes a temporary file next to the destination, and renames it when it
// is complete.
//
// A result can take minutes to compute and may fail at the end. A reader always finds either the old file or the new
// one, even if the program was interrupted. Creating the file first also reports an unwritable destination before the
// work starts.
//
// # Writing a file
//
// [Create] opens a temporary file in the destination's folder, so that both are on the same file system. Its name
// begins with a dot and ends in .part. [File.Commit] renames it to the destination, and [File.Abort] removes it:
//
//	file, err := outfile.Create("margin.png")
//	if err != nil {
//		return err
//	}
//	defer file.Abort() // does nothing after Commit
//	...
//	return file.Commit()
//
// A symbolic link is followed, so its target is replaced; a dangling link is itself replaced. A replaced file keeps its
// exact permissions, regardless of the umask. A read-only file is refused, although a rename could replace it. Pipes
// and devices cannot be replaced and are written to directly.
//
// Errors have the type [Error], which keeps the file name separate from the cause, so that a command can word its own
// message.
//
// # Several files
//
// The function [Commit] commits several files, all or none, such as a table and its metadata. A [Folder] collects many
// files and moves them into a folder at the end. A [Tracker] removes unfinished files when the program is interrupted.
// After [Tracker.ProtectInputs], it also refuses to replace a file that the program has read.
//
// # Limits
//
// A file system renames one file at a time. If the machine or the process dies during a commit of several files, the
// earlier files are new and the later ones old, but each is complete. So list first the file that is useless without
// the others. The copies of the old files then stay, with names that end in .old. The next process that writes to the
// folder removes the .part files of this machine's dead processes, except on Windows. The files of a Folder are checked
// together but moved one by one, and those already moved stay if a later one fails.
//
// Nothing is synced to disk, so the state after a power failure depends on the file system. A replaced file loses its
// owner, its access control lists and its other hard links. If two programs write the same file at once, the later
// commit wins.
package outfile
