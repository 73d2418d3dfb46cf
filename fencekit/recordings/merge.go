package recordings

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/durationtable"
	"fence/internal/arith"
	"fence/internal/sliceutil"
)

// MinGap is the least time between two stops in which a process gets anything done. A JVM with a full heap ran for 3 to
// 15 ms between its collections, and its thread that renews a lease sent nothing in seven seconds.
const MinGap = 50 * time.Millisecond

// A Stretch is a stop, or several adjacent ones; see [Stops.Stretches].
type Stretch struct {
	At, Length time.Duration // with the gaps
	Count      int64         // see [Stop]
	Stops      int           // how many were merged
}

// Stretches merges adjacent stops, whose lengths the function gives. Each stop earns its length as credit, up to
// [MinGap], and each gap spends it. So a stretch is stopped for most of its length, and a process that is stopped for
// 2 ms in every 30 ms works as usual.
func (s *Stops) Stretches(length func(*Stop) time.Duration) iter.Seq[Stretch] {
	return func(yield func(Stretch) bool) {
		var last Stretch
		var credit time.Duration
		for i := range s.Stops {
			p := &s.Stops[i]
			next := Stretch{p.At, length(p), p.Count, 1}
			credit -= max(0, next.At-last.At-last.Length)
			isAdjacent := s.Timed && credit > 0
			credit = min(MinGap, max(0, credit)+min(next.Length, MinGap))
			if isAdjacent {
				last.Length = max(last.Length, arith.Plus(next.At-last.At, next.Length))
				last.Stops++
				continue
			}
			if i > 0 && !yield(last) {
				return
			}
			last = next
		}
		if len(s.Stops) > 0 {
			yield(last)
		}
	}
}

// source completes a reading for a distribution. Its processes follow each other, and their running times add up.
func (r *reading) source() dist.Source {
	if r.processes == nil {
		s := r.ofOneProcess()
		s.Remark = strings.Join(r.allRemarks(), "; ")
		return s
	}
	s := dist.Source{Recording: dist.Recording{Name: r.Name, Column: r.Column}}
	parts := sliceutil.Map(r.processes, (*reading).ofOneProcess)
	if slices.ContainsFunc(parts, func(part dist.Source) bool { return part.Merged != nil }) {
		s.Merged = &dist.Source{Recording: s.Recording}
	}
	for i, part := range parts {
		addHost(&s, &part)
		s.Hosts = append(s.Hosts, slices.Repeat([]string{r.processes[i].label}, len(part.Durations))...)
		s.Omitted = append(s.Omitted, part.Omitted...)
		if s.Merged != nil {
			addHost(s.Merged, cmp.Or(part.Merged, &part))
		}
	}
	if len(s.Starts) < len(s.Durations) {
		s.Starts = nil
	}
	remarks := r.processes[0].allRemarks()
	if r.processes[0].ofProcess && len(r.processes) > 1 {
		const text = "%s has %d processes, whose running times are added together"
		remarks = slices.Insert(remarks, 0, fmt.Sprintf(text, r.Name, len(r.processes)))
	}
	s.Remark = strings.Join(remarks, "; ")
	return s
}

// addHost appends the durations and the running time of one host to a recording.
func addHost(all, host *dist.Source) {
	all.Durations = append(all.Durations, host.Durations...)
	all.Starts = append(all.Starts, host.Starts...)
	all.ByHost = append(all.ByHost, dist.HostPart{Count: len(host.Durations), Recorded: host.Recorded})
	all.Recorded = arith.Plus(all.Recorded, host.Recorded)
}

// ofOneProcess returns the durations of a reading without several processes, in the order of time if that is known.
func (r *reading) ofOneProcess() dist.Source {
	s := dist.Source{Recording: r.Recording, Steps: r.steps, Omitted: r.omitted}
	if r.times.At == nil {
		return s
	}
	if slices.Contains(r.dates, 0) {
		r.dates = nil
	}
	stops := r.ordered()
	s.Durations = make([]time.Duration, len(stops.Stops))
	s.Starts = make([]time.Duration, len(stops.Stops))
	// Dates are less exact than uptimes, so the gaps come from the uptimes for as long as the two agree.
	tolerance := jitter
	if r.around != "" { // an envelope may be stamped late
		tolerance = startUp
	}
	var shift time.Duration
	for i, stop := range stops.Stops {
		at := stops.Origin + stop.At
		if nearest := r.dated(at) - at; (nearest - shift).Abs() > tolerance {
			shift = nearest
		}
		s.Durations[i] = stop.Most
		s.Starts[i] = at + shift
	}
	if r.ofProcess || r.ofService { // other durations, such as those of jobs, stay apart even if they overlap
		s.Merged = mergedOf(&s, &stops)
	}
	return s
}

// mergedOf returns the [dist.Source.Merged] of one process, whose pauses are also given as stops.
func mergedOf(logged *dist.Source, stops *Stops) *dist.Source {
	merged := &dist.Source{Recording: dist.Recording{Name: logged.Name, Column: logged.Column}}
	var gaps time.Duration // they are now within pauses, and so no running time
	first := 0
	for each := range stops.Stretches(func(p *Stop) time.Duration { return p.Most }) {
		merged.Durations = append(merged.Durations, each.Length)
		merged.Starts = append(merged.Starts, logged.Starts[first])
		gaps += each.Length
		for _, d := range logged.Durations[first : first+each.Stops] {
			gaps -= d
		}
		first += each.Stops
	}
	if len(merged.Durations) == len(logged.Durations) {
		return nil
	}
	merged.Recorded = logged.Recorded
	if 0 < gaps && gaps < logged.Recorded {
		merged.Recorded -= gaps
	}
	return merged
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
