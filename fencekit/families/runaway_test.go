package families_test

import (
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/testenv"
)

// The numbers of events are those of Fence 0.6.0 for the runs that finish.
func TestImpatientRingsFinishOrAreStopped(t *testing.T) {
	for _, c := range []struct {
		algorithm, patience string
		want                audit.Outcome
		events              int64
	}{
		{"ring", "0.5", audit.OK, 613},
		{"ring-published", "0.5", audit.OK, 13_086},
		{"ring-published", "0.3", audit.Unknown, 12_272}, // the copies pile up
		{"ring", "0.3", audit.Unknown, 553_339},          // few are pending at once, but one election follows another
	} {
		s := protocol.Setting{N: 3, Seed: 1}.With("patience", c.patience)
		config := frame.Must(families.Named("election").Config(c.algorithm, s))
		config.Log = false
		r := frame.Must(sim.Run(config))
		if r.Verdict.Outcome != c.want || r.Events != c.events {
			t.Errorf("%s, patience %s: %v after %d events, want %v after %d",
				c.algorithm, c.patience, r.Verdict.Outcome, r.Events, c.want, c.events)
		}
	}
}

func TestTinyPeriodsEndARunAsUnfinished(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct{ family, algorithm, knob string }{
		{"election", "raft", "beat"},
		{"ordering", "gap-buffer-read", "patience"},
		{"txn", "partitioned-2pl", "patience"},
	} {
		s := protocol.Setting{N: 3, Seed: 1}.With(c.knob, "1ns")
		if c.family == "election" {
			s = s.With("watch", "1s")
		}
		r := frame.Must(families.Named(c.family).Run(t.Context(), c.algorithm, s))
		if protocol.Ended(r.Log) || r.Flying > 101_000 {
			t.Errorf("%s/%s, %s=1ns: %v", c.family, c.algorithm, c.knob, r.Verdict)
		}
	}
}
