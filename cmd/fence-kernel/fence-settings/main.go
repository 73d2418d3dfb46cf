// Command fence-settings prints the names that a sweep accepts, one per line, for the kernel's completion. Its argument
// is the package name of a family, or empty for the lease model.
//
// It is a separate program because each cell starts the kernel's program twice, as goimports and as go. Initializing
// the engine would double the time that takes.
package main

import (
	"flag"
	"fmt"
	"strings"

	"fence/fencekit/families"
	"fence/fencekit/protocol"
	"fence/fencekit/sweepspec"
)

func main() {
	flag.Parse()
	fmt.Println(strings.Join(settings(flag.Arg(0)), "\n"))
}

func settings(family string) []string {
	if family == "" {
		return sweepspec.GridNames()
	}
	f := families.Named(family)
	if f == nil { // the user's own, of which only the common settings are known
		f = new(protocol.Family)
	}
	return sweepspec.CostsNames(f)
}
