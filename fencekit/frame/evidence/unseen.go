package evidence

import (
	"fence/fencekit/frame"
	"fence/internal/arith"
)

// UnseenLimit returns the upper confidence limit of a counter's total in a row whose trials saw no such event, rounded
// up to two digits. It returns 0 if they saw one, if the zero is exact, or if the frame has no limit.
func UnseenLimit(f frame.Frame, counter string, row int) float64 {
	var cells [4]frame.Column
	for i, name := range []string{counter, counter + "_per_trial", counter + "_per_trial_high", "trials"} {
		c, err := f.Column(name)
		if err != nil {
			return 0
		}
		cells[i] = c
	}
	total, rate, high, trials := cells[0], cells[1], cells[2], cells[3]
	if total.Float(row) != 0 || IsExact(total, row) || IsExact(rate, row) || !(high.Float(row) > 0) {
		return 0
	}
	return arith.RoundUp(high.Float(row)*trials.Float(row), 2)
}
