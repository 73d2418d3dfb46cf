// Package overwrite decides whose value each write of a lease log replaces. Every picture takes its words about damage
// from it, so that they agree.
package overwrite

import (
	"slices"

	"fence/fencekit/trace"
)

// A Verdict relates a write to the value of another client that it replaces, or would if it were not refused.
type Verdict struct {
	Over      *trace.Arrival // the write that stored the value; nil if there is none, or it is the writer's own
	OverLease int            // the lease of Over, as an index into Story.Leases, or -1
	IsNewer   bool           // that lease is on the writer's lock, and was granted later than the writer's
	Victim    string         // the client of Over, if it is newer and the write is applied without a lease

	// These two need a failover that loses tokens.
	SameToken   bool // Over has the writer's token
	HigherToken bool // Over has a higher token, although it is not newer
}

// Judge returns a Verdict for each arrival of a story.
func Judge(s *trace.Story) []Verdict {
	type grant struct{ holder, token string }
	type object struct{ resource, name string }
	leases, next := map[grant]int{}, 0
	stored := map[object]Verdict{}
	all := make([]Verdict, len(s.Arrivals))
	for i := range s.Arrivals {
		x := &s.Arrivals[i]
		for ; next < len(s.Leases) && s.Leases[next].Seq < x.Seq; next++ {
			leases[grant{s.Leases[next].Holder, s.Leases[next].Token}] = next
		}
		own, target := x.Lease, object{x.Actor, x.Object}
		if n, ok := leases[grant{x.By, x.Token}]; ok && own < 0 {
			own = n
		}
		if v := stored[target]; v.Over != nil && v.Over.By != x.By {
			v.IsNewer = own >= 0 && v.OverLease > own && s.Leases[v.OverLease].Lock == s.Leases[own].Lock
			if v.IsNewer && x.Fate != trace.Refused && !x.Live {
				v.Victim = v.Over.By
			}
			if x.HasToken && v.Over.HasToken {
				v.SameToken = v.Over.TokenNumber == x.TokenNumber
				v.HigherToken = v.Over.TokenNumber > x.TokenNumber && !v.IsNewer
			}
			all[i] = v
		}
		if x.Fate != trace.Refused {
			stored[target] = Verdict{Over: x, OverLease: own}
		}
	}
	return all
}

// IsUnread reports whether the value was stored after the last read of the client that writes x.
func (v Verdict) IsUnread(log *trace.Log, x *trace.Arrival) bool {
	for _, e := range slices.Backward(log.Events[:x.Seq]) {
		if e.Kind == trace.KindRead && e.Actor == x.Actor && e.First("by") == x.By && e.First("obj") == x.Object {
			return v.Over != nil && e.Seq < v.Over.Seq
		}
	}
	return false
}
