package trace

// Outcome is what a write comes to, including the harm that it does. Explanations and pictures choose their own words
// for it. If several outcomes apply, the write has the last of them.
type Outcome int

// The outcomes, from the mildest to the worst.
const (
	InTime           Outcome = iota // it is applied under a live lease, and does no harm
	LateAborted                     // its client does not send it, and it would have arrived without a lease
	GoodAborted                     // its client does not send it, although it would have arrived in time
	LateRefused                     // the resource refuses it after the promised end of its lease
	GoodRefused                     // the resource refuses it before that end
	Unlocked                        // it is applied without a live lease
	SameToken                       // it overwrites another client's value that has the same token
	LostUpdate                      // it overwrites what another client wrote after its own client's read
	NewerOverwritten                // it overwrites what another client wrote under a later grant
	Destroyed                       // it overwrites another client's value that has a higher token
)

// isAborted reports whether the write is never sent.
func (o Outcome) isAborted() bool { return o == LateAborted || o == GoodAborted }

// isRefused reports whether the resource refuses the write.
func (o Outcome) isRefused() bool { return o == LateRefused || o == GoodRefused }

// IsApplied reports whether the resource stores the write.
func (o Outcome) IsApplied() bool { return !o.isAborted() && !o.isRefused() }

// Circumstances are the facts that decide the [Outcome] of a write.
type Circumstances struct {
	IsAborted, IsRefused bool
	IsLive               bool // its lease is live when it arrives, or would arrive
	IsPromised           bool // it arrives before the promised end of its lease, which may have been ended early

	// These describe the value that the write replaces, or would replace. All are false if it is the writer's own.
	MeetsNewer       bool // it was written under a later grant of the same lock
	MeetsHigherToken bool
	MeetsSameToken   bool
	MeetsUnread      bool // it was written after the writer's last read

	_ struct{}
}

// Outcome returns the worst outcome that applies.
func (c Circumstances) Outcome() Outcome {
	switch {
	case c.IsAborted && c.IsLive:
		return GoodAborted
	case c.IsAborted:
		return LateAborted
	case c.IsRefused && c.IsPromised:
		return GoodRefused
	case c.IsRefused:
		return LateRefused
	case c.MeetsHigherToken:
		return Destroyed
	case c.MeetsNewer:
		return NewerOverwritten
	case c.MeetsUnread:
		return LostUpdate
	case c.MeetsSameToken:
		return SameToken
	case !c.IsLive:
		return Unlocked
	}
	return InTime
}

// A JudgedWrite is an arrival with its circumstances.
type JudgedWrite struct {
	*Arrival
	Circumstances
	Under *Lease       // the lease of its hold, or else the last one with its client and token; nil if there is none
	Over  *JudgedWrite // the write that stored the value that it meets; nil if there is none, or it is the writer's own
}

// Victim returns the client whose newer work the write overwrites without a lease, or "".
func (w *JudgedWrite) Victim() string {
	if w.MeetsNewer && !w.IsLive && w.Outcome().IsApplied() {
		return w.Over.By
	}
	return ""
}

// Writes returns a JudgedWrite for each of the story's arrivals.
func (s *Story) Writes() []JudgedWrite { return s.WritesIf(func(*JudgedWrite) bool { return true }) }

// WritesIf is like [Story.Writes] for clients that abort the writes for which isSent returns false. The other writes
// then meet other values.
func (s *Story) WritesIf(isSent func(*JudgedWrite) bool) []JudgedWrite {
	type grant struct{ holder, token string }
	type object struct{ resource, name, reader string }
	leases, lastRead, stored := map[grant]*Lease{}, map[object]int{}, map[object]*JudgedWrite{}
	all, granted, read := make([]JudgedWrite, len(s.Arrivals)), 0, 0
	for i := range all {
		a, w := &s.Arrivals[i], &all[i]
		for ; granted < len(s.Leases) && s.Leases[granted].Seq < a.Seq; granted++ {
			leases[grant{s.Leases[granted].Holder, s.Leases[granted].Token}] = &s.Leases[granted]
		}
		for ; read < len(s.reads) && s.reads[read].Seq < a.Seq; read++ {
			r := &s.reads[read]
			lastRead[object{r.Actor, r.Object, r.By}] = r.Seq
		}
		w.Arrival, w.Under, w.IsRefused, w.IsLive = a, leases[grant{a.By, a.Token}], a.Fate == Refused, a.Live
		if a.Lease >= 0 {
			w.Under = &s.Leases[a.Lease]
		}
		w.IsPromised = a.Live || w.Under != nil && w.Under.Until != forever && a.At < w.Under.Until
		target := object{resource: a.Actor, name: a.Object}
		if over := stored[target]; over != nil && over.By != a.By {
			w.meet(over)
			seq, hasRead := lastRead[object{a.Actor, a.Object, a.By}]
			w.MeetsUnread = hasRead && seq < over.Seq
		}
		w.IsAborted = !isSent(w)
		if w.Outcome().IsApplied() {
			stored[target] = w
		}
	}
	return all
}

// meet compares the write with that of another client, whose value the resource holds.
func (w *JudgedWrite) meet(over *JudgedWrite) {
	w.Over = over
	if w.Under != nil && over.Under != nil {
		w.MeetsNewer = over.Under.Seq > w.Under.Seq && over.Under.Lock == w.Under.Lock
	}
	if w.HasToken && over.HasToken {
		w.MeetsSameToken, w.MeetsHigherToken = over.TokenNumber == w.TokenNumber, over.TokenNumber > w.TokenNumber
	}
}
