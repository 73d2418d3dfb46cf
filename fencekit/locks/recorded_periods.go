package locks

import (
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/leadership"
	"fence/fencekit/trace"
)

// This file places recorded faults in the true time of a run.

// drawRecorded is like drawRecurring for recorded faults in a run with lead. It returns at most count periods.
func (w *world) drawRecorded(label string, r *recordedFaults, count int) []trace.Span {
	if r.replay.IsZero() {
		meanGap := time.Duration(min(1e9/r.rate, float64(100*longest)))
		every := dist.Must(dist.Exponential(max(1, meanGap)))
		return w.drawRecurring(recurrence{label, every, r.lengths, count}, w.leadEnd())
	}
	// The position is that at the end of the added warm-up, so that all designs measure the same faults.
	start := w.addedWarmUp()
	host := dist.NewStream(w.seed, "recorded host")
	phase := dist.NewStream(w.seed, label+" phase")
	position := drawHost(r.replay, &host).drawPosition(&phase)
	before := dist.NewStream(w.seed, label+" before")
	after := dist.NewStream(w.seed, label)
	periods := slices.Concat(position.periodsBefore(start, &before), position.periodsAfter(start, w.leadEnd(), &after))
	return periods[:min(len(periods), count)]
}

// A position is a point in the true time of a replay. The replay keeps that point's host.
type position struct {
	replay  dist.Replay
	instant time.Duration // of running time
	fault   int           // the index of the fault that is under way, or -1
	spent   time.Duration // of that fault
}

// A replayPart is the part of a replay that belongs to one host, or to all.
type replayPart struct {
	replay     dist.Replay
	from, to   time.Duration // its instants
	first, end int           // the indices of its faults
	stopped    float64       // their total length in nanoseconds
}

// drawHost returns a host, with a probability in proportion to its true time. All clients of a run draw the same one.
// On unlike hosts, the lead would drift to the calmest, and the rates would fall with the length of the run.
func drawHost(replay dist.Replay, s *dist.Stream) replayPart {
	all := replayPart{replay, 0, replay.Running(), 0, len(replay.Lengths()), replay.Stopped()}
	host := replayPart{replay: replay}
	host.from, host.to, host.first, host.end = replay.Host(all.drawPosition(s).instant)
	if host.end-host.first == all.end {
		host.stopped = all.stopped
		return host
	}
	for _, length := range replay.Lengths()[host.first:host.end] {
		host.stopped += float64(length)
	}
	return host
}

// drawPosition returns a random point in true time, so that the rates of a run do not depend on its length.
func (p replayPart) drawPosition(s *dist.Stream) position {
	running := p.to - p.from
	at := float64(s.Float64()*(float64(running)+p.stopped)) - float64(running)
	for i := p.first; i < p.end && at >= 0; i++ {
		length := float64(p.replay.Lengths()[i])
		if at < length {
			return position{p.replay, p.replay.Instant(i), i, time.Duration(at)}
		}
		at -= length
	}
	return position{p.replay, p.from + time.Duration(s.Uint64n(uint64(running))), -1, 0}
}

// periodsAfter returns the faults that begin before end, if the position is reached at the time start. They include
// those at the position's own instant, of which the first may have begun before start.
func (p position) periodsAfter(start, end time.Duration, s *dist.Stream) (periods []trace.Span) {
	shift := start - p.spent - p.earlierAtInstant() // from running time to true time
	for i, offset := range p.replay.Stretch(p.replay.StartBefore(p.instant, 0), end-start) {
		from := offset + shift
		if from >= end {
			break
		}
		length := p.replay.Lengths()[i]
		if offset > 0 { // a probe must not move the position
			length = p.replay.Draw(i, s)
		}
		length = min(length, longest)
		if length > 0 && from+length > 0 {
			periods = append(periods, trace.Span{From: max(0, from), To: from + length})
		}
		shift += length
	}
	return periods
}

// periodsBefore returns the faults between time 0 and those of periodsAfter.
func (p position) periodsBefore(start time.Duration, s *dist.Stream) (periods []trace.Span) {
	running := start - p.spent - p.earlierAtInstant() // at most this much of it precedes the instant
	if running <= 0 {
		return nil
	}
	var faults []pause
	for i, offset := range p.replay.Stretch(p.replay.StartBefore(p.instant, running), running) {
		faults = append(faults, pause{offset, min(p.replay.Draw(i, s), longest)})
	}
	var later time.Duration // the total length of the faults between one and the instant
	for _, fault := range slices.Backward(faults) {
		to := fault.at - later
		if to <= 0 {
			break
		}
		if fault.lasts > 0 {
			periods = append(periods, trace.Span{From: max(0, to-fault.lasts), To: to})
		}
		later += fault.lasts
	}
	slices.Reverse(periods)
	return periods
}

// earlierAtInstant returns the total length of the faults that precede the one under way without a gap.
func (p position) earlierAtInstant() (total time.Duration) {
	for i := p.fault - 1; i >= 0 && p.replay.Instant(i) == p.instant; i-- {
		total += min(p.replay.Lengths()[i], longest)
	}
	return total
}

// drawRecordedOutages returns the outages of a run without lead. They last no longer than the run may.
func (w *world) drawRecordedOutages() (periods []trace.Span) {
	stream := dist.NewStream(w.seed, "outage")
	var shift time.Duration // from running time to true time
	for offset, length := range w.recordedOutages.random(w.busyTime(), &stream) {
		from := offset + shift
		if from >= w.until || len(periods) == w.outages {
			break
		}
		length = min(length, w.until-from)
		if length > 0 {
			periods = append(periods, trace.Span{From: from, To: from + length})
		}
		shift += length
	}
	return periods
}

// busyTime returns a generous bound on the time outside outages that the clients of a run without lead need. Each
// outage keeps the run going, so drawing them up to until would fill the log with hours in which nothing else happens.
func (w *world) busyTime() time.Duration {
	clients := w.of[:w.clients]
	losesMessages := w.hasLoss || slices.ContainsFunc(clients, func(o *options) bool { return o.lose != "none" })
	if w.hasFunctions || losesMessages { // the knobs give no bound
		return w.until
	}
	seconds := leadership.LastFaultEnd(w.script).Seconds() + float64(float64(w.failovers)*w.failoverTakes.Seconds())
	for _, o := range w.of {
		seconds += o.suspend.Seconds()
	}
	for i, o := range clients {
		// At worst, the turns follow each other, and each ends with a lease that runs out.
		handover := o.lease.fixed + o.lockDelay.fixed + o.tick + o.look.Mean() + o.meanTimeout() + 4*o.delay.Mean()
		for _, t := range w.drawTurns(i) {
			seconds += (handover + o.gap*time.Duration(o.writes)).Seconds() + t.seconds()
		}
	}
	const margin = 2
	return time.Duration(min(float64(margin*seconds*1e9), float64(w.until)))
}
