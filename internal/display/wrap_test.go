package display_test

import (
	"fmt"

	"fence/internal/display"
)

func ExampleHang() {
	fmt.Print(display.Hang(40, "  trials  ", "runs an experiment and writes one row for each posture"))
	// Output:
	//   trials  runs an experiment and writes
	//           one row for each posture
}
