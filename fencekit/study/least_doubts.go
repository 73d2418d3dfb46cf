package study

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/fencekit/recordings"
	"fence/internal/experiment/postureinfo"
	"fence/internal/experiment/tailcaveat"
	"fence/internal/input/duration"
)

// doubt returns why a row cannot meet the target whatever its limits are, or "".
func (s *search) doubt(row int) string {
	counter, _, _ := strings.Cut(s.condition.Column.Name, "_per_")
	if basis, err := frame.Cell[string](s.t.f, counter+"_basis", row); err == nil && tailcaveat.IsUnreached(basis) {
		return "the trials have " + basis
	}
	if s.exceedsRecording(row) {
		return "the recording is too short to show this rate"
	}
	return ""
}

// exceedsRecording reports whether the target is a rate per hour or year that the recordings of a row are too short to
// prove. More trials only repeat the recorded faults, and say nothing about longer ones.
func (s *search) exceedsRecording(row int) bool {
	counter, period, _ := strings.Cut(s.condition.Column.Name, "_per_")
	if !s.condition.IsUpperBound() || period != "hour" && period != "year" {
		return false
	}
	var unseen float64
	switch {
	case s.t.source != nil:
		unseen = s.t.source.unrecordedPerHour(s.t.f, row, counter)
	case s.t.family != nil:
		unseen = s.t.family.unrecordedPerHour(nb.Must(s.t.f.Take(row)))
	}
	if period == "year" {
		unseen *= duration.MeanYearHours
	}
	return unseen > 0 && !s.condition.Holds(unseen)
}

// unrecordedPerHour bounds the rate of the faults that are longer than any recorded, and can add to a counter in a row.
func (s *source) unrecordedPerHour(f frame.Frame, row int, counter string) float64 {
	k, err := fencekit.ParseCounter(counter)
	if err != nil || s.files == nil && s.decoded == nil {
		return 0
	}
	e, err := s.experimentOf(nb.Must(f.Take(row)))
	if err != nil || postureinfo.Prevents(e.Postures[0], &e.Params, k) {
		return 0
	}
	p := &e.Params
	hold := p.Work.Of(p.Lease).MeanUpTo(p.Lease) + p.Gap
	betweenGrants := max(1, hold, (hold+p.Think.MeanUpTo(p.Horizon))/time.Duration(p.Clients))
	return tailcaveat.BeyondRecordings(p) / betweenGrants.Hours()
}

// unrecordedPerHour is the same for the first row of f. A knob X is drawn once in X-every. Without such a knob, it is
// taken to be drawn once a second, as the delay of a write is by default.
func (s *familySource) unrecordedPerHour(f frame.Frame) (rate float64) {
	_, setting, _ := s.runOf(f) // a row that is no run has no knobs
	for _, knob := range slices.Sorted(maps.Keys(setting.Knobs)) {
		d, err := recordings.Parse(setting.Knobs[knob])
		if err != nil || strings.HasSuffix(knob, "-every") {
			continue
		}
		period, common := time.Second, knob[strings.IndexByte(knob, '.')+1:]
		common = strings.Replace(common, "downtime", "crash", 1)
		every, err := recordings.Parse(cmp.Or(setting.Knobs[knob+"-every"], setting.Knobs[common+"-every"]))
		if err == nil && !every.IsShare() && every.Mean() > 0 {
			period = every.Mean()
		}
		for _, r := range d.Recordings() {
			rate += 3 / float64(len(r.Durations)) / period.Hours()
		}
	}
	return rate
}
