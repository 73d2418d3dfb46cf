package views

import (
	"errors"
	"math"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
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

// RarePostures draws the rates of damage under each posture, from rare sampling. unit is the end of their columns'
// names, such as write or hour. The caption lists the rates that have no estimate to draw.
func RarePostures(f frame.Frame, unit string) (*plots.Figure, error) {
	type dot struct {
		counter, posture string
		frame.Limits
	}
	var dots []dot
	var others []string
	v := harmsOf(f)
	for _, k := range append(slices.Clone(v.harms), lease.UnlockedApplied) {
		column := k.String() + "_per_" + unit
		if v.floats[column] == nil { // few counters have a rate per hour or per million
			others = append(others, v.highestRate(k))
			continue
		}
		for row, posture := range v.texts["posture"] {
			d := dot{colname.InLease(k.String()), posture, f.Limits(column, row)}
			name := d.counter + " with " + v.phrase(row)
			switch {
			case v.rate(k, row).IsImpossible() && !v.rate(k, row).IsBeyondRecording():
				others = append(others, name+", "+v.Plain(k.String()+"_basis", row))
			case math.IsNaN(d.Estimate):
				others = append(others, name+", at most "+ratetext.Scientific(ratetext.RoundUp(d.High)))
			default:
				dots = append(dots, d)
			}
		}
	}
	if !slices.ContainsFunc(dots, func(d dot) bool { return d.Estimate > 0 }) {
		return nil, errors.New("nothing to draw, because no damage rate could be estimated; " +
			"leave out -o to get a table with the reasons and the upper limits")
	}
	source := frame.Must(f.Column("work_destroyed_per_" + unit))
	meta := source.Meta
	_, per, _ := strings.Cut(meta.Unit, " ") // the counters differ in what they count
	meta.Unit = per
	rates, err := frame.New(
		frame.ColumnOf("counter", dots, func(d dot) string { return d.counter }),
		frame.ColumnOf("posture", dots, func(d dot) string { return d.posture }),
		frame.ColumnOf("rate", dots, func(d dot) float64 { return d.Estimate }).WithMeta(meta).WithRole(source.Role()),
		frame.ColumnOf("rate_low", dots, func(d dot) float64 { return d.Low }),
		frame.ColumnOf("rate_high", dots, func(d dot) float64 { return d.High }))
	if err != nil {
		return nil, err
	}
	chart := plots.Sources{Group: "counter", Counters: []string{"rate"},
		Title: "What each posture lets through" + ifTailsHold}
	figure, err := chart.Figure(rates.WithCaption(f.Caption()))
	if err == nil { // rare rates differ by powers of ten, which bars cannot show
		figure, err = figure.With(plots.Finish{X: plots.Axis{Log: true}})
	}
	if err == nil && others != nil {
		figure.Caption += " Not drawn: " + strings.Join(others, "; ") + "."
	}
	return figure, err
}
