package lease

// Tally accumulates the counts of many trials under one posture. It keeps only the sums that confidence intervals need,
// so its size does not grow with the number of trials. The sums are whole numbers and are exact up to 2^53.
type Tally struct {
	// Trials is the number of trials summed.
	Trials int64
	// Sum and Squares hold the sum and the sum of squares of each counter.
	Sum, Squares [NumCounters]float64
	// WritesSquares is the sum over trials of (Sent + Aborted)², and AbortedWrites is the sum of
	// Aborted × (Sent + Aborted). They are used for the confidence interval of the abort rate.
	WritesSquares, AbortedWrites float64
	// RefusedWrites is the sum over trials of Refused × (Sent + Aborted).
	RefusedWrites float64
	// AppliedArrived is the sum over trials of UnlockedApplied × UnlockedArrived.
	AppliedArrived float64
	// WithFirst is the sum over trials of each counter multiplied by the same counter under the first posture. It is
	// used for differences paired by seed.
	WithFirst [NumCounters]float64
	// Nonzero is the number of trials in which a counter was not 0.
	Nonzero [NumCounters]int64
}

// Add adds the counts c of one trial. first holds the counts of the first posture in the same trial.
func (t *Tally) Add(c, first *Counts) {
	t.Trials++
	writes := float64(c[Sent] + c[Aborted])
	t.WritesSquares += float64(writes * writes)
	t.AbortedWrites += float64(writes * float64(c[Aborted]))
	t.RefusedWrites += float64(writes * float64(c[Refused]))
	t.AppliedArrived += float64(float64(c[UnlockedApplied]) * float64(c[UnlockedArrived]))
	for k, n := range c {
		if n == 0 {
			continue
		}
		x := float64(n)
		t.Sum[k] += x
		t.Squares[k] += float64(x * x)
		t.WithFirst[k] += float64(x * float64(first[k]))
		t.Nonzero[k]++
	}
}

// Merge adds another tally.
func (t *Tally) Merge(u *Tally) {
	t.Trials += u.Trials
	t.WritesSquares += u.WritesSquares
	t.AbortedWrites += u.AbortedWrites
	t.RefusedWrites += u.RefusedWrites
	t.AppliedArrived += u.AppliedArrived
	for k := range t.Sum {
		t.Sum[k] += u.Sum[k]
		t.Squares[k] += u.Squares[k]
		t.WithFirst[k] += u.WithFirst[k]
		t.Nonzero[k] += u.Nonzero[k]
	}
}

// Total returns the sum of a counter as an integer. For BothHeldTime it is in nanoseconds.
func (t *Tally) Total(c Counter) int64 { return int64(t.Sum[c]) }

// Writes returns the number of writes that were sent or aborted.
func (t *Tally) Writes() int64 { return t.Total(Sent) + t.Total(Aborted) }
