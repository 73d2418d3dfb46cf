package recordings_test

import (
	"fmt"
	"io"
	"strings"

	"fence/fencekit/recordings"
)

func ExampleParseWith() {
	const log = `[0.006s][info][gc] Using G1
[4.030s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 30.000ms
[10.200s][info][gc] GC(1) Pause Full (System.gc()) 24M->4M(256M) 170.000ms
`
	d, err := recordings.ParseWith("file(gc.log)", func(string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(log)), nil })
	fmt.Println(d.Mean(), d.Rate(), err)
	// Output: 100ms 0.2 <nil>
}
