package plots

import (
	"math"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/arith"
	"fence/internal/ratetext"
	"fence/plots/internal/numfmt"
)

// A rateKnowledge says how much is known of a rate, and so how a sentence may state it.
type rateKnowledge int

const (
	rateUnknown   rateKnowledge = iota
	rateZero                    // it cannot be above 0
	rateBelow                   // only the upper limit is known
	rateBetween                 // both limits are, and there is no estimate
	rateEstimated               // there is an estimate with its interval
)

// statedRate is a rate in one row.
type statedRate struct {
	frame.Limits
	known rateKnowledge
}

func stateRate(r *results, row int) statedRate {
	x := statedRate{Limits: frame.Limits{Estimate: r.ys[row], Low: r.lows[row], High: r.highs[row]}}
	switch {
	case math.IsNaN(x.High):
		x.known = rateUnknown
	case x.High == 0:
		x.known = rateZero
	case x.Estimate > 0:
		x.known = rateEstimated
	case x.Low > 0:
		x.known = rateBetween
	default:
		x.known = rateBelow
	}
	return x
}

// value returns the rate for a heading. format writes one number.
func (x statedRate) value(format func(float64) string) string {
	switch x.known {
	case rateZero:
		return format(0)
	case rateBelow, rateBetween:
		return "< " + format(ratetext.RoundUp(x.High))
	case rateEstimated:
		return format(x.Estimate)
	}
	return "?"
}

// twoDigits formats a rate for a heading.
func twoDigits(x float64) string {
	if x > 0 && x < 1e-4 || x >= 1e7 {
		return numfmt.Power(x, 2)
	}
	return ratetext.Number(x)
}

func percentText(x float64) string {
	if x > 0 && x < 1e-4 {
		return numfmt.Power(x, 2) + " %"
	}
	return (&quantity{percent: true}).format(x)
}

// writeHeadings gives the panels the values at the chosen margin.
func (r rateCurves) writeHeadings() {
	cost, harm := &r.panels[0], &r.panels[1]
	cost.value = r.aborts.value(percentText)
	cost.what = "of writes aborted"
	cost.detail = r.aborts.detail(percentText)
	if yearly := r.data.t.f.Limits("aborted"+perYear, r.chosen); r.isYearly && yearly.Estimate > 0 {
		cost.detail = "about " + twoDigits(yearly.Estimate) + " a year"
	}
	harm.value = r.harm.value(twoDigits)
	harm.what = "losses per million writes"
	if r.isYearly {
		harm.what = "losses of work a year"
	}
	harm.detail = r.harm.detail(twoDigits)
}

// detail returns the line below a heading, which says how sure its value is.
func (x statedRate) detail(format func(float64) string) string {
	switch x.known {
	case rateZero:
		return "impossible in the model"
	case rateBelow:
		return "upper limit; no estimate"
	case rateBetween:
		return "upper limit; at least " + format(ratetext.RoundDown(x.Low))
	case rateEstimated:
		low, high := format(ratetext.RoundDown(x.Low)), format(ratetext.RoundUp(x.High))
		return "interval: " + strings.TrimSuffix(low, " %") + " to " + high
	}
	return "not measured"
}

// answer says what the chosen margin costs, and what damage it leaves.
func (r rateCurves) answer() string {
	if r.aborts.Estimate == 100 && r.harm.known == rateUnknown { // a rate per write sent needs one
		return "every write is aborted"
	}
	return r.abortClause() + ", and " + r.harmClause()
}

func (r rateCurves) abortClause() string {
	known := r.aborts.known
	if known == rateEstimated && r.aborts.High > vagueFactor*r.aborts.Estimate {
		known = rateBetween
	}
	switch known {
	case rateUnknown:
		return "the share of aborted writes is unknown"
	case rateZero:
		return "no write is aborted"
	case rateBelow, rateBetween:
		return "at most " + percentText(ratetext.RoundUp(r.aborts.High)) + " of writes are aborted"
	}
	if share := r.aborts.Estimate / 100; share > 1e-15 && share < 1e-6 { // a percentage would need a power of ten
		return "1 write in " + ratetext.Number(1/share) + " is aborted"
	}
	return r.aborts.value(percentText) + " of writes are aborted"
}

// vagueFactor is the ratio of the upper limit to the estimate above which "about" would claim too much.
const vagueFactor = 3

func (r rateCurves) harmClause() string {
	often, oftenAtMost := ratetext.Often, ratetext.OftenAtMost
	if !r.isYearly {
		often, oftenAtMost = oftenInWrites, oftenInWritesAtMost
	}
	// Two rates in one sentence must have the same form. If the upper limit is "so many times", so is the other.
	x := r.harm
	isFrequent := x.High >= 0.5
	switch {
	case x.known == rateUnknown:
		return "the damage is unknown"
	case x.known == rateZero:
		return "no work is destroyed"
	case x.known == rateEstimated && x.High <= vagueFactor*x.Estimate:
		if r.isYearly && x.Estimate < 1 && x.High > 1 { // or it would read as rarer than once a year
			return "work is destroyed about " + ratetext.Times(x.Estimate) + " a year (at most " +
				oftenAtMost(x.High) + ")"
		}
		return "work is destroyed about " + often(x.Estimate)
	case !(x.Low > 0) || ratetext.IsTooWide(x.Low, x.High): // such a lower limit says nothing
		return "work is destroyed at most " + oftenAtMost(x.High)
	case isFrequent:
		return "work is destroyed " + ratetext.Number(ratetext.RoundDown(x.Low)) + " to " + oftenAtMost(x.High)
	}
	return "work is destroyed between " + often(x.Low) + " and " + oftenAtMost(x.High)
}

// oftenInWrites is like ratetext.Often for a rate per million writes.
func oftenInWrites(x float64) string {
	if x < 0.5 {
		return "once in " + twoDigits(arith.Round(1e6/x, 2)) + " writes"
	}
	return ratetext.Times(x) + " in a million writes"
}

// oftenInWritesAtMost is like oftenInWrites, but never states a lower rate than x.
func oftenInWritesAtMost(x float64) string {
	if x < 0.5 {
		return oftenInWrites(1e6 / ratetext.RoundDown(1e6/x))
	}
	return oftenInWrites(ratetext.RoundUp(x))
}
