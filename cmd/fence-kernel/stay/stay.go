// Package stay keeps the program of a notebook cell running after the cell ends, so that its controls keep working.
// Fence's kernel adds this to the program:
//
//	func init() { stay.Main(main) }
//
// It is the program's last init function. The package is not for use by other programs. It is outside internal/
// only because each cell is a separate module.
package stay

import "fence/internal/notebook/cellserver"

func init() { cellserver.Detach() }

// Main runs the cell and then, if it has shown controls, answers them. On another kernel it returns at once.
func Main(main func()) { cellserver.Run(main) }
