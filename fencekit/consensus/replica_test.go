package consensus

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// stormy is a run with random crashes, partitions and losses, in which the timers start every election.
func stormy(algorithm string, seed uint64) sim.Config {
	s := protocol.Setting{N: 3 + int(seed%3), Seed: seed}.With("campaigns", "").With("loss", "0.05").
		With("requests", "15").With("every", "50ms").With("beat", "25ms").With("timeout", "uniform(40ms,80ms)")
	c := frame.Must(Family.Config(algorithm, s))
	often, briefly := dist.Must(dist.Exponential(300*time.Millisecond)), dist.Must(dist.Exponential(50*time.Millisecond))
	plan := sim.FaultPlan{Until: 700 * time.Millisecond, CrashEvery: often, DownFor: briefly, PartitionEvery: often, PartitionFor: briefly}
	var names []string
	for _, n := range c.Nodes {
		names = append(names, n.Name)
	}
	c.Faults = frame.Must(sim.DrawFaults(seed, names, plan))
	return c
}

// durable is the oracle, which reads the disks and not what members applied: token k is the kth request on a majority of them.
func durable(run *sim.Result, ack trace.Event) bool {
	members, k, copies := run.Processes[:len(run.Processes)-1], int(frame.Must(ack.Int("token"))), 0
	for _, p := range members {
		var commands []string
		for _, r := range p.(*service).disk.wal {
			for _, e := range r.entries {
				commands = append(commands[:e.GetIndex()-1], commandOf(e))
			}
		}
		commands = slices.DeleteFunc(commands, func(c string) bool { return c == noOp })
		if slices.Index(commands, ack.First("id")) == k-1 {
			copies++
		}
	}
	return 2*copies > len(members)
}

func TestTokensAreOnAMajorityOfDisks(t *testing.T) {
	testenv.Slow(t)
	for algorithm, safe := range map[string]bool{"raft": true, "forgetful": false} {
		tokens, lost, violations := 0, 0, 0
		for seed := range uint64(60) {
			run := frame.Must(sim.Run(stormy(algorithm, seed)))
			for _, e := range run.Log.Events {
				if e.Kind != trace.KindAcked {
					continue
				}
				if tokens++; !durable(run, e) {
					lost++
				}
			}
			if slices.ContainsFunc(Family.Judge(run.Log, true), func(v audit.Verdict) bool { return v.Outcome == audit.Violated }) {
				violations++
			}
		}
		if tokens < 200 || (lost == 0) != safe || (violations == 0) != safe {
			t.Errorf("%s: %d tokens, %d not on a majority, %d runs that violate a rule", algorithm, tokens, lost, violations)
		}
	}
}

// Raft assumes that disks survive. Without that its rules break, and the run must still end in a verdict.
func TestLostDisksBreakTheLog(t *testing.T) {
	broken := false
	for seed := range uint64(60) {
		c := stormy("raft", seed)
		for i, f := range c.Faults {
			c.Faults[i].Lose = f.Do == sim.CrashFault
		}
		broken = oneLog(frame.Must(sim.Run(c)).Log).Outcome == audit.Violated || broken
	}
	if !broken {
		t.Error("no run has two entries at one index")
	}
}

func TestElectionsFollowTheSeed(t *testing.T) {
	testenv.Slow(t)
	winners := map[string]bool{}
	for seed := range uint64(4) {
		_, run, err := sim.RunTwice(stormy("raft", 3*seed))
		if err != nil {
			t.Fatal(err)
		}
		winners[run.Log.Events[slices.IndexFunc(run.Log.Events, protocol.Is(trace.KindBegin))].Actor] = true
	}
	if len(winners) < 2 {
		t.Errorf("first leaders: got %v, want them to differ by seed", winners)
	}
}
