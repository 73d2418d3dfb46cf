// Package keep stores the variables of a notebook when a cell ends, and loads them when a later cell uses them.
//
// Only the code that Fence's kernel generates may use it, and its names may change. It is outside internal/ only
// because each cell is a separate module.
//
// A value that cannot be stored gets a recipe: the statements that made or changed it, and the values that they started
// from. For this, the cell is divided into steps. A step ends with a checkpoint, which stores the variables that it has
// used. A statement that may involve such a value is a step of its own, unless goroutines are running.
//
// Generated code calls [Effect] before anything that is not known to be harmless. A step that does so gets no recipe,
// and a recipe that does so is stopped. So no side effect is repeated, even through an interface or a func value,
// or after a function has been edited.
//
// Generated code registers the notebook's functions and types. A value that holds an unregistered function or type gets
// a recipe. Finding a library's closures would need the symbol table and the machine code, which differ between systems
// and versions of Go.
package keep
