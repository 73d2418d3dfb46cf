// Package testenv lets a test declare which runs of the test suite include it.
//
// The environment variable FENCE_TESTS selects one of three sizes:
//
//	short    the default: skips the tests that call [Slow], and those that ask [Short] try fewer cases
//	normal   runs every test, as "make test-all" does
//	long     the tests that ask [Long] try more cases, as in "make long"
//
// The flag -short always selects the short size. FENCE_LONG=1 means long. FENCE_SLOW=1 makes normal the default, and
// so does the flag -update, so that no golden file is left out.
//
// For "make long", scripts/run-marked.sh finds the calls of Long in the source. A call in a test function selects that
// test. A call anywhere else, such as in a helper, selects all tests of the package, so prefer the first.
//
// # The race detector
//
// "make test-all" runs the race detector on every package that starts a goroutine. Other packages join with the line
//
//	//testenv:race
//
// above the package clause of a test file. Above a test or an example, the line selects that function, and the
// package's unmarked tests are left out. Use this where the whole package would take too long.
package testenv

import (
	"flag"
	"os"
	"testing"
)

// size returns the selected size. It panics during initialisation, as [testing.Short] does, because the test cache
// would not notice that the variables were read.
func size() string {
	update := flag.Lookup("update")
	switch name := os.Getenv("FENCE_TESTS"); {
	case testing.Short():
		return "short"
	case os.Getenv("FENCE_LONG") != "":
		return "long"
	case name == "short" || name == "normal" || name == "long":
		return name
	case name != "":
		panic("FENCE_TESTS=" + name + ": want short, normal or long")
	case os.Getenv("FENCE_SLOW") != "", update != nil && update.Value.String() == "true":
		return "normal"
	}
	return "short"
}

// Short reports whether tests should try few cases. Use it instead of [testing.Short].
func Short() bool { return size() == "short" }

// Long reports whether tests should run at full size.
func Long() bool { return size() == "long" }

// Slow skips the test at the short size. A test that takes more than about half a second calls it first, unless it
// guards against a common mistake, as the golden files and the lists of released names do.
//
// If FENCE_SLOW is set, the test runs even under -short. The race detector needs this: it is affordable only at the
// short sizes, but must not miss a concurrent test for being slow.
func Slow(t testing.TB) {
	t.Helper()
	if Short() && os.Getenv("FENCE_SLOW") == "" {
		t.Skip("slow test: set FENCE_TESTS=normal")
	}
}
