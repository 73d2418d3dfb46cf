package plots_test

import (
	"os"
	"strings"
	"testing"

	"fence/internal/testenv"
)

// A notebook links every cell anew, so code that the linker cannot drop delays each one. A type assertion or an init
// function is enough to keep lanes, the lease model and all readers of recordings alive.
func TestChartLinksNeitherLanesNorTheLeaseModel(t *testing.T) {
	testenv.Slow(t)
	build := testenv.Go("build", "-ldflags=-dumpdep", "-o", os.DevNull, "./testdata/histogramcell")
	edges, err := build.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %.2000s", err, edges)
	}
	isLinked := func(symbol string) bool { return strings.Contains(string(edges), " -> "+symbol) }
	if !isLinked("fence/plots.Histogram.Figure") {
		t.Fatalf("the linker does not list the chart itself:\n%.2000s", edges)
	}
	for _, symbol := range []string{
		"fence/plots/internal/scene.NewChart",
		"fence/fencekit/lease.Default",
		"fence/fencekit/recordings.ParseWith",
	} {
		if isLinked(symbol) {
			t.Errorf("%s is linked; %q shows why", symbol, build)
		}
	}
}
