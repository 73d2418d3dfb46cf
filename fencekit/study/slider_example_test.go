package study_test

import (
	"fmt"

	"fence/fencekit/study"
)

func ExampleFigure_Slider() {
	t := study.Sweep("lease=3s,5s", "clients=2,4", "margin=0s..2s/1s", "work=2s", "trials=20")
	f := t.Plot("margin", "abort_pct").By("posture").Slider("lease", "clients")
	// nb.Show(f) and f.Save("explore.html") show all four states. A picture holds one.
	_, err := f.Bytes("png")
	fmt.Println(err != nil)
	_, err = f.At("5s", 4).Bytes("png")
	fmt.Println(err)
	// Output:
	// true
	// <nil>
}
