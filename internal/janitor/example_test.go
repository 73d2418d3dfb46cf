//go:build unix

package janitor_test

import (
	"fmt"
	"os"
	"os/exec"

	"fence/internal/janitor"
)

func Example() {
	folder, _ := os.MkdirTemp("", "janitor")
	j, err := janitor.Start(folder)
	if err != nil {
		panic(err)
	}
	sleeper := exec.Command("sleep", "60")
	j.Adopt(sleeper)
	if err := sleeper.Start(); err != nil {
		panic(err)
	}
	j.Lifeline.Close() // as the end of this program would
	fmt.Println(sleeper.Wait())
	_, err = os.Stat(folder)
	fmt.Println("the folder is gone:", os.IsNotExist(err))
	// Output:
	// signal: killed
	// the folder is gone: true
}
