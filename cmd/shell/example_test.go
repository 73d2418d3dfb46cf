package shell_test

import (
	"fmt"

	"fence/cmd/shell"
)

func ExampleQuoted() {
	fmt.Println(shell.Quoted("run.log"), shell.Quoted("uniform(1s,4s)"))
	// Output: run.log 'uniform(1s,4s)'
}
