package plots

import (
	"math"

	"fence/internal/sliceutil"
)

// longSeries is the number of regular samples that are evidence of a period.
const longSeries = 30

// findGaps returns the rows at which a regularly sampled series resumes after two or more missing samples. Other
// values than timestamps may be spaced on purpose, so their series must be long, and go on with its period.
func (d *curvesData) findGaps(isClock bool) map[int]bool {
	resumes := map[int]bool{}
	for _, s := range d.series {
		steps := make([]float64, 0, len(s.rows))
		for k := 1; k < len(s.rows); k++ {
			steps = append(steps, d.xs[s.rows[k]]-d.xs[s.rows[k-1]])
		}
		period := samplingPeriod(steps)
		for k, step := range steps {
			goesOn := len(steps) > longSeries && k+1 < len(steps) && steps[k+1] < 1.5*period
			if period > 0 && step > 2.5*period && (isClock || goesOn) {
				resumes[s.rows[k+1]] = true
			}
		}
	}
	return resumes
}

// samplingPeriod returns the usual time between samples, or 0 if they are irregular. Four steps in five must be within
// 10 % of it. In a short series they must also cover half of the time, since a few bursts are no evidence of a period.
func samplingPeriod(steps []float64) float64 {
	if len(steps) == 0 {
		return 0
	}
	median := sortedValues(steps)[len(steps)/2]
	regular := sliceutil.Count(steps, func(step float64) bool { return math.Abs(step-median) <= 0.1*median })
	span := sliceutil.Sum(steps)
	if 5*regular < 4*len(steps) || regular < longSeries && float64(regular)*median < span/2 {
		return 0
	}
	return median
}

// gapSentence says where lines break because samples are missing.
func (d *curvesData) gapSentence(place func(row int) string) string {
	if len(d.resumes) == 0 {
		return ""
	}
	rows := sliceutil.Where(d.all(), func(row int) bool { return d.resumes[row] })
	if rows == nil {
		return ""
	}
	return "A line breaks where samples are missing, and resumes " + places(rows, place, len(d.xs))
}
