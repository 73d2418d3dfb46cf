package leaders

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// checkChange runs the checks that depend on what lies between two terms. It returns a doubt that affects the change,
// or nil.
func (s *Story) checkChange(c *Change) *doubt {
	a, b := c.From, c.To
	if a == nil {
		return nil
	}
	l := s.lockOf[a.Lock]
	if len(l.hosts) == 1 && a.Ending == Unlogged && a.restart == 0 && a.Expires == Never && c.Between != Overlap {
		// A second host in the same file looks just like a host that was killed and came back.
		d := s.lonelyLock(l)
		d.Scrambled = true
		return s.addDoubt(d)
	}
	switch {
	case b == nil:
		return nil
	case c.Between == Unsure:
		return s.checkClusters(l, a.Host, b.Host)
	case c.Between == Overlap:
		if d := s.checkClusters(l, a.Host, b.Host); d != nil {
			return d
		}
		if d := s.checkZones(c); d != nil {
			return d
		}
		return s.checkRenewals(c)
	}
	if d := s.checkExit(c); d != nil {
		return d
	}
	if d := s.doubled[hostLock{a.Lock, a.Host}]; d != nil && a.Ending == Unlogged {
		return d
	}
	i := sort.Search(len(l.unplaced), func(i int) bool { return l.unplaced[i].at >= a.To })
	if i < len(l.unplaced) && l.unplaced[i].at <= b.From {
		return l.unplaced[i].doubt
	}
	if d := s.checkZones(c); d != nil {
		return d
	}
	if d := s.checkWait(c); d != nil {
		return d
	}
	if d := s.checkRenewalAfterTakeover(c); d != nil {
		return d
	}
	return s.checkZonesOfOneHost(c)
}

// asZone returns the difference between two zones that a distance is near to, or 0.
func asZone(distance time.Duration) time.Duration {
	shift := distance.Round(zoneStep)
	const nepal = 5*time.Hour + 45*time.Minute // the commonest zone that is no multiple of half an hour
	isZone := shift%(30*time.Minute) == 0 || shift.Abs() == nepal
	if !isZone || shift.Abs() > 26*time.Hour || (distance-shift).Abs() >= 2*time.Minute {
		return 0
	}
	return shift
}

// zoneOffset returns the offset for the second host of a change if a zone would explain the change's length, or 0.
func (s *Story) zoneOffset(c *Change) time.Duration {
	if c.From == nil || c.To == nil || c.From.Host == c.To.Host || c.From.Expires != Never {
		return 0
	}
	if c.Between == Overlap {
		return asZone(c.From.assumedTo - c.To.From)
	}
	return -asZone(c.Length)
}

// checkZones doubts a gap or an overlap whose length is near the difference between two time zones, if other lines
// suggest a shifted clock.
func (s *Story) checkZones(c *Change) *doubt {
	a, b, offset := c.From, c.To, s.zoneOffset(c)
	if offset == 0 || slices.Contains(s.about.Corrected, a.Host) || slices.Contains(s.about.Corrected, b.Host) {
		return nil
	}
	if c.Between == Overlap {
		// A holder that was frozen logs nothing until it finds that it has lost the lease.
		isActive := func(e trace.Event) bool { return roleOf(e) == leads || roleOf(e) == unreachable }
		if a.Ending == Lost && !slices.ContainsFunc(s.between(a, b.From+1, a.To-jitter), isActive) {
			return nil
		}
	} else if !s.mayBeShifted(a, b) {
		return nil
	}
	return s.addDoubt(doubt{Lock: a.Lock, subject: wantsOffset, Doubt: Doubt{checkClocks,
		fmt.Sprintf("the times of %s and %s seem to differ by %s, which suggests different time zones", a.Host, b.Host,
			textutil.Duration(offset.Abs())),
		fmt.Sprintf("If they are in different zones, add %s; if not, add %s.", offsetFlag(b.Host, offset),
			offsetFlag(b.Host, 0))}})
}

// mayBeShifted reports whether the lines around a gap would fit better if the second term had followed the first at
// once: the lease was lost without an outage to explain the gap, or the second host waits although the lock is free.
func (s *Story) mayBeShifted(a, b *Term) bool {
	if s.lockOf[a.Lock].agree[pairOf(a.Host, b.Host)] {
		return false
	}
	if s.spans[b.Host].from >= a.Latest {
		return a.Ending != Released || s.waited(b)
	}
	return a.Ending == Lost && len(within(s.lockOf[a.Lock].unanswered, a.Latest+time.Minute, b.From)) == 0 ||
		s.waitsForFreeLock(a, b, 0)
}

// waitsForFreeLock reports whether the host of b asked for the lock after a had ended, and still had to wait. The wait
// may be overstated by slack.
func (s *Story) waitsForFreeLock(a, b *Term, slack time.Duration) bool {
	asked, found := s.askedAt(b)
	return found && asked > a.Latest && b.From-asked > max(jitter, s.leaseOf(b)*3/2)+slack
}

// checkZonesOfOneHost is like checkZones for a gap between two terms under one name, which two replicas may share.
func (s *Story) checkZonesOfOneHost(c *Change) *doubt {
	a, b, shift := c.From, c.To, asZone(c.Length)
	if a.Host != b.Host || shift == 0 || s.leaseOf(b) == 0 || slices.Contains(s.about.Corrected, a.Host) {
		return nil
	}
	isOutage := len(within(s.lockOf[a.Lock].unanswered, a.Latest+time.Minute, b.From)) > 0
	if a.Ending != Lost || isOutage || !s.waitsForFreeLock(a, b, s.log.Header.Doubt.Resolution) {
		return nil
	}
	return s.addDoubt(doubt{Lock: a.Lock, Doubt: Doubt{checkClocks,
		fmt.Sprintf("the lines of %s may come from two replicas whose clocks differ by %s, since it had to wait "+
			"for %s when no log shows a holder", a.Host, textutil.Duration(shift), a.Lock),
		fmt.Sprintf("Give each replica's log as a separate file. If there is only one replica, add %s.",
			offsetFlag(a.Host, 0))}})
}

// checkRenewals doubts an overlap of two hosts that use the same lock service, if the first keeps renewing the lease
// and then releases it. The service would have refused that, so the times must be wrong.
func (s *Story) checkRenewals(c *Change) *doubt {
	a, b := c.From, c.To
	_, nameEachOther := s.lockOf[a.Lock].agree[pairOf(a.Host, b.Host)]
	renewals := sliceutil.Where(s.between(a, b.From+s.tolerance(), a.To),
		func(e trace.Event) bool { return roleOf(e) == leads })
	if !nameEachOther || a.Ending != Released || len(renewals) == 0 {
		return nil
	}
	return s.addDoubt(doubt{Lock: a.Lock, Doubt: Doubt{checkClocks,
		fmt.Sprintf("%s renews %s at %s (%s) and later releases it, although %s took over at %s", a.Host, a.Lock,
			s.When(renewals[0].At), renewals[0].Place(), b.Host, s.When(b.From)),
		compareClocks}})
}

// checkRenewalAfterTakeover doubts a gap if the first host renews the lease after the second has taken over. The lock
// service would have refused that, so the logs contradict each other.
func (s *Story) checkRenewalAfterTakeover(c *Change) *doubt {
	a, b := c.From, c.To
	if a.Host == b.Host {
		return nil
	}
	for i, e := range s.between(a, b.From+s.tolerance(), Never) {
		switch shows := roleOf(e); {
		case shows == renews && i == 0: // after a pause, a host may log a renewal that it made before
		case shows == renews:
			reason := fmt.Sprintf("%s renews %s at %s (%s), although %s took over at %s", a.Host, a.Lock, s.When(e.At),
				e.Place(), b.Host, s.When(b.From))
			return s.addDoubt(doubt{Lock: a.Lock, Doubt: Doubt{checkClocks, reason, compareClocks}})
		case shows.decides():
			return nil
		}
	}
	return nil
}

// askedAt returns when a term's host began to ask for the lock, if it logs that.
func (s *Story) askedAt(t *Term) (at time.Duration, found bool) {
	for _, e := range slices.Backward(s.between(t, -Never, t.From-1)) {
		if roleOf(e).decides() {
			return e.At, roleOf(e) == asks
		}
	}
	return 0, false
}

// checkWait doubts a long gap if the successor wanted the lock all the while, and no request failed. Then
// somebody else had it.
func (s *Story) checkWait(c *Change) *doubt {
	a, b, lease := c.From, c.To, s.leaseOf(c.From)
	if lease == 0 || !s.about.programOf(s.log.Events[b.First]).Complains {
		return nil
	}
	asked, found := s.askedAt(b)
	isOutage := len(within(s.lockOf[a.Lock].unanswered, a.To-2*lease, b.From)) > 0
	longestWait := 4 * lease
	// A release seldom hides an overlap, and the lease may be ten times as long as the program's default.
	if a.Ending == Released && !s.timingOf(a).knowsLease {
		longestWait *= 4
	}
	remedy := "Add the log of the host that led in between, or correct a clock with --offset HOST=DURATION."
	if s.asksWhileLeading(a) { // after a restart, nobody would have renewed the lease
		longestWait = 2 * lease
		remedy = fmt.Sprintf("%s asked for the lease while it led, so its lines may be from two replicas. %s", a.Host,
			s.about.separateHosts())
	}
	if !found || isOutage || b.From-max(asked, a.Latest) <= longestWait {
		return nil
	}
	return s.addDoubt(doubt{Lock: a.Lock, Doubt: Doubt{checkCoverage,
		fmt.Sprintf("%s waited for %s until %s, although no log shows a holder after %s", b.Host, b.Lock,
			s.When(b.From), s.When(a.Latest)),
		fmt.Sprintf("%s If the lease lasts longer than %s, give it with --lease.", remedy, timetext.Rough(lease))}})
}

// checkClusters doubts a change between two hosts that each belong to a group of their own.
func (s *Story) checkClusters(l *contest, a, b string) *doubt {
	if l.clusters == nil {
		l.clusters = s.clustersOf(l)
	}
	first, second := l.clusters[a], l.clusters[b]
	if first == "" || second == "" || first == second {
		return nil
	}
	d := doubt{Lock: l.lock, Scrambled: true, subject: "clusters", Doubt: Doubt{checkLocks,
		fmt.Sprintf("%s and %s may belong to different clusters, since they and their peers never name each other",
			a, b),
		"Audit the files of each cluster separately."}}
	switch groups := s.about.Groups; {
	case groups[a] != first || groups[b] != second:
	case s.about.AreFolders:
		d.Reason = fmt.Sprintf("the folders %s and %s may be different clusters, since each has several hosts that "+
			"use %s", display.ShellWord(first), display.ShellWord(second), l.lock)
		d.Remedy = "Audit each folder separately. If they are one cluster, put their files into one folder."
	default:
		d.Reason = fmt.Sprintf("the records name two clusters or namespaces, %s and %s, and each has several hosts "+
			"that use %s", first, second, l.lock)
		d.Remedy = "Export and audit each separately. If they share the lock, leave that column out of the export."
	}
	return s.addDoubt(d)
}

// clustersOf returns a name for the group of each host that has peers. Hosts are peers if one names the other as its
// leader, or, where no line names a known host, if they are in the same cluster or folder.
func (s *Story) clustersOf(l *contest) map[string]string {
	parent := map[string]string{}
	root := func(host string) string {
		for parent[host] != "" {
			parent[host], host = cmp.Or(parent[parent[host]], parent[host]), parent[host]
		}
		return host
	}
	for _, e := range l.mentions {
		if host := s.hostNamed(e.First("leader")); host != "" && root(host) != root(e.Actor) {
			parent[root(e.Actor)] = root(host)
		}
	}
	groups, sizes := map[string]string{}, map[string]int{}
	for _, host := range l.hosts {
		groups[host] = s.about.Groups[host]
		if len(parent) > 0 {
			groups[host] = root(host)
		}
		sizes[groups[host]]++
	}
	for _, host := range l.hosts {
		if sizes[groups[host]] < 2 {
			delete(groups, host)
		}
	}
	return groups
}
