package etcdlab_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/live/internal/etcdlab"
	"fence/live/linear"
)

func ExampleLease() {
	f := frame.Must(etcdlab.Lease(context.Background()))
	steps, results := frame.Must(frame.Col[string](f, "step")), frame.Must(frame.Col[string](f, "result"))
	for i := 4; i < len(steps); i++ { // after the expiry
		fmt.Printf("%s: %s\n", steps[i], results[i])
	}
	// Output:
	// B writes if it is the owner: applied; the value is B's
	// A writes if it is the owner: refused; the value is B's
	// A writes without a condition: applied; the value is A's
	// A tries a keepalive: 0s left
}

func TestEtcdNeedsAMajority(t *testing.T) {
	f, history, err := etcdlab.Quorum(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	results := frame.Must(frame.Col[string](f, "result"))
	for i, want := range []string{"acknowledged", "acknowledged", "no result", "no result", "", "acknowledged", "linearisable"} {
		if !strings.HasPrefix(results[i], want) {
			t.Errorf("step %d: got %q, want %q", i+1, results[i], want)
		}
	}
	// Either fate of the write is correct. A client that takes the timeout for a failure is caught exactly if it happened.
	twin := bytes.Replace(history, []byte(":info, :f :write, :value 3"), []byte(":fail, :f :write, :value 3"), 1)
	r := frame.Must(linear.OfJepsen(twin, "nil"))[0].Check(t.Context())
	if (r.Outcome == audit.Violated) != strings.HasSuffix(results[4], "happened after all") {
		t.Errorf("%s, but with the timeout as a failure: %v", results[4], r.Verdict)
	}
}
