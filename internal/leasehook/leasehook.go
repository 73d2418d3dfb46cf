// Package leasehook lets packages fencekit and study call unexported functions of package lease, so that a changed
// model needs no public names there.
package leasehook

// Lease has the methods of the type hooks in package lease, which sets it in an init function.
//
// Package lease imports this one, so this one cannot name its types. A user asserts an interface with the methods that
// it needs, in a package-level declaration, so a mismatch fails every test of that package.
//
// The hooks are methods and not function variables, because the linker drops a method that nobody calls. A function
// that init stores would link the whole lease model into every notebook cell that draws a figure.
var Lease any
