package locks

import (
	"cmp"
	"errors"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/protocol"
	"fence/internal/input/filename"
	"fence/internal/timetext"
	"fence/internal/usererr"
)

// A recording of pauses or outages also says when they come, unless a knob does. The knobs pause-at, pause-every and
// outage-every then default to the value "recorded". So the header of a log says whether its run was a replay.

// anywhere is the default of pause-at for pauses that are not recorded.
const anywhere = "uniform(0.0,1.0)"

// pauseTiming returns the knob that says when pauses come, and its default for pauses that are not recorded.
func pauseTiming(hasLead bool) (knob, usual string) {
	if hasLead {
		return "pause-every", "0s"
	}
	return "pause-at", anywhere
}

// addRecordedDefaults lets the recordings of a setting say when their faults come.
func addRecordedDefaults(defaults map[string]string, s protocol.Setting, hasLead bool) {
	if s.Lesson == nil { // the expectations of a stored lesson rely on a pause in each hold
		timing, usual := pauseTiming(hasLead)
		for _, key := range slices.Sorted(maps.Keys(s.Knobs)) {
			process, isPause := strings.CutSuffix(key, "pause")
			switch {
			case !isPause || process != "" && !strings.HasSuffix(process, "."):
			case protocol.NamesFile(s.Knobs[key]):
				defaults[process+timing] = recorded.Times
			case protocol.NamesFile(s.Knobs["pause"]):
				defaults[process+timing] = usual
			}
		}
	}
	every := s.Knobs["outage-every"]
	isUncounted := protocol.NamesFile(s.Knobs["outage"]) && s.Knobs["outages"] == ""
	if isUncounted || every == recorded.Times {
		defaults["outage-every"] = cmp.Or(every, recorded.Times)
		defaults["outages"] = strconv.Itoa(mostFaults)
	}
}

// recordedFaults are pauses or outages that come as their recording says. The zero value has none.
type recordedFaults struct {
	lengths dist.Dist
	replay  dist.Replay // zero if the recording has no times; the faults then come independently at the rate
	rate    float64     // per second of running time
}

// readRecorded returns the faults of the knob pause or outage, if the value of the knob timing is "recorded".
// If merges is true, adjacent faults count as one.
func (n nodeKnobs) readRecorded(knob, timing string, merges bool) (recordedFaults, error) {
	if n.value(timing) != recorded.Times || !n.has(knob) {
		return recordedFaults{}, nil
	}
	d, err := n.setting.ParseDist(knob, n.value(knob))
	if err != nil {
		return recordedFaults{}, err
	}
	if d.Rate() == 0 {
		return recordedFaults{}, usererr.Parameter(n.key(knob)).Errorf("%s: %w", filename.RecordedIn(n.value(knob)),
			noRateError(d, knob, timing))
	}
	if merges {
		d = d.Merged()
	}
	var r recordedFaults
	r.lengths, r.rate = n.setting.ResampledRated(d)
	r.replay = r.lengths.Replay()
	if !r.replay.IsZero() {
		r.rate = r.replay.Rate()
	}
	return r, nil
}

// noRateError says why the lengths of a knob give no rate, and how the knob timing can give one.
func noRateError(lengths dist.Dist, knob, timing string) error {
	remedy := "set " + timing + ", as in " + timing + "=exp(10m)"
	switch timing {
	case "pause-at":
		remedy = "set pause-at=" + anywhere + " for one pause in every hold"
	case "outage-every":
		remedy += ", and outages unless lead is set"
	}
	if lengths.Recordings() == nil {
		return errors.New("this is no recording, so it has no recorded times; " + remedy)
	}
	return errors.New(recorded.WhyNoRate(lengths, knob) + remedy)
}

// readRecordedPauses completes the options of a client.
func (o *options) readRecordedPauses(n nodeKnobs) error {
	timing, _ := pauseTiming(o.lead > 0)
	// A simulated client would renew its lease in a gap of a few milliseconds, which a real one does not.
	pauses, err := n.readRecorded("pause", timing, o.renew.isSet())
	if err != nil {
		return err
	}
	if hold := o.meanHold(); o.lead == 0 && !pauses.replay.IsZero() && pauses.replay.Span() < hold {
		return usererr.Parameter(n.key("pause")).Errorf("%s: the recording lasts %s, but must be at least as long as "+
			"a mean hold of %s; record for longer", filename.RecordedIn(n.value("pause")),
			timetext.Rounded(pauses.replay.Span()), timetext.Rounded(hold))
	}
	o.recordedPauses = pauses
	return nil
}

// meanHold returns the mean running time of a hold without lead.
func (o *options) meanHold() time.Duration { return o.work.Mean() + o.gap*time.Duration(o.writes) }

// exposure implements [leadership.Reader.Exposure].
func exposure(s protocol.Setting) (hold, total time.Duration) {
	for _, c := range clientsOf(s) {
		if c.has("lead") {
			return 0, c.mean("lead")
		}
		writes, _ := strconv.Atoi(c.value("writes"))
		holds, _ := strconv.Atoi(c.value("holds"))
		own := c.mean("work") + c.mean("gap")*time.Duration(writes)
		hold = max(hold, own)
		total += time.Duration(min(float64(own)*float64(holds), float64(longest-total)))
	}
	return hold, total
}

// isSet reports whether there are any faults.
func (r *recordedFaults) isSet() bool { return r.rate > 0 }

// share returns the time that the faults take per unit of running time.
func (r *recordedFaults) share() float64 {
	if !r.replay.IsZero() {
		return r.replay.Stopped() / float64(r.replay.Running())
	}
	return float64(r.rate * r.lengths.Mean().Seconds())
}

// trueRate returns the number of faults per second of true time.
func (r *recordedFaults) trueRate() float64 { return r.rate / (1 + r.share()) }

// random yields the offset and the length of each fault in a random stretch of some running time.
func (r *recordedFaults) random(running time.Duration, s *dist.Stream) iter.Seq2[time.Duration, time.Duration] {
	if !r.replay.IsZero() {
		return r.replay.Random(running, s)
	}
	return func(yield func(offset, length time.Duration) bool) {
		for at := s.Exponential() / r.rate; at < running.Seconds(); at += s.Exponential() / r.rate {
			if !yield(time.Duration(at*1e9), r.lengths.Draw(s)) {
				return
			}
		}
	}
}

// drawPauses returns the pauses of a hold that runs for some time.
func (r *recordedFaults) drawPauses(running time.Duration, s *dist.Stream) (pauses []pause) {
	for offset, length := range r.random(running, s) {
		if length > 0 {
			pauses = append(pauses, pause{offset, min(length, longest)})
		}
		if len(pauses) == mostEvents { // the run ends at its limit before it needs more
			break
		}
	}
	return pauses
}
