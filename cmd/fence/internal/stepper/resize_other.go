//go:build !unix

package stepper

import "os"

// resizes returns a channel that never tells anything: there is no signal here, and the size is read again at each key.
func resizes() (<-chan os.Signal, func()) { return nil, func() {} }
