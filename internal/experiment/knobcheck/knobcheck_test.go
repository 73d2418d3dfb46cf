package knobcheck

import (
	"strings"
	"testing"

	"fence/fencekit/locks"
	"fence/fencekit/protocol"
)

func TestTimingWarningsReachSweeps(t *testing.T) {
	const want = `warning: this run uses your values, but fence advise --lease 5s --retry 2s says: "lease = 5s`
	o := protocol.CostOptions{Algorithms: []string{"etcd", "kubernetes"},
		Settings: protocol.Vary(protocol.Sizes(3), "lease", "15s", "5s", "8s")}
	got := InSweep(t.Context(), &locks.Family, o).All()
	if len(got) != 1 || !strings.HasPrefix(got[0], want) || !strings.HasSuffix(got[0], "about 1 more row)") {
		t.Errorf("the sweep warns %q", got)
	}
}
