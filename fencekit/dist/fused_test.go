//go:build !js

package dist

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"fence/internal/testenv"
)

// The compiler may fuse a product with the sum it goes into on every architecture but amd64 and wasm, even a product
// by a constant that a division or a conversion has become. The listing for those that do shows whether it did.
func TestNoProductIsFused(t *testing.T) {
	testenv.Slow(t)
	fused := regexp.MustCompile(`\(\S*?(\w+\.go:\d+)\)\s+(FN?M(?:ADD|SUB)[SD]?)\s`)
	architectures := []string{"arm64"} // each needs the standard library compiled; this one has releases
	packages := []string{".", "fence/internal/explog", "fence/internal/expr"}
	if testenv.Long() {
		packages = append(packages, "fence/fencekit/lease") // it imports much more of the standard library
		architectures = append(architectures, "riscv64")
	}
	for _, arch := range architectures {
		cmd := testenv.Go("build", "-gcflags=-S", "-o", os.DevNull)
		cmd.Args = append(cmd.Args, packages...)
		cmd.Env = append(os.Environ(), "GOOS=linux", "GOARCH="+arch, "CGO_ENABLED=0")
		listing, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(listing), "explog.expTail") {
			t.Fatalf("%s: no listing: %v\n%.500s", arch, err, listing)
		}
		for _, m := range fused.FindAllStringSubmatch(string(listing), -1) {
			t.Errorf("%s: %s has %s, want an explicit float64() around the product", arch, m[1], m[2])
		}
	}
}
