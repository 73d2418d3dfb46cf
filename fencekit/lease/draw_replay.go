package lease

import (
	"time"

	"fence/fencekit/dist"
)

// Replay returns the recording of which each hold meets a random stretch. It is zero, and pauses are drawn
// independently, unless Pause is a recording with times and PauseRate is that recording's own rate.
func (p *Params) Replay() dist.Replay {
	replay := p.Pause.Replay()
	if replay.IsZero() || p.Sources&Pauses == 0 || p.PauseRate != replay.RecordedRate() {
		return dist.Replay{}
	}
	return replay
}

// pausesPerSecond returns the number of pauses in a second of running time, if they have a rate. PauseRate counts
// adjacent pauses as one, and a replay does not.
func (p *Params) pausesPerSecond() float64 {
	if replay := p.Replay(); !replay.IsZero() {
		return replay.Rate()
	}
	return p.PauseRate
}

// MeanRunning returns the mean running time of a hold: its work and its gaps.
func (p *Params) MeanRunning() time.Duration {
	return p.Work.Of(p.Lease).MeanUpTo(Longest) + p.Gap*time.Duration(p.Writes)
}

// A replayer draws the pauses of holds from a recording.
type replayer struct {
	dist.Replay
	totals *dist.Totals // nil unless the pauses between two checks or sends are drawn as one
	met    []int        // the index in the recording of each pause of the latest hold
}

// manyPauses is the mean number of pauses per write from which their totals are faster than the pauses themselves.
const manyPauses = 4

// begin prepares the replay of a schedule. If maySum is true, it may draw several pauses as one.
func (r *replayer) begin(p *Params, maySum bool) {
	replay := p.Replay()
	if replay == r.Replay {
		return
	}
	r.Replay = replay
	r.totals = nil
	if !maySum || replay.IsZero() {
		return
	}
	if float64(replay.Rate()*p.MeanRunning().Seconds()) > float64(manyPauses*p.Writes) {
		r.totals = replay.Totals(bounded(p.Work.Of(p.Lease).Max()) + p.Gap*time.Duration(p.Writes))
	}
}

// draw appends the pauses of a random stretch to the schedule, and returns their total length.
func (r *replayer) draw(s *Schedule, a *Attempt, stream *dist.Stream) time.Duration {
	running := a.running(s.Params)
	start := r.DrawStart(running, stream)
	if r.totals != nil {
		return r.drawTotals(s, a, start)
	}
	return r.drawFrom(s, start, running, stream)
}

// drawFrom appends the pauses of a stretch to the schedule, and returns their total length.
func (r *replayer) drawFrom(s *Schedule, start dist.Start, running time.Duration, stream *dist.Stream) time.Duration {
	total := time.Duration(0)
	r.met = r.met[:0]
	for i, at := range r.Stretch(start, running) {
		length := min(r.Draw(i, stream), Longest-total) // Validate limits the total
		s.pauses = append(s.pauses, Pause{at, length})
		r.met = append(r.met, i)
		total += length
		if total == Longest {
			break
		}
	}
	return total
}

// drawTotals appends one pause for each part of the work and each gap, with the total of the pauses in it. It returns
// their sum. Every check and send then has the time that the single pauses would give it.
func (r *replayer) drawTotals(s *Schedule, a *Attempt, start dist.Start) (total time.Duration) {
	p := s.Params
	h := holding{a: a, writes: p.Writes}
	from := time.Duration(0)
	for i := range p.Writes {
		check := h.share(i+1) + time.Duration(i)*p.Gap
		for _, to := range [...]time.Duration{check, check + p.Gap} {
			upToHere := bounded(r.totals.Within(start, to))
			if upToHere > total {
				s.pauses = append(s.pauses, Pause{from, upToHere - total})
			}
			from = to
			total = upToHere
		}
	}
	return total
}
