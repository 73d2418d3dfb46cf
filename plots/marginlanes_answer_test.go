package plots_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"gonum.org/v1/plot/vg"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/plots"
)

func init() { gallery = append(gallery, drawn{"margin-answer", marginAnswer}) }

// calmSweep has estimates at small margins, and only upper limits at large ones.
var calmSweep = sync.OnceValue(func() frame.Frame {
	e := fencekit.New()
	e.Sampling, e.Trials = fencekit.RareSampling, 12_000
	err := errors.Join(e.Set("lease", "5s"), e.Set("work", "uniform(650ms,4750ms)"), e.Set("think", "exp(10s)"),
		e.Set("pause", "lognormal(300ms,0.6)"), e.Set("pause-rate", "0.05"))
	e = frame.Must(e, err)
	return frame.Must(fencekit.CompareMargins(context.Background(), e, calmMargins()))
})

func calmMargins() (margins []time.Duration) {
	for i := range 10 {
		margins = append(margins, time.Duration(i)*500*time.Millisecond)
	}
	return margins
}

func answerAt(margin time.Duration) plots.MarginAnswer {
	answer := plots.MarginAnswer{Scale: calmSweep(), Damage: "work_destroyed_per_year"}
	answer.Margin, answer.Sweep = margin, calmSweep()
	return answer
}

func marginAnswer() (*plots.Figure, error) { return answerAt(time.Second).Figure(nil) }

func TestRatesOfAMarginAreLegible(t *testing.T) {
	run := frame.Must(fencekit.New().Log(18939, lease.Check))
	for _, margin := range calmMargins() {
		answer := answerAt(margin)
		answer.From, answer.To, answer.Aligned = 18*time.Second, 23*time.Second, true
		answer.Remark = "The margin hardly helps: most damage comes from the gap between the check and the write."
		figures := []*plots.Figure{
			frame.Must(answer.Figure(run)), frame.Must(answer.Figure(nil)), frame.Must(answer.MarginLanes.Figure(run)),
		}
		for i, figure := range figures {
			for _, width := range []vg.Length{22 * plots.Paper().LabelSize, plots.SingleColumn, plots.DoubleColumn} {
				figure.Width = width
				for _, finding := range overlaps(t, figure) {
					t.Errorf("figure %d, margin %v, width %v: %s", i, margin, width, finding)
				}
				if n := timesWritten(t, figure, "once a year"); n != 1 {
					t.Errorf("figure %d, margin %v, width %v: once a year is named %d times", i, margin, width, n)
				}
			}
		}
	}
}
