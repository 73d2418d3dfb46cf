package dist

import (
	"cmp"
	"math/bits"
	"slices"
	"sort"
	"time"
)

// A timeline says when the pauses of a recording began, in running time. Its hosts follow each other. Each host's part
// is a circle, whose start follows its end. So every instant is equally likely, and no stretch spans two hosts.
type timeline struct {
	at    []time.Duration // ascending, one for each duration
	hosts []circle
	span  time.Duration // see [Replay.Span]

	shortest time.Duration // the running time of the shortest host
	meanGap  time.Duration // rounded down

	// The index finds an instant without a search of the whole recording. Its k-th entry is the number of pauses that
	// begin before the instant k<<shift.
	index []int32
	shift int
}

// A circle is the part of a timeline that belongs to one host.
type circle struct {
	from, to   time.Duration
	first, end int // the host's pauses are at[first:end]
}

// lap returns the running time of the host.
func (c *circle) lap() time.Duration { return c.to - c.from }

// newTimeline returns the timeline of a recording, or nil if the recording lacks times or its length.
func newTimeline(s *Source) *timeline {
	if len(s.Starts) != len(s.Durations) || s.Recorded <= 0 {
		return nil
	}
	hosts := s.ByHost
	if hosts == nil {
		hosts = []HostPart{{Count: len(s.Starts), Recorded: s.Recorded}}
	}
	t := &timeline{at: make([]time.Duration, 0, len(s.Starts))}
	meanGap := max(1, s.Recorded/time.Duration(len(s.Starts)))
	for _, host := range hosts {
		first := len(t.at)
		end := first + host.Count
		running := cmp.Or(host.Recorded, meanGap*time.Duration(host.Count)) // a single line shows no running time
		running = min(running, unbounded/2/time.Duration(len(hosts)))       // instants must not overflow
		t.addHost(gapsBefore(s.Starts[first:end], s.Durations[first:end]), running)
	}
	var squares float64
	for _, host := range t.hosts {
		length := float64(host.lap())
		squares += float64(length * length)
	}
	t.span = rounded(squares / float64(t.length()))
	t.complete()
	return t
}

// gapsBefore returns the running time between each pause and the one before it. The first gap is 0.
func gapsBefore(starts, lengths []time.Duration) []time.Duration {
	gaps := make([]time.Duration, len(starts))
	for i := 1; i < len(starts); i++ {
		distance := max(0, starts[i]-starts[i-1])
		gaps[i] = max(0, distance-lengths[i-1])
	}
	return gaps
}

// addHost appends the pauses of a host that ran for some time.
//
// The last pause is at least a mean gap away from the first. A log that begins and ends with a pause would otherwise
// make one pause of the two. If the gaps do not fit into the rest, as when the recording has holes, the longest ones
// are shortened. That keeps both the rate and the bursts.
func (t *timeline) addHost(gaps []time.Duration, running time.Duration) {
	if running <= 0 {
		return
	}
	room := running - max(1, running/time.Duration(max(1, len(gaps))))
	longest := longestGapThatFits(gaps, room)
	host := circle{from: t.length(), to: t.length() + running, first: len(t.at), end: len(t.at) + len(gaps)}
	at := host.from
	for _, gap := range gaps {
		at += min(gap, longest)
		t.at = append(t.at, at)
	}
	t.hosts = append(t.hosts, host)
}

// longestGapThatFits returns the length to which gaps must be cut so that their sum is at most room.
func longestGapThatFits(gaps []time.Duration, room time.Duration) time.Duration {
	var long []time.Duration // a gap below the even share of room is never cut
	left := room
	evenShare := room / time.Duration(max(1, len(gaps)))
	for _, gap := range gaps {
		if gap > evenShare {
			long = append(long, gap)
		} else {
			left -= gap
		}
	}
	// Each round keeps the gaps that fit into an even share of what is left, which raises the share of the others.
	for len(long) > 0 {
		evenShare = left / time.Duration(len(long))
		stillLong := long[:0]
		for _, gap := range long {
			if gap > evenShare {
				stillLong = append(stillLong, gap)
			} else {
				left -= gap
			}
		}
		if len(stillLong) == len(long) {
			return evenShare
		}
		long = stillLong
	}
	return room
}

// length returns the running time of all hosts.
func (t *timeline) length() time.Duration {
	if len(t.hosts) == 0 {
		return 0
	}
	return t.hosts[len(t.hosts)-1].to
}

// complete fills the fields that follow from the pauses and the hosts. The index gets at most about two entries for
// each pause.
func (t *timeline) complete() {
	t.shortest = t.length()
	for _, host := range t.hosts {
		t.shortest = min(t.shortest, host.lap())
	}
	t.meanGap = t.length() / time.Duration(len(t.at))
	t.shift = max(0, bits.Len64(uint64(t.meanGap))-1)
	t.index = make([]int32, t.length()>>t.shift+2)
	for _, at := range t.at {
		t.index[at>>t.shift+1]++
	}
	for k := 1; k < len(t.index); k++ {
		t.index[k] += t.index[k-1]
	}
}

// countBefore returns the number of pauses that begin before an instant.
func (t *timeline) countBefore(instant time.Duration) int {
	k := instant >> t.shift
	first, end := int(t.index[k]), int(t.index[k+1])
	within, _ := slices.BinarySearch(t.at[first:end], instant)
	return first + within
}

// hostAt returns the host to which an instant belongs.
func (t *timeline) hostAt(instant time.Duration) *circle {
	if len(t.hosts) == 1 {
		return &t.hosts[0]
	}
	return &t.hosts[sort.Search(len(t.hosts), func(i int) bool { return t.hosts[i].to > instant })]
}

// hostOf returns the host to which the i-th pause belongs.
func (t *timeline) hostOf(i int) *circle {
	if len(t.hosts) == 1 {
		return &t.hosts[0]
	}
	return &t.hosts[sort.Search(len(t.hosts), func(k int) bool { return t.hosts[k].end > i })]
}

// gapBefore returns the running time between the i-th pause and the one before it on its host's circle.
func (t *timeline) gapBefore(host *circle, i int) time.Duration {
	if i == host.first {
		return t.at[i] + host.lap() - t.at[host.end-1]
	}
	return t.at[i] - t.at[i-1]
}

// timedSection returns the i-th of n equal parts of a recording's running time.
func (s *Source) timedSection(i, n int) *Source {
	whole := s.timed
	length := max(1, whole.length()/time.Duration(n))
	from := min(length*time.Duration(i), whole.length()-length)
	first, end := whole.countBefore(from), whole.countBefore(from+length)

	t := &timeline{span: whole.span}
	for _, at := range whole.at[first:end] {
		t.at = append(t.at, at-from)
	}
	for _, host := range whole.hosts {
		if host.to > from && host.from < from+length {
			t.hosts = append(t.hosts, circle{
				from:  max(host.from-from, 0),
				to:    min(host.to-from, length),
				first: max(host.first, first) - first,
				end:   min(host.end, end) - first,
			})
		}
	}
	part := &Source{Recording: s.Recording, timed: t}
	part.Recorded = length
	part.Durations = s.Durations[first:end]
	if first == end { // a distribution needs a value, so the part gets a pause without a length
		part.Durations = []time.Duration{0}
		t.at = []time.Duration{0}
		t.hosts = []circle{{to: length, end: 1}}
	}
	t.complete()
	if s.Merged != nil {
		part.Merged = s.Merged.timedSection(i, n)
	}
	return part.summarize()
}
