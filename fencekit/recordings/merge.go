package recordings

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/durationtable"
	"fence/internal/arith"
)

// MinGap is the least time between two stops in which a process gets anything done. A JVM with a full heap ran for 3 to
// 15 ms between its collections, and its thread that renews a lease sent nothing in seven seconds.
const MinGap = 50 * time.Millisecond

// A Stretch is a stop, or several with less than [MinGap] between them.
type Stretch struct {
	At, Length time.Duration // with the gaps
	Count      int64         // see [Stop]
	Stops      int           // how many were merged
}

// Stretches merges adjacent stops, whose lengths the function gives. Gaps add up where the stops between them are
// shorter still: a process that is stopped for 2 ms in every 30 ms works as usual.
func (s *Stops) Stretches(length func(*Stop) time.Duration) iter.Seq[Stretch] {
	return func(yield func(Stretch) bool) {
		var last Stretch
		var ahead time.Duration // by how much the process has lately run more than it stood still
		for i := range s.Stops {
			p := &s.Stops[i]
			next := Stretch{p.At, length(p), p.Count, 1}
			ahead += max(0, next.At-last.At-last.Length)
			if i > 0 && s.Timed && ahead < MinGap {
				last.Length = max(last.Length, arith.Plus(next.At-last.At, next.Length))
				last.Stops++
				ahead = max(0, ahead-next.Length)
				continue
			}
			if i > 0 && !yield(last) {
				return
			}
			last, ahead = next, 0
		}
		if len(s.Stops) > 0 {
			yield(last)
		}
	}
}

// source completes a reading for a distribution. Its processes follow each other, and their running times add up.
func (r *reading) source() dist.Source {
	if r.processes == nil {
		starts := r.merge()
		return dist.Source{Recording: r.Recording, Remark: strings.Join(r.allRemarks(), "; "), Steps: r.steps,
			Omitted: r.omitted, Starts: starts}
	}
	s := dist.Source{Recording: dist.Recording{Name: r.Name, Column: r.Column}}
	for _, p := range r.processes {
		s.Starts = append(s.Starts, p.merge()...)
		s.Durations = append(s.Durations, p.Durations...)
		s.Hosts = append(s.Hosts, slices.Repeat([]string{p.label}, len(p.Durations))...)
		s.Recorded = arith.Plus(s.Recorded, p.Recorded)
		s.Omitted = append(s.Omitted, p.omitted...)
	}
	if len(s.Starts) < len(s.Durations) {
		s.Starts = nil
	}
	remarks := r.processes[0].allRemarks()
	if r.processes[0].ofProcess {
		const text = "%s has %d processes, whose running times are added together"
		remarks = slices.Insert(remarks, 0, fmt.Sprintf(text, r.Name, len(r.processes)))
	}
	s.Remark = strings.Join(remarks, "; ")
	return s
}

// merge puts the durations into the order of time, and returns their starts. If they are pauses, it merges adjacent ones.
func (r *reading) merge() (starts []time.Duration) {
	if r.times.At == nil {
		return nil
	}
	if slices.Contains(r.dates, 0) {
		r.dates = nil
	}
	s := r.ordered()
	s.Timed = r.ofProcess // requests and jobs may overlap
	var lengths []time.Duration
	var gaps time.Duration // that are now within pauses, and so no running time
	for each := range s.Stretches(func(p *Stop) time.Duration { return p.Most }) {
		lengths, starts = append(lengths, each.Length), append(starts, r.dated(s.Origin+each.At))
		gaps += each.Length
	}
	for _, d := range r.Durations {
		gaps -= d
	}
	if len(lengths) < len(r.Durations) {
		r.remark("pauses less than %v apart are merged, which leaves %d of %d", MinGap, len(lengths), len(r.Durations))
	}
	if 0 < gaps && gaps < r.Recorded {
		r.Recorded -= gaps
	}
	r.Durations = lengths
	return starts
}

// dated converts an uptime to a time since 1970, by a line near it that has both. It returns any other time as it is.
func (r *reading) dated(at time.Duration) time.Duration {
	if len(r.dates) == 0 || len(r.dates) != len(r.times.At) {
		return at
	}
	i, _ := slices.BinarySearch(r.times.At, at)
	i = min(i, len(r.dates)-1)
	end := r.times.At[i]
	if r.times.Side == durationtable.Start {
		end += r.Durations[i]
	}
	return at + r.dates[i] - end
}
