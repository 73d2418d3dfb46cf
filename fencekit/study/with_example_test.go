package study_test

import (
	"fmt"
	"math/rand/v2"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/study"
)

// show prints some columns of a table, without its caption.
func show(t study.Table, columns ...string) {
	fmt.Println(frame.Must(t.Frame().Select(columns...)).WithCaption(""))
}

func ExamplePosture() {
	wary := study.Posture("wary", func(c study.Client) bool { // send this write?
		return c.Left > c.Margin+c.Paused()
	})
	t := study.With(wary).Sweep("margin=0s..1s/250ms", "postures=check,wary", "trials=10000")
	show(t.Least("margin", "work_destroyed_per_trial<=0.085"), "posture", "margin_ms", "abort_pct")
	// Output:
	// posture  margin_ms  abort_pct
	// check          750      43.25
	// wary           500      37.35
}

func ExampleClient_RecentWrites() {
	// After a refusal, the client knows that it has lost the lock, and sends no more writes with that token.
	heeding := study.Posture("heeding", func(c study.Client) bool {
		for _, w := range c.RecentWrites(c.Index()) {
			if w.Refused {
				return false
			}
		}
		return true
	})
	show(study.With(heeding).Sweep("writes=4", "postures=fencing,heeding+fencing"), "posture", "aborted", "refused")
	// Output:
	// posture          aborted  refused
	// fencing                0     2105
	// heeding+fencing     1204      901
}

func ExampleWith() {
	slow := study.Faults("slow", func(s *lease.Schedule, _ *rand.Rand) { // the first client works half as fast
		for i := range s.Clients[0].Attempts {
			s.Clients[0].Attempts[i].Work *= 2
		}
	})
	bursty := study.Faults("bursty", func(s *lease.Schedule, r *rand.Rand) { // a pause is often followed by another
		for _, c := range s.Clients {
			for i := 1; i < len(c.Attempts); i++ {
				if a := &c.Attempts[i]; len(c.Attempts[i-1].Pauses) > 0 && r.Float64() < 0.6 {
					at := time.Duration(r.Float64() * float64(a.Work))
					a.Pauses = append(a.Pauses, lease.Pause{At: at, For: 2 * time.Second})
				}
			}
		}
	})
	late := study.Metric("late_ms", func(t study.Trial) (most float64) { // the latest write that was applied
		for _, w := range t.Writes {
			if w.Fate == lease.IsApplied {
				most = max(most, w.Late.Seconds()*1000)
			}
		}
		return most
	})
	t := study.With(slow, bursty, late).Sweep("postures=unprotected,check,validated")
	show(t, "posture", "unlocked_applied", "late_ms")
	// Output:
	// posture      unlocked_applied  late_ms
	// unprotected              1908    15016
	// check                     150     1483
	// validated                   0        0
}

func ExampleTable_Lanes() {
	adaptive := study.Posture("adaptive", func(c study.Client) bool { // send this write?
		return c.Left > c.Margin+c.LongestPause/4
	})
	t := study.With(adaptive).Sweep("lease=3s,5s", "margin=0s..2s/250ms", "work=uniform(390ms,2850ms)",
		"postures=check,adaptive,adaptive+fencing")
	curves := t.Plot("abort_pct", "work_destroyed_per_trial").By("posture")
	lanes := t.Where("lease", "3s").Where("margin", "0s").Where("posture", "adaptive").Lanes(707)

	curves.Figure() // nb.Show(curves, lanes) would show both
	fmt.Println(lanes.Figure().Title)
	// Output: Seven unlocked writes are aborted. Under a valid lease, 10 writes are applied and eight aborted
}

// A metric can replay the writes under a rule at the resource. This fence forgets its highest token after 5 s.
func ExampleMetric_resource() {
	forgetful := study.Metric("stale_applied", func(t study.Trial) (stale float64) {
		var highest int64
		var last time.Duration
		for _, w := range t.Writes {
			if w.Fate == lease.IsAborted || w.Token < highest && w.Arrive-last < 5*time.Second {
				continue // not sent, or refused
			}
			highest = w.Token
			last = w.Arrive
			if !w.Live {
				stale++
			}
		}
		return stale
	})
	t := study.With(forgetful).Sweep("postures=unprotected,fencing", "trials=200")
	show(t, "posture", "stale_applied", "unlocked_applied_per_trial")
	// Output:
	// posture      stale_applied  unlocked_applied_per_trial
	// unprotected           4.42                       7.630
	// fencing               4.42                       2.905
}
