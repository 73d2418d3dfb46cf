package deadlock

import (
	"fmt"
	"math"
	"testing"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// The course notes of UNSW COMP9315: wait-die rolls back more often, and wound-wait undoes more work each time.
func TestWaitDieAgainstWoundWait(t *testing.T) {
	aborts, s := protocol.Count(protocol.Is(trace.KindAbort)), protocol.Setting{N: 6}.With("transactions", "20")
	for s.Seed = 1; s.Seed <= 3; s.Seed++ {
		die, wound := logOf(t, "wait-die", s), logOf(t, "wound-wait", s)
		if aborts(die) <= aborts(wound) || opsPerAbort(die) >= opsPerAbort(wound) {
			t.Errorf("wait-die: %v aborts of %v operations; wound-wait: %v of %v", aborts(die), opsPerAbort(die), aborts(wound), opsPerAbort(wound))
		}
	}
}

// cyclesIn runs Gray's model, with instant messages and detection, until it has seen enough cycles.
func cyclesIn(t *testing.T, clients, actions, items, actionMs, enough int) (perSecond, shareOfTwo float64) {
	s := protocol.Setting{N: clients, Knobs: map[string]string{"length": fmt.Sprint(actions), "think": fmt.Sprint(actionMs, "ms"),
		"contention": fmt.Sprint(float64(actions) / float64(items)), "transactions": "100", "sites": "1", "delay": "0s", "patience": "0s"}}
	var cycles []formed
	seconds := 0.0
	for ; len(cycles) < enough; s.Seed++ {
		l := logOf(t, "chandy-misra-haas", s)
		cycles, seconds = append(cycles, observe(l).cycles...), seconds+l.Events[len(l.Events)-1].At.Seconds()
	}
	all, two := float64(len(cycles)), float64(sliceutil.Count(cycles, func(f formed) bool { return len(f.cycle) == 2 }))
	t.Logf("%d clients, %d actions, %d items: %v cycles, %v of two, %.3g a second", clients, actions, items, all, two, all/seconds)
	return all / seconds, two / all
}

// Gray et al., 1981: about 90 % of cycles have two members. 1996: with eager replication deadlocks grow as nodes³ × actions⁵.
func TestGray(t *testing.T) {
	_, calm := cyclesIn(t, 4, 4, 60, 1, 60)
	if _, crowded := cyclesIn(t, 8, 4, 16, 1, 60); calm < 0.8 || crowded > 0.7 {
		t.Errorf("%.2f of cycles have two members at low contention, %.2f at high", calm, crowded)
	}
	if !testenv.Long() {
		return
	}
	// Gray fixes the rate of arrivals at each node, and an action takes a step at every replica. By Little's law the number of concurrent
	// transactions, our clients, then grows with actions × nodes².
	short, _ := cyclesIn(t, 5, 5, 1500, 1, 200)
	twiceAsLong, _ := cyclesIn(t, 10, 10, 1500, 1, 400)
	few, _ := cyclesIn(t, 8, 4, 1000, 2, 200)
	twiceAsMany, _ := cyclesIn(t, 32, 4, 1000, 4, 400)
	byActions, byNodes := math.Log2(twiceAsLong/short), math.Log2(twiceAsMany/few)
	t.Logf("slopes: %.2f for actions, %.2f for nodes", byActions, byNodes)
	if math.Abs(byActions-5) > 0.4 || math.Abs(byNodes-3) > 0.3 {
		t.Error("want 5 ± 0.4 and 3 ± 0.3")
	}
}
