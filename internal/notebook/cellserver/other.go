//go:build !unix

package cellserver

// Detach does nothing on a system without Fence's kernel.
func Detach() {}

// Detached reports false.
func Detached() bool { return false }

// HasCellEnded reports false.
func HasCellEnded() bool { return false }

// Offer says no.
func Offer(Drawer) (name string, err error) { return "", errCannotStay }

// Run returns at once.
func Run(func()) {}

// Printed calls a function, and catches nothing.
func Printed(do func()) string {
	do()
	return ""
}
