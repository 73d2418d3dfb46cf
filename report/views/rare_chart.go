package views

import (
	"errors"
	"math"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/ratetext"
	"fence/plots"
)

// ifTailsHold ends the title of a picture of rare sampling, since a caption is not always drawn.
const ifTailsHold = ", if the distributions' tails are accurate"

// highestRate names a kind of harm and its highest rate, for a picture that does not draw it.
func (v harmView) highestRate(k lease.Counter) string {
	row := findMostDamaged(v.RowsWhere(), func(i int) fencekit.RareRate { return v.rate(k, i) })
	rate := v.rate(k, row)
	often := rate.Often()
	if rate.PerWrite.High == 0 {
		often = rate.Basis
	}
	return v.words(k).noun + " with " + v.phrase(row) + ", " + often
}

// RareNotDrawn returns a sentence, and a space, on the kinds of harm that have none of the columns that a picture
// draws. It returns "" if there are none.
func RareNotDrawn(f frame.Frame, drawn []string) string {
	v := harmsOf(f)
	var others []string
	for _, k := range v.sortHarms() {
		if !slices.ContainsFunc(drawn, func(column string) bool { return strings.HasPrefix(column, k.String()) }) {
			others = append(others, v.highestRate(k))
		}
	}
	if others == nil {
		return ""
	}
	return "Not drawn: " + strings.Join(others, "; ") + ". "
}

// A postureRate is the rate of one kind of damage under one posture.
type postureRate struct {
	counter, posture string
	frame.Limits
}

// RarePostures draws the rates of damage under each posture, from rare sampling. unit is the end of their columns'
// names, such as write or hour. The caption lists the rates that are not drawn.
func RarePostures(f frame.Frame, unit string) (*plots.Figure, error) {
	v := harmsOf(f)
	rates, others := v.listPostureRates(unit)
	if !slices.ContainsFunc(rates, func(r postureRate) bool { return r.Estimate != 0 }) {
		return nil, errors.New("nothing to draw, because no damage rate could be estimated; " +
			"leave out -o to get a table with the reasons and the upper limits")
	}
	figure, err := drawPostureRates(rates, frame.Must(f.Column("work_destroyed_per_"+unit)), f.Caption())
	if err == nil && others != nil {
		figure.Caption += " Not drawn: " + strings.Join(others, "; ") + "."
	}
	return figure, err
}

// listPostureRates returns the rates to draw, and a phrase for each of the others.
func (v harmView) listPostureRates(unit string) (rates []postureRate, others []string) {
	for _, k := range append(slices.Clone(v.harms), lease.UnlockedApplied) {
		c, err := v.Column(k.String() + "_per_" + unit)
		if err != nil { // few counters have a rate per hour or per million
			others = append(others, v.highestRate(k))
			continue
		}
		for row, posture := range v.texts["posture"] {
			r := postureRate{colname.InLease(k.String()), posture, v.Frame.Limits(c.Name, row)}
			name := r.counter + " with " + v.phrase(row)
			switch stated := v.rate(k, row); {
			case stated.IsImpossible() && !stated.IsBeyondRecording():
				others = append(others, name+", "+stated.Basis)
			case math.IsNaN(r.Estimate) && !evidence.HasOnlyLimits(c, row, r.Low, r.High):
				others = append(others, name+", at most "+ratetext.Scientific(ratetext.RoundUp(r.High)))
			default:
				rates = append(rates, r)
			}
		}
	}
	return rates, others
}

// drawPostureRates draws rates on a logarithmic axis, since they differ by powers of ten. source is the column of one
// of them.
func drawPostureRates(rates []postureRate, source frame.Column, caption string) (*plots.Figure, error) {
	meta := source.Meta
	_, meta.Unit, _ = strings.Cut(meta.Unit, " ") // the counters differ in what they count
	limit := source.Role()
	limit.Limit = true
	estimates := frame.ColumnOf("rate", rates, func(r postureRate) float64 { return r.Estimate })
	f, err := frame.New(
		frame.ColumnOf("counter", rates, func(r postureRate) string { return r.counter }),
		frame.ColumnOf("posture", rates, func(r postureRate) string { return r.posture }),
		estimates.WithMeta(meta).WithRole(source.Role()),
		frame.ColumnOf("rate_low", rates, func(r postureRate) float64 { return r.Low }).WithRole(limit),
		frame.ColumnOf("rate_high", rates, func(r postureRate) float64 { return r.High }).WithRole(limit))
	if err != nil {
		return nil, err
	}
	f = f.WithCaption(caption)

	const title = "What each posture lets through" + ifTailsHold
	figure, err := plots.Bars{X: "counter", Y: "rate", By: []string{"posture"}, Title: title}.Figure(f)
	if err != nil {
		return nil, err
	}
	return figure.With(plots.Finish{Y: plots.Axis{Log: true}})
}
