package dist

import (
	"iter"
	"time"
)

// A Replay gives the pauses of a recording at their recorded distances. The zero Replay has none.
//
// Its times are running times, which exclude the pauses. An instant is a duration below [Replay.Running].
type Replay struct {
	source *Source

	// A probe replaces a share of the lengths; see [Dist.Substituted].
	probe      *Dist
	probeShare float64
}

// Replay returns the replay of the pauses as they were logged. It is zero unless d is a recording that has times and
// a length. For a lease that is renewed, use the replay of [Dist.Merged].
func (d *Dist) Replay() Replay {
	isProbe := d.mix != nil && d.mix.substituted > 0
	source := d.rec
	if isProbe {
		source = d.mix.parts[0].of.rec
	}
	if source == nil || source.timed == nil {
		return Replay{}
	}
	if isProbe {
		return Replay{source, &d.mix.parts[1].of, substitutedShare(d.mix.substituted, source.Durations)}
	}
	return Replay{source: source}
}

// Merged returns d with each of its recordings replaced by its [Source.Merged]. It draws the same lengths as d.
func (d Dist) Merged() Dist {
	return d.withRecordings(func(logged Dist) Dist {
		return Dist{kind: empirical, rec: logged.rec.merged()}
	})
}

// Untimed returns d without the times of its recordings, so that it has no replay. It draws the same lengths as d.
func (d Dist) Untimed() Dist {
	return d.withRecordings(func(timed Dist) Dist {
		source := *timed.rec
		source.timed = nil
		return Dist{kind: empirical, rec: source.summarize()}
	})
}

// IsZero reports whether there is nothing to replay.
func (r Replay) IsZero() bool { return r.source == nil }

// Running returns the running time of all hosts.
func (r Replay) Running() time.Duration { return r.source.timed.length() }

// Span returns the running time after which the replay repeats itself. With several hosts it is the mean of their
// running times, each weighted by itself. A section has the span of the whole recording.
func (r Replay) Span() time.Duration { return r.source.timed.span }

// Rate returns the number of pauses per second of running time.
func (r Replay) Rate() float64 { return float64(len(r.source.Durations)) / r.Running().Seconds() }

// Stopped returns the total length of the recorded pauses in nanoseconds. It is a float, because it may overflow.
func (r Replay) Stopped() float64 { return r.source.summary.logged }

// RecordedRate returns the [Dist.Rate] of the recording, which counts adjacent pauses as one.
func (r Replay) RecordedRate() float64 { return r.source.merged().Rate() }

// Host returns the first instant of the host that an instant belongs to, and the end of that host's running time. The
// host's pauses have the indices from first up to end.
func (r Replay) Host(instant time.Duration) (from, to time.Duration, first, end int) {
	host := r.source.timed.hostAt(instant)
	return host.from, host.to, host.first, host.end
}

// Instant returns the instant at which the i-th pause begins.
func (r Replay) Instant(i int) time.Duration { return r.source.timed.at[i] }

// Lengths returns the recorded lengths, which must not be changed.
func (r Replay) Lengths() []time.Duration { return r.source.Durations }

// Draw returns the length that the i-th pause has this time. It is the recorded one, unless a probe or a fitted
// tail replaces it.
func (r Replay) Draw(i int, s *Stream) time.Duration {
	if r.probe != nil && s.Float64() < r.probeShare {
		return r.probe.Draw(s)
	}
	recorded := r.source.Durations[i]
	if r.source.tail.replaces(recorded) {
		return r.source.tail.drawRanked(recorded, s)
	}
	return recorded
}

// DrawInstant returns a random instant.
func (r Replay) DrawInstant(s *Stream) time.Duration {
	return time.Duration(s.Uint64n(uint64(r.Running())))
}

// A Start is the point of a replay at which a stretch begins. The zero Start begins a stretch without pauses.
type Start struct {
	host *circle
	next int           // the first pause of the stretch, or the host's end
	at   time.Duration // it may lie up to one lap before the host's part
}

// StartBefore returns the start that comes some running time before an instant.
func (r Replay) StartBefore(instant, before time.Duration) Start {
	t := r.source.timed
	host := t.hostAt(instant)
	at := instant
	if before > 0 {
		at -= before % host.lap()
	}
	if at < host.from {
		at += host.lap()
	}
	return Start{host, t.countBefore(at), at}
}

// DrawStart returns the start of a random stretch of some running time. It takes one word from the stream.
func (r Replay) DrawStart(running time.Duration, s *Stream) Start {
	t := r.source.timed
	instant := r.DrawInstant(s)
	if running > t.meanGap {
		return r.StartBefore(instant, 0)
	}
	// Most stretches have no pause, and looking them up in a large recording would cost more than the rest of a hold.
	// Each instant is some offset before its next pause, so the number drawn can encode a pause and an offset instead.
	// All pairs that matter fit into its range, and each has the probability of one instant.
	pauses := time.Duration(len(t.at))
	if instant >= pauses*running {
		return Start{}
	}
	next, offset := int(instant%pauses), instant/pauses
	host := t.hostOf(next)
	if offset >= t.gapBefore(host, next) {
		return Start{}
	}
	return Start{host, next, t.at[next] - offset}
}

// Random yields the offset and the length of each pause in a random stretch of some running time.
func (r Replay) Random(running time.Duration, s *Stream) iter.Seq2[time.Duration, time.Duration] {
	return func(yield func(offset, length time.Duration) bool) {
		for i, offset := range r.Stretch(r.DrawStart(running, s), running) {
			if !yield(offset, r.Draw(i, s)) {
				return
			}
		}
	}
}

// Stretch yields the index and the offset of each pause in a stretch of some running time. If that is longer than the
// recording of its host, it meets the same pauses again.
func (r Replay) Stretch(start Start, running time.Duration) iter.Seq2[int, time.Duration] {
	return func(yield func(index int, offset time.Duration) bool) {
		host := start.host
		if host == nil || host.first == host.end {
			return
		}
		at, origin := r.source.timed.at, start.at
		for i := start.next; ; i++ {
			if i == host.end {
				i = host.first
				origin -= host.lap()
			}
			offset := at[i] - origin
			if offset >= running || !yield(i, offset) {
				return
			}
		}
	}
}
