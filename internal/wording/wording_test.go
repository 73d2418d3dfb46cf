package wording

import "fmt"

func ExampleAxis() {
	x, err := Axis("pause", "1s..2s/500ms,mix(0.5:uniform(1s,2s),0.5:3s)")
	fmt.Printf("%q %v\n", x.Values, err)
	// Output: ["1s" "1.5s" "2s" "mix(0.5:uniform(1s,2s),0.5:3s)"] <nil>
}
