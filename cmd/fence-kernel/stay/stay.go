// Package stay is what Fence's kernel adds to the program of a cell, so that its controls outlive it:
//
//	func init_zz() { stay.Main(main) }
//
// GoNB makes that the last init of the program. The package is outside internal/ only because a cell is a module of its own.
// What is not promised: anything to other programs.
package stay

import "fence/internal/resident"

func init() { resident.Detach() }

// Main runs the cell and then, if it has shown controls, answers them. On another kernel it returns at once.
func Main(main func()) { resident.Run(main) }
