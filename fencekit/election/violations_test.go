package election

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/protocol"
	"fence/internal/testenv"
)

// The shares of Costs, and its rows of single runs, are what a plain loop counts: also where a limit ends some runs.
func TestViolationsAgainstALoop(t *testing.T) {
	testenv.Slow(t)
	const runs = 100
	all := []string{OneLeader, OneATerm, Agreed, Highest, NoCircle, OneWriter}
	for _, c := range []struct {
		algorithm, until string
		promised         []string
		twoLeaders       int
	}{
		{"bully", "10m", all, 20}, {"ring", "10m", all, 54}, {"raft", "10m", []string{OneATerm, Agreed, NoCircle, OneWriter}, 14},
		{"bully", "40ms", all, 12}, {"raft", "100ms", []string{OneATerm, Agreed}, 0},
		{"raft-votes-twice", "10m", []string{OneLeader, OneATerm}, 30},
	} {
		s := protocol.Setting{N: 5}.With("loss", "0.2").With("until", c.until)
		var verdicts []string
		var unfinished, twoLeaders, led, messages int
		for s.Seed = 1; s.Seed <= runs; s.Seed++ {
			r := frame.Must(Family.Run(t.Context(), c.algorithm, s))
			ended := r.Verdict.Outcome == audit.OK
			is := func(rule string) audit.Outcome { return Family.JudgeBy(rule, r.Log, ended).Outcome }
			switch {
			case slices.ContainsFunc(c.promised, func(rule string) bool { return is(rule) == audit.Violated }):
				verdicts = append(verdicts, "true")
			case ended && is(c.promised[0]) == audit.OK:
				verdicts = append(verdicts, "false")
			default:
				verdicts = append(verdicts, "")
			}
			if is(OneLeader) != audit.Unknown {
				led++
			}
			if is(OneLeader) == audit.Violated {
				twoLeaders++
			}
			if ended {
				messages += int(Family.Measures[0].Of(r.Log))
			} else {
				unfinished++
			}
		}
		if twoLeaders != c.twoLeaders || (unfinished == 0) != (c.until == "10m") {
			t.Errorf("%v: two leaders in %d runs, %d unfinished", c, twoLeaders, unfinished)
		}
		broken, kept := strings.Count(fmt.Sprint(verdicts), "true"), strings.Count(fmt.Sprint(verdicts), "false")
		o := protocol.CostOptions{Algorithms: []string{c.algorithm}, Settings: []protocol.Setting{s}, Runs: runs, Judged: true}
		means := frame.Must(Family.Costs(t.Context(), o))
		for name, want := range map[string]float64{
			"violated_pct": 100 * float64(broken) / float64(broken+kept), "violated_pct_high": 100 * interval.Share(broken, broken+kept, 0.95).High,
			"violated_one_leader_at_a_time_pct": 100 * float64(twoLeaders) / float64(led), "violated_a_replaced_leader_writes_no_more_pct": math.NaN(),
			"messages": float64(messages) / float64(runs-unfinished),
		} {
			if got := frame.Must(frame.Col[float64](means, name))[0]; fmt.Sprintf("%.6f", got) != fmt.Sprintf("%.6f", want) {
				t.Errorf("%v: %s: got %v, want %v", c, name, got, want)
			}
		}
		for name, want := range map[string]int{"unfinished_runs": unfinished, "undecided_runs": runs - broken - kept} {
			if got := frame.Must(frame.Col[int64](means, name))[0]; int(got) != want {
				t.Errorf("%v: %s: got %d, want %d", c, name, got, want)
			}
		}
		o.EachRun = true
		each := frame.Must(Family.Costs(t.Context(), o))
		seeds, violated := frame.Must(frame.Col[int64](each, "seed")), frame.Must(each.Column("violated"))
		for i, want := range verdicts {
			if violated.Text(i) != want || seeds[i] != int64(i+1) {
				t.Errorf("%v: row %d: got seed %d, %q, want %q", c, i, seeds[i], violated.Text(i), want)
			}
		}
	}
}
