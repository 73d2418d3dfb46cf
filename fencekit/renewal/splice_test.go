package renewal

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/recordings"
)

func TestMergingKeepsAFirstStopThatOnlyOneCopyHas(t *testing.T) {
	checkMerge(t, "missing line", excerpt(0, 0, 2, 3), excerpt(0, 1, 2, 3), new(excerpt(0, 0, 1, 2, 3)))
	known := recordings.Stop{At: 10 * second, Most: 2 * second}
	for _, c := range []struct {
		at, length time.Duration
		index      int // -1 if it repeats the known stop
	}{
		{8 * second, second, -1}, {8*second - 1, second, 0},
		{13 * second, second, -1}, {13*second + 1, second, 1},
		{10 * second, 3 * second, -1}, {10 * second, 3*second + 1, 1},
	} {
		q := recordings.Stop{At: c.at, Most: c.length}
		if got := insertIfMissing([]recordings.Stop{known}, q); slices.Index(got, q) != c.index {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
