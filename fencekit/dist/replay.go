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

// Instant returns the instant at which the i-th pause begins.
func (r Replay) Instant(i int) time.Duration { return r.source.timed.at[i] }

// Lengths returns the recorded lengths, which must not be changed.
func (r Replay) Lengths() []time.Duration { return r.source.Durations }

// Draw returns the length that the i-th pause has this time. It is the recorded one, unless a probe replaces it.
func (r Replay) Draw(i int, s *Stream) time.Duration {
	if r.probe != nil && s.Float64() < r.probeShare {
		return r.probe.Draw(s)
	}
	return r.source.Durations[i]
}

// DrawInstant returns a random instant.
func (r Replay) DrawInstant(s *Stream) time.Duration {
	return time.Duration(s.Uint64n(uint64(r.Running())))
}

// Random yields the offset and the length of each pause in a random stretch of some running time.
func (r Replay) Random(running time.Duration, s *Stream) iter.Seq2[time.Duration, time.Duration] {
	return func(yield func(offset, length time.Duration) bool) {
		for i, offset := range r.Stretch(r.DrawInstant(s), 0, running) {
			if !yield(offset, r.Draw(i, s)) {
				return
			}
		}
	}
}

// Stretch yields the index and the offset of each pause in a stretch of some running time. The stretch has an instant
// at the offset before. If it is longer than the recording of that instant's host, it meets the same pauses again.
func (r Replay) Stretch(instant, before, running time.Duration) iter.Seq2[int, time.Duration] {
	return func(yield func(index int, offset time.Duration) bool) {
		t := r.source.timed
		host := t.hostAt(instant)
		if host.first == host.end {
			return
		}
		lap := host.to - host.from
		start := instant
		if before > 0 {
			start -= before % lap
		}
		if start < host.from {
			start += lap
		}
		for i := t.countBefore(start); ; i++ {
			if i == host.end {
				i = host.first
				start -= lap
			}
			offset := t.at[i] - start
			if offset >= running || !yield(i, offset) {
				return
			}
		}
	}
}
