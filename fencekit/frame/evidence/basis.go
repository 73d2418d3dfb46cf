package evidence

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/textutil"
)

// Estimated is the value of a _basis column for a rate with enough hits for an estimate.
const Estimated = "estimate"

// The values of a _basis column for an event that cannot happen.
const (
	Impossible = "impossible in the model" // the longest faults fit into the lease, or there is no second client
	Prevented  = "prevented"               // the posture rules the event out by construction
)

// The values of a _basis column for a rate whose main cause may be one that rare sampling does not boost.
const (
	FewFailovers = "too few failovers"
	FewSteps     = "too few clock steps"
	FewRivals    = "too few fast rivals"
)

// AssumedFit qualifies every result that rests on a fitted tail.
const AssumedFit = "the fit assumes that there is no other cause, too rare to show in the recording"

// AssumedTails qualifies every other result of rare sampling.
const AssumedTails = "the rates hold only if the assumed distributions are accurate far into their tails"

// IsUnreached reports whether a basis is [FewFailovers], [FewSteps] or [FewRivals].
func IsUnreached(basis string) bool {
	return basis == FewFailovers || basis == FewSteps || basis == FewRivals
}

// TailSentence returns the sentence that qualifies a result of rare sampling, which is in f. subject begins it, as
// "The rate holds" does.
func TailSentence(f frame.Frame, subject string) string {
	assumesTails := slices.ContainsFunc(FindNotes(f, Tails), IsCaveat)
	if FindNotes(f, Fitted) != nil && !assumesTails {
		return textutil.Capitalize(AssumedFit) + "."
	}
	return subject + " only if your pause and delay distributions have accurate tails."
}

// WithBasisNotes marks the rates whose basis is unreached, since their upper limits may be too low by any amount.
func WithBasisNotes(f frame.Frame) frame.Frame {
	for _, name := range f.Columns() {
		counter, isBasis := strings.CutSuffix(name, "_basis")
		if !isBasis {
			continue
		}
		basis := frame.Must(f.Column(name))
		isRate := func(c frame.Column) bool {
			return strings.HasPrefix(c.Name, counter+"_per_") || strings.HasPrefix(c.Name, counter+"_pct")
		}
		f = AddWhere(f, isRate, func(row int) []frame.Note {
			if !IsUnreached(basis.Text(row)) {
				return nil
			}
			return []frame.Note{{Kind: High, Text: "the trials have " + basis.Text(row),
				Value: math.MaxFloat64, Effect: frame.NoteBounds}}
		})
	}
	return f
}
