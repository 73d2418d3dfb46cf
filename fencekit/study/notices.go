package study

import (
	"fence/plots"
)

// notingUnevenTimes returns the figure's table, with a remark if timestamps are drawn as categories.
func (f Figure) notingUnevenTimes() Table {
	const remark = "the timestamps are drawn at equal distances, whatever the time between them"
	switch isOnX := f.x.column.HasTimes(); {
	case f.chart == curveChart && isOnX && !f.x.isClock:
		if err := f.x.column.CheckDateOrder(); err != nil {
			return f.t.noting(remark + ", because " + err.Error())
		}
		return f.t.noting(remark + "; for a time axis, write all of them with a date, and all or none with a zone")
	case f.chart == barChart && isOnX, f.chart == heatmapChart && (isOnX || f.y.column.HasTimes()):
		return f.t.noting(remark)
	}
	return f.t
}

// warnOfDrawing prints what a saved figure lacks or guesses, since few read its caption before they use it.
func (f Figure) warnOfDrawing(made plots.Figure) {
	warn(f.overriddenStyles())
	var method, remedy string
	for _, chart := range f.charts() {
		switch {
		case chart.labelPoints:
			method, remedy = "LabelPoints", "name fewer points"
		case chart.numbers != nil && *chart.numbers && method == "":
			method, remedy = "Numbers", "select fewer rows"
		}
		if chart.chart == curveChart && !chart.points {
			if o := chart.order(); o.isGuess {
				warn([]string{"Plot: the points are joined in the order of " + o.along + ", which is a guess; " +
					"to choose the order, use Along"})
			}
		}
	}
	if method == "" {
		return
	}
	made.Alt = "" // Words then returns only its remarks on what did not fit
	if _, _, remarks := made.Words(); remarks != "" {
		warn([]string{method + ": " + remarks + " Enlarge the figure, or " + remedy + "."})
	}
}
