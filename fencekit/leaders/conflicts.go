package leaders

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// checkLease compares a lease that the log does not give with the holder's renewals.
func (q *inquiry) checkLease() {
	const mostLines = 200
	lines := q.between(q.a, q.a.From, min(q.From.To, q.At))
	renewals := sliceutil.Where(lines[max(0, len(lines)-mostLines):], func(e trace.Event) bool {
		return roleOf(e).stance() == leader
	})
	if renewals == nil {
		return
	}
	q.retry = usualInterval(renewals)
	last := renewals[len(renewals)-1]
	var conflict string
	switch {
	case !q.knowsLease:
		conflict = cmp.Or(q.slowRenewals(renewals), q.lateExpiry(last))
	case q.about.Lease == 0 || q.leaseInLog(q.a) > 0:
	case q.retry >= q.lease:
		conflict = fmt.Sprintf("renewals are %s apart, too far for a --lease of %s", timetext.Rough(q.retry),
			timetext.Rough(q.lease))
	case q.a.renews:
		host, at := q.nextLeader(last)
		if host != "" && at-last.At+q.log.Header.Doubt.Skew+q.log.Header.Doubt.Resolution < q.lease*9/10 {
			q.shorterLease = min(at-last.At, cmp.Or(q.program().Lease, Never))
			conflict = fmt.Sprintf("%s led %s after the last renewal, too soon for a --lease of %s if the clocks "+
				"agree", host, timetext.Rough(at-last.At), timetext.Rough(q.lease))
		}
	}
	if conflict != "" {
		q.conflict, q.isRefuted = conflict, true
	}
}

// nextLeader returns the other host that leads or is named as the leader after the last renewal, and when. The host is
// "" if there is none, or if the holder may have released or renewed the lease before.
func (q inquiry) nextLeader(renewal trace.Event) (host string, at time.Duration) {
	switch {
	case q.wasOvertaken():
		return q.To.Host, q.At
	case q.a.Ending != Lost:
		return "", 0
	case q.To != nil && q.To.Host != q.a.Host && q.doubt == nil:
		host, at = q.To.Host, q.At
	}
	for _, e := range q.between(q.a, renewal.At, cmp.Or(at, renewal.At+q.lease)) {
		switch name := e.First("leader"); {
		case e.Seq <= renewal.Seq:
		case roleOf(e) == releases || roleOf(e).stance() == leader:
			return "", 0
		case roleOf(e) == follows && name != "" && cmp.Or(q.hostByName[name], name) != q.a.Host:
			return name, e.At
		}
	}
	return host, at
}

// usualInterval returns the time between most of the lines in whole seconds, or 0 if they are few or irregular.
func usualInterval(lines []trace.Event) time.Duration {
	counts := map[time.Duration]int{}
	for i := 1; i < len(lines); i++ {
		interval := (lines[i].At - lines[i-1].At).Round(time.Second)
		counts[interval]++
		if counts[interval] > 1 && 2*counts[interval] >= len(lines) {
			return interval
		}
	}
	return 0
}

// slowRenewals returns a clause on two renewals that are too far apart for the default lease, or "".
func (q inquiry) slowRenewals(renewals []trace.Event) string {
	if len(renewals) > 2 { // a pause may have delayed the line of the last one
		renewals = renewals[:len(renewals)-1]
	}
	for i := 1; i < len(renewals); i++ {
		interval := renewals[i].At - renewals[i-1].At
		if isRenewal(renewals[i-1]) && interval >= q.lease && interval < mostRaised*q.lease {
			return fmt.Sprintf("renewals are %s apart (%s), too far for the default of %s", timetext.Rough(interval),
				renewals[i].Place(), timetext.Rough(q.lease))
		}
	}
	return ""
}

// lateExpiry returns a clause if the successor saw the lock held long after the default lease would have ended, or "".
func (q inquiry) lateExpiry(renewal trace.Event) string {
	if q.To == nil || q.doubt != nil || q.retry == 0 || q.lease == 0 {
		return ""
	}
	for _, e := range q.between(q.To, renewal.At, q.At) {
		if isFailure(e) { // an outage of the service may extend a lease
			break
		}
		if e.First("leader") == q.a.Host && e.At-renewal.At > q.lease*3/2 {
			return fmt.Sprintf("the lock was still held %s after the last renewal (%s), too long for the default of %s",
				timetext.Rough(e.At-renewal.At), e.Place(), timetext.Rough(q.lease))
		}
	}
	return ""
}

// longFailures returns a clause if client-go kept trying for much longer than a deadline that is assumed, or "".
func (q inquiry) longFailures() string {
	if !q.program().isClientGo() || q.about.Deadline > 0 || q.a.Ending != Lost {
		return ""
	}
	start := q.a.lostAt()
	for _, e := range slices.Backward(q.lines) {
		if isRenewal(e) || start-e.At > q.deadline {
			break
		}
		if roleOf(e) == unreachable {
			start = min(start, e.At)
		}
	}
	if q.a.lostAt()-start <= q.deadline*3/2 {
		return ""
	}
	return fmt.Sprintf("requests failed for %s before the loss, which suggests a deadline above %s",
		timetext.Rough(q.a.lostAt()-start), timetext.Rough(q.deadline))
}
