package leaders

import (
	"maps"
	"slices"
	"time"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// alignByLeases finds the zones of lines that have none, but say in UTC when their lease ends. Such a line shows only the
// sum of zone and length. Where they cannot be told apart, the end of the lease is not used.
func (r *Reader) alignByLeases(all []line) {
	if !slices.ContainsFunc(all, func(l line) bool { return !l.stamp.Zoned && !l.ends.IsZero() }) {
		return
	}
	byLock := map[string][]line{}
	for _, l := range all {
		if l.role == releases || l.role == acquires && fieldUntil(l).Zoned {
			byLock[l.lock] = append(byLock[l.lock], l)
		}
	}
	moves := map[string]time.Duration{}
	for _, lock := range slices.Sorted(maps.Keys(byLock)) {
		alignLock(byLock[lock], moves)
	}
	var unsure []string
	for i := range all {
		l := &all[i]
		if by, known := moves[l.host]; known && !l.stamp.Zoned {
			l.at = l.at.Add(by)
			l.stamp.Offset = -by
		} else if !l.stamp.Zoned && !l.ends.IsZero() && fieldUntil(*l).Zoned {
			l.ends = time.Time{}
			unsure = append(unsure, l.host)
		}
	}
	for _, host := range slices.Sorted(maps.Keys(moves)) {
		if moves[host] != 0 {
			r.remark("the times of %s have no zone; %s is added to match the expiry times of its leases, "+
				"which are in UTC (--offset overrides this)", host, textutil.Duration(moves[host]))
		}
	}
	if unsure != nil {
		r.remark("the times of %s have no zone, so the audit cannot tell whether a job outlasted its lease; "+
			"add %s if they are an hour ahead of UTC, or =0s for UTC",
			textutil.Few(sliceutil.Distinct(unsure), mostNames, "and"),
			offsetFlag(unsure[0], -time.Hour))
	}
}

// alignLock adds what the lines of one lock show about the zones of their hosts. A lock has one length on all of them.
func alignLock(lines []line, moves map[string]time.Duration) {
	grants := sliceutil.Where(lines, func(l line) bool { return l.role == acquires && !l.ends.IsZero() })
	if grants == nil {
		return
	}
	sum := func(l line) time.Duration { return l.ends.Sub(l.at).Round(time.Second) }
	var length time.Duration
	hasZone := func(l line) bool {
		_, known := moves[l.host]
		return l.stamp.Zoned || known
	}
	if i := slices.IndexFunc(grants, hasZone); i >= 0 {
		length = sum(grants[i]) - moves[grants[i].host]
	} else if length = lengthOf(sum(grants[0]), shortestTakeover(lines)); length == 0 {
		return
	}
	for _, l := range grants {
		_, known := moves[l.host]
		if by := sum(l) - length; !l.stamp.Zoned && !known && (by-by.Round(zoneStep)).Abs() < time.Minute {
			moves[l.host] = by.Round(zoneStep)
		}
	}
}

// lengthOf takes the zone out of its sum with a lease, or returns 0. A lease is above 0, and at most the time after which
// a rival took it. Without a rival only a short one is believed, since few leases are some hours and a few minutes.
func lengthOf(sum, takeover time.Duration) time.Duration {
	rest := func(step time.Duration) time.Duration { return ((sum-1)%step+step)%step + 1 }
	switch most := takeover + time.Second; {
	case rest(time.Hour) < zoneStep:
		return rest(time.Hour)
	case takeover == 0:
		return 0
	case sum > 0 && sum <= most:
		return sum
	case rest(time.Hour) <= most:
		return rest(time.Hour) + (most - rest(time.Hour)).Truncate(time.Hour)
	case rest(zoneStep) <= most:
		return rest(zoneStep) + (most - rest(zoneStep)).Truncate(zoneStep)
	}
	return 0
}

// shortestTakeover returns after how long a host got a lock that another had not released, or 0.
func shortestTakeover(lines []line) (shortest time.Duration) {
	var holder line
	slices.SortStableFunc(lines, func(a, b line) int { return a.at.Compare(b.at) })
	for _, l := range lines {
		if after := l.ends.Sub(holder.ends); l.role == acquires && holder.host != "" && after > 0 &&
			(shortest == 0 || after < shortest) {
			shortest = after
		}
		if l.role == acquires || l.role == releases && l.host == holder.host {
			holder = l
		}
		if holder.role == releases {
			holder = line{}
		}
	}
	return shortest
}
