package fencekit

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/recorded"
	"fence/internal/colname"
	"fence/internal/sliceutil"
)

// withRatio adds a mean as a multiple of the baseline's.
func withRatio(f, unfiltered frame.Frame, name string, sources []string) (frame.Frame, error) {
	ratios, differences := readEstimates(f, sources[0]), readEstimates(f, sources[1])
	difference := frame.Must(f.Column(sources[1]))
	role := difference.Role()
	baselines, err := findBaselines(f, unfiltered, sources[0], sources[1])
	if err != nil {
		return f, err
	}
	baseline := evidence.BaselineOf(f, sources[1])
	remark := frame.Note{Kind: evidence.Remark, Text: "Ratios are relative to " + baseline.Name, InCaption: true}
	unbounded := evidence.Caveat{Fact: "the baseline may be 0, so the ratio has no finite limit",
		Remedy: "compare the _diff columns"}
	notes := slices.Repeat([][]frame.Note{{remark}}, f.Rows())
	for row, a := range ratios {
		b := baselines[row].limits
		switch {
		case baseline.Rows[row] && !math.IsNaN(a.Estimate):
			ratios[row] = limits{1, 1, 1}
		case b.Low <= 0:
			ratios[row] = a.divide(b)
			notes[row] = append(evidence.CaveatNotes(unbounded), remark)
		case evidence.OfKind(difference.Notes(row), evidence.Tails, evidence.Unpaired) != nil:
			ratios[row] = a.divide(b) // such limits do not show the correlation; rare ones also cover unsampled causes
		default:
			ratios[row] = pairedRatio(a, b, differences[row])
		}
	}
	label := colname.Suffixed(frame.Must(f.Column(sources[0])).Heading().Words, "_ratio")
	like := frame.Column{Name: name, Meta: frame.Meta{Meaning: sources[0] + " as a multiple of the baseline's",
		Method: "ratio of paired means, 95 %: Fieller's limits, from their intervals and that of the difference"}}
	role.Kind = frame.RoleEstimate
	f = withEstimates(f, like.WithRole(role).WithLabel(label), ratios, sources...)
	return f.WithNotes(func(row int) []frame.Note { return notes[row] }, name), nil
}

// countDistinctRows counts the combinations of some columns, or returns 0 if the table lacks one.
func countDistinctRows(f frame.Frame, columns ...string) int {
	if groups, err := f.GroupBy(columns...); err == nil {
		return groups.Len()
	}
	return 0
}

// A baselineMean is the estimate in a baseline's row.
type baselineMean struct {
	limits
	isExact      bool           // it is 0 by construction
	hasRecording bool           // its limits include the error of a recording
	cell         *recorded.Cell // nil unless the table stores the numbers behind that error
}

// findBaselines returns a mean in the baseline of each row of f. The column difference says which rows are baselines.
func findBaselines(f, unfiltered frame.Frame, mean, difference string) ([]baselineMean, error) {
	varied := frame.Must(f.Column(difference)).Role().BaselineColumn
	if readRate(f, mean) == nil || readRate(f, difference) == nil || !f.Has(varied) {
		return nil, errors.New("it needs the mean and its difference to one baseline, both with limits")
	}
	parameters := pairingParameters(f, varied)
	if varied == "algorithm" && countDistinctRows(f, "algorithm", "n") != countDistinctRows(f, "algorithm") {
		parameters = listParameters(f, varied) // n was swept
	}
	byKey := map[string]baselineMean{}
	for _, table := range []frame.Frame{unfiltered, f} {
		means := readEstimates(table, mean)
		if _, err := table.Select(append([]string{difference}, parameters...)...); err != nil || means == nil {
			continue
		}
		isBaseline, c := evidence.BaselineOf(table, difference).Rows, frame.Must(table.Column(mean))
		for row, key := range rowKeys(table, difference, parameters) {
			if isBaseline[row] {
				b := baselineMean{means[row], evidence.IsExact(c, row), recorded.IsIn(c, row), nil}
				if cell, ok := recorded.At(table, c, row); ok {
					b.cell = &cell
				}
				byKey[key] = b
			}
		}
	}
	var baselines []baselineMean
	for _, key := range rowKeys(f, difference, parameters) {
		b, found := byKey[key]
		if !found {
			return nil, fmt.Errorf("a row lacks its baseline, %s; select the column before removing rows",
				evidence.BaselineOf(f, difference).Name)
		}
		baselines = append(baselines, b)
	}
	return baselines, nil
}

// BaselinesFor returns the rows of unfiltered that may be the baseline of a row of f. They are all that
// [WithNormalised] needs of it.
func BaselinesFor(f, unfiltered frame.Frame) frame.Frame {
	var roles []frame.Role
	for _, c := range evidence.Columns(unfiltered) {
		if role := c.Role(); role.Kind == frame.RoleDifference && unfiltered.Has(role.BaselineColumn) {
			roles = append(roles, frame.Role{BaselineColumn: role.BaselineColumn, BaselineCell: role.BaselineCell})
		}
	}
	isNeeded := make([]bool, unfiltered.Rows())
	for _, role := range sliceutil.Distinct(roles) {
		shared := sliceutil.Where(pairingParameters(f, role.BaselineColumn), unfiltered.Has)
		own, others := columnsNamed(f, shared), columnsNamed(unfiltered, shared)
		isWanted := map[string]bool{}
		for row := range f.Rows() {
			isWanted[evidence.RowKey(own, row)] = true
		}
		varied := frame.Must(unfiltered.Column(role.BaselineColumn))
		for row := range isNeeded {
			if varied.Text(row) == role.BaselineCell && isWanted[evidence.RowKey(others, row)] {
				isNeeded[row] = true
			}
		}
	}
	if !slices.Contains(isNeeded, true) {
		return frame.Frame{}
	}
	return frame.Must(unfiltered.Mask(isNeeded))
}

// pairingParameters returns the parameters in which a row always agrees with its baseline, which has another value of
// the parameter varied. Each algorithm may have its own default for n.
func pairingParameters(f frame.Frame, varied string) []string {
	if varied == "algorithm" {
		return listParameters(f, varied, "n")
	}
	return listParameters(f, varied)
}

func columnsNamed(f frame.Frame, names []string) []frame.Column {
	return sliceutil.Map(names, func(name string) frame.Column { return frame.Must(f.Column(name)) })
}

// pairedRatio returns a/b, given their difference d on the same seeds. As in Fieller's theorem, r is a limit if the
// interval of a - r*b ends at 0. Its variance is (1-r)*Var(a) + r*(r-1)*Var(b) + r*Var(d), so the ratio excludes 1 when
// the difference excludes 0. The correlation is unknown if a mean has very few events, or other trials than d.
func pairedRatio(a, b, d limits) limits {
	ratio := a.divide(b)
	isPaired := math.Abs(a.Estimate-b.Estimate-d.Estimate) <= 1e-9*(a.Estimate+b.Estimate)
	hasEvents := a.Low > a.Estimate/3 && b.Low > b.Estimate/3 // about six
	if !isPaired || !hasEvents {
		return ratio
	}
	// roots solves for r, given the half-widths on one side. The intervals of few events are skewed, so the variance
	// that is subtracted comes from the narrower side.
	roots := func(wa, wb, wd float64, belowOne bool) (lower, upper float64) {
		if belowOne {
			wb = min(b.Estimate-b.Low, b.High-b.Estimate)
		} else {
			wa = min(a.Estimate-a.Low, a.High-a.Estimate)
		}
		va, vb, most := float64(wa*wa), float64(wb*wb), float64(wa*wb)
		covariance := max(-most, min(most, (va+vb-float64(wd*wd))/2))
		p, q := float64(b.Estimate*b.Estimate)-vb, float64(a.Estimate*b.Estimate)-covariance
		s := float64(a.Estimate*a.Estimate) - va
		root := q + math.Sqrt(max(0, float64(q*q)-float64(p*s)))
		return s / root, root / p
	}
	ratio.Low, _ = roots(a.Estimate-a.Low, b.High-b.Estimate, d.Estimate-d.Low, d.Low < 0)
	_, ratio.High = roots(a.High-a.Estimate, b.Estimate-b.Low, d.High-d.Estimate, d.High < 0)
	return ratio
}
