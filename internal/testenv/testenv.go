// Package testenv lets a test declare which runs of the test suite include it.
//
// There are three sizes. "make test" passes -short, which skips the tests that call [Slow]; a test may instead ask
// [testing.Short] and try fewer cases. "make test-all" then runs both kinds at their normal size. "make long" sets
// FENCE_LONG and runs the tests that ask [Long].
//
// The script scripts/run-marked.sh finds these calls in the source. A call in a test function selects that test. A call
// anywhere else, such as in a helper, selects all tests of the package, so prefer the first.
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
	"os"
	"testing"
)

// Slow skips the test under -short. A test that takes more than about half a second calls it first, unless it guards
// against a common mistake, as the golden files and the lists of released names do.
//
// If FENCE_SLOW is set, the test runs even under -short. The race detector needs this: it is affordable only at the
// short sizes, but must not miss a concurrent test for being slow.
func Slow(t testing.TB) {
	t.Helper()
	if testing.Short() && os.Getenv("FENCE_SLOW") == "" {
		t.Skip("slow test: run without -short")
	}
}

// Long reports whether tests should run at full size, which the environment variable FENCE_LONG requests.
func Long() bool {
	return os.Getenv("FENCE_LONG") != ""
}
