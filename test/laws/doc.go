// Package laws tests that the same question gets the same answer, in the lease model, with rare sampling and in the
// family locks. The tests need no known result. docs/contributing/testing.md lists the laws, and says how to read a
// failure.
package laws
