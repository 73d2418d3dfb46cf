package memlimit

import (
	"fmt"
	"os"
	"strings"
)

func Example_relay() {
	const child = "a remark\n\x00temporary \".x.csv.part\"\nfatal error: out of memory\n\ngoroutine 1:\n"
	fmt.Println(relay(os.Stdout, strings.NewReader(child)))
	fmt.Println(relay(os.Stdout, strings.NewReader("panic: a bug\n")))
	// Output:
	// a remark
	// true [.x.csv.part]
	// panic: a bug
	// false []
}
