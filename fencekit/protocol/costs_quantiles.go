package protocol

import (
	"math"

	"fence/fencekit/frame"
	"fence/fencekit/interval"
)

// samples holds the values of [Measure.Samples] in all runs of a row, each with the number of its run.
type samples struct {
	values []float64
	runs   []int64
	next   int64 // the number of the next run
}

// add adds the values of a run. It skips NaN.
func (s *samples) add(values []float64) {
	for _, x := range values {
		if !math.IsNaN(x) {
			s.values = append(s.values, x)
			s.runs = append(s.runs, s.next)
		}
	}
	s.next++
}

// quantile returns a quantile of the values, with 95 % limits that allow for several values from one run.
func (s *samples) quantile(share float64) interval.Interval {
	if len(s.values) == 0 {
		return interval.Interval{Estimate: math.NaN(), Low: math.NaN(), High: math.NaN()}
	}
	run := frame.Ints("run", s.runs).WithRole(frame.Role{Kind: frame.RoleRun})
	all := frame.Must(frame.New(run, frame.Floats("x", s.values)))
	summary := frame.Must(all.Summarise(frame.Quantile("x", share).Interval().As("q")))
	cell := func(name string) float64 { return frame.Must(frame.Col[float64](summary, name))[0] }
	return interval.Interval{Estimate: cell("q"), Low: cell("q_low"), High: cell("q_high")}
}
