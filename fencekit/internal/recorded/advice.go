package recorded

import (
	"math"

	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/durationtable"
	"fence/fencekit/interval"
	"fence/internal/arith"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// This file finds the recording that makes an interval wide.

const recordLonger = "record for longer"

// TooShort returns the caveat of a cell whose interval is wide because of the recordings. Its size is about the factor
// by which they widen it, so that a table names only the worst recording.
func (c Cell) TooShort() evidence.Caveat {
	caveat := c.blame
	if c.plan != nil {
		caveat = c.plan.blame(c)
	}
	if caveat.Fact == "" {
		caveat = blaming("a recording", recordLonger)
	}
	const most = 1e6
	low, high := c.Limits()
	caveat.Size = most
	if factor := (high - low) / (c.High - c.Low); factor < most {
		caveat.Size = arith.RoundUp(max(1, factor), 1)
	}
	return caveat
}

func blaming(recording, remedy string) evidence.Caveat {
	return evidence.Caveat{Kind: evidence.ShortRecording, Remedy: remedy,
		Fact: "some intervals are wide because " + recording + " is short, and more trials would hardly narrow them"}
}

// blame names the recording that widens a cell's interval most, and says what to do about it.
func (p *Plan) blame(c Cell) evidence.Caveat {
	widest, distance := p.widestIn(c)
	ofSections := float64(interval.Normal(level) * math.Sqrt(c.variance(c.varianceOverTrials())))
	if ofSections > distance && len(p.recordings) > 1 { // a section cuts all recordings at once
		names := sliceutil.Distinct(sliceutil.Map(p.recordings, Use.name))
		return blaming(textutil.Few(names, 3, "or"), recordLonger)
	}
	// A fit says little about an event that the recording has seen a few dozen times.
	const mostSections = 3
	isRare := widest.Share > 0 && ofSections < mostSections*distance
	if widest.IsFitted() {
		return blaming("the fitted recording "+widest.name(), recordLonger)
	}
	if !isRare || !widest.CanBeFitted() {
		return blaming(widest.name(), recordLonger)
	}
	fit := filename.AsFit(durationtable.FileText(widest.name(), widest.Column))
	return blaming(widest.name(), recordLonger+", or use "+fit)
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
