package picker_test

import (
	"os"

	"fence/fencekit/mutex"
	"fence/fencekit/nb"
	"fence/fencekit/picker"
)

// Outside a notebook the first choice is drawn, into files.
func Example() {
	dir, err := os.MkdirTemp("", "")
	nb.Check(err)
	defer os.RemoveAll(dir)
	nb.Check(os.Chdir(dir))

	picker.Show(&mutex.Family)

	run := picker.Simulate(&mutex.Family, "coordinator", "entries=1")
	picker.Vary(run, "algorithm=coordinator,token-ring", "n=2..4", "seed=1..50")
	// Output:
	// wrote shown/01.png
	// mutual exclusion: OK: processes entered the critical section 3 times, never two at once
	// fair by happens-before: Unknown: no waiting request happened before another, so this run does not test fairness
	// every request granted: OK: no request is left waiting (3 in total)
	// wrote shown/02.png
	// wrote shown/03.png
}
