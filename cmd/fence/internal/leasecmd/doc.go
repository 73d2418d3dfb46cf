// Package leasecmd has the commands of the lease model. Each is in the file with its name; model.go reads their common
// flags, and sweep.go runs those that make a table.
package leasecmd
