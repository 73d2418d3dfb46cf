package views

import (
	"cmp"
	"math"
	"slices"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// This file decides which kinds of harm a table of rare sampling has, and which of them is the worst.

// A harmName is a kind of harm as a statement and as a noun.
type harmName struct{ happens, noun string }

var harmWords = map[lease.Counter]harmName{
	lease.WorkDestroyed:    {"newer work is destroyed", "destroyed work"},
	lease.NewerOverwritten: {"newer work is overwritten", "overwritten work"},
	lease.SameToken:        {"work with the same token is overwritten", "overwrites with the same token"},
	lease.UnlockedArrived:  {"a write arrives after its lease has ended", "unlocked writes"},
	lease.LostUpdates:      {"an update is lost", "lost updates"},
}

// A harmView reads the rates of harm in a table of rare sampling.
type harmView struct {
	*View
	harms  []lease.Counter // the kinds that the parameters allow
	params []*lease.Params // of the table's combinations; only needed for recordings and reasons
}

func harmsOf(f frame.Frame, params ...*lease.Params) harmView {
	v := harmView{Of(f), []lease.Counter{lease.WorkDestroyed}, params}
	// The two counters agree unless a failover repeats tokens.
	differ := func(i int) bool {
		newer, destroyed := v.rate(lease.NewerOverwritten, i), v.rate(lease.WorkDestroyed, i)
		return newer.Basis != destroyed.Basis || newer.IsKnown() && newer.PerWrite.High != destroyed.PerWrite.High
	}
	if slices.ContainsFunc(v.RowsWhere(), differ) {
		v.harms = append(v.harms, lease.NewerOverwritten)
	}
	v.harms = append(v.harms, sliceutil.Where([]lease.Counter{lease.SameToken, lease.LostUpdates}, v.isPossible)...)
	return v
}

// words names a kind of harm. Where a failover repeats tokens, a higher token does not mean newer work.
func (v harmView) words(k lease.Counter) harmName {
	if k == lease.WorkDestroyed && slices.Contains(v.harms, lease.NewerOverwritten) {
		return harmName{"a value with a higher token is overwritten", "overwrites of a higher token"}
	}
	return harmWords[k]
}

// RareEvent returns a clause such as "newer work is destroyed", for a kind of damage or for an unlocked write.
func RareEvent(f frame.Frame, k lease.Counter) string { return harmsOf(f).words(k).happens }

func (v harmView) rate(k lease.Counter, row int) fencekit.RareRate {
	return fencekit.ReadRareRate(v.Frame, k, row)
}

// isRarerThanYearly reports whether the upper limit of a rate is at most once a year. It is false for what only a
// recording rules out, however long that is, if the trials lack a cause, and if the user has not said how busy the
// lock is.
func isRarerThanYearly(r fencekit.RareRate) bool {
	return !r.LacksPace && r.PerYear.High <= 1 && !r.IsBeyondRecording() && !r.IsUnreached()
}

// compareHarm orders rates from the least to the most alarming. The order is: prevented, rarer than once a year,
// undecided, estimated above once a year. So if the greatest rate is rarer than once a year, all are.
func compareHarm(a, b fencekit.RareRate) int {
	key := func(r fencekit.RareRate) []float64 {
		switch {
		case r.IsPrevented():
			return []float64{0}
		case isRarerThanYearly(r):
			return []float64{1, r.PerYear.High}
		case !r.IsKnown():
			return []float64{2, math.Inf(1)}
		case leastKnown(r) > 1, leastKnown(r) > 0 && r.LacksPace:
			return []float64{3, leastKnown(r)}
		}
		return []float64{2, r.PerYear.High}
	}
	return slices.Compare(key(a), key(b))
}

// leastKnown returns the estimate of a rate per year. Without one, it returns the lower limit, which may be 0.
func leastKnown(r fencekit.RareRate) float64 {
	switch {
	case r.IsFirm():
		return r.PerYear.Estimate
	case r.PerYear.Low > 0:
		return r.PerYear.Low
	}
	return 0
}

// worstHarm returns the worst kind of harm in a row, and its rate.
func (v harmView) worstHarm(row int) (lease.Counter, fencekit.RareRate) {
	k := slices.MaxFunc(v.harms, func(a, b lease.Counter) int { return compareHarm(v.rate(a, row), v.rate(b, row)) })
	return k, v.rate(k, row)
}

func (v harmView) worstRate(row int) fencekit.RareRate {
	_, r := v.worstHarm(row)
	return r
}

// sortHarms returns the kinds of harm, ordered by their worst rows.
func (v harmView) sortHarms() []lease.Counter {
	worst := map[lease.Counter]fencekit.RareRate{}
	for _, k := range v.harms {
		rates := sliceutil.Map(v.RowsWhere(), func(i int) fencekit.RareRate { return v.rate(k, i) })
		if len(rates) > 0 {
			worst[k] = slices.MaxFunc(rates, compareHarm)
		}
	}
	return slices.SortedStableFunc(slices.Values(v.harms), func(a, b lease.Counter) int {
		return compareHarm(worst[b], worst[a])
	})
}

// findMostDamaged returns the row with the highest rate. Estimates and lower limits come before upper limits.
func findMostDamaged(rows []int, rate func(row int) fencekit.RareRate) int {
	size := func(i int) (estimate, limit float64) {
		r := rate(i)
		if least := leastKnown(r); least > 0 {
			return least, 0
		}
		return 0, r.PerYear.High
	}
	return slices.MaxFunc(rows, func(i, j int) int {
		a, aLimit := size(i)
		b, bLimit := size(j)
		return cmp.Or(cmp.Compare(a, b), cmp.Compare(aLimit, bLimit))
	})
}

// describeUnreached returns the sentence that names the causes which the trials lack, or "" if there are none.
func (v harmView) describeUnreached() string {
	var causes []string
	for row := range v.Rows() {
		for _, k := range v.harms {
			if r := v.rate(k, row); r.IsUnreached() {
				causes = append(causes, r.Basis)
			}
		}
	}
	if causes == nil {
		return ""
	}
	return "The trials have " + textutil.Join(sliceutil.Distinct(causes), "and") + " to estimate every rate."
}

// listRecorded returns what the recordings of the rows hold, such as "pauses", or "" if there are none.
func (v harmView) listRecorded() string {
	var nouns []string
	for _, p := range v.params {
		for _, noun := range fencekit.ListRecorded(p) {
			nouns = append(nouns, noun+"s")
		}
	}
	return textutil.Join(sliceutil.Distinct(nouns), "and")
}

// onlyRecordedSentence returns the sentence that follows a rate which rests on recordings, or "" if there are none.
func (v harmView) onlyRecordedSentence() string {
	if v.listRecorded() == "" {
		return ""
	}
	return "The estimate counts only the recorded " + v.listRecorded() + "."
}

// harmlessSentence returns the sentence that follows the upper limit of damage that no recorded fault can cause.
func (v harmView) harmlessSentence() string {
	return "The recorded " + cmp.Or(v.listRecorded(), "faults") + " are all too short to cause it."
}
