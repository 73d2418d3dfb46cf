package recorded

import (
	"math"

	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/durationtable"
	"fence/fencekit/interval"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// This file finds the recording that makes an interval wide.

const recordLonger = "record for longer"

// TooShort returns the caveat of a cell whose interval is wide because of the recordings.
func (c Cell) TooShort() evidence.Caveat {
	caveat := evidence.Caveat{
		Kind:   evidence.ShortRecording,
		Fact:   "the intervals are wide because the recording is short, and more trials would hardly narrow them",
		Remedy: c.remedy,
	}
	if c.plan != nil {
		caveat.Remedy = c.plan.remedyFor(c)
	}
	if caveat.Remedy == "" {
		caveat.Remedy = recordLonger
	}
	return caveat
}

// remedyFor names the recording that widens a cell's interval most, and says what to do about it.
func (p *Plan) remedyFor(c Cell) string {
	widest, distance := p.widestIn(c)
	z := interval.Normal(level)
	ofSections := float64(z * math.Sqrt(c.variance(c.varianceOverTrials())))
	if ofSections > distance && len(p.recordings) > 1 { // a section cuts all recordings at once
		names := sliceutil.Distinct(sliceutil.Map(p.recordings, Use.name))
		return "at least one of " + textutil.Few(names, 3, "and") + " is too short, so " + recordLonger
	}
	remedy := widest.name() + " is too short, so " + recordLonger
	// A fit says little about an event that the recording has seen a few dozen times.
	const mostSections = 3
	if widest.Share > 0 && !widest.IsFitted() && ofSections < mostSections*distance && widest.CanBeFitted() {
		remedy += ", or use " + filename.AsFit(durationtable.FileText(widest.name(), widest.Column))
	}
	return remedy
}

// widestIn returns the recording whose probes or fit move a limit of the cell farthest, and that distance.
func (p *Plan) widestIn(c Cell) (widest Use, distance float64) {
	widest = p.recordings[0]
	effects := c.effects
	var heavy []interval.Interval
	if c.fit != nil {
		heavy = c.fit.heavy
	}
	for _, run := range p.Runs {
		var moved float64
		switch run.kind {
		case probeRun:
			moved = ofProbe(math.Abs(effects[0]))
			effects = effects[1:]
		case heavyRun:
			moved = math.Abs(heavy[0].Estimate - c.Value)
			heavy = heavy[1:]
		}
		if moved > distance {
			widest = p.recordings[run.recording]
			distance = moved
		}
	}
	return widest, distance
}

// name returns the name of the file. Results are shared, so it leaves out the folders of an absolute path.
func (u Use) name() string { return filename.Recorded(u.Name) }
