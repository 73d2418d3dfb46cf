package sweepspec

import (
	"io"
	"strings"
	"testing"

	"fence/fencekit"
)

// The files exist only in the opener, so a second reading from the file system would fail.
func TestASweepReadsEachFileOnce(t *testing.T) {
	for _, pause := range []string{"file(a.csv)", "file(a.csv),file(b.csv)", "file(a.csv)*writes,file(a.csv)*2"} {
		opened := map[string]int{}
		open := func(name string) (io.ReadCloser, error) {
			opened[name]++
			return io.NopCloser(strings.NewReader("# recorded: 1m\nstart_s,pause_s\n1,4\n30,5\n")), nil
		}
		g, err := ReadGrid([]string{"lease=3s,4s,5s", "writes=1,2", "pause=" + pause, "trials=2"}, open)
		if err == nil {
			_, err = fencekit.GridWith(t.Context(), g.Experiment, g.Options, g.Axes...)
		}
		if err != nil || opened["a.csv"] != 1 || opened["b.csv"] > 1 {
			t.Errorf("%s: got the error %v, and opened %v", pause, err, opened)
		}
	}
}
