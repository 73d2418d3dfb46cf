// Package runinput turns an argument into a log. It reads the file, or runs the scenario or algorithm of that name.
// Most commands need only [OnLog], or [Add] and [Input.Read].
package runinput
