// Package cmdline checks positional arguments, and declares the kinds of flag that cobra lacks.
package cmdline
