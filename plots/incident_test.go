package plots_test

import (
	"slices"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
	"fence/plots"
)

func TestIncidentMarksTheClosestCall(t *testing.T) {
	options := logfile.Options{Map: []string{"time=ts", "actor=worker", "event=action", "token=fence"},
		Words: []string{"acquired=grant", "saved=applied"}}
	log := frame.Must(options.Read("../data/incident-checks.csv"))
	isMarked := func() bool {
		figure := frame.Must(plots.Incident(log, frame.Must(audit.Tell(log, 0)), 0))
		return slices.ContainsFunc(frame.Must(figure.Texts()), func(box plots.TextBox) bool {
			return box.Text == "only 700 ms later"
		})
	}
	if isMarked() {
		t.Error("the picture of the damage marks a close call")
	}
	noon := frame.Must(log.Instant("12:00:00"))
	log.Events = slices.DeleteFunc(log.Events, func(e trace.Event) bool { return e.At >= noon })
	if !isMarked() {
		t.Error("the picture of the healthy morning does not mark its closest call")
	}
}
