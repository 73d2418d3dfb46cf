package stay_test

import (
	"fmt"

	"fence/cmd/fence-kernel/stay"
)

// Outside the kernel, Go calls main as it always does.
func ExampleMain() {
	stay.Main(func() { fmt.Println("the cell") })
	fmt.Println("nothing was called")
	// Output: nothing was called
}
